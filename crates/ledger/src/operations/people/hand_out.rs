//! Record a bulk export.

use crate::events::Happening;
use crate::model::{Extract, Revision, Text};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Journals an export of the journal or the state before it is made, so that everyone named in it
/// can find out who received it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct HandOut {
    /// The kind of export.
    pub extract: Extract,
    /// Its first revision.
    pub first: Revision,
    /// Its last revision; for an ongoing stream, that of the newest event.
    pub last: Revision,
    /// The destination country as an ISO 3166-1 alpha-2 code; empty for the node's own country.
    pub to: Text<2>,
}

impl HandOut {
    /// Has no rejections of its own. The allowed roles are defined in
    /// [`Act::roles`](crate::Act::roles).
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let Self { extract, first, last, to } = self.clone();
        step.happened(None, Happening::HandedOut { extract, first, last, to });
        Ok(Done::Plain)
    }
}
