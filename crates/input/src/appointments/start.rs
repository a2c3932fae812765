//! Reads when an appointment starts, from one cell or two.

use super::columns::{Column, Row};
use crate::table::Warnings;
use crate::values::ValueError;
use crate::values::date::{DateOrder, interpretations, split_time};
use crate::values::shift_hours::{ParsedTime, parse_range, parse_time};
use crate::values::time::TimeInput;
use calendar::{LocalDate, LocalTime, Zone};
use i18n::{Texts, t};
use ledger::model::Moment;

/// Returns the day-first and month-first readings of a date that a time may follow.
pub(super) fn date_readings(text: &str) -> [Option<LocalDate>; 2] {
    interpretations(split_time(text).0)
}

pub(super) fn parse(
    row: &Row<'_>,
    order: DateOrder,
    zone: Zone,
    warnings: &mut Warnings,
) -> Result<Moment, Texts<String>> {
    let (date, appended) = split_time(row.get(Column::Date));
    let date = parse_date(date, order, warnings).map_err(|it| row.error(Column::Date, &it))?;

    // Exports append midnight to a plain date.
    let appended = parse_time(appended.trim_start_matches([' ', 'T']))
        .ok()
        .filter(|time| time.daytime_minute() != 0);
    let time = match (row.get(Column::Time), appended) {
        ("", Some(time)) => time,
        (text, _) => parse_clock(text).map_err(|it| row.error(Column::Time, &it))?,
    };
    let minute = time.daytime_minute();
    if appended.is_some_and(|other| other.daytime_minute() != minute) {
        return Err(t!("import-visit-two-times").into());
    }
    if time.is_likely_afternoon() {
        warnings.add(t!("import-visit-afternoon-assumed"));
    }

    let time = LocalTime::new(minute / 60, minute % 60, 0).expect("a parsed time is within a day");
    TimeInput::Local(date, time).resolve_in(zone).map_err(|it| row.error(Column::Time, &it))
}

/// Parses a date. A sheet of one week may not show its order, so the Mexican one is the default.
fn parse_date(
    text: &str,
    order: DateOrder,
    warnings: &mut Warnings,
) -> Result<LocalDate, ValueError> {
    match interpretations(text) {
        [Some(day_first), Some(other)] if day_first != other && order.is_unknown() => {
            warnings.add(t!("import-visit-day-first-assumed"));
            Ok(day_first)
        }
        [None, Some(month_first)] => {
            warnings.add(t!("import-visit-month-first"));
            Ok(month_first)
        }
        _ => order.parse_date(text),
    }
}

/// Parses a time, or the start of a range such as `9:00-9:20`.
fn parse_clock(text: &str) -> Result<ParsedTime, ValueError> {
    parse_time(text).or_else(|error| parse_range(text).map(|[from, _]| from).map_err(|_| error))
}
