//! The codec's limits, each with its rationale.

/// The maximum size of a log entry. Every node holds it in memory whole, several times over during
/// replication, and a lagging follower reads it in one piece.
pub const ENTRY_BYTES_MAX: usize = 16 * 1024 * 1024;

/// The maximum size of an encoded command, in bytes. A command that registers a facility with all
/// its services and codes is well below this limit, and a hold with the maximum number of items and
/// candidates takes a tenth of it.
pub const COMMAND_BYTES_MAX: usize = 1024 * 1024;

/// The maximum size of the results of one entry's commands. The largest result is a rejection that
/// lists commitments.
pub const RESPONSES_BYTES_MAX: usize = 32 * 1024 * 1024;

/// The maximum size in bytes of the encoded events that are decoded in one call, which is the
/// maximum size of one journal batch.
pub const EVENTS_BYTES_MAX: usize = 32 * 1024 * 1024;

/// The size at which a checkpoint chunk is closed, even in the middle of a region (a range of
/// record IDs that normally shares one chunk). Regions are sized to stay below it, because the
/// later chunks of a region move whenever a record changes its size.
pub const CHUNK_BYTES_TARGET: usize = 1536 * 1024;

/// The maximum size of a chunk when decoding. The largest single record takes a fifth of a
/// megabyte: a ward with the maximum number of commitments in its `awaiting_return` list.
pub const CHUNK_BYTES_MAX: usize = 4 * 1024 * 1024;

const _: () = {
    assert!(COMMAND_BYTES_MAX < ENTRY_BYTES_MAX);
    // Leave room for raft's metadata, which a log record holds in addition to the entry.
    assert!(2 * ENTRY_BYTES_MAX as u64 <= store::limits::RECORD_BYTES_MAX);
    assert!(EVENTS_BYTES_MAX as u64 <= store::limits::RECORD_BYTES_MAX);
    assert!(CHUNK_BYTES_MAX as u64 <= store::limits::CHUNK_BYTES_MAX);
    // A chunk may exceed the target by its last record.
    assert!(2 * CHUNK_BYTES_TARGET < CHUNK_BYTES_MAX);
    assert!(ledger::limits::COMMITMENTS_PER_WARD_MAX * 10 < CHUNK_BYTES_TARGET);
};
