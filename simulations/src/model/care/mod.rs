//! Studies, medicines and documents.

mod attachments;
mod documents;
mod lines;
mod stock;
mod studies;

use super::Model;
use ledger::limits::{DOCUMENT_RETENTION_SECONDS, EXPIRIES_PER_ENTRY_MAX};
use ledger::model::{
    Action, Attachment, AttachmentId, Basis, CareRecord, Document, DocumentId, DocumentRequest,
    DocumentRequestId, FacilityId, InstitutionCode, LineId, Medicine, MedicineId, Moment, PersonId,
    Pharmacy, PrescriptionLine, Purpose, Study, StudyId,
};
use ledger::{Done, Operation, Rejection};
use std::collections::{BTreeMap, BTreeSet};

/// The records of studies, medicines and documents.
#[derive(Clone, Debug, Default)]
pub struct Care {
    /// The catalogue, by ID.
    pub medicines: Vec<Medicine>,
    /// The stock of each pharmacy.
    pub pharmacies: BTreeMap<FacilityId, Pharmacy>,
    /// Prescription lines.
    pub lines: BTreeMap<LineId, PrescriptionLine>,
    /// Studies.
    pub studies: BTreeMap<StudyId, Study>,
    /// Pointers to documents.
    pub documents: BTreeMap<DocumentId, Document>,
    /// Document requests.
    pub requests: BTreeMap<DocumentRequestId, DocumentRequest>,
    /// Attachments, including those that ended with their request.
    pub attachments: BTreeMap<AttachmentId, Attachment>,
    /// The last attachment ID.
    pub last_attachment: u64,
    /// The last study, line, pointer and request ID.
    last_ids: [u64; 4],
    /// The stock that the current command has reported or freed.
    freed: BTreeSet<(FacilityId, MedicineId)>,
}

/// A timer. The kinds fire in the order of these variants, each by deadline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Timer {
    Line(Moment, LineId),
    Request(Moment, DocumentRequestId),
    Study(Moment, StudyId),
    Document(Moment, DocumentId),
    Attachment(Moment, AttachmentId),
}

impl Care {
    /// Returns the records in the order of a checkpoint.
    #[must_use]
    pub fn records(&self) -> Vec<CareRecord> {
        let Self { medicines, pharmacies, lines, studies, documents, requests, .. } = self.clone();
        let [study, line, document, request] = self.last_ids;
        let ids = CareRecord::LastIds { study, line, document, request };
        let mut all: Vec<_> = (self.last_ids != [0; 4]).then_some(ids).into_iter().collect();
        let medicines = (0..).map(MedicineId).zip(medicines);
        all.extend(medicines.map(|(id, medicine)| CareRecord::Medicine { id, medicine }));
        all.extend(
            pharmacies.into_iter().map(|(id, pharmacy)| CareRecord::Pharmacy { id, pharmacy }),
        );
        all.extend(lines.into_iter().map(|(id, line)| CareRecord::Line { id, line }));
        all.extend(studies.into_iter().map(|(id, study)| CareRecord::Study { id, study }));
        all.extend(
            documents.into_iter().map(|(id, document)| CareRecord::Document { id, document }),
        );
        all.extend(
            requests.into_iter().map(|(id, request)| CareRecord::DocumentRequest { id, request }),
        );
        let id = self.last_attachment;
        all.extend((id > 0).then_some(CareRecord::LastAttachmentId { id }));
        for (id, attachment) in self.live_attachments() {
            all.push(CareRecord::AttachmentRow { id, attachment: attachment.clone() });
        }
        all
    }

    fn timers(&self) -> impl Iterator<Item = (Moment, Timer)> {
        let lines =
            self.lines.iter().map(|(id, it)| (it.deadline(), Timer::Line(it.deadline(), *id)));
        let requests =
            self.requests.iter().map(|(id, it)| (it.deadline, Timer::Request(it.deadline, *id)));
        let studies =
            self.studies.iter().map(|(id, it)| (it.deadline, Timer::Study(it.deadline, *id)));
        let documents = self.documents.iter().map(|(id, it)| {
            let deadline = it.published.plus_seconds(DOCUMENT_RETENTION_SECONDS);
            (deadline, Timer::Document(deadline, *id))
        });
        let attachments = self
            .live_attachments()
            .map(|(id, it)| (it.deadline, Timer::Attachment(it.deadline, id)));
        lines.chain(requests).chain(studies).chain(documents).chain(attachments)
    }

    pub(super) fn next_deadline(&self) -> Option<Moment> {
        self.timers().map(|(deadline, _)| deadline).min()
    }

    fn next_id<Id: From<u64>>(&mut self, table: usize) -> Id {
        self.last_ids[table] += 1;
        self.last_ids[table].into()
    }
}

impl Model {
    /// Executes an operation on a study, a medicine or a document.
    pub(super) fn execute_care(&mut self, operation: &Operation) -> Result<Done, Rejection> {
        if !operation.roles(self.level).allows(self.author) {
            return Err(Rejection::RoleMissing);
        }
        match operation {
            Operation::BookStudy(it) => return self.book_study(it),
            Operation::ReportStock(it) => return self.report_stock(it),
            Operation::EnterLine(it) => return self.enter_line(it),
            Operation::ReserveLine(it) => return self.reserve_line(it),
            Operation::PublishDocument(it) => return self.publish_document(it),
            Operation::RequestDocument(it) => return self.request_document(it),
            Operation::CancelStudy(it) => self.cancel_study(it)?,
            Operation::PutMedicines(it) => self.put_medicines(it)?,
            Operation::ReleaseLine(it) => self.release_line(it)?,
            Operation::CancelLine(it) => self.cancel_line(it.line)?,
            Operation::Dispense(it) => self.dispense(it)?,
            Operation::UndoDispense(it) => self.undo_dispense(it)?,
            Operation::RecordLineCall(it) => self.record_line_call(it)?,
            Operation::RecordLineNotice(it) => self.record_line_notice(it)?,
            Operation::RemoveDocument(it) => self.remove_document(it.document)?,
            Operation::ReadDocuments(it) => self.read_documents(it)?,
            Operation::SendDocument(it) => self.send_document(it)?,
            Operation::FetchDocument(it) => self.fetch_document(it)?,
            Operation::DeclineDocument(it) => self.decline_document(it.request)?,
            Operation::CloseDocumentRequest(it) => self.finish_request(it.request)?,
            Operation::AddAttachment(it) => return self.add_attachment(it),
            Operation::OpenAttachment(it) => self.open_attachment(it)?,
            Operation::ReleaseAttachment(it) => {
                self.care.release_attachment(it.attachment, self.result_notice())?
            }
            Operation::RemoveAttachment(it) => self.remove_attachment(it.attachment)?,
            Operation::RecordResultNotice(it) => self.care.record_result_notice(it)?,
            Operation::RecordResultCall(it) => self.care.record_result_call(it, self.moment)?,
            Operation::RewrapAttachment(it) => self.care.rewrap_attachment(it)?,
            other => unreachable!("{other:?} has a method of its own"),
        }
        Ok(Done::Empty)
    }

    pub(super) fn fire_care_timers(&mut self) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            let due = self.care.timers().filter(|(deadline, _)| *deadline <= self.moment);
            match due.map(|(_, timer)| timer).min() {
                Some(Timer::Line(_, id)) => self.on_line_due(id),
                Some(Timer::Request(_, id)) => self.on_request_due(id),
                Some(Timer::Study(_, id)) => self.on_study_due(id),
                Some(Timer::Document(_, id)) => drop(self.remove_document(id)),
                Some(Timer::Attachment(_, id)) => self.on_attachment_due(id),
                None => break,
            }
        }
        self.offer_freed_stock();
    }

    /// Empties the pharmacy of a facility that was closed, or merged into `survivor`. A closed
    /// facility also declines the documents that it owes.
    pub(super) fn close_care(&mut self, at: FacilityId, survivor: Option<FacilityId>) {
        if self.level.0 < 10 {
            return;
        }
        if let (Some(into), Some(stock)) = (survivor, self.care.pharmacies.get(&at).cloned()) {
            self.care.pharmacies.entry(into).or_insert(Pharmacy { sequence: 0, ..stock });
        }
        self.care.pharmacies.entry(at).and_modify(|stock| stock.shelf.clear());
        for (id, line) in self.care.lines.clone() {
            if stock::reserved_at(&line, at) > 0 {
                self.release_packs(id);
                self.reserve_if_possible(id, survivor);
            }
        }
        for (id, request) in self.care.requests.clone() {
            if request.is_owed() && self.responsible_facility(request.custodian) == at {
                drop(self.decline_document(id));
            }
        }
    }

    pub(super) fn erase_care(&mut self, person: PersonId) {
        self.cancel_lines_of(person);
        let own: Vec<_> = self.merged_from(person).into_iter().chain([person]).collect();
        self.care.attachments.retain(|_, it| !own.contains(&it.person));
        self.care.lines.retain(|_, it| !own.contains(&it.person));
        self.care.studies.retain(|_, it| !own.contains(&it.person));
        self.care.documents.retain(|_, it| !own.contains(&it.person));
        self.care.requests.retain(|_, it| !own.contains(&it.person));
    }

    pub(super) fn is_same_person(&self, one: PersonId, other: PersonId) -> bool {
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        resolve(one) == resolve(other)
    }

    pub(crate) fn institution_of(&self, id: FacilityId) -> Result<InstitutionCode, Rejection> {
        let id = self.responsible_facility(id);
        Ok(self.facilities.get(&id).ok_or(Rejection::UnknownFacility)?.profile.institution)
    }

    /// Returns the legal basis on which a facility may act for a person now.
    fn facility_basis(
        &self,
        person: PersonId,
        facility: FacilityId,
        action: Action,
        purpose: Purpose,
    ) -> Result<Option<Basis>, Rejection> {
        let institution = self.institution_of(facility)?;
        self.permitting_basis(self.resolve_person(person)?, institution, action, purpose)
    }
}
