//! The texts that a log of level 12 replays.

use super::night::{assert_texts, night_at_level, send};
use crate::model::{ReferralId, TextStatus};
use alloc::format;

#[test]
fn silence_reaches_each_phone_and_then_the_regulator_once() {
    let mut script = night_at_level(12, "1 f1 on-call OCIMB000011 first second => ok");
    assert_texts(
        &mut script,
        &[(1, &["first"]), (60, &[]), (61, &["second"]), (120, &[]), (121, &["crum"]), (900, &[])],
    );
}

#[test]
fn failure_moves_on_at_once_and_is_tried_three_times() {
    let mut script = night_at_level(
        12,
        "1 f1 on-call OCIMB000011 first second => ok\n1 o1 on-call OCIMB000035 => ok",
    );
    let both = ["first", "second"];
    for (seconds, expected) in [(1, &both[..]), (30, &[]), (31, &both), (61, &both), (91, &[])] {
        assert_eq!(
            send(&mut script, seconds, TextStatus::Failed, None),
            expected,
            "at second {seconds}"
        );
    }
}

#[test]
fn text_with_an_unknown_result_is_never_repeated() {
    let mut script = night_at_level(12, "1 f1 on-call OCIMB000011 first second => ok");
    assert_eq!(send(&mut script, 1, TextStatus::Unknown, None), ["first", "second"]);
    assert_texts(&mut script, &[(40, &[]), (61, &["crum"]), (200, &[])]);
}

#[test]
fn new_phone_is_not_woken_for_an_old_case() {
    let mut script = night_at_level(12, "3601 f1 on-call OCIMB000011 first => ok");
    assert_texts(&mut script, &[(3601, &[])]);
}

#[test]
fn incident_sends_one_text_for_its_patients_in_a_ward() {
    let mut script = night_at_level(
        12,
        "2 f1 seen 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
        2 f2 report OCIMS000015/icu #2 total=2 free=2 through=0 => ok
        2 f2 on-call OCIMS000015 first => ok",
    );
    script.line("3 d1 incident new 11 12 office=OCIMB000023");
    for id in [1, 2] {
        script.line(&format!("3 d1 triage {id} triage=red"));
        let round = script.ledger.referral(ReferralId(id)).unwrap().round;
        let outcome = script.line(&format!("3 - notify {id} OCIMS000015/icu round={round}"));
        assert!(outcome.contains("Accepted"), "{outcome}");
    }
    assert_texts(&mut script, &[(3, &["first"])]);
}
