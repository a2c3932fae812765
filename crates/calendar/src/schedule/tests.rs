//! Tests slot generation from schedules, in local time.

use crate::schedule::{
    Calendar, SlotLayout, find_overlap, find_practitioner_overlap, has_slots, is_closed_at,
    moment_at_minute,
};
use crate::{LocalDate, LocalTime, MEXICAN_ZONES, PatternError, Zone, official_holiday_on};
use ledger::model::{AgendaShape, Closure, Day, Holiday, Horizon, Moment, Schedule, Shift, Text};

type Expanded = Result<(Horizon, Vec<AgendaShape>), PatternError>;

fn expand_schedule(
    schedule: &Schedule,
    calendar: Calendar<'_>,
    now: Moment,
    open: Moment,
) -> Expanded {
    SlotLayout::new(schedule, calendar, now, open).map(|layout| (layout.horizon, layout.shapes))
}

fn roll_horizon(
    schedule: &Schedule,
    calendar: Calendar<'_>,
    now: Moment,
    current: &Horizon,
) -> Expanded {
    SlotLayout::beyond_horizon(schedule, calendar, now, current).map(|it| (it.horizon, it.shapes))
}

/// One slot at 8:00 on every day.
const DAILY_SHIFT: Shift = Shift {
    weekdays: 0x7f,
    from_minute: 480,
    until_minute: 540,
    slot_minutes: 60,
    buffer_minutes: 0,
    capacity: 1,
    every_weeks: 1,
    month_weeks: 0,
    first: Day(0),
    last: Day::MAX,
    on_holidays: true,
    quotas: None,
    practitioner: None,
};
const NIGHT_SHIFT: Shift = Shift { from_minute: 1_380, until_minute: 240, ..DAILY_SHIFT };

fn day(text: &str) -> Day {
    LocalDate::parse(text).unwrap().day_number()
}

fn tijuana() -> Zone {
    Zone::parse("America/Tijuana").unwrap()
}

fn moment(zone: Zone, date: &str, time: &str) -> Moment {
    zone.moment(LocalDate::parse(date).unwrap(), LocalTime::parse(time).unwrap()).unwrap()
}

fn schedule_with(shift: Shift, horizon_days: u16) -> Schedule {
    Schedule { shifts: vec![shift], horizon_days, ..Schedule::default() }
}

fn format_slots(zone: Zone, shapes: &[AgendaShape]) -> Vec<String> {
    let slots = shapes.iter().flat_map(|shape| shape.planned_slots());
    slots.map(|slot| zone.display(slot.start)[5..16].to_owned()).collect()
}

/// Generates slots from Saturday, 13 March 2027. Clocks go forward on the 14th, and the 15th is a
/// holiday.
#[track_caller]
fn assert_generated_slots(schedule: &Schedule, expected: &str) {
    let now = moment(tijuana(), "2027-03-13", "06:00");
    let (_, shapes) = expand_schedule(schedule, tijuana().into(), now, Moment::ZERO).unwrap();
    assert_eq!(format_slots(tijuana(), &shapes).join(", "), expected);
}

#[test]
fn shifts_occur_on_their_days_in_local_time() {
    assert_generated_slots(&schedule_with(DAILY_SHIFT, 2), "03-13 08:00, 03-14 08:00, 03-15 08:00");
    assert_generated_slots(
        &schedule_with(Shift { weekdays: 0x1f, on_holidays: false, ..DAILY_SHIFT }, 3),
        "03-16 08:00",
    );
    assert_generated_slots(
        &schedule_with(NIGHT_SHIFT, 1),
        "03-13 23:00, 03-14 00:00, 03-14 01:00, 03-14 03:00, 03-14 23:00",
    );
    let buffered = Shift { slot_minutes: 20, buffer_minutes: 5, ..DAILY_SHIFT };
    assert_generated_slots(&schedule_with(buffered, 0), "03-13 08:00, 03-13 08:25");
    let first = day("2027-03-17");
    let last = day("2027-04-06");
    let tuesdays = Shift { weekdays: 0b10, ..DAILY_SHIFT };
    assert_generated_slots(
        &schedule_with(Shift { every_weeks: 2, first, last, ..tuesdays }, 60),
        "03-23 08:00, 04-06 08:00",
    );
    let first_and_last = Shift { month_weeks: 0b1_0001, ..tuesdays };
    assert_generated_slots(
        &schedule_with(first_and_last, 48),
        "03-30 08:00, 04-06 08:00, 04-27 08:00",
    );
}

#[test]
fn closures_remove_slots_and_extra_sessions_replace_them() {
    let first = day("2027-03-14");
    let last = day("2027-03-15");
    let closed = |from_minute, until_minute| Schedule {
        closures: vec![Closure { first, last, from_minute, until_minute, practitioner: None }],
        ..schedule_with(DAILY_SHIFT, 3)
    };
    assert_generated_slots(&closed(0, 0), "03-13 08:00, 03-16 08:00");
    assert_generated_slots(&closed(530, 600), "03-13 08:00, 03-16 08:00");
    assert_generated_slots(&closed(540, 600), "03-13 08:00, 03-14 08:00, 03-15 08:00, 03-16 08:00");
    let extras =
        vec![Shift { first, last: first, from_minute: 510, until_minute: 570, ..DAILY_SHIFT }];
    assert_generated_slots(
        &Schedule { extras, ..schedule_with(DAILY_SHIFT, 2) },
        "03-13 08:00, 03-14 08:30, 03-15 08:00",
    );
}

#[test]
fn advancing_horizon_daily_opens_each_slot_once_in_every_zone() {
    let schedule = Schedule {
        shifts: vec![DAILY_SHIFT, NIGHT_SHIFT],
        release_minute: 420,
        ..schedule_with(DAILY_SHIFT, 30)
    };
    for zone in MEXICAN_ZONES {
        // Start in 2022, the year in which daylight saving was abolished, and continue through the
        // next year.
        let now = moment(zone, "2022-01-01", "07:00");
        let (mut horizon, mut rolled) =
            expand_schedule(&schedule, zone.into(), now, Moment::ZERO).unwrap();
        for _ in 0..700 {
            assert_eq!(zone.to_local(horizon.next).time.to_string(), "07:00:00");
            let early = Moment::from_seconds(horizon.next.seconds() - 1);
            assert_eq!(roll_horizon(&schedule, zone.into(), early, &horizon).unwrap().1, []);
            let (next, shapes) =
                roll_horizon(&schedule, zone.into(), horizon.next, &horizon).unwrap();
            assert!(next.offsets.len() <= 3, "{zone}");
            horizon = next;
            rolled.extend(shapes);
        }
        let (_, at_once) = expand_schedule(&schedule, zone.into(), now, horizon.until).unwrap();
        let rolled = format_slots(zone, &rolled);
        assert_eq!(rolled, format_slots(zone, &at_once), "{zone}");
        assert_eq!(rolled.iter().filter(|slot| slot.ends_with("08:00")).count(), 731, "{zone}");
    }
}

#[test]
fn clock_change_is_recorded_exactly_even_without_slots() {
    let zone = tijuana();
    let none = Schedule { horizon_days: 30, ..Schedule::default() };
    let (horizon, _) =
        expand_schedule(&none, zone.into(), moment(zone, "2027-03-01", "06:17"), Moment::ZERO)
            .unwrap();
    let around =
        ["01:59:59", "03:00"].map(|time| horizon.offset_at(moment(zone, "2027-03-14", time)));
    assert_eq!(around, [Some(-8 * 3_600), Some(-7 * 3_600)]);
}

#[test]
fn shifts_overlap_only_on_days_when_both_occur() {
    let today = day("2027-03-01");
    assert_eq!(find_overlap(&[DAILY_SHIFT, NIGHT_SHIFT], today), None);
    let long = Shift { until_minute: 481, ..NIGHT_SHIFT };
    assert_eq!(
        find_overlap(&[DAILY_SHIFT, long], today),
        Some(([1, 0], LocalDate::from_day(Day(today.0 + 1))))
    );
    let alternate = [0, 7].map(|first| Shift { every_weeks: 2, first: Day(first), ..DAILY_SHIFT });
    assert_eq!(find_overlap(&alternate, today), None);
}

#[test]
fn holidays_match_the_federal_labour_law() {
    let of = |year: i32| {
        let days = day(&format!("{year}-01-01")).0..=day(&format!("{year}-12-31")).0;
        let days = days
            .map(|day| LocalDate::from_day(Day(day)))
            .filter(|day| official_holiday_on(*day).is_some());
        days.map(|day| day.to_string()[5..].to_owned()).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(of(2027), "01-01 02-01 03-15 05-01 09-16 11-15 12-25");
    assert_eq!(of(2030), "01-01 02-04 03-18 05-01 09-16 10-01 11-18 12-25");
}

#[test]
fn absences_and_holidays_remove_only_affected_shifts() {
    let [first, second] = ["2027-02-09", "2027-02-10"].map(day);
    let of = |number, shift| Shift { practitioner: Some(number), first, ..shift };
    let night = Shift { slot_minutes: 150, ..NIGHT_SHIFT };
    let shifts = vec![of(1, Shift { on_holidays: false, ..DAILY_SHIFT }), of(2, night)];
    let hours = |absent: Option<(u32, Day, [u16; 2])>, holidays| {
        let absence = |(number, first, [from_minute, until_minute]): (u32, Day, [u16; 2])| {
            let practitioner = Some(number);
            Closure { first, last: first, from_minute, until_minute, practitioner }
        };
        let closures = absent.map(absence).into_iter().collect();
        let schedule = Schedule { shifts: shifts.clone(), closures, ..Schedule::default() };
        let zone = tijuana();
        let until = moment(tijuana(), "2027-02-10", "12:00");
        let now = moment(zone, "2027-02-09", "00:00");
        let (_, shapes) =
            expand_schedule(&schedule, Calendar { zone, holidays }, now, until).unwrap();
        let slots = shapes.into_iter().flat_map(AgendaShape::planned_slots);
        let mut starts: Vec<_> = slots.map(|slot| slot.start.seconds_since(now) / 3_600).collect();
        starts.sort_unstable();
        starts
    };
    assert_eq!(hours(None, &[]), [8, 23, 25, 32]);
    assert_eq!(hours(Some((1, first, [0, 0])), &[]), [23, 25, 32]);
    assert_eq!(hours(Some((2, first, [0, 0])), &[]), [8, 32]);
    assert_eq!(hours(Some((2, second, [0, 0])), &[]), [8, 23, 25, 32]);
    assert_eq!(hours(Some((2, second, [120, 600])), &[]), [8, 23, 32]);
    let holidays_list = [Holiday { day: first, name: Text::default(), source: Text::default() }];
    assert_eq!(hours(None, &holidays_list), [23, 25, 32]);
}

#[test]
fn extra_session_substitutes_unless_shifts_run_in_parallel() {
    let of = |number| Shift { practitioner: Some(number), ..DAILY_SHIFT };
    let practitioners = |shifts: &[Shift], extra| {
        let schedule = Schedule {
            shifts: shifts.to_vec(),
            extras: vec![extra],
            ..schedule_with(DAILY_SHIFT, 0)
        };
        let now = moment(tijuana(), "2027-03-13", "06:00");
        let layout = SlotLayout::new(&schedule, tijuana().into(), now, Moment::ZERO).unwrap();
        layout.practitioners.unwrap().numbers
    };
    assert_eq!(practitioners(&[of(7)], of(9)), [9]);
    assert_eq!(practitioners(&[of(7), of(8)], of(9)), [7, 8, 9]);
    assert_eq!(practitioners(&[of(7), of(8)], of(8)), [7, 8]);
    assert_eq!(practitioners(&[of(7), of(8)], DAILY_SHIFT), [0]);
}

#[test]
fn only_different_practitioners_may_overlap() {
    let of = |number| Shift { practitioner: Some(number), ..DAILY_SHIFT };
    let pair = |shifts: &[Shift]| {
        find_practitioner_overlap(shifts, day("2027-03-13")).map(|conflict| conflict.0)
    };
    assert_eq!(pair(&[of(7), of(8)]), None);
    assert_eq!(pair(&[of(7), of(8), of(8)]), Some([1, 2]));
    assert_eq!(pair(&[of(7), DAILY_SHIFT]), Some([0, 1]));
}

#[test]
fn extra_session_inside_a_part_day_closure_has_no_slots() {
    let first = day("2027-03-13");
    let last = day("2027-03-13");
    let extra = Shift { first, last, until_minute: 600, ..DAILY_SHIFT };
    let opens = |until_minute| {
        let closure = Closure { first, last, from_minute: 420, until_minute, practitioner: None };
        has_slots(extra, &[closure], tijuana()).unwrap()
    };
    assert_eq!([540, 541, 720].map(opens), [true, false, false]);
}

#[test]
fn closure_applies_to_its_hours_and_its_practitioner() {
    let day = Day(9_000);
    for (minutes, absent, minute, expected) in [
        ([0, 0], Some(7), 600, true),
        ([0, 0], Some(8), 600, false),
        ([0, 0], None, 600, true),
        ([0, 0], Some(7), 1_440, false),
        ([600, 720], Some(7), 599, false),
        ([600, 720], Some(7), 720, false),
        ([1_320, 120], Some(7), 1_500, true),
    ] {
        let [from_minute, until_minute] = minutes;
        let practitioner = absent;
        let closure = Closure { first: day, last: day, from_minute, until_minute, practitioner };
        let schedule = Schedule { closures: vec![closure], ..Schedule::default() };
        let time = moment_at_minute(Zone::MEXICO_CITY, day, minute).unwrap();

        let is_closed = is_closed_at(&schedule, Zone::MEXICO_CITY, Some(7), time);
        assert_eq!(is_closed, Ok(expected), "{closure:?} at {minute}");
    }
}
