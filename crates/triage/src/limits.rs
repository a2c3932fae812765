//! What findings may say. Beyond these bounds somebody mistyped: the values are wider than what is
//! compatible with life, so that no true one is refused.

/// The most signs of one patient; more are a list that nobody looked through.
pub const SIGNS_MAX: usize = 16;

/// Rules that can be told apart: their numbers are bits of a suggestion's reasons.
pub const RULES_MAX: usize = 64;

/// From this age on, in months, the early warning score holds (NEWS2: 16 years).
pub const ADULT_MONTHS: i16 = 16 * 12;
