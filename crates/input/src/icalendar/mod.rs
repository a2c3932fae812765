//! Reads a practitioner's absences from an iCalendar file (RFC 5545).
//!
//! Invariants: the result holds only dates and times, and no result, warning or error contains an
//! event's title or description. The work for one file is bounded.

mod error;
mod limits;
mod occurrences;
mod series;
mod syntax;
mod time;
mod zones;

#[cfg(test)]
mod tests;

pub use error::CalendarError;
pub use limits::CALENDAR_BYTES_MAX;

use crate::table::Warnings;
use api::Order as _;
use api::v1;
use calendar::{DAY_MINUTES, LocalDate, Zone};
use i18n::t;
use ledger::limits::ABSENCES_PER_IMPORT_MAX;
use ledger::model::{Day, Moment};
use occurrences::{Expander, Occurrence};
use std::collections::BTreeMap;

/// The facility's time zone, and the days to import.
#[derive(Clone, Copy, Debug)]
pub struct Window {
    /// The zone of the absences, and of the file's times that name no zone.
    pub zone: Zone,
    /// The current date in that zone. Absences that ended before yesterday are dropped; yesterday's
    /// may still affect a night shift.
    pub today: LocalDate,
    /// The last day to import. If `None`, a recurrence rule without an end is rejected.
    pub until: Option<LocalDate>,
}

/// The same hours on consecutive days. The fields are in the order in which spans are merged.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Span {
    /// The start and end, as in [`v1::Absence`].
    minutes: [u16; 2],
    first: Day,
    last: Day,
    /// The line on which the event starts.
    line: u64,
}

/// Returns the times at which a calendar's owner is busy, in the facility's local time and in
/// chronological order. Cancelled events, and events that are marked as free, are skipped.
///
/// # Errors
/// Fails if the file is not a complete calendar, an upcoming event is invalid, or a limit is
/// exceeded.
pub fn read_absences(
    bytes: &[u8],
    window: Window,
    warnings: &mut Warnings,
) -> Result<Vec<v1::Absence>, CalendarError> {
    if bytes.len() > CALENDAR_BYTES_MAX {
        return Err(CalendarError::too_large());
    } else if bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(&[0x1f, 0x8b]) {
        return Err(CalendarError(t!("icalendar-compressed").into()));
    } else if let Some(until) = window.until.filter(|until| *until < window.today) {
        return Err(CalendarError(t!("icalendar-until-is-past", until)));
    }
    let file = syntax::parse(&characters::decode(bytes))?;
    let since = Day(window.today.day_number().0.saturating_sub(1));
    let until = window.until.map(LocalDate::day_number);
    let mut expander = Expander::new(&file, window.zone, since, until, warnings);
    let occurrences = series::busy_occurrences(&mut expander, &file.events)?;
    // `Day::MAX` means "no end" in messages, so the last date is the day before.
    let until = until.unwrap_or(Day::MAX).min(Day(Day::MAX.0 - 1));
    let spans = occurrences
        .iter()
        .flat_map(|occurrence| local_spans(occurrence, window.zone))
        .map(|span| Span { first: span.first.max(since), last: span.last.min(until), ..span })
        .filter(|span| span.first <= span.last);
    let mut spans = merge(spans.collect());
    check_count(&spans)?;
    if spans.is_empty() {
        warnings.add(t!("icalendar-no-absences"));
    }
    spans.order_by_key(|span| (span.first, span.minutes));
    let absence = |span: &Span| v1::Absence {
        first_date: api::time::day_text(span.first),
        last_date: api::time::day_text(span.last),
        from_minute: span.minutes[0].into(),
        until_minute: span.minutes[1].into(),
    };
    Ok(spans.iter().map(absence).collect())
}

/// Splits an occurrence at the midnights of `zone`, and rounds it outwards to whole minutes.
fn local_spans(&Occurrence { line, start, length }: &Occurrence<'_>, zone: Zone) -> Vec<Span> {
    let span = |first, last, minutes| Span { minutes, first: Day(first), last: Day(last), line };
    if start.is_date {
        let last = start
            .date
            .plus_days(length.whole_days().max(1) - 1)
            .map_or(Day::MAX, LocalDate::day_number);
        return vec![span(start.date.day_number().0, last.0, [0, 0])];
    }
    let local = |moment| {
        let local = zone.to_local(moment);
        (local.date.day_number().0, (local.time.second_of_day() / 60) as u16)
    };
    let last_second = Moment::from_seconds(length.end(start).seconds().saturating_sub(1));
    let (first, from) = local(start.moment());
    let (last, final_minute) = local(last_second);
    if last <= first {
        // The end precedes the start if clocks go back in between.
        return vec![span(first, first, [from.min(final_minute), from.max(final_minute) + 1])];
    }
    vec![
        span(first, first, [from, DAY_MINUTES]),
        span(first + 1, last - 1, [0, DAY_MINUTES]),
        span(last, last, [0, final_minute + 1]),
    ]
}

/// Joins the spans that have the same hours on overlapping or consecutive days.
fn merge(mut spans: Vec<Span>) -> Vec<Span> {
    spans.sort_unstable();
    spans.dedup_by(|next, span| {
        let continues = next.minutes == span.minutes && next.first.0 <= span.last.0 + 1;
        if continues {
            span.last = span.last.max(next.last);
        }
        continues
    });
    spans
}

/// Rejects too many absences, naming the event that has the most.
fn check_count(spans: &[Span]) -> Result<(), CalendarError> {
    let count = spans.len();
    let max = ABSENCES_PER_IMPORT_MAX;
    let mut by_line = BTreeMap::<u64, usize>::new();
    spans.iter().for_each(|span| *by_line.entry(span.line).or_default() += 1);
    match by_line.into_iter().max_by_key(|(_, own)| *own) {
        Some((line, own)) if count > max => {
            Err(CalendarError::at(line, t!("icalendar-too-many-absences", count, own, max)))
        }
        _ => Ok(()),
    }
}
