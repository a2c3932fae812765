//! Conversion of a clinic's schedule to and from messages.

use crate::convert::{booking, request};
use crate::input::{FieldError, Problem};
use crate::{time, v1};
use i18n::{Message, t};
use ledger::limits::{
    CONTACT_BYTES_MAX, HOLIDAYS_MAX, OVERBOOKING_PERCENT_MAX, SHIFTS_MAX, SLOT_CAPACITY_MAX,
};
use ledger::model::{
    Added, Closure, Contact, Day, Holiday, Holidays, Quotas, Schedule, Shift, Text,
};

/// Default booking horizon, in days.
const HORIZON_DAYS_DEFAULT: u16 = 90;
/// Maximum booking horizon, in days; enough for a yearly check-up.
pub const HORIZON_DAYS_MAX: u16 = 366;
/// Default minute of the day at which the next day opens for booking. It is in the morning so that
/// patients need not stay up until midnight.
const RELEASE_MINUTE_DEFAULT: u16 = 7 * 60;
const DAY_MINUTES: u16 = 24 * 60;
/// Maximum weeks between two sessions or visits.
pub const YEAR_WEEKS: u16 = 52;
/// The placeholder in a video link for an appointment's room.
pub const ROOM: &str = "{room}";

/// Returns the schedule that results from applying a publish request to the existing one.
///
/// # Errors
/// Fails if a field is missing or out of range.
pub fn published(
    given: &v1::PublishScheduleRequest,
    known: Option<Schedule>,
) -> Result<Schedule, FieldError> {
    booking::count("shifts", given.shifts.len(), SHIFTS_MAX)?;
    let mut schedule = known.unwrap_or_else(|| Schedule {
        horizon_days: HORIZON_DAYS_DEFAULT,
        release_minute: RELEASE_MINUTE_DEFAULT,
        ..Schedule::default()
    });
    let read = |(index, given)| shift(given).map_err(|error| error.item("shifts", index));
    schedule.shifts = given.shifts.iter().enumerate().map(read).collect::<Result<_, _>>()?;
    if let Some(days) = given.horizon_days {
        schedule.horizon_days = within("horizon_days", days, 1, HORIZON_DAYS_MAX)?;
    }
    if let Some(minute) = given.release_minute {
        schedule.release_minute = within("release_minute", minute, 0, DAY_MINUTES - 1)?;
    }
    if let Some(percent) = given.overbooking_max_percent {
        let most = within("overbooking_max_percent", percent, 0, OVERBOOKING_PERCENT_MAX.into())?;
        schedule.overbooking.0 = (most > 0).then_some(most as u8);
    }
    schedule.contact.0 = contact(given, schedule.contact.0.take())?;
    Ok(schedule)
}

fn contact(
    given: &v1::PublishScheduleRequest,
    known: Option<Contact>,
) -> Result<Option<Contact>, FieldError> {
    // The lower half of a UUIDv7 is random, and stable across retries. A preview needs no salt.
    let salt = request::uuid("request_id", &given.request_id).unwrap_or_default() as u64;
    let mut contact = known.unwrap_or(Contact { salt, ..Contact::default() });
    if let Some(link) = &given.video_link {
        let parts = link.strip_prefix("https://").and_then(|rest| rest.split_once('/'));
        let fits = parts.is_some_and(|(host, path)| !host.is_empty() && path.contains(ROOM))
            && link.bytes().all(|byte| byte.is_ascii_graphic());
        let texts = t!("field-written-https-video");
        contact.link = text("video_link", link, fits, texts)?;
    }
    if let Some(number) = &given.telephone {
        let fits = (10..=15).contains(&number.bytes().filter(u8::is_ascii_digit).count())
            && number.chars().all(|one| one.is_ascii_digit() || "+ -()".contains(one));
        let texts = t!("field-must-10-15-digits");
        contact.telephone = text("telephone", number, fits, texts)?;
    }
    Ok(Some(contact).filter(|one| !one.link.is_empty() || !one.telephone.is_empty()))
}

fn text(
    field: &str,
    given: &str,
    fits: bool,
    texts: Message,
) -> Result<Text<CONTACT_BYTES_MAX>, FieldError> {
    if !fits && !given.is_empty() {
        return Err(FieldError::new(field, Problem::Unfit(texts.into())));
    }
    Text::new(given).map_err(|error| FieldError::new(field, Problem::Text(error)))
}

/// Parses the quotas of a shift that has `slots` slots.
fn quotas(given: v1::Quotas, slots: u16) -> Result<Added<Quotas>, FieldError> {
    let all = [given.walk_in, given.desk, given.app, given.first_visit, given.follow_up];
    let sum: u64 = all.into_iter().map(u64::from).sum();
    if sum > slots.into() {
        let texts = t!("field-add-up-slots-shift", sum, slots);
        return Err(FieldError::new("quotas", Problem::Unfit(texts)));
    }
    let [walk_in, desk, app, first_visit, follow_up] = all.map(|count| count as u16);
    Ok(Added((sum > 0).then_some(Quotas { walk_in, desk, app, first_visit, follow_up })))
}

/// Parses a recurring shift.
///
/// # Errors
/// Fails if a field is missing or out of range.
pub fn shift(given: &v1::Shift) -> Result<Shift, FieldError> {
    if given.weekdays.is_empty() {
        return Err(FieldError::new("weekdays", Problem::Missing));
    }
    if given.every_weeks > 1 && given.first_date.is_empty() {
        return Err(FieldError::new("first_date", Problem::Missing));
    }
    let Closure { first, last, from_minute, until_minute, practitioner } = span(given)?;
    let open = (until_minute + DAY_MINUTES - from_minute - 1) % DAY_MINUTES + 1;
    let slot_minutes = within("slot_minutes", given.slot_minutes, 1, open)?;
    let buffer_minutes =
        within("buffer_minutes", given.buffer_minutes, 0, DAY_MINUTES - slot_minutes)?;
    let slots = (open + buffer_minutes) / (slot_minutes + buffer_minutes);
    Ok(Shift {
        weekdays: bits("weekdays", &given.weekdays, 7)?,
        from_minute,
        until_minute,
        slot_minutes,
        buffer_minutes,
        capacity: within("capacity", given.capacity.max(1), 1, SLOT_CAPACITY_MAX.into())? as u8,
        every_weeks: within("every_weeks", given.every_weeks.max(1), 1, YEAR_WEEKS)? as u8,
        month_weeks: bits("month_weeks", &given.month_weeks, 5)?,
        first,
        last,
        on_holidays: given.on_holidays,
        quotas: quotas(given.quotas.unwrap_or_default(), slots)?,
        practitioner,
    })
}

/// Parses a schedule exception into its dates and times and, unless it is a closure, its extra
/// session.
///
/// # Errors
/// Fails if a field is missing or out of range, or the dates are in the past.
pub fn exception(
    given: &v1::ScheduleException,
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
    } = given.clone();
    if first_date.is_empty() {
        return Err(FieldError::new("first_date", Problem::Missing));
    }
    let (ends, last_date) = if last_date.is_empty() {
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
    let when = span(&session)?;
    not_before(ends, when.last, today)?;
    Ok((when, (slot_minutes > 0 || capacity > 0).then(|| shift(&session)).transpose()?))
}

fn span(given: &v1::Shift) -> Result<Closure, FieldError> {
    let first = match given.first_date.as_str() {
        "" => Day(0),
        date => time::day("first_date", date)?,
    };
    let last = time::day("last_date", &given.last_date)?;
    not_before("last_date", last, first)?;
    let from_minute = within("from_minute", given.from_minute, 0, DAY_MINUTES - 1)?;
    let until_minute = within("until_minute", given.until_minute, 0, DAY_MINUTES)? % DAY_MINUTES;
    let practitioner = Added(Some(given.practitioner).filter(|number| *number > 0));
    Ok(Closure { first, last, from_minute, until_minute, practitioner })
}

fn not_before(field: &str, given: Day, least: Day) -> Result<(), FieldError> {
    if given >= least {
        return Ok(());
    }
    let [given, least] = [given, least].map(time::day_text);
    let texts = t!("field-give-later-day", given, least);
    Err(FieldError::new(field, Problem::Unfit(texts)))
}

/// Parses an institution's public holidays and sorts them by date.
///
/// # Errors
/// Fails if there are too many, or one lacks its date, name or source.
pub fn holidays(given: &v1::Holidays) -> Result<Holidays, FieldError> {
    if given.days.len() > HOLIDAYS_MAX {
        let problem = Problem::Count { given: given.days.len(), max: HOLIDAYS_MAX };
        return Err(FieldError::new("days", problem));
    }
    let read = |(index, given)| holiday(given).map_err(|error| error.item("days", index));
    let mut days = given.days.iter().enumerate().map(read).collect::<Result<Vec<_>, _>>()?;
    days.sort_by_key(|one| one.day);
    Ok(Holidays { days })
}

/// Parses a public holiday.
///
/// # Errors
/// Fails if its date, name or source is missing or invalid.
pub fn holiday(given: &v1::Holiday) -> Result<Holiday, FieldError> {
    let said = |field, text: &'_ str| match text {
        "" => Err(FieldError::new(field, Problem::Missing)),
        text => Text::new(text).map_err(|error| FieldError::new(field, Problem::Text(error))),
    };
    Ok(Holiday {
        day: said("date", &given.date).and_then(|date| time::day("date", &date))?,
        name: said("display_name", &given.display_name)?,
        source: said("source", &given.source)?,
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

/// Converts a number to `u16`, checking that it is in `min..=max`.
///
/// # Errors
/// Fails if it is out of range.
pub fn within(field: &str, given: impl Into<i64>, min: u16, max: u16) -> Result<u16, FieldError> {
    let given = given.into();
    let problem = Problem::Range { given, min: min.into(), max: max.into() };
    let fits = u16::try_from(given).ok().filter(|number| (min..=max).contains(number));
    fits.ok_or_else(|| FieldError::new(field, problem))
}

/// Converts one-based numbers to a bit set.
///
/// # Errors
/// Fails if a number exceeds `max`, which must be at most 8.
pub fn bits(field: &str, given: &[impl Into<i64> + Copy], max: u16) -> Result<u8, FieldError> {
    given.iter().try_fold(0, |bits, number| Ok(bits | 1 << (within(field, *number, 1, max)? - 1)))
}

fn numbers<T: From<u8>>(bits: u8) -> Vec<T> {
    (0..7_u8).filter(|bit| bits & 1 << bit != 0).map(|bit| T::from(bit + 1)).collect()
}

/// Returns the dates and times of an extra session.
#[must_use]
pub const fn when(extra: &Shift) -> Closure {
    let Shift { first, last, from_minute, until_minute, practitioner, .. } = *extra;
    Closure { first, last, from_minute, until_minute, practitioner }
}

/// Converts a schedule to a message, leaving the fields that need a calendar unset.
#[must_use]
pub fn message(schedule: &Schedule) -> v1::Schedule {
    let exception = |when: Closure, slot_minutes: u16, capacity: u8| v1::ScheduleException {
        first_date: time::day_text(when.first),
        last_date: time::day_text(when.last),
        from_minute: when.from_minute.into(),
        until_minute: when.until_minute.into(),
        slot_minutes: slot_minutes.into(),
        capacity: capacity.into(),
        practitioner: when.practitioner.0.unwrap_or(0),
    };
    let closures = schedule.closures.iter().map(|closure| exception(*closure, 0, 0));
    let extras =
        schedule.extras.iter().map(|one| exception(when(one), one.slot_minutes, one.capacity));
    v1::Schedule {
        shifts: schedule.shifts.iter().map(shift_message).collect(),
        exceptions: closures.chain(extras).collect(),
        horizon_days: schedule.horizon_days.into(),
        release_minute: schedule.release_minute.into(),
        overbooking_max_percent: schedule.overbooking.0.unwrap_or(0).into(),
        has_video_link: schedule.contact.0.as_ref().is_some_and(|one| !one.link.is_empty()),
        has_telephone: schedule.contact.0.as_ref().is_some_and(|one| !one.telephone.is_empty()),
        ..Default::default()
    }
}

fn shift_message(shift: &Shift) -> v1::Shift {
    v1::Shift {
        weekdays: numbers(shift.weekdays),
        from_minute: shift.from_minute.into(),
        until_minute: shift.until_minute.into(),
        slot_minutes: shift.slot_minutes.into(),
        buffer_minutes: shift.buffer_minutes.into(),
        capacity: shift.capacity.into(),
        every_weeks: shift.every_weeks.into(),
        month_weeks: numbers(shift.month_weeks),
        first_date: if shift.first == Day(0) { String::new() } else { time::day_text(shift.first) },
        last_date: time::day_text(shift.last),
        on_holidays: shift.on_holidays,
        practitioner: shift.practitioner.0.unwrap_or(0),
        quotas: shift.quotas.0.map(|kept| v1::Quotas {
            walk_in: kept.walk_in.into(),
            desk: kept.desk.into(),
            app: kept.app.into(),
            first_visit: kept.first_visit.into(),
            follow_up: kept.follow_up.into(),
        }),
    }
}
