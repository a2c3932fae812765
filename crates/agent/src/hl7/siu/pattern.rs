//! Repeat patterns (HL7 table 0335).

use crate::event::{DAY, Micros, SECOND};
use crate::limits::{OCCURRENCES_MAX, SERIES_DAYS_MAX};
use calendar::{LocalTime, Zone};
use ledger::model::Moment;

#[derive(Debug)]
pub enum Pattern {
    /// A fixed time between occurrences.
    Interval(Micros),
    /// The same local times, every so many days.
    Days(u64),
    /// These days (0 is Monday), every so many weeks.
    Weekdays(u64, Vec<u8>),
}

impl Pattern {
    /// Parses a code that comes with this many explicit times. Returns `None` unless they fix the
    /// time of every occurrence.
    pub fn parse(code: &str, times: usize) -> Option<Self> {
        match (code, times) {
            ("QOD", _) => return Some(Self::Days(2)),
            ("QAM" | "QPM" | "QHS", _) | ("BID", 2) | ("TID", 3) | ("QID", 4) => {
                return Some(Self::Days(1));
            }
            _ => {}
        }
        let rest = code.strip_prefix('Q')?;
        let (digits, unit) = rest.split_at(rest.find(|letter: char| !letter.is_ascii_digit())?);
        let every: u16 = if digits.is_empty() { 1 } else { digits.parse().ok()? };
        let every = u64::from(every);
        let length = match unit {
            _ if every == 0 => return None,
            "M" if !digits.is_empty() => 60 * SECOND,
            "H" => DAY / 24,
            "D" => DAY,
            "W" => 7 * DAY,
            _ => {
                let days = unit
                    .strip_prefix('J')
                    .filter(|days| !days.is_empty())?
                    .bytes()
                    .map(|day| day.checked_sub(b'1').filter(|day| *day < 7));
                return Some(Self::Weekdays(every, days.collect::<Option<_>>()?));
            }
        };
        match Self::every(every * length) {
            Self::Interval(step) if times > 0 => {
                (step * times as u64 == DAY).then_some(Self::Days(1))
            }
            pattern => Some(pattern),
        }
    }

    pub const fn every(step: Micros) -> Self {
        if step.is_multiple_of(DAY) { Self::Days(step / DAY) } else { Self::Interval(step) }
    }

    /// Returns the starts from `start` on, up to the limits of a series and one more.
    pub fn expand(&self, start: Micros, times: &[LocalTime], zone: Zone) -> Vec<Micros> {
        let first = zone.to_local(Moment::from_micros(start));
        let days = 0..=SERIES_DAYS_MAX;
        let days: Vec<_> = match self {
            Self::Interval(step) => {
                return (0..=OCCURRENCES_MAX as u64).map(|index| start + index * step).collect();
            }
            Self::Days(every) => days.step_by(*every as usize).collect(),
            Self::Weekdays(every, weekdays) => {
                let since_monday = |day: u16| u64::from(day) + first.date.weekday() as u64;
                let days = days.filter(|day| weekdays.contains(&((since_monday(*day) % 7) as u8)));
                let first_week = days.clone().next().map_or(0, |day| since_monday(day) / 7);
                days.filter(|day| (since_monday(*day) / 7 - first_week).is_multiple_of(*every))
                    .collect()
            }
        };
        let times = if times.is_empty() { std::slice::from_ref(&first.time) } else { times };
        days.into_iter()
            .filter_map(|day| first.date.plus_days(day))
            .flat_map(|date| {
                times.iter().filter_map(move |time| zone.to_moment_lenient(date, *time).ok())
            })
            .map(|moment| moment.micros() + start % SECOND)
            .filter(|time| *time >= start)
            .take(OCCURRENCES_MAX + 1)
            .collect()
    }
}
