//! Asynchronous audit logging of reads, so that reads do not need a quorum.

use crate::limits::{READ_INTERVAL, READS_PER_STEP, READS_REMEMBERED_MAX, READS_WAITING_MAX};
use ledger::Command;
use replica::{Instant, Replica, TaskFailures};
use std::collections::{HashSet, VecDeque};
use std::hash::{BuildHasher, Hash};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use workers::report_proposal;

/// The name of this worker in logs and status.
pub(crate) const TASK: &str = "read-journal";

/// One node's recent and pending read records.
#[derive(Clone, Default)]
pub(crate) struct Reads(Arc<Mutex<Kept>>);

#[derive(Default)]
struct Kept {
    /// Randomly keyed hashes of recent (reader, resource) pairs.
    recent: HashSet<u64>,
    /// The same hashes with their times, oldest first.
    order: VecDeque<(Instant, u64)>,
    waiting: VecDeque<Command>,
    /// The number of records dropped because the queue was full.
    lost: usize,
}

impl Reads {
    fn kept(&self) -> MutexGuard<'_, Kept> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns whether no recent event already covers this read.
    pub fn is_new(&self, look: impl Hash, now: Instant) -> bool {
        let Kept { recent, order, .. } = &mut *self.kept();
        while let Some(&(at, oldest)) = order.front()
            && (at + READ_INTERVAL <= now || order.len() >= READS_REMEMBERED_MAX)
        {
            order.pop_front();
            recent.remove(&oldest);
        }
        let look = recent.hasher().hash_one(look);
        let is_new = recent.insert(look);
        order.extend(is_new.then_some((now, look)));
        is_new
    }

    /// Queues read records until there is a quorum.
    pub fn keep(&self, looks: Vec<Command>) {
        let mut kept = self.kept();
        let room = READS_WAITING_MAX - kept.waiting.len();
        kept.lost += looks.len().saturating_sub(room);
        kept.waiting.extend(looks.into_iter().take(room));
    }

    /// Proposes read records, and queues them again unless they certainly committed. A duplicate is
    /// better than a loss.
    pub async fn record(&self, replica: &Replica, looks: Vec<Command>, until: Instant) -> bool {
        let Err(error) = replica.propose(looks.clone(), until).await else { return true };
        report_proposal(replica, TASK, &error);
        self.keep(looks);
        false
    }

    /// Runs [`Reads::record`] in a task of its own.
    pub fn record_in_background(&self, replica: &Replica, looks: Vec<Command>, until: Instant) {
        let (reads, replica) = (self.clone(), replica.clone());
        tokio::spawn(async move {
            replica.failures().catch_future(TASK, reads.record(&replica, looks, until)).await
        });
    }

    /// Takes the next batch of queued reads, and reports any that overflowed the queue.
    pub fn oldest(&self, failures: &TaskFailures) -> Option<Vec<Command>> {
        let mut kept = self.kept();
        if let lost @ 1.. = std::mem::take(&mut kept.lost) {
            failures.record(TASK, "", &format!("queue overflow: {lost} reads are not journalled"));
        }
        let count = kept.waiting.len().min(READS_PER_STEP);
        (count > 0).then(|| kept.waiting.drain(..count).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::Act;

    #[test]
    fn reads_are_deduplicated_and_the_queue_is_bounded() {
        let (reads, now) = (Reads::default(), Instant::now());
        let looks = [(1, 0), (1, 1), (2, 1), (1, 2), (2, 2)];
        let new = looks.map(|(look, halves)| reads.is_new(look, now + READ_INTERVAL / 2 * halves));
        assert_eq!(new, [true, false, true, true, false]);
        reads.keep(vec![Command::natural(Act::Tick); READS_WAITING_MAX + 3]);
        assert_eq!(reads.kept().lost, 3);
        let failures =
            TaskFailures::new(replica::NodeId(1), Arc::new(replica::SystemClock::default()));
        let drained = std::iter::from_fn(|| reads.oldest(&failures));
        assert_eq!(drained.flatten().count(), READS_WAITING_MAX);
        assert_eq!(failures.total(), 1, "the overflow shows in status");
    }
}
