//! When a clinic works, as evidence of what a time or a date means. The cluster decides whether a
//! slot exists, so closures, holidays and alternating weeks are ignored here.

use crate::values::shift_hours::DAY_MINUTES;
use api::limits::IMPORT_OFF_HOURS_MINUTES_MAX;
use api::v1::Schedule;
use calendar::LocalDate;
use std::collections::BTreeSet;
use std::ops::Range;

/// The hours that are assumed for slots that have no schedule.
const USUAL_MINUTES: Range<u32> = 7 * 60..20 * 60;

/// How well a time fits the hours, from worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Fit {
    Outside,
    /// Just before or after a shift, where an import still books it.
    Near,
    Inside,
}

/// What is known of a visit, to select its shifts.
#[derive(Clone, Copy)]
pub(super) struct Scope<'a> {
    /// The service's resource name; empty for any.
    pub service: &'a str,
    /// The staff number; 0 for any.
    pub practitioner: u32,
    pub date: Option<LocalDate>,
}

/// A shift or an extra session.
#[derive(Clone, Debug)]
struct Period {
    service: String,
    practitioner: u32,
    /// The weekdays on which it starts, where 1 is Monday; empty for all.
    weekdays: Vec<i32>,
    dates: [Option<LocalDate>; 2],
    /// The minutes of its first day, which may run past midnight.
    minutes: Range<u32>,
}

#[derive(Clone, Debug)]
pub(super) struct Hours {
    periods: Vec<Period>,
    /// The last day that any service has opened for booking.
    open_date: Option<LocalDate>,
}

impl Hours {
    pub fn new(schedules: Vec<Schedule>) -> Self {
        let date = |text: &str| LocalDate::parse(text).ok();
        let minutes = |from, until| from..if until > from { until } else { until + DAY_MINUTES };

        let mut periods = Vec::new();
        for Schedule { service, shifts, exceptions, .. } in &schedules {
            periods.extend(shifts.iter().map(|it| Period {
                service: service.clone(),
                practitioner: it.practitioner,
                weekdays: it.weekdays.clone(),
                dates: [date(&it.first_date), date(&it.last_date)],
                minutes: minutes(it.from_minute, it.until_minute),
            }));

            let sessions = exceptions.iter().filter(|it| it.slot_minutes > 0);
            periods.extend(sessions.map(|it| Period {
                service: service.clone(),
                practitioner: it.practitioner,
                weekdays: Vec::new(),
                dates: [date(&it.first_date), date(&it.last_date).or(date(&it.first_date))],
                minutes: minutes(it.from_minute, it.until_minute),
            }));
        }

        let open_date = schedules.iter().filter_map(|it| date(&it.open_date)).max();
        Self { periods, open_date }
    }

    /// Whether some service works on a day, and has opened it for booking.
    pub fn is_open_on(&self, date: LocalDate) -> bool {
        self.open_date.is_some_and(|last| date <= last)
            && self.periods.iter().any(|period| period.runs_on(date))
    }

    pub fn fit(&self, scope: Scope<'_>, minute: u32) -> Fit {
        let best = self.periods(scope).map(|period| fit(&period.minutes, minute)).max();
        best.unwrap_or_else(|| fit(&USUAL_MINUTES, minute))
    }

    /// Returns the hours in a scope, in order and without repetitions.
    pub fn ranges(&self, scope: Scope<'_>) -> BTreeSet<[u32; 2]> {
        self.periods(scope).map(|it| [it.minutes.start, it.minutes.end]).collect()
    }

    /// Returns the services in a scope: all, or those that work at or near a minute of the day.
    pub fn services(&self, scope: Scope<'_>, minute: Option<u32>) -> BTreeSet<&str> {
        let fit = |period: &Period| minute.map_or(Fit::Inside, |it| fit(&period.minutes, it));
        let best = self.periods(scope).map(fit).max().filter(|best| *best > Fit::Outside);
        let fitting = self.periods(scope).filter(|period| Some(fit(period)) == best);
        fitting.map(|period| period.service.as_str()).collect()
    }

    fn periods<'a>(&'a self, scope: Scope<'_>) -> impl Iterator<Item = &'a Period> {
        self.periods.iter().filter(move |period| {
            (scope.service.is_empty() || scope.service == period.service)
                && (scope.practitioner == 0 || scope.practitioner == period.practitioner)
                && scope.date.is_none_or(|date| period.runs_on(date))
        })
    }
}

impl Period {
    /// Whether it may run on a day. A night shift also runs on the day after it starts.
    fn runs_on(&self, date: LocalDate) -> bool {
        let [first, last] = self.dates;
        let weekday = date.weekday() as i32 + 1;
        let is_overnight = self.minutes.end > DAY_MINUTES;
        let reaches = |start: &i32| *start == weekday || is_overnight && start % 7 + 1 == weekday;

        first.is_none_or(|first| first <= date)
            && last.is_none_or(|last| date <= last)
            && (self.weekdays.is_empty() || self.weekdays.iter().any(reaches))
    }
}

fn fit(minutes: &Range<u32>, minute: u32) -> Fit {
    let margin = IMPORT_OFF_HOURS_MINUTES_MAX;
    let near = minutes.start.saturating_sub(margin)..minutes.end + margin;
    let has =
        |range: &Range<u32>| range.contains(&minute) || range.contains(&(minute + DAY_MINUTES));

    match (has(minutes), has(&near)) {
        (true, _) => Fit::Inside,
        (_, true) => Fit::Near,
        _ => Fit::Outside,
    }
}
