//! Conversion of a clinic's schedule to and from messages.

use crate::convert::request;
use crate::input::{FieldError, Problem};
use crate::validate::{check_count, check_max_count, check_range};
use crate::{time, v1};
use i18n::{Message, t};
use ledger::limits::{
    ABSENCES_PER_IMPORT_MAX, CONTACT_BYTES_MAX, HOLIDAYS_MAX, OVERBOOKING_PERCENT_MAX, SHIFTS_MAX,
    SLOT_CAPACITY_MAX,
};
use ledger::model::{
    Closure, Contact, Day, Holiday, Holidays, Quotas, Schedule, Shift, Text, WaitingHours,
};

/// Default booking horizon, in days.
const HORIZON_DAYS_DEFAULT: u16 = 90;
/// Maximum booking horizon, in days; enough for a yearly check-up.
pub const HORIZON_DAYS_MAX: u16 = 366;
/// The default time, in minutes after midnight, at which one more day of slots becomes bookable. It
/// is in the morning so that patients need not stay up until midnight.
const RELEASE_MINUTE_DEFAULT: u16 = 7 * 60;
const DAY_MINUTES: u16 = 24 * 60;
/// Maximum weeks between two sessions or visits.
pub const YEAR_WEEKS: u16 = 52;
/// The placeholder in a video link template that is replaced by each appointment's own video room
/// name.
pub const ROOM_PLACEHOLDER: &str = "{room}";

/// Returns the schedule that results from applying a publish request to the existing one.
///
/// # Errors
/// Fails if a field is missing or out of range.
pub fn updated_schedule(
    input: &v1::PublishScheduleRequest,
    existing: Option<Schedule>,
) -> Result<Schedule, FieldError> {
    check_count("shifts", input.shifts.len(), SHIFTS_MAX)?;
    let mut schedule = existing.unwrap_or_else(|| Schedule {
        horizon_days: HORIZON_DAYS_DEFAULT,
        release_minute: RELEASE_MINUTE_DEFAULT,
        ..Schedule::default()
    });
    let read = |(index, input)| shift(input).map_err(|error| error.within_item("shifts", index));
    schedule.shifts = input.shifts.iter().enumerate().map(read).collect::<Result<_, _>>()?;
    if let Some(days) = input.horizon_days {
        schedule.horizon_days = check_range("horizon_days", days, 1, HORIZON_DAYS_MAX)?;
    }
    if let Some(minute) = input.release_minute {
        schedule.release_minute = check_range("release_minute", minute, 0, DAY_MINUTES - 1)?;
    }
    if let Some(percent) = input.overbooking_max_percent {
        let max_percent =
            check_range("overbooking_max_percent", percent, 0, OVERBOOKING_PERCENT_MAX.into())?;
        schedule.overbooking = (max_percent > 0).then_some(max_percent as u8);
    }
    schedule.contact = parse_contact(input, schedule.contact.take())?;
    Ok(schedule)
}

fn parse_contact(
    input: &v1::PublishScheduleRequest,
    existing: Option<Contact>,
) -> Result<Option<Contact>, FieldError> {
    // Take the salt for video room names from the lower half of the request ID, which is random and
    // the same on every retry. A preview may have no request ID, and needs no salt.
    let salt = request::parse_uuid("request_id", &input.request_id).unwrap_or_default() as u64;
    let mut contact = existing.unwrap_or(Contact { salt, ..Contact::default() });
    if let Some(link) = &input.video_link {
        let parts = link.strip_prefix("https://").and_then(|rest| rest.split_once('/'));
        let is_valid = parts
            .is_some_and(|(host, path)| !host.is_empty() && path.contains(ROOM_PLACEHOLDER))
            && link.bytes().all(|byte| byte.is_ascii_graphic());
        let texts = t!("field-invalid-video-link");
        contact.link = parse_contact_text("video_link", link, is_valid, texts)?;
    }
    if let Some(number) = &input.telephone {
        let is_valid = (10..=15).contains(&number.bytes().filter(u8::is_ascii_digit).count())
            && number.chars().all(|item| item.is_ascii_digit() || "+ -()".contains(item));
        let texts = t!("field-invalid-telephone");
        contact.telephone = parse_contact_text("telephone", number, is_valid, texts)?;
    }
    Ok(Some(contact).filter(|item| !item.link.is_empty() || !item.telephone.is_empty()))
}

fn parse_contact_text(
    field: &str,
    input: &str,
    is_valid: bool,
    texts: Message,
) -> Result<Text<CONTACT_BYTES_MAX>, FieldError> {
    if !is_valid && !input.is_empty() {
        return Err(FieldError::inconsistent(field, texts));
    }
    Text::new(input).map_err(|error| FieldError::new(field, Problem::InvalidText(error)))
}

/// Parses how many of a shift's slots are reserved for each quota (walk-in, desk, app, first visit,
/// follow-up). The total may not exceed `slots`, the number of slots in the shift.
fn parse_quotas(input: v1::Quotas, slots: u16) -> Result<Option<Quotas>, FieldError> {
    let counts = [input.walk_in, input.desk, input.app, input.first_visit, input.follow_up];
    let sum: u64 = counts.into_iter().map(u64::from).sum();
    if sum > slots.into() {
        let texts = t!("field-quotas-exceed-slots", sum, slots);
        return Err(FieldError::inconsistent("quotas", texts));
    }
    let [walk_in, desk, app, first_visit, follow_up] = counts.map(|count| count as u16);
    Ok((sum > 0).then_some(Quotas { walk_in, desk, app, first_visit, follow_up }))
}

/// Parses a recurring shift.
///
/// # Errors
/// Fails if a field is missing or out of range.
pub fn shift(input: &v1::Shift) -> Result<Shift, FieldError> {
    if input.weekdays.is_empty() {
        return Err(FieldError::new("weekdays", Problem::Missing));
    }
    if input.every_weeks > 1 && input.first_date.is_empty() {
        return Err(FieldError::new("first_date", Problem::Missing));
    }
    let Closure { first, last, from_minute, until_minute, practitioner } = parse_span(input)?;
    let open = (until_minute + DAY_MINUTES - from_minute - 1) % DAY_MINUTES + 1;
    let slot_minutes = check_range("slot_minutes", input.slot_minutes, 1, open)?;
    let buffer_minutes =
        check_range("buffer_minutes", input.buffer_minutes, 0, DAY_MINUTES - slot_minutes)?;
    let slots = (open + buffer_minutes) / (slot_minutes + buffer_minutes);
    Ok(Shift {
        weekdays: numbers_to_bits("weekdays", &input.weekdays, 7)?,
        from_minute,
        until_minute,
        slot_minutes,
        buffer_minutes,
        capacity: check_range("capacity", input.capacity.max(1), 1, SLOT_CAPACITY_MAX.into())?
            as u8,
        every_weeks: check_range("every_weeks", input.every_weeks.max(1), 1, YEAR_WEEKS)? as u8,
        month_weeks: numbers_to_bits("month_weeks", &input.month_weeks, 5)?,
        first,
        last,
        on_holidays: input.on_holidays,
        quotas: parse_quotas(input.quotas.unwrap_or_default(), slots)?,
        practitioner,
    })
}

/// Parses a schedule exception, which is either a closure or an extra session. Returns the dates
/// and times that it covers and, for an extra session, the shift to add.
///
/// # Errors
/// Fails if a field is missing or out of range, or the dates are in the past.
pub fn parse_exception(
    input: &v1::ScheduleException,
    today: Day,
) -> Result<(Closure, Option<Shift>), FieldError> {
    let v1::ScheduleException {
        first_date,
        last_date,
        from_minute,
        until_minute,
        slot_minutes,
        capacity,
        practitioner,
        imported: _,
    } = input.clone();
    if first_date.is_empty() {
        return Err(FieldError::new("first_date", Problem::Missing));
    }
    let (end_field, last_date) = if last_date.is_empty() {
        ("first_date", first_date.clone())
    } else {
        ("last_date", last_date)
    };
    let session = v1::Shift {
        weekdays: (1..=7).collect(),
        on_holidays: true,
        first_date,
        last_date,
        from_minute,
        until_minute,
        slot_minutes,
        capacity,
        practitioner,
        ..Default::default()
    };
    let period = parse_span(&session)?;
    check_not_before(end_field, period.last, today)?;
    Ok((period, (slot_minutes > 0 || capacity > 0).then(|| shift(&session)).transpose()?))
}

/// Parses the absences of an import, and sorts them.
///
/// # Errors
/// Fails if there are too many, or a field is missing or out of range.
pub fn parse_absences(input: &v1::ImportAbsencesRequest) -> Result<Vec<Closure>, FieldError> {
    if input.practitioner == 0 {
        return Err(FieldError::new("practitioner", Problem::Missing));
    }
    if input.undo && !input.absences.is_empty() {
        return Err(FieldError::new("absences", Problem::MutuallyExclusive { other: "undo" }));
    }
    check_max_count("absences", input.absences.len(), ABSENCES_PER_IMPORT_MAX)?;
    let read = |(index, absence)| {
        parse_absence(absence, input.practitioner)
            .map_err(|error| error.within_item("absences", index))
    };
    let mut all = input.absences.iter().enumerate().map(read).collect::<Result<Vec<_>, _>>()?;
    all.sort_by_key(|one| (one.first, one.last, one.from_minute, one.until_minute));
    all.dedup();
    Ok(all)
}

fn parse_absence(input: &v1::Absence, practitioner: u32) -> Result<Closure, FieldError> {
    if input.first_date.is_empty() {
        return Err(FieldError::new("first_date", Problem::Missing));
    }
    let first = time::parse_day("first_date", &input.first_date)?;
    let last = match input.last_date.as_str() {
        "" => first,
        date => time::parse_day("last_date", date)?,
    };
    check_not_before("last_date", last, first)?;
    let from_minute = check_range("from_minute", input.from_minute, 0, DAY_MINUTES - 1)?;
    let earliest_end = if from_minute == 0 { 0 } else { from_minute + 1 };
    let until_minute = check_range("until_minute", input.until_minute, earliest_end, DAY_MINUTES)?;
    let practitioner = Some(practitioner);
    Ok(Closure { first, last, from_minute, until_minute, practitioner })
}

fn parse_span(input: &v1::Shift) -> Result<Closure, FieldError> {
    let first = match input.first_date.as_str() {
        "" => Day(0),
        date => time::parse_day("first_date", date)?,
    };
    let last = time::parse_day("last_date", &input.last_date)?;
    check_not_before("last_date", last, first)?;
    let from_minute = check_range("from_minute", input.from_minute, 0, DAY_MINUTES - 1)?;
    let until_minute =
        check_range("until_minute", input.until_minute, 0, DAY_MINUTES)? % DAY_MINUTES;
    let practitioner = Some(input.practitioner).filter(|number| *number > 0);
    Ok(Closure { first, last, from_minute, until_minute, practitioner })
}

fn check_not_before(field: &str, given: Day, least: Day) -> Result<(), FieldError> {
    if given >= least {
        return Ok(());
    }
    let given = time::day_text(given);
    let least = time::day_text(least);
    Err(FieldError::inconsistent(field, t!("field-date-too-early", given, least)))
}

/// Parses an institution's public holidays and sorts them by date.
///
/// # Errors
/// Fails if there are too many, or one lacks its date, name or source.
pub fn parse_holidays(input: &v1::Holidays) -> Result<Holidays, FieldError> {
    check_max_count("days", input.days.len(), HOLIDAYS_MAX)?;
    let read = |(index, input)| holiday(input).map_err(|error| error.within_item("days", index));
    let mut days = input.days.iter().enumerate().map(read).collect::<Result<Vec<_>, _>>()?;
    days.sort_by_key(|item| item.day);
    Ok(Holidays { days })
}

/// Parses a public holiday.
///
/// # Errors
/// Fails if its date, name or source is missing or invalid.
pub fn holiday(input: &v1::Holiday) -> Result<Holiday, FieldError> {
    let required_text = |field, text: &'_ str| match text {
        "" => Err(FieldError::new(field, Problem::Missing)),
        text => {
            Text::new(text).map_err(|error| FieldError::new(field, Problem::InvalidText(error)))
        }
    };
    Ok(Holiday {
        day: required_text("date", &input.date).and_then(|date| time::parse_day("date", &date))?,
        name: required_text("display_name", &input.display_name)?,
        source: required_text("source", &input.source)?,
    })
}

/// Converts a public holiday to a message.
#[must_use]
pub fn holiday_message(holiday: &Holiday) -> v1::Holiday {
    v1::Holiday {
        date: time::day_text(holiday.day),
        display_name: holiday.name.to_string(),
        source: holiday.source.to_string(),
    }
}

/// Converts numbers from 1 to `max` to a bit set, in which number 1 is the lowest bit.
///
/// # Errors
/// Fails if a number exceeds `max`, which must be at most 8.
pub fn numbers_to_bits(
    field: &str,
    input: &[impl Into<i64> + Copy],
    max: u16,
) -> Result<u8, FieldError> {
    input
        .iter()
        .try_fold(0, |bits, number| Ok(bits | 1 << (check_range(field, *number, 1, max)? - 1)))
}

/// Converts a waiting patient's days and hours to a message.
#[must_use]
pub fn hours_message(hours: &WaitingHours) -> v1::Hours {
    v1::Hours {
        weekdays: bits_to_numbers(hours.weekdays),
        from_minute: hours.from_minute.into(),
        until_minute: hours.until_minute.into(),
    }
}

fn bits_to_numbers<T: From<u8>>(bits: u8) -> Vec<T> {
    (0..7_u8).filter(|bit| bits & 1 << bit != 0).map(|bit| T::from(bit + 1)).collect()
}

/// Returns the dates and times of an extra session. The `Closure` type serves here only as a span
/// of time.
#[must_use]
pub const fn time_span(extra: &Shift) -> Closure {
    let Shift { first, last, from_minute, until_minute, practitioner, .. } = *extra;
    Closure { first, last, from_minute, until_minute, practitioner }
}

/// Converts a schedule to a message. Fields that depend on the time zone or on holidays are left
/// unset.
#[must_use]
pub fn message(schedule: &Schedule) -> v1::Schedule {
    let imports = schedule.absence_imports().iter();
    let imported = imports.clone().flat_map(|import| &import.absences).map(|absence| {
        v1::ScheduleException { imported: true, ..exception_message(*absence, 0, 0) }
    });
    let closures = schedule.closures.iter().map(|closure| exception_message(*closure, 0, 0));
    let extras = schedule
        .extras
        .iter()
        .map(|item| exception_message(time_span(item), item.slot_minutes, item.capacity));
    v1::Schedule {
        shifts: schedule.shifts.iter().map(shift_message).collect(),
        exceptions: closures.chain(extras).chain(imported).collect(),
        undoable_imports: imports.filter(|one| one.can_undo).map(|one| one.practitioner).collect(),
        horizon_days: schedule.horizon_days.into(),
        release_minute: schedule.release_minute.into(),
        overbooking_max_percent: schedule.overbooking.unwrap_or(0).into(),
        has_video_link: schedule.contact.as_ref().is_some_and(|item| !item.link.is_empty()),
        has_telephone: schedule.contact.as_ref().is_some_and(|item| !item.telephone.is_empty()),
        ..Default::default()
    }
}

pub(crate) fn exception_message(
    period: Closure,
    slot_minutes: u16,
    capacity: u8,
) -> v1::ScheduleException {
    v1::ScheduleException {
        first_date: time::day_text(period.first),
        last_date: time::day_text(period.last),
        from_minute: period.from_minute.into(),
        until_minute: period.until_minute.into(),
        slot_minutes: slot_minutes.into(),
        capacity: capacity.into(),
        practitioner: period.practitioner.unwrap_or(0),
        imported: false,
    }
}

pub(crate) fn shift_message(shift: &Shift) -> v1::Shift {
    v1::Shift {
        weekdays: bits_to_numbers(shift.weekdays),
        from_minute: shift.from_minute.into(),
        until_minute: shift.until_minute.into(),
        slot_minutes: shift.slot_minutes.into(),
        buffer_minutes: shift.buffer_minutes.into(),
        capacity: shift.capacity.into(),
        every_weeks: shift.every_weeks.into(),
        month_weeks: bits_to_numbers(shift.month_weeks),
        first_date: if shift.first == Day(0) { String::new() } else { time::day_text(shift.first) },
        last_date: time::day_text(shift.last),
        on_holidays: shift.on_holidays,
        practitioner: shift.practitioner.unwrap_or(0),
        quotas: shift.quotas.map(|reserved| v1::Quotas {
            walk_in: reserved.walk_in.into(),
            desk: reserved.desk.into(),
            app: reserved.app.into(),
            first_visit: reserved.first_visit.into(),
            follow_up: reserved.follow_up.into(),
        }),
    }
}
