//! Expands one event into its occurrences.

use super::error::{CalendarError, printable};
use super::limits::RULE_STEPS_MAX;
use super::syntax::{CalendarFile, Component, Property};
use super::time::{Length, Time, TimeZone};
use super::zones::{Zones, known_zone};
use crate::table::Warnings;
use calendar::recurrence::{Rule, RuleError};
use calendar::{LocalDate, Zone};
use i18n::t;
use ledger::model::Day;

/// The days by which a date in one zone can differ from the date at the same instant in another.
const ZONE_MARGIN_DAYS: u16 = 2;

/// One occurrence of an event.
#[derive(Clone, Copy, Debug)]
pub(super) struct Occurrence<'a> {
    /// The line on which the event starts.
    pub line: u64,
    pub start: Time<'a>,
    pub length: Length,
}

/// Expands the events of one file.
pub(super) struct Expander<'a, 'w> {
    pub facility_zone: Zone,
    pub warnings: &'w mut Warnings,
    /// The first day that matters.
    since: Day,
    /// The last day that matters, if the user chose one.
    until: Option<Day>,
    /// The first line of each calendar in the file, and its `X-WR-TIMEZONE` if it has one.
    calendar_zones: Vec<(u64, Option<Result<Zone, CalendarError>>)>,
    zones: Zones<'a>,
    rule_steps: usize,
}

impl<'a, 'w> Expander<'a, 'w> {
    pub fn new(
        file: &'a CalendarFile,
        facility_zone: Zone,
        since: Day,
        until: Option<Day>,
        warnings: &'w mut Warnings,
    ) -> Self {
        let resolve = |Property { line, value, .. }: &Property| {
            known_zone(value).ok_or_else(|| CalendarError::unknown_zone(*line, value))
        };
        let calendar_zones = file
            .calendars
            .iter()
            .map(|calendar| (calendar.line, calendar.get("X-WR-TIMEZONE").map(resolve)))
            .collect();
        Self {
            facility_zone,
            warnings,
            since,
            until,
            calendar_zones,
            zones: Zones::new(&file.zones, since),
            rule_steps: RULE_STEPS_MAX,
        }
    }

    /// Returns whether a time is on one of the days to import.
    pub fn is_in_window(&self, time: Time<'_>) -> bool {
        (self.since..=self.until.unwrap_or(Day::MAX)).contains(&time.day())
    }

    /// Returns whether an event has certainly ended, so that nothing else about it matters.
    pub fn is_past(&self, event: &Component) -> bool {
        let day = |text: &str| Time::parse(text, TimeZone::UTC).map(|time| time.day().0);
        let last_day = || {
            let start = day(&event.get("DTSTART")?.value)?;
            let days = match (event.get("DTEND"), event.get("DURATION")) {
                (Some(end), _) => day(&end.value)?.checked_sub(start)?,
                (None, Some(duration)) => Length::parse(&duration.value)?.whole_days(),
                (None, None) => 0,
            };
            let last_start = event.all("RRULE").try_fold(start, |last, rule| {
                Some(last.max(day(&Rule::parse(&rule.value).ok()?.until?)?))
            })?;
            last_start.checked_add(days)?.checked_add(ZONE_MARGIN_DAYS)
        };
        event.all("RDATE").next().is_none() && last_day().is_some_and(|day| day < self.since.0)
    }

    /// Returns an event's first occurrence, and those of its rules and lists of dates.
    pub fn occurrences(&mut self, event: &Component) -> Result<Vec<Occurrence<'a>>, CalendarError> {
        let Some(first) = self.first_occurrence(event)? else { return Ok(Vec::new()) };
        if let Some(Property { line, name, .. }) = event.get("EXRULE") {
            return Err(CalendarError::at(*line, t!("icalendar-unsupported", name = *name)));
        }
        let mut all = vec![first];
        for rule in event.all("RRULE") {
            all.extend(self.rule_occurrences(rule, first)?);
        }
        for dates in event.all("RDATE") {
            all.extend(self.listed_occurrences(dates, first)?);
        }
        Ok(all)
    }

    /// Returns the earliest day on which an occurrence of this length can start and still matter.
    pub fn earliest_start(&self, length: Length) -> Day {
        Day(self.since.0.saturating_sub(length.whole_days()).saturating_sub(ZONE_MARGIN_DAYS))
    }

    /// Returns an event's first occurrence, or `None` if the event does not make its owner busy.
    pub fn first_occurrence(
        &mut self,
        event: &Component,
    ) -> Result<Option<Occurrence<'a>>, CalendarError> {
        if event.has("STATUS", "CANCELLED") {
            return Ok(None);
        }
        if !is_busy(event) {
            self.warnings.add_at(event.line, t!("icalendar-skipped-free").into());
            return Ok(None);
        }
        let Some(property) = event.get("DTSTART") else {
            // Resolve the zones of its other dates, so that an unknown one is still reported.
            event.all("RDATE").try_for_each(|dates| self.zone(dates, TimeZone::UTC).map(drop))?;
            self.warnings.add_at(event.line, t!("icalendar-skipped-no-start").into());
            return Ok(None);
        };
        let start = self.start(event, property)?;
        let length = match (event.get("DTEND"), event.get("DURATION")) {
            (Some(end), _) => self.length_until(end, &end.value, start)?,
            (None, Some(duration)) => parse_length(duration, &duration.value)?,
            (None, None) => Length::default(),
        };
        Ok(Some(Occurrence { line: event.line, start, length }))
    }

    /// Parses an event's `DTSTART`. A time without a zone is in its calendar's `X-WR-TIMEZONE`, and
    /// a series that starts in UTC repeats by that zone's clock.
    fn start(&mut self, event: &Component, property: &Property) -> Result<Time<'a>, CalendarError> {
        let mut start =
            self.time(property, &property.value, TimeZone::Known(self.facility_zone))?;
        start.is_date |=
            event.has("X-MICROSOFT-CDO-ALLDAYEVENT", "TRUE") && start.time.second_of_day() == 0;
        if property.zone.is_some() {
            return Ok(start);
        }
        let calendar = self.calendar_zones.partition_point(|(line, _)| *line < event.line) - 1;
        let repeats = event.all("RRULE").next().is_some();
        match self.calendar_zones[calendar].1.clone() {
            None => Ok(start),
            Some(Err(_)) if start.is_date => Ok(start),
            Some(zone) if !start.is_utc() => Ok(Time { zone: TimeZone::Known(zone?), ..start }),
            Some(zone) if repeats => Ok(start.converted_to(zone?)),
            Some(_) => Ok(start),
        }
    }

    /// Returns the occurrences of an `RRULE` after the first.
    fn rule_occurrences(
        &mut self,
        property: &Property,
        first: Occurrence<'a>,
    ) -> Result<Vec<Occurrence<'a>>, CalendarError> {
        let reject = |problem| CalendarError::at(property.line, problem);
        let rule = Rule::parse(&property.value).map_err(|error| match error {
            RuleError::InvalidPart(part) => {
                reject(t!("icalendar-bad-rule", part = printable(&part)))
            }
            RuleError::TooFrequent => reject(t!("icalendar-rule-too-frequent").into()),
        })?;
        let start = first.start;
        let until =
            rule.until.as_deref().map(|text| self.time(property, text, start.zone)).transpose()?;
        let last = until.map(|until| until.day()).into_iter().chain(self.until).min();
        if last.is_none() && rule.count.is_none() {
            return Err(reject(t!("icalendar-endless-rule").into()));
        }
        let last = last.map_or(Day::MAX, |last| Day(last.0.saturating_add(ZONE_MARGIN_DAYS)));
        let days = [self.earliest_start(first.length), last].map(LocalDate::from_day);
        let starts = rule.expand((start.date, start.time), days, &mut self.rule_steps);
        let too_long = || reject(t!("icalendar-rule-too-long", max = RULE_STEPS_MAX));
        let starts = starts.ok_or_else(too_long)?.into_iter().map(|next| start.moved_to(next));
        let is_in_time = |next: &Time<'_>| match until {
            Some(until) if until.is_date || next.is_date => next.date <= until.date,
            Some(until) => next.moment() <= until.moment(),
            None => true,
        };
        Ok(starts.take_while(is_in_time).map(|start| Occurrence { start, ..first }).collect())
    }

    /// Returns the occurrences of an `RDATE`: dates, times, or periods with their own lengths.
    fn listed_occurrences(
        &mut self,
        property: &Property,
        first: Occurrence<'a>,
    ) -> Result<Vec<Occurrence<'a>>, CalendarError> {
        let occurrence = |text: &str| {
            let (start, end) = text.split_once('/').unwrap_or((text, ""));
            let mut start = self.time(property, start, first.start.zone)?;
            let length = match end {
                "" if start.is_date || first.start.is_date => {
                    start = Time { date: start.date, ..first.start };
                    first.length
                }
                "" => first.length,
                end if end.contains(['P', 'p']) => parse_length(property, end)?,
                end => self.length_until(property, end, start)?,
            };
            Ok(Occurrence { start, length, ..first })
        };
        property.items().map(occurrence).collect()
    }

    fn length_until(
        &mut self,
        property: &Property,
        end: &str,
        start: Time<'a>,
    ) -> Result<Length, CalendarError> {
        let length = Length::between(start, self.time(property, end, start.zone)?);
        length.ok_or_else(|| CalendarError::at(property.line, t!("icalendar-ends-before-start")))
    }

    /// Parses one of a property's times, in the property's zone or else in `default`.
    pub fn time(
        &mut self,
        property: &Property,
        text: &str,
        default: TimeZone<'a>,
    ) -> Result<Time<'a>, CalendarError> {
        let zone = if text.contains(['T', 't']) { self.zone(property, default)? } else { default };
        let problem = || t!("icalendar-bad-time", name = property.name);
        Time::parse(text, zone).ok_or_else(|| CalendarError::at(property.line, problem()))
    }

    fn zone(
        &mut self,
        property: &Property,
        default: TimeZone<'a>,
    ) -> Result<TimeZone<'a>, CalendarError> {
        match &property.zone {
            Some(name) => self.zones.resolve(name, property.line, self.warnings),
            None => Ok(default),
        }
    }
}

fn is_busy(event: &Component) -> bool {
    let outlook_shows = |status| event.has("X-MICROSOFT-CDO-BUSYSTATUS", status);
    outlook_shows("OOF") || !(event.has("TRANSP", "TRANSPARENT") || outlook_shows("FREE"))
}

fn parse_length(property: &Property, text: &str) -> Result<Length, CalendarError> {
    Length::parse(text)
        .ok_or_else(|| CalendarError::at(property.line, t!("icalendar-bad-duration")))
}
