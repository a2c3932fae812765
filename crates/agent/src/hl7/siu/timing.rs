//! Reads when an appointment takes place, from its TQ1 segments or from SCH-9 to SCH-11.

use super::duration;
use super::pattern::Pattern;
use crate::event::{DAY, Micros, SECOND, code};
use crate::hl7::fault::{Code, Fault};
use crate::hl7::reader::{Reader, fault, path};
use crate::hl7::time::Timestamp;
use crate::limits::{APPOINTMENT_SECONDS_MAX, OCCURRENCES_MAX, REPETITIONS_MAX, SERIES_DAYS_MAX};
use crate::site::Field;
use api::Order as _;
use calendar::LocalTime;
use hl7kit::Path;
use i18n::t;
use std::collections::BTreeSet;

/// A value's position in TQ1, and in the field that TQ1 replaced in version 2.5.
type Positions = [&'static str; 2];

const QUANTITY: Positions = ["TQ1-2", "SCH-11.1"];
const PATTERN: Positions = ["TQ1-3", "SCH-11.2"];
const TIMES: Positions = ["TQ1-4", "SCH-11.2.2"];
const TOTAL_DURATION: Positions = ["TQ1-6", "SCH-11.3"];
const CONDITION: Positions = ["TQ1-10", "SCH-11.7"];
const OCCURRENCE_DURATION: Positions = ["TQ1-13", "SCH-11.11"];
const OCCURRENCES: Positions = ["TQ1-14", "SCH-11.12"];

/// The time of one occurrence.
#[derive(Clone, Copy, Debug)]
pub struct Span {
    /// `None` if the message states only a length.
    pub start: Option<Micros>,
    pub length: Option<Micros>,
    /// Whether the message gives the day, but not the time.
    pub is_date: bool,
}

/// Returns the occurrences that a message states, in order.
pub fn read(reader: &Reader<'_>) -> Result<Vec<Span>, Fault> {
    let segments = reader.count("TQ1", REPETITIONS_MAX)?;
    if segments <= 1 {
        reader.check_single(&path("SCH-11"))?;
    }
    let mut spans = Vec::new();
    for skip in 0..segments.max(1) {
        spans.extend(read_one(&Reader { skip, ..*reader })?);
    }
    if segments > 1 && spans.iter().any(|span| span.start.is_none()) {
        return Err(reader.missing(Field::Start));
    }
    if spans.len() > OCCURRENCES_MAX {
        return Err(bad_series(reader));
    }
    spans.order_by_key(|span| span.start);
    Ok(spans)
}

/// Reads a whole number. Zero counts as none.
pub fn count(reader: &Reader<'_>, path: &Path) -> Result<Option<u32>, Fault> {
    let text = reader.at(path)?;
    match text.trim_start_matches('X').parse() {
        Ok(0) => Ok(None),
        Ok(number) => Ok(Some(number)),
        Err(_) if text.is_empty() => Ok(None),
        Err(_) => Err(fault(path, Code::DataType, t!("agent-hl7-bad-number"))),
    }
}

pub fn bad_period(path: &Path) -> Fault {
    fault(path, Code::DataType, t!("agent-hl7-bad-period", days = APPOINTMENT_SECONDS_MAX / 86_400))
}

fn bad_series(reader: &Reader<'_>) -> Fault {
    let problem = t!("agent-hl7-bad-series", max = OCCURRENCES_MAX, days = SERIES_DAYS_MAX);
    fault(&position(reader, PATTERN), Code::DataType, problem)
}

/// Returns the older position if only that one has a value.
fn position(reader: &Reader<'_>, [newer, older]: Positions) -> Path {
    let is_empty = |position| reader.get(position).is_ok_and(|text| text.is_empty());
    path(if is_empty(newer) && !is_empty(older) { older } else { newer })
}

fn read_one(reader: &Reader<'_>) -> Result<Vec<Span>, Fault> {
    let start = reader.time(Field::Start)?;
    let end = reader.time(Field::End)?;
    let times = explicit_times(reader)?;
    let patterns = patterns(reader, times.len())?;
    let is_date = times.is_empty() && start.is_some_and(|start| start.is_date);
    let mut start = start.map(|start| start.start);
    let quantity = position(reader, QUANTITY);
    if (end.is_none() || !patterns.is_empty()) && count(reader, &quantity)? > Some(1) {
        return Err(fault(&quantity, Code::DataType, t!("agent-hl7-too-many", max = 1)));
    }
    if !patterns.is_empty() {
        let start = start.ok_or_else(|| reader.missing(Field::Start))?;
        let expand = |pattern: &Pattern| pattern.expand(start, &times, reader.site.zone);
        let starts = end_series(reader, patterns.iter().flat_map(expand).collect(), start, end)?;
        let length = occurrence_length(reader)?;
        return Ok(starts
            .into_iter()
            .map(|at| Span { start: Some(at), length, is_date })
            .collect());
    }
    if occurrences(reader)? > Some(1) || times.len() > 1 {
        return Err(bad_pattern(&position(reader, PATTERN)));
    }
    if !times.is_empty() {
        start = start
            .and_then(|at| Pattern::Days(1).expand(at, &times, reader.site.zone).first().copied());
    }
    let mut length = None;
    if start.is_none()
        || end.is_none_or(|end| (end.is_date && !is_date) || Some(end.as_end()) == start)
    {
        length = occurrence_length(reader)?;
        if length.is_none() {
            length = total_length(reader)?;
        }
    }
    if let (None, Some(end)) = (length, end) {
        let start = start.ok_or_else(|| reader.missing(Field::Start))?;
        length = match end.as_end().checked_sub(start) {
            Some(0) => None,
            Some(length) if length <= APPOINTMENT_SECONDS_MAX * SECOND => Some(length),
            _ => return Err(bad_period(reader.required(Field::End)?.0)),
        };
        // If the two disagree, the longer one leaves none of the appointment bookable.
        length = length.max(length_beside_end(reader)?);
    }
    Ok(vec![Span { start, length, is_date }])
}

/// Returns the length that a message states as well as its end. One that is unreadable or beyond
/// the limit is ignored, because senders often get the unit wrong.
fn length_beside_end(reader: &Reader<'_>) -> Result<Option<Micros>, Fault> {
    // TQ1 supersedes the timing fields of SCH.
    let lengths = if reader.required(Field::End)?.0.segment == "TQ1" {
        [OCCURRENCE_DURATION, TOTAL_DURATION]
            .map(|[newer, _]| duration::length(reader, &path(newer)))
    } else {
        [occurrence_length(reader), total_length(reader)]
    };
    Ok(lengths
        .into_iter()
        .flatten()
        .flatten()
        .find(|length| *length <= APPOINTMENT_SECONDS_MAX * SECOND))
}

/// Cuts a series off at the earliest of its end, its total duration and its number of occurrences.
fn end_series(
    reader: &Reader<'_>,
    starts: BTreeSet<Micros>,
    start: Micros,
    end: Option<Timestamp>,
) -> Result<Vec<Micros>, Fault> {
    let by_end = end.map(|end| if end.is_date { end.end } else { end.start + 1 });
    let by_duration = total_length(reader)?.map(|length| start + length);
    let until = by_end.into_iter().chain(by_duration).min().unwrap_or(Micros::MAX);
    let wanted = occurrences(reader)?.map(|count| count as usize);
    let kept: Vec<_> = starts.range(..until).copied().take(wanted.unwrap_or(usize::MAX)).collect();
    let is_counted = wanted == Some(kept.len());
    // If a series stops after one occurrence, its sender probably meant the end of that one.
    let has_ended = kept.len() > 1 && until <= start + u64::from(SERIES_DAYS_MAX) * DAY;
    if is_counted || has_ended { Ok(kept) } else { Err(bad_series(reader)) }
}

fn occurrence_length(reader: &Reader<'_>) -> Result<Option<Micros>, Fault> {
    if let Some(length) = duration::length(reader, &position(reader, OCCURRENCE_DURATION))? {
        return Ok(Some(length));
    }
    let whole = Reader { skip: 0, ..*reader };
    whole.first(Field::Duration)?.map_or(Ok(None), |(path, _)| duration::length(&whole, path))
}

fn total_length(reader: &Reader<'_>) -> Result<Option<Micros>, Fault> {
    let path = position(reader, TOTAL_DURATION);
    let text = reader.at(&path)?;
    if text.starts_with('X') || text == "INDEF" {
        Ok(None)
    } else {
        duration::length(reader, &path)
    }
}

/// Returns the number of occurrences, which a total duration such as `X3` can also state.
fn occurrences(reader: &Reader<'_>) -> Result<Option<u32>, Fault> {
    let total = position(reader, TOTAL_DURATION);
    let is_count = reader.at(&total)?.starts_with('X');
    count(reader, &if is_count { total } else { position(reader, OCCURRENCES) })
}

fn patterns(reader: &Reader<'_>, times: usize) -> Result<Vec<Pattern>, Fault> {
    // By the standard, a condition means that a person must decide when the service is given.
    let condition = position(reader, CONDITION);
    if !reader.at(&condition)?.is_empty() {
        return Err(bad_pattern(&condition));
    }
    if let Some(step) = duration::length(reader, &path("TQ1-5"))? {
        return Ok(vec![Pattern::every(step)]);
    }
    // These components define a pattern by its period or by an event, instead of by its code.
    for component in ["TQ1-3.4", "TQ1-3.5", "TQ1-3.8", "TQ1-3.11"] {
        if !reader.get(component)?.is_empty() {
            return Err(bad_pattern(&path(component)));
        }
    }
    let position = position(reader, PATTERN);
    let mut patterns = Vec::new();
    for path in reader.repetitions(&position)? {
        let text = code(&reader.at(&path)?);
        if !["", "ONCE", "C"].contains(&text.as_str()) {
            patterns.push(Pattern::parse(&text, times).ok_or_else(|| bad_pattern(&path))?);
        }
    }
    // Weekdays add up, but other patterns restrict each other.
    if patterns.len() > 1 && !patterns.iter().all(|one| matches!(one, Pattern::Weekdays(..))) {
        return Err(bad_pattern(&position));
    }
    Ok(patterns)
}

fn explicit_times(reader: &Reader<'_>) -> Result<Vec<LocalTime>, Fault> {
    let parse = |text: &str| {
        let digits: u32 = format!("{text:0<6}").parse().ok()?;
        let time = LocalTime::new(digits / 10_000, digits / 100 % 100, digits % 100).ok()?;
        [2, 4, 6].contains(&text.len()).then_some(time)
    };
    let mut times = Vec::new();
    for path in reader.repetitions(&position(reader, TIMES))? {
        for text in reader.at(&path)?.split_terminator(',') {
            times.push(parse(text.trim()).ok_or_else(|| bad_pattern(&path))?);
        }
    }
    times.order_by_key(|time| time.second_of_day());
    times.dedup();
    Ok(times)
}

fn bad_pattern(path: &Path) -> Fault {
    fault(path, Code::TableValue, t!("agent-hl7-bad-pattern"))
}
