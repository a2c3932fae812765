//! A transfer that is entered twice takes one bed.

use crate::model::{CommitmentId, ReferralId, Status};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;
use alloc::vec::Vec;

const SETUP: &str = "
    0 - register 1 registered => person 1
    0 o1 facility OCIMB000035 icu:beds=9! => facility 3
    0 f4 report OCIMB000035/icu #1 total=9 free=9 through=0 => ok
";

#[test]
fn red_patient_gets_no_second_bed_from_one_sender() {
    check(&format!(
        "0 o1 level 11 => ok {SETUP}
        1 d1 book OCIMB000011/icu person=1 triage=red office=OCIMB000023 => granted 0 at 0
        2 d1 book OCIMB000035/icu person=1 triage=red agreed=1 => HasAnother
        2 d2 hold OCIMB000035/icu person=1 triage=red office=OCIMB000023 => HasAnother
        # Another sender is stopped only in the same ward, or by entering an agreed transfer.
        3 d3 book OCIMB000011/icu|OCIMB000035/icu person=1 triage=red => HasAnother
        3 d3 book OCIMB000035/icu person=1 triage=red agreed=1 => HasAnother
        3 d3 book OCIMB000035/icu person=1 triage=red => granted 1 at 0
        4 d1 book OCIMB000035/icu person=1 agreed=1 another=1 => granted 2 at 0"
    ));
}

#[test]
fn author_can_repeat_an_emergency_booking_only_below_level_13() {
    for (level, repeated) in [(11, "granted 1 at 0"), (12, "granted 1 at 0"), (13, "HasAnother")] {
        for ward in ["OCIMB000035/icu", "OCIMB000011/icu"] {
            check(&format!(
                "0 o1 level {level} => ok {SETUP}
                1 d1 book OCIMB000035/icu person=1 triage=red => granted 0 at 0
                2 d1 book {ward} person=1 => HasAnother
                2 d1 book {ward} person=1 triage=red => {repeated}"
            ));
        }
    }
}

#[test]
fn pending_referral_stops_its_senders_booking() {
    check(&format!(
        "0 o1 level 11 => ok {SETUP}
        1 d1 refer icu from=OCIMB000023 triage=yellow person=1 => referral 0 Searching round 0
        2 d2 book OCIMB000035/icu person=1 office=OCIMB000023 => ReferralPending
        2 d1 hold OCIMB000035/icu person=1 triage=red agreed=1 another=1 => ReferralPending
        3 d3 book OCIMB000035/icu person=1 agreed=1 => granted 0 at 0
        3 d3 cancel 0 => ok
        4 d1 book OCIMB000035/icu person=1 triage=red => granted 1 at 0"
    ));
}

#[test]
fn later_booking_stops_the_confirmation_of_a_hold() {
    for (level, booker, office, expected) in [
        (11, "d1", "OCIMB000023", "HasAnother"),
        (11, "d2", "OCIMB000023", "HasAnother"),
        (11, "d3", "OCIMS000015", "ok"),
        (10, "d1", "OCIMB000023", "ok"),
    ] {
        check(&format!(
            "0 o1 level {level} => ok {SETUP}
            1 d1 hold OCIMB000011/icu person=1 office=OCIMB000023 => granted 0 at 0
            2 {booker} book OCIMB000035/icu person=1 office={office} => granted 1 at 0
            3 d1 confirm 0 office=OCIMB000023 => {expected}"
        ));
    }
}

#[test]
fn sender_holds_beds_in_two_areas_only_on_purpose() {
    for (level, second, expected) in [
        (13, "d1 hold OCIMB000047/ward person=1", "HasAnother"),
        (13, "d2 hold OCIMB000047/ward person=1 office=OCIMB000023", "HasAnother"),
        (13, "d1 hold OCIMB000047/ward person=1 another=1", "granted 1 at 0"),
        (13, "d3 hold OCIMB000047/ward person=1", "granted 1 at 0"),
        (13, "d1 book OCIMB000047/ward person=1", "granted 1 at 0"),
        (12, "d1 hold OCIMB000047/ward person=1", "granted 1 at 0"),
    ] {
        check(&format!(
            "0 o1 level {level} => ok {SETUP}
            0 o1 facility OCIMB000047 ward:beds=9! => facility 4
            0 f4 report OCIMB000047/ward #1 total=9 free=9 through=0 => ok
            1 d1 hold OCIMB000011/icu person=1 office=OCIMB000023 => granted 0 at 0
            2 {second} => {expected}"
        ));
    }
}

#[test]
fn urgent_booking_closes_the_search_that_it_serves() {
    for (level, referral, booker, options, stays_open) in [
        (11, "from=OCIMB000023 triage=yellow", "d2", "office=OCIMB000023", false),
        (10, "from=OCIMB000023 triage=yellow", "d1", "", true),
        (11, "from=OCIMB000023 triage=yellow", "d1", "another=1", true),
        (11, "from=OCIMB000023 triage=yellow", "d3", "", true),
        (11, "from=OCIMB000023 triage=green", "d1", "", true),
        (11, "from=OCIMB000023 triage=yellow isolation=1", "d1", "", true),
        (11, "from=OCIMB000035 triage=yellow", "d1", "", true),
    ] {
        let script = check(&format!(
            "0 o1 level {level} => ok {SETUP}
            1 d1 refer icu person=1 {referral} => referral 0 Searching round 0
            2 {booker} book OCIMB000035/icu person=1 triage=red {options} => granted 0 at 0"
        ));
        let stage = script.ledger.referral(ReferralId(0)).unwrap().stage;
        assert_eq!(stage.is_open(), stays_open, "{level} {referral}, {booker} {options}");
    }
}

#[test]
fn direct_booking_stops_its_senders_referral() {
    const REFER: &str = "refer icu person=1 triage=red from=OCIMB000023 office=OCIMB000023";
    const CREATED: &str = "referral 0 Searching round 0";
    for (level, meanwhile, request, expected) in [
        (11, "", format!("d1 {REFER}"), "HasAnother"),
        (11, "", format!("d2 {REFER}"), "HasAnother"),
        (10, "", format!("d2 {REFER}"), CREATED),
        (11, "", format!("d2 {REFER} another=1"), CREATED),
        // The bed does not meet the need, or no longer awaits the patient.
        (11, "", format!("d2 {REFER} isolation=1"), CREATED),
        (11, "2 f4 suspend OCIMB000035 all lasts=3600 => ok", format!("d2 {REFER}"), CREATED),
        (11, "2 f4 arrive 0 => ok", format!("d2 {REFER}"), CREATED),
        // The patient moves on from that hospital, or another sender has them.
        (11, "", "d1 refer icu person=1 triage=red from=OCIMB000035".into(), CREATED),
        (11, "", "d3 refer icu person=1 triage=red from=OCIMS000015".into(), CREATED),
    ] {
        check(&format!(
            "0 o1 level {level} => ok {SETUP}
            1 d1 book OCIMB000035/icu person=1 office=OCIMB000023 => granted 0 at 0
            {meanwhile}
            3 {request} => {expected}"
        ));
    }
}

/// A request without a response is either in the log or past its deadline. The log orders it with
/// the second entry, so these are all pairs of the web UI's requests, in both orders.
#[test]
fn patient_entered_twice_at_one_desk_gets_one_bed() {
    const WARD: &str = "OCIMB000035/icu";
    const OTHER_WARD: &str = "OCIMB000011/icu";
    let requests = |ward: &str| {
        let refer = "refer icu from=OCIMB000023";
        [
            format!("hold {ward}"),
            format!("hold {ward} triage=red"),
            format!("hold {ward} triage=red agreed=0"),
            format!("{refer} {ward} triage=yellow advice=offer"),
            format!("{refer} {ward} triage=red advice=notify"),
        ]
    };
    let enter = |script: &mut Script, second: u32, clerk: &str, request: &str| {
        submit(script, &format!("{second} {clerk} {request} person=1 office=OCIMB000023"));
    };
    let confirm_holds = |script: &mut Script, second: u32| {
        for id in live_beds(script) {
            let hold = script.ledger.commitment(id).unwrap();
            if hold.status == Status::Held && hold.referral().is_none() {
                submit(script, &format!("{second} d1 confirm {} office=OCIMB000023", id.0));
            }
        }
    };

    for (first, second) in pairs(&requests(WARD), &requests(OTHER_WARD)) {
        for (clerk, is_confirmed_at_once) in pairs(&["d1", "d2"], &[false, true]) {
            let mut script = check(&format!("0 o1 level 11 => ok {SETUP}"));
            enter(&mut script, 1, "d1", &first);
            assert_eq!(live_beds(&script).len(), 1, "{first}");
            if is_confirmed_at_once {
                confirm_holds(&mut script, 2);
            }
            enter(&mut script, 3, clerk, &second);
            confirm_holds(&mut script, 4);

            // By now, a hold that could not be confirmed has expired.
            script.lines("70 - tick => ok");
            let beds = live_beds(&script).len();
            assert_eq!(beds, 1, "{first}, {clerk} {second}, {is_confirmed_at_once}");
        }
    }
}

fn pairs<A: Clone, B: Clone>(left: &[A], right: &[B]) -> Vec<(A, B)> {
    left.iter().flat_map(|a| right.iter().map(|b| (a.clone(), b.clone()))).collect()
}

/// Applies a line, whatever its outcome.
fn submit(script: &mut Script, line: &str) {
    let (moment, command) = script.parse_line(line);
    script.ledger.apply(moment, &[command], &mut script.events);
}

fn live_beds(script: &Script) -> Vec<CommitmentId> {
    let (person, _) = script.ledger.people_from(0).next().unwrap();
    script.ledger.live_commitments_of_person(person).collect()
}

#[test]
fn senders_desks_share_a_bed_after_it_moves() {
    check(&format!(
        "0 o1 level 11 => ok {SETUP}
        1 d1 hold OCIMB000011/icu person=1 agreed=0 office=OCIMB000023 => granted 0 at 0
        2 d3 confirm 0 office=OCIMS000015 => NotYours
        2 d2 confirm 0 office=OCIMB000023 => ok
        3 o9 transfer 0 OCIMB000035/icu => granted 1 at 0
        4 d2 transfer 1 OCIMB000011/icu office=OCIMB000023 => granted 2 at 0"
    ));
}

#[test]
fn level_ten_keeps_its_rules_for_direct_beds() {
    check(&format!(
        "0 o1 level 10 => ok {SETUP}
        1 d1 book OCIMB000011/icu person=1 triage=red office=OCIMB000023 => granted 0 at 0
        2 d1 book OCIMB000011/icu person=1 triage=red office=OCIMB000023 => granted 1 at 0
        3 d2 cancel 0 office=OCIMB000023 => NotYours
        4 d1 book OCIMB000035/icu agreed=1 => UpgradeUnfinished"
    ));
}
