//! Bounds of the command line.

/// Bytes of a message that carries a chunk of a checkpoint, and what names it.
pub const CHUNK_MESSAGE_BYTES_MAX: usize = replica::codec::limits::CHUNK_BYTES_MAX + 4_096;

/// Pages of one referral's story that are asked for: 10,000 events, an hour of a decision a second
/// and more, are what a person may still be shown.
pub const STORY_PAGES_MAX: usize = 20;
