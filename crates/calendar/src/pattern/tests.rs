//! Tests slot generation from weekly patterns, including across clock changes.

use crate::{
    LocalDate, LocalTime, MEXICAN_ZONES, PatternError, Weekday, Weekdays, WeeklyPattern, Zone,
    rfc3339,
};
use ledger::limits::SLOTS_PER_AGENDA_MAX;
use ledger::model::{AgendaShape, Moment};
use proptest::prelude::*;

fn time(text: &str) -> LocalTime {
    LocalTime::parse(text).expect("valid time")
}

fn date(text: &str) -> LocalDate {
    LocalDate::parse(text).expect("valid date")
}

/// Twenty-minute slots on working days from 08:00 to 14:00.
fn weekday_morning_pattern() -> WeeklyPattern {
    WeeklyPattern {
        days: Weekdays::WORKING,
        opening: time("08:00"),
        closing: time("14:00"),
        step_seconds: 1_200,
        length_seconds: 1_200,
        capacity: 1,
    }
}

fn slot_start_times(shapes: &[AgendaShape]) -> Vec<Moment> {
    let slot_starts = |s: &AgendaShape| {
        let shape = *s;
        (0..shape.slot_count())
            .map(move |index| shape.slot_start(u16::try_from(index).expect("small")))
    };
    shapes.iter().flat_map(slot_starts).collect()
}

/// Formats each agenda as `first slot × columns × rows`.
fn format_agendas(shapes: &[AgendaShape]) -> Vec<String> {
    let row = |s: &AgendaShape| format!("{} {}×{}", rfc3339::format(s.start), s.columns, s.rows);
    shapes.iter().map(row).collect()
}

#[track_caller]
fn assert_agendas(pattern: &WeeklyPattern, zone: &str, first: &str, days: u16, expected: &[&str]) {
    let zone = Zone::parse(zone).expect("valid zone");
    let shapes = pattern.agendas(zone, date(first), days).expect("valid pattern");
    assert_eq!(format_agendas(&shapes), expected);
}

#[test]
fn working_days_give_one_agenda_per_week() {
    let fortnight = ["2026-03-02T14:00:00Z 18×5", "2026-03-09T14:00:00Z 18×5"];
    assert_agendas(&weekday_morning_pattern(), "America/Mexico_City", "2026-03-02", 14, &fortnight);
    let from_thursday = ["2026-03-05T14:00:00Z 18×2", "2026-03-09T14:00:00Z 18×1"];
    assert_agendas(
        &weekday_morning_pattern(),
        "America/Mexico_City",
        "2026-03-05",
        5,
        &from_thursday,
    );
    assert_agendas(&weekday_morning_pattern(), "America/Mexico_City", "2026-03-07", 2, &[]);
}

#[test]
fn clock_change_starts_a_new_agenda() {
    let daily = WeeklyPattern { days: Weekdays::ALL, ..weekday_morning_pattern() };
    let split = ["2026-03-02T16:00:00Z 18×6", "2026-03-08T15:00:00Z 18×8"];
    assert_agendas(&daily, "America/Tijuana", "2026-03-02", 14, &split);
    assert_agendas(&daily, "America/Hermosillo", "2026-03-02", 14, &["2026-03-02T15:00:00Z 18×14"]);
}

#[test]
fn night_shifts_span_clock_changes() {
    let nights = WeeklyPattern {
        days: Weekdays::NONE.with(Weekday::Saturday),
        opening: time("20:00"),
        closing: time("08:00"),
        step_seconds: 3_600,
        length_seconds: 3_600,
        capacity: 2,
    };
    assert_agendas(&nights, "America/Tijuana", "2026-02-28", 7, &["2026-03-01T04:00:00Z 12×1"]);
    // The hour from 02:00 is skipped, leaving eleven contiguous slots: the 01:00 slot ends as
    // clocks jump, and the 03:00 slot follows immediately.
    assert_agendas(&nights, "America/Tijuana", "2026-03-07", 7, &["2026-03-08T04:00:00Z 11×1"]);
    // The hour from 01:00 is repeated. Its slot is at the first occurrence, followed by a gap.
    let paused = ["2026-11-01T03:00:00Z 6×1", "2026-11-01T10:00:00Z 6×1"];
    assert_agendas(&nights, "America/Tijuana", "2026-10-31", 7, &paused);
    // A slot that would extend into the skipped hour is omitted.
    let odd = WeeklyPattern { opening: time("20:30"), ..nights };
    let cut = ["2026-03-08T04:30:00Z 5×1", "2026-03-08T10:30:00Z 4×1"];
    assert_agendas(&odd, "America/Tijuana", "2026-03-07", 7, &cut);
}

#[test]
fn invalid_patterns_are_rejected() {
    #[track_caller]
    fn assert_pattern_rejected(
        pattern: &WeeklyPattern,
        first: &str,
        days: u16,
        expected: PatternError,
    ) {
        let zone = MEXICAN_ZONES[0];
        assert_eq!(pattern.agendas(zone, date(first), days), Err(expected));
    }
    let valid = weekday_morning_pattern();
    let no_days = WeeklyPattern { days: Weekdays::NONE, ..valid };
    assert_pattern_rejected(&no_days, "2026-01-01", 7, PatternError::NoDays);
    let empty = WeeklyPattern { length_seconds: 0, ..valid };
    assert_pattern_rejected(
        &empty,
        "2026-01-01",
        7,
        PatternError::InvalidSlotLength { seconds: 0 },
    );
    let overlap = WeeklyPattern { step_seconds: 600, ..valid };
    let step = PatternError::StepTooShort { step_seconds: 600, length_seconds: 1_200 };
    assert_pattern_rejected(&overlap, "2026-01-01", 7, step);
    let zero_capacity = WeeklyPattern { capacity: 0, ..valid };
    assert_pattern_rejected(
        &zero_capacity,
        "2026-01-01",
        7,
        PatternError::InvalidCapacity { capacity: 0 },
    );
    let over_capacity = WeeklyPattern { capacity: 201, ..valid };
    assert_pattern_rejected(
        &over_capacity,
        "2026-01-01",
        7,
        PatternError::InvalidCapacity { capacity: 201 },
    );
    let short = WeeklyPattern { closing: time("08:19"), ..valid };
    assert_pattern_rejected(&short, "2026-01-01", 7, PatternError::NothingFits);
    assert_pattern_rejected(&valid, "2026-01-01", 0, PatternError::InvalidDayCount { days: 0 });
    assert_pattern_rejected(&valid, "2026-01-01", 733, PatternError::InvalidDayCount { days: 733 });
    assert_pattern_rejected(&valid, "9999-12-30", 7, PatternError::OutOfRange);
}

#[test]
fn day_of_very_short_slots_is_split_into_agendas() {
    let seconds = WeeklyPattern { step_seconds: 1, length_seconds: 1, ..weekday_morning_pattern() };
    let shapes = seconds.agendas(MEXICAN_ZONES[0], date("2026-01-05"), 1).expect("good");
    assert_eq!(shapes.iter().map(AgendaShape::slot_count).sum::<u32>(), 6 * 3_600);
    assert!(shapes.iter().all(|shape| shape.slot_count() <= SLOTS_PER_AGENDA_MAX));
    assert!(slot_start_times(&shapes).windows(2).all(|pair| pair[0].plus_seconds(1) == pair[1]));
}

proptest! {
    #[test]
    fn slots_start_at_local_times_and_never_overlap(
        zone in 0..MEXICAN_ZONES.len(),
        first in 0..13_u16 * 365,
        days in 1..60_u16,
        opening in 0..86_400_u32,
        closing in 0..86_400_u32,
        length_seconds in 600..7_200_u32,
        pause in 0..1_800_u32,
        open in 1..128_u8,
    ) {
        let zone = MEXICAN_ZONES[zone];
        let first = date("2022-01-01").plus_days(first).expect("the date is in range");
        let days_open = Weekday::ALL
            .into_iter()
            .filter(|day| open & 1 << *day as u8 != 0)
            .fold(Weekdays::NONE, Weekdays::with);
        let pattern = WeeklyPattern {
            days: days_open,
            opening: LocalTime::from_second_of_day(opening),
            closing: LocalTime::from_second_of_day(closing),
            step_seconds: length_seconds + pause,
            length_seconds,
            capacity: 1,
        };
        let shapes = match pattern.agendas(zone, first, days) {
            Ok(shapes) => shapes,
            Err(error) => {
                prop_assert_eq!(error, PatternError::NothingFits);
                return Ok(());
            }
        };
        let starts = slot_start_times(&shapes);
        for pair in starts.windows(2) {
            prop_assert!(pair[0].plus_seconds(u64::from(length_seconds)) <= pair[1]);
        }
        for start in &starts {
            let local = zone.to_local(*start);
            let since = (86_400 + local.time.second_of_day() - opening) % 86_400;
            // A slot after midnight may belong to the previous day's shift, so the time since
            // opening is taken modulo one day.
            prop_assert_eq!(since % (length_seconds + pause), 0);
        }
    }
}
