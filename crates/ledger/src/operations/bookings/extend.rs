//! Extend a hold.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{HOLD_ITEMS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN};
use crate::model::{Action, CommitmentId, Revision};
use crate::outcome::{Done, Granted};
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Extends a hold, and the holds that were granted together with it. They get a new fencing token.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Extend {
    /// The hold.
    pub commitment: CommitmentId,
    /// The hold's current fencing token.
    pub fencing: Revision,
    /// The new duration in seconds, counted from the log's current time.
    pub seconds: u32,
}

impl Extend {
    /// Rejections, in order: [`Rejection::OutOfBounds`], those of [`ApplyContext::active_hold`],
    /// [`Rejection::OutOfBounds`] again if the total duration would exceed the maximum, then a
    /// rejection for lack of a legal basis: a hold that awaits consent cannot be extended.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if !(HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX).contains(&self.seconds) {
            return Err(Rejection::OutOfBounds { bound: Limit::HoldSeconds });
        }
        let hold = context.active_hold(self.commitment, self.fencing)?;
        let deadline = context.moment.plus_seconds(u64::from(self.seconds));
        if deadline > hold.granted.plus_seconds(u64::from(HOLD_SECONDS_MAX)) {
            return Err(Rejection::OutOfBounds { bound: Limit::HoldSeconds });
        }
        let mut bases = [None; HOLD_ITEMS_MAX];
        for (basis, member) in bases.iter_mut().zip(hold.group_ids(self.commitment)) {
            *basis = context.legal_basis_for(member, Action::Hold)?;
        }

        for (member, basis) in hold.group_ids(self.commitment).zip(bases) {
            context.set_basis(member, basis);
        }
        let fencing = context.revision;
        let first = hold.group_ids(self.commitment).next();
        for member in hold.group_ids(self.commitment) {
            context.state.set_deadline(member, deadline);
            context.state.commitments.update(member.0, |held| held.fencing = fencing);
            let Ok(held) = context.state.find_commitment(member) else {
                unreachable!("all members of a group must exist")
            };
            let facility = context.locate_place(held.place).1;
            let extended = EventKind::Extended { commitment: member, deadline, is_booking: None };
            context.emit(Some(facility), extended);
        }
        let first = first.unwrap_or(self.commitment);
        let items = hold.group.count;
        Ok(Done::Granted(Granted { first, fencing, items, choices: [0; HOLD_ITEMS_MAX] }))
    }
}
