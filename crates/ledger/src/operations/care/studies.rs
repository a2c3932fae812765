//! Book a study together with its consultation, and cancel it.

use crate::limits::{
    RESULT_SECONDS_MAX, STUDIES_MAX, STUDIES_PER_PERSON_MAX, STUDY_REVIEW_SECONDS,
};
use crate::model::{
    CommitmentId, FacilityId, Moment, PersonId, Place, Role, ServiceKind, Specialty, Status, Study,
    StudyId, StudyOrder,
};
use crate::operations::{CancelVisit, Hold, HoldOrBook, Transfer};
use crate::state::{ApplyContext, State};
use crate::{CareChange, CareEvent, Done, Limit, Rejection};
use alloc::sync::Arc;
use alloc::vec;

/// Books a study and the consultation that needs its result, both or neither. A slot that the
/// patient has already booked is kept, so a study can be added to an existing consultation.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct BookStudy {
    /// The patient.
    pub person: PersonId,
    /// The study's slot, or `None` to move only the consultation of a completed study.
    pub study: Option<Place>,
    /// The consultation's slot; ignored with `without_visit`.
    pub visit: Place,
    /// The time that the result takes, from the end of the study.
    pub result_seconds: u32,
    /// The study whose bookings move to these slots. It keeps its ID, unless its result was
    /// declined: a new study then repeats it, so that the two results cannot be confused.
    pub replaces: Option<StudyId>,
    /// What to examine and why; unset to keep the replaced study's order.
    #[added(StudyOrders)]
    pub order: Option<Arc<StudyOrder>>,
    /// Set if no consultation needs the result, which then goes to the caller's facility, or to the
    /// replaced study's. That study's consultation stays booked.
    #[added(StudiesWithoutVisit)]
    pub without_visit: Option<bool>,
}

impl BookStudy {
    /// Rejections, in order: [`Rejection::RoleMissing`] for a citizen's order,
    /// or for a study without a consultation that no facility ordered,
    /// [`Rejection::OutOfBounds`], [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`], [`Rejection::UnknownStudy`], [`Rejection::OtherPerson`],
    /// [`Rejection::StudyCompleted`], [`Rejection::CareLimitReached`], an unknown place,
    /// [`Rejection::NotAStudy`], [`Rejection::StudyTooLate`], [`Rejection::SlotTwice`] if the slot
    /// belongs to another study, then those of booking or moving the consultation and the study.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if self.order.is_some() && context.author.is_some_and(|it| it.role == Role::Citizen) {
            return Err(Rejection::RoleMissing);
        }
        if self.result_seconds > RESULT_SECONDS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Studies });
        }
        let state = &*context.state;
        let (person, _) = state.people.person(self.person)?;
        let old = self.replaces.map(|id| state.study_of(id, person)).transpose()?;
        let completed = self.replaces.zip(old.clone()).filter(|(_, old)| old.result.is_some());
        let (place, repeated) = match (self.study, completed) {
            (Some(place), None) => (place, None),
            (Some(place), Some((id, old))) if state.is_study_repeatable(&old) => (place, Some(id)),
            (None, Some((id, old))) if self.order.is_none() && self.has_visit() => {
                return self.move_visit(context, person, id, old);
            }
            (_, Some(_)) => return Err(Rejection::StudyCompleted),
            (None, None) => return Err(Rejection::NotAStudy),
        };
        let kept_id = if repeated.is_some() { None } else { self.replaces };
        let others = state.rows_of(&state.care.studies, person);
        let is_full = others.len() >= STUDIES_PER_PERSON_MAX
            || state.care.studies.count() >= STUDIES_MAX.at(state.level);
        let needs_room = kept_id.is_none() && is_full;
        let evicted = others.iter().find(|(_, it)| needs_room && state.is_study_over(it));
        if needs_room && evicted.is_none() {
            return Err(Rejection::CareLimitReached { bound: Limit::Studies });
        }
        let (specialty, [performer, orderer]) = self.check_places(context, place, old.as_ref())?;
        let booked = state.booking_at(person, place);
        if others.iter().any(|(id, it)| Some(it.booking) == booked && Some(*id) != self.replaces) {
            return Err(Rejection::SlotTwice { booking: booked.into_iter().collect() });
        }

        // The doctor may ask for the repetition during the consultation, which then stays.
        let has_begun =
            |id| state.live_commitment(id).is_some_and(|it| it.status == Status::Arrived);
        let moved_visit = old
            .as_ref()
            .and_then(Study::consultation)
            .filter(|id| repeated.is_none() || !has_begun(*id));
        let (visit, booking) = context.atomically(|context| {
            let visit = self
                .has_visit()
                .then(|| context.secure_slot(person, self.visit, moved_visit))
                .transpose()?;
            let booking = context.secure_slot(person, place, old.as_ref().map(|it| it.booking))?;
            Ok((visit.unwrap_or(booking), booking))
        })?;
        if let Some(id) = repeated {
            context.mark_study_cancelled(id);
        }
        if let Some((id, _)) = evicted {
            context.evict_study(*id);
        }
        let id = kept_id.unwrap_or_else(|| context.state.care_mut().studies.next_id());
        let order = self.order.clone().or_else(|| old.as_ref()?.order.clone());
        let (author, origin) =
            old.map_or((context.author, context.caller.facility), |old| (old.author, old.origin));
        let study = Study {
            person,
            specialty,
            booking,
            performer,
            visit,
            orderer,
            result_seconds: self.result_seconds,
            author,
            origin,
            result: None,
            deadline: context.moment.plus_seconds(STUDY_REVIEW_SECONDS),
            visit_service: context.state.visit_service(self.visit).filter(|_| self.has_visit()),
            cancelled: None,
            order,
        };
        context.state.care_mut().studies.put(id, Some(study));
        context.emit_care(Some(orderer), CareEvent::new(CareChange::StudyBooked, id, Some(person)));
        Ok(Done::Recorded { id: id.0 })
    }

    /// Whether a consultation needs the result.
    #[must_use]
    pub fn has_visit(&self) -> bool {
        self.without_visit != Some(true)
    }

    /// Returns the kind of study, its facility, and the facility that receives its result.
    fn check_places(
        &self,
        context: &ApplyContext<'_>,
        place: Place,
        old: Option<&Study>,
    ) -> Result<(Specialty, [FacilityId; 2]), Rejection> {
        let state = &*context.state;
        let service = state.service_of(place)?.1;
        let is_staff = context.author.is_some_and(|it| it.role != Role::Citizen);
        let orderer = match old {
            _ if self.has_visit() => self.check_visit(state)?,
            Some(old) if is_staff || old.consultation().is_none() => old.orderer,
            _ => context.caller.facility.filter(|_| is_staff).ok_or(Rejection::RoleMissing)?,
        };
        let specialty = match (service.profile.kind, place) {
            (ServiceKind::Outpatient(specialty), Place::Slot(_)) if specialty.is_study() => {
                specialty
            }
            _ => return Err(Rejection::NotAStudy),
        };
        self.check_ready(state, state.result_ready_at(place, self.result_seconds))?;
        Ok((specialty, [service.facility, orderer]))
    }

    /// Checks that the second slot is for a consultation, and returns its facility.
    fn check_visit(&self, state: &State) -> Result<FacilityId, Rejection> {
        let (_, service) = state.service_of(self.visit)?;
        match self.visit {
            Place::Slot(_) if service.profile.kind.is_consultation() => Ok(service.facility),
            _ => Err(Rejection::NotAStudy),
        }
    }

    fn check_ready(&self, state: &State, ready: Moment) -> Result<(), Rejection> {
        let is_late = self.has_visit() && ready > state.slot_start_of(self.visit);
        if is_late { Err(Rejection::StudyTooLate { ready }) } else { Ok(()) }
    }

    /// Moves or replaces the consultation of a completed study.
    fn move_visit(
        &self,
        context: &mut ApplyContext<'_>,
        person: PersonId,
        id: StudyId,
        old: Study,
    ) -> Result<Done, Rejection> {
        let orderer = self.check_visit(context.state)?;
        let result = old.result.and_then(|id| context.state.care.requests.get(id));
        if let Some(result) = result.filter(|it| it.is_owed()) {
            self.check_ready(context.state, result.due)?;
        }

        let visit = context.secure_slot(person, self.visit, old.consultation())?;
        context.store_moved_visit(id, Study { visit, orderer, ..old }, self.visit);
        context.emit_care(Some(orderer), CareEvent::new(CareChange::StudyBooked, id, Some(person)));
        Ok(Done::Recorded { id: id.0 })
    }
}

/// Cancels a study and its booking. Undoing that booking's cancellation restores the study. If its
/// result was declined, this records that the study will not be repeated.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CancelStudy {
    /// The study.
    pub study: StudyId,
    /// Whether to cancel the consultation too.
    pub with_visit: bool,
}

impl CancelStudy {
    /// Rejections, in order: [`Rejection::UnknownStudy`], [`Rejection::StudyCompleted`], those of
    /// [`CancelVisit`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let study = context
            .state
            .care
            .studies
            .get(self.study)
            .cloned()
            .filter(|it| it.cancelled.is_none())
            .ok_or(Rejection::UnknownStudy)?;
        if study.result.is_some() && !context.state.is_study_repeatable(&study) {
            return Err(Rejection::StudyCompleted);
        }
        context.atomically(|context| {
            for commitment in
                [study.booking].into_iter().chain(study.consultation().filter(|_| self.with_visit))
            {
                if context.state.live_commitment(commitment).is_some() {
                    CancelVisit { commitment }.apply(context)?;
                }
            }
            Ok(())
        })?;
        context.mark_study_cancelled(self.study);
        let event = CareEvent::new(CareChange::StudyCancelled, self.study, Some(study.person));
        context.emit_care(Some(study.orderer), event);
        Ok(Done::Empty)
    }
}

impl State {
    /// Returns a study, and checks that it belongs to `person`.
    fn study_of(&self, id: StudyId, person: PersonId) -> Result<Study, Rejection> {
        let study = self.care.studies.get(id).ok_or(Rejection::UnknownStudy)?;
        let is_own = self.is_same_person(person, study.person);
        if is_own { Ok(study.clone()) } else { Err(Rejection::OtherPerson) }
    }
}

impl ApplyContext<'_> {
    /// Gives a person a booking in a slot: the one that they have there, or else their `previous`
    /// booking moved there, or else a new one.
    fn secure_slot(
        &mut self,
        person: PersonId,
        place: Place,
        previous: Option<CommitmentId>,
    ) -> Result<CommitmentId, Rejection> {
        if let Some(booking) = self.state.booking_at(person, place) {
            let is_closed = self.state.is_stranded(booking);
            return if is_closed { Err(Rejection::Blocked) } else { Ok(booking) };
        }
        let previous = previous.and_then(|id| Some((id, self.state.live_commitment(id)?.status)));
        match previous {
            Some((_, Status::Arrived)) => return Err(Rejection::AlreadyArrived),
            Some((commitment, _)) => Transfer {
                commitment,
                candidates: vec![place],
                arrival_seconds: 0,
                routes: None,
                options: None,
            }
            .apply(self)?,
            None => Hold::with_defaults(vec![place], HoldOrBook::Book, Some(person)).apply(self)?,
        };
        self.state.booking_at(person, place).ok_or(Rejection::Internal)
    }
}
