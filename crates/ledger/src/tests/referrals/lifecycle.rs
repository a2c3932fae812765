//! The lifecycle of a referral, from the request to the return, and all early exits.

use crate::model::{
    Author, CloseReason, CommitmentId, Ending, FeatureLevel, Level, Moment, Need, NeedKind,
    OfferKind, Position, ReferralId, Role, ServiceId, Sex, Specialty, Stage, Status, Triage,
};
use crate::operations::{InitialOffering, RequestReferral};
use crate::tests::check;
use crate::tests::script::Script;
use crate::{Command, Done, EventKind, Ledger, Operation, Outcome, ReferralEvent, Rejection};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Two triaged referrals by one desk, both searching for an intensive-care bed.
const TWO_REFERRALS: &str = "
    1 d1 refer icu from=OCIMB000023 triage=yellow => referral 0 Searching round 0
    1 d1 refer icu triage=green => referral 1 Searching round 0
";

#[track_caller]
pub fn run_table_with_referrals(table: &str) -> Script {
    check(&format!("{TWO_REFERRALS}{table}"))
}

/// Returns the names of a referral's events.
pub fn event_names(script: &Script, id: u64) -> String {
    let event_names = script.events.iter().filter_map(|event| match &event.kind {
        EventKind::Referral { referral, event, .. } if referral.0 == id => Some(event),
        _ => None,
    });
    let name = |referral_event: &ReferralEvent| {
        let debug = format!("{referral_event:?}");
        String::from(debug.split([' ', '{']).next().unwrap_or_default())
    };
    event_names.map(name).collect::<Vec<_>>().join(" ")
}

#[test]
fn referral_runs_from_request_to_return() {
    let script = run_table_with_referrals(
        "
        2 - offer 0 OCIMS000015/icu | OCIMB000011/icu rows=2 => referral 0 Offered round 1 by 0
        # The place is reserved, and only its referral can change it.
        2 d1 hold OCIMS000015/icu => Taken
        2 d1 confirm 0 => OfReferral
        2 d1 release 0 => OfReferral
        2 d1 extend 0 => OfReferral
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        4 d1 advance 0 arranged expected=500 => referral 0 TransportArranged round 2 by 0
        5 d1 advance 0 departed expected=5000 => referral 0 Departed round 2 by 0
        6799 f2 arrive 0 => ok
        6800 f2 advance 0 admitted => referral 0 Admitted round 2 by 0
        6900 f2 discharge 0 => ok
        6901 f2 return 0 0-2 => referral 0 Returned round 2 by 1
        10800 f3 arrive 1 => ok
        10801 f3 fulfil 1 => ok
        10802 d1 exit 0 withdrawn => ReferralClosed
        ",
    );
    let expected = "Requested Triaged Decided Offered Accepted Advanced Advanced Advanced Advanced \
        ReturnOwed Returned Closed";
    assert_eq!(event_names(&script, 0), expected);
}

#[test]
fn request_checks_role_need_person_and_limits() {
    check(
        "
        1 - refer icu => RoleMissing
        1 a1 refer icu => RoleMissing
        # A citizen cannot set the triage level or the referring facility.
        1 c1 refer icu triage=red => RoleMissing
        1 c1 refer icu from=OCIMB000023 => RoleMissing
        1 d1 refer icu nowhere=1 from=OCIMB000099 => OutOfBounds Need
        1 d1 refer card after=50 before=50 => OutOfBounds Need
        1 d1 refer icu from=OCIMB000099 person=7 => UnknownFacility
        1 o1 facility OCIMB000099 er:beds => facility 3
        1 o1 close-facility OCIMB000099 => ok
        1 d1 refer icu from=OCIMB000099 => FacilityClosed
        # Without a policy, a referral need not identify its patient.
        1 d1 refer icu => referral 0 Requested round 0
        1 d1 refer icu person=7 => referral 1 Requested round 0
        1 o1 policy required=5 => policy 1
        1 d1 refer icu => referral 2 Requested round 0
        5 d1 refer icu => PersonMissing
        5 d1 refer icu person=1 => UnknownPerson
        5 - register 1 registered => person 1
        5 - register 2 newborn => person 2
        5 - erase 2 => ok
        5 d1 refer icu person=2 => PersonErased
        5 c1 refer icu person=1 => referral 3 Requested round 0
        5 d1 refer icu person=1 triage=red => referral 4 Searching round 0
        5 d1 refer icu person=1 => referral 5 Requested round 0
        5 d1 refer icu person=1 => referral 6 Requested round 0
        5 d1 refer icu person=1 => referral 7 Requested round 0
        5 d1 refer icu person=1 => referral 8 Requested round 0
        5 d1 refer icu person=1 => referral 9 Requested round 0
        5 d1 refer icu person=1 => referral 10 Requested round 0
        5 d1 refer icu person=1 => OutOfBounds Referrals
        5 d1 refer icu person=1 triage=yellow => OutOfBounds Referrals
        # An emergency referral is not rejected because earlier ones were left open.
        5 d1 refer icu person=1 triage=yellow suggested=red => referral 11 Searching round 0
        6 c1 exit 3 withdrawn => referral 3 Closed(Withdrawn) round 0
        6 d1 refer icu person=1 => OutOfBounds Referrals
        6 c1 exit 5 withdrawn => referral 5 Closed(Withdrawn) round 0
        6 d1 refer icu person=1 => referral 12 Requested round 0
        ",
    );
}

#[test]
fn total_number_of_referrals_is_limited() {
    #[track_caller]
    fn assert_outcome_at_referral_count(level: u16, count: u64, expected: &Outcome) {
        let mut ledger = Ledger::new(0);
        ledger.set_level_for_test(FeatureLevel(level));
        ledger.set_referral_count_for_test(count);
        let kind = NeedKind::Slot {
            specialty: Specialty(1),
            remote: false,
            earliest: Moment::ZERO,
            latest: Moment::MAX,
        };
        let near = Some(Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 });
        let need = Need {
            kind,
            near,
            level: Level::NotApplicable,
            sex: Sex::Any,
            capabilities: None,
            pathway: None,
            onset: None,
            traits: None,
        };
        let operation = RequestReferral {
            origin: None,
            person: None,
            need,
            triage: None,
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        let author = Some(Author { principal: 1, role: Role::Desk });
        let command = Command {
            author,
            ..Command::without_request_id(Operation::RequestReferral(operation))
        };
        let applied = ledger.apply(Moment::from_seconds(1), &[command], &mut Vec::new());
        assert_eq!(&applied[0].outcome, expected, "with {count} referrals at level {level}");
    }
    let referral = ReferralId(0);
    let stage = Stage::Requested;
    let entered = Done::Referral { referral, stage, round: 0, commitment: None };
    let entered = Outcome::Done(entered);
    let full = Outcome::Rejected(Rejection::TooManyReferrals);
    for (level, limit) in [(1, 2_000_000), (9, 2_000_000), (10, 8_000_000)] {
        assert_outcome_at_referral_count(level, limit - 1, &entered);
        assert_outcome_at_referral_count(level, limit, &full);
    }
}

#[test]
fn patients_known_facility_defaults_to_the_referring_one() {
    let script = check(
        "
        1 d1 refer icu from=OCIMB000023 triage=green => referral 0 Searching round 0
        1 d1 refer icu from=OCIMB000023 known=OCIMS000015 => referral 1 Requested round 0
        1 d1 refer icu triage=green => referral 2 Searching round 0
        ",
    );
    let record = |id| script.ledger.referral(ReferralId(id)).unwrap().known_at_facility();
    let origin = script.facility("OCIMB000023");
    let other = script.facility("OCIMS000015");
    assert_eq!([0, 1, 2].map(record), [Some(origin), Some(other), None]);
}

#[test]
fn triage_is_set_by_staff_and_rules_can_only_raise_it() {
    let script = check(
        "
        1 c1 refer icu suggested=orange => referral 0 Requested round 0
        2 c1 triage 0 triage=red => RoleMissing
        2 - triage 0 triage=red => RoleMissing
        2 d1 triage 9 triage=red => UnknownReferral
        # A suggestion from the rule set does not count as triage.
        2 d1 triage 0 suggested=red => referral 0 Requested round 0
        2 d1 triage 0 suggested=orange => referral 0 Requested round 0
        3 d1 triage 0 triage=green => referral 0 Searching round 1
        3 d1 refer icu triage=yellow suggested=blue => referral 1 Searching round 0
        # A triage that does not change the effective level leaves its offers in place.
        4 d1 triage 0 triage=yellow => referral 0 Searching round 1
        4 d1 triage 1 triage=green => referral 1 Searching round 1
        5 c1 exit 0 withdrawn => referral 0 Closed(Withdrawn) round 1
        5 d1 triage 0 triage=red => ReferralClosed
        86405 d1 triage 0 triage=red => Forgotten
        ",
    );
    let urgency = script.ledger.referral(ReferralId(1)).and_then(|referral| referral.urgency());
    assert_eq!(urgency, Some(Triage::Green));
}

#[test]
fn colleague_at_the_origin_can_close_a_referral() {
    let mut script = run_table_with_referrals(
        "
        2 o1 level 4 => ok
        2 d9 exit 0 withdrawn office=OCIMB000023 => NotYours
        2 o1 level 5 => ok
        2 d9 exit 0 withdrawn office=OCIMS000015 => NotYours
        2 c9 exit 0 withdrawn office=OCIMB000023 => NotYours
        2 d9 exit 1 withdrawn => NotYours
    ",
    );
    assert!(script.line("2 d9 exit 0 withdrawn office=OCIMB000023").contains("Closed"));
}

#[test]
fn closing_checks_the_caller_and_releases_the_place() {
    let script = run_table_with_referrals(
        "
        2 c9 exit 0 withdrawn => NotYours
        2 d9 exit 0 withdrawn => NotYours
        2 a1 exit 0 withdrawn => RoleMissing
        2 - exit 0 withdrawn => RoleMissing
        2 c9 exit 9 died => RoleMissing
        2 d1 exit 9 died => UnknownReferral
        2 - offer 0 OCIMS000015/icu round=0 => referral 0 Offered round 1 by 0
        3 d1 exit 0 died => referral 0 Closed(Died) round 2
        3 d1 exit 0 died => ReferralClosed
        4 d2 hold OCIMS000015/icu => granted 1 at 0
        5 d2 release 1 => ok
        6 - offer 1 OCIMS000015/icu => referral 1 Offered round 1 by 2
        7 f2 accept 1 1 => referral 1 Accepted round 2 by 2
        8 o1 exit 1 elsewhere => referral 1 Closed(TakenElsewhere) round 2
        ",
    );
    let status = |id| script.ledger.commitment(CommitmentId(id)).map(|record| record.status);
    assert_eq!(status(0), Some(Status::Ended(Ending::Released)));
    assert_eq!(status(2), Some(Status::Ended(Ending::Cancelled)));
}

#[test]
fn after_arrival_only_death_closes_a_referral() {
    let script = run_table_with_referrals(
        "
        2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        4 f2 arrive 0 => ok
        5 d1 triage 0 triage=red => WrongStage
        # The counter-referral of an arrived patient cannot be skipped.
        5 d1 exit 0 withdrawn => WrongStage
        5 f2 exit 0 improved => WrongStage
        5 f2 exit 0 died => referral 0 Closed(Died) round 2
        6 f2 discharge 0 => ok
        ",
    );
    let record = script.ledger.commitment(CommitmentId(0)).expect("the booking exists");
    assert_eq!((record.status, record.referral()), (Status::Ended(Ending::Fulfilled), None));
    assert_eq!(
        event_names(&script, 0),
        "Requested Triaged Decided Offered Accepted Advanced Closed"
    );
}

#[test]
fn transport_stages_advance_in_order() {
    let script = run_table_with_referrals(
        "
        2 d1 advance 0 arranged expected=50 => WrongStage
        2 - offer 0 OCIMS000015/icu arrival=100 => referral 0 Offered round 1 by 0
        3 d1 advance 0 departed expected=50 => WrongStage
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        4 a1 advance 0 arranged expected=50 => RoleMissing
        4 d1 advance 0 admitted => RoleMissing
        4 d2 advance 0 arranged expected=50 => NotYours
        4 d1 advance 9 arranged expected=50 => UnknownReferral
        4 f2 advance 0 admitted => WrongStage
        4 d1 advance 0 arranged expected=3 => OutOfBounds ArrivalSeconds
        4 d1 advance 0 arranged expected=604805 => OutOfBounds ArrivalSeconds
        4 d1 advance 0 arranged expected=90 => referral 0 TransportArranged round 2 by 0
        5 d1 advance 0 arranged expected=95 => referral 0 TransportArranged round 2 by 0
        # The referral is overdue, and on the worklist, until the patient departs.
        103 d1 advance 0 departed expected=3000 => referral 0 Departed round 2 by 0
        104 d1 advance 0 arranged expected=9000 => WrongStage
        # A late patient's arrival time can be updated, but no bed is reserved indefinitely.
        4000 d1 advance 0 departed expected=9000 => referral 0 Departed round 2 by 0
        9000 d1 advance 0 departed expected=604904 => OutOfBounds ArrivalSeconds
        10799 f2 arrive 0 => ok
        10799 d1 advance 0 admitted => RoleMissing
        10800 f2 advance 0 admitted => referral 0 Admitted round 2 by 0
        10801 f2 advance 0 admitted => WrongStage
        ",
    );
    let expected = "Requested Triaged Decided Offered Accepted Advanced Advanced Escalated \
        Advanced Advanced Advanced Advanced";
    assert_eq!(event_names(&script, 0), expected);
    let overdue = |event: &&crate::Event| matches!(event.kind, EventKind::Overdue { .. });
    assert_eq!(script.events.iter().filter(overdue).count(), 1);
}

#[test]
fn departure_never_shortens_the_arrival_deadline() {
    let script = check(
        "
        0 o1 policy overdue=60 => policy 1
        1 d1 refer icu triage=green => referral 0 Searching round 0
        1 d1 refer icu triage=green => referral 1 Searching round 0
        2 - offer 0 OCIMB000011/icu arrival=9000 => referral 0 Offered round 1 by 0
        2 - offer 1 OCIMB000011/icu arrival=100 => referral 1 Offered round 1 by 1
        3 f1 accept 0 1 => referral 0 Accepted round 2 by 0
        3 f1 accept 1 1 => referral 1 Accepted round 2 by 1
        4 d1 advance 0 departed expected=100 => referral 0 Departed round 2 by 0
        # The bed is reserved until half an hour after the expected arrival.
        4 d1 advance 1 departed expected=100 => referral 1 Departed round 2 by 1
        1900 - tick => ok
        ",
    );
    let overdue = |id| script.ledger.commitment(CommitmentId(id)).map(|booking| booking.overdue);
    assert_eq!([0, 1].map(overdue), [Some(false), Some(true)]);
    let mut script = script;
    assert_eq!(script.line("9002 f1 arrive 0"), "ok");
    assert_eq!(script.line("9002 f1 arrive 1"), "AlreadyEnded");
}

#[test]
fn search_resumes_after_the_place_is_lost() {
    let script = run_table_with_referrals(
        "
        2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        4 d1 cancel 0 => ok
        # A facility that the desk passed over is offered again only if there is no other.
        4 - offer 0 OCIMS000015/icu round=3 => PassedOver
        4 - offer 0 OCIMS000015/icu round=3 widened=1 => referral 0 Offered round 4 by 1
        5 f2 accept 0 2 => referral 0 Accepted round 5 by 1
        6 f2 dispute 1 no-oxygen => ok
        7 f2 cancel 1 => ok
        7 - offer 0 OCIMS000015/icu round=6 => PassedOver
        8 - offer 0 OCIMS000015/icu round=6 widened=1 => referral 0 Offered round 7 by 2
        9 f2 accept 0 3 => referral 0 Accepted round 8 by 2
        ",
    );
    // Of the two cancellations, only the one by the facility raises the service's unreliability
    // count, because the facility took back a bed that it had reported as free.
    let unreliability =
        script.ledger.service(script.service("OCIMS000015/icu")).map(|s| s.unreliability);
    assert_eq!(unreliability.map(|unreliability| unreliability.count), Some(1));
    let expected = "Requested Triaged Decided Offered Accepted Reopened Decided Offered Accepted \
        Reopened Decided Offered Accepted";
    assert_eq!(event_names(&script, 0), expected);
}

#[test]
fn no_show_closes_the_referral() {
    let script = run_table_with_referrals(
        "
        2 - offer 0 OCIMS000015/icu arrival=60 => referral 0 Offered round 1 by 0
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        63 f2 noshow 0 => ok
        64 - offer 0 OCIMB000011/icu round=2 => ReferralClosed
        ",
    );
    assert_eq!(
        event_names(&script, 0),
        "Requested Triaged Decided Offered Accepted Escalated Closed"
    );
    let closed = script.ledger.referral(ReferralId(0)).map(|referral| referral.stage);
    assert_eq!(closed, Some(Stage::Closed(CloseReason::NoShow)));
}

/// A no-show reported before the arrival deadline only frees the bed: the referral searches again
/// instead of being closed.
#[test]
fn early_no_show_reopens_the_referral() {
    let script = check(
        "
        1 d1 refer icu triage=red from=OCIMB000011 => referral 0 Searching round 0
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        3 f2 noshow 0 => ok
        4 - notify 0 OCIMS000015/icu round=3 => PassedOver
        4 - notify 0 OCIMS000015/icu round=3 widened=1 => referral 0 Accepted round 5 by 1
        5 f2 arrive 1 => ok
        6 f2 discharge 1 => ok
        # The same applies to a bed at the origin: the counter-referral is owed again.
        7 f2 return 0 OCIMB000011/icu => referral 0 Returned round 5 by 2
        8 f1 noshow 2 => ok
        9 f2 return 0 OCIMB000011/icu => referral 0 Returned round 5 by 3
        ",
    );
    let unreliability =
        script.ledger.service(script.service("OCIMS000015/icu")).map(|s| s.unreliability);
    assert_eq!(unreliability.map(|unreliability| unreliability.count), Some(1));
    let expected = "Requested Triaged Decided Offered Accepted Reopened Decided Offered Accepted \
        Advanced ReturnOwed Returned ReturnOwed Returned";
    assert_eq!(event_names(&script, 0), expected);
}

#[test]
fn unreported_visit_does_not_restart_the_search() {
    let script = check(
        "
        1 d1 refer card triage=green from=OCIMS000015 => referral 0 Searching round 0
        1 d1 refer card triage=green => referral 1 Searching round 0
        2 - offer 0 0-0 => referral 0 Offered round 1 by 0
        2 - offer 1 0-1 => referral 1 Offered round 1 by 1
        3 f3 accept 0 1 => referral 0 Accepted round 2 by 0
        3 f3 accept 1 1 => referral 1 Accepted round 2 by 1
        # The referral continues after a transfer.
        4 f3 transfer 0 0-2 => granted 2 at 0
        # An appointment with no recorded outcome ends three days after its agenda.
        273600 - tick => ok
        # The facility that had the appointment reports its outcome.
        273601 f3 return 0 because=healed => referral 0 Closed(Returned) round 2
        ",
    );
    let expected = "Requested Triaged Decided Offered Accepted Advanced Escalated ReturnOwed \
        Escalated Returned Closed";
    assert_eq!(event_names(&script, 0), expected);
    assert_eq!(
        event_names(&script, 1),
        "Requested Triaged Decided Offered Accepted Escalated Closed"
    );
}

#[test]
fn discharge_requires_a_return_visit_or_a_reason() {
    let script = run_table_with_referrals(
        "
        2 d1 return 0 0-0 => WrongStage
        2 - notify 0 OCIMS000015/icu => NotAnEmergency
        2 d1 triage 0 triage=red => referral 0 Searching round 1
        2 - notify 0 OCIMS000015/icu round=1 => referral 0 Accepted round 3 by 0
        2 d1 triage 1 triage=orange => referral 1 Searching round 1
        2 - notify 1 OCIMB000011/icu round=1 => referral 1 Accepted round 3 by 1
        3 f2 arrive 0 => ok
        3 f1 arrive 1 => ok
        4 f2 discharge 0 => ok
        # Without an origin there is no counter-referral.
        4 f1 discharge 1 => ok
        5 d1 return 1 because=healed => ReferralClosed
        5 c1 return 0 0-0 => RoleMissing
        5 a1 return 0 0-0 => RoleMissing
        5 f2 return 0 => OutOfBounds Candidates
        5 f2 return 9 0-0 => UnknownReferral
        5 f2 return 0 OCIMB000011/icu => NotTheOrigin
        5 f2 return 0 0-9 => UnknownSlot
        5 d9 book 0-0 => granted 2 at 0
        5 f2 return 0 0-0 => Taken
        5 f2 return 0 0-0 | 0-1 => referral 0 Returned round 3 by 3
        5 f2 return 0 0-0 | 0-1 => WrongStage
        # A cancelled counter-referral is owed again.
        6 d1 cancel 3 => ok
        6 d1 exit 0 elsewhere => WrongStage
        7 f2 return 0 because=healed => referral 0 Closed(Returned) round 3
        ",
    );
    let expected = "Requested Triaged Triaged Decided Offered Accepted Advanced ReturnOwed \
        Returned ReturnOwed Returned Closed";
    assert_eq!(event_names(&script, 0), expected);
    assert_eq!(
        event_names(&script, 1),
        "Requested Triaged Triaged Decided Offered Accepted Advanced Closed"
    );
}

#[test]
fn transfer_makes_the_new_facility_the_acceptor() {
    let script = check(
        "
        1 d1 refer icu triage=red from=OCIMB000023 => referral 0 Searching round 0
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        3 f2 arrive 0 => ok
        4 f2 transfer 0 OCIMB000011/icu => granted 1 at 0
        # The patient's previous facility may be asked again, but the new one may not.
        5 f1 cancel 1 => ok
        6 - notify 0 OCIMB000011/icu round=3 => PassedOver
        6 - notify 0 OCIMS000015/icu round=3 => referral 0 Accepted round 5 by 2
        7 f2 transfer 2 OCIMB000011/icu => granted 3 at 0
        ",
    );
    let referral = script.ledger.referral(ReferralId(0)).expect("the referral is open");
    let offer = referral.offers.last().expect("the referral has an offer");
    assert_eq!(offer.service, script.service("OCIMB000011/icu"));
    assert_eq!(offer.kind, OfferKind::Notified(CommitmentId(3)));
}

#[test]
fn missed_return_visit_closes_as_unreturned() {
    let script = check(
        "
        1 d1 refer icu triage=red from=OCIMB000023 => referral 0 Searching round 0
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        3 f2 arrive 0 => ok
        4 f2 discharge 0 => ok
        5 f2 return 0 0-0 => referral 0 Returned round 2 by 1
        3600 f3 noshow 1 => ok
        ",
    );
    let closed = script.ledger.referral(ReferralId(0)).map(|referral| referral.stage);
    assert_eq!(closed, Some(Stage::Closed(CloseReason::Unreturned)));
}

/// The outcome of the return visit is never reported, but the referral stays closed as `Returned`:
/// no later timeout may change that.
#[test]
fn arrival_at_referring_facility_closes_referral_as_returned() {
    let script = check(
        "
        1 d1 refer icu triage=red from=OCIMB000023 => referral 0 Searching round 0
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        3 f2 arrive 0 => ok
        4 f2 discharge 0 => ok
        5 f2 return 0 0-0 => referral 0 Returned round 2 by 1
        3600 f3 arrive 1 => ok
        3601 f2 return 0 0-1 => ReferralClosed
        273600 - tick => ok
        ",
    );
    let expected = "Requested Triaged Decided Offered Accepted Advanced ReturnOwed Returned Closed";
    assert_eq!(event_names(&script, 0), expected);
    let returned = script.events.iter().any(|event| match event.kind {
        EventKind::Referral { event: ReferralEvent::Closed { reason }, .. } => {
            reason == CloseReason::Returned
        }
        _ => false,
    });
    assert!(returned, "the referral must be closed as returned");
}

#[test]
fn every_stage_times_out() {
    let script = check(
        "
        0 o1 policy within=0/10/20/30/40 triages=60 returns=100 expires=1000 => policy 1
        # Requested: escalated after the triage deadline, and finally abandoned.
        1 c1 refer icu => referral 0 Requested round 0
        # A suggested level shortens the deadline.
        1 c1 refer icu suggested=orange => referral 1 Requested round 0
        11 - tick => ok
        61 - tick => ok
        900 d1 triage 1 triage=yellow => referral 1 Searching round 1
        901 d1 triage 1 triage=red => referral 1 Searching round 2
        1060 d1 triage 0 suggested=blue => referral 0 Requested round 0
        1061 d1 triage 0 suggested=blue => ReferralClosed
        # Accepted: the arrival deadline passes, then the referral is closed as a no-show.
        1100 d1 refer icu triage=yellow from=OCIMB000023 => referral 2 Searching round 0
        1100 - offer 2 OCIMS000015/icu arrival=50 => referral 2 Offered round 1 by 0
        1101 f2 accept 2 1 => referral 2 Accepted round 2 by 0
        1151 - tick => ok
        # A patient whose condition worsened had a separate deadline.
        2059 d1 triage 1 triage=red => referral 1 Searching round 2
        2060 d1 triage 1 triage=red => ReferralClosed
        2150 d1 hold OCIMS000015/icu => Taken
        2151 d1 hold OCIMS000015/icu => granted 1 at 0
        2151 d1 release 1 => ok
        # Arrived: escalated after twelve hours, and then repeatedly.
        2152 d1 refer icu triage=yellow from=OCIMB000023 => referral 3 Searching round 0
        2152 - offer 3 OCIMS000015/icu => referral 3 Offered round 1 by 2
        2153 f2 accept 3 1 => referral 3 Accepted round 2 by 2
        2154 f2 arrive 2 => ok
        45354 - tick => ok
        46354 - tick => ok
        47354 f2 advance 3 admitted => referral 3 Admitted round 2 by 2
        48354 - tick => ok
        49354 - tick => ok
        # Return owed: escalated, and finally closed as unreturned.
        50000 f2 discharge 2 => ok
        50100 - tick => ok
        51100 - tick => ok
        51100 f2 return 3 because=late => ReferralClosed
        # Searching for a slot: no slot is found after the latest start time.
        60000 d1 refer tele triage=blue before=60030 => referral 4 Searching round 0
        60030 - tick => ok
        60040 - tick => ok
        60041 d1 triage 4 triage=red => ReferralClosed
        ",
    );
    assert_eq!(event_names(&script, 0), "Requested Escalated Triaged Closed");
    let worse = "Requested Triaged Escalated Triaged Escalated Triaged Escalated Triaged Closed";
    assert_eq!(event_names(&script, 1), worse);
    let lost = "Requested Triaged Decided Offered Accepted Escalated Closed";
    assert_eq!(event_names(&script, 2), lost);
    let arrived = "Requested Triaged Decided Offered Accepted Advanced Escalated Escalated Escalated \
        Advanced Escalated Escalated ReturnOwed Escalated Closed";
    assert_eq!(event_names(&script, 3), arrived);
    assert_eq!(event_names(&script, 4), "Requested Triaged Escalated Closed");
    let no_show = script.events.iter().any(|event| match event.kind {
        EventKind::Ended { commitment, ending, .. } => {
            (commitment, ending) == (CommitmentId(0), Ending::NoShow)
        }
        _ => false,
    });
    assert!(no_show, "the booking must end as a no-show");
}

#[test]
fn referral_within_one_facility_needs_no_return_visit() {
    let script = check(
        "
        1 d1 refer icu triage=red from=OCIMS000015 => referral 0 Searching round 0
        2 - notify 0 OCIMS000015/icu => referral 0 Accepted round 2 by 0
        3 f2 arrive 0 => ok
        4 f2 discharge 0 => ok
        5 d1 return 0 because=healed => ReferralClosed
        ",
    );
    assert_eq!(
        event_names(&script, 0),
        "Requested Triaged Decided Offered Accepted Advanced Closed"
    );
}

#[test]
fn referrals_at_a_stage_are_listed_by_age() {
    let script = check(
        "
        1 d1 refer icu triage=red from=OCIMB000023 => referral 0 Searching round 0
        1 d1 refer icu triage=red from=OCIMB000023 => referral 1 Searching round 0
        1 d1 refer icu triage=red => referral 2 Searching round 0
        2 - notify 1 OCIMB000011/icu => referral 1 Accepted round 2 by 0
        2 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 1
        3 f1 arrive 0 => ok
        3 f1 arrive 1 => ok
        4 f1 discharge 0 => ok
        5 f1 discharge 1 => ok
        ",
    );
    let at =
        |stage| script.ledger.referrals_at_stage(stage).map(|(id, _)| id.0).collect::<Vec<_>>();
    assert_eq!(at(Stage::ReturnOwed), [1, 0]);
    assert_eq!(at(Stage::Searching), [2]);
    assert!(at(Stage::Accepted).is_empty());
}

#[test]
fn origin_institution_sets_the_time_limits() {
    let script = check(
        "
        0 o1 policy within=0/10/20/30/40 at=IMS own=0/1/2/3/24 => policy 1
        1 d1 refer icu triage=blue from=OCIMS000015 => referral 0 Searching round 0
        1 d1 refer icu triage=blue from=OCIMB000023 => referral 1 Searching round 0
        1 d1 refer icu triage=red from=OCIMB000023 => referral 2 Searching round 0
        11 - tick => ok
        25 - tick => ok
        ",
    );
    let late: Vec<_> = script.ledger.escalated_referrals().map(|(id, _)| id.0).collect();
    assert_eq!(late, [2, 0]);
}

#[test]
fn referrals_follow_a_merge_and_close_on_erasure() {
    let script = check(
        "
        0 - register 1 registered => person 1
        0 - register 2 unidentified => person 2
        1 d1 refer icu person=2 triage=yellow => referral 0 Searching round 0
        1 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
        2 - same 2 1 => person 1
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        4 - erase 1 => ok
        5 d1 hold OCIMS000015/icu => granted 1 at 0
        5 d1 exit 0 withdrawn => ReferralClosed
        ",
    );
    assert_eq!(event_names(&script, 0), "Requested Triaged Decided Offered Accepted Closed");
    let closed = script.ledger.referral(ReferralId(0)).expect("the referral exists");
    assert_eq!(closed.person.map(|person| person.key()), Some(1));
}

#[test]
fn set_intake_is_validated_and_idempotent() {
    let script = check(
        "
        1 d1 intake OCIMB000011/icu reserved=1 => RoleMissing
        1 - intake OCIMB000011/icu reserved=1 => RoleMissing
        1 f1 intake OCIMB000011/none reserved=1 => UnknownService
        1 f3 intake OCIMB000023/card reserved=1 => WrongKind
        1 f1 intake OCIMB000011/icu reserved=10001 => OutOfBounds Beds
        1 f3 intake OCIMB000023/card automatic => ok
        1 f1 intake OCIMB000011/icu reserved=2 female=1 => ok
        1 f1 intake OCIMB000011/icu reserved=2 female=1 => ok
        1 o1 close-service OCIMB000011/ward => ok
        1 f1 intake OCIMB000011/ward => ServiceClosed
        ",
    );
    let set = |event: &&crate::Event| matches!(event.kind, EventKind::IntakeSet { .. });
    assert_eq!(script.events.iter().filter(set).count(), 2);
}

#[test]
fn last_beds_are_reserved_for_own_affiliates() {
    check(
        "
        0 o1 policy consent:all:all order:all:all emergency:all:all unaffiliated=IMS => policy 1
        0 - register 1 registered => person 1
        0 - register 2 registered => person 2
        0 c1 grant 1 => consent 0
        0 f1 intake OCIMB000011/icu reserved=1 => ok
        # Two beds are free and one is reserved: a patient of another institution gets one.
        1 d1 book OCIMB000011/icu person=1 => granted 0 at 0
        1 d1 book OCIMB000011/icu person=1 => Reserved
        1 d1 book OCIMB000011/icu + OCIMB000011/icu person=1 => Reserved
        1 d1 hold OCIMB000011/icu person=2 => NeedsPermission
        1 d1 refer icu person=1 triage=yellow => referral 0 Searching round 0
        1 - offer 0 OCIMB000011/icu => Reserved
        # Emergencies may use reserved beds.
        2 d1 book OCIMB000011/icu person=1 triage=red => granted 1 at 0
        ",
    );
}

#[test]
fn declining_despite_free_beds_lowers_reliability() {
    let script = run_table_with_referrals(
        "
        2 - offer 0 OCIMS000015/icu for=60 => referral 0 Offered round 1 by 0
        3 f2 refuse 0 1 bed => referral 0 Searching round 2
        3 - offer 0 OCIMB000011/icu round=2 => referral 0 Offered round 3 by 1
        # A patient who needs another level of care was never promised the bed.
        4 f1 refuse 0 2 level => referral 0 Searching round 4
        5 - offer 1 OCIMS000015/icu | OCIMB000011/icu for=60 => referral 1 Offered round 1 by 2
        65 - tick => ok
        65 f2 accept 1 1 => OfferOver
        # An invitation reserves nothing: the ward's setting for unanswered offers decides.
        66 d9 book OCIMS000015/icu => granted 3 at 0
        66 - invite 1 OCIMS000015/icu|OCIMB000011/icu round=2 widened=1 for=60 => \
            referral 1 Offered round 3
        126 - tick => ok
        ",
    );
    let incidents =
        |id| script.ledger.service(ServiceId(id)).map(|service| service.unreliability.count);
    let service = |name| script.service(name).0;
    assert_eq!(incidents(service("OCIMS000015/icu")), Some(2));
    assert_eq!(incidents(service("OCIMB000011/icu")), Some(1));
    let since = Moment::from_seconds(crate::tests::script::START_SECONDS + 126);
    let unreliability =
        script.ledger.service(script.service("OCIMB000011/icu")).map(|s| s.unreliability);
    assert_eq!(unreliability.map(|unreliability| unreliability.since), Some(since));
}

#[test]
fn transport_can_be_arranged_for_the_appointment_day() {
    check(
        "
        0 f3 publish OCIMB000023/card start=1728000 step=3600 cols=2 cap=1 => agenda 1
        1 d1 refer card triage=green => referral 0 Searching round 0
        2 - offer 0 1-1 => referral 0 Offered round 1 by 0
        3 f3 accept 0 1 => referral 0 Accepted round 2 by 0
        4 d1 advance 0 arranged expected=1731600 => referral 0 TransportArranged round 2 by 0
        4 d1 advance 0 arranged expected=2336401 => OutOfBounds ArrivalSeconds
        ",
    );
}
