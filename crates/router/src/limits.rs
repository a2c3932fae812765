//! Bounds of a search.

/// Candidates of one ranking. A hold takes as many per leg.
pub const CANDIDATES_MAX: usize = ledger::limits::CANDIDATES_MAX;

/// Institutions a need may name. There are about twenty.
pub const INSTITUTIONS_MAX: usize = 32;

/// Further visits that one search finds on the same day.
pub const SAME_DAY_MAX: usize = 3;

/// Seconds between two such visits, to get from one room to the next.
pub const SAME_DAY_APART_SECONDS: u64 = 15 * 60;

/// Free places counted in one service; beyond it the exact number does not matter.
pub const FREE_COUNTED_MAX: u32 = 1_000;

/// Slots looked at in one service. A month of ten rooms has fewer; a service that is full for
/// longer has no place to offer.
pub const SLOTS_LOOKED_AT_MAX: u32 = 16_384;

/// Services looked at only to count the reasons for leaving them out.
pub const SURVEYED_MAX: usize = 4_096;

/// Places that a search for a referral considers, unless the policy invites more at once: the one
/// that is asked and the next best. The recorded decision contains the cost of each.
pub const CONSIDERED: usize = 5;

/// Seconds before it is recorded again that there is no place for a referral: the journal should
/// say why somebody waits, but not every second.
pub const NOTHING_REPEATED_SECONDS: u64 = 15 * 60;

/// Referrals looked at in one pass: the first of each class's queue, an equal share for each, and
/// what short queues leave goes to long ones. Whoever is behind so many is not next for anything.
pub const LOOKED_AT_MAX: usize = 16_384;

/// Referrals for which places are searched in one pass. At some tens of microseconds each, that
/// takes no longer than agreeing on the proposals before.
pub const PLANNED_MAX: usize = 256;

/// Referrals remembered as looked at: those that are searching and as many that recently were. The
/// others are forgotten, which only costs another look.
pub const REMEMBERED_MAX: usize = 2 * LOOKED_AT_MAX;

const _: () = assert!(PLANNED_MAX <= LOOKED_AT_MAX);
const _: () = assert!(FREE_COUNTED_MAX <= SLOTS_LOOKED_AT_MAX);
