//! Undoing an undo, and undoing by field.

use crate::limits::UNDO_STEPS_PER_COMMAND;
use crate::model::{Clues, FacilityId, MedicineId, Obstacle, RecordField, Revision};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::Script;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

#[track_caller]
fn check(table: &str) -> Script {
    let script = crate::tests::check(&format!("0 o1 level 12 => ok\n{table}"));
    assert_restore_round_trips(&script.ledger);
    script
}

/// Returns the ID of a change, counting from 0 for the newest.
fn change(script: &Script, index: usize) -> Revision {
    let mut all = script.ledger.recent_changes(script.ledger.revision(), script.ledger.moment());
    all.nth(index).unwrap().0
}

fn obstacles(script: &Script, index: usize) -> Vec<Obstacle> {
    script.ledger.kept_records(change(script, index)).map(|record| record.obstacle).collect()
}

fn facility(script: &Script, code: &str) -> Option<FacilityId> {
    script.ledger.resolve_clues(&Clues::parse(code).unwrap())
}

const UNDONE_FEED: &str = "
    0 o1 policy consent:all:all => policy 1
    0 o1 feed IMB 1 1@1:active:0:never => fed 1 unknown 0
    1 o1 undo 0 => ok
    1 d1 hold 0-0 person=1 => NeedsPermission
";

#[test]
fn undo_of_an_undo_brings_the_coverage_back() {
    check(&format!("{UNDONE_FEED}2 o1 undo 0 => ok\n2 d1 book 0-0 person=1 => granted 0 at 0"));
}

#[test]
fn undo_of_an_undo_brings_back_no_erased_or_newer_coverage() {
    let erased = check(&format!("{UNDONE_FEED}2 o1 erase 1 => ok\n3 o1 undo 0 => ok"));
    assert!(erased.ledger.people_from(0).all(|(_, it)| it.affiliations().count() == 0));

    let newer = check(&format!(
        "{UNDONE_FEED}
        2 o1 feed IMB 2 1:suspended:0:never => fed 1 unknown 0
        3 o1 undo 1 => ok
        3 d1 hold 0-0 person=1 => NeedsPermission"
    ));
    assert_eq!(obstacles(&newer, 1), [Obstacle::Change(change(&newer, 0))]);
}

#[test]
fn undo_in_batches_is_one_change() {
    let mut script = check("");
    for part in 0..2 {
        let people = (1..=200).map(|line| part * 200 + line);
        let lines: String = people.map(|it| format!(" {it}@{it}:active:0:never")).collect();
        assert_eq!(script.line(&format!("1 o1 feed IMB {}{lines}", part + 1)), "fed 200 unknown 0");
    }
    let steps = |script: &Script| script.ledger.recent_change(change(script, 0)).unwrap().remaining;

    script.lines("2 o1 undo 0 => ok");
    assert_eq!(steps(&script), UNDO_STEPS_PER_COMMAND as u32);
    assert_restore_round_trips(&script.ledger);
    script.lines("2 o1 undo 1 => ok");
    assert_eq!(steps(&script), 400);
}

#[test]
fn withdrawn_facility_returns_unless_another_took_its_code() {
    let withdrawn = "1 o1 facility OCIMB000047 icu:beds=2! => facility 3\n2 o1 undo 0 => ok";
    let returned = check(&format!(
        "{withdrawn}
        3 o1 undo 0 => ok
        4 f4 report OCIMB000047/icu #1 total=2 free=2 through=0 => ok"
    ));
    assert_eq!(facility(&returned, "OCIMB000047"), Some(FacilityId(3)));

    let taken = check(&format!(
        "{withdrawn}
        3 o1 facility OCIMB000047 => facility 4
        4 o1 undo 1 => ok"
    ));
    assert_eq!(facility(&taken, "OCIMB000047"), Some(FacilityId(4)));
    assert_eq!(obstacles(&taken, 1), [Obstacle::Use]);
}

#[test]
fn undo_withdraws_a_facility_that_its_own_import_extended() {
    let mut script = check(
        "
        1 o1 facility OCIMB000047 => facility 3
        1 o1 facility OCIMB000047 icu:beds=2 => facility 3
        2 o1 undo 0 => ok
        ",
    );
    assert!(script.ledger.recent_change(change(&script, 1)).unwrap().cursor.is_some());

    script.lines("2 o1 undo 1 => ok");
    assert_eq!(facility(&script, "OCIMB000047"), None);
}

#[test]
fn confirmed_beds_are_named_as_holding_a_new_facility() {
    let mut script = check(
        "
        1 o1 facility OCIMB000047 icu:beds=2 => facility 3
        2 o1 capacity OCIMB000047/icu 3 => ok
        3 o1 undo 1 => ok
        ",
    );
    assert_eq!(obstacles(&script, 1), [Obstacle::Change(change(&script, 0))]);

    script.lines("4 o1 undo 0 => ok\n4 o1 undo 2 => ok");
    assert_eq!(facility(&script, "OCIMB000047"), None);
}

#[test]
fn closure_is_not_repeated_over_a_booking() {
    for closure in ["close-service OCIMB000023/card", "close-facility OCIMB000023"] {
        let script = check(&format!(
            "
            1 o1 {closure} => ok
            2 o1 undo 0 => ok
            3 d1 book 1-0 => granted 0 at 0
            4 o1 undo 0 => ok
            5 d1 book 1-1 => granted 1 at 0"
        ));
        assert_eq!(obstacles(&script, 0), [Obstacle::Use], "{closure}");
    }
}

#[test]
fn several_undos_are_undone_in_reverse_order() {
    let mut script = check(
        "
        0 o1 medicine group=2 => ok
        1 o1 medicine group=4 => ok
        1 o1 start-change => ok
        2 o1 medicine group=5 => ok
        3 o1 undo 0 => ok
        3 o1 undo 2 => ok
        4 o1 undo 1 => ok
        ",
    );
    let group = |script: &Script| script.ledger.medicine(MedicineId(0)).unwrap().group;
    assert_eq!(group(&script), 2);
    assert_eq!(obstacles(&script, 1), [Obstacle::Change(change(&script, 0))]);

    script.lines("5 o1 undo 0 => ok\n5 o1 undo 2 => ok");
    assert_eq!(group(&script), 5);
}

#[test]
fn change_from_the_previous_level_is_undone_by_field() {
    let script = crate::tests::check(
        "
        0 o1 level 11 => ok
        1 o1 facility OCIMB000011 name=Wrong lat=1 => facility 0
        2 o1 start-change => ok
        2 o1 facility OCIMB000011 name=Later lat=1 => facility 0
        3 o1 level 12 => ok
        4 o1 undo 1 => ok
        ",
    );
    let original = crate::tests::check("").ledger;
    let [old, new] =
        [&original, &script.ledger].map(|it| &it.facility(FacilityId(0)).unwrap().profile);
    assert_eq!((&*new.name, new.position), ("Later", old.position));

    let kept = script.ledger.kept_records(change(&script, 2));
    assert_eq!(kept.map(|record| record.fields).collect::<Vec<_>>(), [[RecordField::Name]]);
}

const WRONG_POLICY: &str = "
    0 o1 policy consent:all:all details=30 => policy 1
    1 o1 policy consent:all:all details=1 decide=900 replaces=1 => policy 2
";

fn policy_settings(script: &Script) -> (Option<u16>, u32, u32) {
    let (_, policy) = script.ledger.policy().unwrap();
    (policy.details_days, policy.decide_seconds, policy.answer_seconds)
}

#[test]
fn policy_is_undone_by_setting_only_from_feature_level_twelve() {
    for (level, expected) in [(11, (Some(1), 900, 120)), (12, (Some(30), 600, 120))] {
        let script = crate::tests::check(&format!(
            "0 o1 level {level} => ok
            {WRONG_POLICY}
            2 o1 policy consent:all:all details=1 decide=900 answer=120 replaces=2 => policy 3
            3 o1 undo 1 => ok"
        ));
        assert_eq!(policy_settings(&script), expected);
    }
}

#[test]
fn policy_keeps_only_the_setting_that_a_later_change_wrote() {
    let mut script = check(&format!(
        "{WRONG_POLICY}
        2 o1 policy consent:all:all details=1 decide=700 replaces=2 => policy 3
        3 o1 policy consent:all:all details=1 decide=700 answer=120 replaces=3 => policy 4
        4 o1 undo 2 => ok
        4 o1 undo 3 => ok"
    ));
    assert_eq!(policy_settings(&script), (Some(30), 700, 120));
    assert_eq!(obstacles(&script, 3), [Obstacle::Change(change(&script, 2))]);
    assert_eq!(script.ledger.recent_change(change(&script, 3)).unwrap().cursor, None);

    script.lines("5 o1 undo 2 => ok\n5 o1 undo 4 => ok");
    assert_eq!(policy_settings(&script), (Some(30), 600, 120));
    assert_eq!(obstacles(&script, 5), []);
}

#[test]
fn undo_of_a_policy_undo_keeps_later_settings() {
    let script = check(&format!(
        "{WRONG_POLICY}
        2 o1 undo 0 => ok
        3 o1 policy consent:all:all details=30 answer=120 replaces=3 => policy 4
        4 o1 undo 1 => ok"
    ));
    assert_eq!(policy_settings(&script), (Some(1), 900, 120));
}

#[test]
fn policy_keeps_a_setting_that_a_later_change_chose_again() {
    let script = check(&format!(
        "{WRONG_POLICY}
        2 o1 policy consent:all:all details=5 decide=900 replaces=2 => policy 3
        3 o1 policy consent:all:all details=1 decide=900 replaces=3 => policy 4
        4 o1 undo 2 => ok"
    ));
    assert_eq!(policy_settings(&script), (Some(1), 600, 60));
}

#[test]
fn undos_and_hours_are_changes_only_from_feature_level_twelve() {
    for (level, count) in [(11, 1), (12, 3)] {
        let script = crate::tests::check(&format!(
            "
            0 o1 level {level} => ok
            1 o1 close-service OCIMB000011/icu => ok
            2 o1 undo 0 => ok
            3 f3 hours OCIMB000023/card 10 horizon=30 => ok
            4 f3 hours OCIMB000023/card 10 horizon=60 => ok"
        ));
        let all = script.ledger.recent_changes(script.ledger.revision(), script.ledger.moment());
        assert_eq!(all.count(), count);
    }
}

#[test]
fn only_a_change_of_hours_names_clinics() {
    let script = check(
        "
        1 o1 close-service OCIMB000011/icu => ok
        2 f3 hours OCIMB000023/card 10 horizon=30 => ok
        3 f3 hours OCIMB000023/card 10 horizon=60 => ok
        ",
    );
    let facilities = |index| -> Vec<_> {
        let clinics = script.ledger.clinics_of_change(change(&script, index));
        clinics.map(|id| script.ledger.service(id).unwrap().facility).collect()
    };

    assert_eq!(facilities(0), [facility(&script, "OCIMB000023").unwrap()]);
    assert_eq!(facilities(1), []);
}
