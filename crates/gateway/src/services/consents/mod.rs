//! The consent service: granting, revoking and requesting consent.

mod evidence;

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::journal::read_journal::Reader;
use crate::limits::PAGE_SIZE_MAX;
use crate::state::{AppliedChange, GatewayState};
use api::convert::request::{creation_time, parse_uuid};
use api::convert::{commitment, consent_term, person};
use api::{FieldError, Problem, names, time, v1};
use evidence::{Proof, check_holder, consent_statement};
use ledger::model::{ConsentId, ConsentRequestId, Purpose};
use ledger::operations::{
    AnswerConsentRequest, ConsentAnswer, DecideBooking, GrantConsent, RevokeConsent,
};
use ledger::{Done, Operation, Rejection, View};
use prost_types::Timestamp;
use std::sync::Arc;
use v1::consent_service_server::ConsentService;

/// The consent service.
pub(crate) struct ConsentHandler(pub Arc<GatewayState>);

impl ConsentService for ConsentHandler {
    unary! {
        get_permissions(&GetPermissionsRequest) -> GetPermissionsResponse = list;
        get_consent(&GetConsentRequest) -> GetConsentResponse = evidence::get;
        countersign_consent(&CountersignConsentRequest) -> ChangeResponse =
            evidence::countersign;
        dispute_consent(&DisputeConsentRequest) -> WithdrawalResponse = evidence::dispute;
        list_consent_disputes(&ListConsentDisputesRequest) -> ListConsentDisputesResponse =
            evidence::list_disputes;
        close_consent_dispute(&CloseConsentDisputeRequest) -> ChangeResponse =
            evidence::close_dispute;
        grant_consent(&GrantConsentRequest) -> GrantConsentResponse = grant_consent;
        revoke_consent(&RevokeConsentRequest) -> WithdrawalResponse = revoke_consent;
        answer_consent_request(&AnswerConsentRequestRequest) -> AnswerConsentRequestResponse =
            answer_consent_request;
        decide_booking(&DecideBookingRequest) -> WithdrawalResponse = decide_booking;
    }
}

async fn grant_consent(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GrantConsentRequest,
) -> Result<v1::GrantConsentResponse, ApiError> {
    let proof =
        Proof { credential_code: &input.credential_code, one_time_code: &input.one_time_code };
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let person = |view: &View| Ok(subject.find("person", view)?);
    let call = &proof.verify(gateway, call, input, &person).await?;
    let (channel, witness) = consent_statement(call, input.given.as_ref())?;
    let operation = |view: &View, input: &v1::GrantConsentRequest| {
        let mut scope = input.scope.clone();
        if let Some(scope) = &mut scope {
            scope.until_time =
                consent_end(call, view, &input.request_id, scope.until_time, input.term)?;
        }
        let scope = person::parse_required_scope(scope.as_ref())?;
        let person = subject.find("person", view)?;
        check_holder(call, view, person)?;
        Ok(Operation::GrantConsent(GrantConsent {
            person,
            scope,
            channel,
            witness,
            evidence: proof.evidence(call, view),
        }))
    };
    let changed = gateway.change(call, input, operation).await?;
    let id = changed_consent_id(&changed).ok_or(Rejection::Internal)?;
    Ok(v1::GrantConsentResponse { id, revision: changed.revision.0 })
}

async fn revoke_consent(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RevokeConsentRequest,
) -> Result<v1::WithdrawalResponse, ApiError> {
    let proof =
        Proof { credential_code: &input.credential_code, one_time_code: &input.one_time_code };
    let person = |view: &View| {
        Ok(view.consent(ConsentId(input.id)).ok_or(Rejection::UnknownConsent)?.person)
    };
    let call = &proof.verify(gateway, call, input, &person).await?;
    let operation = |_: &View, input: &v1::RevokeConsentRequest| {
        let (channel, witness) = consent_statement(call, input.given.as_ref())?;
        let bookings = person::parse_disposition("bookings", input.bookings)?;
        let consent = ConsentId(input.id);
        Ok(Operation::RevokeConsent(RevokeConsent { consent, bookings, channel, witness }))
    };
    Ok(withdrawal_response(&gateway.change(call, input, operation).await?))
}

async fn answer_consent_request(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AnswerConsentRequestRequest,
) -> Result<v1::AnswerConsentRequestResponse, ApiError> {
    let proof =
        Proof { credential_code: &input.credential_code, one_time_code: &input.one_time_code };
    let person = |view: &View| {
        let request = view.consent_request(ConsentRequestId(input.id));
        Ok(request.ok_or(Rejection::UnknownConsentRequest)?.person)
    };
    let call = &proof.verify(gateway, call, input, &person).await?;
    let operation = |view: &View, input: &v1::AnswerConsentRequestRequest| {
        let (channel, witness) = consent_statement(call, input.given.as_ref())?;
        let request = ConsentRequestId(input.id);
        let answer = parse_consent_answer(call, view, input)?;
        let evidence = proof.evidence(call, view);
        let answer = AnswerConsentRequest { request, answer, channel, witness, evidence };
        Ok(Operation::AnswerConsentRequest(answer))
    };
    let changed = gateway.change(call, input, operation).await?;
    let released = withdrawal_response(&changed).released;
    let consent_id = changed_consent_id(&changed);
    let revision = changed.revision.0;
    let view = gateway.view_at_least(call, changed.revision).await;
    let holds = view
        .zip(consent_id)
        .map(|(view, id)| dependent_commitments(&view, ConsentId(id)))
        .unwrap_or_default();
    Ok(v1::AnswerConsentRequestResponse { consent_id, released, revision, holds })
}

async fn decide_booking(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::DecideBookingRequest,
) -> Result<v1::WithdrawalResponse, ApiError> {
    let operation = |_: &View, input: &v1::DecideBookingRequest| {
        let (channel, witness) = person::consent_statement(input.given.as_ref())?;
        let disposition = person::parse_disposition("disposal", input.disposal)?;
        let missing = || FieldError::new("disposal", Problem::Missing);
        let disposition = disposition.ok_or_else(missing)?;
        let commitment = names::commitment("name", &input.name)?;
        let decided = DecideBooking { commitment, disposition, channel, witness };
        Ok(Operation::DecideBooking(decided))
    };
    Ok(withdrawal_response(&gateway.change(call, input, operation).await?))
}

fn changed_consent_id(changed: &AppliedChange) -> Option<u64> {
    match changed.done {
        Done::Consent(id) => Some(id.0),
        _ => None,
    }
}

/// Returns the commitments that depend on a consent.
fn dependent_commitments(view: &View, id: ConsentId) -> Vec<String> {
    let consent = view.consent(id).map(|consent| person::consent_message(view, id, &consent));
    consent.unwrap_or_default().commitments
}

pub(super) fn withdrawal_response(changed: &AppliedChange) -> v1::WithdrawalResponse {
    let revision = changed.revision.0;
    match changed.done {
        Done::Withdrawn { kept, released, undecided } => {
            v1::WithdrawalResponse { kept, released, undecided, revision }
        }
        _ => v1::WithdrawalResponse { revision, ..Default::default() },
    }
}

/// Returns the end that a request gives its consent, as a time or as a standard term.
fn consent_end(
    call: &CallContext,
    view: &View,
    request_id: &str,
    until_time: Option<Timestamp>,
    term: Option<v1::ConsentTerm>,
) -> Result<Option<Timestamp>, FieldError> {
    let Some(term) = term else { return Ok(until_time) };
    if until_time.is_some() {
        return Err(FieldError::new("term", Problem::MutuallyExclusive { other: "until_time" }));
    }
    let end = consent_term::parse_end(&term, creation_time(parse_uuid("request_id", request_id)?))?;
    let parties = call.caller.person.zip(call.caller.representative);
    let representation = parties.and_then(|(person, representative)| {
        view.representation(person, representative, view.moment())
    });
    let end = consent_term::within_representation(end, representation.map(|it| it.until));
    Ok(time::timestamp(end))
}

fn parse_consent_answer(
    call: &CallContext,
    view: &View,
    input: &v1::AnswerConsentRequestRequest,
) -> Result<ConsentAnswer, FieldError> {
    if !input.granted {
        return Ok(ConsentAnswer::No);
    }
    let until = consent_end(call, view, &input.request_id, input.until_time, input.term)?
        .ok_or_else(|| FieldError::new("until_time", Problem::Missing))?;
    Ok(ConsentAnswer::Yes { until: time::moment("until_time", &until)? })
}

async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetPermissionsRequest,
) -> Result<v1::GetPermissionsResponse, ApiError> {
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let author = input.author.as_ref();
    let reader = Reader { author, institution_code: &input.institution_code };
    let view =
        gateway.view_after_audited_read(call, &subject, reader, Purpose::ReferralDocuments).await?;
    let (id, _) = view.person(subject.find("person", &view)?)?;
    let consents = view.consents_of(id);
    let requests = view.consent_requests_of(id);
    let to_message =
        |id| view.commitment(id).map(|record| commitment::message(gateway, &view, id, record));
    if call.caller.is_unverified() {
        let is_visible =
            |id: &_| view.commitment(*id).is_some_and(|entry| call.caller.may_see(entry.author));
        let commitments = view
            .live_commitments_of_person(id)
            .filter(is_visible)
            .filter_map(to_message)
            .take(PAGE_SIZE_MAX);
        let waits = |service: &_| {
            view.service(*service)
                .and_then(|at| view.waiting_entry(at, id))
                .is_some_and(|entry| call.caller.may_see(Some(entry.author)))
        };
        let waiting = view.waiting_lists_of(id).filter(waits).take(PAGE_SIZE_MAX);
        return Ok(v1::GetPermissionsResponse {
            commitments: commitments.collect(),
            waiting_services: waiting.map(|id| names::service_name(&view, id)).collect(),
            revision: view.revision().0,
            ..Default::default()
        });
    }
    Ok(v1::GetPermissionsResponse {
        consents: consents
            .map(|(id, record)| person::consent_message(&view, id, &record))
            .collect(),
        requests: requests
            .map(|(id, record)| person::consent_request_message(&view, id, record))
            .collect(),
        undecided: view.undecided_bookings_of(id).filter_map(to_message).collect(),
        commitments: view
            .live_commitments_of_person(id)
            .filter_map(to_message)
            .take(PAGE_SIZE_MAX)
            .collect(),
        waiting_services: view
            .waiting_lists_of(id)
            .take(PAGE_SIZE_MAX)
            .map(|id| names::service_name(&view, id))
            .collect(),
        orders: view
            .orders_of(id)
            .map(|(id, record)| person::order_message(gateway, &view, id, record))
            .collect(),
        revision: view.revision().0,
    })
}
