//! Tables for the absences that are imported from practitioners' calendars.

use super::schedules::{CHANGE, change, end_time_cell, time_of_day_cell};
use super::times;
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use calendar::{LocalDate, Zone};
use i18n::t;
use std::collections::BTreeMap;

/// Iterates over a practitioner's imported absences in one service.
pub fn imported(
    schedule: &v1::Schedule,
    practitioner: u32,
) -> impl Iterator<Item = &v1::ScheduleException> + Clone {
    schedule.exceptions.iter().filter(move |one| one.imported && one.practitioner == practitioner)
}

/// Returns whether an import of a practitioner's calendar concerns a service.
#[must_use]
pub fn concerns(schedule: &v1::Schedule, practitioner: u32) -> bool {
    let has_session = |one: &v1::ScheduleException| {
        one.practitioner == practitioner && (one.imported || one.slot_minutes > 0)
    };
    schedule.shifts.iter().any(|shift| shift.practitioner == practitioner)
        || schedule.exceptions.iter().any(has_session)
        || schedule.undoable_imports.contains(&practitioner)
}

/// The actual or previewed effect of an import on one service.
#[derive(Clone, Debug)]
pub struct ImportEffect {
    /// The service's resource name.
    pub service: String,
    /// The new absences.
    pub added: Vec<v1::ScheduleException>,
    /// The absences that no longer apply.
    pub removed: Vec<v1::ScheduleException>,
    /// The server's response.
    pub response: v1::ScheduleResponse,
}

impl ImportEffect {
    /// Compares a service's schedule before an import with the import's response. Absences that
    /// ended before `today` are left out.
    #[must_use]
    pub fn new(
        before: &v1::Schedule,
        response: v1::ScheduleResponse,
        practitioner: u32,
        today: LocalDate,
    ) -> Self {
        let after = response.schedule.as_ref().unwrap_or(before);
        let today = today.to_string();
        let only_in = |one, other| -> Vec<_> {
            let others: Vec<_> = imported(other, practitioner).collect();
            let upcoming = imported(one, practitioner).filter(|one| one.last_date >= today);
            upcoming.filter(|one| !others.contains(one)).cloned().collect()
        };
        let added = only_in(after, before);
        let removed = only_in(before, after);
        Self { service: before.service.clone(), added, removed, response }
    }

    /// Returns whether the import changes neither an upcoming absence nor a slot.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.added.is_empty()
            && self.removed.is_empty()
            && self.response.opened == 0
            && self.response.removed == 0
    }

    /// Returns the start times of the slots that a preview lists, such as `09:20`, by local date.
    #[must_use]
    pub fn closed_slots(&self) -> BTreeMap<LocalDate, Vec<String>> {
        let mut days = BTreeMap::<_, Vec<_>>::new();
        for slot in &self.response.removed_slots {
            let zone = Zone::parse(&slot.time_zone).unwrap_or(Zone::MEXICO_CITY);
            if let Some(Ok(start)) = slot.start_time.map(|time| api::time::moment("", &time)) {
                let local = zone.to_local(start);
                days.entry(local.date).or_default().push(local.time.to_string()[..5].to_owned());
            }
        }
        days
    }
}

sheet! {
    /// An absence that an import adds or removes.
    pub ABSENCE absence(service: &str, entry: &v1::ScheduleException, is_added: bool) {
        "service" t!("column-exception-service") => Cell::text(last_segment(service));
        "change" t!("column-absence-change") => if is_added {
            Cell::Label { code: "added", names: t!("word-absence-added") }
        } else {
            Cell::Label { code: "removed", names: t!("word-absence-removed") }
        };
        "first_date" t!("column-exception-first-date") => Cell::text(&entry.first_date);
        "last_date" t!("column-exception-last-date") => Cell::text(&entry.last_date);
        "from" t!("column-exception-from") => time_of_day_cell(entry.from_minute);
        "to" t!("column-exception-to") => end_time_cell(entry.until_minute);
    }
}

sheet! {
    /// The slots that an import would close on one day.
    pub CLOSED_DAY closed_day(service: &str, date: LocalDate, starts: &[String]) {
        "service" t!("column-exception-service") => Cell::text(last_segment(service));
        "date" t!("column-closed-slots-date") => Cell::Text(date.to_string());
        "slots" t!("column-closed-slots-count") => Cell::Count(starts.len() as u64);
        "start_times" t!("column-closed-slots-starts") => Cell::Text(starts.join(" "));
    }
}

sheet! {
    /// The numbers of changed absences, and the start times of the slots that a preview lists.
    pub DETAILS details(effect: &ImportEffect) {
        let start = |slot: &v1::Slot| times::time(slot.start_time.as_ref(), &slot.time_zone);
        "absences_added" t!("column-absence-added") => Cell::Count(effect.added.len() as u64);
        "absences_removed" t!("column-absence-removed") => Cell::Count(effect.removed.len() as u64);
        "removed_slots" t!("column-closed-slots-count") =>
            Cell::List(effect.response.removed_slots.iter().map(start).collect());
    }
}

sheet! {
    /// The whole effect of an import on one service, for programs.
    pub IMPORT import(effect: &ImportEffect) = {
        CHANGE change(&effect.response);
        DETAILS details(effect);
    }
}
