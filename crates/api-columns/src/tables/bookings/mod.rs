//! Tables for holds and bookings.

pub mod imports;

use super::cells::{nonzero_cell, optional_label, texts};
use super::schedules::{modality, practitioner};
use super::{labels, times};
use crate::formats::{Cell, Row};
use crate::sheet;
use api::v1;
use i18n::t;
use prost_types::Timestamp;
use uuid::Uuid;

sheet! {
    /// A table row for a new hold or booking, with times in its facility's time zone.
    pub GRANT grant(granted: &v1::Grant, response: &v1::GrantResponse, zone: &str) {
        "name" t!("column-grant-name") => Cell::text(&granted.name);
        "id" t!("column-grant-id") => Cell::Number(granted.id);
        "fencing" t!("column-grant-fencing") => Cell::Number(response.fencing);
        "place" t!("column-grant-place") => Cell::text(&granted.place);
        "expire_time" t!("column-grant-expire-time") =>
            times::time(response.expire_time.as_ref(), zone);
        "revision" t!("column-grant-revision") => Cell::Number(response.revision);
        "in_the_way" t!("column-grant-in-the-way") => texts(&response.in_the_way);
    }
}

sheet! {
    /// A hold that became a booking.
    pub CONFIRMED confirmed(name: &str, response: &v1::ChangeResponse) {
        "name" t!("column-confirmed-name") => Cell::text(name);
        "revision" t!("column-confirmed-revision") => Cell::Number(response.revision);
        "in_the_way" t!("column-confirmed-in-the-way") => texts(&response.in_the_way);
    }
}

sheet! {
    /// A hold or booking, with times in its facility's time zone.
    pub COMMITMENT row(
        commitment: &v1::Commitment, format_time: fn(Option<&Timestamp>, &str) -> Cell
    ) {
        let time = |time: &Option<Timestamp>| format_time(time.as_ref(), &commitment.time_zone);
        "name" t!("column-commitment-name") => Cell::text(&commitment.name);
        "status" t!("column-commitment-status") => labels::commitment_status(commitment.status);
        "place" t!("column-commitment-place") => Cell::text(&commitment.place);
        "overdue" t!("column-commitment-overdue") => Cell::Flag(commitment.overdue);
        "slot_start_time" t!("column-commitment-slot-start-time") =>
            time(&commitment.slot_start_time);
        "slot_end_time" t!("column-commitment-slot-end-time") => time(&commitment.slot_end_time);
        "deadline_time" t!("column-commitment-deadline-time") => time(&commitment.deadline_time);
        "grant_time" t!("column-commitment-grant-time") => time(&commitment.grant_time);
        "end_time" t!("column-commitment-end-time") => time(&commitment.end_time);
        "person" t!("column-commitment-person") => person(&commitment.person);
        "overcapacity_reason" t!("column-commitment-overcapacity-reason") =>
            Cell::text(&commitment.overcapacity_reason);
        "dispute_reason" t!("column-commitment-dispute-reason") =>
            Cell::text(&commitment.dispute_reason);
        "fencing" t!("column-commitment-fencing") => nonzero_cell(commitment.fencing);
        "undecided_time" t!("column-commitment-undecided-time") => time(&commitment.undecided_time);
        // If the patient has yet to decide whether to keep or release the booking, show the command
        // that records the decision. Only the patient can make it.
        "decide_with" t!("column-commitment-decide-with") =>
            commitment.undecided_time.as_ref().map_or(Cell::Empty, |_| {
                Cell::Text(format!("cupo consent decide {} --disposal keep|release", commitment.id))
            });
        "stranded" t!("column-commitment-stranded") =>
            Cell::Flag(commitment.stranded || commitment.study_needs_rebooking);
        "attending_time" t!("column-commitment-attending-time") =>
            time(&commitment.attending_time);
        "modality" t!("column-commitment-modality") =>
            optional_label(commitment.modality, modality);
        "practitioner" t!("column-commitment-practitioner") =>
            practitioner(commitment.practitioner);
        "series" t!("column-commitment-series") => Cell::text(&commitment.series);
        "transferred_to" t!("column-commitment-transferred-to") =>
            Cell::text(&commitment.transferred_to);
        "alert" t!("column-bed-alert") => optional_label(commitment.alert, labels::bed_alert);
        "unreceived" t!("presence-column-unreceived") => Cell::Flag(commitment.unreceived);
    }
}

sheet! {
    /// A table row for a stranded booking (one whose slot was removed) and its best alternative
    /// slot, with times in the facility's time zone.
    pub STRANDED stranded(entry: &v1::StrandedBooking) {
        let booking = entry.booking.clone().unwrap_or_default();
        let next = entry.places.first();
        let time = |time: Option<&Timestamp>| times::time(time, &booking.time_zone);
        "name" t!("column-stranded-name") => Cell::text(&booking.name);
        "slot_start_time" t!("column-stranded-slot-start-time") =>
            time(booking.slot_start_time.as_ref());
        "person" t!("column-stranded-person") => person(&booking.person);
        "next_place" t!("column-stranded-next-place") =>
            next.map_or(Cell::Empty, |slot| Cell::text(&slot.name));
        "next_start_time" t!("column-stranded-next-start-time") =>
            next.map_or(Cell::Empty, |slot| times::time(slot.start_time.as_ref(), &slot.time_zone));
        "other_places" t!("column-stranded-other-places") => Cell::Text(
            entry.places.iter().skip(1).map(|slot| &*slot.name).collect::<Vec<_>>().join(" "));
        "study" t!("care-column-study") => Cell::text(&booking.study);
    }
}

/// Returns the row of a hold or booking in a single facility's table.
#[must_use]
pub fn commitment(commitment: &v1::Commitment) -> Row<COMMITMENT> {
    row(commitment, times::time)
}

/// Returns the row of a hold or booking in a table that spans facilities.
#[must_use]
pub fn commitment_across_facilities(commitment: &v1::Commitment) -> Row<COMMITMENT> {
    row(commitment, times::moment)
}

/// Formats a person ID, which is random and meaningless outside cupo.
pub(super) fn person(bytes: &[u8]) -> Cell {
    Uuid::from_slice(bytes).map_or(Cell::Empty, |id| Cell::Text(id.to_string()))
}
