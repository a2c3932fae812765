//! Check that an appointment will have a legal basis on its day.

use crate::model::{CommitmentId, Moment};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Reviews an appointment whose patient will no longer be covered by the institution on its day. If
/// another legal basis permits the visit, the booking depends on that from now on, so that a
/// revocation reaches it. Otherwise it awaits the patient's decision. It is safe to repeat: a
/// booking that is undecided or has a basis is unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReviewBooking {
    /// The booking.
    pub commitment: CommitmentId,
}

impl ReviewBooking {
    /// Rejections, in order: [`Refusal::RoleMissing`] for a citizen, a facility or an auditor (an
    /// anonymous caller is the cluster's own worker); [`Refusal::UnknownCommitment`],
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
