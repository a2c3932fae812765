//! Undoing recent changes.

mod catalogue;
mod closures;
pub(crate) mod start_change;
pub(crate) mod undo_change;

pub use start_change::StartChange;
pub use undo_change::UndoChange;
