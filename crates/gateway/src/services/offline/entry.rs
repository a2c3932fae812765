//! Receives an entry: finds its time, its patient and a walk-in's slots, and proposes it.

use super::earlier_visit::was_seen_since;
use super::{counts_beds, own_facility, required_number};
use crate::access::Viewer;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::patients::entry::NewPatient;
use crate::patients::register::{consent_to_visit, register_with_seed, resembles_another};
use crate::patients::search::patient_of_booking;
use crate::search::slots::{listed_slots_between, service_zone};
use crate::state::GatewayState;
use api::Order as _;
use api::convert::{capacity, request};
use api::v1::ErrorReason;
use api::v1::patient_comparison::Verdict;
use api::{FieldError, Problem, free_text, names, time, v1};
use calendar::DAY_MINUTES;
use calendar::schedule::{is_closed_at, moment_at_minute};
use ledger::limits::{CANDIDATES_MAX, REASON_BYTES_MAX};
use ledger::model::{
    Day, Moment, OfflineEntry, OfflineKind, OfflineProblem, PersonId, Place, ServiceId, Text,
};
use ledger::operations::RecordOfflineEntry;
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use tonic::Code;

pub(super) async fn send(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SendOfflineEntryRequest,
) -> Result<v1::SendOfflineEntryResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let mut operation = parse(gateway, call, &view, input)?;

    // The ledger ignores a repetition, which must not register its patient again either.
    if view.offline_record(input.entry).is_none() {
        Box::pin(add_patient(gateway, call, &view, input, &mut operation)).await?;
    }
    let build = |_: &View, _: &_| Ok(Operation::RecordOfflineEntry(operation.clone()));
    let revision = gateway.change(call, input, build).await?.revision;

    let view = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let record = view.offline_record(input.entry).ok_or(ErrorReason::OutcomeUnknown)?;
    let problem = record.problem.map_or(0, |problem| problem as i32);
    Ok(v1::SendOfflineEntryResponse { problem, revision: revision.0 })
}

fn parse(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    input: &v1::SendOfflineEntryRequest,
) -> Result<RecordOfflineEntry, ApiError> {
    let missing = |field| FieldError::new(field, Problem::Missing);
    let moment = |field, value: Option<_>| time::moment(field, &value.ok_or(missing(field))?);
    let facility = own_facility(gateway, call, view, &input.parent)?;
    let kind = u8::try_from(input.kind)
        .ok()
        .and_then(OfflineKind::from_number)
        .ok_or_else(|| missing("kind"))?;

    let last_contact = moment("last_contact_time", input.last_contact_time)?;
    let age = input.age.map(|age| time::duration("age", &age)).transpose()?;
    let now = gateway.now(view);
    let time = estimate_time(moment("time", input.time)?, age, last_contact, now);

    let mut operation = RecordOfflineEntry {
        entry: OfflineEntry {
            id: required_number("entry", input.entry)?,
            facility,
            device: required_number("device", input.device)?,
            kind,
            time: time.unwrap_or(last_contact.min(now)),
            booking: None,
            service: None,
            quantity: input.quantity,
        },
        problem: time.is_none().then_some(OfflineProblem::UnknownTime),
        person: None,
        note: Text::default(),
        slots: Vec::new(),
        beds: None,
    };
    let entry = &mut operation.entry;
    match kind {
        OfflineKind::Arrival | OfflineKind::NoShow => {
            entry.booking = Some(names::commitment("booking", &input.booking)?);
        }
        OfflineKind::WalkIn => {
            let service = names::service(view, "service", &input.service)?;
            entry.service = Some(service);
            operation.slots = walk_in_slots(view, service, input.practitioner, entry.time)?;
        }
        OfflineKind::BedCount => {
            let available = Some(input.quantity);
            let count = v1::WardCount { beds: input.beds, available, ..Default::default() };
            entry.service = Some(names::service(view, "service", &input.service)?);
            operation.beds = capacity::parse_ward_count(&count)?.map(|(beds, _)| beds);
            if !counts_beds(gateway, call, view) {
                operation.problem = Some(OfflineProblem::NotPermitted);
            }
        }
        OfflineKind::Discarded => {}
    }
    Ok(operation)
}

/// Returns when an entry happened. The `stated` time is wrong if the device's clock was changed
/// before the entry, and its `age` if the clock was changed after it. If both are possible, the
/// earlier one keeps an old count from passing for a new one.
fn estimate_time(
    stated: Moment,
    age: Option<std::time::Duration>,
    last_contact: Moment,
    now: Moment,
) -> Option<Moment> {
    let by_age = age.and_then(|age| now.micros().checked_sub(age.as_micros().try_into().ok()?));
    let estimates = by_age.map(Moment::from_micros).into_iter().chain([stated]);
    estimates.filter(|time| (last_contact..=now).contains(time)).min()
}

/// Returns the day's open slots from the one that was running at `time`, or else the last.
fn walk_in_slots(
    view: &View,
    id: ServiceId,
    practitioner: u32,
    time: Moment,
) -> Result<Vec<Place>, ApiError> {
    let service = view.service(id).ok_or(Rejection::UnknownService)?;
    let zone = service_zone(view, service)?;
    let day = zone.to_local(time).date.day_number();
    let bounds = (moment_at_minute(zone, day, 0), moment_at_minute(zone, day, DAY_MINUTES));
    let (Ok(from), Ok(until)) = bounds else { return Ok(Vec::new()) };

    let mut slots = Vec::new();
    for (id, agenda) in service.agendas.iter().filter_map(|id| Some((*id, view.agenda(*id)?))) {
        for (start, slot) in listed_slots_between(id, agenda, from, until) {
            let place = Place::Slot(slot);
            let is_chosen = practitioner == 0 || view.practitioner(place) == Some(practitioner);
            if is_chosen && !agenda.is_blocked(slot.index) {
                slots.push((start, agenda.shape.slot_end(slot.index), place));
            }
        }
    }
    // A closure leaves open the slots that had begun when staff entered it.
    if let Some(timetable) = &service.timetable {
        slots.retain(|(start, _, place)| {
            let practitioner = view.practitioner(*place);
            is_closed_at(&timetable.schedule, zone, practitioner, time.max(*start)) == Ok(false)
        });
    }
    slots.order_by_key(|(start, ..)| *start);

    let first =
        slots.iter().position(|(_, end, _)| *end > time).unwrap_or(slots.len().saturating_sub(1));
    Ok(slots[first..].iter().take(CANDIDATES_MAX).map(|(.., place)| *place).collect())
}

/// Adds the patient, whom the worklist must name even after their booking is evicted.
async fn add_patient(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    input: &v1::SendOfflineEntryRequest,
    operation: &mut RecordOfflineEntry,
) -> Result<(), ApiError> {
    let OfflineEntry { facility, device, kind, booking, .. } = operation.entry;
    if let Some(booking) = booking {
        let viewer = Viewer::new(&call.caller, None, view, gateway.now(view))?;
        operation.person = patient_of_booking(gateway, &viewer, booking).await;
    }
    if kind != OfflineKind::WalkIn {
        return Ok(());
    }

    let details =
        input.details.as_ref().ok_or_else(|| FieldError::new("details", Problem::Missing))?;
    if view.offline_device(facility, device).is_some() {
        match identify(gateway, call, view, input, details).await? {
            Ok(person) => operation.person = Some(person),
            Err(problem) => operation.problem = Some(problem),
        }
    }
    if let Some(person) = operation.person
        && was_seen_since(gateway, view, person, &operation.entry).await?
    {
        operation.problem = Some(OfflineProblem::OtherVisit);
    }
    // Without identity keys, the note would be stored in clear.
    if operation.person.is_none() && gateway.settings.identity_keys.get().is_some() {
        operation.note = note(details);
    }
    Ok(())
}

/// Finds a walk-in among the facility's patients, or registers them. The outer error is temporary.
async fn identify(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    input: &v1::SendOfflineEntryRequest,
    details: &v1::PersonDetails,
) -> Result<Result<PersonId, OfflineProblem>, ApiError> {
    let consent = if input.consented { v1::Channel::Counter } else { v1::Channel::Unspecified };
    let request = v1::RegisterPatientRequest {
        details: Some(details.clone()),
        consent: consent.into(),
        policy_version: input.policy_version,
        request_id: derived_request_id(&input.request_id)?,
        ..Default::default()
    };
    let seed = shared_seed(gateway, view, details).unwrap_or(input.entry);
    let response = match register_with_seed(gateway, call, &request, seed.into()).await {
        Ok(response) => response,
        Err(error) if error.reason() == ErrorReason::NeedsPermission => {
            return Ok(Err(OfflineProblem::NoLegalBasis));
        }
        Err(error) => {
            return match error.code() {
                Code::InvalidArgument => Ok(Err(OfflineProblem::PatientUnclear)),
                Code::PermissionDenied => Ok(Err(OfflineProblem::NotPermitted)),
                Code::FailedPrecondition | Code::NotFound => Ok(Err(OfflineProblem::Rejected)),
                _ => Err(error),
            };
        }
    };

    let is_same =
        |it: &&v1::PatientMatch| it.comparison.is_some_and(|it| it.verdict() == Verdict::Same);
    let patient = match Vec::from_iter(response.duplicates.iter().filter(is_same))[..] {
        [only] => Some(only),
        _ => response.patient.as_ref(),
    };
    let Some(patient) = patient else { return Ok(Err(OfflineProblem::PatientUnclear)) };
    let Some(person) = request::parse_person_id("person", &patient.person)? else {
        return Ok(Err(OfflineProblem::PatientUnclear));
    };

    // Another device may have registered the same patient at the same time. Each looks again after
    // its own write, so at least one of them finds the other's record.
    if response.duplicates.is_empty() && resembles_another(gateway, call, details, person).await? {
        return Ok(Err(OfflineProblem::PatientUnclear));
    }

    // If the consent is rejected, the booking is too, and the entry goes on the worklist.
    if input.consented
        && !response.duplicates.is_empty()
        && let Err(error) = consent_to_visit(gateway, call, &request, person).await
        && matches!(error.code(), Code::Unavailable | Code::DeadlineExceeded)
    {
        return Err(error);
    }
    Ok(Ok(person))
}

/// Returns the request ID of a walk-in's consent.
fn derived_request_id(id: &str) -> Result<String, FieldError> {
    let id = request::row_uuid(request::parse_uuid("request_id", id)?, u32::MAX);
    Ok(uuid::Uuid::from_u128(id).to_string())
}

/// Returns a seed that is equal for all of today's entries of one patient, if they certainly are of
/// one. Two devices that send them at once then register the same ID.
fn shared_seed(gateway: &GatewayState, view: &View, details: &v1::PersonDetails) -> Option<u64> {
    let patient = NewPatient::parse(gateway, "", details).ok()?;
    let entry = patient.describe(view);
    let is_certain = matching::compare(&entry, &entry).verdict == matching::Verdict::Same;

    let today = Day::from_moment(gateway.now(view));
    is_certain.then(|| ledger::record_hash(today.0.into(), patient.details.phone.as_bytes()))
}

/// Joins what reception typed, which may be invalid, into one storable line. If it has a CURP or
/// an NSS, only the words without digits stay.
fn note(details: &v1::PersonDetails) -> Text<REASON_BYTES_MAX> {
    let mut parts = vec![&*details.full_name, &*details.birth_date, &*details.phone];
    parts.retain(|part| !part.is_empty());
    let mut line = parts.join(", ").replace(char::is_control, " ");
    if free_text::contains_identifier(&line) {
        let words = line.split(' ').filter(|word| !word.contains(char::is_numeric));
        line = words.chain([free_text::REDACTED]).collect::<Vec<_>>().join(" ");
    }

    Text::new(&line[..line.floor_char_boundary(REASON_BYTES_MAX)]).expect("the line fits")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::time::Duration;

    #[test]
    fn time_survives_one_change_of_the_devices_clock() {
        // The last contact was at 1000, the entry at 2000, and it is now 5000.
        for (change, stated, age, expected) in [
            ("none", 2000, Some(3000), Some(2000)),
            ("set back before the entry", 10, Some(3000), Some(2000)),
            ("set forward before the entry", 90_000, Some(3000), Some(2000)),
            ("set forward a little before the entry", 2600, Some(3000), Some(2000)),
            ("set back after the entry", 2000, None, Some(2000)),
            ("set forward after the entry", 2000, Some(90_000), Some(2000)),
            ("set back before the entry and corrected after it", 10, Some(4990), None),
        ] {
            let at = Moment::from_seconds;
            let time = estimate_time(at(stated), age.map(Duration::from_secs), at(1000), at(5000));
            assert_eq!(time, expected.map(at), "{change}");
        }
    }
}
