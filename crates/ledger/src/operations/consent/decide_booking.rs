//! Keep or release a booking that lost its legal basis.

use crate::model::{Channel, CommitmentId, Disposition};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Records a patient's decision about a booking whose consent was revoked or whose coverage is
/// ending. The booking is either kept, with that decision as its only legal basis, or released
/// together with its group.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct DecideBooking {
    /// The booking.
    pub commitment: CommitmentId,
    /// Whether to keep or release it.
    pub disposition: Disposition,
    /// The channel through which the patient decided.
    pub channel: Channel,
    /// The witness's caller ID.
    pub witness: Option<u64>,
}

impl DecideBooking {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::WitnessMissing`],
    /// [`Rejection::UnknownCommitment`], [`Rejection::Forgotten`], [`Rejection::OtherPerson`],
    /// [`Rejection::NothingToDecide`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.check_channel(self.channel, self.witness)?;
        let commitment = context.state.find_commitment(self.commitment)?;
        context.check_may_answer_for(commitment.person, core::iter::once(self.commitment))?;
        let is_undecided = commitment.is_undecided();
        let lost = commitment.basis().copied();
        if !is_undecided {
            return Err(Rejection::NothingToDecide);
        }

        let mut kept = 0;
        let mut released = 0;
        match self.disposition {
            Disposition::Keep => {
                let basis = context.basis_for_kept_booking(lost.as_ref());
                context.set_basis(self.commitment, Some(basis));
                kept = 1;
            }
            Disposition::Release => released = context.withdraw_group(self.commitment),
        }
        Ok(Done::Withdrawn { kept, released, undecided: 0 })
    }
}
