//! Studies, booked together with their consultations.

use crate::model::{Commitment, Model};
use ledger::limits::{
    DOCUMENT_READERS_MAX, RESULT_RETENTION_SECONDS, RESULT_SECONDS_MAX, STUDIES_PER_PERSON_MAX,
    STUDY_REVIEW_SECONDS,
};
use ledger::model::{
    AttachmentParent, CommitmentId, DocumentRequest, DocumentSource, FacilityId, FormerReader,
    Moment, PersonId, Place, ResultHistory, Role, ServiceId, ServiceKind, Specialty, Status, Study,
    StudyId,
};
use ledger::operations::{BookStudy, CancelStudy, CancelVisit, Hold, HoldOrBook, Transfer};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(super) fn live(&self, id: CommitmentId) -> Option<&Commitment> {
        self.commitments.get(&id).filter(|it| it.status.is_live())
    }

    fn booking_at(&self, person: PersonId, place: Place) -> Option<CommitmentId> {
        let mut own = self.commitments.iter().filter(|(_, it)| {
            it.place == place
                && matches!(it.status, Status::Booked | Status::Arrived)
                && it.person.is_some_and(|it| self.is_same_person(it, person))
        });
        own.next().map(|(id, _)| *id)
    }

    fn slot_end(&self, place: Place) -> Moment {
        let Place::Slot(slot) = place else { return Moment::MAX };
        self.agendas.get(&slot.agenda).map_or(Moment::MAX, |it| it.shape.slot_end(slot.index))
    }

    pub(super) fn book_study(&mut self, new: &BookStudy) -> Result<Done, Rejection> {
        if new.order.is_some() && self.author.is_some_and(|it| it.role == Role::Citizen) {
            return Err(Rejection::RoleMissing);
        }
        if new.result_seconds > RESULT_SECONDS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Studies });
        }
        let person = self.resolve_person(new.person)?;
        let old = new
            .replaces
            .map(|id| self.care.studies.get(&id).cloned().ok_or(Rejection::UnknownStudy))
            .transpose()?;
        let own = self.care.studies.iter().filter(|(_, it)| self.is_same_person(it.person, person));
        let repeats = old.as_ref().is_some_and(|it| self.may_repeat(it));
        let is_new = old.is_none() || repeats;
        let needs_room = is_new && own.clone().count() >= STUDIES_PER_PERSON_MAX;
        let evicted = own.clone().find(|(_, it)| needs_room && self.is_over(it)).map(|(id, _)| *id);
        match &old {
            Some(old) if !self.is_same_person(old.person, person) => {
                return Err(Rejection::OtherPerson);
            }
            Some(old) if old.result.is_some() && new.study.is_none() => {
                if new.order.is_some() {
                    return Err(Rejection::StudyCompleted);
                }
                return self.move_visit(new, person, old.clone());
            }
            Some(old) if old.result.is_some() && !repeats => return Err(Rejection::StudyCompleted),
            _ if new.study.is_none() => return Err(Rejection::NotAStudy),
            _ if needs_room && evicted.is_none() => {
                return Err(Rejection::CareLimitReached { bound: Limit::Studies });
            }
            _ => {}
        }
        let place = new.study.expect("a missing slot was handled above");
        let (specialty, [performer, orderer]) = self.check_study_places(new, place)?;
        let booked = self.booking_at(person, place);
        if own.clone().any(|(id, it)| Some(it.booking) == booked && Some(*id) != new.replaces) {
            return Err(Rejection::SlotTwice { booking: booked.into_iter().collect() });
        }

        let mut after = self.clone();
        let mut previous = old.as_ref().map(|it| it.visit);
        previous
            .take_if(|id| repeats && self.live(*id).is_some_and(|it| it.status == Status::Arrived));
        let visit = after.secure_slot(person, new.visit, previous)?;
        let booking = after.secure_slot(person, place, old.as_ref().map(|it| it.booking))?;
        *self = after;
        if repeats && let Some(id) = new.replaces {
            self.keep_cancelled(id, self.care.studies[&id].clone());
        }
        if let Some(result) = evicted.and_then(|id| self.care.studies.remove(&id)?.result) {
            self.care.requests.remove(&result);
        }
        let id = match new.replaces {
            Some(id) if !repeats => id,
            _ => self.care.next_id(0),
        };
        let order =
            old.iter().fold(new.order.clone(), |order, old| order.or_else(|| old.order.clone()));
        let (author, origin) =
            old.map_or((self.author, self.caller.facility), |it| (it.author, it.origin));
        let result_seconds = new.result_seconds;
        let deadline = self.moment.plus_seconds(STUDY_REVIEW_SECONDS);
        let study = Study {
            person,
            specialty,
            booking,
            performer,
            visit,
            orderer,
            result_seconds,
            author,
            origin,
            result: None,
            deadline,
            visit_service: self.visit_service(new.visit),
            cancelled: None,
            order,
        };
        self.care.studies.insert(id, study);
        Ok(Done::Recorded { id: id.0 })
    }

    /// Returns the kind of study, and the facilities of the study and the consultation.
    fn check_study_places(
        &self,
        new: &BookStudy,
        place: Place,
    ) -> Result<(Specialty, [FacilityId; 2]), Rejection> {
        let (kind, performer) = self.service_at(place)?;
        let orderer = self.consultation_at(new.visit)?;
        let specialty = match (kind, place) {
            (ServiceKind::Outpatient(it), Place::Slot(_)) if it.is_study() => it,
            _ => return Err(Rejection::NotAStudy),
        };
        let ready = self.slot_end(place).plus_seconds(new.result_seconds.into());
        if ready > self.slot_start_or_zero(new.visit) {
            return Err(Rejection::StudyTooLate { ready });
        }
        Ok((specialty, [performer, orderer]))
    }

    fn is_over(&self, study: &Study) -> bool {
        study
            .result
            .map_or(study.cancelled.is_some(), |id| self.care.requests[&id].history().closed)
    }

    pub(crate) fn may_repeat(&self, study: &Study) -> bool {
        self.level.0 >= 11
            && study.cancelled.is_none()
            && self.live(study.booking).is_none()
            && study.result.is_some_and(|id| self.care.requests[&id].declined)
    }

    fn visit_service(&self, place: Place) -> Option<ServiceId> {
        if self.level.0 >= 10 { self.service_of(place) } else { None }
    }

    /// Whether a consultation needs a result that is not due until after `start`.
    pub(crate) fn awaits_result_after(&self, visit: CommitmentId, start: Moment) -> bool {
        let mut studies = self.care.studies.values().filter(|it| it.visit == visit);
        studies.any(|study| match study.result.map(|id| &self.care.requests[&id]) {
            Some(result) => result.is_owed() && start < result.due,
            None => self.live(study.booking).is_some_and(|it| {
                start < self.slot_end(it.place).plus_seconds(study.result_seconds.into())
            }),
        })
    }

    fn service_at(&self, place: Place) -> Result<(ServiceKind, FacilityId), Rejection> {
        if let Place::Slot(slot) = place
            && self.agendas.get(&slot.agenda).is_some_and(|it| !it.has_slot(slot.index))
        {
            return Err(Rejection::UnknownSlot);
        }
        let is_bed = matches!(place, Place::Bed(_));
        let unknown = if is_bed { Rejection::UnknownService } else { Rejection::UnknownAgenda };
        let service = self.service_of(place).and_then(|id| self.services.get(&id));
        service.map(|it| (it.profile.kind, it.facility)).ok_or(unknown)
    }

    /// Returns the facility of a consultation's slot.
    fn consultation_at(&self, place: Place) -> Result<FacilityId, Rejection> {
        match (self.service_at(place)?, place) {
            (
                (ServiceKind::Outpatient(it) | ServiceKind::Teleconsultation(it), at),
                Place::Slot(_),
            ) if !it.is_study() => Ok(at),
            _ => Err(Rejection::NotAStudy),
        }
    }

    /// Moves or replaces the consultation of a completed study.
    fn move_visit(
        &mut self,
        new: &BookStudy,
        person: PersonId,
        old: Study,
    ) -> Result<Done, Rejection> {
        let id = new.replaces.expect("it is replaced");
        let orderer = self.consultation_at(new.visit)?;
        let result = &self.care.requests[&old.result.expect("it is complete")];
        if result.is_owed() && result.due > self.slot_start_or_zero(new.visit) {
            return Err(Rejection::StudyTooLate { ready: result.due });
        }
        let visit = self.secure_slot(person, new.visit, Some(old.visit))?;
        let visit_service = self.visit_service(new.visit);
        self.care.studies.insert(id, Study { visit, orderer, visit_service, ..old });
        self.redirect_results(visit);
        Ok(Done::Recorded { id: id.0 })
    }

    /// Addresses the results for a consultation to its facility, and keeps them until it.
    fn redirect_results(&mut self, visit: CommitmentId) {
        let start = self.slot_start_or_zero(self.commitments[&visit].place);
        for study in self.care.studies.values().filter(|it| it.visit == visit) {
            let Some(result) = study.result.and_then(|id| self.care.requests.get_mut(&id)) else {
                continue;
            };
            if result.reader != study.orderer {
                if self.level.0 >= 10 && (result.is_fetched() || result.history().superseded > 0) {
                    let facility = result.reader;
                    let version = if result.is_fetched() { result.answered() } else { None };
                    let former = &mut result.history.get_or_insert_default().former_readers;
                    former.retain(|it| it.facility != facility);
                    former.push(FormerReader { facility, version });
                    if former.len() > DOCUMENT_READERS_MAX {
                        former.remove(0);
                    }
                }
                result.reader = study.orderer;
                let parent = study.result.map(|request| AttachmentParent::ToRequest { request });
                let follows = self.care.attachments.values().any(|it| {
                    Some(it.parent) == parent
                        && it.file.as_ref().is_some_and(|it| it.sealed_to.is_none())
                });
                match &mut result.envelope {
                    Some(envelope) if follows => std::sync::Arc::make_mut(envelope).releases = 0,
                    envelope => *envelope = None,
                }
                let reopen = |old| ResultHistory { closed: false, received: None, ..old };
                result.history = result.history.take().map(reopen);
            }
            if !result.is_fetched() {
                result.deadline = result.deadline.max(start.plus_seconds(RESULT_RETENTION_SECONDS));
            }
        }
    }

    fn secure_slot(
        &mut self,
        person: PersonId,
        place: Place,
        previous: Option<CommitmentId>,
    ) -> Result<CommitmentId, Rejection> {
        match (
            self.booking_at(person, place),
            previous.and_then(|id| Some((id, self.live(id)?.status))),
        ) {
            (Some(id), _) => {
                let is_closed = self.commitments[&id].status == Status::Booked
                    && self.is_blocked(place)
                    && self.moment < self.slot_end(place);
                return if is_closed { Err(Rejection::Blocked) } else { Ok(id) };
            }
            (None, Some((_, Status::Arrived))) => return Err(Rejection::AlreadyArrived),
            (None, Some((commitment, _))) => self.transfer(&Transfer {
                commitment,
                candidates: vec![place],
                arrival_seconds: 0,
                routes: None,
                options: None,
            })?,
            (None, None) => {
                self.hold(&Hold::with_defaults(vec![place], HoldOrBook::Book, Some(person)))?
            }
        };
        self.booking_at(person, place).ok_or(Rejection::Internal)
    }

    pub(super) fn cancel_study(&mut self, operation: &CancelStudy) -> Result<(), Rejection> {
        let mut after = self.clone();
        let study = after.care.studies.remove(&operation.study).ok_or(Rejection::UnknownStudy)?;
        if study.cancelled.is_some() {
            return Err(Rejection::UnknownStudy);
        } else if study.result.is_some() && !self.may_repeat(&study) {
            return Err(Rejection::StudyCompleted);
        }
        for commitment in
            [Some(study.booking), operation.with_visit.then_some(study.visit)].into_iter().flatten()
        {
            if after.live(commitment).is_some() {
                after.cancel_visit(&CancelVisit { commitment })?;
            }
        }
        *self = after;
        self.keep_cancelled(operation.study, study);
        Ok(())
    }

    fn keep_cancelled(&mut self, id: StudyId, study: Study) {
        if self.level.0 >= 10 {
            let cancelled = Some(self.moment);
            let deadline = self.moment.plus_seconds(STUDY_REVIEW_SECONDS);
            self.care.studies.insert(id, Study { deadline, cancelled, ..study });
        }
    }

    /// Links the studies of a moved booking to the booking that replaces it.
    pub(crate) fn move_studies(&mut self, old: CommitmentId, new: CommitmentId) {
        let Some(service) = self.service_of(self.commitments[&new].place) else { return };
        let facility = self.services[&service].facility;
        let kind = self.services[&service].profile.kind;
        let is_consultation = self.consultation_at(self.commitments[&new].place).is_ok();
        let visit_service = self.visit_service(self.commitments[&new].place);
        for study in self.care.studies.values_mut() {
            if study.booking == old
                && (self.level.0 < 10 || kind == ServiceKind::Outpatient(study.specialty))
            {
                study.booking = new;
                study.performer = facility;
                study.cancelled = None;
            } else if study.visit == old && (self.level.0 < 10 || is_consultation) {
                study.visit_service = visit_service;
                study.visit = new;
                study.orderer = facility;
            }
        }
        self.redirect_results(new);
    }

    fn study_performed_by(&self, booking: CommitmentId) -> Option<(StudyId, Study)> {
        self.care
            .studies
            .iter()
            .find(|(_, it)| it.booking == booking)
            .map(|(id, it)| (*id, it.clone()))
    }

    /// If the fulfilled booking is a study, makes its result due.
    pub(crate) fn owe_result(&mut self, booking: CommitmentId) {
        let Some((id, study)) = self.study_performed_by(booking) else { return };
        let history = match study.result.map(|id| &self.care.requests[&id]) {
            Some(old) if !old.is_retracted() => return,
            old => old.map(|old| ResultHistory { closed: false, ..old.history() }),
        };
        let due = self.moment.plus_seconds(study.result_seconds.into());
        let visit = self.live(study.visit).map_or(due, |it| self.slot_start_or_zero(it.place));
        let request = DocumentRequest {
            person: study.person,
            source: DocumentSource::StudyResult { study: id },
            kind: study.specialty.result_kind(),
            custodian: study.performer,
            reader: study.orderer,
            requested: self.moment,
            due,
            deadline: due.max(visit).plus_seconds(RESULT_RETENTION_SECONDS),
            declined: false,
            envelope: None,
            history,
        };
        let result = study.result.unwrap_or_else(|| self.care.next_id(3));
        self.care.requests.insert(result, request);
        self.care.studies.insert(id, Study { result: Some(result), ..study });
    }

    /// If the reopened booking is a study, undoes its cancellation or its completion.
    pub(crate) fn reopen_study(&mut self, booking: CommitmentId) {
        let Some((id, mut study)) = self.study_performed_by(booking) else { return };
        if let Some(result) = study.result {
            let request = &self.care.requests[&result];
            if self.level.0 >= 10 && (request.is_fetched() || request.has_earlier_copies()) {
                self.decline_document(result).expect("the request exists");
            } else if self.level.0 >= 10 || request.envelope.is_none() {
                self.care.destroy_stored_answer(result, self.result_notice());
                self.care.requests.remove(&result);
                study.result = None;
            }
        }
        self.care.studies.insert(id, Study { cancelled: None, ..study });
    }

    pub(super) fn on_study_due(&mut self, id: StudyId) {
        let Some(study) = self
            .care
            .studies
            .remove(&id)
            .filter(|it| it.cancelled.is_none() || it.result.is_some())
        else {
            return;
        };
        let is_restorable = self.check_alive(Some(study.person)).is_err()
            && self
                .commitments
                .get(&study.visit)
                .is_some_and(|it| it.extras.cancelled_visit.is_some());
        if is_restorable
            || study.result.is_some()
            || self.live(study.booking).or(self.live(study.visit)).is_some()
        {
            let deadline = self.moment.plus_seconds(STUDY_REVIEW_SECONDS);
            self.care.studies.insert(id, Study { deadline, ..study });
        } else {
            self.keep_cancelled(id, study);
        }
    }
}
