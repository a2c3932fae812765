//! Reads this node's checkpoint in the background, and replaces it from memory if it is damaged.
//! Otherwise the damage would show only at the next start, when the node can no longer repair it.

use crate::limits::{SCRUB_PAUSE, SCRUB_STEP_INTERVAL};
use crate::raft::checkpoint_worker::Request;
use crate::raft::config::Raft;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailures;
use std::time::Duration;
use store::checkpoint::CheckpointReader;
use tokio::sync::{mpsc, oneshot};

/// The name of the task in logs and status.
pub const TASK_NAME: &str = "checkpoint-check";

pub(crate) struct Scrubber {
    pub raft: Raft,
    pub checkpoints: CheckpointReader,
    pub worker: mpsc::Sender<Request>,
    pub failures: TaskFailures,
    /// The minimum time between two attempts at a replacement.
    pub retry_interval: Duration,
}

impl Scrubber {
    /// Runs until raft or the checkpoint worker stops.
    pub async fn run(self) {
        let mut due = Instant::now() + SCRUB_PAUSE;
        let mut position = 0;
        loop {
            tokio::time::sleep(SCRUB_STEP_INTERVAL).await;

            // Any read can find damage, such as one for a backup, a peer or an operator.
            if let Some(damage) = self.checkpoints.damage() {
                // The failure stays visible after the repair, because the disk may be failing.
                self.failures.record(TASK_NAME, "", &format!("{damage}; writing a new checkpoint"));
                if self.raft.trigger().snapshot().await.is_err() {
                    return;
                }
                tokio::time::sleep(self.retry_interval).await;
            } else if Instant::now() >= due {
                let (reply, response) = oneshot::channel();
                if self.worker.send(Request::Scrub(position, reply)).await.is_err() {
                    return;
                }
                // The store has recorded any error as damage.
                (position, due) = match response.await {
                    Ok(Ok(Some(next))) => (next, due),
                    _ => (0, Instant::now() + SCRUB_PAUSE),
                };
            }
        }
    }
}
