//! Justify an emergency afterwards.

use crate::events::Happening;
use crate::model::{BasisKind, JustificationId, JustificationReason};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records why an emergency left no time to obtain consent. Overdue justifications are still
/// accepted. If the emergency was declared in error, its commitments lose their legal basis, as
/// when a consent is revoked without a disposition.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Justify {
    /// The pending justification.
    pub justification: JustificationId,
    /// The reason given.
    pub reason: JustificationReason,
}

impl Justify {
    /// Returns [`Done::Withdrawn`] for an emergency declared in error. Rejections, in order:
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
