//! Turn a hold into a booking.

use crate::events::Happening;
use crate::limits::LEGS_MAX;
use crate::model::{CommitmentId, Deed, Revision, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Turns a hold and the rest of its group into bookings.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Confirm {
    /// The hold.
    pub commitment: CommitmentId,
    /// The hold's fencing token.
    pub fencing: Revision,
}

impl Confirm {
    /// Rejections, in order: those of a [hold](Step::hold), [`Refusal::PersonMissing`], a legal
    /// denial if the hold's basis is gone or does not permit booking, and [`Refusal::OutOfBounds`]
    /// if the new basis has too many dependents.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let hold = step.hold(self.commitment, self.fencing)?;
        let mut bases = [None; LEGS_MAX];
        for (basis, one) in bases.iter_mut().zip(hold.joined(self.commitment)) {
            *basis = step.still_permitted(one, Deed::Book)?;
        }

        for (one, basis) in hold.joined(self.commitment).zip(bases) {
            step.rebase(one, basis);
        }
        hold.joined(self.commitment).for_each(|one| step.book(one));
        step.taken_by_waiter(self.commitment, hold.place);
        let others = hold.joined(self.commitment).filter(|one| *one != self.commitment);
        others.for_each(|one| step.booked_directly(one));
        Ok(Done::Plain)
    }
}

impl Step<'_> {
    /// Turns a validated hold into a booking.
    pub(crate) fn book(&mut self, id: CommitmentId) {
        let Ok(held) = self.state.known(id) else {
            unreachable!("all members of a group must exist")
        };
        let (place, seconds) = (held.place, held.arrival_seconds);
        let deadline = self.state.booking_deadline(place, self.moment, seconds);
        self.state.set_deadline(id, deadline);
        self.state.commitments.update(id.0, |held| held.status = Status::Booked);
        self.state.file(id);
        let facility = self.whereabouts(place).1;
        let crossing = self.crossing(id);
        self.happened(Some(facility), Happening::Booked { commitment: id, deadline, crossing });
    }
}
