//! Formats dates and times in the local time of their facility.

use crate::request::context::RequestContext;
use crate::ui::Countdown;
use calendar::{LocalDate, LocalDateTime, Zone};
use i18n::t;
use ledger::model::Moment;
use maud::{Html, html};
use output::{Cell, tables};
use prost_types::Timestamp;

/// The number of seconds in a day without a daylight saving change.
pub const DAY_SECONDS: u64 = 86_400;

/// Converts a timestamp to a `Moment`. A time before the epoch gives the epoch.
pub fn moment(time: Timestamp) -> Moment {
    api::time::moment("", &time).unwrap_or(Moment::ZERO)
}

/// Parses a time zone, defaulting to Mexico City for data without a facility.
pub fn zone(name: &str) -> Zone {
    Zone::parse(name).unwrap_or(Zone::MEXICO_CITY)
}

fn to_local_time(time: Timestamp, name: &str) -> LocalDateTime {
    zone(name).to_local(moment(time))
}

/// Formats a local time as `08:30`.
pub fn format_hour(time: Timestamp, zone: &str) -> String {
    format_time_of_day(to_local_time(time, zone).time.second_of_day() / 60)
}

/// Formats a minute of the day as `08:30`.
pub fn format_time_of_day(minute: u32) -> String {
    format!("{:02}:{:02}", minute / 60, minute % 60)
}

/// Formats a duration as `1 h 20 min`.
pub fn format_duration(minutes: u32) -> String {
    match (minutes / 60, minutes % 60) {
        (0, minutes) => format!("{minutes} min"),
        (hours, 0) => format!("{hours} h"),
        (hours, minutes) => format!("{hours} h {minutes} min"),
    }
}

/// Formats a local time as `2027-01-05 08:30:15`.
pub fn format_exact_time(time: Timestamp, zone: &str) -> String {
    let LocalDateTime { date, time, .. } = to_local_time(time, zone);
    format!("{date} {time}")
}

impl RequestContext<'_> {
    /// Formats a date as `martes 5 de enero`, with the year unless it is the current one.
    pub fn format_day(&self, date: LocalDate) -> String {
        let parts = |date: LocalDate| -> Vec<usize> {
            date.to_string().split('-').filter_map(|part| part.parse().ok()).collect()
        };
        let [year, month, day] = parts(date)[..] else { return date.to_string() };
        let month =
            t!(self, "web-january-february-march").split(' ').nth(month - 1).unwrap_or_default();
        let weekday = self.format_weekday(date);
        let day = t!(self, "web-weekday-day-month", weekday, day, month);
        let is_this_year = parts(Zone::MEXICO_CITY.to_local(self.now).date).first() == Some(&year);
        if is_this_year { day } else { t!(self, "web-day-year", day, year) }
    }

    fn format_weekday(&self, date: LocalDate) -> String {
        self.cell_text(tables::weekday(date.weekday() as i32 + 1))
    }

    /// Formats the local date of a timestamp.
    pub fn format_date(&self, time: Timestamp, zone: &str) -> String {
        self.format_day(to_local_time(time, zone).date)
    }

    /// Formats a timestamp as `martes 5 de enero, 08:30`.
    pub fn date_time(&self, time: Timestamp, zone: &str) -> String {
        format!("{}, {}", self.format_date(time, zone), format_hour(time, zone))
    }

    /// Formats a timestamp, omitting the date if it is today.
    pub fn format_short_time(&self, time: Timestamp, name: &str) -> String {
        let is_today = to_local_time(time, name).date == zone(name).to_local(self.now).date;
        if is_today { format_hour(time, name) } else { self.date_time(time, name) }
    }

    /// Formats a timestamp as `08:30` today, as `martes, 08:30` up to six days before or after, and
    /// in full otherwise. A weekday may be past or future, so show it beside a countdown.
    pub fn format_near_time(&self, time: Timestamp, name: &str) -> String {
        let date = to_local_time(time, name).date;
        let today = zone(name).to_local(self.now).date;

        match date.day_number().0.abs_diff(today.day_number().0) {
            1..7 => format!("{}, {}", self.format_weekday(date), format_hour(time, name)),
            _ => self.format_short_time(time, name),
        }
    }

    /// Returns a time zone's label, such as `hora de Tijuana`.
    pub fn zone_label(&self, name: &str) -> String {
        tables::zone_label(name).into_language(self.language)
    }

    /// Renders the time of a live page's last update.
    pub fn clock(&self, name: &str) -> Html {
        let minute = zone(name).to_local(self.now).time.second_of_day() / 60;
        html! { p.clock id="clock" data-live {
            small { (self.zone_label(name)) } " " b.big { (format_time_of_day(minute)) }
        } }
    }

    /// Renders a text that includes the time elapsed since `time`. The closure `text` builds the
    /// text around the placeholder that it is given. The page's script keeps the elapsed time up to
    /// date.
    pub fn render_elapsed(&self, text: impl FnOnce(&str) -> String, time: Timestamp) -> Html {
        let text = text("{}");
        let (before, after) = text.split_once("{}").unwrap_or((&text, ""));
        let then = moment(time).seconds();
        let seconds = self.now.seconds_since(moment(time));
        html! {
            (before) span data-since=(then) { (self.cell_text(Cell::Age { seconds })) } (after)
        }
    }

    /// Renders the time left until `time`, which the page's script counts down to zero.
    pub fn render_countdown(&self, time: Timestamp) -> Html {
        let then = moment(time).seconds();
        let seconds = moment(time).seconds_since(self.now);
        html! { span data-until=(then) { (self.cell_text(Cell::Age { seconds })) } }
    }

    /// Renders how long ago something happened, as `hace 6 min`.
    pub fn render_age(&self, time: Timestamp) -> Html {
        self.render_elapsed(|age| t!(self, "web-time-ago", age), time)
    }

    /// Returns the time left until a deadline, or the time since it passed.
    pub fn deadline(&self, deadline: Timestamp, zone: &str) -> Countdown<'static> {
        let clock = t!(self, "web-deadline-clock", time = self.format_short_time(deadline, zone));
        let is_late = moment(deadline) <= self.now;

        if is_late {
            let duration = self.render_elapsed(str::to_owned, deadline);
            return Countdown { label: t!(self, "web-deadline-passed"), duration, clock, is_late };
        }
        let duration = self.render_countdown(deadline);
        Countdown { label: t!(self, "web-deadline-left"), duration, clock, is_late }
    }

    /// Like [`Self::format_day`], for a date written as YYYY-MM-DD. Returns `None` for other text.
    pub fn format_iso_day(&self, text: &str) -> Option<String> {
        LocalDate::parse(text).ok().map(|date| self.format_day(date))
    }
}
