//! Limits of a clinic's daily work.

/// Maximum series of one person that have pending visits.
pub const PENDING_SERIES_PER_PERSON_MAX: usize = 16;

/// Maximum series with pending visits in the cluster.
pub const PENDING_SERIES_MAX: u64 = 2_000_000;

/// How far ahead a visit can be pending: two years.
pub const PENDING_VISIT_SECONDS_MAX: u64 = 731 * 86_400;

/// Maximum visits that one command can name when it closes a day or sets their messages.
pub const LISTED_VISITS_MAX: usize = 1_000;
