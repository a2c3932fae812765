//! The changes of identity that await a second staff member. A clinic may have only one clerk, so
//! the desks of its institution in its state can answer them too.

use crate::access::{CallerIdentity, Resource, Viewer};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::pagination::{Page, page_size, person_key};
use crate::patients::entry::EnteredCurp;
use crate::patients::identity_change::{Request, apply_all};
use crate::patients::register::disclose;
use crate::patients::update::person_response;
use crate::patients::{identity_change, required_person};
use crate::state::GatewayState;
use api::convert::request;
use api::limits::PATIENT_MATCHES_MAX;
use api::v1::ErrorReason;
use api::v1::identity_request::Kind;
use api::{FieldError, Problem, names, time, v1};
use i18n::t;
use ledger::model::{FacilityId, IdentityChange, IdentityProposal, PersonId, Role, StaffMember};
use ledger::operations::DeclineIdentityChange;
use ledger::{Operation, Rejection, View};
use std::sync::Arc;

/// Returns the facilities that have open requests which the caller might answer. Staff answer their
/// own facility's, and a desk at most those of its state.
fn proposing_facilities(viewer: &Viewer<'_>) -> Vec<FacilityId> {
    let view = viewer.view;
    let own = viewer.facility().and_then(|id| Some((id, view.facility(id)?)));
    let mut ids: Vec<_> = match own {
        Some((id, _)) if viewer.author.role == Role::Facility => vec![id],
        Some((_, own)) => view.facilities_in_state(own.clues.state()).map(|(id, _)| id).collect(),
        None => {
            let all = view.facilities_from(FacilityId(0)).map(|(id, _)| id);
            all.filter(|id| view.surviving_facility(*id) == *id).collect()
        }
    };
    ids.retain(|id| view.identity_proposals(viewer.now, [*id].into_iter()).next().is_some());
    ids
}

pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListIdentityRequestsRequest,
) -> Result<v1::ListIdentityRequestsResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    // A desk's home page shows the count, and must not wait for a quorum.
    let view = if input.count_only {
        gateway.replica.view()
    } else {
        gateway.view_for_access_check(call, None).await?
    };
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;

    let may_answer = |id: &FacilityId| viewer.decide(&Resource::IdentityRequests(*id)).is_ok();
    let facilities = proposing_facilities(&viewer).into_iter().filter(may_answer);
    let open: Vec<_> = view
        .identity_proposals(viewer.now, facilities)
        .filter(|(person, _)| view.person(*person).is_ok_and(|(_, it)| !it.status.is_temporary()))
        .collect();
    let is_confirmable = |person, proposal: &IdentityProposal| {
        view.confirms_identity_change(person, proposal.change, viewer.author, viewer.now)
    };
    let confirmable_count = open.iter().filter(|(id, it)| is_confirmable(*id, it)).count() as u32;
    let revision = view.revision().0;
    let mut response =
        v1::ListIdentityRequestsResponse { confirmable_count, revision, ..Default::default() };
    if input.count_only {
        return Ok(response);
    }

    let all = open.into_iter().map(|(id, it)| ([!it.expires.micros(), person_key(id)], (id, it)));
    let size = page_size(input.page_size, PATIENT_MATCHES_MAX)?;
    let page = Page::cut(all.collect(), &input.page_token, 0, size, view.revision())?;
    response.next_page_token = page.next_token;
    for (person, proposal) in page.entries {
        let confirmable = is_confirmable(person, proposal);
        let described = describe(gateway, call, &view, person, proposal).await?;
        response.requests.extend(described.map(|it| v1::IdentityRequest { confirmable, ..it }));
    }
    Ok(response)
}

/// Describes a request with what its facility knows of the patient, and journals that read.
async fn describe(
    gateway: &GatewayState,
    call: &CallContext,
    view: &Arc<View>,
    person: PersonId,
    proposal: &IdentityProposal,
) -> Result<Option<v1::IdentityRequest>, ApiError> {
    let facility = proposal.facility.ok_or(Rejection::Internal)?;
    let call = at_facility(call, view, facility)?;
    let mut people = vec![person];
    if let IdentityChange::MergeInto { into } = proposal.change {
        people.push(into);
    }

    let mut patients = disclose(gateway, &call, Arc::clone(view), &people).await?.into_iter();
    let own_id = request::person_bytes(Some(person));
    let Some(patient) = patients.next().filter(|it| it.person == own_id) else { return Ok(None) };
    let into = patients.next();
    // Whether a CURP has a record elsewhere is not the caller's business.
    let kind = match proposal.change {
        IdentityChange::MergeInto { .. } if into.is_some() => Kind::Merge,
        IdentityChange::MergeInto { .. } | IdentityChange::AddCurp { .. } => Kind::AddCurp,
        IdentityChange::NewCurp { link: Some(_) } => Kind::ReplaceCurp,
        IdentityChange::NewCurp { link: None } => Kind::RemoveCurp,
    };

    let name = view.display_name(StaffMember::Login { author: proposal.author });
    Ok(Some(v1::IdentityRequest {
        kind: kind.into(),
        patient: Some(identifying_details(patient)),
        into: into.map(identifying_details),
        facility: names::facility_name(view, facility),
        author: Some(request::author_message(proposal.author)),
        author_name: name.map_or_else(String::new, |name| name.text.to_string()),
        expire_time: time::timestamp(proposal.expires),
        confirmable: false,
    }))
}

/// Keeps what is checked against a document.
fn identifying_details(patient: v1::PatientMatch) -> v1::PatientMatch {
    let details = patient.details.map(|it| v1::PersonDetails {
        full_name: it.full_name,
        birth_date: it.birth_date,
        sex: it.sex,
        ..Default::default()
    });
    v1::PatientMatch { details, names: Vec::new(), ..patient }
}

/// Returns the call as that of a colleague at the requesting facility.
fn at_facility(call: &CallContext, view: &View, id: FacilityId) -> Result<CallContext, ApiError> {
    let facility = view.facility(view.surviving_facility(id)).ok_or(Rejection::UnknownFacility)?;
    let facility = Some(facility.clues);
    Ok(call.with_caller(CallerIdentity { facility, person: None, ..call.caller }))
}

pub(super) async fn answer(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AnswerIdentityRequestRequest,
) -> Result<v1::PersonResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    request::parse_uuid("request_id", &input.request_id)?;
    let person = required_person("person", &input.person)?;
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;

    let record = view.person(person).ok().filter(|(current, _)| *current == person);
    let (facility, change) = record
        .and_then(|(_, record)| record.proposal())
        .filter(|it| viewer.now < it.expires && time::timestamp(it.expires) == input.expire_time)
        .and_then(|it| Some((it.facility?, it.change)))
        .filter(|(facility, _)| viewer.decide(&Resource::IdentityRequests(*facility)).is_ok())
        .ok_or(ErrorReason::NoSuchRequest)?;
    let call = &at_facility(call, &view, facility)?;

    if !input.confirm {
        let decline = Operation::DeclineIdentityChange(DeclineIdentityChange { person });
        let revision = apply_all(gateway, call, &viewer, [decline]).await?;
        gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
        return Ok(person_response(person, revision));
    }
    if !view.confirms_identity_change(person, change, viewer.author, viewer.now) {
        return Err(ErrorReason::ColleagueNeeded.into());
    }

    let is_chosen_pair = match change {
        IdentityChange::MergeInto { into } => {
            view.registrations_at(into, facility).next().is_some()
        }
        _ => false,
    };
    if !is_chosen_pair {
        check_curp(gateway, &view, change, &input.curp)?;
    }

    let request = Request { person, change, is_chosen_pair, consent: None };
    let confirming = Box::pin(identity_change::apply(gateway, call, &view, request));
    let (survivor, view) = gateway.while_key_is_stable(call, confirming).await?;
    Ok(person_response(survivor, view.revision()))
}

/// Checks that the second person has read the same CURP as the first, if the change has one.
fn check_curp(
    gateway: &GatewayState,
    view: &View,
    change: IdentityChange,
    text: &str,
) -> Result<(), ApiError> {
    let curp = EnteredCurp::parse(gateway, text)?.ok_or(FieldError::new("curp", Problem::Missing));
    let is_same = match change {
        IdentityChange::NewCurp { link: None } => true,
        IdentityChange::AddCurp { link } | IdentityChange::NewCurp { link: Some(link) } => {
            curp?.tokens.token_to_link(view) == link
        }
        IdentityChange::MergeInto { into } => curp?.tokens.find(view) == Some(view.person(into)?.0),
    };

    if !is_same {
        return Err(FieldError::inconsistent("curp", t!("details-curp-not-requested")).into());
    }
    Ok(())
}
