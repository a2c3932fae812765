//! The services for studies, medicines and documents.

mod attachments;
mod documents;
mod lines;
mod listing;
mod stock;
mod studies;
mod study_orders;
mod study_search;

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::state::{AppliedChange, GatewayState};
use crate::streams::{self, ResponseStream};
use api::convert::care::medicine;
use api::v1::document_service_server::DocumentService;
use api::v1::medicine_service_server::MedicineService;
use api::v1::study_service_server::StudyService;
use api::v1::{self, ErrorReason};
use api::{FieldError, InputError, Problem, names};
use ledger::model::{FacilityId, MedicineId, Role};
use ledger::{Done, Rejection, View};
use std::sync::Arc;
use tonic::{Request, Response, Status, Streaming};

/// The study, medicine and document services.
pub(crate) struct CareHandler(pub Arc<GatewayState>);

impl StudyService for CareHandler {
    unary! {
        search_study_slots(&SearchStudySlotsRequest) -> SearchStudySlotsResponse =
            study_search::search;
        book_study(&BookStudyRequest) -> StudyResponse = studies::book;
        cancel_study(&CancelStudyRequest) -> ChangeResponse = studies::cancel;
        get_study(&GetStudyRequest) -> StudyResponse = studies::get;
        list_studies(&ListStudiesRequest) -> ListStudiesResponse = studies::list;
    }
}

impl MedicineService for CareHandler {
    type StreamStockStream = ResponseStream<v1::ReportStockResponse>;

    unary! {
        import_medicines(&ImportMedicinesRequest) -> ChangeResponse = stock::import_medicines;
        list_medicines(&ListMedicinesRequest) -> ListMedicinesResponse = stock::list_medicines;
        report_stock(&ReportStockRequest) -> ReportStockResponse = stock::report;
        preview_stock(&PreviewStockRequest) -> PreviewStockResponse = stock::preview;
        list_stock(&ListStockRequest) -> ListStockResponse = stock::list;
        get_shortages(&GetShortagesRequest) -> GetShortagesResponse = stock::shortages;
        search_pharmacies(&SearchPharmaciesRequest) -> SearchPharmaciesResponse = stock::search;
        enter_line(&EnterLineRequest) -> LineResponse = lines::enter;
        get_line(&GetLineRequest) -> LineResponse = lines::get;
        list_lines(&ListLinesRequest) -> ListLinesResponse = lines::list;
        reserve_line(&ReserveLineRequest) -> LineResponse = lines::reserve;
        release_line(&ReleaseLineRequest) -> LineResponse = lines::release;
        dispense_line(&DispenseLineRequest) -> LineResponse = lines::dispense;
        undo_dispense(&UndoDispenseRequest) -> LineResponse = lines::undo_dispense;
        cancel_line(&CancelLineRequest) -> LineResponse = lines::cancel;
    }

    async fn stream_stock(
        &self,
        request: Request<Streaming<v1::ReportStockRequest>>,
    ) -> Result<Response<Self::StreamStockStream>, Status> {
        let rate_limit_key = streams::rate_limit_key(&request);
        let (call, reports) = self.0.begin(request)?;
        let report = |gateway: Arc<GatewayState>, call, input| async move {
            stock::report(&gateway, &call, &input).await
        };
        call.respond(streams::stock::open(&self.0, call, rate_limit_key, reports, report))
    }
}

impl DocumentService for CareHandler {
    unary! {
        publish_document(&PublishDocumentRequest) -> DocumentResponse = documents::publish;
        remove_document(&RemoveDocumentRequest) -> ChangeResponse = documents::remove;
        get_documents(&GetDocumentsRequest) -> GetDocumentsResponse = documents::index;
        request_document(&RequestDocumentRequest) -> DocumentRequestResponse = documents::request;
        get_document_request(&GetDocumentRequestRequest) -> DocumentRequestResponse =
            documents::get_request;
        list_document_requests(&ListDocumentRequestsRequest) -> ListDocumentRequestsResponse =
            documents::list_requests;
        send_document(&SendDocumentRequest) -> DocumentRequestResponse = documents::send;
        fetch_document(&FetchDocumentRequest) -> FetchDocumentResponse = documents::fetch;
        decline_document(&DeclineDocumentRequest) -> DocumentRequestResponse = documents::decline;
        close_document_request(&CloseDocumentRequestRequest) -> ChangeResponse = documents::close;
        start_upload(&StartUploadRequest) -> UploadResponse = attachments::upload::start;
        upload_part(&UploadPartRequest) -> UploadResponse = attachments::upload::write;
        finish_upload(&FinishUploadRequest) -> AttachmentResponse = attachments::upload::finish;
        cancel_upload(&CancelUploadRequest) -> UploadResponse = attachments::upload::cancel;
        get_attachment(&GetAttachmentRequest) -> AttachmentResponse = attachments::get;
        get_attachments(&GetAttachmentsRequest) -> GetAttachmentsResponse = attachments::list;
        download_attachment(&DownloadAttachmentRequest) -> DownloadAttachmentResponse =
            attachments::download::read;
        release_attachment(&ReleaseAttachmentRequest) -> ChangeResponse = attachments::release;
        remove_attachment(&RemoveAttachmentRequest) -> ChangeResponse = attachments::remove;
    }
}

fn is_citizen(call: &CallContext) -> bool {
    call.caller.author.is_some_and(|author| author.role == Role::Citizen)
}

/// Resolves a request's `facility`, which defaults to the caller's own.
fn facility_or_own(view: &View, call: &CallContext, name: &str) -> Result<FacilityId, InputError> {
    match (name, call.caller.facility) {
        ("", None) => Err(FieldError::new("facility", Problem::Missing).into()),
        ("", Some(own)) => names::facility(view, "facility", &format!("facilities/{own}")),
        (name, _) => names::facility(view, "facility", name),
    }
}

/// Parses a request's `person`, which for a citizen defaults to themselves.
fn person_or_self(
    gateway: &GatewayState,
    call: &CallContext,
    input: Option<&v1::PersonReference>,
) -> Result<Option<PersonRef>, ApiError> {
    match input {
        Some(_) => gateway.person_ref("person", input).map(Some),
        None if is_citizen(call) => Ok(call.caller.person.map(PersonRef::Number)),
        None => Ok(None),
    }
}

/// Resolves a request's `clave`. The error does not repeat it, so that it cannot reach a log.
fn resolve_clave(view: &View, input: &str) -> Result<MedicineId, ApiError> {
    let clave = medicine::parse_clave("clave", input)?;
    Ok(view.resolve_clave(clave).ok_or(Rejection::UnknownMedicine)?)
}

/// Parses a request's `limit`, where 0 stands for `default`.
fn parse_limit(actual: i32, default: usize, max: usize) -> Result<usize, FieldError> {
    let problem = Problem::OutOfRange { actual: actual.into(), min: 0, max: max as i64 };
    let limit = usize::try_from(actual).ok().filter(|limit| *limit <= max);
    limit
        .map(|it| if it == 0 { default } else { it })
        .ok_or_else(|| FieldError::new("limit", problem))
}

/// Returns a view that includes a change, and the ID of its record: `existing`, or else the one
/// that the change created.
async fn view_after<Id: From<u64>>(
    gateway: &GatewayState,
    call: &CallContext,
    existing: Option<Id>,
    changed: &AppliedChange,
) -> Result<(Arc<View>, Id), ApiError> {
    let view = gateway.view_at_least(call, changed.revision).await;
    let id = changed_record_id(existing, &changed.done)?;
    Ok((view.ok_or(ErrorReason::OutcomeUnknown)?, id))
}

fn changed_record_id<Id: From<u64>>(existing: Option<Id>, done: &Done) -> Result<Id, ApiError> {
    match (existing, done) {
        (Some(id), _) => Ok(id),
        (None, Done::Recorded { id }) => Ok(Id::from(*id)),
        (None, _) => Err(Rejection::Internal.into()),
    }
}

#[cfg(test)]
mod tests {
    use super::changed_record_id;
    use ledger::Done;
    use tonic::Code;

    #[test]
    fn creation_without_an_id_is_an_internal_error() {
        for (existing, done, expected) in [
            (None, Done::Empty, Err(Code::Internal)),
            (None, Done::Recorded { id: 7 }, Ok(7_u64)),
            (Some(3), Done::Empty, Ok(3)),
            (Some(3), Done::Recorded { id: 7 }, Ok(3)),
        ] {
            let id = changed_record_id::<u64>(existing, &done).map_err(|error| error.code());
            assert_eq!(id, expected, "{existing:?}, {done:?}");
        }
    }
}
