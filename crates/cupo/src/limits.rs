//! Limits of the CLI.

use std::time::Duration;

/// How often `cupo settings apply` asks whether a restarted node is back. A restart takes seconds.
pub const SETTINGS_POLL_INTERVAL: Duration = Duration::from_millis(250);

/// Maximum size of a message with one checkpoint chunk and its metadata, in bytes.
pub const CHUNK_MESSAGE_BYTES_MAX: usize = replica::codec::limits::CHUNK_BYTES_MAX + 4_096;

/// Maximum size of a settings or key file that `cupo setup` reads, in bytes. The largest, a callers
/// file with every allowed issuer, has a few kilobytes.
pub const SETUP_FILE_BYTES_MAX: usize = 1 << 20;

/// Maximum number of history pages fetched for one referral. That is 10,000 events, which covers
/// more than an hour at one routing decision per second and is about as much as a user can read.
pub const HISTORY_PAGES_MAX: usize = 20;

/// Maximum size of a receipt of `cupo document sync`, in bytes. One has about 150.
pub const SYNC_RECEIPT_BYTES_MAX: usize = 1_024;

/// How long a result's file must stay unchanged before it is sent. FAT records times in steps of
/// two seconds.
pub const SYNC_SETTLE_TIME: Duration = Duration::from_secs(3);

/// How long a result without an end marker, such as text, must stay unchanged before a repeating
/// synchronisation sends it. A writer on another machine may pause, and nothing else shows that.
pub const SYNC_UNMARKED_AGE: Duration = Duration::from_secs(60);

/// The age from which a result's file is sent without that wait. It allows for a file server whose
/// clock is behind.
pub const SYNC_SETTLED_AGE: Duration = Duration::from_secs(600);

/// Maximum number of names in the warning about files that are not results. A folder may hold
/// thousands of published documents.
pub const SYNC_LISTED_FILES_MAX: usize = 10;

/// Maximum size of a typed password or code, in bytes. The longest allowed password fits, even in
/// multi-byte characters.
pub const TYPED_SECRET_BYTES_MAX: u64 = 4_096;

/// Maximum value of `--hospitals`. With the other destinations, a request stays within OSRM's
/// default table size of 100 positions.
pub const OSRM_HOSPITALS_MAX: i64 = 80;

/// How far a facility may be from a mapped road, in metres. OSRM moves a position to the nearest
/// road at any distance, so a farther facility would get the times of another place.
pub const OSRM_SNAP_METRES_MAX: f64 = 1_000.0;

/// The timeout of one request to OSRM, which allows for a map that is still being read from disk.
pub const OSRM_TIMEOUT: Duration = Duration::from_secs(30);

/// The pauses before a failed request to OSRM is repeated. They are few, because a run can resume.
pub const OSRM_RETRY_DELAYS: [Duration; 2] = [Duration::from_millis(200), Duration::from_secs(2)];

/// How often the agent repeats that its certificate is about to expire: once in each shift.
pub const CERTIFICATE_WARNING_INTERVAL: Duration = Duration::from_secs(8 * 3_600);
