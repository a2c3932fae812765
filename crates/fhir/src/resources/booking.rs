//! Changes to appointments: `$hold` (IHE ITI-116), `$book` (ITI-117) and updates.
//!
//! Taking a slot uses the request's idempotency key. Confirming, moving and cancelling need none:
//! they succeed if the appointment already has the requested status and time.

use super::patient::Patient;
use super::requested_visit::{RequestedVisit, is_patient};
use super::{appointment, slot};
use crate::context::{Context, linearizable, min_revision, new_request_id};
use crate::error::{Error, Result};
use crate::ids::{self, AppointmentId, SlotId};
use crate::parameters::Parameter;
use crate::reply::{self, Reply};
use crate::terminology::values_at;
use crate::version;
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status, ErrorReason};
use i18n::t;
use serde_json::Value;
use uuid::Uuid;

const REFERENCE: &str = "appointment-reference";
const RESOURCE: &str = "appointment-resource";

/// The parameters of `$hold`. IHE defines only the first.
pub const HOLD_PARAMETERS: &[Parameter] = &[
    Parameter::new(REFERENCE, "reference"),
    Parameter::new(RESOURCE, "resource"),
    Parameter::new("patient-reference", "reference"),
    Parameter::new("patient-resource", "resource"),
    Parameter::new("ask-consent", "token"),
    Parameter::new("allow-conflict", "token"),
];

/// The parameters of `$book`. IHE does not define the last three.
pub const BOOK_PARAMETERS: &[Parameter] = &[
    Parameter::new(REFERENCE, "reference"),
    Parameter::new(RESOURCE, "resource"),
    Parameter::new("patient-resource", "resource"),
    Parameter::new("comment", "string"),
    Parameter::new("patient-reference", "reference"),
    Parameter::new("ask-consent", "token"),
    Parameter::new("allow-conflict", "token"),
];

/// Holds a proposed appointment.
pub async fn hold(context: &Context) -> Result<Reply> {
    let (AppointmentId::Proposed(slot, person), visit) = parse_operation(context)? else {
        return Err(Error::invalid(REFERENCE, "Appointment/ID ($find) | Slot/ID"));
    };
    check_status(&visit, &["proposed", "pending"])?;
    let held = take(context, &slot, person, &visit, Status::Held).await?;
    Ok(reply::operation_result(context, vec![held]))
}

/// Books a proposed or held appointment, or moves or cancels one.
pub async fn book(context: &Context) -> Result<Reply> {
    let changed = match parse_operation(context)? {
        (AppointmentId::Granted(id), visit) => {
            check_status(&visit, &["booked", "cancelled", "pending"])?;
            change(context, id, visit).await?
        }
        (AppointmentId::Proposed(slot, person), visit) => {
            check_status(&visit, &["booked", "pending", "proposed"])?;
            take(context, &slot, person, &visit, Status::Booked).await?
        }
    };
    if context.parameters.get("comment").is_some() {
        context.warn(t!("fhir-comment-not-stored"));
    }
    Ok(reply::operation_result(context, vec![changed]))
}

/// Confirms, moves or cancels an appointment.
pub async fn update(context: &Context) -> Result<Value> {
    let id = context.parse_id(ids::number)?;
    let visit = RequestedVisit::parse(context, &context.body)?;
    check_status(&visit, &["booked", "cancelled"])?;
    change(context, id, visit).await
}

fn parse_operation(context: &Context) -> Result<(AppointmentId, RequestedVisit<'_>)> {
    context.parameters.exactly_one(&[REFERENCE, RESOURCE])?;
    let resource = context.parameters.resource(RESOURCE, "Appointment")?;
    let visit = RequestedVisit::parse(context, resource.unwrap_or(&Value::Null))?;
    let id = if resource.is_some() { identify(&visit)? } else { referenced(context)? };
    Ok((id, visit))
}

fn check_status(visit: &RequestedVisit<'_>, allowed: &[&str]) -> Result<()> {
    if visit.resource.is_null() || allowed.iter().any(|it| visit.resource["status"] == *it) {
        return Ok(());
    }
    Err(Error::invalid("Appointment.status", &allowed.join(" | ")))
}

/// Parses `appointment-reference`. A Slot stands for the proposal of that slot.
fn referenced(context: &Context) -> Result<AppointmentId> {
    let expected = "Appointment/ID | Slot/ID";
    let text =
        context.parameters.get(REFERENCE).ok_or_else(|| Error::required(REFERENCE, expected))?;
    let slot = context.referenced_id("Slot", text).and_then(SlotId::parse);
    let proposed = slot.map(|slot| AppointmentId::Proposed(slot, None));
    let id = context.referenced_id("Appointment", text).and_then(AppointmentId::parse);
    id.or(proposed).ok_or_else(|| Error::invalid(REFERENCE, expected))
}

/// Identifies an Appointment by its ID or, if it has none, by its slot.
fn identify(visit: &RequestedVisit<'_>) -> Result<AppointmentId> {
    if let Some(id) = visit.resource.get("id").filter(|id| !id.is_null()) {
        let id = id.as_str().and_then(AppointmentId::parse);
        return id.ok_or_else(|| Error::not_found("Appointment").at(RESOURCE));
    }
    let slot = visit.slots.first().ok_or_else(|| Error::required("Appointment.slot", "Slot/ID"))?;
    Ok(AppointmentId::Proposed(slot.clone(), None))
}

/// Returns every mention of the patient: in the parameters, the proposal and the participants.
fn named_patients(
    context: &Context,
    proposed_for: Option<Uuid>,
    resource: &Value,
) -> Result<Vec<Patient>> {
    let mut patients: Vec<Patient> = Patient::from_operation(context)?.into_iter().collect();
    patients.extend(proposed_for.map(Patient::Id));
    let mut actors =
        values_at(resource, "participant.actor").into_iter().filter(|it| is_patient(it));
    let field = "Appointment.participant.actor";
    patients
        .extend(actors.next().map(|it| Patient::from_reference(context, field, it)).transpose()?);
    match actors.next() {
        Some(_) => {
            Err(Error::bad_request(field, t!("fhir-too-many-values", field = "Patient", max = 1)))
        }
        None => Ok(patients),
    }
}

/// Returns the person that all mentions, and `expected` if it is set, agree on.
async fn same_person(
    context: &Context,
    patients: &[Patient],
    mut expected: Option<Option<Uuid>>,
) -> Result<Option<Uuid>> {
    for patient in patients {
        let person = Some(patient.register(context).await?);
        if *expected.get_or_insert(person) != person {
            return Err(Error::unprocessable("patient-resource", t!("fhir-other-patient")));
        }
    }
    Ok(expected.flatten())
}

fn place(slot: &v1::Slot) -> v1::Place {
    v1::Place { place: Some(v1::place::Place::Name(slot.name.clone())) }
}

/// Holds or books all slots of a visit, or none.
async fn take(
    context: &Context,
    first: &SlotId,
    proposed_for: Option<Uuid>,
    visit: &RequestedVisit<'_>,
    status: Status,
) -> Result<Value> {
    let another = context.parameters.flag("allow-conflict")?;
    let ask_person = context.parameters.flag("ask-consent")?;
    let patients = named_patients(context, proposed_for, visit.resource)?;
    let first = slot::fetch(context, first).await?;
    let facility = context.facility(&first.name).await?;
    let proposal = appointment::proposal(&first, "", proposed_for, context.language());
    version::check_if_match(&context.headers, &proposal)?;
    visit.check_details(&proposal, &Value::Null, &facility.time_zone)?;
    let slots = visit.slots_from(first).await?;
    let legs = slots.iter().map(|slot| v1::Leg { candidates: vec![place(slot)] }).collect();
    let person = ids::person_bytes(same_person(context, &patients, None).await?);
    let request_id = context.request_id().await?;
    let granted = if status == Status::Held {
        rpc!(
            context,
            Bookings.create_hold(CreateHoldRequest {
                legs,
                person,
                ask_person,
                another,
                request_id
            })
        )?
    } else {
        rpc!(context, Bookings.book(BookRequest { legs, person, ask_person, another, request_id }))?
    };
    let id = granted.grants.first().map_or(0, |grant| grant.id);
    warn_of_conflicts(context, &granted.in_the_way);
    read_back(context, id, &facility, min_revision(granted.revision)).await
}

/// Gives an existing appointment the requested status and time.
async fn change(context: &Context, id: u64, visit: RequestedVisit<'_>) -> Result<Value> {
    let current = appointment::fetch(context, id, linearizable()).await?;
    let facility = context.facility(&current.service).await?;
    let resource = appointment::resource(&current, &facility, context.language());
    version::check_if_match(&context.headers, &resource)?;
    let patients = named_patients(context, None, visit.resource)?;
    same_person(context, &patients, Some(ids::person_id(&current.person))).await?;
    let is_unmoved = visit.is_at(&appointment::slots(&current));
    let cancels = visit.resource["status"] == "cancelled";
    match current.status() {
        Status::Cancelled | Status::Released | Status::Expired if cancels => Ok(resource),
        _ if cancels && is_unmoved => cancel(context, current, &facility).await,
        _ if cancels => Err(Error::unchangeable("Appointment.slot")),
        _ if is_unmoved => {
            visit.check_details(&resource, &resource, &facility.time_zone)?;
            confirm(context, current, &facility).await
        }
        Status::Held => Err(Error::unprocessable("Appointment.slot", t!("fhir-cannot-move"))),
        _ => transfer(context, current, &resource, visit).await,
    }
}

/// Moves a booking in one commit, and returns the appointment that replaces it.
async fn transfer(
    context: &Context,
    booking: v1::Commitment,
    current: &Value,
    mut visit: RequestedVisit<'_>,
) -> Result<Value> {
    check_status(&visit, &["booked"])?;
    let destinations = visit.destinations(&booking).await?;
    let first = &destinations[0][0];
    let facility = context.facility(&first.name).await?;
    let proposal = appointment::proposal(first, "", None, context.language());
    visit.check_details(&proposal, current, &facility.time_zone)?;
    let part = appointment::slots(&booking).iter().position(|slot| slot.name == booking.place);
    let targets: Vec<&v1::Slot> = destinations.iter().map(|it| &it[part.unwrap_or(0)]).collect();
    if let Some(id) = booking.transferred_to.number() {
        let successor = appointment::fetch(context, id, linearizable()).await?;
        let is_retry = targets.iter().any(|slot| slot.name == successor.place);
        if is_retry && successor.status() == Status::Booked {
            return Ok(appointment::resource(&successor, &facility, context.language()));
        }
    }
    let moved = rpc!(
        context,
        Bookings.transfer_booking(TransferBookingRequest {
            name: booking.name,
            candidates: targets.into_iter().map(place).collect(),
            request_id: context.request_id().await?,
        })
    )?;
    warn_of_conflicts(context, &moved.in_the_way);
    let own = moved.grants.get(booking.joint_index as usize).or(moved.grants.first());
    let id = own.map_or(0, |grant| grant.id);
    read_back(context, id, &facility, min_revision(moved.revision)).await
}

async fn confirm(
    context: &Context,
    held: v1::Commitment,
    facility: &v1::Facility,
) -> Result<Value> {
    let v1::Commitment { id, name, fencing, .. } = held;
    let request_id = new_request_id();
    let result =
        rpc!(context, Bookings.confirm_hold(ConfirmHoldRequest { name, fencing, request_id }));
    finish(context, id, facility, result, &[ErrorReason::AlreadyBooked]).await
}

async fn cancel(
    context: &Context,
    current: v1::Commitment,
    facility: &v1::Facility,
) -> Result<Value> {
    let is_hold = current.status() == Status::Held;
    let v1::Commitment { id, name, fencing, .. } = current;
    let request_id = new_request_id();
    let result = if is_hold {
        rpc!(context, Bookings.release_hold(ReleaseHoldRequest { name, fencing, request_id }))
    } else {
        rpc!(
            context,
            Bookings.cancel_booking(CancelBookingRequest { name, visit_only: true, request_id })
        )
    };
    let done = [ErrorReason::AlreadyReleased, ErrorReason::Expired, ErrorReason::AlreadyCancelled];
    finish(context, id, facility, result, &done).await
}

/// Reads an appointment after a change. A rejection in `already_done` counts as a success.
async fn finish(
    context: &Context,
    id: u64,
    facility: &v1::Facility,
    result: Result<v1::ChangeResponse>,
    already_done: &[ErrorReason],
) -> Result<Value> {
    let consistency = match result {
        Ok(changed) => {
            warn_of_conflicts(context, &changed.in_the_way);
            min_revision(changed.revision)
        }
        Err(error) if error.reason.is_some_and(|it| already_done.contains(&it)) => linearizable(),
        Err(error) => return Err(error),
    };
    read_back(context, id, facility, consistency).await
}

/// Warns of the patient's other holds and bookings with these names.
fn warn_of_conflicts(context: &Context, names: &[String]) {
    if !names.is_empty() {
        let others: Vec<&str> = names.iter().map(|name| name.id()).collect();
        context.warn(t!("fhir-conflicts", others = others.join(", ")));
    }
}

async fn read_back(
    context: &Context,
    id: u64,
    facility: &v1::Facility,
    consistency: Option<v1::Consistency>,
) -> Result<Value> {
    match appointment::fetch(context, id, consistency).await {
        Ok(commitment) => Ok(appointment::resource(&commitment, facility, context.language())),
        // A late retry of a request whose appointment has ended since.
        Err(error) if error.reason == Some(ErrorReason::Forgotten) => Err(error),
        Err(_) => Err(Error::applied_but_not_read(&format!("Appointment/{id}"))),
    }
}
