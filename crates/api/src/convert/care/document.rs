//! Conversions for the pointers of the document index, and for requests for documents.

use super::facility_summary;
use crate::convert::{catalogue, request};
use crate::input::{FieldError, Problem};
use crate::names::numbered_name;
use crate::validate::parse_enum;
use crate::{time, v1};
use i18n::t;
use ledger::View;
use ledger::model::{
    Day, Document, DocumentId, DocumentKind, DocumentRequest, DocumentRequestId, DocumentSource,
    Moment,
};

/// Parses a pointer's kind, date and hash.
///
/// # Errors
/// Fails if one is missing or malformed, or if the date is after `today`.
pub fn parse_pointer(
    input: &v1::PublishDocumentRequest,
    today: Day,
) -> Result<(DocumentKind, Day, [u8; 32]), FieldError> {
    let kind = parse_enum("kind", input.kind, DocumentKind::from_number)?;
    if input.date.is_empty() {
        return Err(FieldError::new("date", Problem::Missing));
    }
    let date = time::parse_day("date", &input.date)?;
    if date > today {
        return Err(FieldError::inconsistent("date", t!("care-field-future-date")));
    }
    let hash = input.sha256[..].try_into().map_err(|_| {
        let problem = t!("care-field-hash-length", bytes = input.sha256.len());
        FieldError::new("sha256", Problem::MalformedValue(problem))
    })?;
    Ok((kind, date, hash))
}

/// Converts a pointer to a message, without its readers.
#[must_use]
pub fn message(view: &View, id: DocumentId, document: &Document) -> v1::Document {
    v1::Document {
        name: numbered_name(id),
        person: request::person_bytes(Some(document.person)),
        kind: document.kind as i32,
        date: time::day_text(document.date),
        sha256: document.hash.to_vec().into(),
        custodian: facility_summary(view, document.custodian),
        readers: Vec::new(),
    }
}

/// Converts the facilities that fetched a document to messages, newest first.
#[must_use]
pub fn reader_messages(view: &View, document: &Document) -> Vec<v1::DocumentReader> {
    let readers = document.readers.iter().rev().map(|reader| v1::DocumentReader {
        facility: facility_summary(view, reader.facility),
        time: time::timestamp(reader.at),
    });
    readers.collect()
}

/// Returns a request's status.
#[must_use]
pub fn request_status(request: &DocumentRequest, now: Moment) -> v1::DocumentRequestStatus {
    match &request.envelope {
        Some(_) if request.is_fetched() => v1::DocumentRequestStatus::Fetched,
        Some(_) => v1::DocumentRequestStatus::Sent,
        None if request.history().closed => v1::DocumentRequestStatus::Closed,
        None if request.declined => v1::DocumentRequestStatus::Declined,
        None if now >= request.due => v1::DocumentRequestStatus::Overdue,
        None => v1::DocumentRequestStatus::Owed,
    }
}

/// Returns what a former reader may know of a result.
#[must_use]
pub fn outdated_message(
    view: &View,
    id: DocumentRequestId,
    entry: &DocumentRequest,
) -> v1::OutdatedResult {
    v1::OutdatedResult {
        request: numbered_name(id),
        person: request::person_bytes(Some(entry.person)),
        kind: entry.kind as i32,
        custodian: facility_summary(view, entry.custodian),
        answer_time: entry.answered().and_then(time::timestamp),
    }
}

/// Converts a request to a message, without its envelope or the key that it is sealed to.
#[must_use]
pub fn request_message(
    view: &View,
    id: DocumentRequestId,
    entry: &DocumentRequest,
    now: Moment,
) -> v1::DocumentRequest {
    let (document, study) = match entry.source {
        DocumentSource::Indexed { document: id } => {
            (view.documents().get(id).map(|it| message(view, id, it)), String::new())
        }
        DocumentSource::StudyResult { study } => (None, numbered_name(study)),
    };
    let parties = [entry.custodian, entry.reader];
    v1::DocumentRequest {
        name: numbered_name(id),
        person: request::person_bytes(Some(entry.person)),
        kind: entry.kind as i32,
        status: request_status(entry, now).into(),
        document,
        study,
        custodian: facility_summary(view, entry.custodian),
        reader: facility_summary(view, entry.reader),
        reader_key: view.reader_key(entry.reader).map(catalogue::envelope_key_message),
        due_time: time::timestamp(entry.due),
        expire_time: time::timestamp(entry.deadline),
        permitted: view.document_basis(entry.person, parties, entry.source.purpose(), now).is_ok(),
        sealed_to: String::new(),
        attachment: view
            .stored_answer(id)
            .map(|(id, it)| super::attachment::message(view, id, &it)),
        accepts_upload: false,
        sealed_sha256: entry.envelope_hash().map(Vec::from).unwrap_or_default().into(),
        correction: entry.history().superseded.into(),
        retracted: entry.is_retracted(),
        answer_time: entry.answered().and_then(time::timestamp),
    }
}
