//! Working days: Monday to Friday, except official holidays and the institution's own.

use crate::schedule::Calendar;
use crate::{LocalDate, LocalTime, Weekdays, Zone, official_holiday_on};
use ledger::View;
use ledger::model::{FacilityId, Moment};

impl<'a> Calendar<'a> {
    /// Returns a facility's calendar, unless the facility or its time zone is unknown.
    #[must_use]
    pub fn of_facility(view: &'a View, id: FacilityId) -> Option<Self> {
        let zone = Zone::parse(&view.facility(id)?.profile.zone).ok()?;
        Some(Self { zone, holidays: view.holidays_at(id) })
    }

    /// Returns the last second of the `count`th working day after the day of `from`.
    #[must_use]
    pub fn end_of_working_days(&self, from: Moment, count: u8) -> Option<Moment> {
        let last = self.working_days_after(from).take(count.into()).last()?;
        self.zone.to_moment_lenient(last, LocalTime::new(23, 59, 59).ok()?).ok()
    }

    /// Counts the working days after the day of `from`, up to and including the day of `until`.
    #[must_use]
    pub fn count_working_days(&self, from: Moment, until: Moment) -> u32 {
        let last = self.zone.to_local(until).date;
        self.working_days_after(from).take_while(|date| *date <= last).map(|_| 1).sum()
    }

    fn working_days_after(&self, from: Moment) -> impl Iterator<Item = LocalDate> {
        let first = self.zone.to_local(from).date.plus_days(1);
        std::iter::successors(first, |date| date.plus_days(1)).filter(move |date| {
            Weekdays::WORKING.contains(date.weekday())
                && official_holiday_on(*date).is_none()
                && self.holidays.iter().all(|holiday| holiday.day != date.day_number())
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rfc3339;
    use ledger::model::{Holiday, Text};

    #[test]
    fn deadline_skips_weekends_and_holidays_in_local_time() {
        let day = LocalDate::parse("2027-05-10").unwrap().day_number();
        let holidays = &[Holiday { day, name: Text::default(), source: Text::default() }];
        for (zone, from, expected) in [
            ("America/Mexico_City", "2026-12-31T20:36:00-06:00", "2027-01-06T23:59:59-06:00"),
            ("America/Mexico_City", "2027-05-07T09:00:00-06:00", "2027-05-13T23:59:59-06:00"),
            // The same instant is a Tuesday in Cancún and a Monday in Tijuana.
            ("America/Cancun", "2027-01-12T06:00:00Z", "2027-01-15T23:59:59-05:00"),
            ("America/Tijuana", "2027-01-12T06:00:00Z", "2027-01-14T23:59:59-08:00"),
            // Clocks change on Sunday, and Monday is a holiday.
            ("America/Tijuana", "2027-03-13T10:00:00-08:00", "2027-03-18T23:59:59-07:00"),
        ] {
            let calendar = Calendar { zone: Zone::parse(zone).unwrap(), holidays };
            let from = rfc3339::parse(from).unwrap();
            let deadline = calendar.end_of_working_days(from, 3).unwrap();

            assert_eq!(rfc3339::format_local(deadline, calendar.zone), expected);
            assert_eq!(calendar.count_working_days(from, deadline), 3);
            assert_eq!(calendar.count_working_days(deadline, deadline), 0);
        }
    }
}
