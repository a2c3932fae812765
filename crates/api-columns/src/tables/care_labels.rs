//! Labels for the enum values of studies, medicines and documents.

use super::labels::enum_labels;
use crate::formats::Cell;
use api::v1;
use i18n::t;

enum_labels! {
    /// Returns the label of a study's status.
    study_status(v1::StudyStatus) {
        Unspecified: "unspecified", t!("word-commitment-status-unspecified");
        Booked: "booked", t!("care-study-status-booked");
        SlotClosed: "slot_closed", t!("care-study-status-slot-closed");
        TooLate: "too_late", t!("care-study-status-too-late");
        StudyMissing: "study_missing", t!("care-study-status-study-missing");
        VisitMissing: "visit_missing", t!("care-study-status-visit-missing");
        Cancelled: "cancelled", t!("care-study-status-cancelled");
        ResultOwed: "result_owed", t!("care-study-status-result-owed");
        ResultOverdue: "result_overdue", t!("care-study-status-result-overdue");
        ResultDeclined: "result_declined", t!("care-study-status-result-declined");
        ResultReady: "result_ready", t!("care-study-status-result-ready");
        ResultReceived: "result_received", t!("care-study-status-result-received");
        ResultClosed: "result_closed", t!("care-study-status-result-closed");
    }

    /// Returns the label of a prescription line's status.
    line_status(v1::LineStatus) {
        Unspecified: "unspecified", t!("word-commitment-status-unspecified");
        Waiting: "waiting", t!("care-line-status-waiting");
        Reserved: "reserved", t!("care-line-status-reserved");
        Supplied: "supplied", t!("care-line-status-supplied");
        Cancelled: "cancelled", t!("care-line-status-cancelled");
        Expired: "expired", t!("care-line-status-expired");
    }

    /// Returns the label of a kind of document.
    document_kind(v1::DocumentKind) {
        Unspecified: "unspecified", t!("word-commitment-status-unspecified");
        Summary: "summary", t!("care-document-kind-summary");
        Laboratory: "laboratory", t!("care-document-kind-laboratory");
        StudyReport: "study_report", t!("care-document-kind-study-report");
        Discharge: "discharge", t!("care-document-kind-discharge");
    }

    /// Returns the label of a document request's status.
    document_request_status(v1::DocumentRequestStatus) {
        Unspecified: "unspecified", t!("word-commitment-status-unspecified");
        Owed: "owed", t!("care-request-status-owed");
        Overdue: "overdue", t!("care-request-status-overdue");
        Declined: "declined", t!("care-request-status-declined");
        Sent: "sent", t!("care-request-status-sent");
        Fetched: "fetched", t!("care-request-status-fetched");
        Closed: "closed", t!("care-request-status-closed");
    }

    /// Returns the label of an event about a study, a medicine or a document.
    care_change(v1::CareChangeKind) {
        Unspecified: "unspecified", t!("word-commitment-status-unspecified");
        MedicinesImported: "medicines_imported", t!("care-change-medicines-imported");
        StockReported: "stock_reported", t!("care-change-stock-reported");
        DocumentsListed: "documents_listed", t!("care-change-documents-listed");
        StudyBooked: "study_booked", t!("care-change-study-booked");
        StudyCancelled: "study_cancelled", t!("care-change-study-cancelled");
        LineEntered: "line_entered", t!("care-change-line-entered");
        LineReserved: "line_reserved", t!("care-change-line-reserved");
        LineReleased: "line_released", t!("care-change-line-released");
        LineLapsed: "line_lapsed", t!("care-change-line-lapsed");
        LineDispensed: "line_dispensed", t!("care-change-line-dispensed");
        DispensingUndone: "dispensing_undone", t!("care-change-dispensing-undone");
        LineCancelled: "line_cancelled", t!("care-change-line-cancelled");
        LineExpired: "line_expired", t!("care-change-line-expired");
        DocumentPublished: "document_published", t!("care-change-document-published");
        DocumentRemoved: "document_removed", t!("care-change-document-removed");
        DocumentRequested: "document_requested", t!("care-change-document-requested");
        DocumentSent: "document_sent", t!("care-change-document-sent");
        DocumentFetched: "document_fetched", t!("care-change-document-fetched");
        DocumentDeclined: "document_declined", t!("care-change-document-declined");
        DocumentRequestClosed: "document_request_closed", t!("care-change-document-request-closed");
        ResultCorrected: "result_corrected", t!("care-change-result-corrected");
        AttachmentAdded: "attachment_added", t!("attachment-change-added");
        AttachmentOpened: "attachment_opened", t!("attachment-change-opened");
        AttachmentReleased: "attachment_released", t!("attachment-change-released");
        AttachmentRemoved: "attachment_removed", t!("attachment-change-removed");
    }
}
