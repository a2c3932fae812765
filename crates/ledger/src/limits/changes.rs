//! Limits of the changes that can be undone.

/// Seconds for which a change can be undone, and for which a shorter retention destroys nothing. A
/// week covers a mistake that is made on a Friday and noticed after a long weekend.
pub const UNDO_SECONDS: u64 = 7 * 86_400;

/// The longest pause, in seconds, between two commands of one import. Its parts follow each other
/// at once, so this only has to cover a failover.
pub const IMPORT_PAUSE_SECONDS_MAX: u64 = 60;

/// The longest duration of one change, in seconds, so that a feed that never pauses still expires.
pub const IMPORT_SECONDS_MAX: u64 = 86_400;

/// Maximum number of recent changes: over a thousand a day. A new one evicts the oldest
/// publication of hours, or else the oldest change.
pub const RECENT_CHANGES_MAX: usize = 10_000;

/// Maximum number of coverages that can be restored: a week in which one Mexican in sixty changes
/// theirs. A feed beyond it is corrected by sending the right one.
pub const COVERAGE_UNDO_STEPS_MAX: usize = 2_000_000;

/// Maximum number of other records that can be restored: several imports of the whole catalogue.
pub const CATALOGUE_UNDO_STEPS_MAX: usize = 500_000;

/// The most records that one command restores, so that an undo delays no booking by more than a
/// batch of a feed does.
pub const UNDO_STEPS_PER_COMMAND: usize = 256;
