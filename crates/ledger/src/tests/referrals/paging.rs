//! The texts that cupo owes until staff act.

use super::night::{CASE, CRUM, apply, assert_texts, at, night, send, start_command};
use crate::model::{Provider, ReferralId, TextKind, TextRoute, TextStatus, TransferText};
use crate::operations::{RecordTextStatus, SharedText, StartText};
use crate::tests::script::Script;
use crate::{Command, Operation};
use alloc::format;
use alloc::vec::Vec;

/// The hospital has one phone, and the regulation centre none.
const ONE_PHONE: &str = "1 f1 on-call OCIMB000011 first => ok\n1 o1 on-call OCIMB000035 => ok";

const KANNEL: TextRoute =
    TextRoute { provider: Provider::Kannel, sends_receipts: true, has_next: true };

fn last_text(script: &Script, id: ReferralId) -> &TransferText {
    script.ledger.referral(id).unwrap().texts().last().unwrap()
}

fn receipt(script: &mut Script, seconds: u64, number: u32, status: TextStatus) {
    let result = RecordTextStatus { referral: CASE, number, status, route: Some(KANNEL) };
    apply(script, seconds, Operation::RecordTextStatus(result));
}

/// Returns the seconds of a range in which any text is sent.
fn send_times(script: &mut Script, seconds: core::ops::Range<u64>, status: TextStatus) -> Vec<u64> {
    seconds.filter(|second| !send(script, *second, status, None).is_empty()).collect()
}

#[test]
fn silence_reaches_each_phone_then_the_regulator_and_then_the_sender() {
    let mut script =
        night("1 f1 on-call OCIMB000011 first second => ok\n1 o1 on-call OCIMB000023 desk => ok");
    assert_texts(&mut script, &[(1, &["first"]), (60, &[]), (61, &["second"]), (120, &[])]);
    assert_texts(&mut script, &[(121, &["first", "crum"]), (181, &["second", "desk"])]);
}

#[test]
fn reminders_back_off_and_end_only_with_the_acknowledgement() {
    let mut script = night(ONE_PHONE);
    let times = send_times(&mut script, 1..2_700, TextStatus::Delivered);
    assert_eq!(times, [1, 121, 361, 841, 1_741, 2_641]);

    script.line("2700 f1 seen 0 OCIMB000011/icu");
    assert_texts(&mut script, &[(3_541, &[])]);
}

#[test]
fn text_is_tried_until_an_outage_ends() {
    for status in [TextStatus::Failed, TextStatus::Unknown] {
        let mut script = night(ONE_PHONE);
        assert_eq!(send_times(&mut script, 1..300, status), [1, 31, 91, 151, 211, 271]);
        assert_texts(&mut script, &[(330, &[]), (331, &["first"]), (400, &[])]);
    }
}

#[test]
fn failure_at_every_provider_moves_on_to_the_next_phone_at_once() {
    let mut script = night("1 f1 on-call OCIMB000011 first second => ok");
    assert_eq!(send(&mut script, 1, TextStatus::Failed, None), ["first", "second"]);
}

#[test]
fn failed_receipt_moves_on_to_the_next_provider_at_once() {
    let mut script = night("1 f1 on-call OCIMB000011 first second => ok");
    assert_eq!(send(&mut script, 1, TextStatus::Accepted, Some(KANNEL)), ["first"]);
    receipt(&mut script, 2, 1, TextStatus::Failed);

    assert_eq!(last_text(&script, CASE).provider_to_skip(), Some(Provider::Kannel));
    assert_texts(&mut script, &[(2, &["first"])]);
}

#[test]
fn text_without_its_receipt_is_sent_again() {
    for (has_next, second) in [(true, 31), (false, 121)] {
        let mut script = night(ONE_PHONE);
        send(&mut script, 1, TextStatus::Accepted, Some(TextRoute { has_next, ..KANNEL }));
        assert_texts(&mut script, &[(second - 1, &[]), (second, &["first"])]);
    }

    let mut script = night(ONE_PHONE);
    send(&mut script, 1, TextStatus::Accepted, Some(KANNEL));
    receipt(&mut script, 2, 1, TextStatus::Delivered);
    assert_texts(&mut script, &[(120, &[])]);
}

#[test]
fn phone_that_comes_on_call_hears_of_a_patient_who_still_waits() {
    let mut script = night(ONE_PHONE);
    assert_texts(&mut script, &[(1, &["first"])]);
    let first = last_text(&script, CASE).clone();

    script.line("4000 f1 on-call OCIMB000011 relief");
    assert_texts(&mut script, &[(4_000, &["relief"])]);
    assert!(!script.ledger.is_still_on_call(&first));
}

#[test]
fn stand_down_reaches_whoever_is_on_call_now() {
    let mut script = night(ONE_PHONE);
    assert_texts(&mut script, &[(1, &["first"])]);
    script.line("5 f1 on-call OCIMB000011 relief");
    script.line("6 d1 redirect 0 OCIMS000015/icu");

    assert_texts(&mut script, &[(6, &["relief"]), (500, &[])]);
    assert_eq!(last_text(&script, CASE).topic.kind, TextKind::StandDown);
}

#[test]
fn patient_without_a_bed_reaches_the_regulator_until_one_takes_the_case() {
    let mut script = night("");
    script.line("10 f1 cancel 0");
    assert_texts(&mut script, &[(29, &[]), (30, &["crum"]), (149, &[]), (150, &["crum"])]);
    assert_eq!(last_text(&script, CASE).topic.bed, None);

    script.line(&format!("151 d7 assign 0 d7 {CRUM}"));
    assert_texts(&mut script, &[(390, &[])]);
}

#[test]
fn patient_who_worsens_is_announced_again_at_once() {
    let mut script = night(ONE_PHONE);
    script.line("2 d1 triage 0 triage=orange");
    assert_texts(&mut script, &[(2, &["first"]), (3, &[])]);
    script.line("4 d1 triage 0 triage=red");
    assert_texts(&mut script, &[(4, &["first"]), (5, &[])]);
}

#[test]
fn earlier_alert_cannot_acknowledge_a_patient_who_is_sent_again() {
    let mut script = night(ONE_PHONE);
    assert_texts(&mut script, &[(1, &["first"])]);
    let earlier = last_text(&script, CASE).clone();
    script.line("2 d1 redirect 0 OCIMS000015/icu");
    script.line("3 d1 redirect 0 OCIMB000011/icu");
    assert_texts(&mut script, &[(3, &["first"])]);

    assert!(script.ledger.unacknowledged_patients(CASE, &earlier).is_empty());
    assert_eq!(script.ledger.unacknowledged_patients(CASE, last_text(&script, CASE)).len(), 1);
}

#[test]
fn crew_gets_the_present_destination_again_after_a_late_text() {
    let mut script = night("1 o1 on-call OCIMB000035 => ok\n2 d1 crew-link 0 mobile => ok");
    assert_eq!(send(&mut script, 2, TextStatus::Accepted, Some(KANNEL)), ["CrewLink"]);
    script.line("3 d1 redirect 0 OCIMS000015/icu");
    assert_eq!(send(&mut script, 3, TextStatus::Delivered, Some(KANNEL)), ["CrewRedirect"]);
    script.lines("4 d0 crew 0 confirmed bed=1 => ok");
    assert_texts(&mut script, &[(4, &[])]);

    receipt(&mut script, 5, 1, TextStatus::Delivered);
    assert_texts(&mut script, &[(5, &["CrewRedirect"]), (6, &[])]);
}

#[test]
fn each_wave_of_an_incident_is_announced_in_one_text() {
    let mut script = night(
        "2 f1 seen 0 OCIMB000011/icu => referral 0 Accepted round 2 by 0
        2 f1 report OCIMB000011/icu #2 total=4 free=4 through=0 => ok
        2 f1 on-call OCIMB000011 first => ok",
    );
    script.line("3 d1 incident new 11 12 13 office=OCIMB000023");

    for (seconds, wave, waiting) in [(3, &[1][..], 1), (10, &[2, 3], 3)] {
        for &id in wave {
            script.line(&format!("{seconds} d1 triage {id} triage=red"));
            let round = script.ledger.referral(ReferralId(id)).unwrap().round;
            script.line(&format!("{seconds} - notify {id} OCIMB000011/icu round={round}"));
        }
        let first = ReferralId(wave[0]);
        let start = start_command(&script, first, at(&script, seconds)).unwrap();
        let result = RecordTextStatus {
            referral: first,
            number: start.number,
            status: TextStatus::Delivered,
            route: None,
        };
        // The first patient is acknowledged already, and one is named twice.
        let referrals = [0, 1, 2, 3, 3].map(ReferralId).into();
        let start = StartText { shared: Some(SharedText { referrals }), ..start };
        apply(&mut script, seconds, Operation::StartText(start));
        apply(&mut script, seconds, Operation::RecordTextStatus(result));

        let patients = script.ledger.unacknowledged_patients(first, last_text(&script, first));
        assert_eq!(patients.len(), waiting);
        assert!(patients.iter().all(|(.., text)| text.status == TextStatus::Delivered));
        assert_texts(&mut script, &[(seconds + 1, &[])]);
    }
}

#[test]
fn phone_hears_only_of_its_ward_and_pathway() {
    let mut script =
        night("1 f1 on-call OCIMB000011 er@OCIMB000011/er neuro@stroke icu@OCIMB000011/icu => ok");
    assert_texts(&mut script, &[(1, &["icu"]), (61, &["crum"])]);
    script.lines("62 f1 on-call OCIMB000011 other@OCIMS000015/icu => UnknownService");
}

#[test]
fn hospital_without_phones_has_its_minute_before_the_regulator() {
    assert_texts(&mut night(""), &[(1, &[]), (60, &[]), (61, &["crum"])]);
}

#[test]
fn acknowledgement_or_a_regulator_ends_the_escalation() {
    for line in ["30 f1 seen 0 OCIMB000011/icu", &format!("30 d7 assign 0 d7 {CRUM}")] {
        let mut script = night("1 f1 on-call OCIMB000011 first => ok");
        assert_texts(&mut script, &[(1, &["first"])]);
        script.line(line);
        assert_texts(&mut script, &[(61, &[]), (120, &[])]);
    }
}

#[test]
fn case_that_was_only_handed_over_still_reaches_the_regulators_phone() {
    let mut script = night("2 d7 assign 0 d8 CRUM => ok");
    assert_texts(&mut script, &[(61, &["crum"])]);
}

#[test]
fn only_one_of_two_leaders_may_send_a_text() {
    let mut script = night("1 f1 on-call OCIMB000011 first => ok");
    let now = at(&script, 1);
    let start = Operation::StartText(start_command(&script, CASE, now).unwrap());

    let outcomes =
        [start.clone(), start].map(|it| script.apply(now, Command::without_request_id(it)));
    assert_eq!(outcomes[0], "ok");
    assert!(outcomes[1].starts_with("ReferralMoved"), "{outcomes:?}");
}

#[test]
fn redirect_alerts_the_new_ward_and_stands_the_old_one_down() {
    let mut script =
        night("1 f1 on-call OCIMB000011 first second => ok\n1 f2 on-call OCIMS000015 other => ok");
    assert_texts(&mut script, &[(1, &["first"])]);
    script.line("10 d1 redirect 0 OCIMS000015/icu");
    assert_texts(&mut script, &[(10, &["other", "first"]), (61, &[]), (70, &["crum"])]);
}

#[test]
fn hospital_that_gets_the_patient_after_all_is_not_stood_down() {
    let mut script = night("1 f1 on-call OCIMB000011 first => ok");
    assert_texts(&mut script, &[(1, &["first"])]);
    for line in ["2 d1 redirect 0 OCIMS000015/icu", "2 d1 redirect 0 OCIMB000011/icu"] {
        script.line(line);
    }
    assert_texts(&mut script, &[(2, &["first"])]);

    for (seconds, line) in [(3, "arrive"), (4, "discharge")] {
        script.line(&format!("{seconds} f1 {line} 2"));
        assert_texts(&mut script, &[(seconds, &[])]);
    }
}
