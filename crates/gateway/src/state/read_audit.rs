//! Asynchronous audit logging of reads, so that reads do not need a quorum.

use crate::limits::{PENDING_READS_MAX, READ_AUDIT_BATCH, READ_DEDUP_INTERVAL, RECENT_READS_MAX};
use futures::FutureExt;
use ledger::Command;
use replica::{Instant, Replica, TaskFailures};
use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasher, Hash};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use workers::report_proposal;

/// The name of this worker in logs and status.
pub(crate) const TASK_NAME: &str = "read-journal";

/// One node's audit state: its recent reads, and the audit records that wait to be committed.
#[derive(Clone, Default)]
pub(crate) struct ReadAudit(Arc<Mutex<AuditState>>);

#[derive(Default)]
struct AuditState {
    /// The hashes of the (reader, resource) pairs of recent reads, used to detect repeated reads.
    /// The hasher's key is random.
    recent: HashSet<u64>,
    /// The hashes in `recent` with the times at which they were added, oldest first.
    recent_by_age: VecDeque<(Instant, u64)>,
    pending: VecDeque<Command>,
    /// The number of records dropped because the queue was full.
    dropped: usize,
}

impl ReadAudit {
    fn state(&self) -> MutexGuard<'_, AuditState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Remembers this read, and returns whether it is new: true unless the same read was seen
    /// within `READ_DEDUP_INTERVAL`.
    pub fn insert_if_new(&self, read: impl Hash, now: Instant) -> bool {
        let mut state = self.state_after_eviction(now);
        let read = state.recent.hasher().hash_one(read);
        let is_new = state.recent.insert(read);
        state.recent_by_age.extend(is_new.then_some((now, read)));
        is_new
    }

    /// Returns whether the same read was seen within `READ_DEDUP_INTERVAL`, without remembering it.
    pub fn is_recent(&self, read: impl Hash, now: Instant) -> bool {
        let state = self.state_after_eviction(now);
        state.recent.contains(&state.recent.hasher().hash_one(read))
    }

    /// Locks and returns the state, after evicting recent reads that have expired or exceed
    /// `RECENT_READS_MAX`.
    fn state_after_eviction(&self, now: Instant) -> MutexGuard<'_, AuditState> {
        let mut state = self.state();
        let AuditState { recent, recent_by_age, .. } = &mut *state;
        while let Some(&(time, oldest)) = recent_by_age.front()
            && (time + READ_DEDUP_INTERVAL <= now || recent_by_age.len() >= RECENT_READS_MAX)
        {
            recent_by_age.pop_front();
            recent.remove(&oldest);
        }
        state
    }

    /// Queues read records until there is a quorum.
    pub fn enqueue(&self, records: Vec<Command>) {
        let mut state = self.state();
        let capacity = PENDING_READS_MAX - state.pending.len();
        state.dropped += records.len().saturating_sub(capacity);
        state.pending.extend(records.into_iter().take(capacity));
    }

    /// Proposes audit records of reads, and returns whether they are known to have committed. If
    /// not, it queues them again, because journalling a read twice is better than losing it.
    pub async fn record(
        &self,
        replica: &Replica,
        records: Vec<Command>,
        deadline: Instant,
    ) -> bool {
        let Err(error) = replica.propose(records.clone(), deadline).await else { return true };
        report_proposal(replica, TASK_NAME, &error);
        self.enqueue(records);
        false
    }

    /// Runs [`ReadAudit::record`] in a task of its own.
    pub fn record_in_background(
        &self,
        replica: &Replica,
        records: Vec<Command>,
        deadline: Instant,
    ) {
        let reads = self.clone();
        let replica = replica.clone();
        tokio::spawn(
            async move {
                replica
                    .failures()
                    .catch_panic_async(TASK_NAME, reads.record(&replica, records, deadline))
                    .await
            }
            .boxed(),
        );
    }

    /// Takes the next batch of queued reads, and reports any that overflowed the queue.
    pub fn take_batch(&self, failures: &TaskFailures) -> Option<Vec<Command>> {
        let mut state = self.state();
        if let dropped @ 1.. = std::mem::take(&mut state.dropped) {
            failures.record(
                TASK_NAME,
                "",
                &format!("queue overflow: {dropped} reads are not journalled"),
            );
        }
        let count = state.pending.len().min(READ_AUDIT_BATCH);
        (count > 0).then(|| state.pending.drain(..count).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Operation;

    #[test]
    fn reads_are_deduplicated_and_the_queue_is_bounded() {
        let reads = ReadAudit::default();
        let now = Instant::now();
        let records = [(1, 0), (1, 1), (2, 1), (1, 2), (2, 2)];
        let new = records.map(|(read, halves)| {
            reads.insert_if_new(read, now + READ_DEDUP_INTERVAL / 2 * halves)
        });
        assert_eq!(new, [true, false, true, true, false]);
        reads.enqueue(vec![Command::without_request_id(Operation::Tick); PENDING_READS_MAX + 3]);
        assert_eq!(reads.state().dropped, 3);
        let failures =
            TaskFailures::new(replica::NodeId(1), Arc::new(replica::SystemClock::default()));
        let drained = std::iter::from_fn(|| reads.take_batch(&failures));
        assert_eq!(drained.flatten().count(), PENDING_READS_MAX);
        assert_eq!(failures.total(), 1, "the overflow shows in status");
    }
}
