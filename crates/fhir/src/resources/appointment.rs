//! Appointment: a hold or booking of consecutive slots, or a proposal. Bed bookings are not
//! appointments.

use super::facility::location_reference;
use super::{service, slot};
use crate::context::{Context, linearizable};
use crate::error::{Error, Result};
use crate::ids::{self, AppointmentId};
use crate::limits::{PAGE_SIZE_MAX, VISIT_PART_SECONDS_MAX};
use crate::terminology::{
    BOOKING_STATUS, kind_concept, patient_reference, reference, specialty_concept,
};
use crate::time;
use api::Order as _;
use api::names::{Name, NameField};
use api::v1::list_booking_history_request::By;
use api::v1::{self, CommitmentStatus as Status, ErrorReason};
use i18n::Language;
use serde_json::{Value, json};
use uuid::Uuid;

/// The extension that stands in for a required value.
const ABSENT_REASON: &str = "http://hl7.org/fhir/StructureDefinition/data-absent-reason";

/// The extension that says when a hold expires.
const HOLD_EXPIRY: &str = "https://cupo.mx/fhir/StructureDefinition/hold-expires";

/// Reads an appointment.
pub async fn read(context: &Context) -> Result<Value> {
    let commitment = match context.parse_id(AppointmentId::parse)? {
        AppointmentId::Proposed(id, person) => {
            let slot = slot::fetch(context, &id).await?;
            let facility = context.facility(&slot.name).await?;
            let proposal = proposal(&slot, &facility.display_name, person, context.language());
            return Ok(proposal);
        }
        AppointmentId::Granted(id) => match fetch(context, id, None).await {
            // This node may not have applied a booking that another node has just acknowledged.
            Err(error) if error.reason == Some(ErrorReason::UnknownCommitment) => {
                fetch(context, id, linearizable()).await?
            }
            result => result?,
        },
    };
    let facility = context.facility(&commitment.service).await?;
    Ok(resource(&commitment, &facility, context.language()))
}

/// Fetches a hold or booking of a slot, from the history if the ledger has evicted it or its slot.
pub async fn fetch(
    context: &Context,
    id: u64,
    consistency: Option<v1::Consistency>,
) -> Result<v1::Commitment> {
    let name = Name::Booking(id).to_string();
    let response = rpc!(context, Bookings.get_booking(GetBookingRequest { name, consistency }));
    let error = match response.map(|it| it.commitment.unwrap_or_default()) {
        Ok(commitment) if commitment.slot_end_time.is_some() => return Ok(commitment),
        Ok(_) => Error::not_found("Appointment"),
        // Once a slot is gone, only the history shows that the booking was the caller's facility's.
        Err(error)
            if matches!(error.reason, Some(ErrorReason::Forgotten | ErrorReason::NotYours)) =>
        {
            error
        }
        Err(error) => return Err(error),
    };
    fetch_history(context, id).await?.and_then(|history| history.appointment).ok_or(error)
}

/// Fetches the events and the current state of a hold or booking.
pub async fn fetch_history(context: &Context, id: u64) -> Result<Option<v1::BookingHistory>> {
    let mut page = rpc!(
        context,
        Bookings.list_booking_history(ListBookingHistoryRequest {
            by: Some(By::Name(Name::Booking(id).to_string())),
            page_size: PAGE_SIZE_MAX,
            include_appointments: true,
        })
    )?;
    Ok(page.histories.pop())
}

/// Returns the slots of the visit that a commitment is part of, in order. The ledger has one
/// commitment for each slot of a long visit.
pub fn slots(commitment: &v1::Commitment) -> Vec<v1::Slot> {
    let own = v1::Slot {
        name: commitment.place.clone(),
        start_time: commitment.slot_start_time,
        end_time: commitment.slot_end_time,
        ..Default::default()
    };
    let start = |slot: &v1::Slot| time::moment(slot.start_time).unwrap_or_default();
    let mut joint = commitment.joint_slots.clone();
    joint.order_by_key(start);
    let mut visits = joint.chunk_by(|slot, next| match slot.end_time {
        Some(end) => next.start_time == Some(end),
        None => (1..=VISIT_PART_SECONDS_MAX).contains(&start(next).seconds_since(start(slot))),
    });
    visits.find(|visit| visit.contains(&own)).map_or_else(|| vec![own], <[_]>::to_vec)
}

/// Returns whether a commitment is for the first slot of its visit, whose ID the visit has.
pub fn starts_visit(commitment: &v1::Commitment) -> bool {
    commitment.slot_start_time.is_some()
        && slots(commitment)[0].start_time == commitment.slot_start_time
}

/// Returns the Appointment's status.
pub fn status(commitment: &v1::Commitment) -> &'static str {
    match commitment.status() {
        Status::Held => "pending",
        // An appointment whose outcome was never reported is not known to have been missed.
        Status::Booked | Status::Unreported => "booked",
        Status::Arrived => "arrived",
        Status::Fulfilled => "fulfilled",
        Status::NoShow => "noshow",
        Status::Released
        | Status::Expired
        | Status::Cancelled
        | Status::Transferred
        | Status::Withdrawn
        | Status::Unspecified => "cancelled",
    }
}

/// Converts a hold or booking to an Appointment.
pub fn resource(commitment: &v1::Commitment, facility: &v1::Facility, language: Language) -> Value {
    let instant = |time| time::instant(time, &commitment.time_zone);
    let parts = slots(commitment);
    let service = service::find(facility, &commitment.service);
    let slot = v1::Slot {
        service: commitment.service.clone(),
        kind: service.and_then(|service| service.kind),
        start_time: parts[0].start_time,
        end_time: parts.last().and_then(|last| last.end_time),
        time_zone: commitment.time_zone.clone(),
        ..Default::default()
    };
    let status = status(commitment);
    let answer = match status {
        "pending" => "tentative",
        "cancelled" => "declined",
        _ => "accepted",
    };
    // The facility can no longer attend a stranded booking, so the patient needs another slot.
    let answers = [answer, if commitment.stranded { "declined" } else { answer }];
    let mut resource =
        of_slot(&slot, &facility.display_name, &commitment.person, answers, language);
    let related = |name: &str| reference("Appointment", name.id());
    let expiry = if status == "pending" { instant(commitment.deadline_time) } else { None };
    resource["id"] = commitment.id.to_string().into();
    resource["status"] = status.into();
    let existing = parts.iter().filter(|part| part.end_time.is_some());
    resource["slot"] = existing.map(|part| reference("Slot", slot::id(part))).collect();
    if slot.end_time.is_none() {
        resource["_end"] =
            json!({ "extension": [{ "url": ABSENT_REASON, "valueCode": "unknown" }] });
    }
    resource["created"] = instant(commitment.grant_time).into();
    resource["extension"] =
        json!([expiry.map(|time| json!({ "url": HOLD_EXPIRY, "valueInstant": time }))]);
    resource["basedOn"] = json!([reference("ServiceRequest", commitment.referral.id())]);
    resource["supportingInformation"] = json!([related(&commitment.transferred_to)]);
    let preparation = service.map(|it| it.preparation.as_str()).filter(|it| !it.is_empty());
    resource["patientInstruction"] = preparation.filter(|_| commitment.end_time.is_none()).into();
    if status == "cancelled" {
        resource["cancelationReason"] = BOOKING_STATUS.concept(commitment.status, language);
    }
    resource
}

/// Converts a free slot to a proposed Appointment.
pub fn proposal(
    slot: &v1::Slot,
    facility: &str,
    person: Option<Uuid>,
    language: Language,
) -> Value {
    let mut resource =
        of_slot(slot, facility, &ids::person_bytes(person), ["needs-action"; 2], language);
    resource["id"] = AppointmentId::Proposed(slot::id(slot), person).to_string().into();
    resource["status"] = "proposed".into();
    resource["slot"] = json!([reference("Slot", slot::id(slot))]);
    resource
}

/// Returns the fields that proposals and bookings share. `answers` are the participation statuses
/// of the patient and of the facility.
fn of_slot(
    slot: &v1::Slot,
    facility: &str,
    person: &[u8],
    answers: [&str; 2],
    language: Language,
) -> Value {
    let kind = slot.kind.and_then(|kind| kind.kind);
    let start = time::instant(slot.start_time, &slot.time_zone);
    let end = time::instant(slot.end_time, &slot.time_zone);
    let participant = |actor: Value, status| {
        (!actor.is_null())
            .then(|| json!({ "actor": actor, "required": "required", "status": status }))
    };
    json!({
        "resourceType": "Appointment",
        "serviceType": [kind_concept(kind, language)],
        "specialty": [specialty_concept(kind, language)],
        "start": start,
        "end": end,
        "participant": [
            participant(patient_reference(person), answers[0]),
            participant(location_reference(&slot.service, facility), answers[1]),
            participant(reference("HealthcareService", ids::service_id(&slot.service)), answers[1]),
        ],
        "requestedPeriod": [{ "start": start, "end": end }],
    })
}
