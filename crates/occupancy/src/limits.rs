//! Limits of the history and the outlook.

/// The length of a day. Mexico City has no daylight saving time.
pub const DAY_SECONDS: u64 = 86_400;

/// The interval between samples. Wards report about twice an hour, so more would add no detail.
pub const SAMPLE_SECONDS: u64 = 15 * 60;

/// The days of history that are kept: eight weeks give enough past errors for a stable range.
pub const DAYS_KEPT: u64 = 56;

/// How far the outlook reaches. Beyond three days the range is too wide to act on.
pub const OUTLOOK_DAYS: u64 = 3;

/// The fewest past errors that give a range. With fewer, its ends would rest on under five each.
pub const ERRORS_MIN: usize = 50;

/// The largest history file that is read. 5,000 hospitals with every area need about a fifth of it.
pub const FILE_BYTES_MAX: u64 = 256 << 20;
