//! Intervals and batch sizes of the workers, with their reasons.

use std::time::Duration;

/// How long a map serves on although the catalogue has changed, so that an import does not have it
/// drawn anew for every search.
pub(crate) const MAP_AGE_MAX: Duration = Duration::from_secs(1);

/// How often the leader looks for referrals that search, at least: who asks has an answer before
/// they look up.
pub(crate) const DISPATCH_INTERVAL: Duration = Duration::from_millis(20);

/// How much longer than it looked the leader rests before it looks again, when it found nothing to
/// do: a long queue that nobody has room for takes a tenth of a core at most.
pub(crate) const DISPATCH_REST: u32 = 9;

/// How often the leader looks ahead at some of the bookings, and at how many: a million in a
/// minute, by less than a hundredth of a core.
pub(crate) const REVIEW_INTERVAL: Duration = Duration::from_millis(250);

/// See [`REVIEW_INTERVAL`].
pub(crate) const REVIEWED_AT_ONCE: usize = 4_096;

/// How many of these are put to everybody at once, where the people of a whole institution are
/// concerned: bookings wait behind them.
pub(crate) const REVIEWS_AT_ONCE: usize = 256;

/// How long the leader rests between two looks at clinics that found nothing to do.
pub(crate) const CLINICS_INTERVAL: Duration = Duration::from_millis(250);

/// Services of one look: a nation's 310,000 take ten.
pub(crate) const CLINICS_AT_ONCE: usize = 32_768;

/// Acts tried in one look: an offer that the law refuses is tried again in every round.
pub(crate) const CLINIC_TRIALS_AT_ONCE: usize = 4_096;

/// Acts proposed at once. Bookings wait behind them, and a year of slots for each fits into a call.
pub(crate) const CLINIC_ACTS_AT_ONCE: usize = 64;

/// Free slots tried for somebody who waits. More than one, since they may have a visit at its time.
pub(crate) const WAITER_SLOTS_TRIED: usize = 4;

/// How far from a slot that did not suit the next offer lies, if it can: in another shift.
pub(crate) const WAITER_APART_SECONDS: u64 = 6 * 3_600;

/// The local hours in which somebody who left an offer unanswered gets the next one.
pub(crate) const WAKING_HOURS: std::ops::Range<u32> = 8..21;

/// How long a proposal may take to be agreed on before it is thought out anew.
pub(crate) const PROPOSAL_TIMEOUT: Duration = Duration::from_secs(2);
