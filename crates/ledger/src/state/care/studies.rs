//! Keeps each study linked to its bookings, and makes its result due when it is complete.

use super::table::Row;
use crate::CareChange;
use crate::limits::{RESULT_RETENTION_SECONDS, STUDY_REVIEW_SECONDS};
use crate::model::{
    Commitment, CommitmentId, DocumentRequest, DocumentSource, FacilityId, Moment, PersonId, Place,
    Status, Study, StudyId, StudyStatus,
};
use crate::state::{ApplyContext, State};

impl Row for Study {
    type Id = StudyId;

    fn person(&self) -> PersonId {
        self.person
    }

    fn deadline(&self) -> Moment {
        self.deadline
    }

    fn facilities(&self) -> [Option<FacilityId>; 3] {
        [Some(self.performer), Some(self.orderer), self.origin]
    }
}

impl State {
    /// Returns a commitment if it is live.
    pub fn live_commitment(&self, id: CommitmentId) -> Option<&Commitment> {
        self.commitments.get(id.0).filter(|commitment| commitment.status.is_live())
    }

    /// Returns the booking that a person has at a place, including one at which they have arrived.
    pub fn booking_at(&self, person: PersonId, place: Place) -> Option<CommitmentId> {
        self.live_commitments_of_person(person).find(|id| {
            let commitment = self.commitments.get(id.0);
            commitment.is_some_and(|found| found.place == place && found.status != Status::Held)
        })
    }

    /// Returns the time at which the result of a study in this slot is ready.
    pub fn result_ready_at(&self, place: Place, result_seconds: u32) -> Moment {
        let Place::Slot(slot) = place else { return Moment::MAX };
        let end = self.agenda_of(slot).map(|agenda| agenda.shape.slot_end(slot.index));
        end.map_or(Moment::MAX, |end| end.plus_seconds(result_seconds.into()))
    }

    /// Derives a study's status.
    pub fn study_status(&self, study: &Study, now: Moment) -> StudyStatus {
        if let Some(result) = study.result.and_then(|id| self.care.requests.get(id)) {
            return match &result.envelope {
                Some(_) if result.is_fetched() => StudyStatus::ResultReceived,
                Some(_) => StudyStatus::ResultReady,
                None if result.declined => StudyStatus::ResultDeclined,
                None if result.due <= now => StudyStatus::ResultOverdue,
                None => match self.live_commitment(study.visit) {
                    None => StudyStatus::VisitMissing,
                    Some(_) if self.is_stranded(study.visit) => StudyStatus::SlotClosed,
                    Some(it) if result.due > self.slot_start_of(it.place) => StudyStatus::TooLate,
                    Some(_) => StudyStatus::ResultOwed,
                },
            };
        }
        match [study.booking, study.visit].map(|id| self.live_commitment(id)) {
            [None, None] => StudyStatus::Cancelled,
            [None, Some(_)] => StudyStatus::StudyMissing,
            [Some(_), None] => StudyStatus::VisitMissing,
            _ if self.is_stranded(study.booking) || self.is_stranded(study.visit) => {
                StudyStatus::SlotClosed
            }
            [Some(booking), Some(visit)] => {
                let ready = self.result_ready_at(booking.place, study.result_seconds);
                let is_late = ready > self.slot_start_of(visit.place);
                if is_late { StudyStatus::TooLate } else { StudyStatus::Booked }
            }
        }
    }

    fn study_performed_by(&self, id: CommitmentId, person: PersonId) -> Option<(StudyId, Study)> {
        self.rows_of(&self.care.studies, person).into_iter().find(|(_, study)| study.booking == id)
    }
}

impl ApplyContext<'_> {
    /// Links the studies of a moved booking to the booking that replaces it.
    pub fn move_studies(&mut self, old: CommitmentId, new: CommitmentId) {
        let Some(&Commitment { person: Some(person), place, .. }) =
            self.state.commitments.get(new.0)
        else {
            return;
        };
        let Ok(facility) = self.state.service_of(place).map(|(_, it)| it.facility) else { return };
        for (id, study) in self.state.rows_of(&self.state.care.studies, person) {
            if study.booking == old {
                let moved = Study { booking: new, performer: facility, ..study };
                self.state.care_mut().studies.put(id, Some(moved));
            } else if study.visit == old {
                self.store_moved_visit(id, Study { visit: new, orderer: facility, ..study }, place);
            }
        }
    }

    /// Stores a study whose consultation is now at `place`, and keeps its result until then. A
    /// result that was sealed to another facility is owed again.
    pub fn store_moved_visit(&mut self, id: StudyId, study: Study, place: Place) {
        let (reader, result) = (study.orderer, study.result);
        self.state.care_mut().studies.put(id, Some(study));
        let result = result.and_then(|id| Some((id, self.state.care.requests.get(id)?.clone())));
        let Some((id, old)) = result else { return };
        let needed = self.state.slot_start_of(place).plus_seconds(RESULT_RETENTION_SECONDS);
        let deadline = old.deadline.max(needed);
        if old.reader != reader {
            let request = DocumentRequest { reader, deadline, envelope: None, ..old };
            self.change_request(CareChange::DocumentRequested, id, request, None);
        } else if !old.is_fetched() {
            self.state.care_mut().put_request(id, Some(DocumentRequest { deadline, ..old }));
        }
    }

    /// If the fulfilled booking is a study, makes its result due.
    pub fn on_visit_fulfilled(&mut self, booking: CommitmentId, person: Option<PersonId>) {
        let study = person.and_then(|person| self.state.study_performed_by(booking, person));
        let Some((id, mut study)) = study.filter(|(_, study)| study.result.is_none()) else {
            return;
        };
        let due = self.moment.plus_seconds(study.result_seconds.into());
        let visit = self.state.live_commitment(study.visit);
        let needed = visit.map_or(due, |visit| self.state.slot_start_of(visit.place).max(due));
        study.result = Some(self.open_document_request(
            DocumentRequest {
                person: study.person,
                source: DocumentSource::StudyResult { study: id },
                kind: study.specialty.result_kind(),
                custodian: study.performer,
                reader: study.orderer,
                requested: self.moment,
                due,
                deadline: needed.plus_seconds(RESULT_RETENTION_SECONDS),
                declined: false,
                envelope: None,
            },
            None,
        ));
        self.state.care_mut().studies.put(id, Some(study));
    }

    /// If a study's completion is undone, its result is no longer owed, unless it was sent.
    pub fn on_visit_reopened(&mut self, booking: CommitmentId, person: Option<PersonId>) {
        let study = person.and_then(|person| self.state.study_performed_by(booking, person));
        let Some((id, study)) = study else { return };
        let is_unsent = |id: &_| {
            self.state.care.requests.get(*id).is_some_and(|result| result.envelope.is_none())
        };
        if let Some(result) = study.result.filter(is_unsent) {
            self.close_document_request(result);
            self.state.care_mut().studies.put(id, Some(Study { result: None, ..study }));
        }
    }

    /// Evicts a study that has neither a live booking nor a result to deliver.
    pub(super) fn on_study_timer(&mut self, id: StudyId, study: Study) {
        let is_over = self.state.study_status(&study, self.moment) == StudyStatus::Cancelled;
        let deadline = self.moment.plus_seconds(STUDY_REVIEW_SECONDS);
        self.state.care_mut().studies.put(id, (!is_over).then_some(Study { deadline, ..study }));
    }
}
