//! Extend a hold.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, LEGS_MAX};
use crate::model::{CommitmentId, Deed, Revision};
use crate::outcome::{Done, Granted};
use crate::refusal::Refusal;
use crate::state::Step;

/// Extends a hold and the rest of its group. They get a new fencing token.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Extend {
    /// The hold.
    pub commitment: CommitmentId,
    /// The hold's current fencing token.
    pub fencing: Revision,
    /// The new duration in seconds, counted from the log's current time.
    pub seconds: u32,
}

impl Extend {
    /// Rejections, in order: [`Refusal::OutOfBounds`], those of a [hold](Step::hold),
    /// [`Refusal::OutOfBounds`] again if the total duration would exceed the maximum, then a legal
    /// denial: a hold that awaits consent cannot be extended.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if !(HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&self.seconds) {
            return Err(Refusal::OutOfBounds { bound: Bound::HoldSeconds });
        }
        let hold = step.hold(self.commitment, self.fencing)?;
        let deadline = step.moment.plus_seconds(u64::from(self.seconds));
        if deadline > hold.granted.plus_seconds(u64::from(HOLD_SECONDS_MAX)) {
            return Err(Refusal::OutOfBounds { bound: Bound::HoldSeconds });
        }
        let mut bases = [None; LEGS_MAX];
        for (basis, one) in bases.iter_mut().zip(hold.joined(self.commitment)) {
            *basis = step.still_permitted(one, Deed::Hold)?;
        }

        for (one, basis) in hold.joined(self.commitment).zip(bases) {
            step.rebase(one, basis);
        }
        let (fencing, first) = (step.revision, hold.joined(self.commitment).next());
        for one in hold.joined(self.commitment) {
            step.state.set_deadline(one, deadline);
            step.state.commitments.update(one.0, |held| held.fencing = fencing);
            let Ok(held) = step.state.known(one) else {
                unreachable!("all members of a group must exist")
            };
            let facility = step.whereabouts(held.place).1;
            step.happened(Some(facility), Happening::Extended { commitment: one, deadline });
        }
        let (first, legs) = (first.unwrap_or(self.commitment), hold.joint.count);
        Ok(Done::Granted(Granted { first, fencing, legs, choices: [0; LEGS_MAX] }))
    }
}
