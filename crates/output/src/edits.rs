//! Describes edits in words: those that a restore dropped, and the hours that an undo restores.

use crate::changes::field_label;
use crate::{Cell, tables};
use api::names::last_segment;
use api::v1;
use api::v1::dropped_edit::Entry;
use i18n::{Language, t};
use prost_types::Timestamp;

/// How a reader names days, times, practitioners and services.
pub trait Labels {
    /// Returns the reader's language.
    fn language(&self) -> Language;

    /// Formats a date that is given as `2027-01-05`.
    fn day(&self, date: &str) -> String;

    /// Formats a time at the facility.
    fn time(&self, time: Timestamp) -> String;

    /// Names a practitioner.
    fn practitioner(&self, number: u32) -> String;

    /// Names a service, given its code.
    fn service(&self, code: &str) -> String;
}

/// The labels of the command line, which are what its commands accept.
pub struct PlainLabels<'a> {
    /// The reader's language.
    pub language: Language,
    /// The facility's IANA time zone.
    pub zone: &'a str,
}

impl Labels for PlainLabels<'_> {
    fn language(&self) -> Language {
        self.language
    }

    fn day(&self, date: &str) -> String {
        date.to_owned()
    }

    fn time(&self, time: Timestamp) -> String {
        tables::time(Some(&time), self.zone).to_display_text(self.language)
    }

    fn practitioner(&self, number: u32) -> String {
        t!(self.language, "recovery-edit-practitioner", number = number.to_string())
    }

    fn service(&self, code: &str) -> String {
        code.to_owned()
    }
}

/// Describes each edit in one line, and says if there are more.
pub fn describe_all(edits: &[v1::DroppedEdit], has_more: bool, labels: &dyn Labels) -> Vec<String> {
    let more = has_more.then(|| t!(labels.language(), "recovery-edit-more").to_owned());
    edits.iter().filter_map(|edit| describe(edit, labels)).chain(more).collect()
}

/// Returns `None` for an edit that this build does not know.
fn describe(edit: &v1::DroppedEdit, labels: &dyn Labels) -> Option<String> {
    let language = labels.language();
    let action = if edit.removal { "remove" } else { "add" };
    Some(match edit.entry.as_ref()? {
        Entry::Shift(shift) => {
            t!(language, "recovery-edit-shift", action, what = describe_shift(shift, labels))
        }
        Entry::Exception(exception) => {
            let what = describe_exception(exception, labels);
            match (exception.slot_minutes, exception.practitioner) {
                (0, 0) => t!(language, "recovery-edit-closure", action, what),
                (0, _) => t!(language, "recovery-edit-absence", action, what),
                _ => t!(language, "recovery-edit-session", action, what),
            }
        }
        Entry::CalendarPractitioner(number) => {
            t!(language, "recovery-edit-calendar", what = labels.practitioner(*number))
        }
        Entry::BlockedSlots(slots) => {
            let [start, end] = [slots.start_time?, slots.end_time?].map(|time| labels.time(time));
            let what = join([Some(format!("{start} – {end}")), host(slots.practitioner, labels)]);
            t!(language, "recovery-edit-slots", action, what)
        }
        Entry::Holiday(entry) => {
            let v1::Holiday { date, display_name, .. } = entry.holiday.as_ref()?;
            let what = format!("{}, {display_name} ({})", labels.day(date), entry.institution_code);
            t!(language, "recovery-edit-holiday", action, what)
        }
        Entry::PolicySetting(what) => t!(language, "recovery-edit-setting", action, what),
        Entry::Field(field) => {
            let what = field_label((*field).try_into().ok()?)?.into_language(language);
            t!(language, "recovery-edit-field", what)
        }
        Entry::ServiceCode(code) => {
            t!(language, "recovery-edit-service", action, what = labels.service(code))
        }
        Entry::Beds(ward) => {
            let what = labels.service(&ward.service_code);
            t!(language, "recovery-edit-beds", what, beds = ward.beds)
        }
        Entry::IntakeServiceCode(code) => {
            t!(language, "recovery-edit-intake", what = labels.service(code))
        }
        Entry::SuspendedServiceCode(code) if code.is_empty() => {
            t!(language, "recovery-edit-suspension", action)
        }
        Entry::SuspendedServiceCode(code) => {
            t!(language, "recovery-edit-ward-suspension", action, what = labels.service(code))
        }
    })
}

/// Describes the shifts that an undo leaves a clinic with, one per line.
pub fn describe_hours(schedule: &v1::Schedule, labels: &dyn Labels) -> Vec<String> {
    let (language, clinic) = (labels.language(), labels.service(last_segment(&schedule.service)));
    if schedule.shifts.is_empty() {
        return vec![t!(language, "change-resulting-no-shift", clinic)];
    }
    let shifts = schedule.shifts.iter().map(|shift| describe_shift(shift, labels));
    shifts.map(|shift| t!(language, "change-resulting-shift", clinic, shift)).collect()
}

fn describe_shift(shift: &v1::Shift, labels: &dyn Labels) -> String {
    let language = labels.language();
    let days = Cell::List(shift.weekdays.iter().copied().map(tables::weekday).collect());
    let day = |date: &String| (!date.is_empty()).then(|| labels.day(date));
    join([
        Some(days.to_display_text(language)),
        Some(hours(shift.from_minute, shift.until_minute)),
        slots(shift.slot_minutes, shift.capacity, language),
        host(shift.practitioner, labels),
        day(&shift.first_date).map(|day| t!(language, "recovery-edit-from", day)),
        day(&shift.last_date).map(|day| t!(language, "recovery-edit-until", day)),
    ])
}

fn describe_exception(exception: &v1::ScheduleException, labels: &dyn Labels) -> String {
    let v1::ScheduleException { first_date, last_date, from_minute, until_minute, .. } = exception;
    let mut days = vec![labels.day(first_date), labels.day(last_date)];
    days.dedup();
    join([
        Some(days.join(" – ")),
        (from_minute + until_minute > 0).then(|| hours(*from_minute, *until_minute)),
        slots(exception.slot_minutes, exception.capacity, labels.language()),
        host(exception.practitioner, labels),
    ])
}

fn hours(from: u32, until: u32) -> String {
    [from, until].map(|minute| format!("{:02}:{:02}", minute / 60, minute % 60)).join("–")
}

fn slots(minutes: u32, capacity: u32, language: Language) -> Option<String> {
    (minutes > 0).then(|| t!(language, "recovery-edit-visits", minutes, capacity = capacity.max(1)))
}

fn host(practitioner: u32, labels: &dyn Labels) -> Option<String> {
    (practitioner > 0).then(|| labels.practitioner(practitioner))
}

fn join<const N: usize>(parts: [Option<String>; N]) -> String {
    Vec::from_iter(parts.into_iter().flatten()).join(" · ")
}
