//! Undoing recent changes.

mod catalogue;
mod clinics;
mod closures;
mod coverage;
mod fields;
mod holders;
mod policy;
mod restored;
pub(crate) mod start_change;
pub(crate) mod undo_change;

pub use start_change::StartChange;
pub use undo_change::UndoChange;
