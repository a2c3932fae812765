//! Tables for availability: days with free slots, and the slots of one day.

use super::cells::optional_label;
use super::schedules::{practitioner, quota};
use super::{labels, times};
use crate::formats::Cell;
use crate::sheet;
use api::v1;
use i18n::t;

sheet! {
    /// A day with free slots.
    pub FREE_DAY free_day(day: &v1::FreeDay) {
        "date" t!("column-free-day-date") => Cell::text(&day.date);
        "weekday" t!("column-free-day-weekday") => weekday(times::weekday(&day.date));
        "free" t!("column-free-day-free") => Cell::Count(day.free.into());
        "start_time" t!("column-free-day-start-time") =>
            times::time(day.start_time.as_ref(), &day.time_zone);
        "place" t!("column-free-day-place") => Cell::text(&day.place);
    }
}

sheet! {
    /// The column with the facility's name, which `CLINIC_DAY` puts before each day with free
    /// slots.
    CLINIC clinic(candidate: &v1::Candidate) {
        "display_name" t!("column-clinic-display-name") =>
            Cell::text(&candidate.facility_display_name);
    }
}

sheet! {
    /// A day with free slots at a place found by a search.
    pub CLINIC_DAY clinic_day(candidate: &v1::Candidate, day: &v1::FreeDay) = {
        CLINIC clinic(candidate);
        FREE_DAY free_day(day);
    }
}

sheet! {
    /// A slot.
    pub SLOT slot(slot: &v1::Slot) {
        let time = |time| times::time(time, &slot.time_zone);
        "place" t!("column-slot-place") => Cell::text(&slot.name);
        "start_time" t!("column-slot-start-time") => time(slot.start_time.as_ref());
        "end_time" t!("column-slot-end-time") => time(slot.end_time.as_ref());
        "free" t!("column-slot-free") => Cell::Count(slot.available.into());
        "kind" t!("column-slot-kind") => labels::kind(slot.kind.as_ref());
        "quota" t!("column-slot-quota") => optional_label(slot.quota, quota);
        "practitioner" t!("column-slot-practitioner") => practitioner(slot.practitioner);
    }
}

/// Returns the label of a weekday.
#[must_use]
pub fn weekday(number: i32) -> Cell {
    let (code, names) = match v1::Weekday::try_from(number).unwrap_or_default() {
        v1::Weekday::Unspecified => return Cell::Empty,
        v1::Weekday::Monday => ("monday", t!("output-monday")),
        v1::Weekday::Tuesday => ("tuesday", t!("output-tuesday")),
        v1::Weekday::Wednesday => ("wednesday", t!("output-wednesday")),
        v1::Weekday::Thursday => ("thursday", t!("output-thursday")),
        v1::Weekday::Friday => ("friday", t!("output-friday")),
        v1::Weekday::Saturday => ("saturday", t!("output-saturday")),
        v1::Weekday::Sunday => ("sunday", t!("output-sunday")),
    };
    Cell::Label { code, names }
}
