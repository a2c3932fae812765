//! Say what becomes of a booking that lost what permitted it.

use crate::model::{Channel, CommitmentId, Disposal};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// A person says what becomes of a booking whose permission they withdrew, or at an institution
/// that will answer for them no longer: it stands by their word alone, or is given up with those
/// granted with it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct DecideBooking {
    /// Which.
    pub commitment: CommitmentId,
    /// What becomes of it.
    pub disposal: Disposal,
    /// How they say so.
    pub channel: Channel,
    /// Who was there.
    pub witness: Option<u64>,
}

impl DecideBooking {
    /// Refusals, in order: [`Refusal::RoleMissing`], [`Refusal::WitnessMissing`],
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
