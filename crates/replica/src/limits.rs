//! The limits of consensus, each with its rationale. Reaching a limit gives a clear rejection,
//! never a crash.

use std::time::Duration;

/// The maximum number of commands per call. The largest bulk request in any benchmark has 8,189.
pub const CALL_COMMANDS_MAX: usize = 8_192;

/// The maximum encoded size of one call's commands, in bytes. It allows the maximum number of
/// commands at a generous 512 bytes each.
pub const CALL_BYTES_MAX: usize = 4 << 20;

/// The maximum number of commands per group (the calls that are batched into one log entry), unless
/// a single call is larger. Applying a group takes about a microsecond per command and does not
/// yield, so this limit keeps other tasks from waiting more than a few milliseconds.
pub const GROUP_COMMANDS_MAX: usize = 8_192;

/// The maximum encoded size of a group (the calls that are batched into one log entry), unless a
/// single call is larger.
pub const GROUP_BYTES_MAX: usize = 2 << 20;

/// The number of consecutive groups that urgent commands may fill while others wait. Without it,
/// one hospital's flood of bed reports would stop every ordinary booking.
pub const URGENT_GROUPS_IN_A_ROW_MAX: u32 = 3;

/// The maximum number of groups of commands (log entries) that the leader has in flight. While the
/// first is replicated, the second is synced locally. A third keeps the pipeline full when
/// responses are late.
pub const GROUPS_IN_FLIGHT_MAX: usize = 3;

/// The minimum number of commands in a group (one log entry) that is sent while other groups are in
/// flight. The leader keeps only one append in flight per follower, so a smaller group would just
/// wait behind that append and cost an extra sync.
pub const PIPELINED_GROUP_COMMANDS_MIN: usize = 512;

/// How long after proposing a group (log entry) the leader may delay the next one, so that more
/// commands join it.
pub const PACER_INTERVAL: Duration = Duration::from_millis(15);

/// The number of queued commands at which a group no longer waits for more. By then, the fixed cost
/// of a log entry is small beside the cost of its calls.
pub const PACER_COMMANDS_ENOUGH: usize = 8;

/// The maximum number of times that the proposer yields to other ready tasks, to gather more
/// commands, before it sends a group while none is in flight. It stops as soon as a yield brings no
/// new commands.
pub const BATCHING_YIELDS_MAX: usize = 16;

/// The maximum number of groups of commands that a follower has forwarded to the leader and is
/// awaiting responses for. The leader batches the forwarded commands into its own log entries.
pub const FORWARDS_IN_FLIGHT_MAX: usize = 8;

/// The maximum number of commands queued on a node: two seconds at full load. Further callers are
/// asked to retry later.
pub const QUEUE_COMMANDS_MAX: usize = 262_144;

/// The maximum number of bytes queued on a node.
pub const QUEUE_BYTES_MAX: usize = 64 << 20;

/// Sets the extra queue space that is reserved for urgent commands: each queue limit divided by
/// this number. A queue that is full of bookings thus still accepts an emergency. The extra space
/// is enough for the largest allowed call.
pub const URGENT_RESERVE_DIVISOR: usize = 4;

/// The maximum size of the entries in one append to a follower.
pub const APPEND_BYTES_MAX: u64 = 4 << 20;

/// The minimum rate at which a follower is expected to accept entries, in bytes per second. It sets
/// the timeout of an append. The value is chosen, not measured.
pub const APPEND_BYTES_PER_SECOND_MIN: u64 = 2 << 20;

/// The maximum number of entries in one append to a follower.
pub const APPEND_ENTRIES_MAX: u64 = 64;

/// The size from which a checkpoint is decoded on several threads. A smaller one loads in about a
/// second anyway, and simulated nodes must stay on one thread.
pub const PARALLEL_LOAD_BYTES_MIN: u64 = 64 << 20;

/// The maximum number of threads that decode a checkpoint. One thread inserts all their records, so
/// more would only wait for it.
pub const DECODER_THREADS_MAX: usize = 8;

/// How long a follower waits for readers to release its old ledger before it loads the leader's.
/// Cancelled calls release it at once. An integrity check may take hours, and is not awaited.
pub const LEDGER_RELEASE_TIMEOUT: Duration = Duration::from_secs(5);

/// The maximum number of chunks that one thread decodes ahead. Each takes up to a few megabytes.
pub const READ_AHEAD_CHUNKS_MAX: usize = 4;

/// The maximum size of a peer request or response: the largest entry, chunk or journal page, plus
/// framing.
pub const PEER_BODY_BYTES_MAX: usize = 24 << 20;

/// The size of a journal page sent to a joining node, unless one batch is larger.
pub const JOURNAL_PAGE_BYTES: usize = 1 << 20;

/// The size above which an entry's events are split into several journal batches. A batch must fit
/// in one record, and in one message to a joining node.
pub const JOURNAL_BATCH_BYTES: usize = 16 << 20;

/// The capacity of the journal writer's queue, in batches. When the queue is full, the state
/// machine stops applying log entries until the disk catches up.
pub const JOURNAL_QUEUE_MAX: usize = 4_096;

/// The capacity of the queue of watchers that are catching up from the journal. Further watchers
/// wait to enter it.
pub const CATCH_UP_QUEUE_MAX: usize = 64;

/// The maximum number of journal entries read for one watcher that is catching up, before the next
/// watcher is served.
pub const CATCH_UP_ENTRIES_MAX: usize = 256;

/// The maximum bytes of events read for one watcher that is catching up, before the next watcher is
/// served.
pub const CATCH_UP_BYTES_MAX: usize = 1 << 20;

/// The capacity of the log writer's queue. openraft has few requests open at a time.
pub const LOG_QUEUE_MAX: usize = 4_096;

/// The number of revisions between two ledger digests (state hashes) that nodes compare to detect
/// divergence.
pub const DIGEST_INTERVAL: u64 = 256;

/// The number of recent ledger digests (state hashes) that a node retains. They cover several
/// seconds at full load, so that a slightly lagging node can still compare its state with its
/// peers'.
pub const DIGESTS_MAX: usize = 1_024;

/// The number of newest digests sent in one gossip message.
pub const DIGESTS_PER_GOSSIP_MAX: usize = 64;

/// How far the leader's clock may be from the cluster's time and still timestamp log entries.
pub const CLOCK_AHEAD_MAX: Duration = Duration::from_secs(1);

/// The largest step of the wall clocks, in either direction, that a running cluster follows. It
/// exceeds routine corrections, and is well within the skew that request IDs tolerate.
pub const CLOCK_STEP_MAX: Duration = Duration::from_secs(60);

/// The wall clocks may drift from the monotonic clock by the elapsed time divided by this number.
/// One percent is far more than a working oscillator drifts.
pub const CLOCK_SLEW_DIVISOR: u32 = 100;

/// How long after its last entry a restarted cluster resumes without an operator. It covers a
/// weekend with two holidays.
pub const DOWNTIME_MAX: Duration = Duration::from_secs(5 * 86_400);

/// The interval at which an idle leader logs the time, so that idleness never counts as downtime.
pub const IDLE_TICK_INTERVAL: Duration = Duration::from_secs(3_600);

/// How far the time that an operator confirms may be from the clocks. It allows for reading a watch
/// and typing, but not for a wrong time zone.
pub const CONFIRMED_TIME_ERROR_MAX: Duration = Duration::from_secs(15 * 60);

/// The maximum difference between a node's clock and the median of the nodes' clocks. A node with a
/// larger skew refuses to lead.
pub const CLOCK_SKEW_MAX: Duration = Duration::from_millis(500);

/// For this long after a peer's clock is sampled, newer samples that imply an earlier time are
/// ignored, because they may merely have been delayed in transit. After that they are accepted,
/// because the peer's clock may really have been set back.
pub const CLOCK_SAMPLE_WINDOW: Duration = Duration::from_secs(2);

/// The age after which a peer's clock sample is ignored.
pub const CLOCK_SAMPLE_AGE_MAX: Duration = Duration::from_secs(10);

/// The minimum interval between two ticks (commands that only fire due timers), so that a tick in
/// flight is not followed by another for the same deadline.
pub const TICK_INTERVAL_MIN: Duration = Duration::from_millis(20);

/// The delay before a group of commands is resent to a leader that did not accept it.
pub const RETRY_DELAY: Duration = Duration::from_millis(20);

/// The retry delay suggested to callers when there is no quorum: the duration of an election.
pub const NO_QUORUM_RETRY_DELAY: Duration = Duration::from_secs(1);

/// The retry delay suggested to callers when the queue is full: the time to drain it.
pub const OVERLOAD_RETRY_DELAY: Duration = Duration::from_millis(500);

/// The free disk space, in bytes, below which no more commands are accepted. It leaves room for the
/// active log segment, a checkpoint's pack file and the journal, and for rewriting the last
/// segments of the log and the journal at startup.
pub const FREE_BYTES_MIN: u64 = 128 << 20;

/// How long gossip calls to a peer must fail before it counts as unreachable, so that one slow
/// response does not cause a warning.
pub const PEER_UNREACHABLE_AFTER: Duration = Duration::from_secs(2);

/// How long a node assumes that the leader still has a quorum after the leader last confirmed it.
/// Used only if the node is not itself in contact with a majority of the voters. It equals twenty
/// heartbeats at the default settings.
pub const QUORUM_CONFIRMATION_AGE_MAX: Duration = Duration::from_secs(2);

/// How long a preferred node must have been ready before it is handed the leadership. A handover
/// pauses bookings for one lease, so a site that has just returned must first prove stable.
pub const PREFERRED_LEADER_DELAY: Duration = Duration::from_secs(30);

/// The longest that repeated handovers make that delay: six doublings.
pub const PREFERRED_LEADER_DELAY_MAX: Duration = Duration::from_secs(32 * 60);

/// The interval between checks of the free disk space.
pub const DISK_CHECK_INTERVAL: Duration = Duration::from_millis(500);

/// The interval at which the history indexer, once caught up, checks whether the journal's oldest
/// segment has expired. A segment holds days of events, so checking hourly would be enough, but
/// checking every minute costs almost nothing.
pub const PRUNE_CHECK_INTERVAL: Duration = Duration::from_secs(60);

/// The least time between two batches of the journal writer. No booking waits for the journal, so
/// its thread need not wake up for each log entry.
pub const JOURNAL_WRITE_INTERVAL: Duration = Duration::from_millis(10);

/// The interval between journal syncs. It affects only how soon readers of the journal see new
/// batches, not durability, because a restart rewrites the journal from the checkpoint and the log.
pub const JOURNAL_SYNC_INTERVAL: Duration = Duration::from_millis(500);

/// The maximum number of cluster members, voters and learners together.
pub const MEMBERS_MAX: usize = 32;

/// The maximum length of a member's address, in bytes.
pub const ADDRESS_BYTES_MAX: usize = 256;

/// The maximum number of entries by which a learner may lag and still be promoted to voter.
pub const LEARNER_LAG_MAX: u64 = 64;

/// The maximum number of watchers per node.
pub const WATCHERS_MAX: usize = 4_096;

/// The date 2026-01-01, in Unix seconds. A restored cluster starts its revisions and IDs at about
/// the number of microseconds since this date. Changing the date would let two restores issue the
/// same numbers.
pub const RESTORE_ID_EPOCH_SECONDS: u64 = 1_767_225_600;

/// A restore derives the cluster's first revision and IDs from the clock, after adding this many
/// seconds times the incarnation number (which increases with every restore). A later restore
/// therefore starts above an earlier one even if its clock is behind by this much.
pub const RESTORED_CLOCK_MARGIN_SECONDS: u64 = 600;

/// How long a failed background task is listed in the status after its last failure.
pub const TASK_FAILURE_RETENTION: Duration = Duration::from_secs(15 * 60);

/// The maximum number of task failures accepted from one peer's report. It exceeds the number of
/// background tasks that a node has.
pub const TASK_FAILURES_MAX: usize = 32;

const _: () = {
    assert!(JOURNAL_BATCH_BYTES < PEER_BODY_BYTES_MAX);
    assert!(JOURNAL_BATCH_BYTES as u64 * 2 <= store::limits::RECORD_BYTES_MAX);
    assert!(CALL_COMMANDS_MAX <= ledger::limits::COMMANDS_PER_ENTRY_MAX);
    assert!(GROUP_COMMANDS_MAX + CALL_COMMANDS_MAX <= ledger::limits::COMMANDS_PER_ENTRY_MAX);
    assert!(GROUP_COMMANDS_MAX <= QUEUE_COMMANDS_MAX);
    assert!(CALL_BYTES_MAX <= QUEUE_BYTES_MAX / URGENT_RESERVE_DIVISOR);
    // A single large call is sent as one entry, with several layers of framing.
    assert!(CALL_BYTES_MAX + GROUP_BYTES_MAX + (1 << 20) <= PEER_BODY_BYTES_MAX);
    assert!(JOURNAL_PAGE_BYTES < PEER_BODY_BYTES_MAX);
    assert!(APPEND_BYTES_MAX as usize + CALL_BYTES_MAX < PEER_BODY_BYTES_MAX);
    assert!(DIGESTS_PER_GOSSIP_MAX <= DIGESTS_MAX);
};

/// The pause between two steps of the check of a node's own checkpoint.
pub const SCRUB_STEP_INTERVAL: Duration = Duration::from_secs(1);

/// The bytes that one such step reads. At this rate, 7.5 GB take half an hour.
pub const SCRUB_STEP_BYTES: u64 = 4 << 20;

/// The pause before each complete check.
pub const SCRUB_PAUSE: Duration = Duration::from_secs(600);
