//! Raise the feature level.

use crate::events::Happening;
use crate::model::FeatureLevel;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Enables a feature level and all features up to it. The level never decreases. The proposer must
/// have checked that every member supports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct RaiseLevel {
    /// The minimum level from now on.
    pub to: FeatureLevel,
}

impl RaiseLevel {
    /// Changes nothing if this level or a higher one is already enabled. Rejections:
    /// [`Refusal::RoleMissing`].
    ///
    /// # Panics
    /// If this binary does not support the level. The node must stop rather than apply older rules
    /// than the others.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if self.to <= step.state.level {
            return Ok(Done::Plain);
        }
        assert!(
            self.to <= FeatureLevel::NEWEST,
            "this binary must support the raised feature level"
        );

        step.state.level = self.to;
        step.happened(None, Happening::LevelRaised { level: self.to });
        Ok(Done::Plain)
    }
}
