//! Suspensions of a facility's intake, wards and capabilities.

use super::alerts::{BOOKED, assert_referral};
use crate::EventKind;
use crate::model::{BedAlert, Stage};
use crate::tests::check;
use alloc::format;

#[test]
fn sender_is_alerted_until_the_suspension_ends() {
    let mut script = check(&BOOKED.replace("triage=red", "triage=red requires=ct"));
    for (line, alert) in [
        ("2 f1 suspend OCIMB000011 blood lasts=600", None),
        ("3 f1 suspend OCIMB000011 ct lasts=60", Some(BedAlert::Suspended)),
        ("62 - tick", Some(BedAlert::Suspended)),
        ("63 - tick", None),
        ("64 o1 suspend OCIMB000011 all saturated lasts=60", Some(BedAlert::Suspended)),
        ("65 f1 resume OCIMB000011 all", None),
    ] {
        script.lines(&format!("{line} => ok"));
        assert_referral(&script, 0, Stage::Accepted, alert);
    }
}

#[test]
fn full_hospital_keeps_its_patients_and_takes_no_others() {
    let mut script = check(&format!(
        "{BOOKED}
        2 f1 suspend OCIMB000011 all full lasts=60 => UpgradeUnfinished
        2 o1 level 12 => ok
        2 f1 suspend OCIMB000011 all full lasts=60 => ok
        3 d1 refer icu triage=red => referral 1 Searching round 0
        3 - notify 1 OCIMB000011/icu => IntakeSuspended"
    ));
    assert_referral(&script, 0, Stage::Accepted, None);

    script.lines(
        "4 f1 suspend OCIMB000011 all lasts=60 => ok
        5 f1 suspend OCIMB000011 all full lasts=600 => AlreadySuspended",
    );
    assert_referral(&script, 0, Stage::Accepted, Some(BedAlert::Suspended));
}

#[test]
fn journal_records_an_arrival_without_the_required_capability() {
    for (level, need, expected) in
        [(11, " requires=ct", Some(true)), (11, "", None), (10, " requires=ct", None)]
    {
        let script = check(&format!(
            "
            0 o1 level {level} => ok
            1 d1 refer icu triage=red{need} => referral 0 Searching round 0
            2 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
            3 f1 suspend OCIMB000011 ct lasts=60 => ok
            4 f1 arrive 0 => ok
            "
        ));
        let recorded = script.events.iter().find_map(|event| match event.kind {
            EventKind::Arrived { lacks_capability, .. } => Some(lacks_capability),
            _ => None,
        });
        assert_eq!(recorded, Some(expected), "level {level}{need}");
    }
}

#[test]
fn commit_rejects_a_search_that_missed_a_suspension() {
    for target in ["all", "all saturated", "ct", "OCIMB000011/icu"] {
        check(&format!(
            "
            0 o1 level 10 => ok
            1 d1 refer icu triage=red requires=ct => referral 0 Searching round 0
            2 f1 suspend OCIMB000011 {target} lasts=10 => ok
            3 - notify 0 OCIMB000011/icu => IntakeSuspended
            12 - notify 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
            "
        ));
    }
}

#[test]
fn suspension_is_validated_and_blocks_direct_bookings() {
    check(
        "
        0 o1 level 10 => ok
        1 d1 suspend OCIMB000011 all lasts=60 => RoleMissing
        1 f1 suspend OCIMB000011 all lasts=0 => SuspensionLimit
        1 f1 suspend OCIMB000011 all saturated lasts=43201 => SuspensionLimit
        1 f1 suspend OCIMB000023 OCIMB000011/icu lasts=60 => UnknownService
        1 f1 suspend OCIMB000011 all lasts=43201 => ok
        2 d1 book OCIMB000011/icu => IntakeSuspended
        ",
    );
}

#[test]
fn replayed_suspension_still_blocks_and_ends() {
    let setup = "0 o1 level 10 => ok";
    let mut lost = check(setup);
    lost.events.clear();
    lost.lines("1 f1 suspend OCIMB000011 all lasts=60 => ok");
    let mut restored = check(setup);
    assert!(restored.ledger.replay(&lost.events, lost.ledger.revision()).is_empty());
    restored.lines("2 d1 book OCIMB000011/icu => IntakeSuspended");
    restored.lines("61 - tick => ok");
    let facility = restored.ledger.facility(restored.facility("OCIMB000011")).unwrap();
    assert!(facility.suspensions().is_empty());
}

#[test]
fn only_resuming_weakens_an_absolute_suspension() {
    for target in ["all", "ct", "OCIMB000011/icu"] {
        check(&format!(
            "
            0 o1 level 10 => ok
            1 f1 suspend OCIMB000011 {target} saturated lasts=600 => ok
            1 f1 suspend OCIMB000011 {target} lasts=60 => ok
            2 f1 suspend OCIMB000011 {target} saturated lasts=600 => AlreadySuspended
            2 f1 suspend OCIMB000011 {target} lasts=58 => AlreadySuspended
            2 f1 suspend OCIMB000011 {target} lasts=59 => ok
            2 f1 suspend OCIMB000011 blood saturated lasts=10 => ok
            3 f1 resume OCIMB000011 {target} => ok
            3 f1 suspend OCIMB000011 {target} saturated lasts=10 => ok
            4 f1 suspend OCIMB000011 {target} lasts=10 => ok
            14 f1 suspend OCIMB000011 {target} saturated lasts=10 => ok
            "
        ));
    }
}
