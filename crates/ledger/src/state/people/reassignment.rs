//! Moves care from one person's record to another's, when a merge is undone.

use crate::events::EventKind;
use crate::model::{
    Attachment, AttachmentParent, Case, CaseSummary, CommitmentId, Document, DocumentRequest,
    EndedWait, PatientRecord, PersonId, PrescriptionLine, ServiceId, Study, WaitingEntry,
};
use crate::state::{ApplyContext, State};

impl State {
    /// Gives a hold or booking to another person, if the ledger still has it.
    pub fn reassign_booking(&mut self, id: CommitmentId, to: PersonId) {
        let Some(from) = self.commitments.get(id.0).and_then(|it| it.person) else { return };

        self.commitments_by_person.remove(from, id);
        self.commitments.update(id.0, |commitment| commitment.person = Some(to));
        self.index_by_person(id);
        if self.legal_bases.undecided.remove(&(from, id)).is_some() {
            self.legal_bases.undecided.insert((to, id));
        }
        if self.envelopes_by_person.remove(&(from, id)).is_some() {
            self.envelopes_by_person.insert((to, id));
        }
        self.reassign_summary(Case::OfCommitment { commitment: id }, to);
    }

    fn reassign_summary(&mut self, case: Case, to: PersonId) {
        if let Some(summary) = self.details.summary(case).cloned() {
            self.details.put_summary(case, Some(CaseSummary { person: Some(to), ..summary }));
        }
    }

    fn reassign_files(&mut self, from: PersonId, parent: AttachmentParent, to: PersonId) {
        for (id, file) in self.attachments_to(from, parent) {
            self.care_mut().attachments.put(id, Some(Attachment { person: to, ..file }));
        }
    }
}

impl ApplyContext<'_> {
    /// Gives a record to `to`, unless it is under one of their IDs. `survivor` is the person who
    /// had all records, and `waits` are the entries that they had on waiting lists.
    pub(super) fn assign_record(
        &mut self,
        record: PatientRecord,
        survivor: PersonId,
        to: PersonId,
        waits: &[(ServiceId, WaitingEntry)],
    ) {
        let state = &*self.state;
        let is_other = |person: PersonId| !state.is_same_person(to, person);

        match record {
            PatientRecord::OwnBooking { commitment } => {
                // A past visit may have been evicted. Its history then follows the event.
                let booked = state.commitments.get(commitment.0).and_then(|it| it.person);
                if is_other(booked.unwrap_or(survivor)) {
                    // An envelope identifies the other patient.
                    self.destroy_envelope(commitment);
                    self.state.reassign_booking(commitment, to);
                    let facility = self.facility_of(commitment);
                    self.emit(facility, EventKind::BookingReassigned { commitment, person: to });
                }
            }
            PatientRecord::OwnReferral { referral } if to != survivor => {
                self.state.update_referral(referral, |it| it.person = Some(to));
                self.state.reassign_summary(Case::OfReferral { referral }, to);
                self.state.reassign_files(survivor, AttachmentParent::ToReferral { referral }, to);
            }
            PatientRecord::OwnWait { service } => {
                let found = waits.iter().find(|(id, it)| *id == service && is_other(it.person));
                if let Some((_, entry)) = found {
                    self.remove_waiting_entry(service, entry);
                    let entry = WaitingEntry { person: to, ..entry.clone() };
                    self.restore_waiting_entry(&EndedWait { service, entry });
                }
            }
            PatientRecord::OwnStudy { study: id } => {
                if let Some(row) = state.care.studies.get(id).filter(|it| is_other(it.person)) {
                    let row = Study { person: to, ..row.clone() };
                    self.state.care_mut().studies.put(id, Some(row));
                }
            }
            PatientRecord::OwnLine { line: id } => {
                if let Some(row) = state.care.lines.get(id).filter(|it| is_other(it.person)) {
                    let row = PrescriptionLine { person: to, ..row.clone() };
                    self.state.care_mut().lines.put(id, Some(row));
                }
            }
            PatientRecord::OwnDocument { document: id } => {
                if let Some(row) = state.care.documents.get(id).filter(|it| is_other(it.person)) {
                    let row = Document { person: to, ..row.clone() };
                    self.state.care_mut().documents.put(id, Some(row));
                }
            }
            PatientRecord::OwnRequest { request } => {
                if let Some(row) = state.care.requests.get(request).filter(|it| is_other(it.person))
                {
                    let row = DocumentRequest { person: to, ..row.clone() };
                    self.state.care_mut().requests.put(request, Some(row));
                }
                if to != survivor {
                    self.state.reassign_files(
                        survivor,
                        AttachmentParent::ToRequest { request },
                        to,
                    );
                }
            }
            PatientRecord::OwnCurp if to != survivor => self.state.move_identity(survivor, to),
            PatientRecord::OwnReferral { .. } | PatientRecord::OwnCurp => {}
        }
    }

    /// Removes a person's entry from one waiting list.
    pub(super) fn leave_waiting_list(&mut self, person: PersonId, service: ServiceId) {
        for (id, entry) in self.state.waiting_entries_of(person) {
            if id == service {
                self.remove_waiting_entry(service, &entry);
            }
        }
    }
}
