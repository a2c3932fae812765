//! A patient whose need changes before they leave has one bed, and never none.

use super::alerts::assert_referral;
use crate::EventKind;
use crate::model::{
    BedAlert, BedArea, CloseReason, CommitmentId, Ending, ReferralId, Stage, Status,
};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const SETUP: &str = "
    0 - register 1 registered => person 1
    0 o1 capacity OCIMB000011/ward 4 => ok
    0 f1 count OCIMB000011/ward total=4 free=4 => ok
";
const FROM: &str = "person=1 from=OCIMB000023 office=OCIMB000023";
const REFER_WARD: &str = "refer ward OCIMB000011/ward advice=notify triage=red";
const REFER_ICU: &str = "refer icu OCIMS000015/icu advice=notify triage=red";
const BOOK_WARD: &str = "book OCIMB000011/ward triage=red";
const BOOK_ICU: &str = "book OCIMS000015/icu triage=red";
const REPLACED: Stage = Stage::Closed(CloseReason::TakenElsewhere);

/// Applies two requests of one facility's desks, and returns the second one's outcome.
fn request_twice(level: u16, first: &str, second: &str) -> (Script, String) {
    let mut script = check(&format!("0 o1 level {level} => ok {SETUP}"));
    script.line(&format!("1 d1 {first} {FROM}"));
    let outcome = script.line(&format!("2 d2 {second} {FROM}"));
    (script, outcome)
}

fn beds(script: &Script) -> Vec<u64> {
    let (person, _) = script.ledger.people_from(0).next().unwrap();
    let mut ids: Vec<_> = script.ledger.live_commitments_of_person(person).map(|id| id.0).collect();
    ids.sort_unstable();
    ids
}

#[test]
fn intensive_care_replaces_the_earlier_bed_and_its_ward_is_told() {
    for first in [REFER_WARD, BOOK_WARD] {
        for second in [REFER_ICU, BOOK_ICU] {
            let (script, _) = request_twice(13, first, second);
            assert_eq!(beds(&script), [1], "{first}, {second}");

            let is_old_bed = |kind: &EventKind| {
                matches!(kind, EventKind::Ended { commitment: CommitmentId(0), .. })
            };
            let ended = script.events.iter().find(|event| is_old_bed(&event.kind)).unwrap();
            assert_eq!(ended.facility, Some(script.facility("OCIMB000011")));
            assert_eq!(ended.revision, script.ledger.commitment(CommitmentId(1)).unwrap().fencing);
        }
    }
}

#[test]
fn both_beds_stay_if_asked_for_or_below_level_13() {
    for first in [REFER_WARD, BOOK_WARD] {
        for second in [REFER_ICU, BOOK_ICU] {
            let (deliberate, _) = request_twice(13, first, &format!("{second} another=1"));
            assert_eq!(beds(&deliberate), [0, 1], "{first}, {second}");
            assert_eq!(beds(&request_twice(12, first, second).0), [0, 1], "{first}, {second}");
        }
    }
}

#[test]
fn lesser_care_never_replaces_intensive_care() {
    for (first, second, expected) in [
        (REFER_ICU, REFER_WARD, "repeats 0 Accepted"),
        (REFER_ICU, BOOK_WARD, "ReferralPending"),
        (BOOK_ICU, REFER_WARD, "HasAnother"),
        (BOOK_ICU, BOOK_WARD, "HasAnother"),
    ] {
        let (script, outcome) = request_twice(13, first, second);
        assert!(outcome.starts_with(expected), "{first}, {second}: {outcome}");
        assert_eq!(beds(&script), [0]);
    }

    let (script, _) = request_twice(13, REFER_ICU, REFER_WARD);
    let need = script.ledger.referral(ReferralId(0)).unwrap().need;
    assert_eq!(need.kind.area(), Some(BedArea::Intensive));
}

#[test]
fn earlier_bed_stays_until_the_new_one_is_found() {
    for (another, expected) in [("", &[1][..]), ("another=1", &[0, 1])] {
        let (mut script, _) =
            request_twice(13, REFER_WARD, &format!("refer icu triage=red {another}"));
        assert_eq!(beds(&script), [0]);

        script.line("3 - notify 1 OCIMS000015/icu");
        assert_eq!(beds(&script), expected, "{another}");
    }
}

#[test]
fn search_for_intensive_care_outlives_a_bed_that_stabilises() {
    let (mut script, _) = request_twice(13, "refer icu triage=red", REFER_WARD);
    assert_eq!(script.ledger.referral(ReferralId(0)).unwrap().stage, Stage::Searching);

    script.line("3 - notify 0 OCIMS000015/icu");
    assert_referral(&script, 1, REPLACED, None);
    assert_eq!(beds(&script), [1]);
}

#[test]
fn more_urgent_offer_replaces_a_bed_once_it_is_accepted() {
    let mut script = check(&format!(
        "0 o1 level 13 => ok {SETUP}
        1 d1 refer ward triage=green {FROM} => referral 0 Searching round 0
        1 - offer 0 OCIMB000011/ward => referral 0 Offered round 1 by 0
        2 f1 accept 0 1 => referral 0 Accepted round 2 by 0
        3 d1 refer icu triage=blue {FROM} => referral 1 Searching round 0
        3 - offer 1 OCIMS000015/icu => AlreadyHeld
        4 d1 triage 1 triage=yellow => referral 1 Searching round 1
        4 - offer 1 OCIMS000015/icu round=1 => referral 1 Offered round 2 by 1"
    ));
    assert_eq!(beds(&script), [0, 1]);

    script.line("5 f2 accept 1 1");
    assert_referral(&script, 0, REPLACED, None);
    assert_eq!(beds(&script), [1]);
}

#[test]
fn emergency_ends_an_urgent_search_in_another_area_but_not_planned_care() {
    for second in [REFER_ICU, BOOK_ICU] {
        for (triage, expected) in [("yellow", REPLACED), ("green", Stage::Searching)] {
            let (script, _) = request_twice(13, &format!("refer ward triage={triage}"), second);
            assert_eq!(script.ledger.referral(ReferralId(0)).unwrap().stage, expected, "{second}");
        }
    }
}

#[test]
fn only_an_emergency_replaces_a_direct_booking() {
    for second in ["book OCIMS000015/icu", "hold OCIMS000015/icu", "refer icu triage=yellow"] {
        let (script, outcome) = request_twice(13, BOOK_WARD, second);
        assert_eq!(outcome, "HasAnother", "{second}");
        assert_eq!(beds(&script), [0]);
    }
}

#[test]
fn full_ward_leaves_the_earlier_bed() {
    let script = check(&format!(
        "0 o1 level 13 => ok {SETUP}
        1 d1 {BOOK_WARD} {FROM} => granted 0 at 0
        1 d9 book OCIMS000015/icu => granted 1 at 0
        2 d1 {BOOK_ICU} {FROM} => Taken"
    ));
    assert_eq!(beds(&script), [0]);
}

#[test]
fn departed_patient_and_another_senders_bed_are_left_alone() {
    let booked = format!(
        "0 o1 level 13 => ok {SETUP}
        1 d1 {REFER_WARD} {FROM} => referral 0 Accepted round 2 by 0"
    );
    let departed = check(&format!(
        "{booked}
        2 d1 advance 0 departed expected=900 => referral 0 Departed round 2 by 0
        3 d1 {BOOK_ICU} {FROM} => ReferralPending
        3 d1 {REFER_ICU} {FROM} => referral 1 Accepted round 2 by 1"
    ));
    assert_referral(&departed, 0, Stage::Departed, Some(BedAlert::ReferredAgain));

    for request in [REFER_ICU, BOOK_ICU] {
        let mut script = check(&booked);
        script.line(&format!("2 d3 {request} person=1 office=OCIMS000015"));
        assert_eq!(beds(&script), [0, 1], "{request}");
    }
}

#[test]
fn replaced_referral_reopens_only_after_the_new_one_is_closed() {
    let (mut script, _) = request_twice(13, REFER_WARD, REFER_ICU);
    let status = |script: &Script| script.ledger.commitment(CommitmentId(0)).unwrap().status;
    assert_eq!(status(&script), Status::Ended(Ending::Cancelled));
    assert_eq!(script.line("3 d1 unexit 0"), "ReferralPending");

    script.line("4 d2 exit 1 withdrawn");
    script.line("5 d1 unexit 0");
    assert_eq!(beds(&script), [0]);
}
