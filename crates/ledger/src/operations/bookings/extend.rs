//! Keep a hold longer.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, LEGS_MAX};
use crate::model::{CommitmentId, Deed, Revision};
use crate::outcome::{Done, Granted};
use crate::refusal::Refusal;
use crate::state::Step;

/// Keeps a hold, and those granted with it, this long from now; they get a new fencing number.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Extend {
    /// Which.
    pub commitment: CommitmentId,
    /// The fencing number it was granted with.
    pub fencing: Revision,
    /// Seconds from the log's moment.
    pub seconds: u32,
}

impl Extend {
    /// Refusals: [`Refusal::OutOfBounds`], then those of a [hold](Step::hold), in its order, then
    /// [`Refusal::OutOfBounds`] again when it would be kept longer in all than a hold may be, then
    /// what the law has against it: a place that waits for its person's answer waits no longer.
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
                unreachable!("what was granted together is remembered together")
            };
            let facility = step.whereabouts(held.place).1;
            step.happened(Some(facility), Happening::Extended { commitment: one, deadline });
        }
        let (first, legs) = (first.unwrap_or(self.commitment), hold.joint.count);
        Ok(Done::Granted(Granted { first, fencing, legs, choices: [0; LEGS_MAX] }))
    }
}
