//! Separate an import from its author's previous one.

use crate::model::Revision;
use crate::state::ApplyContext;
use crate::{Done, Rejection};
use alloc::vec::Vec;

/// Ends the caller's open imports, so that their next one is undone separately.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct StartChange {}

impl StartChange {
    /// Has no rejections of its own.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let all = context.state.changes.newest_first(context.revision);
        let open: Vec<Revision> = all
            .filter(|(_, change)| change.is_open && change.author == context.author)
            .map(|(id, _)| id)
            .collect();

        for id in open {
            context.state.changes.update(id, |change| change.is_open = false);
        }
        Ok(Done::Empty)
    }
}
