//! Undoing recent changes.

mod catalogue;
mod closures;
pub(crate) mod start_change;
pub(crate) mod undo_change;
