//! A simulated watcher that follows events across nodes and must see each exactly once.

use super::desk::ClientContext;
use crate::cluster::mutant::Mutant;
use ledger::Event;
use ledger::model::Revision;
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::EventBatch;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// The events that a watcher has seen, and the revision up to which they are complete.
#[derive(Clone, Default)]
pub struct WatchLog(Arc<Mutex<(Vec<Event>, u64)>>);

impl WatchLog {
    /// Returns the events seen so far, and the revision up to which they are complete.
    pub fn read(&self) -> (Vec<Event>, u64) {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn complete_through(&self) -> u64 {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).1
    }

    fn write(&self, events: &[Event], through: u64) {
        let mut log = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        log.0.extend_from_slice(events);
        log.1 = through;
    }
}

/// One time in eight, returns a revision in the middle of `batch`. The watcher then disconnects
/// after that revision and resumes from it.
fn disconnect_revision(batch: &EventBatch, rng: &mut ChaCha8Rng) -> Option<Revision> {
    let revisions = batch.events.iter().map(|event| event.revision);
    let earlier: Vec<_> = revisions.filter(|revision| *revision < batch.last_revision).collect();
    let revision = *earlier.choose(rng)?;
    rng.random_ratio(1, 8).then_some(revision)
}

/// Watches indefinitely. A broken watch resumes where it stopped, at a random node.
pub async fn watch(context: ClientContext, mut rng: ChaCha8Rng, log: WatchLog) {
    loop {
        tokio::time::sleep(Duration::from_millis(50)).await;
        let Some((_, replica)) = context.mesh.random_node(&mut rng) else {
            continue;
        };
        let through = log.complete_through();
        let after = match context.mutant {
            Some(Mutant::WatchersSkip) if through > 0 => through + 1,
            Some(Mutant::WatchersRepeat) => through.saturating_sub(1),
            _ => through,
        };
        let Ok(mut watch) = replica.watch(Revision(after)) else {
            continue;
        };
        loop {
            // A stopped node sends nothing, so the watcher needs its own timeout.
            let next = tokio::time::timeout(Duration::from_secs(2), watch.next()).await;
            match next {
                Ok(Ok(batch)) => {
                    if let Some(cut_point) = disconnect_revision(&batch, &mut rng) {
                        let upto = batch.events.partition_point(|e| e.revision <= cut_point);
                        log.write(&batch.events[..upto], cut_point.0);
                        break;
                    }
                    log.write(&batch.events, batch.last_revision.0);
                }
                // The watcher is too slow or ahead of this node, or the node is stopping or not
                // responding. Resume the watch at a random node.
                _ => break,
            }
        }
    }
}
