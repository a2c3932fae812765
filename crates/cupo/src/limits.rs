//! Limits of the CLI.

/// How often `cupo settings apply` asks whether a restarted node is back. A restart takes seconds.
pub const SETTINGS_POLL_INTERVAL: std::time::Duration = std::time::Duration::from_millis(250);

/// Maximum size of a message with one checkpoint chunk and its metadata, in bytes.
pub const CHUNK_MESSAGE_BYTES_MAX: usize = replica::codec::limits::CHUNK_BYTES_MAX + 4_096;

/// Maximum size of a settings or key file that `cupo setup` reads, in bytes. The largest, a callers
/// file with every allowed issuer, has a few kilobytes.
pub const SETUP_FILE_BYTES_MAX: usize = 1 << 20;

/// Maximum number of history pages fetched for one referral. That is 10,000 events, which covers
/// more than an hour at one routing decision per second and is about as much as a user can read.
pub const HISTORY_PAGES_MAX: usize = 20;

/// Maximum size of a typed password or code, in bytes. The longest allowed password fits, even in
/// multi-byte characters.
pub const TYPED_SECRET_BYTES_MAX: u64 = 4_096;
