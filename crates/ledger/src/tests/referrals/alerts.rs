//! Wards that lose their beds, and referrals that staff redirect.

use crate::model::{BedAlert, BedCount, CommitmentId, Moment, ReferralId, Stage, Ward, WardReport};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;

/// An emergency patient with a bed at their own institution.
pub(super) const BOOKED: &str = "
    0 o1 level 10 => ok
    0 o1 policy consent:all:all emergency:all:all unaffiliated=IMB => policy 1
    0 - register 1 registered => person 1
    1 d1 refer icu triage=red person=1 from=OCIMB000023 => referral 0 Searching round 0
    1 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
";
pub(super) const DEPARTS: &str =
    "2 d1 advance 0 departed expected=900 => referral 0 Departed round 2 by 0";
pub(super) const FLOOD: &str = "3 f1 count OCIMB000011/icu total=4 open=0 blocked=4";

/// Asserts a referral's stage and alert, and that it is escalated only with an alert.
#[track_caller]
pub(super) fn assert_referral(script: &Script, id: u64, stage: Stage, alert: Option<BedAlert>) {
    let referral = script.ledger.referral(ReferralId(id)).unwrap();
    assert_eq!(referral.stage, stage);
    assert_eq!(script.ledger.referral_alert(ReferralId(id)), alert);
    assert_eq!(referral.escalated.is_some(), alert.is_some());
}

#[test]
fn full_ward_is_not_out_of_service() {
    let none = BedCount::default();
    for (beds, expected) in [
        (BedCount { occupied: 4, open: 4, ..none }, false),
        (BedCount { dirty: 4, open: 4, ..none }, false),
        (BedCount { free: 4, open: 4, ..none }, false),
        (BedCount { occupied: 4, surge: 4, ..none }, false),
        (BedCount { occupied: 1, out_of_order: 3, open: 1, blocked: 3, ..none }, false),
        (BedCount { free: 4, closed: 4, ..none }, true),
        (BedCount { occupied: 4, closed: 4, ..none }, true),
        (BedCount { out_of_order: 4, open: 4, ..none }, true),
        (BedCount { free: 2, out_of_order: 2, open: 2, blocked: 2, ..none }, true),
        (none, true),
    ] {
        let report = Some(WardReport {
            sequence: 1,
            beds,
            available: 0,
            accounted_through: 0,
            exceptions: [].into(),
            reported_through: None,
        });
        let ward = Ward { report, last_heard: Moment::from_seconds(1), ..Ward::default() };
        assert_eq!(ward.is_out_of_service(), expected, "{beds:?}");
    }
}

#[test]
fn ward_out_of_service_takes_no_overcapacity() {
    for (level, outcome) in [(9, "referral 0 Accepted round 2 by 0"), (10, "WardOutOfService")] {
        check(&format!(
            "0 o1 level {level} => ok
            {FLOOD} => ok
            3 d1 refer icu triage=red => referral 0 Searching round 0
            3 - notify 0 OCIMB000011/icu over=full => {outcome}"
        ));
    }
}

#[test]
fn departed_patient_keeps_the_bed_and_the_ward_may_recover() {
    let mut script = check(&format!("{BOOKED}{DEPARTS}"));
    script.line(FLOOD);
    assert_referral(&script, 0, Stage::Departed, Some(BedAlert::OutOfService));
    script.line("4 d1 advance 0 departed expected=1000");
    assert_referral(&script, 0, Stage::Departed, Some(BedAlert::OutOfService));
    script.line("5 f1 count OCIMB000011/icu total=4 free=1");
    assert_referral(&script, 0, Stage::Departed, None);
}

#[test]
fn ward_lost_before_departure_restarts_the_search() {
    let mut script = check(&format!(
        "{BOOKED}
        2 d1 refer icu triage=green => referral 1 Searching round 0
        2 - offer 1 OCIMB000011/icu => referral 1 Offered round 1 by 1"
    ));
    script.line(FLOOD);
    assert_referral(&script, 0, Stage::Searching, Some(BedAlert::DestinationChanged));
    assert_referral(&script, 1, Stage::Searching, None);
    script.line("4 - notify 0 OCIMS000015/icu round=3");
    assert_referral(&script, 0, Stage::Accepted, Some(BedAlert::DestinationChanged));
    script.line("5 d1 advance 0 departed expected=900");
    assert_referral(&script, 0, Stage::Departed, None);
}

#[test]
fn booking_cancelled_after_departure_alerts_the_sender() {
    let script = check(&format!(
        "{BOOKED}{DEPARTS}
        3 f1 cancel 0 => ok
        3 - notify 0 OCIMS000015/icu round=3 => referral 0 Accepted round 5 by 1"
    ));
    assert_referral(&script, 0, Stage::Accepted, Some(BedAlert::DestinationChanged));
}

#[test]
fn patient_booked_last_is_the_first_without_a_bed() {
    let mut script = check(BOOKED);
    script.line("2 d2 book OCIMB000011/icu");
    script.line("3 f1 count OCIMB000011/icu total=4 free=1");
    assert_eq!(script.ledger.bed_alert(CommitmentId(1)), Some(BedAlert::NoBed));
    assert_referral(&script, 0, Stage::Accepted, None);
    script.line("4 f1 count OCIMB000011/icu total=4 free=0");
    assert_referral(&script, 0, Stage::Accepted, Some(BedAlert::NoBed));
}

#[test]
fn redirect_swaps_the_bed_or_changes_nothing() {
    let script = check(&format!(
        "{BOOKED}{DEPARTS}
        3 d2 redirect 0 OCIMS000015/icu => NotYours
        3 d1 redirect 0 OCIMB000011/ward => WardUnsuitable
        3 d1 redirect 0 OCIMB000011/icu => referral 0 Departed round 2 by 0
        3 d2 redirect 0 OCIMS000015/icu office=OCIMB000023 => referral 0 Departed round 5 by 1
        {FLOOD} => ok
        4 d1 redirect 0 OCIMB000011/icu => WardOutOfService
        5 f1 count OCIMB000011/icu total=4 free=0 => ok
        5 d1 redirect 0 OCIMB000011/icu => Taken"
    ));
    assert_referral(&script, 0, Stage::Departed, None);
    assert!(!script.ledger.commitment(CommitmentId(0)).unwrap().status.is_live());
}

#[test]
fn hospital_learns_that_its_patient_is_no_longer_coming() {
    const AWAY: &str = "3 d1 redirect 0 OCIMS000015/icu";
    const UNDO: &str = "2 f1 correct 0 arrival";
    for (lines, is_listed) in [
        (&[AWAY][..], true),
        (&["3 d1 exit 0 improved"], true),
        (&[AWAY, "4 d1 redirect 0 OCIMB000011/icu"], false),
        (&[AWAY, "7203 - tick"], false),
        (&["3 f1 arrive 0", "4 f1 discharge 0"], false),
        (&["2 o1 level 11", "2 f1 arrive 0", UNDO, AWAY], true),
        (&["2 o1 level 11", "2 f1 arrive 0", UNDO, "3 d1 exit 0 improved"], true),
        // Level 10 keeps the time of an undone arrival.
        (&["2 f1 arrive 0", UNDO, AWAY], false),
    ] {
        let mut script = check(BOOKED);
        for line in lines {
            let outcome = script.line(line);
            assert!(outcome == "ok" || outcome.starts_with("referral"), "{line}: {outcome}");
        }

        let listed = script.ledger.called_off_beds(script.facility("OCIMB000011"));
        assert_eq!(listed, is_listed.then_some(CommitmentId(0)).as_slice(), "{lines:?}");
    }
}
