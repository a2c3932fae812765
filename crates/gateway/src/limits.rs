//! The gateway's limits and their rationale. Exceeding a limit causes a clear error, never a crash.

use std::num::NonZeroU32;
use std::time::Duration;

pub(crate) use api::limits::{
    ACCESS_ROWS_MAX, DISPLAY_NAMES_PER_CALL_MAX, FREE_DAYS_MAX, IMPORT_ROWS_MAX, PAGE_SIZE_MAX,
    WARD_COUNTS_MAX,
};

/// The maximum size of a provider's callback. WhatsApp batches up to 3 MB of updates in one.
pub(crate) const CALLBACK_BYTES_MAX: usize = 3 * 1024 * 1024;

/// How long a callback may take: longer than an election, but less than Twilio's 15 seconds.
pub(crate) const CALLBACK_TIMEOUT: Duration = Duration::from_secs(12);

/// How long after a call's deadline a node still waits for its one-time code to be committed.
pub(crate) const CODE_COMMIT_GRACE: Duration = Duration::from_secs(60);

/// How long a receipt waits for its message's acceptance, leaving half of [`CALLBACK_TIMEOUT`].
pub(crate) const ACCEPTANCE_WAIT: Duration = Duration::from_secs(6);

/// How long a node remembers the texts from a phone.
pub(crate) const REPLY_PERIOD: Duration = Duration::from_secs(3_600);

/// The texts from one phone that a node answers per [`REPLY_PERIOD`]. Each answer costs money, and
/// an automatic responder would never stop.
pub(crate) const REPLIES_ANSWERED_MAX: usize = 8;

/// The maximum texts that a node remembers, at about 100 bytes each.
pub(crate) const REPLIES_REMEMBERED_MAX: usize = 65_536;

/// The maximum size of a log filter that is set at run time: enough to name dozens of modules.
pub(crate) const LOG_FILTER_BYTES_MAX: usize = 1_024;

/// The longest timed override of the log level. A longer one belongs in the `log` setting.
pub(crate) const LOG_OVERRIDE_DURATION_MAX: Duration = Duration::from_secs(24 * 60 * 60);

/// The maximum operations or items per stream message, equal to the replica's limit per call.
pub(crate) const BATCH_MAX: usize = 8_192;

/// The maximum number of messages per stream that may be waiting for their outcome. It is enough to
/// fill the next batches while one batch is being committed; more messages would only wait in
/// another queue.
pub(crate) const STREAM_MESSAGES_IN_FLIGHT_MAX: usize = 16;

/// The maximum number of people whose eligibility one request checks: enough for everyone in a
/// waiting room.
pub(crate) const VERIFY_PEOPLE_MAX: usize = 256;

/// The default page size.
pub(crate) const PAGE_SIZE_DEFAULT: usize = 100;

/// The maximum number of records scanned for one page of a list, so that a filter that matches
/// nothing does not scan the whole country's records.
pub(crate) const SCANNED_PER_PAGE_MAX: usize = 20_000;

/// How long after its deadline an answered offer is listed, in seconds: long enough to notice a
/// mistake, and short enough for a specialist to read the list.
pub(crate) const ANSWER_LISTED_SECONDS: u64 = 7 * 86_400;

/// The maximum bytes per page. gRPC clients accept 4 MiB by default.
pub(crate) const PAGE_BYTES_MAX: usize = 3 << 20;

/// The maximum events per watch message: a few hundred kilobytes.
pub(crate) const EVENTS_PER_MESSAGE_MAX: usize = 1_024;

/// The maximum commitments or capacities per message of a stream's initial state.
pub(crate) const INITIAL_STATE_BATCH_MAX: usize = 512;

/// The longest that a watch stays idle before it sends a bookmark with its current revision.
pub(crate) const BOOKMARK_INTERVAL: Duration = Duration::from_secs(10);

/// The default timeout of a bulk operation.
pub(crate) const BULK_TIMEOUT_DEFAULT: Duration = Duration::from_secs(10);

/// The maximum timeout of a bulk operation.
pub(crate) const BULK_TIMEOUT_MAX: Duration = Duration::from_secs(60);

/// The default number of search candidates.
pub(crate) const CANDIDATES_DEFAULT: usize = 10;

/// The maximum callers with their own rate-limit bucket. Further callers share one.
pub(crate) const CALLERS_MAX: usize = 200_000;

/// How many seconds' worth of its rate limit a caller may spend in one burst. Bursts are allowed
/// because loading one page makes many calls.
pub(crate) const RATE_BURST_SECONDS: u32 = 20;

/// The longest time, in seconds, for which a rate limit delays a call. A call that would have to
/// wait longer is rejected.
pub(crate) const RATE_QUEUE_SECONDS: u32 = 5;

/// The maximum calls of one citizen that may run or wait in the shared queue. Two allow one slow
/// call and another alongside it.
pub(crate) const CITIZEN_CALLS_MAX: usize = 2;

/// Each non-citizen caller may use at most the concurrency limit divided by this number, so it
/// takes at least this many callers to reach the limit. The shared queue holds up to the
/// concurrency limit times this number of calls.
pub(crate) const CALLER_SHARE_DIVISOR: usize = 4;

/// The lower bound on a caller's limit of open (running or waiting) calls. It is enough to load one
/// screen.
pub(crate) const CALLER_QUEUE_MIN: usize = 32;

/// The number of low-priority calls (searches and web pages) that a worker thread may start before
/// it polls its sockets again. A larger batch delays bookings more, and a smaller one needs more
/// system calls.
pub(crate) const LOW_PRIORITY_BATCH: usize = 8;

/// The smaller batch while searches are being rejected. The rejections then take most of the CPU,
/// which multiplies the delay that a batch causes (`cupo bench overload`).
pub(crate) const OVERLOADED_BATCH: usize = 2;

/// The maximum searches of one kind that wait for the CPU, per worker thread. Beyond it, a caller
/// is better off trying another node. Chosen, not measured.
pub(crate) const SEARCHES_WAITING_MAX: usize = 512;

/// The number of new commitments that the quota check scans per step. The ledger is locked during
/// each step.
pub(crate) const QUOTA_SCAN_BATCH: usize = 1_024;

/// How often the rate-limit state of idle callers is evicted.
pub(crate) const CALLERS_EVICTION_INTERVAL: Duration = Duration::from_secs(60);

/// How many sign-in codes one address may request or enter at once. Mobile carriers put many
/// subscribers behind one address.
pub(crate) const SIGN_IN_ATTEMPTS_BURST: NonZeroU32 = NonZeroU32::new(60).unwrap();

/// How many more it may request or enter per minute. That is under 3,000 a day, so one
/// address cannot spend a large budget of codes.
pub(crate) const SIGN_IN_ATTEMPTS_PER_MINUTE: NonZeroU32 = NonZeroU32::new(2).unwrap();

/// A call's timeout divided by this number is the time reserved for returning the response, because
/// a late response is useless.
pub(crate) const RESPONSE_MARGIN_DIVISOR: u32 = 20;

/// The maximum time reserved for returning the response.
pub(crate) const RESPONSE_MARGIN_MAX: Duration = Duration::from_millis(50);

/// The maximum bytes of a catalogue request: an import of 500 facilities with all their services.
pub(crate) const CATALOGUE_BYTES_MAX: usize = 4 << 20;

/// The maximum bytes of a capacity message; enough for 8,192 reports.
pub(crate) const CAPACITY_BYTES_MAX: usize = 1 << 20;

/// The maximum bytes of a booking message: 8,192 operations with several candidates each.
pub(crate) const BOOKING_BYTES_MAX: usize = 2 << 20;

/// The imported rows that are proposed together. Other callers' commands can pass between batches.
pub(crate) const IMPORT_BATCH_ROWS: usize = 128;

/// How often an import is planned before the caller must retry. Only a concurrent change to its
/// patients or slots outdates a plan.
pub(crate) const IMPORT_ATTEMPTS_MAX: usize = 3;

/// Maximum number of a facility's imports that are listed: a daily one for a usual horizon.
pub(crate) const LISTED_IMPORTS_MAX: usize = 100;

/// The maximum bytes of a cluster administration request.
pub(crate) const CLUSTER_BYTES_MAX: usize = 64 << 10;

/// How often a node checks whether it must switch identity keys; a fraction of the gossip interval.
pub(crate) const KEY_SWITCH_POLL_INTERVAL: Duration = Duration::from_millis(100);

/// How long a node that switches identity keys waits to catch up before it tries again.
pub(crate) const KEY_SWITCH_READ_TIMEOUT: Duration = Duration::from_secs(5);

/// The age up to which a peer's report on its identity keys is trusted: four rounds of gossip.
pub(crate) const KEY_REPORT_AGE_MAX: Duration = Duration::from_secs(2);

/// How long a switch of identity keys waits for an unresponsive member that last reported the old
/// key. After this time, that member has stopped registering people, and its last command has
/// expired.
pub(crate) const KEY_SWITCH_SILENCE_MAX: Duration =
    api::DEADLINE_MAX.saturating_add(KEY_REPORT_AGE_MAX.saturating_mul(2));

/// The maximum bytes of a message about people; enough for one part of an affiliation feed, which
/// has 256 lines.
pub(crate) const PEOPLE_BYTES_MAX: usize = 256 << 10;

/// The maximum bytes of a consent or policy message; enough for a policy with all its rules and
/// cohorts.
pub(crate) const PERMISSION_BYTES_MAX: usize = 64 << 10;

/// The maximum bytes of a referral message; enough for a counter-referral, which lists a few
/// places.
pub(crate) const REFERRAL_BYTES_MAX: usize = 16 << 10;

/// The largest request to the document service: one part of a file, and its token.
pub(crate) const DOCUMENT_BYTES_MAX: usize = api::limits::FILE_PART_BYTES + (32 << 10);

/// Maximum calls that use the document store at once. Further ones are rejected, so that a store
/// that hangs takes neither the threads nor the call slots that bookings need.
pub(crate) const STORE_CALLS_MAX: usize = 128;

/// How long an upload or a download may take: the largest file at 60 kbit/s.
pub(crate) const TRANSFER_SECONDS: u64 = 3_600;

/// How often each node checks that it can write backups and documents, and how long it waits for a
/// store.
pub(crate) const STORE_PROBE_INTERVAL: Duration = Duration::from_secs(30);

/// How often the leader looks for abandoned uploads.
pub(crate) const UPLOAD_SWEEP_INTERVAL: Duration = Duration::from_secs(600);

/// How many expired days each daily cleanup covers, so that it catches up after an outage.
pub(crate) const EXPIRED_DAYS_SWEPT: u64 = 60;

/// The pause between two batches of file keys that move to a new identity key.
pub(crate) const REWRAP_PAUSE: Duration = Duration::from_millis(200);

/// The attachments that are examined for one such batch.
pub(crate) const REWRAP_BATCH: usize = 256;

/// The maximum bytes of a JSON request, equal to the largest message limit. The service's own limit
/// also applies.
pub(crate) const JSON_BYTES_MAX: usize = CATALOGUE_BYTES_MAX;

/// The maximum duration of an event stream over HTTP/1.1, which has no keep-alive pings. Clients
/// reconnect automatically and miss nothing.
pub(crate) const EVENT_STREAM_DURATION_MAX: Duration = Duration::from_secs(900);

/// The size of one export chunk in bytes.
pub(crate) const EXPORT_CHUNK_BYTES: usize = 1 << 20;

/// The number of journal batches read in one step when streaming the journal to an auditor. One
/// step takes a few milliseconds.
pub(crate) const JOURNAL_BATCHES_PER_STEP: usize = 256;

/// How often a stream that follows the journal polls for new entries; equal to the journal's sync
/// interval.
pub(crate) const JOURNAL_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// The maximum size of a call's headers in bytes: twice the maximum size of an access token.
pub(crate) const HEADER_BYTES_MAX: u32 = 2 * auth::limits::TOKEN_BYTES_MAX as u32;

/// The maximum header bytes that HTTP/2 decodes. It is well above `HEADER_BYTES_MAX`, so that
/// oversized headers reach the gateway and get a descriptive error.
pub(crate) const HEADER_BYTES_DECODED_MAX: u32 = 8 * HEADER_BYTES_MAX;

/// The maximum bytes of an `Idempotency-Key`, as in other public APIs.
pub(crate) const IDEMPOTENCY_KEY_BYTES_MAX: usize = 255;

/// How long a closing HTTP/1 connection discards input, so that the client can read the response.
pub(crate) const LINGER_TIMEOUT: Duration = Duration::from_secs(30);

/// The idle time after which a lingering connection closes early.
pub(crate) const LINGER_IDLE_TIMEOUT: Duration = Duration::from_secs(2);

/// The most bytes that an HTTP/2 connection collects before it writes them to its socket.
pub(crate) const WRITE_BUFFER_BYTES_MAX: usize = 64 << 10;

/// The flow-control window per stream: large enough for two consecutive bulk messages.
pub(crate) const WINDOW_PER_STREAM_BYTES: u32 = 1 << 20;

/// The flow-control window per connection: large enough for several bulk streams.
pub(crate) const WINDOW_PER_CONNECTION_BYTES: u32 = 4 << 20;

/// The interval between keep-alive pings on an idle connection.
pub(crate) const KEEPALIVE_INTERVAL: Duration = Duration::from_secs(30);

/// The keep-alive response timeout.
pub(crate) const KEEPALIVE_TIMEOUT: Duration = Duration::from_secs(10);

/// The maximum streams that a client may reset before they are accepted (CVE-2023-44487).
pub(crate) const PENDING_RESETS_MAX: usize = 20;

/// The maximum streams that this node resets because of a client's protocol errors (CVE-2025-8671).
pub(crate) const LOCAL_RESETS_MAX: usize = 64;

/// The maximum number of connections accepted beyond the connection limit. They are accepted only
/// so that their clients get an error response.
pub(crate) const OVERFLOW_CONNECTIONS_MAX: usize = 64;

/// How long an over-limit connection stays open: enough for a handshake, a request and its response
/// across the country.
pub(crate) const OVERFLOW_CONNECTION_TIMEOUT: Duration = Duration::from_secs(2);

/// The time allowed for a connection's handshake, so that dead or idle clients do not keep using up
/// the connection limit. After the handshake, keep-alive pings detect dead clients.
pub(crate) const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// How long accepting pauses after the system ran out of descriptors.
pub(crate) const ACCEPT_PAUSE: Duration = Duration::from_millis(100);

/// The maximum number of stranded bookings (those whose place is no longer available) per response.
/// It is low because each one needs a search for alternative places.
pub(crate) const STRANDED_BOOKINGS_MAX: usize = 100;
/// The maximum number of alternative places listed for a booking whose place is no longer
/// available.
pub(crate) const ALTERNATIVES_MAX: usize = 3;
/// The free slots tried per service when searching for alternatives. Many are tried because the
/// right specialist may work only a few of a consulting room's hours.
pub(crate) const ALTERNATIVE_SLOTS_MAX: usize = 128;

/// How often a stream checks that its caller's credentials are still valid.
pub(crate) const CREDENTIAL_CHECK_INTERVAL: Duration = Duration::from_secs(1);

/// A drained node asks each client to reconnect after a delay of between one and two times this
/// interval. That leaves a load balancer time to see `/readyz` fail, and a new connection time to
/// send its first request.
pub(crate) const DRAINED_RECONNECT_INTERVAL: Duration = Duration::from_secs(2);

/// How long the response to a membership change waits for this node to apply the change. The wait
/// is limited because a node that was just removed never applies it.
pub(crate) const MEMBERSHIP_CATCH_UP_TIMEOUT: Duration = Duration::from_secs(1);

/// How often readiness is evaluated for the health service.
pub(crate) const READINESS_INTERVAL: Duration = Duration::from_millis(250);
/// How often a leader tries to raise a feature level that is not served.
pub(crate) const LEVEL_RAISE_INTERVAL: Duration = Duration::from_secs(1);
/// How long one such attempt may take.
pub(crate) const LEVEL_RAISE_TIMEOUT: Duration = Duration::from_secs(10);

/// The days with free slots on one page of a link's times; as many as fit on a phone's screen.
pub(crate) const LINKED_DAYS_MAX: usize = 7;

/// How long before a teleconsultation its video link and phone number are revealed, to allow a
/// camera test.
pub(crate) const VIDEO_LINK_LEAD_SECONDS: u64 = 15 * 60;
/// How long after a teleconsultation's scheduled end its link and number remain available, because
/// consultations run late.
pub(crate) const VIDEO_LINK_GRACE_SECONDS: u64 = 3_600;

/// The maximum number of affected appointments that the response to a schedule change lists. That
/// many fit in the 4 MiB that gRPC clients accept.
pub(crate) const AFFECTED_APPOINTMENTS_MAX: usize = 10_000;

/// The maximum number of removed slots that the preview of a schedule change lists: about two
/// months of one practitioner's slots.
pub(crate) const PREVIEWED_SLOTS_MAX: usize = 1_000;

const _: () = {
    assert!(PAGE_SIZE_DEFAULT <= PAGE_SIZE_MAX);
    assert!(PAGE_SIZE_MAX <= SCANNED_PER_PAGE_MAX);
    // `replica` and `api` cannot depend on each other, so each declares this limit.
    assert!(api::limits::HISTORY_PAGE_MAX == replica::history::PAGE_ENTRIES_MAX);
    assert!(CANDIDATES_DEFAULT <= router::limits::CANDIDATES_MAX);
    // A message resent after a disconnect must still be within the ledger's deduplication window.
    assert!(BATCH_MAX * 2 <= ledger::limits::STREAM_WINDOW as usize);
};

/// The interval within which a reader's repeated reads of a list are journalled as a single event.
/// Without it, screens that reload on every change would flood the journal.
pub const READ_DEDUP_INTERVAL: Duration = Duration::from_secs(10 * 60);

/// The maximum recent reads cached for deduplication. Beyond this limit, some repeated reads are
/// journalled again.
pub const RECENT_READS_MAX: usize = 1 << 18;

/// The most entries of the offline worklist in a response. Each may disclose a patient.
pub(crate) const OFFLINE_CONFLICTS_LISTED_MAX: usize = 50;

/// How many of a walk-in's newest bookings are searched for a visit that another counter recorded.
pub(crate) const OFFLINE_RECENT_BOOKINGS_MAX: usize = 100;

/// Maximum visits in a patient's profile: four years of monthly ones.
pub const PROFILE_VISITS_MAX: usize = 50;

/// The search signatures that any node may cache. They take 84 MB, and cover the names of 70
/// clinics with 50,000 patients each.
pub const SIGNATURES_MIN: usize = 3_500_000;

/// A larger country caches one signature, of 24 bytes, for this many people with details.
pub const PEOPLE_PER_SIGNATURE: u64 = 4;

/// The people for whom a search without cached signatures uses a further thread.
pub(crate) const PEOPLE_PER_SCAN_THREAD: usize = 8_192;

/// The most threads of such a search.
pub(crate) const SCAN_THREADS_MAX: usize = 4;

/// The most pages of an audit trail that are read to find recent bookings. Their 10,000 events are
/// hours of a large hospital's work, or weeks of one clerk's.
pub(crate) const RECENT_EVENT_PAGES_MAX: usize = 20;

/// The maximum number of audit records of reads that are queued while there is no quorum. Further
/// records are dropped, and only their count is logged.
pub const PENDING_READS_MAX: usize = 1 << 16;

/// The number of queued audit records of reads that are proposed in one batch.
pub const READ_AUDIT_BATCH: usize = 256;

/// The maximum display names per response, so that it fits a gRPC client's default size limit.
pub const DISPLAY_NAMES_RETURNED_MAX: usize = 16_384;

/// The maximum accounts that one call invites or lists: the staff of a large hospital's shift.
pub const ACCOUNTS_PER_CALL_MAX: usize = 1_000;

/// The maximum size of a request about accounts: enough for `ACCOUNTS_PER_CALL_MAX` accounts with
/// names of maximum length.
pub const ACCOUNT_BYTES_MAX: usize = 256 << 10;

/// The maximum pages of a citizen's access log that are searched for a login. A citizen may read
/// the display name only of a login that appears in that log.
pub const ACCESS_LOG_PAGES_MAX: usize = 20;

/// The maximum events scanned for one report of accesses to personal data. It bounds the report's
/// time and memory.
pub const ACCESSES_SCANNED_MAX: usize = 200_000;

/// The number of days that a report of accesses covers if the request specifies no first day.
pub const ACCESS_DAYS_DEFAULT: u16 = 7;

/// Maximum age of an agreed transfer. It outlasts any outage, and catches a mistyped month or year.
pub const AGREED_DAYS_MAX: u64 = 30;

/// The most moves that one lookup of a booking follows. Each may read the disk.
pub const MOVES_FOLLOWED_MAX: usize = 64;

/// The maximum findings of unusual access per response: more than auditors can review in a day.
pub const FINDINGS_MAX: usize = 1_000;

/// The most people whose booking history one report of unusual access reads from disk.
pub const OWN_PATIENT_LOOKUPS_MAX: usize = 5_000;

/// How many of a person's latest bookings are searched for one at the reader's facility.
pub const OWN_PATIENT_BOOKINGS_MAX: usize = 20;

/// How long a person remains a facility's patient after their booking ends: a clinic's lists show
/// a whole week.
pub const OWN_PATIENT_SECONDS: u64 = 7 * 86_400;

/// The maximum reviews returned per finding of unusual access, so that the response stays small.
pub const REVIEWS_PER_FINDING_MAX: usize = 10;

/// How often a node checks its own health, shares the result with its peers, and notes whether the
/// leader has changed.
pub const HEALTH_CHECK_INTERVAL: Duration = Duration::from_secs(2);

/// The period over which health checks and alerts count events. It spans several scrapes at
/// Prometheus's default interval of a minute.
pub const HEALTH_WINDOW: Duration = Duration::from_secs(5 * 60);

/// The least time between the samples from which the history index's lag is measured.
pub const INDEX_LAG_RESOLUTION: Duration = Duration::from_secs(10);

/// The most samples of the history index's lag: a day's worth. A longer lag may be understated.
pub const INDEX_LAG_SAMPLES_MAX: usize = 8_640;

/// How long a caller's expiring certificate is reported after its last use. It spans a night, so
/// that the alert for a clinic that closes does not end and start again every day.
pub const EXPIRING_CERTIFICATE_MEMORY_SECONDS: u64 = 86_400;

/// The most expiring certificates that a node tracks, in about a megabyte.
pub const EXPIRING_CERTIFICATES_MAX: usize = 8_192;

/// The most expiring certificates that a health problem names: as many as fit its description.
pub const EXPIRING_CERTIFICATES_NAMED_MAX: usize = 6;

/// The maximum characters in the description of a health problem. It is short because nodes send it
/// to their peers twice a second.
pub const HEALTH_DETAIL_CHARS_MAX: usize = 240;

/// The maximum facilities that a health check lists, per Mexican state, as having wards with
/// overdue bed reports.
pub const STALE_FACILITIES_NAMED_MAX: usize = 5;

/// Expensive metrics are cached for their computation time multiplied by this factor, so that
/// computing them uses at most 0.2 % of a core.
pub const SAMPLE_CACHE_COST_FACTOR: u32 = 500;

/// The shortest time for which costly metrics are reused. The operations dashboard polls them twice
/// a second.
pub const SAMPLE_CACHE_AGE_MIN: Duration = Duration::from_secs(1);

/// The longest time for which costly metrics are reused, so that alerts are not delayed further.
pub const SAMPLE_CACHE_AGE_MAX: Duration = Duration::from_secs(30);

/// The maximum connections to the metrics listener: a few scrapers and probes. They use file
/// descriptors that the node reserves, and so do not count as client connections.
pub const METRICS_CONNECTIONS_MAX: usize = 32;

/// How long bed totals are reused. Anyone may ask for them, and computing them scans every ward.
pub const OCCUPANCY_CACHE_AGE: Duration = Duration::from_secs(1);

/// How often a node checks whether a sample of the bed totals is due.
pub const OCCUPANCY_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// Replaces [`OCCUPANCY_POLL_INTERVAL`] once a node has found no reporting ward for this long, as
/// in a cluster that only books appointments. Until a sample succeeds, each poll scans every
/// facility.
pub const OCCUPANCY_IDLE_POLL_INTERVAL: Duration = Duration::from_secs(60);

/// The maximum staleness at which a node still samples bed occupancy. Sampling therefore continues
/// during a leader election, but stops during a long network partition.
pub const OCCUPANCY_STALENESS_MAX: Duration = Duration::from_secs(60);

/// The number of nearest hospitals returned for a position: enough to offer a choice, and few
/// enough for a phone screen.
pub const NEAREST_HOSPITALS: usize = 8;

/// The maximum appointments in a calendar feed. It is limited because phones fetch the whole feed
/// on every refresh.
pub const CALENDAR_ENTRIES_MAX: usize = 1_000;

/// The lines or results that the message worker scans per `MESSAGE_POLL_INTERVAL`: a million in
/// about two minutes. The scan runs on an async task, so a batch must be short.
pub const NOTICE_SWEEP_BATCH: usize = 2_048;

/// How long the message about a result is retried or repeated, in seconds. A cluster that turns
/// messages on must not announce a year of results.
pub(crate) const RESULT_NOTICE_SECONDS: u64 = 7 * 86_400;

/// How long an undelivered message about a result stays on the call list, in seconds. It outlasts a
/// patient's or a clerk's holiday, and keeps the list of a cluster without messages short.
pub(crate) const RESULT_CALL_SECONDS: u64 = 30 * 86_400;

/// How far ahead a service's calendar extends.
pub const CALENDAR_AHEAD_SECONDS: u64 = 7 * 24 * 60 * 60;

/// The backup lag, in seconds, above which the backup's status reports a problem even if no upload
/// has failed. The normal lag is about one second; the limit is much higher so that catching up
/// after an election is not reported.
pub const BACKUP_LAG_SECONDS_MAX: u64 = 60;

/// How long a past visit stays in the calendar of a service.
pub const CALENDAR_SERVICE_PAST_SECONDS: u64 = 7 * 24 * 60 * 60;

/// How long a past visit stays in the calendar of a person.
pub const CALENDAR_PERSON_PAST_SECONDS: u64 = 90 * 24 * 60 * 60;

/// The maximum pages that a calendar reads from the history index for one query.
pub const CALENDAR_HISTORY_PAGES_MAX: usize = 40;

/// The maximum pairs that a search for a study returns. Each pair costs one search.
pub(crate) const STUDY_OPTIONS_MAX: usize = 10;

/// The maximum pharmacies that a search returns, of the patient's institution and of the others.
pub(crate) const PHARMACIES_MAX: usize = 32;

/// The default radius of a search for pharmacies.
pub(crate) const PHARMACY_RADIUS_METRES_DEFAULT: u32 = 100_000;

/// The maximum bytes of a search of the catalogue of medicines.
pub(crate) const MEDICINE_QUERY_BYTES_MAX: usize = 200;

/// A shortage of fewer lines is not published, because it could identify a patient.
pub(crate) const SHORTAGE_LINES_MIN: u32 = 5;

/// How often the figures read the journal. A report reads the rest itself.
pub(crate) const FIGURES_POLL_INTERVAL: Duration = Duration::from_secs(5);

/// How long the figures read the journal before they let a report in.
pub(crate) const FIGURES_STEP: Duration = Duration::from_millis(20);

/// The steps' worth of sleep after each step, so that catching up takes a sixteenth of a core.
pub(crate) const FIGURES_SLEEP_RATIO: u32 = 15;

/// The reports about regions that run at once. A node with more cores uses half of them.
pub(crate) const REGIONAL_REPORTS_MIN: usize = 2;

/// How long a report waits for the figures to catch up, well within a call's default timeout.
pub(crate) const REPORT_WAIT_MAX: Duration = Duration::from_secs(2);

/// A report's default period: whole weeks, so that it is comparable with the previous one.
pub(crate) const REPORT_DAYS_DEFAULT: u16 = 28;

/// The most points of a trend: enough for each day of a month.
pub(crate) const REPORT_TREND_PARTS_MAX: u16 = 31;

/// The days for which a prescription is valid, unless its line says otherwise.
pub(crate) const LINE_DAYS_DEFAULT: u16 = 30;

/// How often open desk pages are checked for alerts about beds without a referral, and for offline
/// destinations. The check scans all services.
pub(crate) const BED_ALERT_INTERVAL: Duration = Duration::from_secs(15);

/// Maximum suspensions in a response about a region: about 200 kB.
pub const LISTED_SUSPENSIONS_MAX: usize = 1_000;

/// How long callers wait for a starting node before it answers with its progress.
pub(crate) const LOADING_NOTICE_DELAY: Duration = Duration::from_secs(1);

/// The most connections that a starting node answers at once. It has not raised its limit of file
/// descriptors yet, and needs some for its data.
pub(crate) const LOADING_CONNECTIONS_MAX: usize = 256;
