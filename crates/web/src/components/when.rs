//! Days and hours in words, by the clocks of the facility that they belong to.

use crate::request::visit::Visit;
use calendar::{Local, LocalDate, Zone};
use i18n::t;
use ledger::model::Moment;
use maud::{Markup, html};
use output::Cell;
use output::tables;
use prost_types::Timestamp;

/// Seconds of a day on which clocks do not change.
pub const DAY_SECONDS: u64 = 86_400;

/// The moment of a time; the first of all for none.
pub fn moment(time: Option<Timestamp>) -> Moment {
    time.and_then(|time| wire::time::moment("", &time).ok()).unwrap_or(Moment::ZERO)
}

/// A zone by its name; Mexico City's for what belongs to no facility.
pub fn zone(name: &str) -> Zone {
    Zone::parse(name).unwrap_or(Zone::CAPITAL)
}

fn local(time: Option<Timestamp>, name: &str) -> Local {
    zone(name).local(moment(time))
}

/// `08:30`.
pub fn hour(time: Option<Timestamp>, zone: &str) -> String {
    let minute = local(time, zone).time.second_of_day() / 60;
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// `1 h 20 min`.
pub fn length(minutes: u32) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => format!("{minutes} min"),
        (hours, 0) => format!("{hours} h"),
        (hours, minutes) => format!("{hours} h {minutes} min"),
    }
}

/// `2027-01-05 08:30:15`.
pub fn exact(time: Option<Timestamp>, zone: &str) -> String {
    let Local { date, time, .. } = local(time, zone);
    format!("{date} {time}")
}

impl Visit<'_> {
    /// `martes 5 de enero`, with the year unless it is this one.
    pub fn day(&self, date: LocalDate) -> String {
        let parts = |date: LocalDate| -> Vec<usize> {
            date.to_string().split('-').filter_map(|part| part.parse().ok()).collect()
        };
        let [year, month, day] = parts(date)[..] else { return date.to_string() };
        let month =
            t!(self, "web-january-february-march").split(' ').nth(month - 1).unwrap_or_default();
        let weekday = self.word(tables::weekday(date.weekday() as i32 + 1));
        let day = t!(self, "web-weekday-day-month", weekday, day, month);
        let is_this_year = parts(Zone::CAPITAL.local(self.now).date).first() == Some(&year);
        if is_this_year { day } else { t!(self, "web-day-year", day, year) }
    }

    /// The day of a time.
    pub fn day_of(&self, time: Option<Timestamp>, zone: &str) -> String {
        self.day(local(time, zone).date)
    }

    /// `martes 5 de enero, 08:30`.
    pub fn when(&self, time: Option<Timestamp>, zone: &str) -> String {
        format!("{}, {}", self.day_of(time, zone), hour(time, zone))
    }

    /// The same; of today the hour alone.
    pub fn soon(&self, time: Option<Timestamp>, name: &str) -> String {
        let is_today = local(time, name).date == zone(name).local(self.now).date;
        if is_today { hour(time, name) } else { self.when(time, name) }
    }

    /// `hora de Tijuana`.
    pub fn clocks(&self, name: &str) -> String {
        tables::clocks(name).into_language(self.language)
    }

    /// A text with `{}` for how long ago something was. The script lets it run on.
    pub fn since(&self, text: impl FnOnce(&str) -> String, time: Option<Timestamp>) -> Markup {
        let text = text("{}");
        let (before, after) = text.split_once("{}").unwrap_or((&text, ""));
        let (then, seconds) = (moment(time).seconds(), self.now.seconds_since(moment(time)));
        html! { (before) span data-since=(then) { (self.word(Cell::Age { seconds })) } (after) }
    }
}
