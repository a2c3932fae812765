//! Change a teleconsultation's modality.

use crate::model::{Action, Basis, CommitmentId, Feature, Modality};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};
use alloc::vec::Vec;

/// Switches a teleconsultation between video, telephone and an in-person visit, in all slots of a
/// long visit. All participants keep their slots.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetModality {
    /// The booking of any participant.
    pub commitment: CommitmentId,
    /// The new modality.
    pub modality: Modality,
}

impl SetModality {
    /// Rejections, in order: those of [`ApplyContext::active_booking`], [`Rejection::NotRemote`],
    /// [`Rejection::AlreadyEnded`] for the specialist, then a rejection for lack of a legal basis:
    /// consent to a teleconsultation does not cover an in-person visit.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.active_booking(self.commitment)?;
        let state = &*context.state;
        let specialist =
            state.specialist_commitment(self.commitment).ok_or(Rejection::NotRemote)?;
        state.live_commitment(specialist).ok_or(Rejection::AlreadyEnded)?;

        let mut bookings = alloc::vec![specialist];
        if state.level.supports(Feature::WholeVisits) {
            bookings = state.visit_bookings_in_service(specialist);
            bookings.retain(|id| state.live_commitment(*id).is_some());
        }
        let mut bases = Vec::new();
        for id in &bookings {
            bases.push(self.check_basis(context, *id)?);
        }

        for (commitment, basis) in bookings.into_iter().zip(bases) {
            context.set_basis(commitment, basis);
            context.apply_schedule_event(ScheduleEvent::ModalitySet {
                commitment,
                modality: self.modality,
            });
        }
        Ok(Done::Empty)
    }

    /// Returns the legal basis that one of the specialist's bookings has in the new modality.
    fn check_basis(
        &self,
        context: &mut ApplyContext<'_>,
        id: CommitmentId,
    ) -> Result<Option<Basis>, Rejection> {
        let mut changed = context.state.find_commitment(id)?.clone();
        changed.extras_mut().modality = Some(self.modality);
        let current = changed.effective_basis().copied();

        let result = context.check_basis(id, &changed, Action::Book, current, None);
        result
            .inspect_err(|rejection| context.record_denial(changed.person, Action::Book, rejection))
    }
}

impl ApplyContext<'_> {
    /// When a teleconsultation moves within its service, copies its modality (video, telephone or
    /// in person) to the new booking. `InPerson` is copied only if both bookings have the same
    /// legal basis, since a different basis may not cover an in-person visit.
    pub(crate) fn copy_modality(&mut self, from: CommitmentId, to: CommitmentId) {
        let (Ok(old), Ok(new)) = (self.state.find_commitment(from), self.state.find_commitment(to))
        else {
            return;
        };
        let Some(modality) = old.modality() else { return };
        let stays = self.state.service_id_of(old.place) == self.state.service_id_of(new.place);
        if stays && (modality != Modality::InPerson || old.basis() == new.basis()) {
            self.apply_schedule_event(ScheduleEvent::ModalitySet { commitment: to, modality });
        }
    }
}
