//! Generates the operations that undo recent changes.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::operations::{StartChange, UndoChange};

impl CommandDraft<'_> {
    /// Usually undoes one of the newest changes.
    pub fn change_operation(&mut self) -> Operation {
        if self.rng.once_in(4) {
            return Operation::StartChange(StartChange {});
        }

        let recent = self.model.changes.list(self.now);
        let count = self.rng.one_of([1, 3, 20]);
        let ids: Vec<u64> = recent.iter().take(count).map(|(id, _)| id.0).collect();
        let change = self.rng.pick(&ids).filter(|_| !self.rng.once_in(10));
        Operation::UndoChange(UndoChange::new(change.unwrap_or(0)))
    }
}
