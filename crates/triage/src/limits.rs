//! Limits on clinical findings. The allowed ranges are wider than what is compatible with life, so
//! a real value is never rejected, and a value outside them must be a typing error.

/// The maximum number of clinical signs recorded for one patient. A longer list was probably
/// submitted without anyone checking it.
pub const SIGNS_MAX: usize = 16;

/// The maximum number of rules. A suggestion records which rules matched in a 64-bit mask, one bit
/// per rule.
pub const POLICY_RULES_MAX: usize = 64;

/// The minimum age for the early warning score, in months (NEWS2: 16 years).
pub const ADULT_AGE_MONTHS: i16 = 16 * 12;
