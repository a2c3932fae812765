//! Request, send and fetch a document. Each of these steps checks the legal basis again.

use crate::limits::{
    DOCUMENT_DUE_SECONDS, DOCUMENT_READERS_MAX, DOCUMENT_REQUEST_SECONDS, DOCUMENT_REQUESTS_MAX,
    DOCUMENT_REQUESTS_PER_PERSON_MAX, TOTAL_ENVELOPE_BYTES_MAX,
};
use crate::model::{
    AttachmentParent, Basis, DocumentId, DocumentReader, DocumentRequest, DocumentRequestId,
    DocumentSource, Envelope, EnvelopeKey, FacilityId, Feature, Fingerprint, PersonId, Sealed,
};
use crate::state::{ApplyContext, State};
use crate::{CareChange, Done, Limit, Rejection};
use alloc::sync::Arc;

const FULL: Rejection = Rejection::CareLimitReached { bound: Limit::DocumentRequests };

/// Requests a document of the index from its custodian. If the reader has already requested it,
/// returns that request, unless the custodian declined it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RequestDocument {
    /// The document.
    pub document: DocumentId,
    /// Its patient, so that a guessed ID reveals nothing.
    pub person: PersonId,
    /// The facility that needs it.
    pub reader: FacilityId,
    /// Whether the cluster has a document store, in which case the reader needs no key.
    #[added(Attachments)]
    pub has_store: Option<bool>,
}

impl RequestDocument {
    /// Rejections, in order: [`Rejection::UnknownDocument`], [`Rejection::UnknownFacility`], a
    /// rejection for lack of a legal basis, [`Rejection::ReaderKeyMissing`],
    /// [`Rejection::FacilityClosed`] for the custodian, [`Rejection::CareLimitReached`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let now = context.moment;
        let document = state
            .care
            .documents
            .get(self.document)
            .filter(|it| state.is_same_person(it.person, self.person))
            .ok_or(Rejection::UnknownDocument)?;
        let request = DocumentRequest {
            person: document.person,
            source: DocumentSource::Indexed { document: self.document },
            kind: document.kind,
            custodian: state.responsible_facility(document.custodian),
            reader: self.reader,
            requested: now,
            due: now.plus_seconds(DOCUMENT_DUE_SECONDS),
            deadline: now.plus_seconds(DOCUMENT_REQUEST_SECONDS),
            declined: false,
            envelope: None,
            history: None,
        };
        let basis = state.request_basis(&request, now)?;
        if self.has_store != Some(true) {
            state.reader_keys(self.reader)?;
        }
        if state.level.supports(Feature::DependentRecords) {
            state.require_open_facility(request.custodian)?;
        }
        let own = state.rows_of(&state.care.requests, document.person);
        let id = match own
            .iter()
            .find(|(_, it)| (it.source, it.reader) == (request.source, self.reader))
        {
            Some((id, old)) if !old.declined => *id,
            Some((id, _)) => {
                context.change_request(CareChange::DocumentRequested, *id, request, basis);
                *id
            }
            None if own.len() >= DOCUMENT_REQUESTS_PER_PERSON_MAX => return Err(FULL),
            None if state.care.requests.count() >= DOCUMENT_REQUESTS_MAX.at(state.level) => {
                return Err(FULL);
            }
            None => context.open_document_request(request, basis),
        };
        Ok(Done::Recorded { id: id.0 })
    }
}

/// Answers a request with its document, sealed to the reader. It replaces an earlier answer. If
/// the reader had fetched that version of a result, the new one is a correction.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SendDocument {
    /// The request.
    pub request: DocumentRequestId,
    /// The SHA-256 hash of the envelope.
    pub hash: [u8; 32],
    /// The envelope.
    pub sealed: Sealed,
    /// The fingerprint of the key that it is sealed to.
    pub sealed_to: Fingerprint,
}

impl SendDocument {
    /// Rejections, in order: [`Rejection::UnknownDocumentRequest`], a rejection for lack of a legal
    /// basis, [`Rejection::ReaderKeyMissing`], [`Rejection::WrongEnvelopeKey`],
    /// [`Rejection::CareLimitReached`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let state = &*context.state;
        let now = context.moment;
        let request = state.document_request(self.request)?;
        let basis = state.request_basis(&request, now)?;
        if state.reader_keys(request.reader)?.iter().all(|key| key.fingerprint != self.sealed_to) {
            return Err(Rejection::WrongEnvelopeKey);
        }
        let others = state.care.envelope_bytes - request.envelope_bytes();
        if others + self.sealed.bytes().len() as u64 > TOTAL_ENVELOPE_BYTES_MAX.at(state.level) {
            return Err(FULL);
        }

        context.answer_request(self.request, request, self.hash, self.sealed.clone(), basis);
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Gives a request a new envelope, and destroys its earlier answer.
    pub(super) fn answer_request(
        &mut self,
        id: DocumentRequestId,
        request: DocumentRequest,
        hash: [u8; 32],
        sealed: Sealed,
        basis: Option<Basis>,
    ) {
        let now = self.moment;
        let parent = AttachmentParent::ToRequest { request: id };
        let has_file = !self.state.attachments_to(request.person, parent).is_empty();
        let replaces =
            (request.envelope.is_some() || has_file) && self.state.is_correctable(&request);
        self.destroy_stored_answer(id, request.person);
        let mut request = self.without_answer(request);
        if replaces || request.history().superseded > 0 {
            self.emit_request(CareChange::ResultCorrected, id, &request, basis);
        }
        request.envelope = Some(Arc::new(Envelope { hash, sealed, attached: now, releases: 0 }));
        request.deadline = request.deadline.max(now.plus_seconds(DOCUMENT_REQUEST_SECONDS));
        self.change_request(CareChange::DocumentSent, id, request, basis);
    }
}

/// Authorises and journals the release of a sealed document, before it is returned.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct FetchDocument {
    /// The request.
    pub request: DocumentRequestId,
    /// The hash of the envelope that the gateway is about to return.
    pub hash: [u8; 32],
}

impl FetchDocument {
    /// Rejections, in order: [`Rejection::UnknownDocumentRequest`], a rejection for lack of a legal
    /// basis, [`Rejection::DocumentNotSent`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let now = context.moment;
        let mut request = context.state.document_request(self.request)?;
        let basis = context.state.request_basis(&request, now)?;
        let envelope = request.envelope.as_mut().filter(|envelope| envelope.hash == self.hash);
        let envelope = Arc::make_mut(envelope.ok_or(Rejection::DocumentNotSent)?);

        envelope.releases = envelope.releases.saturating_add(1);
        if let DocumentSource::Indexed { document: id } = request.source
            && let Some(mut document) = context.state.care.documents.get(id).cloned()
        {
            let readers = &mut document.readers;
            readers.retain(|reader| reader.facility != request.reader);
            readers.push(DocumentReader { facility: request.reader, at: now });
            readers.drain(..readers.len().saturating_sub(DOCUMENT_READERS_MAX));
            context.state.care_mut().documents.put(id, Some(document));
        }
        request.deadline = request.deadline.min(now.plus_seconds(DOCUMENT_REQUEST_SECONDS));
        context.change_request(CareChange::DocumentFetched, self.request, request, basis);
        Ok(Done::Empty)
    }
}

/// Reports that the custodian will not send a document, and destroys what it has sent.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct DeclineDocument {
    /// The request.
    pub request: DocumentRequestId,
}

impl DeclineDocument {
    /// Rejections: [`Rejection::UnknownDocumentRequest`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let request = context.state.document_request(self.request)?;
        context.decline_request(self.request, request);
        Ok(Done::Empty)
    }
}

/// Ends a request that its reader no longer needs, and destroys its envelope.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CloseDocumentRequest {
    /// The request.
    pub request: DocumentRequestId,
}

impl CloseDocumentRequest {
    /// Rejections, in order: [`Rejection::UnknownDocumentRequest`],
    /// [`Rejection::CorrectionNotFetched`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let request = context.state.document_request(self.request)?;
        if request.history().superseded > 0 && request.envelope.is_some() && !request.is_fetched() {
            return Err(Rejection::CorrectionNotFetched);
        }
        context.finish_request(self.request);
        Ok(Done::Empty)
    }
}

impl State {
    pub(crate) fn document_request(
        &self,
        id: DocumentRequestId,
    ) -> Result<DocumentRequest, Rejection> {
        self.care.requests.get(id).cloned().ok_or(Rejection::UnknownDocumentRequest)
    }

    /// Returns the keys to which a facility's documents may be sealed; at least one.
    pub(crate) fn reader_keys(&self, id: FacilityId) -> Result<&[EnvelopeKey], Rejection> {
        let facility = self.facilities.get(self.surviving_facility(id).0.into());
        let keys = facility.map(|facility| facility.envelope_keys());
        keys.filter(|keys| !keys.is_empty()).ok_or(Rejection::ReaderKeyMissing)
    }
}
