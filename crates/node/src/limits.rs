//! A node's limits on peer streams and file descriptors.

use std::time::Duration;

/// The maximum size of a peer message in bytes: the largest body plus its header.
pub const PEER_MESSAGE_BYTES_MAX: usize = replica::limits::PEER_BODY_BYTES_MAX + 4_096;

/// The flow-control window to a peer, in bytes. It holds several command batches, so that the
/// connection is never the bottleneck.
pub const PEER_WINDOW_BYTES: u32 = 8 << 20;

/// The maximum bytes of log entries that may be queued on a peer connection ahead of a heartbeat:
/// as much as a slow link can send in one heartbeat interval.
pub const BYTES_AHEAD_OF_HEARTBEAT_MAX: usize = 256 << 10;

/// How often a node hashes the files that it reloads by itself, to compare them with its peers'.
pub const WATCHED_FILES_INTERVAL: Duration = Duration::from_secs(10);

/// The maximum number of peers with cached connections; more than a cluster has members.
pub const PEERS_MAX: usize = 64;

/// The maximum number of consensus calls in flight to one peer. The limit can be this high because
/// most of these calls are small gossip and read-index calls, not log appends. No other kind of
/// peer call has a higher limit.
pub const PEER_CONSENSUS_CALLS_MAX: usize = 64;

/// The maximum forwarded batches in flight to one peer. The replica's own limit is lower.
pub const PEER_FORWARDING_CALLS_MAX: usize = 32;

/// The maximum checkpoint chunks and journal pages in flight to one peer: enough to saturate a
/// disk, with little memory.
pub const PEER_BULK_CALLS_MAX: usize = 4;

/// The maximum number of gRPC streams per peer connection. Only one is active; the rest of the
/// limit allows for streams that are still closing.
pub const PEER_STREAMS_MAX: u32 = 8;

const _: () = {
    assert!(PEER_FORWARDING_CALLS_MAX <= PEER_CONSENSUS_CALLS_MAX);
    assert!(PEER_BULK_CALLS_MAX <= PEER_CONSENSUS_CALLS_MAX);
    assert!(replica::limits::FORWARDS_IN_FLIGHT_MAX <= PEER_FORWARDING_CALLS_MAX);
    assert!(replica::limits::MEMBERS_MAX <= PEERS_MAX);
    assert!(configuration::limits::MEMBERS_MAX <= replica::limits::MEMBERS_MAX);
};

/// The maximum number of peer connections: for each member, three in each direction (consensus,
/// forwarding and bulk transfers), plus room for connections that are being replaced.
pub const PEER_CONNECTIONS_MAX: usize = 256;

/// Descriptors reserved for peer connections, log and journal segments, one checkpoint being
/// written and one being read, and the index.
pub const DESCRIPTORS_RESERVED: usize = 512;

/// The maximum client connections, regardless of the descriptor limit. An idle one takes 34 KiB
/// (measured by `tests/faults/idle.rs`), so the total is about a gigabyte.
pub const CONNECTIONS_MAX: usize = 32_768;

const _: () = {
    assert!(3 * 2 * replica::limits::MEMBERS_MAX <= PEER_CONNECTIONS_MAX);
    assert!(PEER_CONNECTIONS_MAX < DESCRIPTORS_RESERVED);
};

/// How often a node looks for cluster events to log. An election takes longer than this.
pub const CLUSTER_EVENT_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// How long a node must lack a working leader before it logs that the quorum is lost. A normal
/// failover takes less than a second.
pub const QUORUM_LOST_AFTER: Duration = Duration::from_secs(2);

/// How many lines one log statement may write in each `LOG_RATE_WINDOW`: enough to follow a few
/// failovers in a row.
pub const LOG_BURST_LINES: u64 = 10;

/// The period after which the number of suppressed log lines is reported.
pub const LOG_RATE_WINDOW: Duration = Duration::from_secs(60);

/// How often the logging timers are checked. A temporary log level can therefore last this much
/// longer than requested.
pub const LOG_TIMER_INTERVAL: Duration = Duration::from_millis(500);

/// The size of each of the two buffers of recent log lines: about 6,000 lines. Both fit in one gRPC
/// message of 4 MiB, together with the rest of a support bundle.
pub const RECENT_LOG_BYTES_MAX: usize = 1 << 20;

/// The length at which a buffered log line is cut, so that one line cannot evict the others.
pub const RECENT_LOG_LINE_BYTES_MAX: usize = 4_096;

/// The maximum files of one folder that a support bundle lists. A limit is needed because the
/// journal's folder can hold any number of files.
pub const BUNDLE_FOLDER_FILES_LISTED_MAX: usize = 100;

/// The maximum files that a support bundle lists in all: about 100 KB of text.
pub const BUNDLE_FILES_LISTED_MAX: usize = 2_000;

/// How often a starting server checks for a leader.
pub const READY_POLL_INTERVAL: Duration = Duration::from_millis(50);

/// How long a node waits for a peer to report its settings. A silent peer counts as down.
pub const SETTINGS_STATUS_TIMEOUT: Duration = Duration::from_secs(2);

/// How often a key rotation checks whether all members use the new key. It is shorter than the
/// gossip interval.
pub const KEY_SWITCH_POLL_INTERVAL: Duration = Duration::from_millis(200);

/// During a rolling restart, a member counts as ready only if it was in sync with the leader within
/// this time, or within its election timeouts if those are longer.
pub const READY_STALENESS_MAX: Duration = Duration::from_secs(2);

/// How many fingerprints of past cluster-wide settings a node remembers. The node rejects a
/// cluster.toml that is more than this many changes out of date.
pub const PAST_FINGERPRINTS_MAX: usize = 64;

/// The maximum size, in bytes, of the file in which a node stores its accepted cluster-wide
/// settings and their past fingerprints.
pub const SETTINGS_RECORD_BYTES_MAX: u64 = 16 << 10;

/// The maximum measured travel times that a node loads, at 16 to 32 bytes each. The national table
/// of road times has at most 1.5 million by default.
pub const TRAVEL_TIMES_MAX: usize = 4_000_000;

/// The longest plausible travel time: three full days.
pub const TRAVEL_SECONDS_MAX: u32 = 3 * 86_400;

/// The shortest secret for video tokens. Every patient gets a token against which to test guesses,
/// so it has the size of the hash.
pub const JITSI_SECRET_BYTES_MIN: usize = 32;
