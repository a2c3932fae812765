//! The limits of a search.

/// Maximum candidates per ranking, which equals the maximum per item of a hold.
pub const CANDIDATES_MAX: usize = ledger::limits::CANDIDATES_MAX;

/// Maximum institutions that a query may name. There are about twenty.
pub const INSTITUTIONS_MAX: usize = 32;

/// Maximum additional same-day visits per search.
pub const SAME_DAY_MAX: usize = 3;

/// Seconds between two such visits, to get from one room to the next.
pub const SAME_DAY_APART_SECONDS: u64 = 15 * 60;

/// Maximum free places counted per service. Beyond it the exact number does not matter.
pub const FREE_COUNTED_MAX: u32 = 1_000;

/// Maximum slots scanned per service. A month of ten rooms has fewer; a service that is full for
/// longer has no place to offer.
pub const SLOTS_SCANNED_MAX: u32 = 16_384;

/// Maximum services scanned only to count their exclusion reasons.
pub const SURVEYED_MAX: usize = 4_096;

/// Places considered in a search for a referral, unless the policy invites more at once: the one
/// that gets the offer and the next best. The decision record contains the cost of each.
pub const PLACES_CONSIDERED: usize = 5;

/// Minimum seconds between journal records that no place was found for a referral. The journal
/// should explain a wait without repeating it every second.
pub const NO_PLACE_REPEAT_SECONDS: u64 = 15 * 60;

/// Maximum referrals scanned per pass. Each class's queue gets an equal share, and the share that
/// short queues leave goes to long ones. A referral further back is not next for any place.
pub const REFERRALS_SCANNED_MAX: usize = 16_384;

/// Maximum referrals searched for per pass. At tens of microseconds each, that takes no longer than
/// committing the previous proposals.
pub const PLANNED_MAX: usize = 256;

/// Maximum referrals remembered as scanned: those that are searching and as many recent ones.
/// Evicting one only costs another scan.
pub const REMEMBERED_MAX: usize = 2 * REFERRALS_SCANNED_MAX;

const _: () = assert!(PLANNED_MAX <= REFERRALS_SCANNED_MAX);
const _: () = assert!(FREE_COUNTED_MAX <= SLOTS_SCANNED_MAX);
