//! The document service.

mod attachments;
mod exchange;

use crate::state::GatewayState;
use api::v1::document_service_server::DocumentService;
use std::sync::Arc;

/// The document service.
pub(crate) struct DocumentHandler(pub Arc<GatewayState>);

impl DocumentService for DocumentHandler {
    unary! {
        publish_document(&PublishDocumentRequest) -> DocumentResponse = exchange::publish;
        remove_document(&RemoveDocumentRequest) -> ChangeResponse = exchange::remove;
        get_documents(&GetDocumentsRequest) -> GetDocumentsResponse = exchange::index;
        request_document(&RequestDocumentRequest) -> DocumentRequestResponse = exchange::request;
        get_document_request(&GetDocumentRequestRequest) -> DocumentRequestResponse =
            exchange::get_request;
        list_document_requests(&ListDocumentRequestsRequest) -> ListDocumentRequestsResponse =
            exchange::list_requests;
        send_document(&SendDocumentRequest) -> DocumentRequestResponse = exchange::send;
        fetch_document(&FetchDocumentRequest) -> FetchDocumentResponse = exchange::fetch;
        decline_document(&DeclineDocumentRequest) -> DocumentRequestResponse = exchange::decline;
        close_document_request(&CloseDocumentRequestRequest) -> ChangeResponse = exchange::close;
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
