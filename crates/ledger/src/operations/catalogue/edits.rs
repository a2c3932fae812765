//! Detects concurrent edits of a catalogue record.

use crate::model::{ExpectedRevision, Feature, Revision};
use crate::rejection::Rejection;
use crate::state::ApplyContext;

impl ApplyContext<'_> {
    /// Rejects an edit of an outdated copy of a record.
    pub(in crate::operations) fn check_unchanged(
        &self,
        expected: Option<ExpectedRevision>,
        changed: Option<Revision>,
    ) -> Result<(), Rejection> {
        if expected.is_some_and(|expected| expected.conflicts(changed, self.state.revision)) {
            return Err(Rejection::EditConflict);
        }
        Ok(())
    }

    /// Returns the revision to store in a record that this command changes.
    pub(super) fn change_revision(&self) -> Option<Revision> {
        self.state.level.supports(Feature::ExpectedRevisions).then_some(self.revision)
    }
}
