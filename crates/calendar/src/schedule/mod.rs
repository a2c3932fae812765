//! Generates a clinic's slots from its shifts, holidays, closures and extra sessions, up to a
//! horizon (the time until which slots are open for booking).

mod series;

pub use series::series_start_times;

use crate::lane::{ShiftGroup, end_minute};
use crate::limits::{DAY_SECONDS, PATTERN_DAYS_MAX};
use crate::{
    DAY_MINUTES, LocalDate, LocalTime, PatternError, Weekdays, WeeklyPattern, Zone,
    official_holiday_on,
};
use ledger::model::{
    AgendaShape, Closure, Day, Holiday, Horizon, Moment, Offset, Practitioners, Schedule, Session,
    Sessions, Shift,
};
use std::collections::BTreeSet;

/// The bit of [`Shift::month_weeks`] that selects the last occurrence of a weekday in the month,
/// such as the last Monday.
const LAST_WEEK_OF_MONTH_BIT: u8 = 1 << 4;

/// A clinic's time zone and its institution's own holidays.
#[derive(Clone, Copy, Debug)]
pub struct Calendar<'a> {
    /// The clinic's time zone.
    pub zone: Zone,
    /// Additional days that the institution treats as official holidays.
    pub holidays: &'a [Holiday],
}

impl From<Zone> for Calendar<'_> {
    fn from(zone: Zone) -> Self {
        Self { zone, holidays: &[] }
    }
}

impl Calendar<'_> {
    /// Returns the shifts that start on `day`.
    fn shifts_on(self, shifts: &[Shift], day: Day) -> impl Iterator<Item = &Shift> {
        let is_holiday = self.holidays.iter().any(|holiday| holiday.day == day);
        shifts
            .iter()
            .filter(move |shift| starts_on(shift, day) && (shift.on_holidays || !is_holiday))
    }
}

/// The slots generated from a schedule, up to a horizon (the time until which slots are open for
/// booking).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SlotLayout {
    /// The horizon up to which slots were generated.
    pub horizon: Horizon,
    /// The slots, ordered by practitioner and then by time. Each shape is one row: a run of evenly
    /// spaced slots from one shift on one day.
    pub shapes: Vec<AgendaShape>,
    /// The practitioner of each entry of `shapes`, if the schedule names any.
    pub practitioners: Option<Practitioners>,
}

impl SlotLayout {
    /// Generates all slots from `now` to the schedule's horizon, or to `open_until` if that is
    /// later, so that slots that are already open stay open. Each practitioner gets their own
    /// slots, which may overlap those of the others.
    ///
    /// # Errors
    /// Fails if a shift has no slots or exceeds a limit.
    pub fn new(
        schedule: &Schedule,
        calendar: Calendar<'_>,
        now: Moment,
        open_until: Moment,
    ) -> Result<Self, PatternError> {
        let horizon = Horizon { until: open_until, ..Horizon::default() };
        extend(schedule, calendar, [now, now], horizon)
    }

    /// Generates the slots that are due to open beyond the current horizon at `now`.
    ///
    /// # Errors
    /// Same as [`SlotLayout::new`].
    pub fn beyond_horizon(
        schedule: &Schedule,
        calendar: Calendar<'_>,
        now: Moment,
        current: &Horizon,
    ) -> Result<Self, PatternError> {
        let mut current = current.clone();
        let past = current.offsets.partition_point(|offset| offset.from <= now);
        current.offsets.drain(..past.saturating_sub(1));
        extend(schedule, calendar, [now, current.until.max(now)], current)
    }

    /// Returns the sessions (occurrences of a shift) that have quotas or allow overbooking, from
    /// `from` to the end of this layout.
    ///
    /// # Errors
    /// Same as [`sessions`].
    pub fn sessions(
        &self,
        schedule: &Schedule,
        calendar: Calendar<'_>,
        from: Moment,
    ) -> Result<Option<Sessions>, PatternError> {
        let mut list = Vec::new();
        let overbooking = schedule.overbooking.unwrap_or(0);
        for lane in ShiftGroup::from_schedule(schedule) {
            let span = [from, self.horizon.until];
            list.extend(shift_group_sessions(schedule, calendar, lane, span)?);
        }
        Ok((!list.is_empty()).then(|| Sessions { list: list.into(), overbooking }))
    }
}

fn extend(
    schedule: &Schedule,
    calendar: Calendar<'_>,
    [now, from]: [Moment; 2],
    mut horizon: Horizon,
) -> Result<SlotLayout, PatternError> {
    let zone = calendar.zone;
    let today = zone.to_local(now).date.day_number();
    let released = moment_at_minute(zone, today, schedule.release_minute)? <= now;
    let next = Day(today.0.saturating_add(released.into()));
    horizon.next = moment_at_minute(zone, next, schedule.release_minute)?;
    let beyond = Day(next.0.saturating_add(schedule.horizon_days));
    horizon.until = horizon.until.max(moment_at_minute(zone, beyond, 0)?);
    let offsets = utc_offsets(zone, from, horizon.until);
    let mut shapes = Vec::new();
    let mut practitioners = None::<Practitioners>;
    for lane in ShiftGroup::from_schedule(schedule) {
        shapes.extend(slot_rows(schedule, calendar, lane, &offsets, [from, horizon.until])?);
        if let ShiftGroup::Practitioner(number) = lane {
            practitioners.get_or_insert_default().numbers.resize(shapes.len(), number.unwrap_or(0));
        }
    }
    horizon.offsets.extend(offsets);
    horizon.offsets.dedup_by_key(|offset| offset.seconds);
    Ok(SlotLayout { horizon, shapes, practitioners })
}

/// Returns the sessions (occurrences of a shift) between `from` and `until` that have quotas or
/// allow overbooking, or `None` if there are none.
///
/// # Errors
/// Fails if a session is outside the supported years.
pub fn sessions(
    schedule: &Schedule,
    calendar: Calendar<'_>,
    from: Moment,
    until: Moment,
) -> Result<Option<Sessions>, PatternError> {
    let list = shift_group_sessions(schedule, calendar, ShiftGroup::All, [from, until])?;
    let overbooking = schedule.overbooking.unwrap_or(0);
    Ok((!list.is_empty()).then(|| Sessions { list: list.into(), overbooking }))
}

fn shift_group_sessions(
    schedule: &Schedule,
    calendar: Calendar<'_>,
    lane: ShiftGroup,
    [from, until]: [Moment; 2],
) -> Result<Vec<Session>, PatternError> {
    let zone = calendar.zone;
    let [first, last] = [from, until].map(|moment| zone.to_local(moment).date.day_number().0);
    let mut list = Vec::new();
    let overbooking = schedule.overbooking.unwrap_or(0);
    let mut shifts = schedule.shifts.clone();
    shifts.retain(|item| lane.contains(item) && (overbooking > 0 || item.quotas.is_some()));
    for day in (first.saturating_sub(1)..=last).map(Day) {
        for shift in calendar.shifts_on(&shifts, day) {
            list.push(Session {
                from: moment_at_minute(zone, day, shift.from_minute)?,
                until: moment_at_minute(
                    zone,
                    day,
                    end_minute(shift.from_minute, shift.until_minute),
                )?,
                step_seconds: 60
                    * (u32::from(shift.slot_minutes) + u32::from(shift.buffer_minutes)),
                quotas: shift.quotas.unwrap_or_default(),
                weekly: None,
                practitioner: if lane == ShiftGroup::All { None } else { shift.practitioner },
            });
        }
    }
    list.retain(|item| item.from.max(from) < item.until.min(until));
    list.sort_unstable_by_key(|item| item.from);
    list.dedup_by(|next, item| next.from < item.until);
    Ok(list)
}

/// Returns the zone's UTC offset at `from`, followed by each change of offset up to `until`.
/// Changes on days without slots are included, because those days may still have bookings.
#[must_use]
pub fn utc_offsets(zone: Zone, from: Moment, until: Moment) -> Vec<Offset> {
    let at = |from| Offset { from, seconds: zone.offset_seconds(from) };
    let mut last = at(from);
    let mut changes = vec![at(from)];
    while last.from < until {
        let mut next = at(last.from.plus_seconds(DAY_SECONDS.into()).min(until));
        if next.seconds != last.seconds {
            // Find the exact second of the change by binary search.
            while next.from.seconds() - last.from.seconds() > 1 {
                let half =
                    at(Moment::from_seconds(last.from.seconds().midpoint(next.from.seconds())));
                *(if half.seconds == last.seconds { &mut last } else { &mut next }) = half;
            }
            changes.push(at(Moment::from_seconds(next.from.seconds())));
        }
        last = next;
    }
    changes
}

/// Returns the slots of `lane` (a group of shifts) that start in `from..until`, in order. Each
/// returned shape is one row: a run of evenly spaced slots.
fn slot_rows(
    schedule: &Schedule,
    calendar: Calendar<'_>,
    lane: ShiftGroup,
    offsets: &[Offset],
    [from, until]: [Moment; 2],
) -> Result<Vec<AgendaShape>, PatternError> {
    let zone = calendar.zone;
    let [first, last] = [from, until].map(|moment| zone.to_local(moment).date.day_number().0);
    let mut regular = Vec::new();
    let mut extra = Vec::new();
    let mut closed = Vec::new();
    let mut replaced = Vec::new();
    // Start one day early, because a night shift of the previous day may extend into the first day.
    for day in (first.saturating_sub(1)..=last).map(Day) {
        let span = |from, until| {
            Ok::<_, PatternError>((
                moment_at_minute(zone, day, from)?,
                moment_at_minute(zone, day, end_minute(from, until))?,
            ))
        };
        let midnight = midnight_if_offset_constant(offsets, until, day);
        let slots_of = |shift| {
            subtract_absences(
                schedule,
                shift,
                zone,
                day,
                session_slots(shift, zone, day, midnight)?,
            )
        };
        for shift in calendar.shifts_on(&schedule.shifts, day).filter(|shift| lane.contains(shift))
        {
            regular.extend(slots_of(shift)?);
        }
        for shift in schedule.extras.iter().filter(|shift| starts_on(shift, day)) {
            if lane.contains(shift) {
                extra.extend(slots_of(shift)?);
            }
            if lane.is_replaced_by(shift, calendar.shifts_on(&schedule.shifts, day)) {
                replaced.push(span(shift.from_minute, shift.until_minute)?);
            }
        }
        for closure in closures(schedule, day, None) {
            closed.push(span(closure.from_minute, closure.until_minute)?);
        }
    }
    let mut rows = subtract_spans(regular, replaced);
    rows.extend(extra);
    let mut rows = subtract_spans(rows, closed);
    // `find_overlap` only checks the next two years, so two shifts may still overlap later. In that
    // case the earlier shift keeps its slots, and the later shift loses the slots that overlap.
    let mut end = Moment::ZERO;
    rows.retain_mut(|row| {
        let left = row.slice_between(from.max(end), until);
        end = end.max(row.end());
        left.map(|left| *row = left).is_some()
    });
    Ok(rows)
}

/// Returns whether the clinic is closed at `time`, or the practitioner is absent.
///
/// # Errors
/// Fails if the time is outside the supported years.
pub fn is_closed_at(
    schedule: &Schedule,
    zone: Zone,
    practitioner: Option<u32>,
    time: Moment,
) -> Result<bool, PatternError> {
    let today = zone.to_local(time).date.day_number();
    for day in [Day(today.0.saturating_sub(1)), today] {
        let absences = practitioner.into_iter().flat_map(|it| closures(schedule, day, Some(it)));
        for closure in closures(schedule, day, None).chain(absences) {
            let from = moment_at_minute(zone, day, closure.from_minute)?;
            let end = end_minute(closure.from_minute, closure.until_minute);
            if (from..moment_at_minute(zone, day, end)?).contains(&time) {
                return Ok(true);
            }
        }
    }
    Ok(false)
}

/// Returns a day's closures: the given practitioner's absences, or the clinic-wide closures for
/// `None`.
fn closures(
    schedule: &Schedule,
    day: Day,
    practitioner: Option<u32>,
) -> impl Iterator<Item = &Closure> {
    let entered = schedule.closures.iter().filter(move |one| one.practitioner == practitioner);
    let imports = schedule.absence_imports().iter();
    let imported = imports.filter(move |import| Some(import.practitioner) == practitioner);
    let all = entered.chain(imported.flat_map(|import| &import.absences));
    all.filter(move |closure| (closure.first..=closure.last).contains(&day))
}

/// Returns a session's slots, except those during which its practitioner is absent. A whole-day
/// absence removes the shifts that start on that day, including night shifts.
fn subtract_absences(
    schedule: &Schedule,
    shift: &Shift,
    zone: Zone,
    day: Day,
    session: Vec<AgendaShape>,
) -> Result<Vec<AgendaShape>, PatternError> {
    if shift.practitioner.is_none() {
        return Ok(subtract_spans(session, Vec::new()));
    }
    let mut absences = Vec::new();
    let around = (day.0.saturating_sub(1)..=day.0.saturating_add(1)).map(Day);
    for on in around {
        for absence in closures(schedule, on, shift.practitioner) {
            match (absence.from_minute, absence.until_minute) {
                (0, 0) if on == day => return Ok(Vec::new()),
                (0, 0) => {}
                (from, until) => absences.push((
                    moment_at_minute(zone, on, from)?,
                    moment_at_minute(zone, on, end_minute(from, until))?,
                )),
            }
        }
    }
    Ok(subtract_spans(session, absences))
}

/// Returns the parts of `rows` that overlap none of `spans`, in order.
fn subtract_spans(
    mut rows: Vec<AgendaShape>,
    mut spans: Vec<(Moment, Moment)>,
) -> Vec<AgendaShape> {
    rows.sort_by_key(|row| row.start);
    if spans.is_empty() {
        return rows;
    }
    spans.sort_unstable();
    let mut left = Vec::new();
    let mut spans = &spans[..];
    for row in rows {
        spans = &spans[spans.iter().take_while(|(_, until)| *until <= row.start).count()..];
        let mut rest = Some(row);
        for (from, until) in spans.iter().take_while(|(from, _)| *from < row.end()) {
            let Some(part) = rest else { break };
            // `late` is the earliest start time at which a slot would run into the span.
            let late = (from.seconds() + 1).saturating_sub(part.length_seconds.into());
            left.extend(part.slice_between(Moment::ZERO, Moment::from_seconds(late)));
            rest = part.slice_between(*until, Moment::MAX);
        }
        left.extend(rest);
    }
    left.sort_by_key(|row| row.start);
    left
}

/// Returns the start of `day` if the UTC offset is constant from one day before it to two days
/// after it, and `None` otherwise. With a constant offset, the caller can compute that day's times
/// by addition, which is much faster than a zone lookup.
fn midnight_if_offset_constant(offsets: &[Offset], until: Moment, day: Day) -> Option<Moment> {
    let day_seconds = u64::from(DAY_SECONDS);
    let utc_midnight = LocalDate::utc_midnight_seconds(day);
    let before = utc_midnight - 2 * day_seconds;
    let after = utc_midnight + 4 * day_seconds;
    let next = offsets.partition_point(|offset| offset.from.seconds() <= before);
    let ends = offsets.get(next).map_or(until, |change| change.from);
    if after > ends.seconds() {
        return None;
    }
    let current_offset = offsets[..next].last()?;
    utc_midnight.checked_add_signed(-i64::from(current_offset.seconds)).map(Moment::from_seconds)
}

/// Returns the slots of a shift on one day, as one row of evenly spaced slots, or two rows if
/// clocks change during the shift.
fn session_slots(
    shift: &Shift,
    zone: Zone,
    day: Day,
    midnight: Option<Moment>,
) -> Result<Vec<AgendaShape>, PatternError> {
    let length_seconds = 60 * u32::from(shift.slot_minutes);
    let pattern = WeeklyPattern {
        days: Weekdays::ALL,
        opening: local_time(shift.from_minute),
        closing: local_time(shift.until_minute),
        step_seconds: length_seconds + 60 * u32::from(shift.buffer_minutes),
        length_seconds,
        capacity: shift.capacity,
    };
    match midnight {
        Some(midnight) => Ok(vec![pattern.one_day_agenda(midnight)?]),
        None => pattern.agendas(zone, LocalDate::from_day(day), 1),
    }
}

/// Returns whether a shift starts on `day`.
fn starts_on(shift: &Shift, day: Day) -> bool {
    if !(shift.first..=shift.last).contains(&day) {
        return false;
    }
    let date = LocalDate::from_day(day);
    let weeks = || {
        let (_, month, of_month) = date.year_month_day();
        let is_last = date.plus_days(7).is_none_or(|next| next.year_month_day().1 != month);
        1 << ((of_month - 1) / 7) | if is_last { LAST_WEEK_OF_MONTH_BIT } else { 0 }
    };
    shift.weekdays & 1 << date.weekday() as u8 != 0
        && ((day.0 - shift.first.0) / 7).is_multiple_of(shift.every_weeks.max(1).into())
        && (shift.month_weeks == 0 || shift.month_weeks & weeks() != 0)
        && (shift.on_holidays || official_holiday_on(date).is_none())
}

/// Returns whether an extra session has at least one slot left after closures and absences.
///
/// # Errors
/// Same as [`SlotLayout::new`].
pub fn has_slots(extra: Shift, closures: &[Closure], zone: Zone) -> Result<bool, PatternError> {
    let alone =
        Schedule { extras: vec![extra], closures: closures.to_vec(), ..Schedule::default() };
    let last = extra.last.min(Day(extra.first.0.saturating_add(PATTERN_DAYS_MAX)));
    let span =
        [moment_at_minute(zone, extra.first, 0)?, moment_at_minute(zone, last, 2 * DAY_MINUTES)?];
    Ok(!slot_rows(&alone, zone.into(), ShiftGroup::All, &[], span)?.is_empty())
}

/// Returns two shifts that overlap within the next two years, and the first day on which they do.
/// The shifts of different practitioners may overlap.
#[must_use]
pub fn find_practitioner_overlap(shifts: &[Shift], today: Day) -> Option<([usize; 2], LocalDate)> {
    let practitioners: BTreeSet<_> = shifts.iter().map(|shift| shift.practitioner).collect();
    practitioners.into_iter().find_map(|own| {
        let conflicts = |shift: &Shift| shift.practitioner.is_none_or(|other| Some(other) == own);
        let indices: Vec<_> = (0..shifts.len()).filter(|at| conflicts(&shifts[*at])).collect();
        let some: Vec<_> = indices.iter().map(|at| shifts[*at]).collect();
        find_overlap(&some, today).map(|(pair, date)| (pair.map(|at| indices[at]), date))
    })
}

/// Returns the indices of two shifts that overlap within the next two years, and the first day on
/// which they do.
#[must_use]
pub(crate) fn find_overlap(shifts: &[Shift], today: Day) -> Option<([usize; 2], LocalDate)> {
    let mut sessions = Vec::new();
    for day in (today.0..today.0.saturating_add(PATTERN_DAYS_MAX)).map(Day) {
        let minute = |minute| u32::from(day.0) * u32::from(DAY_MINUTES) + u32::from(minute);
        for (index, shift) in shifts.iter().enumerate().filter(|(_, shift)| starts_on(shift, day)) {
            let until = end_minute(shift.from_minute, shift.until_minute);
            sessions.push((minute(shift.from_minute), minute(until), index, day));
        }
    }
    sessions.sort_unstable();
    let pair = sessions.windows(2).find(|pair| pair[1].0 < pair[0].1)?;
    Some(([pair[0].2, pair[1].2], LocalDate::from_day(pair[1].3)))
}

fn local_time(minute: u16) -> LocalTime {
    LocalTime::from_second_of_day(60 * u32::from(minute))
}

/// Returns the timestamp at which the local clock shows `minute` minutes after the start of `day`.
/// A value of 1,440 or more falls on a later day.
///
/// # Errors
/// Fails if it is outside the supported years.
pub fn moment_at_minute(zone: Zone, day: Day, minute: u16) -> Result<Moment, PatternError> {
    let date = LocalDate::from_day(Day(day.0.saturating_add(minute / DAY_MINUTES)));
    zone.to_moment_lenient(date, local_time(minute)).map_err(|_| PatternError::OutOfRange)
}

#[cfg(test)]
mod tests;
