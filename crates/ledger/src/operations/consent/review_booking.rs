//! Check that an appointment will still have a legal basis on the day of the visit.

use crate::model::{CommitmentId, Feature, Moment, PersonId};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

/// Reviews an appointment whose patient will no longer be covered by the institution on the day of
/// the visit. If another legal basis permits the visit, the booking depends on that basis from now
/// on, so that revoking the basis affects the booking. Otherwise the patient must decide whether to
/// keep the booking. The operation is safe to repeat: a booking that already has a basis or awaits
/// the patient's decision is unchanged, unless the patient is covered again.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct ReviewBooking {
    /// The booking.
    pub commitment: CommitmentId,
}

impl ReviewBooking {
    /// Rejections, in order: [`Rejection::RoleMissing`] for a citizen, a facility or an auditor (an
    /// anonymous caller is the cluster's own worker); [`Rejection::UnknownCommitment`],
    /// [`Rejection::Forgotten`], [`Rejection::NothingToDecide`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let commitment = context.state.find_commitment(self.commitment)?;
        if context.state.coverage_returned(self.commitment) {
            context.set_basis(self.commitment, None);
            return Ok(Done::Empty);
        }
        if !context.state.coverage_lapses(self.commitment, context.moment, Moment::MAX) {
            return Err(Rejection::NothingToDecide);
        }

        match context.state.basis_at_visit_start(commitment) {
            Ok(basis) => context.set_basis(self.commitment, basis),
            Err(_) => context.request_patient_decision(self.commitment),
        }
        Ok(Done::Empty)
    }
}

impl State {
    /// Whether a booking awaits a decision only for lack of a coverage that its patient now has.
    pub(crate) fn coverage_returned(&self, id: CommitmentId) -> bool {
        let Some(booking) = self.commitments.get(id.0) else { return false };
        booking.is_undecided()
            && booking.basis().is_none()
            && booking.status.is_live()
            && self.level.supports(Feature::UndoableChanges)
            && self.basis_at_visit_start(booking) == Ok(None)
    }
}

impl ApplyContext<'_> {
    /// Stops asking a person about the bookings that their coverage includes again.
    pub(crate) fn settle_covered_bookings(&mut self, person: PersonId) {
        if self.state.legal_bases.undecided.is_empty() {
            return;
        }
        let undecided = self.state.undecided_bookings_of(person);
        let covered: Vec<_> = undecided.filter(|id| self.state.coverage_returned(*id)).collect();

        covered.into_iter().for_each(|id| self.set_basis(id, None));
    }
}
