//! The field numbers of studies, medicines and documents.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::model::{
    Attachment, AttachmentParent, CareRecord, Dispensing, Document, DocumentKind, DocumentReader,
    DocumentRequest, DocumentSource, FileFormat, FormerReader, LineStatus, Medicine, Notice,
    NoticeFollowUp, PackHandover, Pharmacy, PrescriptionLine, Reservation, ResultHistory,
    StoredFile, Study, StudyOrder,
};
use ledger::operations::{
    AddAttachment, AttachmentTarget, BookStudy, CancelLine, CancelStudy, CloseDocumentRequest,
    DeclineDocument, Dispense, EnterLine, FetchDocument, OpenAttachment, PublishDocument,
    PutMedicines, ReadDocuments, RecordLineCall, RecordLineNotice, ReleaseAttachment, ReleaseLine,
    RemoveAttachment, RemoveDocument, ReportStock, RequestDocument, ReserveLine, RewrapAttachment,
    SendDocument, SetPreparation, StockCountCutoff, StockRow, UndoDispense,
};
use ledger::{CareChange, CareEvent};

// Operations.
messages! {
    BookStudy {
        1 one person, 2 maybe study, 3 one visit, 4 one result_seconds, 5 maybe replaces,
        10 maybe order, 11 maybe without_visit
    }
    StudyOrder { 1 one examination, 2 one reason, 3 maybe facility }
    CancelStudy { 1 one study, 2 one with_visit }
    SetPreparation { 1 one service, 2 maybe text }
    PutMedicines { 1 many medicines }
    ReportStock { 1 one pharmacy, 2 one counted, 3 many rows, 4 one complete }
    StockRow { 1 one medicine, 2 one packs }
    EnterLine {
        1 one person, 2 one issuer, 3 one folio, 4 one medicine, 5 one packs, 6 one expires
    }
    ReserveLine { 1 one line, 2 many pharmacies }
    ReleaseLine { 1 one line, 2 maybe out_of_stock }
    CancelLine { 1 one line }
    Dispense { 1 one line, 2 one pharmacy, 3 one packs, 4 maybe collector }
    UndoDispense { 1 one line, 2 one pharmacy, 3 one number }
    RecordLineNotice {
        1 one line, 2 one number, 3 one delivered, 10 maybe audience, 11 maybe awaits_receipt
    }
    RecordLineCall { 1 one line, 2 maybe number, 3 one reached }
    PublishDocument { 1 one person, 2 one custodian, 3 one kind, 4 one date, 5 one hash }
    RemoveDocument { 1 one document }
    ReadDocuments { 1 one person, 2 one reader }
    RequestDocument { 1 one document, 2 one person, 3 one reader, 20 maybe has_store }
    SendDocument { 1 one request, 2 one hash, 3 one sealed, 4 one sealed_to }
    FetchDocument { 1 one request, 2 one hash }
    DeclineDocument { 1 one request }
    CloseDocumentRequest { 1 one request }
    AttachmentTarget { 1 one parent, 2 one custodian, 3 one release }
    AddAttachment { 1 one target, 2 one file }
    OpenAttachment { 1 one attachment, 2 maybe reader }
    ReleaseAttachment { 1 one attachment }
    RemoveAttachment { 1 one attachment }
    RewrapAttachment { 1 one attachment, 2 one key }
}

// Records and events.
messages! {
    Study {
        1 one person, 2 one specialty, 3 one booking, 4 one performer, 5 one visit, 6 one orderer,
        7 one result_seconds, 8 maybe author, 9 maybe origin, 10 maybe result, 11 one deadline,
        20 maybe visit_service, 21 maybe cancelled, 22 maybe order
    }
    Medicine { 1 one clave, 2 one name, 3 one group }
    Pharmacy {
        1 one position, 2 many shelf, 3 one reported, 4 one sequence, 5 one counted,
        6 one last_number, 7 one accounted_through, 8 many unaccounted
    }
    Dispensing { 1 one number, 2 one medicine, 3 one packs, 4 one at }
    PrescriptionLine {
        1 one person, 2 one medicine, 3 one packs, 4 one folio, 5 one issuer, 6 one near,
        7 one state, 8 one entered, 9 one expires, 10 one status, 11 maybe reservation,
        12 many supplies, 13 one paused_until, 14 one notice, 15 one notices, 30 maybe audience,
        31 maybe follow_up
    }
    NoticeFollowUp { 1 one queued, 2 one awaits_receipt, 3 maybe called }
    Reservation { 1 one pharmacy, 2 one packs, 3 one deadline, 4 maybe basis }
    PackHandover { 1 one pharmacy, 2 one number, 3 one packs, 4 one at }
    Document {
        1 one person, 2 one custodian, 3 one kind, 4 one date, 5 one hash, 6 one published,
        7 many readers
    }
    DocumentReader { 1 one facility, 2 one at }
    DocumentRequest {
        1 one person, 2 one source, 3 one kind, 4 one custodian, 5 one reader, 6 one requested,
        7 one due, 8 one deadline, 9 one declined, 10 maybe envelope, 20 maybe history
    }
    ResultHistory {
        1 one superseded, 2 maybe answered, 3 one closed, 4 maybe received, 5 many former_readers
    }
    FormerReader { 1 one facility, 2 maybe version }
    Attachment {
        1 one person, 2 one parent, 3 one custodian, 4 maybe file, 5 one released, 6 one uploaded,
        7 one deadline, 8 maybe uploader, 10 maybe notice
    }
    StoredFile { 1 one id, 2 one size, 3 one format, 4 one hash, 5 one key, 6 maybe sealed_to }
    CareEvent {
        1 one change, 2 one number, 3 maybe person, 4 one count, 5 maybe basis, 6 maybe collector,
        7 maybe document
    }
}

choices! {
    StockCountCutoff {
        1 AtTime { 1 one time },
        2 ByNumber { 1 one sequence, 2 one accounted_through, 3 many exceptions },
    }
    DocumentSource {
        1 Indexed { 1 one document },
        2 StudyResult { 1 one study },
    }
    AttachmentParent {
        1 ToReferral { 1 one referral },
        2 ToRequest { 1 one request },
    }
    CareRecord {
        1 LastIds { 1 one study, 2 one line, 3 one document, 4 one request },
        2 Medicine { 1 one id, 2 one medicine },
        3 Pharmacy { 1 one id, 2 one pharmacy },
        4 OfferDue { 1 one pharmacy, 2 one medicine },
        5 Line { 1 one id, 2 one line },
        6 Study { 1 one id, 2 one study },
        7 Document { 1 one id, 2 one document },
        8 DocumentRequest { 1 one id, 2 one request },
        20 LastAttachmentId { 1 one id },
        21 AttachmentRow { 1 one id, 2 one attachment },
        30 LastSeriesId { 1 one id },
        31 SeriesRow { 1 one id, 2 one series },
    }
}

choice_messages!(StockCountCutoff, DocumentSource, AttachmentParent, CareRecord);

enum_values!(CareChange, DocumentKind, FileFormat, LineStatus, Notice);
