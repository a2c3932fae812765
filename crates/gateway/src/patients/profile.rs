//! One patient's details and visits.

use super::roster::Roster;
use crate::access::{CareParties, Resource, Viewer};
use crate::admission::CallContext;
use crate::blocking::run_blocking;
use crate::bookings::past_appointments;
use crate::errors::ApiError;
use crate::journal::index_wait::require_index;
use crate::limits::PROFILE_VISITS_MAX;
use crate::state::GatewayState;
use api::Order as _;
use api::convert::{commitment, request};
use api::v1::CommitmentStatus;
use api::{FieldError, Problem, v1};
use ledger::View;
use ledger::model::{PersonId, Place};
use replica::history::{HistoryPage, HistoryQuery, HistorySubject, PAGE_ENTRIES_MAX};
use std::cmp::Reverse;

pub(crate) async fn profile(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetPatientProfileRequest,
) -> Result<v1::GetPatientProfileResponse, ApiError> {
    let person = request::parse_person_id("person", &input.person)?
        .ok_or_else(|| FieldError::new("person", Problem::Missing))?;

    let mut view = gateway.view_for_access_check(call, None).await?;
    loop {
        let viewer = Viewer::new(&call.caller, input.author.as_ref(), &view, gateway.now(&view))?;
        let (person, _) = view.person(person)?;
        let roster = Roster::of(&viewer)?;
        let found = match roster.describe(gateway, &viewer, person) {
            Ok(found) => found,
            Err(denied) => {
                gateway.record_denial(call, &viewer, person).await;
                return Err(denied);
            }
        };
        if let Some(newer) = gateway.record_details_reads(call, &viewer, [found.access]).await? {
            view = newer;
            continue;
        }

        let mut response = v1::GetPatientProfileResponse {
            patient: Some(found.patient),
            revision: view.revision().0,
            ..Default::default()
        };
        if input.include_visits {
            add_visits(gateway, &viewer, person, &mut response).await;
        }
        return Ok(response);
    }
}

/// Live visits come from the ledger, so that they are listed even without the history.
async fn add_visits(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
    response: &mut v1::GetPatientProfileResponse,
) {
    let mut visits = live_visits(gateway, viewer, person);
    match past_visits(gateway, viewer, person).await {
        Ok(past) => visits.extend(past),
        Err(_) => response.incomplete = true,
    }

    visits.retain(is_listed);
    visits.order_by_key(|visit| Reverse(visit.slot_start_time.map(|start| start.seconds)));
    response.incomplete |= visits.len() > PROFILE_VISITS_MAX;
    visits.truncate(PROFILE_VISITS_MAX);
    response.visits = visits;
}

fn live_visits(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Vec<v1::Commitment> {
    let view = viewer.view;
    let visits = view.live_commitments_of_person(person).filter_map(|id| {
        let booking = view.commitment(id).filter(|it| matches!(it.place, Place::Slot(_)))?;
        viewer.decide(&Resource::CareParties(CareParties::for_booking(view, booking))).ok()?;
        Some(commitment::message(gateway, view, id, booking))
    });
    visits.collect()
}

async fn past_visits(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    person: PersonId,
) -> Result<Vec<v1::Commitment>, ApiError> {
    let view = viewer.view;
    let page = read_history(gateway, view, HistorySubject::Person(person)).await?;

    let mut visits = Vec::new();
    for entry in &page.entries {
        let is_live = view.commitment(entry.commitment).is_some_and(|it| it.status.is_live());
        let care = Resource::CareParties(CareParties::from_events(&entry.events));
        if !is_live && viewer.decide(&care).is_ok() {
            let visit = past_appointments::current_state(gateway, view, entry).await?;
            visits.extend(visit.filter(is_listed));
        }
        if visits.len() > PROFILE_VISITS_MAX {
            break;
        }
    }
    Ok(visits)
}

/// Whether a commitment was booked, was not moved, and is the first slot of its visit.
pub(crate) fn is_listed(visit: &v1::Commitment) -> bool {
    use CommitmentStatus::{Expired, Held, Released, Transferred};

    let follows_another =
        visit.joint_slots.iter().any(|slot| slot.end_time == visit.slot_start_time);
    !follows_another && !matches!(visit.status(), Held | Released | Expired | Transferred)
}

/// Returns the first page of a subject's history.
pub(crate) async fn read_history(
    gateway: &GatewayState,
    view: &View,
    subject: HistorySubject,
) -> Result<HistoryPage, ApiError> {
    let merged_person_ids = match subject {
        HistorySubject::Person(person) => view.ids_of(person).split_off(1),
        _ => Vec::new(),
    };
    let query = HistoryQuery { subject, merged_person_ids, after: None, limit: PAGE_ENTRIES_MAX };

    require_index(gateway, view.revision(), None).await?;
    let replica = gateway.replica.clone();
    Ok(run_blocking(move || replica.history(&query)).await?)
}
