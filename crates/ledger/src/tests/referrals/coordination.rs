//! Regulators and crews.

use super::alerts::{BOOKED, assert_referral};
use super::night::{CASE, CRUM, assert_texts, night};
use crate::model::{Stage, TextKind};
use crate::tests::check;
use crate::tests::script::Script;
use alloc::format;

#[test]
fn two_regulators_never_have_a_case_unknowingly() {
    let script = night(
        "2 d7 assign 0 d7 office=OCIMB000023 => NotRegulator
        2 f7 assign 0 f7 CRUM => NotRegulator
        2 d7 assign 0 d7 CRUM => ok
        2 d7 assign 0 d7 CRUM => ok
        2 d8 assign 0 d8 CRUM => CaseTaken
        3 d8 assign 0 d8 was=d7 CRUM => ok
        3 d7 assign 0 - was=d7 CRUM => CaseTaken
        4 d8 assign 0 d9 was=d8 CRUM => ok",
    );
    let referral = script.ledger.referral(CASE).unwrap();
    assert_eq!(script.ledger.case_assignment(referral).unwrap().regulator.principal, 9);
    assert_eq!(script.ledger.case_regulator(referral), None);
}

#[test]
fn only_the_regulator_who_has_a_case_redirects_it() {
    night(
        "2 d7 redirect 0 OCIMS000015/icu CRUM => NotYours
        2 d7 assign 0 d8 CRUM => ok
        2 d8 redirect 0 OCIMS000015/icu CRUM => NotYours
        3 d8 assign 0 d8 was=d8 CRUM => ok
        3 d8 redirect 0 OCIMS000015/icu CRUM => referral 0 Accepted round 5 by 1
        4 o1 regulate OCIMB000035 end=1 => ok
        4 d8 redirect 0 OCIMB000011/icu CRUM => NotYours",
    );
}

#[test]
fn call_confirms_only_the_bed_that_it_was_about() {
    let mut script = night("");
    script.line("2 d1 redirect 0 OCIMS000015/icu");
    assert!(script.line("3 d1 case-call 0 ward confirmed bed=0").starts_with("ReferralMoved"));
    script.lines("3 d1 case-call 0 ward silent bed=1 => ok");
    assert!(script.ledger.referral(CASE).unwrap().awaits_acknowledgement());

    script.lines("4 d1 case-call 0 ward confirmed bed=1 => ok");
    assert!(!script.ledger.referral(CASE).unwrap().awaits_acknowledgement());
}

#[test]
fn crew_confirms_each_redirect_even_back_to_the_first_hospital() {
    let mut script = night(
        "1 o1 on-call OCIMB000035 => ok
        2 d1 crew-link 0 mobile => ok
        3 d0 crew 0 departed minutes=20 bed=0 => ok",
    );
    assert_eq!(script.ledger.referral(CASE).unwrap().stage, Stage::Departed);
    assert_texts(&mut script, &[(3, &["CrewLink"])]);

    for (seconds, ward, bed) in [(10, "OCIMS000015/icu", 1), (20, "OCIMB000011/icu", 2)] {
        script.line(&format!("{seconds} d1 redirect 0 {ward}"));
        assert_texts(&mut script, &[(seconds, &["CrewRedirect"]), (seconds + 1, &[])]);
        for step in [format!("confirmed bed={}", bed - 1), format!("at-door bed={bed}")] {
            let outcome = script.line(&format!("{} d0 crew 0 {step}", seconds + 2));
            assert!(outcome.starts_with("ReferralMoved"), "{step}: {outcome}");
        }
        assert!(script.ledger.referral(CASE).unwrap().awaits_crew_confirmation());

        script.lines(&format!("{} d0 crew 0 confirmed bed={bed} => ok", seconds + 3));
        assert!(!script.ledger.referral(CASE).unwrap().awaits_crew_confirmation());
    }
}

#[test]
fn link_ends_with_the_arrival_or_its_replacement() {
    let script = night(
        "2 d2 crew-link 0 mobile => NotYours
        2 d1 crew-link 0 mobile => ok
        3 d0 crew 0 at-door bed=0 link=1 => UnknownTransferLink
        3 d0 crew 0 at-door bed=0 => ok
        3 d0 crew 0 not-at-door bed=0 => ok
        4 d1 crew-revoke 0 => ok
        4 d0 crew 0 at-door bed=0 => UnknownTransferLink
        5 d1 crew-link 0 mobile => ok
        5 d0 crew 0 at-door bed=0 => ok",
    );
    assert_eq!(script.ledger.referral(CASE).unwrap().stage, Stage::Departed);

    let mut script = script;
    script.line("6 f1 arrive 0");
    script.lines("7 d0 crew 0 not-at-door bed=0 => UnknownTransferLink");
    assert_texts(&mut script, &[(7, &[])]);
}

#[test]
fn crew_is_told_of_a_lost_bed_and_of_a_closed_referral() {
    let mut script = night("1 o1 on-call OCIMB000035 => ok\n2 d1 crew-link 0 mobile => ok");
    assert_texts(&mut script, &[(2, &["CrewLink"])]);

    script.line("10 f1 cancel 0");
    assert_texts(&mut script, &[(10, &[]), (30, &["CrewNoBed"]), (90, &[])]);

    script.line("100 d1 exit 0 improved");
    assert_texts(&mut script, &[(100, &["CrewCalledOff"]), (200, &[])]);
    let last = script.ledger.referral(CASE).unwrap().texts().last().unwrap();
    assert_eq!(last.topic.kind, TextKind::CrewCalledOff);
}

fn awaits_crew(script: &Script) -> bool {
    script.ledger.referral(CASE).unwrap().awaits_crew_confirmation()
}

#[test]
fn crew_without_a_link_must_hear_of_a_redirect_after_the_departure() {
    for told in ["d1 case-call 0 crew confirmed bed=1", "d1 advance 0 departed expected=900"] {
        let mut script = night("");
        for line in ["2 d1 advance 0 departed expected=900", "3 d1 redirect 0 OCIMS000015/icu"] {
            script.line(line);
        }
        script.lines("4 d1 crew-link 0 mobile => ok\n5 d1 crew-revoke 0 => ok");
        assert!(awaits_crew(&script));

        script.line(&format!("6 {told}"));
        assert!(!awaits_crew(&script), "{told}");
    }

    let mut script = night("");
    script.line("2 d1 redirect 0 OCIMS000015/icu");
    assert!(!awaits_crew(&script));
}

#[test]
fn confirmation_after_a_lost_bed_restores_the_departure() {
    let mut script =
        night("2 d1 crew-link 0 mobile => ok\n3 d0 crew 0 departed minutes=20 bed=0 => ok");
    script.line("4 f1 cancel 0");
    let round = script.ledger.referral(CASE).unwrap().round;
    script.line(&format!("5 - notify 0 OCIMS000015/icu round={round}"));

    script.lines("6 d0 crew 0 confirmed bed=1 => ok");
    assert_referral(&script, 0, Stage::Departed, None);
}

#[test]
fn crew_hears_of_a_doubt_and_of_its_end() {
    let mut script = night("1 o1 on-call OCIMB000035 => ok\n2 d1 crew-link 0 mobile => ok");
    assert_texts(&mut script, &[(2, &["CrewLink"])]);

    script.lines("5000 d1 case-call 0 ward unable bed=0 => ok");
    assert_texts(&mut script, &[(5000, &["CrewInDoubt"]), (5001, &[])]);
    script.lines("5002 d1 case-call 0 ward confirmed bed=0 => ok");
    assert_texts(&mut script, &[(5002, &["CrewResumed"]), (5003, &[])]);
}

#[test]
fn undone_close_is_announced_again_and_needs_the_crews_confirmation() {
    let mut script = night("1 f1 on-call OCIMB000011 first => ok\n1 d1 crew-link 0 mobile => ok");
    assert_texts(&mut script, &[(1, &["CrewLink", "first"])]);
    script.line("10 d1 exit 0 improved");
    assert_texts(&mut script, &[(10, &["CrewCalledOff", "first"]), (11, &[])]);

    script.line("20 d1 unexit 0");
    assert_texts(&mut script, &[(20, &["CrewResumed", "first"]), (21, &[])]);
    assert!(awaits_crew(&script));
    script.lines("22 d0 crew 0 confirmed bed=0 => ok");
    assert!(!awaits_crew(&script));
}

#[test]
fn undone_close_keeps_the_ambulance_at_the_door() {
    let mut script = night("2 d1 crew-link 0 mobile => ok\n3 d0 crew 0 at-door bed=0 => ok");
    for line in ["4 d1 exit 0 improved", "5 d1 unexit 0"] {
        script.line(line);
    }

    script.lines("6 d0 crew 0 confirmed bed=0 => ok");
    assert!(script.ledger.referral(CASE).unwrap().journey().at_door_since().is_some());
}

#[test]
fn centre_keeps_twelve_notes_for_a_week() {
    let mut script = night("2 d7 shift-note fog office=OCIMB000023 => NotRegulator");
    let add =
        |script: &mut Script, seconds| script.line(&format!("{seconds} d7 shift-note fog {CRUM}"));
    for _ in 0..12 {
        assert_eq!(add(&mut script, 2), "ok");
    }

    assert!(add(&mut script, 604_801).starts_with("OutOfBounds"));
    assert_eq!(add(&mut script, 604_802), "ok");
}

#[test]
fn level_11_has_no_coordination() {
    let mut script = check(&BOOKED.replace("level 10", "level 11"));
    for line in ["o1 regulate OCIMB000023", "f1 on-call OCIMB000011 first", "d1 crew-link 0 mobile"]
    {
        let outcome = script.line(&format!("2 {line}"));
        assert!(outcome.starts_with("UpgradeUnfinished"), "{line}: {outcome}");
    }
}
