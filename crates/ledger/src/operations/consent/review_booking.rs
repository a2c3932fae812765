//! Look whether an appointment will be lawful on its day.

use crate::model::{CommitmentId, Moment};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Looks whether an appointment will be lawful on its day. Whoever books at their own institution
/// needs no other right; but where that answers for them no longer by then, it rests from now on on
/// what else permits the visit, so that a withdrawal reaches it; and where nothing does, it waits
/// for its person's word, as one whose permission was withdrawn. Whoever proposes it may repeat
/// itself: what waits already, or stands, is left as it is.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReviewBooking {
    /// Which.
    pub commitment: CommitmentId,
}

impl ReviewBooking {
    /// Refusals, in order: [`Refusal::RoleMissing`] for a citizen, a facility or an auditor (nobody
    /// in particular is the cluster's own worker); [`Refusal::UnknownCommitment`],
    /// [`Refusal::Forgotten`], [`Refusal::NothingToDecide`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let commitment = step.state.known(self.commitment)?;
        if !step.state.lapses(self.commitment, step.moment, Moment::MAX) {
            return Err(Refusal::NothingToDecide);
        }

        match step.state.right_then(commitment) {
            Ok(right) => step.rebase(self.commitment, right),
            Err(_) => step.ask_what_becomes(self.commitment),
        }
        Ok(Done::Plain)
    }
}
