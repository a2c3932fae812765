//! Events about studies, medicines and documents. No event names a medicine, because a medicine can
//! reveal a diagnosis and the journal cannot be erased.
//!
//! The cost is that the journal cannot rebuild a lost prescription line.

use crate::model::numbered::numbered;
use crate::model::{Basis, DocumentId, PersonId};

/// A change to a study, a pharmacy's stock, a prescription line or a document.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct CareEvent {
    /// What happened.
    pub change: CareChange,
    /// The ID of the study, line, document or document request; a report's sequence number.
    pub number: u64,
    /// The patient.
    pub person: Option<PersonId>,
    /// The number of packs, of imported or reported medicines, or of a result's superseded
    /// versions.
    pub count: u16,
    /// The legal basis, if one was needed.
    pub basis: Option<Basis>,
    /// The representative who collected the packs.
    pub collector: Option<PersonId>,
    /// The document of the index that a request is for.
    pub document: Option<DocumentId>,
}

impl CareEvent {
    /// Creates an event about a record.
    pub(crate) fn new(change: CareChange, id: impl Into<u64>, person: Option<PersonId>) -> Self {
        let number = id.into();
        Self { change, number, person, count: 0, basis: None, collector: None, document: None }
    }
}

/// The kinds of [`CareEvent`]. The numbers are those of the public API, and each range of ten
/// belongs to one kind of record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum CareChange {
    /// Medicines were added to the catalogue, or changed.
    MedicinesImported = 1,
    /// A pharmacy reported its stock.
    StockReported = 2,
    /// A facility listed a person's documents.
    DocumentsListed = 3,
    /// A study was booked with its consultation, or both were rebooked.
    StudyBooked = 10,
    /// A study was cancelled.
    StudyCancelled = 11,
    /// A line was entered, or a cancelled one was entered again.
    LineEntered = 20,
    /// Packs were reserved for a line.
    LineReserved = 21,
    /// A reservation ended before its deadline, without a handover.
    LineReleased = 22,
    /// A reservation reached its deadline.
    LineLapsed = 23,
    /// Packs were handed over.
    LineDispensed = 24,
    /// The last handover was undone.
    DispensingUndone = 25,
    /// A line was cancelled.
    LineCancelled = 26,
    /// A line's prescription expired while packs were owed.
    LineExpired = 27,
    /// A pointer was published.
    DocumentPublished = 30,
    /// A pointer was removed by its custodian or its patient.
    DocumentRemoved = 31,
    /// A document was requested, or a completed study's result became due.
    DocumentRequested = 40,
    /// The custodian sent the sealed document.
    DocumentSent = 41,
    /// The reader fetched the sealed document.
    DocumentFetched = 42,
    /// The custodian declined the request, or took back what it had sent.
    DocumentDeclined = 43,
    /// A request was closed or expired, and its envelope was destroyed.
    DocumentRequestClosed = 44,
    /// A result replaces an earlier version. [`Self::DocumentSent`] follows.
    ResultCorrected = 45,
    /// A file was attached.
    AttachmentAdded = 50,
    /// A file was opened.
    AttachmentOpened = 51,
    /// A result was released to its patient.
    AttachmentReleased = 52,
    /// A file was taken back, and its key was destroyed.
    AttachmentRemoved = 53,
}

numbered!(CareChange:
    MedicinesImported, StockReported, DocumentsListed, StudyBooked, StudyCancelled, LineEntered,
    LineReserved, LineReleased, LineLapsed, LineDispensed, DispensingUndone, LineCancelled,
    LineExpired, DocumentPublished, DocumentRemoved, DocumentRequested, DocumentSent,
    DocumentFetched, DocumentDeclined, DocumentRequestClosed, ResultCorrected,
    AttachmentAdded, AttachmentOpened, AttachmentReleased, AttachmentRemoved,
);
