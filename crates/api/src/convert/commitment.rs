//! Conversion of holds and bookings to messages.

use crate::convert::{referral_message, request};
use crate::free_text::{Decryptor, reveal};
use crate::input::{FieldError, Problem};
use crate::{names, time, v1};
use ledger::View;
use ledger::model::{
    Commitment, CommitmentId, Contact, Ending, FacilityId, Modality, Moment, Place, Status,
};

/// Converts a commitment's status to its protobuf enum.
#[must_use]
pub const fn status_message(status: Status) -> v1::CommitmentStatus {
    match status {
        Status::Held => v1::CommitmentStatus::Held,
        Status::Booked => v1::CommitmentStatus::Booked,
        Status::Arrived => v1::CommitmentStatus::Arrived,
        Status::Ended(ending) => ending_message(ending),
    }
}

/// Converts the way a commitment ended to its protobuf status.
#[must_use]
pub const fn ending_message(ending: Ending) -> v1::CommitmentStatus {
    match ending {
        Ending::Released => v1::CommitmentStatus::Released,
        Ending::Expired => v1::CommitmentStatus::Expired,
        Ending::Cancelled => v1::CommitmentStatus::Cancelled,
        Ending::Fulfilled => v1::CommitmentStatus::Fulfilled,
        Ending::NoShow => v1::CommitmentStatus::NoShow,
        Ending::Transferred => v1::CommitmentStatus::Transferred,
        Ending::Unreported => v1::CommitmentStatus::Unreported,
        Ending::Withdrawn => v1::CommitmentStatus::Withdrawn,
    }
}

/// Parses the mistakenly recorded status that a correction undoes. Returns the `Ending` if the
/// status ended the booking (fulfilled, no-show or cancelled), or `None` if it is `Arrived`.
///
/// # Errors
/// Fails if the status is not one that can be corrected.
pub fn parse_correctable_status(field: &str, actual: i32) -> Result<Option<Ending>, FieldError> {
    match v1::CommitmentStatus::try_from(actual) {
        Ok(v1::CommitmentStatus::Arrived) => Ok(None),
        Ok(v1::CommitmentStatus::Fulfilled) => Ok(Some(Ending::Fulfilled)),
        Ok(v1::CommitmentStatus::NoShow) => Ok(Some(Ending::NoShow)),
        Ok(v1::CommitmentStatus::Cancelled) => Ok(Some(Ending::Cancelled)),
        _ => Err(FieldError::new(field, Problem::UndefinedEnumValue { actual })),
    }
}

/// Converts a hold or booking to a message.
#[must_use]
pub fn message(
    decryptor: &dyn Decryptor,
    view: &View,
    id: CommitmentId,
    commitment: &Commitment,
) -> v1::Commitment {
    let extras = commitment.extras();
    let service = view.service_of_commitment(commitment);
    let flags = commitment.visit_flags();
    let slot = slot_times(view, commitment.place).map(|(start, end)| match flags.promised {
        Some(promised) => (promised, promised.plus_seconds(end.seconds_since(start))),
        None => (start, end),
    });
    let cancelled_start =
        commitment.cancelled_visit().map(|visit| flags.promised.unwrap_or(visit.start));
    let live = commitment.status.is_live();
    // An undone arrival leaves its time in the record.
    let has_come = matches!(commitment.status, Status::Arrived | Status::Ended(Ending::Fulfilled));
    let from = extras.transferred_from;
    let successor = extras.successor;
    let referral = commitment.referral().and_then(|id| view.referral(id));
    let study = view.study_of(id);
    let window = if study.is_some() { view.result_window(id) } else { Default::default() };
    let modality = modality_and_contact(view, id).map(|(modality, _)| modality);
    let text = |text: Option<_>| {
        text.map_or_else(String::new, |text| reveal(decryptor, view, commitment.person, text))
    };
    v1::Commitment {
        name: names::commitment_name(commitment.status, id),
        id: id.0,
        place: names::place_name(view, commitment.place),
        service: service.map_or_else(String::new, |(id, _)| names::service_name(view, id)),
        number: commitment.number,
        status: status_message(commitment.status).into(),
        joint_index: commitment.group.index.into(),
        joint_count: commitment.group.count.into(),
        joint_slots: joint_slots(view, id, commitment),
        overdue: commitment.overdue,
        silent: flags.silent,
        walk_in: flags.walk_in,
        consultation_time: commitment.consultation().and_then(|it| time::timestamp(it.since)),
        consultation_author: commitment.consultation().map(|it| request::author_message(it.by)),
        off_grid: flags.promised.is_some(),
        import_number: flags.import.unwrap_or(0),
        referral: commitment.referral().map(names::referral_name).unwrap_or_default(),
        wristband: referral.and_then(referral_message::wristband).unwrap_or_default(),
        fencing: commitment.fencing.0,
        // An ended commitment stores its end time in `deadline`.
        deadline_time: live.then(|| time::timestamp(commitment.deadline)).flatten(),
        end_time: (!live).then(|| time::timestamp(commitment.deadline)).flatten(),
        grant_time: time::timestamp(commitment.granted),
        arrive_time: commitment.arrived().filter(|_| has_come).and_then(time::timestamp),
        agreed_time: commitment.agreed().and_then(time::timestamp),
        sender: commitment
            .sender()
            .map_or_else(String::new, |id| names::facility_name(view, view.surviving_facility(id))),
        slot_start_time: cancelled_start.or(slot.map(|(start, _)| start)).and_then(time::timestamp),
        slot_end_time: slot.and_then(|(_, end)| time::timestamp(end)),
        person: request::person_bytes(commitment.person),
        author: commitment.author.map(request::author_message),
        basis: commitment.basis().map(request::basis_message),
        overcapacity_reason: text(extras.overcapacity.as_ref()),
        dispute_reason: text(extras.dispute.as_ref()),
        transferred_from: from.map_or_else(String::new, names::booking_name),
        undecided_time: extras.decision_deadline.and_then(time::timestamp),
        attending_time: extras.attendance_confirmed_at.and_then(time::timestamp),
        modality: modality.map_or(0, |modality| modality as i32),
        patient_waiting: live && modality == Some(Modality::Video) && has_patient_arrived(view, id),
        practitioner: view.practitioner(commitment.place).unwrap_or(0),
        series: commitment.series().map_or_else(String::new, names::booking_name),
        transferred_to: successor.map_or_else(String::new, names::booking_name),
        replaces: replaced_booking(view, id, commitment)
            .map_or_else(String::new, names::booking_name),
        stranded: view.is_stranded(id),
        unreceived: service.is_some_and(|(_, it)| view.is_unreceived(commitment, it.facility)),
        alert: view.bed_alert(id).map_or(0, |alert| alert as i32),
        study: study.map_or_else(String::new, |(id, _)| names::numbered_name(id)),
        study_needs_rebooking: study.is_some_and(|(_, flagged)| flagged),
        study_earliest_start_time: window.earliest_start.and_then(time::timestamp),
        study_latest_end_time: window.latest_end.and_then(time::timestamp),
        time_zone: time_zone_name(view, service.map(|(_, service)| service.facility)),
    }
}

/// Whether the patient has arrived for any slot or participant of a visit.
fn has_patient_arrived(view: &View, id: CommitmentId) -> bool {
    let mut bookings = view.visit_bookings(id).into_iter().filter_map(|it| view.commitment(it));
    bookings.any(|booking| booking.status == Status::Arrived)
}

/// Returns the slots of a commitment's service that were granted together with it.
fn joint_slots(view: &View, id: CommitmentId, commitment: &Commitment) -> Vec<v1::Slot> {
    if commitment.group.count <= 1 {
        return Vec::new();
    }
    let service_of = |place| view.service_of(place).map(|(service, _)| service);
    let members = commitment.group_ids(id).filter_map(|member| view.commitment(member));
    members
        .filter(|member| service_of(member.place) == service_of(commitment.place))
        .filter_map(|member| {
            let (start, _) = slot_times(view, member.place)?;
            Some(granted_slot(view, member.place, start))
        })
        .collect()
}

/// Returns the name and times of a slot that began at `start` when it was granted. If its agenda
/// has been evicted, only the start is known.
#[must_use]
pub fn granted_slot(view: &View, place: Place, start: Moment) -> v1::Slot {
    v1::Slot {
        name: names::place_name(view, place),
        start_time: time::timestamp(start),
        end_time: slot_times(view, place).and_then(|(_, end)| time::timestamp(end)),
        ..Default::default()
    }
}

/// If the commitment is a hold offered to someone on a waiting list, returns their existing booking
/// that accepting the offer would replace.
fn replaced_booking(
    view: &View,
    id: CommitmentId,
    commitment: &Commitment,
) -> Option<CommitmentId> {
    if commitment.status != Status::Held {
        return None;
    }
    let (service, entry) = view.service_of(commitment.place)?;
    let waiting_entry =
        entry.waiting_entries().iter().find(|waiting_entry| waiting_entry.hold == Some(id))?;
    view.booking_to_replace(service, waiting_entry, view.slot_start_of(commitment.place))
}

/// Returns a teleconsultation's modality and the specialist's contact details. The modality
/// defaults to telephone if the service has only a phone number.
#[must_use]
pub fn modality_and_contact(view: &View, id: CommitmentId) -> Option<(Modality, Option<&Contact>)> {
    let specialist = view.commitment(view.specialist_commitment(id)?)?;
    modality_and_contact_at(view, view.service_of(specialist.place)?.0, specialist.modality())
}

/// Returns a teleconsultation's modality and the contact details of the specialist's `service`.
/// `set` is the modality chosen for the booking, if any, and overrides the service's default.
#[must_use]
pub fn modality_and_contact_at(
    view: &View,
    service: ledger::model::ServiceId,
    set: Option<Modality>,
) -> Option<(Modality, Option<&Contact>)> {
    let timetable = view.service(service)?.timetable.as_ref();
    let contact = timetable.and_then(|timetable| timetable.schedule.contact.as_ref());
    let default_modality =
        contact.filter(|contact| contact.link.is_empty()).map(|_| Modality::Telephone);
    Some((set.or(default_modality).unwrap_or(Modality::Video), contact))
}

/// Returns a facility's time zone, or an empty string if the facility is unknown.
#[must_use]
pub fn time_zone_name(view: &View, facility: Option<FacilityId>) -> String {
    let entry = facility.and_then(|id| view.facility(id));
    entry.map_or_else(String::new, |entry| entry.profile.zone.to_string())
}

fn slot_times(view: &View, place: Place) -> Option<(Moment, Moment)> {
    match place {
        Place::Bed(_) => None,
        Place::Slot(slot) => {
            // Report no times if the ledger no longer has the slot, because the time zone needed to
            // display them may then be unknown too.
            let shape = view.agenda(slot.agenda).filter(|agenda| agenda.has_slot(slot))?.shape;
            Some((shape.slot_start(slot.index), shape.slot_end(slot.index)))
        }
    }
}
