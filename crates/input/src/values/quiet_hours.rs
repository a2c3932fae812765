//! Parses the daily hours in which patients get no messages.

use super::error::{ValueError, invalid};
use super::time::parse_time_of_day;
use calendar::QuietHours;
use i18n::t;

const INVALID_QUIET_HOURS: ValueError = invalid(t!("cli-invalid-quiet-hours"));

/// Parses `21:00-8:00` or `none`.
pub fn parse_quiet_hours(text: &str) -> Result<QuietHours, ValueError> {
    if text == "none" {
        return Ok(QuietHours::default());
    }
    let (from, until) = text.split_once('-').ok_or(INVALID_QUIET_HOURS)?;
    let from = parse_time_of_day(from)?.second_of_day();
    let until = parse_time_of_day(until)?.second_of_day();
    QuietHours::between(from, until).ok_or(INVALID_QUIET_HOURS)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_quiet_hours_are_rejected() {
        for invalid in ["", "21:00", "8:00-8:00", "8:00-7:30", "25:00-8:00"] {
            assert!(parse_quiet_hours(invalid).is_err(), "{invalid}");
        }
    }
}
