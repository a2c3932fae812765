//! A simulated operator who replaces a machine that lost its disk with a new one under a new ID.

use crate::cluster::mesh::Mesh;
use rand_chacha::ChaCha8Rng;
use replica::{Member, NodeId};
use std::sync::Arc;
use std::time::Duration;
use tokio::task::JoinHandle;

/// A simulated operator who asks random nodes to replace a lost member until the request succeeds.
pub struct Operator {
    rng: ChaCha8Rng,
    /// The pending replacement: the IDs of the lost node and the new one.
    pending: Option<(u64, u64)>,
    attempt: Option<JoinHandle<bool>>,
}

/// How long the operator waits for a response to one request to replace a node.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(6);

/// Returns the membership entry of a node.
pub fn member(id: u64) -> Member {
    Member { id: NodeId(id), address: format!("node-{id}") }
}

impl Operator {
    /// Creates an idle operator.
    pub const fn new(rng: ChaCha8Rng) -> Self {
        Self { rng, pending: None, attempt: None }
    }

    /// Returns whether a replacement is in progress.
    pub const fn is_busy(&self) -> bool {
        self.pending.is_some()
    }

    /// Schedules the replacement of a node.
    pub fn replace(&mut self, dead: u64, new: u64) {
        self.pending = Some((dead, new));
    }

    /// Checks whether the replacement has succeeded, and retries if not.
    pub async fn poll(&mut self, mesh: &Arc<Mesh>) {
        let Some((dead, new)) = self.pending else { return };
        if let Some(attempt) = self.attempt.take_if(|attempt| attempt.is_finished())
            && attempt.await.unwrap_or(false)
        {
            self.pending = None;
            return;
        }
        if self.attempt.is_none()
            && let Some((_, replica)) = mesh.random_node(&mut self.rng)
        {
            self.attempt = Some(tokio::spawn(async move {
                let replaced = replica.replace(NodeId(dead), member(new));
                tokio::time::timeout(ATTEMPT_TIMEOUT, replaced).await.is_ok_and(|done| done.is_ok())
            }));
        }
    }
}
