//! Put a higher feature level in force.

use crate::events::Happening;
use crate::model::FeatureLevel;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Puts a feature level in force, with all behaviour that came up to it. Levels never go back.
/// Whoever proposes this has made sure that every member knows the level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct RaiseLevel {
    /// The level that is in force from now on, at least.
    pub to: FeatureLevel,
}

impl RaiseLevel {
    /// Nothing changes when the level, or a higher one, is in force already. Refusals, in order:
    /// [`Refusal::RoleMissing`].
    ///
    /// # Panics
    /// When this program does not know the level: its node must stop rather than decide by older
    /// rules than the others.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if self.to <= step.state.level {
            return Ok(Done::Plain);
        }
        assert!(self.to <= FeatureLevel::NEWEST, "this program knows the level that is raised");

        step.state.level = self.to;
        step.happened(None, Happening::LevelRaised { level: self.to });
        Ok(Done::Plain)
    }
}
