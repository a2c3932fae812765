//! Intervals and batch sizes of the workers, with their reasons.

use std::time::Duration;

/// How long the service index stays in use after the catalogue changes, so that an import does not
/// cause a rebuild on every search.
pub(crate) const SERVICE_INDEX_AGE_MAX: Duration = Duration::from_secs(1);

/// The base interval at which the leader checks for searching referrals; short enough to feel
/// immediate.
pub(crate) const DISPATCH_INTERVAL: Duration = Duration::from_millis(20);

/// The ratio of idle time to planning time after a pass that found nothing. A long queue without
/// capacity uses at most a tenth of a core.
pub(crate) const DISPATCH_IDLE_FACTOR: u32 = 9;

/// The interval and batch size of the leader's review of bookings: a million per minute, using
/// under 1% of a core.
pub(crate) const REVIEW_INTERVAL: Duration = Duration::from_millis(250);

/// See [`REVIEW_INTERVAL`].
pub(crate) const REVIEWED_AT_ONCE: usize = 4_096;

/// The maximum reviews proposed at once when a whole institution's patients are affected, because
/// bookings queue behind them.
pub(crate) const REVIEWS_AT_ONCE: usize = 256;

/// The delay after a clinic scan that found nothing to do.
pub(crate) const CLINICS_INTERVAL: Duration = Duration::from_millis(250);

/// The services per scan step. The country's 310,000 take ten steps.
pub(crate) const CLINICS_AT_ONCE: usize = 32_768;

/// The operations tried per scan step. An offer without a legal basis is retried in every round.
pub(crate) const CLINIC_ATTEMPTS_AT_ONCE: usize = 4_096;

/// The operations proposed at once. Bookings queue behind them, and a year of slots for each must
/// fit in one call.
pub(crate) const CLINIC_OPERATIONS_AT_ONCE: usize = 64;

/// The free slots tried for a waiting patient. More than one, because they may have another
/// appointment at that time.
pub(crate) const WAITING_SLOTS_TRIED: usize = 4;

/// The preferred distance, in seconds, between a slot that did not suit and the next offer: another
/// shift.
pub(crate) const OFFER_SPACING_SECONDS: u64 = 6 * 3_600;

/// The local hours during which a patient who left an offer unanswered may get the next one.
pub(crate) const WAKING_HOURS: std::ops::Range<u32> = 8..21;

/// How long a worker's proposal may take to commit before it is planned again.
pub(crate) const PROPOSAL_TIMEOUT: Duration = Duration::from_secs(2);
