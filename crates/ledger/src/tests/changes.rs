//! Undoing recent changes.

use crate::limits::{UNDO_SECONDS, UNDO_STEPS_PER_COMMAND};
use crate::model::{AgendaId, Clues, CommitmentId, FacilityId, MedicineId, Moment, Registered};
use crate::model::{ChangeRecord, ServiceId};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

#[track_caller]
fn check(table: &str) -> Script {
    let script = crate::tests::check(&format!("0 o1 level 11 => ok\n{table}"));
    assert_restore_round_trips(&script.ledger);
    script
}

/// A patient of IMB whose appointment awaits their decision, because a feed ended their coverage.
const WRONG_FEED: &str = "
    0 o1 policy consent:all:all decide=600 => policy 1
    0 - register 1 registered => person 1
    0 o1 feed IMB 1 1:active:0:never => fed 1 unknown 0
    0 d1 book 0-0 person=1 => granted 0 at 0
    1 o1 start-change => ok
    1 o1 feed IMB 2 1:suspended:0:never => fed 1 unknown 0
    2 - review 0 => ok
    2 o1 start-change => ok
";

/// Returns the remaining and the restored steps of each change, newest first.
fn counts(script: &Script) -> Vec<(u32, u32)> {
    let all = script.ledger.recent_changes(script.ledger.revision(), script.ledger.moment());
    all.map(|(_, change)| (change.remaining, change.restored)).collect()
}

fn facility(script: &Script, code: &str) -> Option<FacilityId> {
    script.ledger.resolve_clues(&Clues::parse(code).unwrap())
}

#[test]
fn undone_or_corrected_feed_clears_the_pending_decision() {
    for remedy in ["3 o1 undo 0 => ok", "3 o1 feed IMB 3 1:active:0:never => fed 1 unknown 0"] {
        check(&format!(
            "{WRONG_FEED}{remedy}
            4 c1 decide 0 release => NothingToDecide
            3600 f3 arrive 0 => ok"
        ));
    }
}

#[test]
fn review_clears_the_decision_that_an_undone_policy_caused() {
    let script = check(
        "
        0 o1 policy consent:all:all unaffiliated=IMB decide=600 => policy 1
        0 - register 1 registered => person 1
        0 d1 book 0-0 person=1 => granted 0 at 0
        1 o1 policy consent:all:all decide=600 replaces=1 => policy 2
        2 - review 0 => ok
        2 - review 0 => NothingToDecide
        3 o1 undo 0 => ok
        4 - review 0 => ok
        4 c1 decide 0 release => NothingToDecide
        ",
    );
    assert!(!script.ledger.coverage_returned(CommitmentId(0)));
}

#[test]
fn undo_keeps_a_coverage_that_a_later_feed_repeated() {
    let mut script = check(&format!(
        "{WRONG_FEED}
        3 o1 feed IMB 3 1:suspended:0:never => fed 0 unknown 0
        4 o1 undo 1 => ok
        4 d1 hold 0-1 person=1 => NeedsPermission"
    ));
    assert_eq!(counts(&script), [(1, 0), (1, 0), (1, 0)]);

    script.lines("5 o1 undo 0 => ok\n5 o1 undo 1 => ok\n3600 f3 arrive 0 => ok");
    assert_eq!(counts(&script), [(0, 1), (0, 1), (1, 0)]);
}

#[test]
fn undo_removes_a_coverage_that_the_feed_began() {
    check(
        "
        0 o1 policy consent:all:all => policy 1
        0 o1 feed IMB 1 1@1:active:0:never => fed 1 unknown 0
        1 o1 undo 0 => ok
        2 d1 hold 0-0 person=1 => NeedsPermission
        ",
    );
}

#[test]
fn erasure_removes_the_steps_about_its_person() {
    let script = check(&format!("{WRONG_FEED}3 o1 erase 1 => ok\n4 o1 undo 0 => ok"));
    let mut records = script.ledger.change_records();
    assert!(!records.any(|record| matches!(record, ChangeRecord::StepRow { .. })));
    assert!(script.ledger.people_from(0).all(|(_, it)| it.affiliations().count() == 0));
}

#[test]
fn change_expires_after_a_week_and_frees_its_memory() {
    let mut script = check(WRONG_FEED);
    script.lines(&format!("{UNDO_SECONDS} - tick => ok"));
    assert_eq!(counts(&script), [(1, 0)]);

    script.lines(&format!("{} o1 undo 0 => UnknownChange", UNDO_SECONDS + 1));
    assert_eq!(script.ledger.change_records().count(), 0);
}

#[test]
fn large_feed_is_one_change_that_is_undone_in_batches() {
    let mut script = check("");
    for part in 0..2 {
        let people = (1..=200).map(|line| part * 200 + line);
        let lines: String = people.map(|it| format!(" {it}@{it}:active:0:never")).collect();
        assert_eq!(script.line(&format!("1 o1 feed IMB {}{lines}", part + 1)), "fed 200 unknown 0");
    }

    let batch = UNDO_STEPS_PER_COMMAND as u32;
    script.lines("2 o1 undo 0 => ok");
    assert_eq!(counts(&script), [(400 - batch, batch)]);
    assert_restore_round_trips(&script.ledger);
    script.lines("2 o1 undo 0 => ok");
    assert_eq!(counts(&script), [(0, 400)]);
}

#[test]
fn undone_import_restores_codes_and_data_and_frees_new_codes() {
    let mut script = check(
        "
        1 o1 facility OCIMB000035 also=OCIMB000011 name=Wrong lat=1 ward:beds=3 x:lab => facility 0
        1 o1 facility OCIMB000047 icu:beds=2! => facility 3
        2 f1 undo 0 => RoleMissing
        2 o1 undo 0 => ok
        ",
    );
    let original = crate::tests::check("").ledger;
    assert_eq!(script.ledger.facility(FacilityId(0)), original.facility(FacilityId(0)));
    let ward = script.ledger.service(ServiceId(1)).unwrap().ward.as_ref().unwrap();
    assert_eq!(ward.registered, Registered::Proposed(9));
    assert_eq!(facility(&script, "OCIMB000035"), None);

    script.lines(
        "
        3 o1 facility OCIMB000047 icu:beds=2! => facility 4
        3 o1 facility OCIMB000011 x:beds => facility 0
        ",
    );
}

#[test]
fn undone_import_keeps_what_is_in_use_or_was_imported_again() {
    let script = check(
        "
        1 o1 facility OCIMB000035 icu:beds=2! => facility 3
        1 o1 facility OCIMB000047 => facility 4
        1 o1 facility OCIMB000059 icu:beds=2 => facility 5
        1 o1 facility OCIMB000011 name=Wrong => facility 0
        2 f4 report OCIMB000035/icu #1 total=2 free=2 through=0 => ok
        2 o1 capacity OCIMB000059/icu 3 => ok
        3 o1 start-change => ok
        3 o1 facility OCIMB000047 => facility 4
        3 o1 facility OCIMB000011 name=Later => facility 0
        4 o1 undo 2 => ok
        5 d1 book OCIMB000035/icu => granted 0 at 0
        ",
    );
    assert_eq!(counts(&script)[2], (4, 0));
    assert_eq!(&*script.ledger.facility(FacilityId(0)).unwrap().profile.name, "Later");
}

#[test]
fn undone_closure_or_merge_restores_slots_and_their_blocks() {
    for mistake in [
        "close-service OCIMB000023/card => ok",
        "close-facility OCIMB000023 => ok",
        "merge OCIMB000023 OCIMB000011 => facility 0",
        "close-facility OCIMB000023 => ok\n2 o1 reopen-facility OCIMB000023 => ok",
    ] {
        let script = check(&format!(
            "
            1 o1 close-service OCIMB000023/tele => ok
            1 f3 block 0 1 1 => ok
            2 o1 {mistake}
            3 o1 undo 0 => ok
            4 d1 book 1-1 => Blocked
            4 d1 book 1-0 => granted 0 at 0"
        ));
        assert_eq!(facility(&script, "OCIMB000023"), Some(FacilityId(2)), "{mistake}");
        assert_eq!(counts(&script)[0].0, 0, "{mistake}");
    }
}

#[test]
fn undone_closure_restores_the_schedule_and_its_practitioners() {
    let mut script = crate::tests::schedules::practitioners::check(
        "
        0 o1 level 11 => ok
        1 f3 hours CARD 10 11 staff=7 => ok
        1 f3 hours TELE 10 12 staff=7 length=5400 => ok
        ",
    );
    let clinic = script.ledger.agenda(AgendaId(1)).unwrap().service;
    let schedule = |script: &Script| {
        let timetable = script.ledger.service(clinic).unwrap().timetable.clone();
        timetable.map(|it| (it.schedule.clone(), it.horizon.clone()))
    };
    let before = schedule(&script);

    script.lines(
        "
        2 f3 close-service OCIMB000023/card => ok
        3 d1 book 2-0 person=2 => granted 0 at 0
        4 f3 undo 0 => ok
        5 d1 book 3-1 person=1 => PractitionerBusy
        ",
    );
    assert!(before.is_some() && schedule(&script) == before);
}

#[test]
fn undone_closure_keeps_slots_that_were_published_since() {
    let script = check(
        "
        1 o1 close-service OCIMB000023/card => ok
        2 o1 reopen-service OCIMB000023/card => ok
        3 f3 publish OCIMB000023/card start=3600 step=3600 cols=3 cap=1 => agenda 1
        4 o1 undo 0 => ok
        ",
    );
    assert_eq!(script.ledger.agenda_count(), 1);
    assert_eq!(counts(&script), [(2, 0)]);
}

#[test]
fn undone_merge_withdraws_the_stock_that_the_survivor_took() {
    check(
        "
        0 - register 1 registered => person 1
        0 - feed IMB 1 1:active:0:never => fed 1 unknown 0
        0 o1 medicine => ok
        1 f3 stock OCIMB000023 5 => ok
        2 o1 merge OCIMB000023 OCIMB000011 => facility 0
        3 o1 undo 0 => ok
        4 f1 enter-line OCIMB000011 2 => recorded 1
        4 f1 reserve-line OCIMB000011 line=1 => NoStock
        ",
    );
}

#[test]
fn undo_restores_a_medicine_and_a_number_of_beds() {
    let script = check(
        "
        0 o1 medicine group=2 => ok
        1 o1 medicine group=4 => ok
        1 o1 capacity OCIMB000011/icu 40 => ok
        2 o1 undo 0 => ok
        2 o1 undo 1 => ok
        ",
    );
    assert_eq!(script.ledger.medicine(MedicineId(0)).unwrap().group, 2);
    let ward = script.ledger.service(ServiceId(0)).unwrap().ward.as_ref().unwrap();
    assert_eq!(ward.registered, Registered::Confirmed(4));
}

#[test]
fn shorter_retention_of_consents_and_the_journal_waits_a_week() {
    let mut script = check(
        "
        0 o1 policy consent:all:all => policy 1
        0 - register 1 registered => person 1
        0 c1 grant 1 until=100 => consent 0
        1 o1 policy consent:all:all ended=1 journal=1827 replaces=1 => policy 2
        2 o1 policy consent:all:all ended=1 journal=1827 replaces=2 => policy 3
        ",
    );
    for (seconds, is_retained) in [(UNDO_SECONDS, true), (UNDO_SECONDS + 1, false)] {
        script.line(&format!("{seconds} c1 grant 1 until=never"));
        assert_eq!(script.ledger.consent(0.into()).is_some(), is_retained);
        assert_eq!(script.ledger.journal_cutoff().is_none(), is_retained);
    }
}

#[test]
fn retention_is_cut_when_the_longest_one_last_applies() {
    let mut script = check(
        "
        0 o1 policy consent:all:all details=30 => policy 1
        1 o1 policy consent:all:all details=1 replaces=1 => policy 2
        2 o1 undo 0 => ok
        ",
    );
    let cut = |script: &Script| script.ledger.retention_cuts(script.ledger.moment())[0];
    assert_eq!(cut(&script), None);

    script.lines("100 o1 policy consent:all:all details=10 replaces=3 => policy 4");
    let deadline = script.ledger.moment().plus_seconds(UNDO_SECONDS);
    assert_eq!(cut(&script), Some(deadline));

    script.lines("200 o1 policy consent:all:all details=1 replaces=4 => policy 5");
    assert_eq!(cut(&script), Some(deadline));
}

#[test]
fn changes_are_recorded_from_feature_level_eleven() {
    let script = crate::tests::check(
        "
        0 o1 level 10 => ok
        1 o1 close-service OCIMB000023/card => ok
        2 o1 undo 0 => UpgradeUnfinished
        ",
    );
    assert_eq!(script.ledger.recent_changes(script.ledger.revision(), Moment::ZERO).count(), 0);
}
