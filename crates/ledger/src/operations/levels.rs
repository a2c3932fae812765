//! The feature level required by each operation and its optional fields. A binary that does not
//! support that level would fail to decode the operation, or would ignore the field and so compute
//! a different state than the other nodes.

use super::Correct;
use crate::model::{Ending, Feature, FeatureLevel, RequiredLevel};
use crate::operations::command::Operation;

impl Operation {
    /// Returns the feature level needed to decode this operation: the highest among its row in the
    /// operation table and the `#[level]` of every field and variant that it uses.
    #[must_use]
    pub fn level(&self) -> FeatureLevel {
        self.required_level()
    }
}

// Not derived, because `Ending::Cancelled` is older than the ability to undo it.
impl RequiredLevel for Correct {
    fn required_level(&self) -> FeatureLevel {
        let Self { commitment: _, ended, reason } = self;
        if *ended == Some(Ending::Cancelled) {
            Feature::CancellationUndo.level().max(reason.required_level())
        } else {
            reason.required_level()
        }
    }
}
