//! Lists a facility's recent merges, and undoes one.

use crate::access::operations::waiting_entry;
use crate::access::{CareParties, Resource, Viewer};
use crate::admission::CallContext;
use crate::bookings::past_appointments;
use crate::details::registration::{former_details, known_patient};
use crate::errors::ApiError;
use crate::pagination::{Page, page_size, person_key};
use crate::patients::profile::{is_listed, read_history};
use crate::patients::required_person;
use crate::patients::roster::Roster;
use crate::patients::update::person_response;
use crate::state::GatewayState;
use api::convert::request;
use api::limits::PATIENT_MATCHES_MAX;
use api::v1::ErrorReason;
use api::{names, time, v1};
use ledger::model::{CommitmentId, Merge, Moment, PatientRecord, PersonId, Place, Role};
use ledger::operations::UndoMerge;
use ledger::{Operation, Rejection, Row};
use replica::history::HistorySubject;

/// The name of a CURP that was added after a merge.
const CURP_NAME: &str = "curp";

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListMergesRequest,
) -> Result<v1::ListMergesResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let person = request::parse_person_id("person", &input.person)?;
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;

    let mut all: Vec<_> = view.recent_merges(Roster::of(&viewer)?.facility, viewer.now).collect();
    if let Some(person) = person {
        let ids = view.ids_of(person);
        all.retain(|duplicate| ids.contains(duplicate));
    }

    let all = all.into_iter().filter_map(|id| {
        let merge = view.merge_of(id)?;
        Some(([!merge.time.micros(), person_key(id)], (id, merge)))
    });
    let size = page_size(input.page_size, PATIENT_MATCHES_MAX)?;
    let page = Page::cut(all.collect(), &input.page_token, 0, size, view.revision())?;
    let merges = disclose(gateway, call, &viewer, &page.entries).await?;
    let next_page_token = page.next_token;
    Ok(v1::ListMergesResponse { merges, next_page_token, revision: view.revision().0 })
}

/// Journals a read of the merged patients, and describes their merges.
async fn disclose(
    gateway: &GatewayState,
    call: &CallContext,
    viewer: &Viewer<'_>,
    merges: &[(PersonId, &Merge)],
) -> Result<Vec<v1::PatientMerge>, ApiError> {
    let mut reads = Vec::new();
    let mut messages = Vec::new();
    for &(duplicate, merge) in merges {
        let access = known_patient(gateway, viewer, merge.into).map(|(access, _)| access);
        let details =
            |former| access.and_then(|_| former_details(gateway, viewer, merge.into, former));
        messages.push(v1::PatientMerge {
            duplicate: request::person_bytes(Some(duplicate)),
            into: request::person_bytes(Some(merge.into)),
            duplicate_details: details(&merge.duplicate),
            survivor_details: details(&merge.survivor),
            merge_time: time::timestamp(merge.time),
            expire_time: time::timestamp(merge.deadline()),
            later_records: Vec::new(),
            revision: viewer.view.revision().0,
        });
        reads.extend(access);
    }

    gateway.record_details_reads(call, viewer, reads).await?;
    Ok(messages)
}

/// A merge that the caller may undo.
struct Undoable<'a> {
    merge: &'a Merge,
    /// The later records that the caller assigns.
    visible: Vec<(PatientRecord, v1::LaterRecord)>,
    /// The others. Other facilities entered them for the patient who has the CURP.
    hidden: Vec<PatientRecord>,
}

impl<'a> Undoable<'a> {
    async fn read(
        gateway: &GatewayState,
        viewer: &Viewer<'a>,
        duplicate: PersonId,
    ) -> Result<Self, ApiError> {
        let view = viewer.view;
        // Nobody else learns whether a person was merged.
        let facility = view.merge_of(duplicate).and_then(|merge| merge.facility);
        viewer.decide(&Resource::Merge(facility)).map_err(|_| Rejection::MergeFinal)?;
        let (merge, later) = view.undoable_merge(duplicate, viewer.now)?;

        let mut undoable = Self { merge, visible: Vec::new(), hidden: Vec::new() };
        for record in later {
            match describe_record(viewer, merge.into, record) {
                Some(message) => undoable.visible.push((record, message)),
                None => undoable.hidden.push(record),
            }
        }
        undoable.visible.extend(past_visits(gateway, viewer, merge).await?);
        Ok(undoable)
    }
}

/// Describes a record, if the caller may see it.
fn describe_record(
    viewer: &Viewer<'_>,
    person: PersonId,
    record: PatientRecord,
) -> Option<v1::LaterRecord> {
    let view = viewer.view;
    let may_see = |care| viewer.decide(&Resource::CareParties(care)).ok();
    let named = |name| v1::LaterRecord { name, ..Default::default() };
    let dated = |name, at: Moment| v1::LaterRecord { time: time::timestamp(at), ..named(name) };

    Some(match record {
        PatientRecord::OwnBooking { commitment } => {
            let booking = view.commitment(commitment)?;
            may_see(CareParties::for_booking(view, booking))?;
            let is_slot = matches!(booking.place, Place::Slot(_));
            let start = if is_slot { view.visit_start(booking) } else { booking.granted };
            let service = names::service_name(view, view.service_of(booking.place)?.0);
            v1::LaterRecord { service, ..dated(names::booking_name(commitment), start) }
        }
        PatientRecord::OwnReferral { referral: id } => {
            let referral = view.referral(id)?;
            may_see(CareParties::for_referral(view, referral))?;
            dated(names::referral_name(id), referral.requested)
        }
        PatientRecord::OwnWait { service } => {
            viewer.decide(&waiting_entry(view, service, person).ok()?).ok()?;
            let service = names::service_name(view, service);
            v1::LaterRecord { service: service.clone(), ..named(service) }
        }
        PatientRecord::OwnStudy { study: id } => {
            let study = view.studies().get(id).filter(|it| is_on_worklist(viewer, *it))?;
            let start = view.commitment(study.booking).map(|it| view.visit_start(it));
            let time = start.and_then(time::timestamp);
            v1::LaterRecord { time, ..named(names::numbered_name(id)) }
        }
        PatientRecord::OwnLine { line: id } => {
            let line = view.lines().get(id).filter(|it| is_on_worklist(viewer, *it))?;
            v1::LaterRecord {
                folio: line.folio.to_string(),
                ..dated(names::numbered_name(id), line.entered)
            }
        }
        PatientRecord::OwnDocument { document: id } => {
            let document = view.documents().get(id)?;
            viewer.decide(&Resource::Facility(document.custodian)).ok()?;
            named(names::numbered_name(id))
        }
        PatientRecord::OwnRequest { request: id } => {
            let request =
                view.document_requests().get(id).filter(|it| is_on_worklist(viewer, *it))?;
            dated(names::numbered_name(id), request.requested)
        }
        PatientRecord::OwnCurp => named(CURP_NAME.to_owned()),
    })
}

fn is_on_worklist(viewer: &Viewer<'_>, row: &impl Row) -> bool {
    viewer.author.role == Role::Operator || row.facilities().any(|at| viewer.works_at(at))
}

/// Returns the appointments that were booked after a merge and have ended.
async fn past_visits(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    merge: &Merge,
) -> Result<Vec<(PatientRecord, v1::LaterRecord)>, ApiError> {
    let view = viewer.view;
    let page = read_history(gateway, view, HistorySubject::Person(merge.into)).await?;
    let is_live = |id: CommitmentId| view.commitment(id).is_some_and(|it| it.status.is_live());

    let mut visits = Vec::new();
    for entry in &page.entries {
        let commitment = entry.commitment;
        let care = Resource::CareParties(CareParties::from_events(&entry.events));
        // A visit that was moved keeps the ID under which it was first booked.
        let is_survivors = entry
            .person()
            .is_some_and(|id| id == merge.into || merge.survivor.merged_from.contains(&id));
        if commitment < merge.next_commitment
            || !is_survivors
            || is_live(commitment)
            || viewer.decide(&care).is_err()
        {
            continue;
        }

        let visit = past_appointments::current_state(gateway, view, entry).await?;
        visits.extend(visit.filter(is_listed).map(|visit| {
            let message = v1::LaterRecord {
                name: names::booking_name(commitment),
                time: visit.slot_start_time,
                service: visit.service,
                folio: String::new(),
            };
            (PatientRecord::OwnBooking { commitment }, message)
        }));
    }
    Ok(visits)
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetMergeRequest,
) -> Result<v1::PatientMerge, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let duplicate = required_person("duplicate", &input.duplicate)?;
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;

    let Undoable { merge, visible, .. } = Undoable::read(gateway, &viewer, duplicate).await?;
    gateway.record_listed_people(call, [merge.into]);
    let message = disclose(gateway, call, &viewer, &[(duplicate, merge)]).await?.pop();
    let later_records = visible.into_iter().map(|(_, message)| message).collect();
    Ok(v1::PatientMerge { later_records, ..message.ok_or(Rejection::Internal)? })
}

pub(super) async fn undo(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UndoMergeRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let duplicate = required_person("duplicate", &input.duplicate)?;
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;

    let Undoable { visible, hidden, .. } = Undoable::read(gateway, &viewer, duplicate).await?;
    let mut undo = UndoMerge { duplicate, returned: Vec::new(), kept: Vec::new() };
    for (record, message) in visible {
        let lists = [&input.duplicate_records, &input.survivor_records];
        match lists.map(|names| names.contains(&message.name)) {
            [true, false] => undo.returned.push(record),
            [false, true] => undo.kept.push(record),
            _ => return Err(Rejection::RecordsUnassigned.into()),
        }
    }
    if undo.returned.contains(&PatientRecord::OwnCurp) {
        undo.returned.extend(hidden);
    } else {
        undo.kept.extend(hidden);
    }

    let operation = Operation::UndoMerge(undo);
    let revision = gateway.change(call, input, |_, _| Ok(operation.clone())).await?.revision;
    gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    Ok(person_response(duplicate, revision))
}
