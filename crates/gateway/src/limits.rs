//! Bounds of the edge, with their reasons. A bound met is a clear refusal, never a crash.

use std::time::Duration;

/// Rows of one import: a few hundred kilobytes, applied in well under a millisecond each.
pub(crate) const IMPORT_ROWS_MAX: usize = 500;

/// Wards of one request: those of four hospitals as large as they may be.
pub(crate) const COUNTS_MAX: usize = 1_000;

/// Operations or items of one message of a stream: what one call of the replica takes.
pub(crate) const BATCH_MAX: usize = 8_192;

/// Messages of one stream whose outcome is awaited. While one group is agreed on the next ones
/// fill; more would only wait in another queue.
pub(crate) const STREAM_MESSAGES_IN_FLIGHT_MAX: usize = 16;

/// People of one waiting room.
pub(crate) const VERIFY_MAX: usize = 256;

/// Entries of one page.
pub(crate) const PAGE_SIZE_MAX: usize = 1_000;

/// Entries of a page when the request does not say.
pub(crate) const PAGE_SIZE_DEFAULT: usize = 100;

/// Records looked at for one page: a filter that fits nothing must not walk the nation at once.
pub(crate) const PAGE_LOOKED_AT_MAX: usize = 20_000;

/// Free days that a search tells of each service.
pub(crate) const DAYS_TOLD_MAX: u32 = 14;

/// Bytes of one page: clients of gRPC take messages of 4 MiB unless they are told otherwise.
pub(crate) const PAGE_BYTES_MAX: usize = 3 << 20;

/// Events of one message of a watch: some hundred kilobytes.
pub(crate) const EVENTS_PER_MESSAGE_MAX: usize = 1_024;

/// Commitments or capacities of one message of a stream's beginning.
pub(crate) const STATE_PER_MESSAGE_MAX: usize = 512;

/// The longest silence of a watch: then a bookmark says up to where nothing has happened.
pub(crate) const BOOKMARK_INTERVAL: Duration = Duration::from_secs(10);

/// How long a bulk operation may wait when its message does not say.
pub(crate) const BULK_TIMEOUT_DEFAULT: Duration = Duration::from_secs(10);

/// How long a bulk operation may wait at most.
pub(crate) const BULK_TIMEOUT_MAX: Duration = Duration::from_secs(60);

/// Candidates of a search when the request does not say.
pub(crate) const CANDIDATES_DEFAULT: usize = 10;

/// Callers whose budgets are kept apart. Beyond it new ones share one.
pub(crate) const CALLERS_MAX: usize = 200_000;

/// Seconds of unused rate limit that a caller may spend at once: a page makes many calls.
pub(crate) const RATE_BURST_SECONDS: u32 = 20;

/// Seconds of calls that may wait for a rate limit. Further calls are rejected.
pub(crate) const RATE_QUEUE_SECONDS: u32 = 5;

/// Calls of one citizen that are served or stand in line at once: a slow one, and one beside it.
pub(crate) const CITIZEN_CALLS_MAX: usize = 2;

/// Other callers that it takes to fill the room for calls. So many times that room may wait.
pub(crate) const LANES_MIN: usize = 4;

/// Calls that every caller may have open, served or waiting: all that one screen asks for.
pub(crate) const LANE_CALLS_MIN: usize = 32;

/// New commitments that are counted for their authors at once, while the ledger waits.
pub(crate) const SHARES_STEP: usize = 1_024;

/// How often budgets of callers that have gone are forgotten.
pub(crate) const CALLERS_TIDY_INTERVAL: Duration = Duration::from_secs(60);

/// The share of a caller's deadline that is kept for the way back: an answer that arrives after
/// the deadline is none.
pub(crate) const WAY_BACK_SHARE: u32 = 20;

/// The most of a deadline that is kept for the way back.
pub(crate) const WAY_BACK_MAX: Duration = Duration::from_millis(50);

/// Bytes of one request of the catalogue: an import of 500 facilities with all they offer.
pub(crate) const CATALOGUE_BYTES_MAX: usize = 4 << 20;

/// Bytes of one message of a facility: 8,192 reports take less.
pub(crate) const CAPACITY_BYTES_MAX: usize = 1 << 20;

/// Bytes of one message of a desk: 8,192 operations with several candidates each.
pub(crate) const BOOKING_BYTES_MAX: usize = 2 << 20;

/// Bytes of one request of an operator.
pub(crate) const CLUSTER_BYTES_MAX: usize = 64 << 10;

/// Bytes of a message about people: a part of a feed has 256 lines.
pub(crate) const PEOPLE_BYTES_MAX: usize = 256 << 10;

/// Bytes of a message about what permits what: a policy has rules and cohorts.
pub(crate) const PERMISSION_BYTES_MAX: usize = 64 << 10;

/// Bytes of a message about a referral: a return names a few places.
pub(crate) const REFERRAL_BYTES_MAX: usize = 16 << 10;

/// Bytes of a request in JSON: those of the largest message. What is in it must be within the bound
/// of its service as well.
pub(crate) const JSON_BYTES_MAX: usize = CATALOGUE_BYTES_MAX;

/// How long a stream of events goes on over HTTP/1.1, where no reader can be asked whether it
/// lives. Readers open it again by themselves, and miss nothing.
pub(crate) const EVENTS_LENGTH_MAX: Duration = Duration::from_secs(900);

/// Bytes of one piece of an export.
pub(crate) const EXPORT_PIECE_BYTES: usize = 1 << 20;

/// Batches of the journal that are read at once for an auditor: some milliseconds of a thread.
pub(crate) const JOURNAL_BATCHES_PER_STEP: usize = 256;

/// How often the journal's end is looked at by those who follow it: it is synced as often.
pub(crate) const JOURNAL_LOOK_INTERVAL: Duration = Duration::from_millis(200);

/// Bytes of a call's headers: a token may have half of them.
pub(crate) const HEADER_BYTES_MAX: u32 = 2 * auth::limits::TOKEN_BYTES_MAX as u32;

/// Bytes of headers that HTTP/2 decodes, so that the error for oversized ones can explain itself.
pub(crate) const HEADER_BYTES_DECODED_MAX: u32 = 8 * HEADER_BYTES_MAX;

/// Bytes of an `Idempotency-Key`: the limit that other public APIs have.
pub(crate) const IDEMPOTENCY_KEY_BYTES_MAX: usize = 255;

/// How long a closing HTTP/1 connection discards input, so that the client can read the response.
pub(crate) const LINGER_TIMEOUT: Duration = Duration::from_secs(30);

/// The silence after which it closes earlier.
pub(crate) const LINGER_IDLE_TIMEOUT: Duration = Duration::from_secs(2);

/// Bytes in flight on one stream: a bulk message and the next.
pub(crate) const WINDOW_PER_STREAM_BYTES: u32 = 1 << 20;

/// Bytes in flight on one connection: several bulk streams.
pub(crate) const WINDOW_PER_CONNECTION_BYTES: u32 = 4 << 20;

/// How often a silent connection is asked whether somebody is there.
pub(crate) const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(30);

/// How long the answer may take.
pub(crate) const KEEPALIVE_TIMEOUT: Duration = Duration::from_secs(10);

/// Streams a client may reset before they are taken up (CVE-2023-44487).
pub(crate) const PENDING_RESETS_MAX: usize = 20;

/// Streams a client may have this node reset by protocol errors (CVE-2025-8671).
pub(crate) const LOCAL_RESETS_MAX: usize = 64;

/// Connections that are let in only to be told that no seat is left.
pub(crate) const TOLD_CONNECTIONS_MAX: usize = 64;

/// How long those stay: enough to greet, ask and read the answer across the country.
pub(crate) const TOLD_TIMEOUT: Duration = Duration::from_secs(2);

/// How long a new connection may say nothing: then nobody is there, or somebody who only wants the
/// seat. Once it has greeted, it is asked now and then whether it lives.
pub(crate) const GREETING_TIMEOUT: Duration = Duration::from_secs(10);

/// How long no connection is taken in after the system had no descriptor for one.
pub(crate) const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// Stranded bookings in one answer: for each a place is looked for.
pub(crate) const STRANDED_MAX: usize = 100;
/// Places that are named for each.
pub(crate) const NEXT_PLACES: usize = 3;
/// Free slots of a service that are tried for them: a room may have few of its specialist's hours.
pub(crate) const NEXT_SLOTS_TRIED: usize = 128;

/// How often a stream looks whether its caller's login still holds.
pub(crate) const LOGIN_LOOK_INTERVAL: Duration = Duration::from_secs(1);

/// How often readiness is looked at for health.
pub(crate) const READINESS_INTERVAL: Duration = Duration::from_millis(250);

/// How long before a teleconsultation its link and number are told: time to try the camera.
pub(crate) const CONNECT_EARLY_SECONDS: u64 = 15 * 60;
/// How long after its end they still are: consultations run late.
pub(crate) const CONNECT_LATE_SECONDS: u64 = 3_600;

/// Appointments that a change of hours names: what fits into the 4 MiB that clients take.
pub(crate) const AFFECTED_MAX: usize = 10_000;

const _: () = {
    assert!(PAGE_SIZE_DEFAULT <= PAGE_SIZE_MAX);
    assert!(PAGE_SIZE_MAX <= PAGE_LOOKED_AT_MAX);
    assert!(CANDIDATES_DEFAULT <= router::limits::CANDIDATES_MAX);
    // A message sent again after a cut must still be within what the ledger remembers of a stream.
    assert!(BATCH_MAX * 2 <= ledger::limits::STREAM_WINDOW as usize);
};

/// How long one event stands for a reader's looks at the same list: screens read theirs again
/// whenever anything changes.
pub const READ_INTERVAL: Duration = Duration::from_secs(10 * 60);

/// Looks that are remembered for that long; beyond them some are journalled again.
pub const READS_REMEMBERED_MAX: usize = 1 << 18;

/// Looks that wait for a majority; beyond them they are only counted, in the node's log.
pub const READS_WAITING_MAX: usize = 1 << 16;

/// How many of those are proposed together.
pub const READS_PER_STEP: usize = 256;

/// Appointments in a calendar: telephones fetch all of them each time.
pub const CALENDAR_ENTRIES_MAX: usize = 1_000;

/// How far ahead the calendar of a service goes.
pub const CALENDAR_AHEAD_SECONDS: u64 = 7 * 24 * 60 * 60;

/// How long a past visit stays in the calendar of a service.
pub const CALENDAR_SERVICE_PAST_SECONDS: u64 = 7 * 24 * 60 * 60;

/// How long a past visit stays in the calendar of a person.
pub const CALENDAR_PERSON_PAST_SECONDS: u64 = 90 * 24 * 60 * 60;

/// Pages that a calendar reads from the history index for one query.
pub const CALENDAR_HISTORY_PAGES_MAX: usize = 40;
