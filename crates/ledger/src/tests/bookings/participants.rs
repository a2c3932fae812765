//! Teleconsultations whose slots are blocked or moved, which affects all their participants, and
//! offering freed slots to the waiting list.

use crate::model::{AgendaId, CommitmentId, Modality, Place, SlotId};
use crate::tests::schedules::publishing;
use crate::tests::script::Script;
use alloc::format;

/// Runs a test table in which agenda 0 has a room's slots and agenda 1 a specialist's slots, at the
/// same three hours.
#[track_caller]
fn run_table_at_level(level: u16, table: &str) -> Script {
    let specialist = "0 f3 publish OCIMB000023/tele start=3600 step=3600 cols=3 => agenda 1";
    publishing::check(&format!("0 o1 level {level} => ok\n{specialist}\n{table}"))
}

fn agenda_and_slot_of(script: &Script, id: u64) -> (u32, u16) {
    match script.ledger.commitment(CommitmentId(id)).unwrap().place {
        Place::Slot(SlotId { agenda: AgendaId(agenda), index }) => (agenda, index),
        Place::Bed(_) => panic!("expected a slot, found a bed"),
    }
}

#[test]
fn participants_move_atomically() {
    let script = run_table_at_level(
        7,
        "
        1 d1 book 1-0 + 0-0 person=1 => granted 0 at 0,0
        1 d1 modality 0 Telephone => ok
        1 d2 book 0-1 => granted 2 at 0
        2 d1 transfer 0 1-1 => SideCannotFollow
        2 d1 transfer 0 0-2 => WrongKind
        2 d1 transfer 1 OCIMB000011/icu => WrongKind
        2 d1 transfer 0 1-1|1-2 => granted 3 at 1,1
        3 d2 book 1-0 + 0-0 => granted 5 at 0,0
        ",
    );
    assert_eq!([3, 4].map(|id| agenda_and_slot_of(&script, id)), [(1, 2), (0, 2)]);
    let specialist = script.ledger.commitment(CommitmentId(3)).unwrap();
    assert_eq!((specialist.group.count, specialist.modality()), (2, Some(Modality::Telephone)));
}

#[test]
fn participant_moves_into_longer_slot_from_level_eight() {
    let table = |level, then| {
        format!(
            "
            0 o1 level {level} => ok
            0 f3 publish OCIMB000023/tele start=3600 step=1800 cols=6 => agenda 1
            1 d1 book 1-1 + 0-0 person=1 => granted 0 at 0,0
            2 d1 transfer 0 1-4 => {then}
            "
        )
    };
    crate::tests::check(&table(7, "SideCannotFollow"));
    let script = crate::tests::check(&table(8, "granted 2 at 0,0"));
    assert_eq!([2, 3].map(|id| agenda_and_slot_of(&script, id)), [(1, 4), (0, 2)]);
}

#[test]
fn changing_rooms_keeps_the_specialists_slot() {
    let script = crate::tests::check(
        "
        0 o1 level 7 => ok
        0 f3 publish OCIMB000023/tele start=3600 step=3600 cols=3 => agenda 1
        0 o1 facility OCIMB000035 room:slots => facility 3
        0 f3 publish OCIMB000035/room start=3600 step=3600 => agenda 2
        1 d1 book 1-0 + 0-0 person=1 => granted 0 at 0,0
        2 d1 transfer 1 2-0 => granted 2 at 0,0
        3 d2 book 1-0 => Taken
        ",
    );
    assert_eq!([2, 3].map(|id| agenda_and_slot_of(&script, id)), [(1, 0), (2, 0)]);
}

#[test]
fn group_move_needs_same_time_and_level_seven() {
    run_table_at_level(
        7,
        "1 d1 book 1-0 + 0-1 => granted 0 at 0,0\n2 d1 transfer 0 1-1 => GrantedTogether",
    );
    run_table_at_level(
        6,
        "1 d1 book 1-0 + 0-0 => granted 0 at 0,0\n2 d1 transfer 0 1-1 => GrantedTogether",
    );
}

#[test]
fn blocked_room_affects_video_visit_but_not_phone_visit() {
    let stranded = |script: &Script| [0, 1].map(|id| script.ledger.is_stranded(CommitmentId(id)));
    let mut script =
        run_table_at_level(7, "1 d1 book 1-0 + 0-0 => granted 0 at 0,0\n2 f3 block 0 0 1 => ok");
    assert_eq!(stranded(&script), [true; 2]);
    script.line("3 d1 modality 0 Telephone");
    assert_eq!(stranded(&script), [false; 2]);
    script.line("4 f3 block 1 0 1");
    assert_eq!(stranded(&script), [true; 2]);
}

#[test]
fn freed_slot_goes_to_the_waiting_list_first() {
    let table = |cancelled: &str| {
        format!(
            "
            1 d1 book 0-2 person=9 => granted 0 at 0
            1 c1 join-list CARD person=1 until=3 => ok
            1 c2 join-list CARD person=2 => ok
            1 c3 join-list CARD person=3 => ok
            2 d1 cancel 0 named=9 => ok
            {cancelled}
            "
        )
    };
    run_table_at_level(6, &table("2 d2 book 0-2 => granted 1 at 0"));
    // The slot is after the first waiting patient's time window, so it is offered to the second.
    let passed_on = "
        2 d2 book 0-2 => Taken
        3 c2 release 1 => ok
        3 d2 book 0-2 => Taken
        4 c3 confirm 2 => ok
        5 c3 transfer 2 0-1 => granted 3 at 0
        5 d2 book 0-2 => granted 4 at 0
    ";
    run_table_at_level(7, &table(passed_on));
}

#[test]
fn death_cancels_future_bookings_from_level_seven() {
    for (level, then) in [(6, "Taken"), (7, "granted 1 at 0")] {
        let table = format!(
            "
            0 - register 1 registered => person 1
            1 d1 book 0-1 person=1 => granted 0 at 0
            2 d1 died 1 => person 1
            3 d2 book 0-1 => {then}
            "
        );
        run_table_at_level(level, &table);
    }
}

#[test]
fn long_visit_is_not_split_after_arrival() {
    for (level, outcome) in [(10, "granted 2 at 0"), (11, "AlreadyArrived")] {
        for part in [0, 1] {
            run_table_at_level(
                level,
                &format!(
                    "1 d1 book 0-0 + 0-1 => granted 0 at 0,0
                3000 f3 arrive 0 => ok
                3001 d1 transfer {part} 0-2 => {outcome}"
                ),
            );
        }
    }
}

#[test]
fn modality_changes_in_every_slot_of_one_visit() {
    for (level, expected) in [(10, [false, true, false]), (11, [true, true, false])] {
        let script = run_table_at_level(
            level,
            "
            0 f3 publish OCIMB000023/tele start=90000 step=3600 => agenda 2
            1 d1 book 1-0 + 1-1 + 2-0 + 0-1 person=1 => granted 0 at 0,0,0,0
            2 d1 modality 3 Telephone => ok
            ",
        );
        let modality = |id| script.ledger.commitment(CommitmentId(id)).unwrap().modality();
        assert_eq!([0, 1, 2].map(|id| modality(id) == Some(Modality::Telephone)), expected);
    }
}

#[test]
fn one_visit_is_cancelled_and_restored_without_the_rest_of_its_group() {
    let mut script = run_table_at_level(
        11,
        "
        0 f3 publish OCIMB000023/tele start=90000 step=3600 => agenda 2
        1 d1 book 1-0 + 1-1 + 0-1 + 2-0 person=1 => granted 0 at 0,0,0,0
        ",
    );

    for (line, expected) in [
        ("2 d2 cancel-visit 2 => NotYours", [true; 4]),
        ("2 d1 cancel-visit 2 => ok", [false, false, false, true]),
        ("3 d1 correct 0 cancel => ok", [true; 4]),
        ("3600 f3 arrive 0 => ok", [true; 4]),
        ("3601 d1 cancel-visit 1 => AlreadyArrived", [true; 4]),
        ("3602 d1 cancel-visit 3 => ok", [true, true, true, false]),
    ] {
        script.lines(line);
        let is_live = |id| script.ledger.commitment(CommitmentId(id)).unwrap().status.is_live();
        assert_eq!([0, 1, 2, 3].map(is_live), expected, "{line}");
    }
}
