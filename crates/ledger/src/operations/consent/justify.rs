//! Justify an emergency afterwards.

use crate::events::Happening;
use crate::model::{BasisKind, JustificationId, JustificationReason};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Says why an emergency left no time to ask its person. Late is better than never: one that is
/// overdue may still be justified. Where it is said that there was none, what rests on it has lost
/// its right, as when a permission is withdrawn of which its person says nothing more.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Justify {
    /// Which.
    pub justification: JustificationId,
    /// Why.
    pub reason: JustificationReason,
}

impl Justify {
    /// Answers with [`Done::Withdrawn`] for an emergency that was none. Refusals, in order:
    /// [`Refusal::RoleMissing`], [`Refusal::UnknownJustification`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let owed = step.close_justification(self.justification);
        let person = owed.ok_or(Refusal::UnknownJustification)?.person;
        let (justification, reason) = (self.justification, self.reason);
        step.happened(None, Happening::Justified { justification, person, reason });
        if reason == JustificationReason::DeclaredInError {
            return Ok(step.lose(BasisKind::Emergency, justification.0, None));
        }
        Ok(Done::Plain)
    }
}
