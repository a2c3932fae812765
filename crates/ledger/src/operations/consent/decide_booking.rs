//! Keep or release a booking that lost its legal basis.

use crate::model::{Channel, CommitmentId, Disposal};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records a patient's decision about a booking whose consent was revoked or whose coverage is
/// ending. The booking is kept on that decision alone, or released with its group.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DecideBooking {
    /// The booking.
    pub commitment: CommitmentId,
    /// Whether to keep or release it.
    pub disposal: Disposal,
    /// The channel through which the patient decided.
    pub channel: Channel,
    /// The witness's caller ID.
    pub witness: Option<u64>,
}

impl DecideBooking {
    /// Rejections, in order: [`Refusal::RoleMissing`], [`Refusal::WitnessMissing`],
    /// [`Refusal::UnknownCommitment`], [`Refusal::Forgotten`], [`Refusal::OtherPerson`],
    /// [`Refusal::NothingToDecide`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.judge_channel(self.channel, self.witness)?;
        let commitment = step.state.known(self.commitment)?;
        step.judge_word(commitment.person, core::iter::once(self.commitment))?;
        let waits = commitment.rare.as_deref().is_some_and(|rare| rare.undecided.is_some());
        let lost = commitment.basis().copied();
        if !waits {
            return Err(Refusal::NothingToDecide);
        }

        let (mut kept, mut released) = (0, 0);
        match self.disposal {
            Disposal::Keep => {
                let basis = step.kept(lost.as_ref());
                step.rebase(self.commitment, Some(basis));
                kept = 1;
            }
            Disposal::Release => released = step.give_up(self.commitment),
        }
        Ok(Done::Withdrawn { kept, released, undecided: 0 })
    }
}
