//! Detects concurrent edits of a catalogue record.

use crate::model::{AddedField, ExpectedRevision, Feature, Revision};
use crate::rejection::Rejection;
use crate::state::ApplyContext;

impl ApplyContext<'_> {
    /// Rejects an edit of an outdated copy of a record.
    pub(in crate::operations) fn check_unchanged(
        &self,
        expected: AddedField<ExpectedRevision>,
        changed: AddedField<Revision>,
    ) -> Result<(), Rejection> {
        if expected.0.is_some_and(|expected| expected.conflicts(changed.0, self.state.revision)) {
            return Err(Rejection::EditConflict);
        }
        Ok(())
    }

    /// Returns the revision to store in a record that this command changes.
    pub(super) fn change_revision(&self) -> AddedField<Revision> {
        AddedField(self.state.level.supports(Feature::ExpectedRevisions).then_some(self.revision))
    }
}
