//! Recurrence rules (RFC 5545, section 3.3.10) with a frequency of a day or longer.
//!
//! A rule is expanded by testing each day of each of its periods. Every tested day and every
//! occurrence is charged to a budget, so a rule that never matches cannot run for long.
//!
//! The `rrule` crate (0.14) has no such budget. It checks `UNTIL` only when a day matches, searches
//! up to 100,000 periods for each occurrence, and buffers all the occurrences of a period.

mod parse;

#[cfg(test)]
mod tests;

pub use parse::RuleError;

use crate::{LocalDate, LocalTime};
use chrono::{Datelike, Days, Months, NaiveDate, TimeDelta, Weekday};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Frequency {
    Daily,
    Weekly,
    Monthly,
    Yearly,
}

/// A recurrence rule. In its lists, a negative number counts from the end.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rule {
    /// The unparsed `UNTIL` part. The caller applies it, because it may be in another time zone.
    pub until: Option<String>,
    /// The number of occurrences, including the first.
    pub count: Option<u32>,
    frequency: Frequency,
    interval: u32,
    week_start: Weekday,
    months: Vec<i32>,
    weeks: Vec<i32>,
    year_days: Vec<i32>,
    month_days: Vec<i32>,
    /// Each weekday with its position in the month or year; 0 for every position.
    weekdays: Vec<(i32, Weekday)>,
    hours: Vec<i32>,
    minutes: Vec<i32>,
    seconds: Vec<i32>,
    positions: Vec<i32>,
}

/// The local date and time at which an occurrence starts.
pub type Start = (LocalDate, LocalTime);

impl Rule {
    /// Returns the occurrences after `start` that fall in `first..=last`, in order. `start` itself
    /// always counts as the first occurrence. Returns `None` if `budget` runs out.
    pub fn expand(
        &self,
        start: Start,
        [first, last]: [LocalDate; 2],
        budget: &mut usize,
    ) -> Option<Vec<Start>> {
        let origin = start.0.0;
        let times = self.times(start.1);
        *budget = budget.checked_sub(times.len())?;
        let mut remaining = self.count.map_or(u32::MAX, |count| count - 1);
        // Earlier periods matter only if their occurrences must be counted.
        let skipped = if self.count.is_some() { 0 } else { self.periods_between(origin, first.0) };
        let mut found = Vec::new();
        for index in (skipped / self.interval..).map_while(|n| n.checked_mul(self.interval)) {
            if remaining == 0 {
                break;
            }
            let period = self.period(origin, index).filter(|(from, _)| *from <= last.0);
            let Some((from, length)) = period else { break };
            let days: Vec<_> =
                from.iter_days().take(length).filter(|day| self.matches(*day, origin)).collect();
            let size = days.len() * times.len();
            *budget = budget.checked_sub(length + size + self.positions.len())?;
            let starts = self
                .selected(size)
                .into_iter()
                .map(|at| (LocalDate(days[at / times.len()]), times[at % times.len()]));
            for next in starts.filter(|next| *next > start).take(remaining as usize) {
                remaining -= 1;
                found.extend((first..=last).contains(&next.0).then_some(next));
            }
        }
        Some(found)
    }

    /// Returns the times of day of the occurrences, in order.
    fn times(&self, start: LocalTime) -> Vec<LocalTime> {
        let or_start = |list: &[i32], own: u32| match list {
            [] => vec![own],
            list => list.iter().map(|number| number.unsigned_abs()).collect(),
        };
        let own = start.second_of_day();
        let minutes = or_start(&self.minutes, own / 60 % 60);
        let seconds = or_start(&self.seconds, own % 60);
        let mut times = Vec::new();
        for hour in or_start(&self.hours, own / 3_600) {
            for minute in &minutes {
                let at =
                    |second| LocalTime::from_second_of_day(3_600 * hour + 60 * minute + second);
                times.extend(seconds.iter().map(at));
            }
        }
        times
    }

    /// Returns the indexes that `BYSETPOS` selects among a period's `size` candidates, in order.
    fn selected(&self, size: usize) -> Vec<usize> {
        if self.positions.is_empty() {
            return (0..size).collect();
        }
        let index = |position: &i32| match position.unsigned_abs() as usize {
            nth if *position > 0 => Some(nth - 1).filter(|at| *at < size),
            nth => size.checked_sub(nth),
        };
        let mut indexes: Vec<_> = self.positions.iter().filter_map(index).collect();
        indexes.sort_unstable();
        indexes.dedup();
        indexes
    }

    /// Returns the number of days, weeks, months or years from the period of `origin` to that of
    /// `day`, or 0 if `day` is earlier.
    fn periods_between(&self, origin: NaiveDate, day: NaiveDate) -> u32 {
        let years = i64::from(day.year() - origin.year());
        let periods = match self.frequency {
            Frequency::Daily => (day - origin).num_days(),
            Frequency::Weekly => (day - self.start_of_week(origin)).num_weeks(),
            Frequency::Monthly => 12 * years + i64::from(day.month()) - i64::from(origin.month()),
            Frequency::Yearly => years,
        };
        u32::try_from(periods).unwrap_or(0)
    }

    /// Returns the first day and the length of the period that is `index` periods after that of
    /// `origin`.
    fn period(&self, origin: NaiveDate, index: u32) -> Option<(NaiveDate, usize)> {
        let after_days = |day: NaiveDate, days| day.checked_add_days(Days::new(days));
        let after_months = |day: NaiveDate, months| day.checked_add_months(Months::new(months));
        Some(match self.frequency {
            Frequency::Daily => (after_days(origin, index.into())?, 1),
            Frequency::Weekly => (after_days(self.start_of_week(origin), 7 * u64::from(index))?, 7),
            Frequency::Monthly => {
                let from = after_months(origin.with_day(1)?, index)?;
                (from, from.num_days_in_month().into())
            }
            Frequency::Yearly => {
                let from = after_months(origin.with_ordinal(1)?, index.checked_mul(12)?)?;
                (from, days_in_year(from) as usize)
            }
        })
    }

    fn start_of_week(&self, day: NaiveDate) -> NaiveDate {
        day - TimeDelta::days(day.weekday().days_since(self.week_start).into())
    }

    /// Returns whether a day of one of the rule's periods has occurrences.
    fn matches(&self, day: NaiveDate, origin: NaiveDate) -> bool {
        let allows = |list: &[i32], positions: [i32; 2]| {
            list.is_empty() || positions.iter().any(|at| list.binary_search(at).is_ok())
        };
        if !allows(&self.months, positions(day.month(), 12, 1)) {
            return false;
        }
        let in_month = (day.day(), u32::from(day.num_days_in_month()));
        let in_year = (day.ordinal(), days_in_year(day));
        if self.weeks.len() + self.year_days.len() + self.month_days.len() + self.weekdays.len()
            == 0
        {
            return match self.frequency {
                Frequency::Daily => true,
                Frequency::Weekly => day.weekday() == origin.weekday(),
                Frequency::Monthly => day.day() == origin.day(),
                Frequency::Yearly => {
                    day.day() == origin.day()
                        && (!self.months.is_empty() || day.month() == origin.month())
                }
            };
        }
        let counts_in_year = self.frequency == Frequency::Yearly && self.months.is_empty();
        let (nth, length) = if counts_in_year { in_year } else { in_month };
        let [from_start, from_end] = positions(nth, length, 7);
        let has_weekday = |nth| {
            let key = |(nth, weekday): &(i32, Weekday)| (*nth, weekday.number_from_monday());
            self.weekdays.binary_search_by_key(&key(&(nth, day.weekday())), key).is_ok()
        };
        // A week belongs to the year that has its fourth day.
        let week = || {
            let middle = self.start_of_week(day) + TimeDelta::days(3);
            positions(middle.ordinal(), days_in_year(middle), 7)
        };
        allows(&self.month_days, positions(in_month.0, in_month.1, 1))
            && allows(&self.year_days, positions(in_year.0, in_year.1, 1))
            && (self.weekdays.is_empty() || [0, from_start, from_end].into_iter().any(has_weekday))
            && (self.weeks.is_empty() || allows(&self.weeks, week()))
    }
}

/// Returns the position of item `nth` of `length` in steps of `step` items: counted from the start
/// (1 for the first step) and from the end (-1 for the last).
const fn positions(nth: u32, length: u32, step: u32) -> [i32; 2] {
    [((nth - 1) / step + 1).cast_signed(), -((length - nth) / step + 1).cast_signed()]
}

const fn days_in_year(day: NaiveDate) -> u32 {
    if day.leap_year() { 366 } else { 365 }
}
