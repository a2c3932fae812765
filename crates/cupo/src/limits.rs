//! Limits of the CLI.

/// Maximum size of a message with one checkpoint chunk and its metadata, in bytes.
pub const CHUNK_MESSAGE_BYTES_MAX: usize = replica::codec::limits::CHUNK_BYTES_MAX + 4_096;

/// Maximum number of history pages fetched for one referral. That is 10,000 events, which covers
/// more than an hour at one routing decision per second and is about as much as a user can read.
pub const HISTORY_PAGES_MAX: usize = 20;

/// Maximum bytes of a typed password or code: more than the longest password in any script.
pub const TYPED_SECRET_BYTES_MAX: u64 = 4_096;
