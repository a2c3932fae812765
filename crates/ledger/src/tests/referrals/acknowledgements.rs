//! A ward's acknowledgement of an emergency patient.

use super::alerts::{BOOKED, DEPARTS, assert_referral};
use crate::model::{Acknowledgement, ReferralId, Role, Stage};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;

fn acknowledgement(script: &Script) -> Option<Acknowledgement> {
    script.ledger.referral(ReferralId(0)).unwrap().acknowledgement
}

/// Books a red patient at second 1, and asserts the acknowledgement's status after each command.
#[track_caller]
fn follow(steps: &[(&str, &str)]) -> Script {
    let mut script = check(BOOKED);
    for (line, expected) in steps {
        script.line(line);
        let status = match acknowledgement(&script) {
            None => "none",
            Some(Acknowledgement { receipt: Some(_), .. }) => "given",
            Some(Acknowledgement { overdue: true, .. }) => "overdue",
            Some(_) => "pending",
        };
        assert_eq!(status, *expected, "{line}");
    }
    script
}

#[test]
fn silent_ward_becomes_overdue_and_keeps_the_patient() {
    let script = follow(&[
        ("30 d1 advance 0 departed expected=900", "pending"),
        ("60 - tick", "pending"),
        ("61 - tick", "overdue"),
    ]);
    assert_referral(&script, 0, Stage::Departed, None);
}

#[test]
fn only_a_more_urgent_level_asks_the_ward_again() {
    follow(&[
        ("2 f1 seen 0 OCIMB000011/icu", "given"),
        ("3 d1 triage 0 triage=orange", "given"),
        ("4 d1 triage 0 triage=red", "pending"),
        ("5 d1 triage 0 triage=yellow", "none"),
        ("10 d1 triage 0 triage=orange", "pending"),
        ("180 d1 triage 0 triage=red", "pending"),
        ("190 - tick", "overdue"),
        ("191 f1 seen 0 OCIMB000011/icu triage=orange", "overdue"),
        ("192 f1 seen 0 OCIMB000011/icu triage=red", "given"),
    ]);
}

#[test]
fn each_new_or_restored_bed_needs_an_acknowledgement() {
    follow(&[
        ("2 f1 seen 0 OCIMB000011/icu", "given"),
        ("3 d1 redirect 0 OCIMS000015/icu", "pending"),
        ("4 f1 seen 0 OCIMB000011/icu", "pending"),
        ("5 f2 seen 0 OCIMS000015/icu", "given"),
        ("6 f2 arrive 1", "none"),
        ("7 f2 correct 1 arrival", "pending"),
        ("8 f2 cancel 1", "none"),
    ]);
}

#[test]
fn colleague_records_a_call_and_the_first_receipt_stays() {
    let script = check(&format!(
        "{BOOKED}{DEPARTS}
        3 d1 seen 0 OCIMB000011/icu => RoleMissing
        3 d2 telephoned 0 OCIMB000011/icu => NotYours
        3 d2 telephoned 0 OCIMB000011/icu office=OCIMB000023 => referral 0 Departed round 2 by 0
        99 f1 seen 0 OCIMB000011/icu => referral 0 Departed round 2 by 0"
    ));
    let given = acknowledgement(&script).unwrap();
    assert!(!given.overdue);
    assert!(given.receipt.is_some_and(|it| it.by_telephone && it.author.role == Role::Desk));
}

#[test]
fn level_9_asks_for_no_acknowledgement() {
    assert_eq!(acknowledgement(&check(&BOOKED.replace("level 10", "level 9"))), None);
}
