//! Parses the text of a recurrence rule.

use super::{Frequency, Rule};
use chrono::Weekday;

/// The reason why a recurrence rule is rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RuleError {
    /// The part with this name is missing, unknown or invalid.
    InvalidPart(String),
    /// The rule repeats by the hour, minute or second.
    TooFrequent,
}

impl Rule {
    /// Parses a rule such as `FREQ=WEEKLY;BYDAY=TU,TH;COUNT=8`.
    ///
    /// # Errors
    /// Fails if a part is invalid, or the frequency is shorter than a day.
    pub fn parse(text: &str) -> Result<Self, RuleError> {
        let text = text.to_ascii_uppercase();
        let parts = text
            .split(';')
            .map(str::trim)
            .filter(|part| !part.is_empty())
            .map(|part| part.split_once('=').unwrap_or((part, "")));
        let frequency = match parts.clone().find(|(name, _)| *name == "FREQ").map(|part| part.1) {
            Some("DAILY") => Frequency::Daily,
            Some("WEEKLY") => Frequency::Weekly,
            Some("MONTHLY") => Frequency::Monthly,
            Some("YEARLY") => Frequency::Yearly,
            Some("HOURLY" | "MINUTELY" | "SECONDLY") => return Err(RuleError::TooFrequent),
            _ => return Err(RuleError::InvalidPart("FREQ".to_owned())),
        };
        let [months, weeks, year_days, month_days, hours, minutes, seconds, positions] =
            Default::default();
        let mut rule = Self {
            until: None,
            count: None,
            frequency,
            interval: 1,
            week_start: Weekday::Mon,
            months,
            weeks,
            year_days,
            month_days,
            weekdays: Vec::new(),
            hours,
            minutes,
            seconds,
            positions,
        };
        for (name, value) in parts {
            let invalid = || RuleError::InvalidPart(name.chars().take(16).collect());
            rule.set_part(name, value).ok_or_else(invalid)?;
        }
        Ok(rule)
    }

    /// Sets one part of the rule. Returns `None` if it is invalid.
    fn set_part(&mut self, name: &str, value: &str) -> Option<()> {
        let positive = || value.parse().ok().filter(|number| *number > 0);
        match name {
            "UNTIL" => self.until = Some(value.to_owned()),
            "COUNT" => self.count = Some(positive()?),
            "INTERVAL" => self.interval = positive()?,
            "WKST" => self.week_start = parse_weekday(value)?,
            "BYMONTH" => self.months = parse_numbers(value, 1, 12)?,
            "BYWEEKNO" => self.weeks = parse_numbers(value, -53, 53)?,
            "BYYEARDAY" => self.year_days = parse_numbers(value, -366, 366)?,
            "BYMONTHDAY" => self.month_days = parse_numbers(value, -31, 31)?,
            "BYHOUR" => self.hours = parse_numbers(value, 0, 23)?,
            "BYMINUTE" => self.minutes = parse_numbers(value, 0, 59)?,
            "BYSECOND" => self.seconds = parse_numbers(value, 0, 59)?,
            "BYSETPOS" => self.positions = parse_numbers(value, -366, 366)?,
            "BYDAY" => {
                let days = value.split(',').map(|day| self.parse_numbered_weekday(day.trim()));
                self.weekdays = days.collect::<Option<_>>()?;
                self.weekdays.sort_by_key(|(nth, weekday)| (*nth, weekday.number_from_monday()));
            }
            "RSCALE" if value == "GREGORIAN" => {}
            _ if name == "FREQ" || name.starts_with("X-") => {}
            _ => return None,
        }
        Some(())
    }

    /// Parses `MO`, or `-1MO` for the last Monday. Only monthly and yearly rules have positions.
    fn parse_numbered_weekday(&self, text: &str) -> Option<(i32, Weekday)> {
        let (nth, weekday) = text.split_at_checked(text.len().checked_sub(2)?)?;
        let nth = match (nth, self.frequency) {
            ("", _) => 0,
            (_, Frequency::Daily | Frequency::Weekly) => return None,
            (nth, _) => *parse_numbers(nth, -53, 53)?.first()?,
        };
        Some((nth, parse_weekday(weekday)?))
    }
}

fn parse_weekday(text: &str) -> Option<Weekday> {
    let index = ["MO", "TU", "WE", "TH", "FR", "SA", "SU"].iter().position(|name| *name == text)?;
    Weekday::try_from(u8::try_from(index).ok()?).ok()
}

/// Parses a list of numbers in `min..=max`, and sorts it. A range with negative numbers excludes 0.
fn parse_numbers(text: &str, min: i32, max: i32) -> Option<Vec<i32>> {
    let is_valid = |number: &i32| (min..=max).contains(number) && (*number != 0 || min == 0);
    let mut numbers: Vec<i32> = text
        .split(',')
        .map(|number| number.trim().parse().ok().filter(is_valid))
        .collect::<Option<_>>()?;
    numbers.sort_unstable();
    numbers.dedup();
    Some(numbers)
}
