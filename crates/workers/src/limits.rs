//! Intervals and batch sizes of the workers, with their reasons.

use std::time::Duration;

/// The time between a routine referral's answer deadline and its slot, in seconds, so that the
/// patient hears of the appointment and can travel.
pub const ROUTINE_NOTICE_SECONDS: u64 = 86_400;

/// How long an outdated service index stays in use after it was built, so that a catalogue import
/// does not cause a rebuild on every search.
pub(crate) const SERVICE_INDEX_AGE_MAX: Duration = Duration::from_secs(1);

/// The same period, as a multiple of the time that the index took to build. The shorter of the two
/// applies, so that the index of a small catalogue hardly lags.
pub(crate) const SERVICE_INDEX_AGE_IN_BUILDS: u32 = 10;

/// The base interval at which the leader checks for referrals in the `Searching` stage; short
/// enough to feel immediate.
pub(crate) const DISPATCH_INTERVAL: Duration = Duration::from_millis(20);

/// After a planning pass that found no place for any referral, the dispatcher sleeps this many
/// times as long as the pass took. A long queue of referrals for which no place is free then uses
/// at most a tenth of a core.
pub(crate) const DISPATCH_IDLE_FACTOR: u32 = 9;

/// The interval between two batches of the leader's scan for bookings whose patient's coverage is
/// about to end. With [`REVIEW_SCAN_BATCH`] bookings per batch, the scan covers a million bookings
/// per minute, using under 1% of a core.
pub(crate) const REVIEW_INTERVAL: Duration = Duration::from_millis(250);

/// The number of bookings that the review scans per batch. See [`REVIEW_INTERVAL`].
pub(crate) const REVIEW_SCAN_BATCH: usize = 4_096;

/// The maximum number of booking reviews proposed at once. The coverage of all patients of an
/// institution may end at the same time, and without a limit, new bookings would have to wait
/// behind all their reviews.
pub(crate) const REVIEW_PROPOSALS_MAX: usize = 256;

/// The delay after the clinic worker (which extends schedules and serves waiting lists) finds
/// nothing to do.
pub(crate) const CLINIC_IDLE_INTERVAL: Duration = Duration::from_millis(250);

/// The number of services that the clinic worker scans per step. Only services with a schedule or
/// a waiting list count, so the country's 310,000 take at most ten steps.
pub(crate) const CLINICS_PER_STEP: usize = 32_768;

/// The maximum number of operations that the clinic worker dry-runs per step. The limit is needed
/// because a waiting-list offer that is rejected for lack of a legal basis is tried again in every
/// scan.
pub(crate) const CLINIC_ATTEMPTS_PER_STEP: usize = 4_096;

/// The maximum number of operations that the clinic worker proposes at once. New bookings have to
/// wait behind these operations, and all of them must fit in one proposal even if each opens a year
/// of slots.
pub(crate) const CLINIC_PROPOSALS_MAX: usize = 64;

/// The number of free slots tried for a waiting patient. More than one is tried, because the
/// patient may have another appointment at the time of the first.
pub(crate) const SLOTS_PER_WAITER_MAX: usize = 4;

/// The preferred minimum gap, in seconds, between a slot offered to a waiting patient and the
/// patient's other appointments or earlier offers. It is long enough that the slot falls in another
/// shift.
pub(crate) const OFFER_SPACING_SECONDS: u64 = 6 * 3_600;

/// The local hours that count as daytime. A waiting patient who did not answer the last offer of a
/// slot gets the next offer only during these hours.
pub(crate) const WAKING_HOURS: std::ops::Range<u32> = 8..21;

/// How long a worker's proposal may take to commit before it is planned again.
pub(crate) const PROPOSAL_TIMEOUT: Duration = Duration::from_secs(2);

/// How often the leader looks for messages to send.
pub const MESSAGE_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// The bookings that the message worker scans per `MESSAGE_POLL_INTERVAL`: a million in about 15
/// seconds.
pub const MESSAGE_SWEEP_BATCH: usize = 16_384;

/// The pause between the message worker's scans of all bookings. In a small cluster, it bounds the
/// delay of a reminder or a retry.
pub const MESSAGE_SWEEP_PAUSE: Duration = Duration::from_secs(3);

/// The maximum patient messages queued per raft proposal, so that bookings do not wait behind a
/// large log entry.
pub const MESSAGE_BATCH: usize = 256;

/// The maximum patient messages queued in the leader's memory per medium and priority. The rest
/// wait in the ledger.
pub const MESSAGE_QUEUE_MAX: usize = 65_536;

/// The maximum concurrent sends of e-mail, or of messages about medicines. Mail servers limit the
/// connections of one client.
pub const MESSAGES_IN_FLIGHT_MAX: usize = 16;

/// The additional concurrent sends that only offers may use, so that no slow request delays them.
pub(crate) const OFFERS_IN_FLIGHT_MAX: usize = 16;

/// The longest `Retry-After` that counts as ordinary throttling rather than as a failure.
pub const THROTTLING_MAX: Duration = Duration::from_secs(60);

/// The shortest and longest wait before a message that a provider's fault lost is repeated, in
/// seconds. The wait grows, because every repetition may be billed.
pub const REPAIR_WAIT_SECONDS: (u64, u64) = (15 * 60, 4 * 3_600);

/// How long the cluster keeps trying to send a message to a patient.
pub const MESSAGE_RETRY_SECONDS: u64 = 24 * 60 * 60;

/// How long a message to a patient may stay unsent before staff are asked to telephone them.
pub const PHONE_FALLBACK_SECONDS: u64 = 30 * 60;

/// The maximum age of a booking for which a confirmation message is sent. Without this limit,
/// turning messages on would announce every existing booking as new.
pub const CONFIRMATION_AGE_SECONDS_MAX: u64 = 24 * 60 * 60;

/// If a booked slot is closed and starts within this many seconds, the patient is notified even
/// during the night's quiet hours, because they may start travelling before those hours end.
pub const URGENT_NOTICE_SECONDS: u64 = 15 * 60 * 60;

/// How long a text about a transfer may be without a result. It is well within the minute that a
/// ward has for a red patient. A later result still counts.
pub const TEXT_RESULT_SECONDS: u64 = 15;

/// The least time between two texts of one kind to an on-call phone. Patients who come in between
/// share the second.
pub const TEXT_GAP_SECONDS: u64 = 30;

/// The same after a text that failed, which woke nobody.
pub const TEXT_FAILURE_GAP_SECONDS: u64 = 5;
