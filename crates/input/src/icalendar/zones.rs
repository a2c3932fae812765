//! Resolves the names of time zones, including those that the file defines (RFC 5545, section
//! 3.6.5).

use super::error::{CalendarError, printable};
use super::limits::{
    RULE_STEPS_MAX, ZONE_HORIZON_DAYS, ZONE_NAME_CHARACTERS_MAX, ZONE_NAME_SLASHES_MAX,
};
use super::syntax::{Component, Property, ZoneDefinition};
use super::time::{Time, TimeZone, Transition};
use crate::table::Warnings;
use api::Order as _;
use calendar::recurrence::Rule;
use calendar::{LocalDate, Zone};
use i18n::t;
use ledger::model::{Day, Moment};
use std::collections::BTreeMap;

/// The longest time between two occurrences of a yearly rule such as "the last Sunday of October".
const YEARLY_GAP_DAYS: u16 = 53 * 7;

/// The time zones of one file.
pub(super) struct Zones<'a> {
    definitions: &'a BTreeMap<String, ZoneDefinition>,
    resolved: BTreeMap<String, TimeZone<'a>>,
    /// The first day that matters.
    since: Day,
    rule_steps: usize,
}

impl<'a> Zones<'a> {
    pub const fn new(definitions: &'a BTreeMap<String, ZoneDefinition>, since: Day) -> Self {
        Self { definitions, resolved: BTreeMap::new(), since, rule_steps: RULE_STEPS_MAX }
    }

    /// Returns the zone that `line` names. A known name takes precedence over the file's
    /// definition, because exports still carry the daylight saving time that most of Mexico
    /// abolished in 2022.
    pub fn resolve(
        &mut self,
        name: &str,
        line: u64,
        warnings: &mut Warnings,
    ) -> Result<TimeZone<'a>, CalendarError> {
        if let Some(zone) = self.resolved.get(name) {
            return Ok(*zone);
        }
        let zone = if let Some(zone) = known_zone(name) {
            if zone.name() != name {
                let zone = api::time::zone_label(zone.name());
                warnings.add(t!("icalendar-zone-read-as", name = printable(name), zone));
            }
            TimeZone::Known(zone)
        } else if let Some(definition) = self.definitions.get(name) {
            let invalid = || t!("icalendar-bad-zone", name = printable(name));
            let transitions = self
                .transitions(definition)
                .ok_or_else(|| CalendarError::at(definition.line, invalid()))?;
            warnings.add(t!("icalendar-zone-from-file", name = printable(name)));
            TimeZone::Defined(definition.transitions.get_or_init(|| transitions))
        } else {
            return Err(CalendarError::unknown_zone(line, name));
        };
        self.resolved.insert(name.to_owned(), zone);
        Ok(zone)
    }

    /// Returns a zone's changes of offset in order, or `None` if its definition is invalid.
    fn transitions(&mut self, definition: &ZoneDefinition) -> Option<Vec<Transition>> {
        // All onsets before 1970 become equal, so sort by their text first.
        let mut observances: Vec<_> = definition.observances.iter().collect();
        observances.order_by_key(|observance| observance.value("DTSTART"));
        let initial_offset = parse_offset(observances.first()?.value("TZOFFSETFROM")?)?;
        let mut transitions =
            vec![Transition { wall_clock: Moment::ZERO, offset_seconds: initial_offset }];
        for observance in observances {
            let before = parse_offset(observance.value("TZOFFSETFROM")?)?;
            let after = parse_offset(observance.value("TZOFFSETTO")?)?;
            // A local time that the change skips still has the old offset.
            let skipped_seconds = u64::try_from(after - before).unwrap_or(0);
            for onset in self.onsets(observance)? {
                let wall_clock = match onset {
                    Moment::ZERO => onset,
                    _ => onset.plus_seconds(skipped_seconds),
                };
                transitions.push(Transition { wall_clock, offset_seconds: after });
            }
        }
        transitions.order_by_key(|transition| transition.wall_clock);
        Some(transitions)
    }

    /// Returns the wall-clock times at which an observance takes effect.
    fn onsets(&mut self, observance: &Component) -> Option<Vec<Moment>> {
        let first = observance.value("DTSTART")?;
        let mut onsets = Vec::new();
        for text in observance.all("RDATE").flat_map(Property::items).chain([first]) {
            let onset = parse_onset(text)?.moment();
            onsets.push(if is_before_1970(text) { Moment::ZERO } else { onset });
        }
        let first = parse_onset(first)?;
        for property in observance.all("RRULE") {
            let rule = Rule::parse(&property.value).ok()?;
            let mut last_day = Day(self.since.0.saturating_add(ZONE_HORIZON_DAYS));
            if let Some(until) = &rule.until {
                // `UNTIL` is in UTC, where it may still be the day before.
                last_day = last_day.min(Day(parse_onset(until)?.day().0.saturating_add(1)));
            }
            let first_day = match rule.count {
                Some(_) => first.day(),
                None => Day(last_day.min(self.since).0.saturating_sub(YEARLY_GAP_DAYS)),
            };
            let days = [first_day, last_day].map(LocalDate::from_day);
            let starts = rule.expand((first.date, first.time), days, &mut self.rule_steps)?;
            onsets.extend(starts.into_iter().map(|start| first.moved_to(start).moment()));
        }
        Some(onsets)
    }
}

/// Returns the IANA zone that a name stands for.
pub(super) fn known_zone(name: &str) -> Option<Zone> {
    let is_short = name.chars().nth(ZONE_NAME_CHARACTERS_MAX).is_none()
        && name.matches('/').count() <= ZONE_NAME_SLASHES_MAX;
    if is_short { Zone::from_calendar_name(name) } else { None }
}

fn is_before_1970(time: &str) -> bool {
    time < "1970"
}

/// Parses a wall-clock time. Outlook starts its rules in 1601; such a year is read as 1970.
fn parse_onset(text: &str) -> Option<Time<'static>> {
    if is_before_1970(text) {
        return Time::parse(&format!("1970{}", text.get(4..)?), TimeZone::UTC);
    }
    Time::parse(text, TimeZone::UTC)
}

/// Parses `-0600` or `+053000` into seconds east of UTC.
fn parse_offset(text: &str) -> Option<i64> {
    let (sign, digits) = text.split_at_checked(1)?;
    let seconds = if digits.len() == 4 { "00" } else { "" };
    let time = Time::parse(&format!("19700101T{digits}{seconds}"), TimeZone::UTC)?.time;
    let offset = i64::from(time.second_of_day());
    match sign {
        "+" => Some(offset),
        "-" => Some(-offset),
        _ => None,
    }
}
