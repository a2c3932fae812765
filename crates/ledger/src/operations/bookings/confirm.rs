//! Turn a hold into a booking.

use crate::events::EventKind;
use crate::limits::HOLD_ITEMS_MAX;
use crate::model::{Action, CommitmentId, Revision, Status};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Turns a hold, and the holds that were granted together with it, into bookings.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Confirm {
    /// The hold.
    pub commitment: CommitmentId,
    /// The hold's fencing token.
    pub fencing: Revision,
}

impl Confirm {
    /// Rejections, in order: those of [`ApplyContext::active_hold`], [`Rejection::PersonMissing`],
    /// a rejection for lack of a legal basis if the hold's basis is gone or does not permit
    /// booking, [`Rejection::OutOfBounds`] if too many commitments depend on the new basis,
    /// [`Rejection::CannotReplace`], [`Rejection::ReferralPending`], and [`Rejection::HasAnother`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let hold = context.active_hold(self.commitment, self.fencing)?;
        let mut bases = [None; HOLD_ITEMS_MAX];
        for (basis, member) in bases.iter_mut().zip(hold.group_ids(self.commitment)) {
            *basis = context.legal_basis_for(member, Action::Book)?;
        }
        context.check_may_replace(self.commitment, hold.place)?;
        for member in hold.group_ids(self.commitment) {
            context.check_not_superseded(member)?;
        }

        for (member, basis) in hold.group_ids(self.commitment).zip(bases) {
            context.set_basis(member, basis);
        }
        hold.group_ids(self.commitment).for_each(|member| context.book(member));
        context.on_hold_confirmed(self.commitment, hold.place);
        let others = hold.group_ids(self.commitment).filter(|member| *member != self.commitment);
        others.for_each(|member| context.on_direct_booking(member));
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Turns a validated hold into a booking.
    pub(crate) fn book(&mut self, id: CommitmentId) {
        let Ok(held) = self.state.find_commitment(id) else {
            unreachable!("all members of a group must exist")
        };
        let place = held.place;
        let seconds = held.arrival_seconds;
        let deadline = self.state.booking_deadline(place, self.moment, seconds);
        self.state.set_deadline(id, deadline);
        self.state.commitments.update(id.0, |held| held.status = Status::Booked);
        self.state.index_by_person(id);
        let facility = self.locate_place(place).1;
        let crossing = self.crossing(id);
        self.emit(Some(facility), EventKind::Booked { commitment: id, deadline, crossing });
    }
}
