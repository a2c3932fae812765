//! Release a hold.

use crate::model::Ending;
use crate::model::{CommitmentId, Revision};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Releases a hold and the rest of its group.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Release {
    /// The hold.
    pub commitment: CommitmentId,
    /// The hold's fencing token.
    pub fencing: Revision,
}

impl Release {
    /// Rejections: those of a [hold](Step::hold).
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let hold = step.hold(self.commitment, self.fencing)?;

        hold.joined(self.commitment).for_each(|one| step.end(one, Ending::Released));
        step.pass_on(hold.place);
        Ok(Done::Plain)
    }
}
