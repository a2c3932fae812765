//! Tests of weekly agendas. The tables give slots as hours since the start of the test, so 24, 192,
//! 360 and 528 are the same time in four consecutive weeks.

use super::publishing::free_slots;
use crate::model::{AgendaId, Quota};
use crate::tests::script::Script;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Runs a test table at feature level 8, which enables weekly agendas. The first schedule replaces
/// the slots of agenda 0 from the common setup.
#[track_caller]
fn run_table_with_weekly_agendas(table: &str) -> Script {
    super::quotas::check(&format!("0 o1 level 8 => ok\n{table}"))
}

/// Returns the ID, columns and rows of each agenda.
fn agenda_dimensions(script: &Script) -> Vec<(u32, u16, u16)> {
    let all = script.ledger.agendas_from(AgendaId(0));
    all.map(|(id, agenda)| (id.0, agenda.shape.columns, agenda.shape.rows)).collect()
}

#[test]
fn weekly_agenda_grows_until_a_week_is_missing() {
    let script = run_table_with_weekly_agendas(
        "
        1 f3 hours CARD 24 25 96 192 193 until=200 => ok
        2 d1 book 1-3 => granted 0 at 0
        2 d1 book 1-4 => UnknownSlot
        3600 - roll CARD 360 361 432 until=500 => ok
        3600 d1 book 1-4 => granted 1 at 0
        ",
    );
    assert_eq!(agenda_dimensions(&script), [(1, 2, 3), (2, 1, 1), (3, 1, 1)]);
    let hours: Vec<_> = free_slots(&script).into_iter().map(|(hour, _)| hour).collect();
    assert_eq!(hours, [24, 25, 96, 192, 361, 432]);
}

#[test]
fn week_is_evicted_three_days_after_it_ends() {
    let until = |last: &str| {
        run_table_with_weekly_agendas(&format!(
            "
            1 f3 hours CARD 24 192 360 until=400 => ok
            2 d1 book 1-1 => granted 0 at 0
            2 d1 book 1-0 => granted 1 at 0
            {last}
            "
        ))
    };
    assert_eq!(until("349199 d1 book 1-0 => SlotBegun").ledger.live_commitment_count(), 2);
    let script = until("349200 d1 book 1-0 => UnknownSlot\n349200 d1 book 1-1 => Taken");
    assert_eq!(
        (script.ledger.live_commitment_count(), free_slots(&script)),
        (1, [(360, 1)].into())
    );
    assert_eq!(until("1558800 d1 book 1-2 => UnknownAgenda").ledger.live_commitment_count(), 0);
}

#[test]
fn schedule_change_trims_and_restores_unused_weeks() {
    let changed = "
        1 f3 hours CARD 24 192 360 528 until=600 => ok
        2 d1 book 1-1 => granted 0 at 0
        3 f3 hours CARD 25 193 361 529 until=600 => WouldStrand
        3 f3 hours CARD 25 193 361 529 until=600 strand=1 => ok
        3 d1 book 1-0 => Blocked
        3 d1 book 1-2 => UnknownSlot
    ";
    let script = run_table_with_weekly_agendas(changed);
    assert_eq!(agenda_dimensions(&script), [(1, 1, 2), (2, 1, 4)]);
    let agenda = script.ledger.agenda(AgendaId(1)).expect("the agenda has a booking");
    assert_eq!([0, 1].map(|index| agenda.is_hidden(index)), [true, false]);

    let script = run_table_with_weekly_agendas(&format!(
        "{changed}4 f3 hours CARD 24 192 360 528 until=600 => ok"
    ));
    assert_eq!(agenda_dimensions(&script), [(1, 1, 4)]);
    assert_eq!(free_slots(&script), [(24, 1), (360, 1), (528, 1)]);
}

#[test]
fn blocked_time_stays_blocked_when_slots_are_regenerated() {
    let script = run_table_with_weekly_agendas(
        "
        1 f3 hours CARD 24 193 until=600 => ok
        2 f3 block 2 0 1 => ok
        3 f3 hours CARD 24 192 360 length=7200 until=600 => ok
        ",
    );
    assert_eq!(free_slots(&script), [(24, 1), (360, 1)]);
}

#[test]
fn identical_weeks_share_quotas_and_changes_affect_only_new_weeks() {
    let script = run_table_with_weekly_agendas(
        "
        1 f3 hours CARD 24 25 192 193 until=200 quotas=10000 => ok
        3600 - roll CARD 360 361 until=400 quotas=10000 => ok
        3600 - roll CARD 528 529 until=600 quotas=02000 => ok
        ",
    );
    let agenda = script.ledger.agenda(AgendaId(1)).expect("the agenda exists");
    let ticket = Some(Quota::WalkIn);
    let desk = Some(Quota::Desk);
    let quotas: Vec<_> = agenda.slot_range().map(|index| agenda.quota(index)).collect();
    assert_eq!(quotas, [ticket, None, ticket, None, ticket, None, desk, desk]);
    assert_eq!(agenda.sessions.as_ref().map(|all| all.list.len()), Some(2));
}

#[test]
fn week_keeps_its_overbooking_rate_and_overbooked_places() {
    // Record twelve no-shows, which is enough for the service to be allowed 12 % overbooking.
    let missed: String = (0..12)
        .map(|n| format!("3600 f3 book 0-0 HERE => granted {n} at 0\n3600 f3 noshow {n} => ok\n"))
        .collect();
    let terms = |limit| format!("cap=10 quotas=00000 until=600 overbook={limit} => ok\n");
    let hours = |limit| format!("3700 f3 hours CARD 24 25 192 193 {}", terms(limit));
    let free_places = |table: &str| -> Vec<u8> {
        let all =
            free_slots(&run_table_with_weekly_agendas(&format!("{missed}{table}"))).into_iter();
        all.filter(|(hour, _)| *hour >= 24).map(|(_, free_places)| free_places).collect()
    };
    let rolled = format!("{}3700 - roll CARD 360 361 {}", hours(5), terms(10));
    assert_eq!(free_places(&rolled), [10, 11, 10, 11, 11, 11]);

    let full: String =
        (12..23).map(|n| format!("3700 d1 book 1-1 => granted {n} at 0\n")).collect();
    assert_eq!(free_places(&format!("{}{full}{}", hours(5), hours(10))), [10, 11, 11]);
    assert_eq!(free_places(&format!("{}{full}{}", hours(10), hours(5))), [10, 10, 11]);
}

#[test]
fn agendas_from_earlier_levels_are_unchanged() {
    let script = super::publishing::check(
        "
        1 f3 hours CARD 24 25 192 193 until=200 => ok
        2 o1 level 8 => ok
        3 f3 hours CARD 24 25 192 193 until=200 => ok
        3600 - roll CARD 360 361 528 529 until=600 => ok
        ",
    );
    assert_eq!(agenda_dimensions(&script), [(1, 2, 1), (2, 2, 1), (3, 2, 2)]);
}
