//! Keeps each study linked to its bookings, and makes its result due when it is complete.

use super::table::Row;
use crate::CareChange;
use crate::limits::{RESULT_RETENTION_SECONDS, STUDY_REVIEW_SECONDS};
use crate::model::{
    Commitment, CommitmentId, DocumentRequest, DocumentSource, FacilityId, Feature, Moment,
    PersonId, Place, ResultHistory, ResultWindow, ServiceId, ServiceKind, Status, Study, StudyId,
    StudyStatus, WaitingEntry,
};
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;

impl Row for Study {
    type Id = StudyId;

    fn person(&self) -> PersonId {
        self.person
    }

    fn deadline(&self) -> Moment {
        self.deadline
    }

    fn facilities(&self) -> impl Iterator<Item = FacilityId> {
        [Some(self.performer), Some(self.orderer), self.origin].into_iter().flatten()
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
                _ if result.is_fetched() => StudyStatus::ResultReceived,
                Some(_) => StudyStatus::ResultReady,
                None if result.declined => StudyStatus::ResultDeclined,
                None if result.history().closed => StudyStatus::ResultClosed,
                None if result.due <= now => StudyStatus::ResultOverdue,
                None if study.consultation().is_none() => StudyStatus::ResultOwed,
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
            [None, _] if study.cancelled.is_some() => StudyStatus::Cancelled,
            [None, Some(_)] => StudyStatus::StudyMissing,
            [Some(_), None] => StudyStatus::VisitMissing,
            _ if self.is_stranded(study.booking) || self.is_stranded(study.visit) => {
                StudyStatus::SlotClosed
            }
            [Some(booking), Some(visit)] => {
                let ready = self.result_ready_at(booking.place, study.result_seconds);
                let is_late =
                    study.consultation().is_some() && ready > self.slot_start_of(visit.place);
                if is_late { StudyStatus::TooLate } else { StudyStatus::Booked }
            }
        }
    }

    /// Whether a study ended without a usable result, and was neither repeated nor cancelled since.
    pub fn is_study_repeatable(&self, study: &Study) -> bool {
        let result = study.result.and_then(|id| self.care.requests.get(id));
        self.level.supports(Feature::RepeatedStudies)
            && result.is_some_and(|result| result.declined)
            && study.cancelled.is_none()
            && self.live_commitment(study.booking).is_none()
    }

    /// Returns the times between which a booking can move without making a result late.
    pub fn result_window(&self, id: CommitmentId) -> ResultWindow {
        let mut window = ResultWindow::default();
        let Some(person) = self.live_commitment(id).and_then(|it| it.person) else { return window };
        for (_, study) in self.rows_of(&self.care.studies, person) {
            if study.consultation() == Some(id) {
                window.earliest_start = window.earliest_start.max(self.pending_result_due(&study));
            } else if study.booking == id
                && let Some(visit) = study.consultation().and_then(|id| self.live_commitment(id))
            {
                let start = self.slot_start_of(visit.place).seconds();
                let end = start.saturating_sub(study.result_seconds.into());
                window.latest_end = Some(Moment::from_seconds(end));
            }
        }
        window
    }

    /// Returns the time at which a study's result is due, if it is still to come.
    fn pending_result_due(&self, study: &Study) -> Option<Moment> {
        if let Some(result) = study.result.and_then(|id| self.care.requests.get(id)) {
            return result.is_owed().then_some(result.due);
        }
        let booking = self.live_commitment(study.booking)?;
        Some(self.result_ready_at(booking.place, study.result_seconds))
    }

    /// Whether accepting a waiting-list offer at `start` would move a consultation to before one
    /// of its results.
    pub fn offer_precedes_result(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
        start: Moment,
    ) -> bool {
        self.level.supports(Feature::StudyChanges)
            && self
                .booking_to_replace(service, entry, start)
                .and_then(|visit| self.result_window(visit).earliest_start)
                .is_some_and(|due| start < due)
    }

    /// Returns the value of [`Study::visit_service`] for a consultation at `place`.
    pub fn visit_service(&self, place: Place) -> Option<ServiceId> {
        let is_stored = self.level.supports(Feature::StudyChanges);
        if is_stored { self.service_id_of(place).ok() } else { None }
    }

    /// Whether a study was cancelled, or the request for its result was closed.
    pub fn is_study_over(&self, study: &Study) -> bool {
        match study.result.and_then(|id| self.care.requests.get(id)) {
            Some(result) => result.history().closed,
            None => study.cancelled.is_some(),
        }
    }

    fn study_performed_by(&self, id: CommitmentId, person: PersonId) -> Option<(StudyId, Study)> {
        self.rows_of(&self.care.studies, person).into_iter().find(|(_, study)| study.booking == id)
    }
}

impl ApplyContext<'_> {
    /// Links the studies of a moved booking to the booking that replaces it. After a move to a
    /// service that cannot play the same part, they keep the ended booking, which flags them.
    pub fn move_studies(&mut self, old: CommitmentId, new: CommitmentId) {
        let Some(&Commitment { person: Some(person), place, .. }) =
            self.state.commitments.get(new.0)
        else {
            return;
        };
        let Ok((_, service)) = self.state.service_of(place) else { return };
        let facility = service.facility;
        let kind = service.profile.kind;
        let accepts_any = !self.state.level.supports(Feature::StudyChanges);
        for (id, study) in self.state.rows_of(&self.state.care.studies, person) {
            let is_same_study = kind == ServiceKind::Outpatient(study.specialty);
            if study.booking == old && (is_same_study || accepts_any) {
                let cancelled = None;
                let visit = study.consultation().unwrap_or(new);
                let moved = Study { booking: new, visit, performer: facility, cancelled, ..study };
                self.state.care_mut().studies.put(id, Some(moved));
            } else if study.consultation() == Some(old) && (kind.is_consultation() || accepts_any) {
                self.store_moved_visit(id, Study { visit: new, orderer: facility, ..study }, place);
            }
        }
    }

    /// Stores a study whose consultation is now at `place`, and keeps its result until then. A
    /// result that was sealed to another facility is owed again.
    pub fn store_moved_visit(&mut self, id: StudyId, study: Study, place: Place) {
        let reader = study.orderer;
        let result = study.result;
        let study = Study { visit_service: self.state.visit_service(place), ..study };
        self.state.care_mut().studies.put(id, Some(study));
        let result = result.and_then(|id| Some((id, self.state.care.requests.get(id)?.clone())));
        let Some((id, mut old)) = result else { return };
        let needed = self.state.slot_start_of(place).plus_seconds(RESULT_RETENTION_SECONDS);
        let deadline = old.deadline.max(needed);
        if old.reader != reader {
            self.state.note_former_reader(&mut old);
            let file = self.state.stored_answer(id, &old).and_then(|(_, it)| it.file);
            let follows = file.is_some_and(|file| file.sealed_to.is_none());
            let mut envelope = if follows { old.envelope.take() } else { None };
            if let Some(envelope) = &mut envelope {
                Arc::make_mut(envelope).releases = 0;
            }
            let mut request = DocumentRequest { reader, deadline, envelope, ..old };
            if let Some(history) = &mut request.history {
                history.closed = false;
                history.received = None;
            }
            self.change_request(CareChange::DocumentRequested, id, request, None);
        } else if !old.is_fetched() {
            self.state.care_mut().put_request(id, Some(DocumentRequest { deadline, ..old }));
        }
    }

    /// If the fulfilled booking is a study, makes its result due.
    pub fn on_visit_fulfilled(&mut self, booking: CommitmentId, person: Option<PersonId>) {
        let study = person.and_then(|person| self.state.study_performed_by(booking, person));
        let Some((id, mut study)) = study else { return };
        let due = self.moment.plus_seconds(study.result_seconds.into());
        let visit = self.state.live_commitment(study.visit);
        let needed = visit.map_or(due, |visit| self.state.slot_start_of(visit.place).max(due));
        let mut request = DocumentRequest {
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
            history: None,
        };
        let Some(result) = study.result else {
            study.result = Some(self.open_document_request(request, None));
            self.state.care_mut().studies.put(id, Some(study));
            return;
        };
        // An earlier completion was undone, which retracted its result.
        if let Some(old) = self.state.care.requests.get(result).filter(|old| old.is_retracted()) {
            request.history = Some(ResultHistory { closed: false, ..old.history() });
            self.change_request(CareChange::DocumentRequested, result, request, None);
        }
    }

    /// If the reopened booking is a study, undoes its cancellation or its completion. Its result
    /// is destroyed or, if the reader has fetched any version, retracted.
    pub fn on_visit_reopened(&mut self, booking: CommitmentId, person: Option<PersonId>) {
        let study = person.and_then(|person| self.state.study_performed_by(booking, person));
        let Some((id, mut study)) = study else { return };
        study.cancelled = None;
        if let Some(result) = study.result
            && let Some(request) = self.state.care.requests.get(result).cloned()
        {
            if request.envelope.is_some() && !self.state.is_correctable(&request) {
                return;
            } else if request.is_fetched() || request.has_earlier_copies() {
                self.decline_request(result, request);
            } else {
                self.destroy_stored_answer(result, request.person);
                self.close_document_request(result);
                study.result = None;
            }
        }
        self.state.care_mut().studies.put(id, Some(study));
    }

    /// Marks a study as cancelled, and keeps it for [`STUDY_REVIEW_SECONDS`].
    pub fn mark_study_cancelled(&mut self, id: StudyId) {
        let Some(mut study) = self.state.care.studies.get(id).cloned() else { return };
        study.cancelled = Some(self.moment);
        study.deadline = self.moment.plus_seconds(STUDY_REVIEW_SECONDS);
        let is_kept = self.state.level.supports(Feature::StudyChanges);
        self.state.care_mut().studies.put(id, is_kept.then_some(study));
    }

    /// Destroys a study, with the request for its result.
    pub fn evict_study(&mut self, id: StudyId) {
        if let Some(result) = self.state.care_mut().studies.put(id, None).and_then(|it| it.result) {
            self.close_document_request(result);
        }
    }

    /// Evicts a cancelled study. One that has only lost its bookings is first marked as cancelled,
    /// because their cancellation may still be undone.
    pub(super) fn on_study_timer(&mut self, id: StudyId, study: Study) {
        // A death can be undone for as long as the consultation is retained.
        let visit = self.state.commitments.get(study.visit.0);
        let is_restorable = study.cancelled.is_none()
            && visit.and_then(Commitment::cancelled_visit).is_some()
            && self.state.check_alive(Some(study.person)).is_err();
        if is_restorable || self.state.study_status(&study, self.moment) != StudyStatus::Cancelled {
            let deadline = self.moment.plus_seconds(STUDY_REVIEW_SECONDS);
            self.state.care_mut().studies.put(id, Some(Study { deadline, ..study }));
        } else if study.cancelled.is_some() {
            self.evict_study(id);
        } else {
            self.mark_study_cancelled(id);
        }
    }
}
