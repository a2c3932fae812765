//! A second referral of one patient for the same kind of bed.

use super::alerts::{BOOKED, DEPARTS, FLOOD, assert_referral};
use crate::model::{BedAlert, CloseReason, CommitmentId, ReferralId, Stage, Triage};
use crate::tests::check;
use alloc::format;

/// An emergency request that comes with a bed at the second hospital.
const WITH_BED: &str = "refer icu OCIMS000015/icu advice=notify triage=red";

#[test]
fn colleague_repeats_the_referral_without_lowering_it() {
    let script = check(&format!(
        "{BOOKED}
        2 d2 {WITH_BED} person=1 from=OCIMB000023 => repeats 0 Accepted
        2 d2 refer icu triage=orange person=1 from=OCIMB000023 => repeats 0 Accepted"
    ));
    assert_eq!(script.ledger.referral_count(), 1);
    assert_eq!(script.ledger.commitment_count(), 1);
    assert_eq!(script.ledger.referral(ReferralId(0)).unwrap().urgency(), Some(Triage::Red));
}

#[test]
fn repeat_takes_the_time_limit_of_its_new_origin_from_level_11() {
    for (level, escalated) in [(10, 0), (11, 1)] {
        let script = check(&format!(
            "0 o1 level {level} => ok
            0 o1 policy within=60/60/60/60/60 at=IMS own=20/20/20/20/20 => policy 1
            0 - register 1 registered => person 1
            1 d1 refer icu triage=red person=1 => referral 0 Searching round 0
            2 d1 refer icu triage=red person=1 from=OCIMS000015 => repeats 0 Searching
            30 - tick => ok"
        ));

        assert_eq!(script.ledger.escalated_referrals().count(), escalated, "level {level}");
    }
}

#[test]
fn patient_who_moved_gets_a_nearer_bed_or_keeps_theirs() {
    check(&format!("{BOOKED} 2 d1 refer icu triage=red person=1 moved=1 => repeats 0 Accepted"));
    let script = check(&format!(
        "{BOOKED} 2 d1 {WITH_BED} person=1 moved=1 => referral 1 Accepted round 2 by 1"
    ));
    assert_referral(&script, 0, Stage::Closed(CloseReason::TakenElsewhere), None);
}

#[test]
fn outsider_neither_waits_for_the_first_bed_nor_takes_it() {
    let mut script =
        check(&format!("{BOOKED} 2 d2 {WITH_BED} person=1 => referral 1 Accepted round 2 by 1"));
    assert_referral(&script, 0, Stage::Accepted, Some(BedAlert::ReferredAgain));
    assert_referral(&script, 1, Stage::Accepted, None);
    script.line("3 d2 exit 1 improved");
    assert_referral(&script, 0, Stage::Accepted, None);
}

#[test]
fn improvement_closes_the_senders_other_urgent_searches() {
    let script = check(&format!(
        "{BOOKED}
        2 d1 refer icu triage=red person=1 isolation=1 => referral 1 Searching round 0
        2 d1 refer icu triage=yellow person=1 => referral 2 Searching round 0
        2 d1 refer icu triage=green person=1 => referral 3 Searching round 0
        2 d2 refer icu triage=yellow person=1 => referral 4 Searching round 0
        2 d1 exit 0 improved => referral 0 Closed(Improved) round 2"
    ));
    for id in [1, 2] {
        assert_referral(&script, id, Stage::Closed(CloseReason::Improved), None);
    }
    for id in [3, 4] {
        assert_referral(&script, id, Stage::Searching, None);
    }
}

#[test]
fn duplicate_that_becomes_an_emergency_is_withdrawn() {
    check(&format!(
        "{BOOKED}
        2 d2 refer icu person=1 from=OCIMB000023 => referral 1 Requested round 0
        2 d2 triage 1 triage=red => referral 1 Closed(Withdrawn) round 1"
    ));
}

#[test]
fn merge_withdraws_a_duplicate_or_alerts_the_other_sender() {
    for (origin, second, alert) in [
        ("from=OCIMB000023", Stage::Closed(CloseReason::Withdrawn), None),
        ("", Stage::Accepted, Some(BedAlert::ReferredAgain)),
    ] {
        let script = check(&format!(
            "{BOOKED}
            2 - register 2 registered => person 2
            2 d2 {WITH_BED} person=2 {origin} => referral 1 Accepted round 2 by 1
            3 o1 same 2 1 => person 1"
        ));
        assert_referral(&script, 0, Stage::Accepted, alert);
        assert_referral(&script, 1, second, None);
    }
}

#[test]
fn moving_ambulance_keeps_its_bed_until_staff_decide() {
    for (closed, kept, stage) in [(0, 1, Stage::Accepted), (1, 0, Stage::Departed)] {
        let mut script = check(&format!(
            "{BOOKED}{DEPARTS}
            3 d1 {WITH_BED} person=1 moved=1 => referral 1 Accepted round 2 by 1"
        ));
        assert_referral(&script, 0, Stage::Departed, Some(BedAlert::ReferredAgain));
        assert_referral(&script, 1, Stage::Accepted, Some(BedAlert::AlreadySent));
        script.line(&format!("4 d1 exit {closed} elsewhere"));
        assert_referral(&script, kept, stage, None);
    }
}

#[test]
fn request_after_arrival_alerts_only_the_facility_that_sent_the_patient() {
    for (origin, alert) in
        [("from=OCIMB000023", Some(BedAlert::AlreadySent)), ("from=OCIMB000011", None), ("", None)]
    {
        let script = check(&format!(
            "{BOOKED}
            2 f1 arrive 0 => ok
            3 d2 {WITH_BED} person=1 {origin} => referral 1 Accepted round 2 by 1"
        ));
        assert_referral(&script, 1, Stage::Accepted, alert);
    }
}

#[test]
fn emergency_for_another_area_alerts_the_first_referral() {
    let booked = format!(
        "{BOOKED}
        2 o1 capacity OCIMB000011/ward 4 => ok
        2 f1 count OCIMB000011/ward total=4 free=2 => ok
        2 d1 refer ward triage=red person=1 => referral 1 Searching round 0
        2 - notify 1 OCIMB000011/ward => referral 1 Accepted round 2 by 1"
    );
    for arrival in ["", "3 f1 arrive 1 => ok"] {
        let script = check(&format!("{booked}\n{arrival}"));
        assert_referral(&script, 0, Stage::Accepted, Some(BedAlert::ReferredAgain));
    }
}

#[test]
fn undone_arrival_restores_the_other_transfer_or_alerts_its_sender() {
    let arrived = format!(
        "{BOOKED}{DEPARTS}
        2 d2 {WITH_BED} person=1 => referral 1 Accepted round 2 by 1
        3 f2 arrive 1 => ok"
    );
    let undo = "4 f2 correct 1 arrival => ok";
    let script = check(&format!("{arrived}\n{undo}"));
    assert_referral(&script, 0, Stage::Departed, Some(BedAlert::ReferredAgain));
    assert_eq!(script.ledger.referral(ReferralId(0)).unwrap().commitment, Some(CommitmentId(0)));
    let script = check(&format!("{arrived}\n{FLOOD} => ok\n{undo}"));
    assert_referral(&script, 0, Stage::Searching, Some(BedAlert::DestinationChanged));
}

#[test]
fn undone_arrival_restores_a_long_transport_from_level_11() {
    let journey = |lines: &str| {
        let script = check(lines);
        let referral = script.ledger.referral(ReferralId(0)).unwrap();
        let bed = script.ledger.commitment(CommitmentId(0)).unwrap();
        (referral.stage, referral.announced_arrival, bed.deadline)
    };
    let departs = DEPARTS.replace("900", "25000");
    let mistake = "3 f1 arrive 0 => ok\n4 f1 correct 0 arrival => ok";

    let departed = format!("{BOOKED}2 o1 level 11 => ok\n{departs}");
    assert_eq!(journey(&format!("{departed}\n{mistake}")), journey(&departed));

    let (stage_at_level_10, ..) = journey(&format!("{BOOKED}{departs}\n{mistake}"));
    assert_eq!(stage_at_level_10, Stage::Accepted);
}

#[test]
fn undone_cancellation_reopens_the_closed_referral() {
    let departed = check(&format!("{BOOKED}{DEPARTS}"));
    let restored = check(&format!(
        "{BOOKED}{DEPARTS}
        3 d1 exit 0 improved => referral 0 Closed(Improved) round 2
        4 f1 correct 0 cancel => ok"
    ));
    assert_referral(&restored, 0, Stage::Departed, None);
    assert_eq!(
        restored.ledger.referral(ReferralId(0)).unwrap().announced_arrival,
        departed.ledger.referral(ReferralId(0)).unwrap().announced_arrival
    );
}
