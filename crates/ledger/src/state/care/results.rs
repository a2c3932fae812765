//! Corrects, retracts and closes a study's result, so that its reader learns when a version that
//! it fetched is wrong.

use crate::CareChange;
use crate::limits::{DOCUMENT_READERS_MAX, RESULT_CORRECTION_SECONDS};
use crate::model::{
    DocumentRequest, DocumentRequestId, DocumentSource, Feature, FormerReader, ResultHistory,
};
use crate::state::{ApplyContext, State};

impl State {
    /// Whether a request keeps a [`ResultHistory`]. A document of the index needs none, because its
    /// hash fixes its contents.
    pub fn is_correctable(&self, request: &DocumentRequest) -> bool {
        matches!(request.source, DocumentSource::StudyResult { .. })
            && self.level.supports(Feature::ResultCorrections)
    }

    /// Before a result is addressed to another facility, notes its reader if that may have a copy.
    pub(super) fn note_former_reader(&self, request: &mut DocumentRequest) {
        let version = if request.is_fetched() { request.answered() } else { None };
        if !self.is_correctable(request) || (version.is_none() && request.history().superseded == 0)
        {
            return;
        }
        let facility = request.reader;
        let readers = &mut request.history.get_or_insert_default().former_readers;
        readers.retain(|reader| reader.facility != facility);
        readers.push(FormerReader { facility, version });
        readers.drain(..readers.len().saturating_sub(DOCUMENT_READERS_MAX));
    }
}

impl ApplyContext<'_> {
    /// Returns a request without its last answer, ready for the custodian's next one. A closed
    /// request is reopened.
    pub fn without_answer(&self, mut request: DocumentRequest) -> DocumentRequest {
        if self.state.is_correctable(&request) {
            let superseded =
                request.history().superseded.saturating_add(request.is_fetched().into());
            if superseded > 0 {
                let needed = self.moment.plus_seconds(RESULT_CORRECTION_SECONDS);
                request.deadline = request.deadline.max(needed);
            }
            let answered = Some(self.moment);
            let history = ResultHistory {
                superseded,
                answered,
                closed: false,
                received: None,
                ..request.history()
            };
            request.history = Some(history);
        }
        DocumentRequest { declined: false, envelope: None, ..request }
    }

    /// Declines a request, and destroys what was sent.
    pub fn decline_request(&mut self, id: DocumentRequestId, request: DocumentRequest) {
        self.destroy_stored_answer(id, request.person);
        let request = DocumentRequest { declined: true, ..self.without_answer(request) };
        self.change_request(CareChange::DocumentDeclined, id, request, None);
    }

    /// Ends a request that its reader no longer needs, and destroys its envelope. The request for a
    /// result remains, with its study, for [`RESULT_CORRECTION_SECONDS`].
    pub fn finish_request(&mut self, id: DocumentRequestId) {
        let Some(request) = self.state.care.requests.get(id).cloned() else { return };
        if !self.state.is_correctable(&request) {
            return self.close_document_request(id);
        } else if request.history().closed {
            return;
        }
        let history = ResultHistory {
            answered: request.answered(),
            closed: true,
            received: if request.is_fetched() { request.envelope_hash() } else { None },
            ..request.history()
        };
        let closed = DocumentRequest {
            deadline: self.moment.plus_seconds(RESULT_CORRECTION_SECONDS),
            envelope: None,
            history: Some(history),
            ..request
        };
        self.emit_request(CareChange::DocumentRequestClosed, id, &closed, None);
        self.state.care_mut().put_request(id, Some(closed));
    }

    pub(super) fn on_request_timer(&mut self, id: DocumentRequestId, request: &DocumentRequest) {
        if request.history().closed {
            self.close_document_request(id);
        } else {
            self.finish_request(id);
        }
    }
}
