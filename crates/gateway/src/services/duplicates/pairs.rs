//! The queue of possible duplicates. It is computed from the patients' details whenever it is read,
//! so it follows every import, correction and race. Only staff's decisions are stored.

use crate::access::Viewer;
use crate::admission::CallContext;
use crate::blocking::run_blocking;
use crate::errors::ApiError;
use crate::pagination::{Page, page_size, person_key};
use crate::patients::comparison::{describe, has_curp};
use crate::patients::directory::Directory;
use crate::patients::identity_change::{Request, apply_all};
use crate::patients::register::disclose;
use crate::patients::roster::Roster;
use crate::patients::update::person_response;
use crate::patients::{comparison, identity_change, required_person};
use crate::state::GatewayState;
use api::Order as _;
use api::convert::request;
use api::limits::PATIENT_MATCHES_MAX;
use api::v1::ErrorReason;
use api::{time, v1};
use ledger::model::{IdentityChange, Moment, PersonId, Place, Status};
use ledger::operations::MarkDifferent;
use ledger::{Operation, Rejection, View};
use matching::compare;
use std::cmp::Reverse;
use std::sync::Arc;

pub(super) async fn list(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::ListDuplicatesRequest,
) -> Result<v1::ListDuplicatesResponse, ApiError> {
    let call = call.with_author(input.author.as_ref())?;
    let size = page_size(input.page_size, PATIENT_MATCHES_MAX)?;
    let view = gateway.view_for_access_check(&call, None).await?;

    let shared = (Arc::clone(gateway), Arc::clone(&view), call.caller);
    let all = run_blocking(move || {
        let (gateway, view, caller) = shared;
        find_pairs(&gateway, &Viewer::new(&caller, None, &view, gateway.now(&view))?)
    })
    .await?;

    let total_size = all.len() as u32;
    let revision = view.revision();
    let page = Page::cut(all, &input.page_token, input.skip as usize, size, revision)?;
    let pairs = disclose_pairs(gateway, &call, view, &page.entries).await?;
    let next_page_token = page.next_token;
    Ok(v1::ListDuplicatesResponse { pairs, total_size, next_page_token, revision: revision.0 })
}

/// A pair, after its sort key in the queue.
type QueuedPair = ([u64; 4], [PersonId; 2]);

/// Returns the undecided pairs. It leaves out those that reception cannot merge:
/// temporary records, which are identified instead, and patients who have died.
fn find_pairs(gateway: &GatewayState, viewer: &Viewer<'_>) -> Result<Vec<QueuedPair>, ApiError> {
    let view = viewer.view;
    let directory = Directory::load(gateway, viewer, Roster::of(viewer)?.facility);
    let is_mergeable = |id: &PersonId| {
        view.person(*id).is_ok_and(|(_, it)| !it.status.is_temporary() && !it.has_died())
    };

    let pairs = directory
        .pairs()
        .filter(|(pair, _)| pair.iter().all(is_mergeable))
        .filter(|([one, other], _)| !view.are_marked_different(*one, *other))
        .map(|(pair, comparison)| {
            let visit = next_visit(viewer, pair).unwrap_or(Moment::MAX);
            let doubt = i32::MAX.abs_diff(comparison.bits).into();
            ([visit.micros(), doubt, person_key(pair[0]), person_key(pair[1])], pair)
        });
    Ok(pairs.collect())
}

/// Returns the start of the earliest appointment that two patients have at the caller's facility.
fn next_visit(viewer: &Viewer<'_>, pair: [PersonId; 2]) -> Option<Moment> {
    let view = viewer.view;
    let ids = pair.into_iter().flat_map(|person| view.live_commitments_of_person(person));
    ids.filter_map(|id| view.commitment(id))
        .filter(|it| matches!(it.place, Place::Slot(_)) && it.status != Status::Held)
        .filter(|it| view.service_of(it.place).is_some_and(|(_, at)| viewer.works_at(at.facility)))
        .map(|it| view.visit_start(it))
        .min()
}

/// Journals a read of these patients, and returns the pairs of which the caller sees both.
async fn disclose_pairs(
    gateway: &GatewayState,
    call: &CallContext,
    view: Arc<View>,
    pairs: &[[PersonId; 2]],
) -> Result<Vec<v1::PatientPair>, ApiError> {
    let patients = disclose(gateway, call, Arc::clone(&view), pairs.as_flattened()).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let find = |id: PersonId| {
        let patient = patients.iter().find(|it| it.person == request::person_bytes(Some(id)))?;
        Some((patient.clone(), describe(&view, id, patient.details.as_ref()?)))
    };

    let messages = pairs.iter().filter_map(|&pair @ [one, other]| {
        let mut both = [find(one)?, find(other)?];
        both.order_by_key(|(patient, _)| Reverse(completeness(patient)));
        let [(survivor, first), (duplicate, second)] = both;
        Some(v1::PatientPair {
            survivor: Some(survivor),
            duplicate: Some(duplicate),
            comparison: Some(comparison::message(&compare(&first, &second))),
            next_visit_time: next_visit(&viewer, pair).and_then(time::timestamp),
            marked_different: view.are_marked_different(one, other),
            revision: view.revision().0,
        })
    });
    Ok(messages.collect())
}

/// Orders records by which one a merge should keep.
fn completeness(patient: &v1::PatientMatch) -> (bool, bool, usize) {
    let letters = patient.details.iter().flat_map(|it| it.full_name.matches(char::is_alphabetic));
    (patient.has_curp, patient.age_years.is_some(), letters.count())
}

/// Returns the current IDs of two of the caller's patients.
async fn own_patients(
    gateway: &GatewayState,
    call: &CallContext,
    viewer: &Viewer<'_>,
    pair: [PersonId; 2],
) -> Result<[PersonId; 2], ApiError> {
    let roster = Roster::of(viewer)?;
    for person in pair {
        if roster.get(gateway, viewer, person).is_none() {
            gateway.record_denial(call, viewer, person).await;
            return Err(Rejection::NotYours.into());
        }
    }
    Ok([viewer.view.person(pair[0])?.0, viewer.view.person(pair[1])?.0])
}

pub(super) async fn compare_patients(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ComparePatientsRequest,
) -> Result<v1::PatientPair, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let pair = [required_person("person", &input.person)?, required_person("other", &input.other)?];
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;

    let pair = own_patients(gateway, call, &viewer, pair).await?;
    if pair[0] == pair[1] {
        return Err(Rejection::SamePerson.into());
    }
    let found = disclose_pairs(gateway, call, Arc::clone(&view), &[pair]).await?.pop();
    Ok(found.ok_or(Rejection::NotYours)?)
}

pub(super) async fn merge(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::MergePatientsRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    request::parse_uuid("request_id", &input.request_id)?;
    let duplicate = required_person("duplicate", &input.duplicate)?;
    let into = required_person("into", &input.into)?;
    if duplicate == into {
        return Err(Rejection::SamePerson.into());
    }

    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let [mut person, mut into] = own_patients(gateway, call, &viewer, [duplicate, into]).await?;
    if person == into {
        return Ok(person_response(into, view.revision()));
    }
    if view.are_marked_different(person, into) && !input.override_different {
        return Err(ErrorReason::MarkedDifferent.into());
    }
    if has_curp(view.person(person)?.1) {
        std::mem::swap(&mut person, &mut into);
    }

    let change = IdentityChange::MergeInto { into };
    let request = Request { person, change, is_chosen_pair: true, consent: None };
    let merging = Box::pin(identity_change::apply(gateway, call, &view, request));
    let (survivor, view) = gateway.while_key_is_stable(call, merging).await?;
    Ok(person_response(survivor, view.revision()))
}

pub(super) async fn mark_different(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::MarkDifferentRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    request::parse_uuid("request_id", &input.request_id)?;
    let pair = [required_person("person", &input.person)?, required_person("other", &input.other)?];
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;

    let [person, other] = own_patients(gateway, call, &viewer, pair).await?;
    let mark = Operation::MarkDifferent(MarkDifferent { person, other, different: !input.undo });
    let revision = apply_all(gateway, call, &viewer, [mark]).await?;
    gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    Ok(v1::ChangeResponse { revision: revision.0, ..Default::default() })
}
