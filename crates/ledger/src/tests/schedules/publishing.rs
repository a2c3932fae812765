//! Schedules, and what happens to slots and bookings when they change.

use crate::model::{AgendaId, Moment};
use crate::tests::recovery::restoring::assert_restore_round_trips;
use crate::tests::script::{START_SECONDS, Script};
use crate::{Command, Operation};
use alloc::format;
use alloc::vec::Vec;

/// Runs a table with schedules enabled; `CARD` expands to the clinic's cardiology service. Also
/// checks that the service and its agendas can be recovered both from a checkpoint and by replaying
/// the journal.
#[track_caller]
pub fn check(table: &str) -> Script {
    let script = crate::tests::check(&format!(
        "0 o1 level 5 => ok\n{}",
        table.replace("CARD", "OCIMB000023/card")
    ));
    assert_restore_round_trips(&script.ledger);
    let Script { ledger: mut copy, events } = crate::tests::check("");
    copy.replay(&script.events[events.len()..], script.ledger.revision());
    // Removing a past agenda emits no event, so replay leaves such agendas in the copy. Apply a
    // tick so that the copy removes them too.
    copy.apply(
        script.ledger.moment(),
        &[Command::without_request_id(Operation::Tick)],
        &mut Vec::new(),
    );
    let clinic = script.service("OCIMB000023/card");
    assert_eq!(copy.service(clinic), script.ledger.service(clinic));
    assert!(copy.agendas_from(AgendaId(0)).eq(script.ledger.agendas_from(AgendaId(0))));
    script
}

/// Returns the hour and free places of each available slot.
pub fn free_slots(script: &Script) -> Vec<(u64, u8)> {
    let agendas = script.ledger.agendas_from(AgendaId(0));
    let open = agendas.flat_map(|(_, agenda)| agenda.available_slots(Moment::ZERO, Moment::MAX));
    let mut free: Vec<_> = open
        .map(|(_, at, free_places)| ((at.seconds() - START_SECONDS) / 3_600, free_places))
        .collect();
    free.sort_unstable();
    free
}

#[test]
fn schedule_checks_level_version_and_limits() {
    crate::tests::check("1 f3 hours OCIMB000023/card 1 => UpgradeUnfinished");
    check(
        "
        1 f1 hours OCIMB000011/icu 1 => WrongKind
        1 f3 hours CARD 1 24 => OutOfBounds Schedule
        1 f3 hours CARD 2 1 => OutOfBounds Schedule
        1 f3 hours CARD 1 cap=201 => OutOfBounds SlotCapacity
        1 f3 hours CARD 1 => ok
        1 f3 hours CARD 2 version=0 => ScheduleMoved
        2 o1 close-service CARD => ok
        2 o1 reopen-service CARD => ok
        3600 - roll CARD 2 => NoSchedule
        ",
    );
}

#[test]
fn removing_booked_slots_needs_opt_in_and_only_schedule_restores_them() {
    let script = check(
        "
        1 d1 book 0-1 => granted 0 at 0
        2 f3 hours CARD 2 3 4 => ok
        2 d1 book 0-0 => Blocked
        3 f3 hours CARD 3 => WouldStrand
        3 f3 hours CARD 3 strand=1 => ok
        3 d1 book 1-0 => UnknownAgenda
        4 f3 unblock 0 0 3 => ok
        4 d1 book 0-1 => Blocked
        5 f3 hours CARD 1 2 3 => ok
        5 d1 book 0-1 => Taken
        ",
    );
    assert_eq!(free_slots(&script), [(1, 1), (3, 1)]);
}

#[test]
fn capacity_increase_keeps_bookings_and_blocked_slots() {
    let script = check(
        "
        1 d1 book 0-0 => granted 0 at 0
        1 f3 block 0 2 1 => ok
        2 f3 hours CARD 1 2 3 cap=3 => ok
        3 f3 hours CARD 1 2 3 cap=3 => ok
        ",
    );
    assert_eq!((free_slots(&script), script.ledger.agenda_count()), ([(1, 2), (2, 3)].into(), 3));
}

#[test]
fn horizon_cannot_move_back_from_level_eight() {
    for (level, then) in [(7, "ok"), (8, "OutOfBounds Schedule")] {
        for back in ["1 f3 hours CARD 2 until=3", "3600 - roll CARD 2 until=3"] {
            check(&format!("0 o1 level {level} => ok\n1 f3 hours CARD 2 => ok\n{back} => {then}"));
        }
    }
}

#[test]
fn horizon_advances_once_when_due_and_skips_existing_slots() {
    let script = check(
        "
        1 f3 hours CARD 2 until=3 => ok
        3599 - roll CARD 3 4 cap=2 next=2 => ScheduleMoved
        3600 - roll CARD 3 4 cap=2 next=2 => ok
        3600 - roll CARD 3 4 cap=2 next=2 => ScheduleMoved
        ",
    );
    assert_eq!(free_slots(&script), [(2, 1), (3, 1), (4, 2)]);
}

#[test]
fn slot_of_an_arrived_patient_is_not_replaced() {
    let script = check(
        "
        1 d1 book 0-0 => granted 0 at 0
        1 f3 arrive 0 => ok
        2 f3 hours CARD 1 2 cap=3 => ok
        ",
    );
    assert_eq!(free_slots(&script), [(2, 3)]);
}
