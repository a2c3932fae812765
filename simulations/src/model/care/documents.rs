//! The document index, and requests for documents.

use crate::model::Model;
use ledger::limits::{
    DOCUMENT_DUE_SECONDS, DOCUMENT_READERS_MAX, DOCUMENT_REQUEST_SECONDS,
    DOCUMENT_REQUESTS_PER_PERSON_MAX, DOCUMENTS_PER_PERSON_MAX, RESULT_CORRECTION_SECONDS,
};
use ledger::model::{
    Action, Document, DocumentId, DocumentReader, DocumentRequest, DocumentRequestId,
    DocumentSource, Envelope, EnvelopeKey, FacilityId, PersonId, Purpose, Sealed,
};
use ledger::operations::{
    FetchDocument, PublishDocument, ReadDocuments, RequestDocument, SendDocument,
};
use ledger::{Done, Limit, Rejection};
use std::cmp::Reverse;
use std::sync::Arc;

impl Model {
    pub(super) fn publish_document(&mut self, new: &PublishDocument) -> Result<Done, Rejection> {
        let PublishDocument { person, custodian, kind, date, hash } = new.clone();
        self.require_open_facility(custodian)?;
        self.facility_basis(person, custodian, Action::Disclose, Purpose::Records)?;
        let person = self.resolve_person(person)?;
        let mut own = self.care.documents.clone();
        own.retain(|_, it| self.is_same_person(it.person, person));
        let same = own.iter().find(|(_, it)| {
            self.responsible_facility(it.custodian) == custodian && it.hash == hash
        });
        if same.is_none() && own.len() >= DOCUMENTS_PER_PERSON_MAX {
            let count = |at| own.values().filter(|it| it.custodian == at).count();
            let order = own.iter().map(|(id, it)| (Reverse(count(it.custodian)), it.date, *id));
            order.min().map(|(.., id)| self.remove_document(id)).transpose()?;
        }
        let (id, readers) = match same {
            Some((id, old)) => (*id, old.readers.clone()),
            None => (self.care.next_id(2), Vec::new()),
        };
        let published = self.moment;
        self.care
            .documents
            .insert(id, Document { person, custodian, kind, date, hash, published, readers });
        Ok(Done::Recorded { id: id.0 })
    }

    pub(super) fn remove_document(&mut self, document: DocumentId) -> Result<(), Rejection> {
        self.care.documents.remove(&document).ok_or(Rejection::UnknownDocument)?;
        self.care.requests.retain(|_, it| it.source != DocumentSource::Indexed { document });
        Ok(())
    }

    pub(super) fn read_documents(&self, read: &ReadDocuments) -> Result<(), Rejection> {
        self.facility_basis(read.person, read.reader, Action::Disclose, Purpose::Records).map(drop)
    }

    /// Checks the legal basis of a request. A document leaves its institution only with a consent
    /// or an order, even if the reader's institution covers the patient.
    fn check_passing(&self, request: &DocumentRequest) -> Result<(), Rejection> {
        let is_result = matches!(request.source, DocumentSource::StudyResult { .. });
        let purpose = if is_result { Purpose::ReferralDocuments } else { Purpose::Records };
        self.check_passing_between(request.person, [request.custodian, request.reader], purpose)
    }

    pub(super) fn check_passing_between(
        &self,
        person: PersonId,
        [custodian, reader]: [FacilityId; 2],
        purpose: Purpose,
    ) -> Result<(), Rejection> {
        let from = self.institution_of(custodian)?;
        let to = self.institution_of(reader)?;
        let is_result = purpose == Purpose::ReferralDocuments;
        if is_result && from == to {
            return Ok(());
        }
        self.facility_basis(person, reader, Action::Disclose, purpose)?;
        let person = self.resolve_person(person)?;
        let is_express = |institution| self.has_express_basis(person, institution, purpose);
        if from == to || is_express(to) || is_result && is_express(from) {
            return Ok(());
        }
        Err(Rejection::DocumentNeedsConsent { institution: to, purpose })
    }

    pub(super) fn reader_keys(&self, reader: FacilityId) -> Result<&[EnvelopeKey], Rejection> {
        let survivor =
            self.facility_by_clues.get(&self.facilities[&reader].clues).unwrap_or(&reader);
        let keys = &self.facilities[survivor].envelope_keys;
        if keys.is_empty() { Err(Rejection::ReaderKeyMissing) } else { Ok(keys) }
    }

    pub(super) fn request_document(&mut self, new: &RequestDocument) -> Result<Done, Rejection> {
        let document = self
            .care
            .documents
            .get(&new.document)
            .filter(|it| self.is_same_person(it.person, new.person))
            .ok_or(Rejection::UnknownDocument)?;
        let request = DocumentRequest {
            person: document.person,
            source: DocumentSource::Indexed { document: new.document },
            kind: document.kind,
            custodian: self.responsible_facility(document.custodian),
            reader: new.reader,
            requested: self.moment,
            due: self.moment.plus_seconds(DOCUMENT_DUE_SECONDS),
            deadline: self.moment.plus_seconds(DOCUMENT_REQUEST_SECONDS),
            declined: false,
            envelope: None,
            history: None,
        };
        self.check_passing(&request)?;
        if new.has_store != Some(true) {
            self.reader_keys(new.reader)?;
        }
        if self.level.0 >= 10 {
            self.require_open_facility(request.custodian)?;
        }
        let own =
            self.care.requests.iter().filter(|(_, it)| self.is_same_person(it.person, new.person));
        let id = match own
            .clone()
            .find(|(_, it)| it.source == request.source && it.reader == new.reader)
        {
            Some((id, old)) if !old.declined => return Ok(Done::Recorded { id: id.0 }),
            Some((id, _)) => *id,
            None if own.count() < DOCUMENT_REQUESTS_PER_PERSON_MAX => self.care.next_id(3),
            None => return Err(Rejection::CareLimitReached { bound: Limit::DocumentRequests }),
        };
        self.care.requests.insert(id, request);
        Ok(Done::Recorded { id: id.0 })
    }

    pub(super) fn permitted_request(
        &self,
        id: DocumentRequestId,
    ) -> Result<DocumentRequest, Rejection> {
        let request = self.care.requests.get(&id).ok_or(Rejection::UnknownDocumentRequest)?;
        self.check_passing(request).map(|()| request.clone())
    }

    pub(super) fn send_document(&mut self, send: &SendDocument) -> Result<(), Rejection> {
        let request = self.permitted_request(send.request)?;
        if !self.reader_keys(request.reader)?.iter().any(|key| key.fingerprint == send.sealed_to) {
            return Err(Rejection::WrongEnvelopeKey);
        }
        self.store_answer(send.request, send.hash, send.sealed.clone());
        Ok(())
    }

    pub(super) fn store_answer(&mut self, id: DocumentRequestId, hash: [u8; 32], sealed: Sealed) {
        let mut request = self.care.requests[&id].clone();
        self.care.destroy_stored_answer(id, self.result_notice());
        self.record_answer(&mut request);
        let attached = self.moment;
        request.envelope = Some(Arc::new(Envelope { hash, sealed, attached, releases: 0 }));
        request.deadline = request.deadline.max(attached.plus_seconds(DOCUMENT_REQUEST_SECONDS));
        self.care.requests.insert(id, DocumentRequest { declined: false, ..request });
    }

    pub(super) fn fetch_document(&mut self, fetch: &FetchDocument) -> Result<(), Rejection> {
        let mut request = self.permitted_request(fetch.request)?;
        let at = self.moment;
        let envelope = request.envelope.as_mut().filter(|it| it.hash == fetch.hash);
        Arc::make_mut(envelope.ok_or(Rejection::DocumentNotSent)?).releases += 1;
        request.deadline = request.deadline.min(at.plus_seconds(DOCUMENT_REQUEST_SECONDS));
        if let DocumentSource::Indexed { document } = request.source
            && let Some(Document { readers, .. }) = self.care.documents.get_mut(&document)
        {
            readers.retain(|it| it.facility != request.reader);
            readers.push(DocumentReader { facility: request.reader, at });
            if readers.len() > DOCUMENT_READERS_MAX {
                readers.remove(0);
            }
        }
        self.care.requests.insert(fetch.request, request);
        Ok(())
    }

    fn keeps_history(&self, request: &DocumentRequest) -> bool {
        self.level.0 >= 10 && matches!(request.source, DocumentSource::StudyResult { .. })
    }

    /// Updates a result's history before its custodian's answer replaces the last one.
    fn record_answer(&self, request: &mut DocumentRequest) {
        if !self.keeps_history(request) {
            return;
        }
        let was_fetched = request.is_fetched();
        let history = request.history.get_or_insert_default();
        history.superseded += u16::from(was_fetched);
        history.answered = Some(self.moment);
        history.closed = false;
        history.received = None;
        if history.superseded > 0 {
            let needed = self.moment.plus_seconds(RESULT_CORRECTION_SECONDS);
            request.deadline = request.deadline.max(needed);
        }
    }

    pub(super) fn decline_document(&mut self, id: DocumentRequestId) -> Result<(), Rejection> {
        let mut request =
            self.care.requests.remove(&id).ok_or(Rejection::UnknownDocumentRequest)?;
        self.care.destroy_stored_answer(id, self.result_notice());
        self.record_answer(&mut request);
        self.care
            .requests
            .insert(id, DocumentRequest { declined: true, envelope: None, ..request });
        Ok(())
    }

    pub(super) fn finish_request(&mut self, id: DocumentRequestId) -> Result<(), Rejection> {
        let request = self.care.requests.get(&id).ok_or(Rejection::UnknownDocumentRequest)?;
        let is_unread = request.envelope.as_ref().is_some_and(|it| it.releases == 0);
        if is_unread && request.history().superseded > 0 {
            return Err(Rejection::CorrectionNotFetched);
        } else if !request.history().closed {
            self.on_request_due(id);
        }
        Ok(())
    }

    /// Closes the open request for a result, and destroys any other request.
    pub(super) fn on_request_due(&mut self, id: DocumentRequestId) {
        let mut request = self.care.requests[&id].clone();
        if !self.keeps_history(&request) || request.history().closed {
            return self.close_document_request(id).expect("the request exists");
        }
        let history = request.history.get_or_insert_default();
        history.closed = true;
        if let Some(envelope) = request.envelope.take() {
            history.answered = Some(envelope.attached);
            history.received = (envelope.releases > 0).then_some(envelope.hash);
        }
        request.deadline = self.moment.plus_seconds(RESULT_CORRECTION_SECONDS);
        self.care.requests.insert(id, request);
    }

    pub(super) fn close_document_request(
        &mut self,
        id: DocumentRequestId,
    ) -> Result<(), Rejection> {
        self.care.requests.remove(&id).ok_or(Rejection::UnknownDocumentRequest)?;
        self.care.studies.retain(|_, study| study.result != Some(id));
        Ok(())
    }
}
