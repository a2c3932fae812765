//! Raising the urgency of a referral that is waiting for an answer or already has a place.

use super::lifecycle::{event_names, run_table_with_referrals};
use crate::model::{
    BasisKind, CommitmentId, Ending, JustificationId, Moment, OfferAnswer, OfferKind, ReferralId,
    Stage, Status,
};
use crate::tests::check;
use crate::tests::script::{START_SECONDS, Script};
use crate::{EventKind, ReferralEvent};
use alloc::format;
use alloc::vec::Vec;

fn commitment_status(script: &Script, id: u64) -> Option<Status> {
    script.ledger.commitment(CommitmentId(id)).map(|record| record.status)
}

#[test]
fn only_emergencies_and_bed_reports_are_proposed_first() {
    let script =
        run_table_with_referrals("2 d1 refer icu triage=red => referral 2 Searching round 0");
    for (line, expected) in [
        ("3 f1 report OCIMB000011/icu #2 total=4 free=2", true),
        ("3 d1 book OCIMB000011/icu triage=red", true),
        ("3 d1 book OCIMB000011/icu triage=yellow", false),
        ("3 - book OCIMB000011/icu triage=red", false),
        ("3 d1 book OCIMB000011/icu", false),
        ("3 d1 refer icu triage=orange", true),
        ("3 d1 triage 1 triage=red", true),
        ("3 - notify 2 OCIMS000015/icu", true),
        ("3 - offer 1 OCIMS000015/icu", false),
    ] {
        assert_eq!(script.ledger.is_urgent(&script.parse_line(line).1), expected, "{line}");
    }
}

#[test]
fn higher_urgency_shortens_open_offers() {
    let script = run_table_with_referrals(
        "
        2 - offer 1 OCIMS000015/icu for=3600 => referral 1 Offered round 1 by 0
        3 d1 triage 1 triage=yellow => referral 1 Offered round 2 by 0
        # An urgent consent request may take ten minutes, and its place is held no longer.
        602 - tick => ok
        603 f2 accept 1 1 => OfferOver
        ",
    );
    assert_eq!(commitment_status(&script, 0), Some(Status::Ended(Ending::Expired)));
    assert_eq!(
        event_names(&script, 1),
        "Requested Triaged Decided Offered Triaged Offered OfferEnded"
    );
}

#[test]
fn new_emergency_books_the_held_place() {
    let script = run_table_with_referrals(
        "
        2 - offer 1 OCIMS000015/icu => referral 1 Offered round 1 by 0
        2 - invite 0 OCIMB000011/icu => referral 0 Offered round 1
        3 d1 triage 1 triage=red => referral 1 Accepted round 3 by 0
        3 f2 refuse 1 1 bed => OfferOver
        # Without a reserved place the search restarts, and the facility's offer is withdrawn.
        4 d1 triage 0 suggested=orange => referral 0 Searching round 3
        4 f1 accept 0 1 => OfferOver
        5 - notify 0 OCIMB000011/icu round=3 => referral 0 Accepted round 5 by 1
        # A patient with a booked place keeps it.
        6 d1 triage 0 triage=red => referral 0 Accepted round 6 by 1
        ",
    );
    let offer = script.ledger.referral(ReferralId(1)).expect("the referral is open").offers[0];
    assert_eq!(
        offer.kind,
        OfferKind::Notified(CommitmentId(0)),
        "the offer must become a notification"
    );
    assert_eq!(
        event_names(&script, 1),
        "Requested Triaged Decided Offered Triaged Offered Accepted"
    );
    // The facility that expects the patient is notified of the new level.
    let notified = script.events.iter().rev().find_map(|event| match &event.kind {
        EventKind::Referral { event: ReferralEvent::Triaged { .. }, .. } => event.facility,
        _ => None,
    });
    assert_eq!(notified, Some(script.facility("OCIMB000011")));
}

#[test]
fn nearer_place_replaces_the_held_one_atomically() {
    let script = run_table_with_referrals(
        "
        2 - offer 1 OCIMS000015/icu => referral 1 Offered round 1 by 0
        2 - offer 0 OCIMB000011/icu => referral 0 Offered round 1 by 1
        3 d1 triage 1 OCIMB000011/icu advice=notify triage=red => referral 1 Accepted round 5 by 2
        # The place that was found is taken by now, so the patient gets the reserved one.
        4 d9 book OCIMS000015/icu => granted 3 at 0
        5 d1 triage 0 OCIMS000015/icu advice=notify triage=red => referral 0 Accepted round 3 by 1
        ",
    );
    assert_eq!(commitment_status(&script, 0), Some(Status::Ended(Ending::Released)));
    let answers: Vec<_> = script
        .ledger
        .referral(ReferralId(1))
        .expect("the referral is open")
        .offers
        .iter()
        .map(|offer| offer.answer)
        .collect();
    assert_eq!(answers, [OfferAnswer::Lost, OfferAnswer::Accepted]);
}

/// A policy that accepts emergencies and consent requests, and a citizen's triaged self-referral.
const SELF_REFERRAL: &str = "
    0 o1 policy emergency:all:all asking:hold:all unaffiliated=IMS answer=600 => policy 1
    0 - register 1 registered => person 1
    1 c7 refer icu person=1 => referral 0 Requested round 0
    1 d3 triage 0 triage=yellow => referral 0 Searching round 1
";

#[test]
fn caller_who_declares_the_emergency_must_justify_it() {
    for (offered, declared) in [
        // In this case the place is held while the patient's consent is requested. Once the
        // referral is an emergency, it is booked without that consent.
        (
            "2 - offer 0 OCIMB000011/icu round=1 => referral 0 Offered round 2 by 0",
            "Accepted round 4",
        ),
        ("", "Searching round 2"),
    ] {
        let by = if offered.is_empty() { "" } else { " by 0" };
        let notify = if offered.is_empty() {
            "4 - notify 0 OCIMB000011/icu round=2 => referral 0 Accepted round 4 by 0"
        } else {
            ""
        };
        let script = check(&format!(
            "{SELF_REFERRAL}
            {offered}
            3 d4 triage 0 triage=red => referral 0 {declared}{by}
            {notify}
            "
        ));
        let pending: Vec<_> = script.ledger.justifications_from(JustificationId(0)).collect();
        assert_eq!(
            pending.iter().map(|(_, pending)| pending.author.principal).collect::<Vec<_>>(),
            [4]
        );
        let basis =
            script.ledger.commitment(CommitmentId(0)).and_then(|record| record.basis().copied());
        assert_eq!(basis.map(|basis| basis.kind), Some(BasisKind::Emergency));
        let author = script.ledger.commitment(CommitmentId(0)).and_then(|record| record.author);
        assert_eq!(
            author.map(|author| author.principal),
            Some(7),
            "the booking must belong to the referral's author"
        );
    }
}

#[test]
fn any_desk_manages_a_self_referral() {
    let script = check(&format!(
        "{SELF_REFERRAL}
        2 d3 triage 0 triage=red => referral 0 Searching round 2
        2 - notify 0 OCIMB000011/icu round=2 => referral 0 Accepted round 4 by 0
        3 a1 advance 0 departed expected=100 => RoleMissing
        3 c8 advance 0 departed expected=100 => NotYours
        3 d5 advance 0 departed expected=100 => referral 0 Departed round 4 by 0
        4 c8 cancel 0 => NotYours
        4 d5 cancel 0 => ok
        5 d5 exit 0 withdrawn => referral 0 Closed(Withdrawn) round 5
        # A booking that a citizen made without a referral is under their sole control.
        6 c7 book OCIMS000015/icu person=1 => granted 1 at 0
        6 d5 cancel 1 => NotYours
        "
    ));
    assert_eq!(commitment_status(&script, 0), Some(Status::Ended(Ending::Cancelled)));
}

#[test]
fn emergency_retries_services_that_did_not_answer() {
    run_table_with_referrals(
        "
        2 - offer 0 OCIMS000015/icu for=60 => referral 0 Offered round 1 by 0
        3 f2 refuse 0 1 bed => referral 0 Searching round 2
        3 - offer 0 OCIMB000011/icu for=60 round=2 => referral 0 Offered round 3 by 1
        63 - tick => ok
        64 - offer 0 OCIMB000011/icu round=4 => PassedOver
        65 d1 triage 0 triage=red => referral 0 Searching round 5
        # A facility that declined cannot be notified.
        66 - notify 0 OCIMS000015/icu round=5 => PassedOver
        66 - notify 0 OCIMB000011/icu round=5 => referral 0 Accepted round 7 by 2
        ",
    );
}

#[test]
fn emergency_in_transit_replaces_the_earlier_referral() {
    let script = check(
        "
        0 o1 policy consent:all:all emergency:all:all unaffiliated=IMB => policy 1
        0 - register 1 registered => person 1
        1 d1 refer icu triage=yellow person=1 => referral 0 Searching round 0
        1 - offer 0 OCIMS000015/icu => NeedsPermission
        1 - offer 0 OCIMB000011/icu => referral 0 Offered round 1 by 0
        2 f1 accept 0 1 => referral 0 Accepted round 2 by 0
        3 d1 triage 0 triage=red => referral 0 Accepted round 3 by 0
        4 d2 refer icu triage=red person=1 => referral 1 Searching round 0
        4 - notify 1 OCIMS000015/icu => referral 1 Accepted round 2 by 1
        # It was the same emergency.
        5 - notify 0 OCIMB000011/icu round=4 => ReferralClosed
        # A place taken in an emergency is not given up for another.
        6 d2 refer icu triage=red person=1 => referral 2 Searching round 0
        6 - notify 2 OCIMB000011/icu => AlreadyHeld
        ",
    );
    assert_eq!(commitment_status(&script, 0), Some(Status::Ended(Ending::Cancelled)));
}

#[test]
fn worklist_is_ordered_by_urgency() {
    let script = run_table_with_referrals(
        "
        1 d1 refer icu => referral 2 Requested round 0
        301 - tick => ok
        1802 - tick => ok
        7300 - tick => ok
        7301 d1 triage 1 triage=red => referral 1 Searching round 1
        7400 - tick => ok
        ",
    );
    let late: Vec<_> =
        script.ledger.escalated_referrals().map(|(id, record)| (id.0, record.escalated)).collect();
    assert_eq!(late.iter().map(|(id, _)| *id).collect::<Vec<_>>(), [1, 2, 0]);
    // Raising the urgency restarts the referral's timer, so it is escalated a second time.
    assert!(late[0].1 > late[2].1);
    assert_eq!(event_names(&script, 1), "Requested Triaged Escalated Triaged Escalated");
}

#[test]
fn repeated_departure_corrects_the_arrival_estimate() {
    let script = run_table_with_referrals(
        "
        2 - offer 0 OCIMS000015/icu => referral 0 Offered round 1 by 0
        3 f2 accept 0 1 => referral 0 Accepted round 2 by 0
        4 d1 advance 0 departed expected=604800 => referral 0 Departed round 2 by 0
        5 d1 advance 0 departed expected=3600 => referral 0 Departed round 2 by 0
        ",
    );
    let referral = script.ledger.referral(ReferralId(0)).expect("the referral is open");
    // Correcting the estimate to an earlier time brings the bed's deadline back to the default
    // arrival deadline, but no further.
    let default_seconds = u64::from(crate::limits::ARRIVAL_SECONDS_DEFAULT);
    let expected = Moment::from_seconds(START_SECONDS + 2 + default_seconds);
    assert_eq!((referral.stage, referral.expected_arrival), (Stage::Departed, expected));
    let deadline = script.ledger.commitment(CommitmentId(0)).map(|booking| booking.deadline);
    assert_eq!(deadline, Some(expected));
}
