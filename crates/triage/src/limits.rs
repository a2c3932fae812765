//! Limits on findings. A value outside them is a typing error: the ranges are wider than what is
//! compatible with life, so that no real value is rejected.

/// The maximum number of signs per patient. A longer list is unlikely to have been reviewed.
pub const SIGNS_MAX: usize = 16;

/// The maximum number of rules. A suggestion records which rules matched in a 64-bit mask, one bit
/// per rule.
pub const POLICY_RULES_MAX: usize = 64;

/// The minimum age for the early warning score, in months (NEWS2: 16 years).
pub const ADULT_AGE_MONTHS: i16 = 16 * 12;
