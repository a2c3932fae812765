//! The faults (delay, throttling, blocking, resets) applied to each one-way link between two nodes.

use rand::rngs::StdRng;
use rand::{RngExt, SeedableRng};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use tokio::sync::watch;

/// The faults applied to one directed link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinkFaults {
    /// Maximum delay of a chunk. Each chunk gets its own random delay.
    pub delay_max: Duration,
    /// Rate limit in bytes per second, if any.
    pub bytes_per_second: Option<u32>,
    /// Whether the link is blocked. Data waits, as with TCP retransmission, and new connections are
    /// accepted but not forwarded.
    pub blocked: bool,
    /// The number of resets requested so far. Incrementing it makes the proxy reset the link's open
    /// connections in the middle of a message.
    pub resets: u32,
}

/// All directed links between a set of nodes.
#[derive(Clone)]
pub struct Links {
    nodes: usize,
    conditions: Arc<watch::Sender<Vec<LinkFaults>>>,
    rng: Arc<Mutex<StdRng>>,
}

/// The handle through which one connection reads the current faults of a one-way link.
#[derive(Clone)]
pub(super) struct Link {
    index: usize,
    conditions: watch::Receiver<Vec<LinkFaults>>,
    rng: Arc<Mutex<StdRng>>,
    resets_at_open: u32,
}

impl Links {
    /// Creates healthy links between `nodes` nodes.
    pub(super) fn new(nodes: usize, seed: u64) -> Self {
        let conditions = Arc::new(watch::Sender::new(vec![LinkFaults::default(); nodes * nodes]));
        Self { nodes, conditions, rng: Arc::new(Mutex::new(StdRng::seed_from_u64(seed))) }
    }

    /// Changes the faults of the link from node `from` to node `to`.
    pub fn change(&self, from: usize, to: usize, change: impl FnOnce(&mut LinkFaults)) {
        let index = from * self.nodes + to;
        self.conditions.send_modify(|conditions| change(&mut conditions[index]));
    }

    /// Clears all faults.
    pub fn heal(&self) {
        self.conditions.send_modify(|conditions| {
            for condition in conditions {
                *condition = LinkFaults { resets: condition.resets, ..LinkFaults::default() };
            }
        });
    }

    /// Waits until neither direction between two nodes is blocked, because a TCP handshake needs
    /// both.
    pub(super) async fn wait_until_unblocked(&self, from: usize, to: usize) {
        let up = from * self.nodes + to;
        let down = to * self.nodes + from;
        let mut conditions = self.conditions.subscribe();
        let open = conditions.wait_for(|all| !all[up].blocked && !all[down].blocked).await;
        open.expect("the sender outlives this borrow");
    }

    /// Returns the handle through which a new connection reads the faults of the link from node
    /// `from` to node `to`.
    pub(super) fn link(&self, from: usize, to: usize) -> Link {
        let index = from * self.nodes + to;
        let conditions = self.conditions.subscribe();
        let resets_at_open = conditions.borrow()[index].resets;
        Link { index, conditions, rng: Arc::clone(&self.rng), resets_at_open }
    }
}

impl Link {
    /// Returns the faults that currently apply to the link.
    pub fn current_faults(&self) -> LinkFaults {
        self.conditions.borrow()[self.index]
    }

    /// Returns a random delay for the next chunk.
    pub fn delay(&self) -> Duration {
        let max_delay = self.current_faults().delay_max;
        let mut rng = self.rng.lock().unwrap_or_else(PoisonError::into_inner);
        max_delay.mul_f64(rng.random_range(0.3..=1.0))
    }

    /// Returns whether the link was reset since the connection was opened.
    pub fn is_reset(&self) -> bool {
        self.current_faults().resets != self.resets_at_open
    }

    /// Waits until the link is unblocked or reset.
    pub async fn wait_until_unblocked(&mut self) {
        let index = self.index;
        let before = self.resets_at_open;
        let open = self
            .conditions
            .wait_for(|all| !all[index].blocked || all[index].resets != before)
            .await;
        drop(open);
    }

    /// Waits until the link is reset.
    pub async fn wait_for_reset(&mut self) {
        let index = self.index;
        let before = self.resets_at_open;
        drop(self.conditions.wait_for(|all| all[index].resets != before).await);
    }
}
