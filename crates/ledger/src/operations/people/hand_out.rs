//! Hand out what names everybody.

use crate::events::Happening;
use crate::model::{Extract, Revision, Text};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Part of the journal, or a copy of the state, is handed to somebody: agreed on and journalled
/// before it is, so that everybody whom it names can find out who has it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct HandOut {
    /// What.
    pub extract: Extract,
    /// Its first revision.
    pub first: Revision,
    /// Its last revision; that of the newest event for what goes on.
    pub last: Revision,
    /// The country it goes to: two letters of ISO 3166-1; empty where it stays in that of the node.
    pub to: Text<2>,
}

impl HandOut {
    /// Refuses nothing by itself: who may ask stands in [`Act::roles`](crate::Act::roles).
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let Self { extract, first, last, to } = self.clone();
        step.happened(None, Happening::HandedOut { extract, first, last, to });
        Ok(Done::Plain)
    }
}
