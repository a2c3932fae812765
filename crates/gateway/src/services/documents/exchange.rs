//! Publishes and lists pointers to documents, and passes sealed documents between facilities.

use super::attachments::has_store;
use crate::access::care::request_parties;
use crate::admission::CallContext;
use crate::care::listing::{ListRequest, is_wanted};
use crate::care::{facility_or_own, is_citizen, person_or_self, view_after};
use crate::envelopes::parse_envelope;
use crate::errors::ApiError;
use crate::journal::read_journal::Reader;
use crate::state::{AppliedChange, GatewayState};
use api::Order as _;
use api::convert::care::document;
use api::v1::ErrorReason;
use api::{FieldError, Problem, names, v1};
use i18n::t;
use identity::Envelope;
use ledger::model::{Day, DocumentRequest, DocumentRequestId, Moment, Purpose};
use ledger::operations::{
    CloseDocumentRequest, DeclineDocument, FetchDocument, PublishDocument, ReadDocuments,
    RemoveDocument, RequestDocument, SendDocument,
};
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use std::cmp::Reverse;

pub(super) async fn publish(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PublishDocumentRequest,
) -> Result<v1::DocumentResponse, ApiError> {
    let patient = gateway.person_ref("person", input.person.as_ref())?;
    // The east of the country is an hour ahead of Mexico City, where a `Day` starts.
    let today = Day::from_moment(gateway.clock.now().plus_seconds(3_600));
    let (kind, date, hash) = document::parse_pointer(input, today)?;
    let operation = |view: &View, input: &v1::PublishDocumentRequest| {
        let custodian = facility_or_own(view, call, &input.facility)?;
        let person = patient.find("person", view)?;
        Ok(Operation::PublishDocument(PublishDocument { person, custodian, kind, date, hash }))
    };
    let changed = gateway.change(call, input, operation).await?;
    let (view, id) = view_after(gateway, call, None, &changed).await?;
    let record = view.documents().get(id).ok_or(Rejection::UnknownDocument)?;
    let document = Some(document::message(&view, id, record));
    Ok(v1::DocumentResponse { document, revision: changed.revision.0 })
}

pub(super) async fn remove(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RemoveDocumentRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let document = names::numbered("name", &input.name)?;
    let operation = |_: &View, _: &_| Ok(Operation::RemoveDocument(RemoveDocument { document }));
    gateway.change_without_result(call, input, operation).await
}

pub(super) async fn index(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetDocumentsRequest,
) -> Result<v1::GetDocumentsResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let patient = person_or_self(gateway, call, input.person.as_ref())?
        .ok_or_else(|| FieldError::new("person", Problem::Missing))?;
    let (view, reader) = if is_citizen(call) {
        let reader = Reader { author: input.author.as_ref(), institution_code: "" };
        (gateway.view_after_audited_read(call, &patient, reader, Purpose::Records).await?, None)
    } else {
        let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
        let reader = facility_or_own(&view, call, &input.facility)?;
        let read = ReadDocuments { person: patient.find("person", &view)?, reader };
        let operations = vec![Operation::ReadDocuments(read)];
        let revision = gateway.record_reads(call, call.caller.author, operations).await?;
        let view = gateway.view_at_least(call, revision).await;
        (view.ok_or(ErrorReason::OutcomeUnknown)?, Some(reader))
    };

    let person = patient.find("person", &view)?;
    let now = gateway.now(&view);
    let mut all = view.rows_of(view.documents(), person);
    all.retain(|(_, it)| {
        reader.is_none_or(|reader| {
            view.document_basis(person, [it.custodian, reader], Purpose::Records, now).is_ok()
        })
    });
    all.order_by_key(|(id, it)| Reverse((it.date, *id)));
    let documents = all.into_iter().map(|(id, it)| {
        let sees_readers =
            reader.is_none_or(|reader| reader == view.surviving_facility(it.custodian));
        let readers = if sees_readers { document::reader_messages(&view, it) } else { Vec::new() };
        v1::Document { readers, ..document::message(&view, id, it) }
    });
    let institution = reader.and_then(|id| view.facility(id)).map(|it| it.profile.institution);
    Ok(v1::GetDocumentsResponse {
        documents: documents.collect(),
        complete: institution.is_none_or(|code| view.may_read_records(person, code, now)),
        revision: view.revision().0,
    })
}

pub(super) async fn request(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RequestDocumentRequest,
) -> Result<v1::DocumentRequestResponse, ApiError> {
    let document = names::numbered("name", &input.name)?;
    let patient = gateway.person_ref("person", input.person.as_ref())?;
    let operation = |view: &View, input: &v1::RequestDocumentRequest| {
        let reader = facility_or_own(view, call, &input.facility)?;
        let person = patient.find("person", view)?;
        let has_store = has_store(gateway).then_some(true);
        Ok(Operation::RequestDocument(RequestDocument { document, person, reader, has_store }))
    };
    respond(gateway, call, None, &gateway.change(call, input, operation).await?).await
}

pub(super) async fn send(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SendDocumentRequest,
) -> Result<v1::DocumentRequestResponse, ApiError> {
    let request = names::numbered("name", &input.name)?;
    let (sealed, envelope) = parse_envelope(&input.sealed)?;
    let send =
        SendDocument { request, hash: envelope.hash(), sealed, sealed_to: envelope.sealed_to() };
    let operation = |_: &View, _: &_| Ok(Operation::SendDocument(send.clone()));
    respond(gateway, call, Some(request), &gateway.change(call, input, operation).await?).await
}

pub(super) async fn decline(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::DeclineDocumentRequest,
) -> Result<v1::DocumentRequestResponse, ApiError> {
    let request = names::numbered("name", &input.name)?;
    let operation = |_: &View, _: &_| Ok(Operation::DeclineDocument(DeclineDocument { request }));
    respond(gateway, call, Some(request), &gateway.change(call, input, operation).await?).await
}

pub(super) async fn close(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CloseDocumentRequestRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let close = CloseDocumentRequest { request: names::numbered("name", &input.name)? };
    let operation = |_: &View, _: &_| Ok(Operation::CloseDocumentRequest(close.clone()));
    gateway.change_without_result(call, input, operation).await
}

/// Returns a sealed document, after the release of exactly that envelope is committed.
pub(super) async fn fetch(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::FetchDocumentRequest,
) -> Result<v1::FetchDocumentResponse, ApiError> {
    let request = names::numbered("name", &input.name)?;
    api::convert::request::parse_uuid("request_id", &input.request_id)?;
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let record = view.document_requests().get(request).ok_or(Rejection::UnknownDocumentRequest)?;
    if view.stored_answer(request).is_some() {
        gateway.check_access(call, &view, &request_parties(record))?;
        return Err(FieldError::inconsistent("name", t!("attachment-needs-download")).into());
    }
    let hash = record.envelope.as_ref().map(|envelope| envelope.hash).unwrap_or_default();
    let operations = vec![Operation::FetchDocument(FetchDocument { request, hash })];
    let revision = gateway.record_reads(call, author, operations).await?;
    let envelope = record.envelope.as_ref().ok_or(Rejection::DocumentNotSent)?;
    Ok(v1::FetchDocumentResponse {
        sealed: envelope.sealed.bytes().to_vec().into(),
        request: Some(v1::DocumentRequest {
            status: v1::DocumentRequestStatus::Fetched.into(),
            ..request_message(gateway, &view, request, record, gateway.now(&view))
        }),
        revision: revision.0,
    })
}

fn request_message(
    gateway: &GatewayState,
    view: &View,
    id: DocumentRequestId,
    record: &DocumentRequest,
    now: Moment,
) -> v1::DocumentRequest {
    let envelope = record.envelope.as_ref().map(|it| Envelope::from_bytes(it.sealed.bytes()));
    let sealed_to = envelope.and_then(Result::ok).map(|it| it.sealed_to().to_string());
    let message = document::request_message(view, id, record, now);
    let stored = message.attachment.as_ref().map(|it| it.sealed_to.clone());
    let sealed_to = stored.or(sealed_to).unwrap_or_default();
    v1::DocumentRequest { sealed_to, accepts_upload: has_store(gateway), ..message }
}

/// Responds with the request that a change concerned or, without `id`, created.
async fn respond(
    gateway: &GatewayState,
    call: &CallContext,
    id: Option<DocumentRequestId>,
    changed: &AppliedChange,
) -> Result<v1::DocumentRequestResponse, ApiError> {
    let (view, id) = view_after(gateway, call, id, changed).await?;
    let record = view.document_requests().get(id).ok_or(Rejection::UnknownDocumentRequest)?;
    let request = Some(request_message(gateway, &view, id, record, gateway.now(&view)));
    Ok(v1::DocumentRequestResponse { request, revision: changed.revision.0 })
}

pub(super) async fn get_request(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetDocumentRequestRequest,
) -> Result<v1::DocumentRequestResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let id = names::numbered("name", &input.name)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let record = view.document_requests().get(id).ok_or(Rejection::UnknownDocumentRequest)?;
    gateway.check_access(call, &view, &request_parties(record))?;
    gateway.record_listed_people(call, [record.person]);
    let request = Some(request_message(gateway, &view, id, record, gateway.now(&view)));
    Ok(v1::DocumentRequestResponse { request, revision: view.revision().0 })
}

pub(super) async fn list_requests(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListDocumentRequestsRequest,
) -> Result<v1::ListDocumentRequestsResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let request = ListRequest {
        person: None,
        facility: &input.facility,
        page_size: input.page_size,
        page_token: &input.page_token,
        consistency: input.consistency,
    };
    let listing = request.open(gateway, call, &input.statuses).await?;
    let view = &listing.view;
    let now = gateway.now(&listing.view);
    let own = view.surviving_facility(facility_or_own(view, call, &input.facility)?);
    let is_own = |facility| view.surviving_facility(facility) == own;
    if input.count_only {
        let unread = view.rows_at(view.document_requests(), own, 0).filter(|(_, it)| {
            let history = it.history();
            // Within one facility, a read may be the laboratory's rather than the doctor's.
            let is_read = it.is_fetched() && !is_own(it.custodian);
            is_own(it.reader) && history.superseded > 0 && !history.closed && !is_read
        });
        let unread_corrections = unread.count() as u64;
        let revision = view.revision().0;
        return Ok(v1::ListDocumentRequestsResponse {
            unread_corrections,
            revision,
            ..Default::default()
        });
    }
    let (rows, next_page_token) =
        listing.page(gateway, call, view.document_requests(), |id, it| {
            let status = document::request_status(it, now);
            let is_hidden = input.statuses.is_empty() && it.history().closed;
            let is_party = is_own(it.custodian) || is_own(it.reader);
            let request = (is_party && is_wanted(&input.statuses, status.into()) && !is_hidden)
                .then(|| request_message(gateway, view, id, it, now));
            let outdated =
                it.outdated_readers().any(is_own).then(|| document::outdated_message(view, id, it));
            (request.is_some() || outdated.is_some()).then_some((request, outdated))
        });
    let (requests, outdated): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
    Ok(v1::ListDocumentRequestsResponse {
        requests: requests.into_iter().flatten().collect(),
        outdated_results: outdated.into_iter().flatten().collect(),
        unread_corrections: 0,
        next_page_token,
        revision: view.revision().0,
    })
}
