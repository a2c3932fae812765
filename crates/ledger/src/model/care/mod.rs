//! The care that follows a patient between facilities: studies, medicines and documents.
//!
//! These records are kept apart from bookings, so that a booking stays small.

pub(crate) mod attachment;
pub(crate) mod document;
pub(crate) mod folio;
pub(crate) mod line;
pub(crate) mod medicine;
pub(crate) mod study;

use super::ids::{
    AttachmentId, DocumentId, DocumentRequestId, FacilityId, LineId, MedicineId, StudyId,
};
use super::schedules::series::PendingSeries;

/// One checkpoint record of studies, medicines or documents.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
#[allow(missing_docs, reason = "each variant is a record with its key")]
pub enum CareRecord {
    /// The highest ID that each table has assigned.
    LastIds {
        study: u64,
        line: u64,
        document: u64,
        request: u64,
    },
    Medicine {
        id: MedicineId,
        medicine: medicine::Medicine,
    },
    Pharmacy {
        id: FacilityId,
        pharmacy: medicine::Pharmacy,
    },
    /// Stock that has yet to be offered to the waiting lines.
    OfferDue {
        pharmacy: FacilityId,
        medicine: MedicineId,
    },
    Line {
        id: LineId,
        line: line::PrescriptionLine,
    },
    Study {
        id: StudyId,
        study: study::Study,
    },
    Document {
        id: DocumentId,
        document: document::Document,
    },
    DocumentRequest {
        id: DocumentRequestId,
        request: document::DocumentRequest,
    },
    /// The highest attachment ID that was assigned.
    LastAttachmentId {
        id: u64,
    },
    AttachmentRow {
        id: AttachmentId,
        attachment: attachment::Attachment,
    },
    /// The highest ID of a pending series that was assigned.
    LastSeriesId {
        id: u64,
    },
    SeriesRow {
        id: u64,
        series: PendingSeries,
    },
}
