//! Raise the feature level.

use crate::events::EventKind;
use crate::model::FeatureLevel;
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Enables a feature level and all features up to it. The level never decreases. The proposer must
/// have checked that every member supports it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RaiseLevel {
    /// The feature level to enable. If the cluster's level is already higher, it is unchanged.
    pub to: FeatureLevel,
}

impl RaiseLevel {
    /// Changes nothing if this level or a higher one is already enabled. Rejections:
    /// [`Rejection::RoleMissing`].
    ///
    /// # Panics
    /// If this binary does not support the level. The node must stop rather than apply older rules
    /// than the others.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if self.to <= context.state.level {
            return Ok(Done::Empty);
        }
        assert!(
            self.to <= FeatureLevel::NEWEST,
            "this binary must support the raised feature level"
        );

        context.state.level = self.to;
        context.emit(None, EventKind::LevelRaised { level: self.to });
        for facility in context.state.closed_buildings() {
            context.apply_closure(facility);
        }
        Ok(Done::Empty)
    }
}
