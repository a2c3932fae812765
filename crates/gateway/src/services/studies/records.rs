//! Books, cancels and reads studies.

use super::orders;
use crate::access::care::study_parties;
use crate::admission::CallContext;
use crate::care::listing::{ListRequest, is_wanted};
use crate::care::{facility_or_own, person_or_self, view_after};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::care::study;
use api::{FieldError, InputError, Problem, names, v1};
use ledger::model::{CommitmentId, ServiceKind, Study, StudyId};
use ledger::operations::{BookStudy, CancelStudy};
use ledger::{Operation, Rejection, View};
use std::sync::Arc;

pub(super) async fn book(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::BookStudyRequest,
) -> Result<v1::StudyResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let patient = person_or_self(gateway, call, input.person.as_ref())?;
    let result_seconds = study::parse_result_seconds(input.result_duration.as_ref())?;
    let replaces = Some(&input.replaces)
        .filter(|name| !name.is_empty())
        .map(|name| names::numbered("replaces", name))
        .transpose()?;
    if input.without_visit && !input.visit_place.is_empty() {
        let problem = Problem::MutuallyExclusive { other: "without_visit" };
        return Err(FieldError::new("visit_place", problem).into());
    }
    let mut order = None;
    if let Some(input) = &input.order {
        let view = gateway.replica.view();
        orders::check_enabled(gateway, &view)?;
        let facility = facility_or_own(&view, call, "").ok();
        order = Some(Arc::new(study::parse_order(input, facility)?));
    }

    let operation = |view: &View, input: &v1::BookStudyRequest| {
        let unknown = || InputError::unknown("replaces", &input.replaces, Rejection::UnknownStudy);
        let old = replaces.map(|id| view.studies().get(id).ok_or_else(unknown)).transpose()?;
        let person = match (&patient, old) {
            (Some(patient), _) => patient.find("person", view)?,
            (None, Some(old)) => old.person,
            (None, None) => return Err(FieldError::new("person", Problem::Missing).into()),
        };

        // A correction of the order keeps both slots.
        let has_slots = !input.study_place.is_empty() || !input.visit_place.is_empty();
        let corrected = old.filter(|_| input.order.is_some() && !has_slots);
        let slot = |field, name: &str, kept: Option<CommitmentId>| {
            let kept = kept.and_then(|id| view.commitment(id));
            match kept.filter(|booking| booking.status.is_live()) {
                Some(booking) => Ok(booking.place),
                None => names::place(view, field, name),
            }
        };

        let order = order.clone();
        let visit = || slot("visit_place", &input.visit_place, corrected.map(|it| it.visit));
        let is_alone = input.without_visit
            || input.visit_place.is_empty() && old.is_some_and(|it| it.consultation().is_none());
        let visit = (!is_alone).then(visit).transpose()?;
        let without_visit = is_alone.then_some(true);
        if let Some(old) = old.filter(|it| it.result.is_some() && input.study_place.is_empty()) {
            let visit = visit.ok_or_else(|| FieldError::new("visit_place", Problem::Missing))?;
            let result_seconds = old.result_seconds;
            let book = BookStudy {
                person,
                study: None,
                visit,
                result_seconds,
                replaces,
                order,
                without_visit,
            };
            return Ok(Operation::BookStudy(book));
        }
        let study = slot("study_place", &input.study_place, corrected.map(|it| it.booking))?;
        let usual = match view.service_of(study).map(|(_, service)| service.profile.kind) {
            Some(ServiceKind::Outpatient(kind)) => kind.result_seconds(),
            Some(_) => None,
            None => {
                let name = &input.study_place;
                return Err(InputError::unknown("study_place", name, Rejection::UnknownAgenda));
            }
        };
        let result_seconds =
            result_seconds.or(old.map(|old| old.result_seconds)).or(usual).unwrap_or_default();
        Ok(Operation::BookStudy(BookStudy {
            person,
            study: Some(study),
            visit: visit.unwrap_or(study),
            without_visit,
            result_seconds,
            replaces,
            order,
        }))
    };
    let changed = gateway.change(call, input, operation).await?;
    let (view, id) = view_after(gateway, call, None, &changed).await?;
    let record = view.studies().get(id).ok_or(Rejection::UnknownStudy)?;
    let study = Some(study::message(gateway, &view, id, record, gateway.now(&view)));
    Ok(v1::StudyResponse { study, revision: changed.revision.0 })
}

pub(super) async fn cancel(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CancelStudyRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let study = names::numbered("name", &input.name)?;
    let with_visit = input.with_visit;
    let operation = |_: &View, _: &_| Ok(Operation::CancelStudy(CancelStudy { study, with_visit }));
    gateway.change_without_result(call, input, operation).await
}

/// Returns a study to which the caller is a party.
pub(super) fn authorized<'a>(
    gateway: &GatewayState,
    call: &CallContext,
    view: &'a View,
    id: StudyId,
) -> Result<&'a Study, ApiError> {
    let record = view.studies().get(id).ok_or(Rejection::UnknownStudy)?;
    gateway.check_access(call, view, &study_parties(record))?;
    Ok(record)
}

pub(super) async fn get(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetStudyRequest,
) -> Result<v1::StudyResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let id = names::numbered("name", &input.name)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let record = authorized(gateway, call, &view, id)?;
    gateway.record_listed_people(call, (!call.caller.is_patient()).then_some(record.person));

    let mut study = Some(study::message(gateway, &view, id, record, gateway.now(&view)));
    orders::add_orders(gateway, call, Arc::clone(&view), study.as_mut_slice()).await;
    Ok(v1::StudyResponse { study, revision: view.revision().0 })
}

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListStudiesRequest,
) -> Result<v1::ListStudiesResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let request = ListRequest {
        person: person_or_self(gateway, call, input.person.as_ref())?,
        facility: &input.facility,
        page_size: input.page_size,
        page_token: &input.page_token,
        consistency: input.consistency,
    };
    let is_one_patient = request.person.is_some();
    let listing = request.open(gateway, call, &input.statuses).await?;
    let view = &listing.view;
    let now = gateway.now(&listing.view);
    let (mut studies, next_page_token) =
        listing.page(gateway, call, view.studies(), |id, record| {
            let is_shown = is_wanted(&input.statuses, view.study_status(record, now) as i32)
                && gateway.check_access(call, view, &study_parties(record)).is_ok();
            is_shown.then(|| study::message(gateway, view, id, record, now))
        });

    if is_one_patient {
        orders::add_orders(gateway, call, Arc::clone(view), &mut studies).await;
    }
    Ok(v1::ListStudiesResponse { studies, next_page_token, revision: view.revision().0 })
}
