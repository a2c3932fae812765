//! Walk-ins, overbooking and promised times. Agenda 1 has three slots of 600 s from second 1,000.

use crate::model::{Commitment, CommitmentId, Status, VisitFlags};
use crate::tests::script::Script;
use alloc::format;

#[track_caller]
fn check(table: &str) -> Script {
    let table = table.replace("HERE", "office=OCIMB000023");
    super::practitioners::check(&format!(
        "0 o1 level 11 => ok
        0 f3 publish CARD start=1000 cols=3 => agenda 1
        {table}"
    ))
}

fn booking(script: &Script, id: u64) -> &Commitment {
    script.ledger.commitment(CommitmentId(id)).unwrap()
}

#[test]
fn walk_in_is_overbooked_only_if_no_slot_is_free() {
    let script = check(
        "1 d1 book 1-0 person=1 => granted 0 at 0
        1100 d1 book 1-0|1-1 person=2 walk-in=1 HERE => RoleMissing
        1100 f3 book 1-0|1-1 person=2 walk-in=1 HERE => granted 1 at 1
        1100 f3 book 1-0|1-1 person=3 HERE => Taken
        1100 f3 book 1-0|1-1 person=3 walk-in=1 HERE => granted 2 at 0
        1100 f3 block 1 2 1 => ok
        1100 f3 book 1-2 person=4 walk-in=1 HERE => Blocked",
    );

    for (id, is_overcapacity) in [(1, false), (2, true)] {
        assert_eq!(booking(&script, id).status, Status::Arrived);
        assert_eq!(booking(&script, id).is_overcapacity(), is_overcapacity);
    }
}

#[test]
fn walk_in_needs_a_recent_or_near_session() {
    check(
        "1 f3 publish CARD start=900000 => agenda 2
        1 f3 book 2-0 person=1 walk-in=1 HERE => TooEarly
        9999 f3 book 1-2 person=1 overbook=1 HERE => SlotBegun
        9999 f3 book 1-2 person=1 walk-in=1 HERE => granted 0 at 0
        10000 f3 book 1-2 person=2 walk-in=1 HERE => SlotBegun",
    );
}

#[test]
fn second_visit_is_rejected_only_on_request() {
    check(
        "1 f3 publish CARD start=900000 cols=2 => agenda 2
        1 f3 book 1-0 person=1 only-visit=1 => granted 0 at 0
        2 f3 book 2-0 person=1 only-visit=1 => SecondVisit
        2 f3 book 2-0 person=1 => granted 1 at 0
        3 f3 cancel 1 => ok
        44199 f3 book 2-1 person=1 only-visit=1 => SecondVisit
        44200 f3 book 2-1 person=1 only-visit=1 => granted 2 at 0",
    );
}

#[test]
fn visit_in_progress_does_not_count_against_a_later_day() {
    check(
        "1 f3 publish CARD start=900000 cols=2 => agenda 2
        1 f3 book 1-0 person=1 => granted 0 at 0
        900 f3 arrive 0 => ok
        901 f3 book 2-0 person=1 only-visit=1 => SecondVisit
        902 o1 level 12 => ok
        903 f3 book 1-2 person=1 only-visit=1 => SecondVisit
        903 f3 book 2-0 person=1 only-visit=1 => granted 1 at 0
        904 f3 book 2-1 person=1 only-visit=1 => SecondVisit",
    );
}

#[test]
fn moving_back_restores_an_overbooked_promise() {
    let script = check(
        "1 f3 book 1-0 person=1 promised=1000 => granted 0 at 0
        1 f3 book 1-0 person=2 promised=90000 overbook=1 => OutOfBounds AgendaTime
        1 f3 book 1-0 person=2 promised=1300 overbook=1 silent=1 import=7 => granted 1 at 0
        2 f3 transfer 1 1-1 => granted 2 at 0
        3 f3 transfer 2 1-0 => Taken
        3 f3 transfer 2 1-0 overbook=1 => granted 3 at 0",
    );

    let flags = |id| booking(&script, id).visit_flags();
    let start = |id| script.ledger.visit_start(booking(&script, id));
    assert_eq!(flags(0), VisitFlags::default());
    assert_eq!(flags(2), VisitFlags { silent: true, ..VisitFlags::default() });
    assert_eq!(flags(3), flags(1));
    assert_eq!(start(3), start(0).plus_seconds(300));
    assert!(booking(&script, 3).is_overcapacity());
}

#[test]
fn waiting_patient_keeps_the_arrival_time_on_request() {
    let script = check(
        "900 f3 book 1-0 person=1 walk-in=1 HERE => granted 0 at 0
        950 f3 transfer 0 1-1 keep-arrival=1 HERE => granted 1 at 0
        951 f3 cancel 1 => AlreadyArrived
        960 f3 transfer 1 1-2 HERE => granted 2 at 0
        961 f3 cancel 2 => ok",
    );
    assert_eq!(booking(&script, 1).arrived(), Some(booking(&script, 0).granted));
}

#[test]
fn earlier_overbooking_does_not_prevent_an_undo() {
    check(
        "1 f3 book 1-0 person=1 => granted 0 at 0
        2 f3 book 1-0 person=2 overbook=1 => granted 1 at 0
        3 f3 cancel 0 => ok
        4 f3 correct 0 cancel => ok
        5 f3 cancel 0 => ok
        5 f3 cancel 1 => ok
        6 f3 book 1-0 person=3 => granted 2 at 0
        7 f3 correct 0 cancel => GivenAway",
    );
}

#[test]
fn undone_import_is_announced_unless_it_was_silent() {
    let script = check(
        "1 f3 book 1-0 person=1 import=1 silent=1 => granted 0 at 0
        1 f3 book 1-1 person=2 import=1 => granted 1 at 0
        1 f3 book 1-2 person=3 => granted 2 at 0
        2 f3 cancel-imported 0 => ok
        2 f3 cancel-imported 1 => ok
        2 f3 cancel-imported 2 => WrongKind",
    );
    assert!(booking(&script, 0).cancelled_visit().is_none());
    assert!(booking(&script, 1).cancelled_visit().is_some());
}

#[test]
fn level_ten_keeps_its_rules_for_visits() {
    let script = super::practitioners::check(
        "0 o1 level 10 => ok
        0 f3 publish CARD start=1000 cols=3 => agenda 1
        1 f3 book 1-0 person=1 silent=1 => UpgradeUnfinished
        1 f3 book 1-0 person=1 => granted 0 at 0
        1 f3 transfer 0 1-1 overbook=1 => UpgradeUnfinished
        2 f3 book 1-0 person=2 over=extra => granted 1 at 0
        3 f3 cancel 0 => ok
        4 f3 correct 0 cancel => GivenAway
        5 f3 arrive 1 => ok",
    );
    assert_eq!(booking(&script, 1).arrived(), None);
}

#[test]
fn closure_includes_an_arrived_patients_slot_from_level_eleven() {
    for (level, outcome) in [(10, "granted 2 at 0"), (11, "Blocked")] {
        super::practitioners::check(&format!(
            "0 o1 level {level} => ok
            1 f3 hours CARD 10 11 => ok
            2 f3 book 1-0 person=1 => granted 0 at 0
            3 f3 arrive 0 => ok
            4 f3 hours CARD 11 => ok
            5 f3 transfer 0 1-1 => granted 1 at 0
            6 d1 book 1-0 person=2 => {outcome}"
        ));
    }
}
