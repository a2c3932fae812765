//! Injects faults into the links between nodes: delay, throttling, one-way and two-way partitions,
//! and connection resets.

use crate::support::proxy::Links;
use crate::support::scenario::random_node_pair;
use crate::support::{Cluster, Scenario};
use rand::RngExt;
use rand::rngs::StdRng;
use std::time::Duration;

/// Default duration of fault injection, in seconds. Set `CUPO_SECONDS` for more.
const DEFAULT_FAULT_SECONDS: u64 = 8;

/// A link fault.
#[derive(Clone, Copy, Debug)]
enum Fault {
    /// Delays each chunk in one direction by up to this many milliseconds.
    Slow { from: usize, to: usize, milliseconds: u64 },
    /// Limits one direction to this many bytes per second.
    Throttled { from: usize, to: usize, rate: u32 },
    /// Blocks one direction. Connections stay open.
    OneWay { from: usize, to: usize },
    /// Blocks both directions between two nodes. Connections stay open, and new ones are accepted.
    Partition { first: usize, other: usize },
    /// The node can send but receives nothing.
    InboundBlocked { node: usize },
    /// The node can receive but sends nothing.
    OutboundBlocked { node: usize },
    /// The node can neither send nor receive.
    Isolated { node: usize },
    /// Resets the connections of one direction in the middle of a message.
    Reset { from: usize, to: usize },
}

/// Number of fault kinds.
const FAULT_KIND_COUNT: u8 = 8;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn acknowledged_writes_survive_link_faults_exactly_once() {
    let scenario = Scenario::generate(DEFAULT_FAULT_SECONDS, "cargo test -p tests links");
    let (mut cluster, proxy) = Cluster::behind_proxy(scenario.seed).await;
    let links = &proxy.links;
    let inject = async |kind, rng: &mut StdRng| {
        let fault = Fault::generate(kind, rng);
        fault.inject(links);
        tokio::time::sleep(Duration::from_millis(rng.random_range(200..1_200))).await;
        // Sometimes skip healing, so that faults overlap.
        if rng.random_bool(0.7) {
            links.heal();
            tokio::time::sleep(Duration::from_millis(rng.random_range(0..500))).await;
        }
        fault
    };
    scenario.run_with_faults(&mut cluster, FAULT_KIND_COUNT, inject, || links.heal()).await;
}

impl Fault {
    fn generate(kind: u8, rng: &mut StdRng) -> Self {
        let (from, to) = random_node_pair(rng);
        let node = from;
        match kind {
            0 => Self::Slow { from, to, milliseconds: rng.random_range(5..400) },
            1 => Self::Throttled { from, to, rate: rng.random_range(2_000..200_000) },
            2 => Self::OneWay { from, to },
            3 => Self::Partition { first: from, other: to },
            4 => Self::InboundBlocked { node },
            5 => Self::OutboundBlocked { node },
            6 => Self::Isolated { node },
            _ => Self::Reset { from, to },
        }
    }

    fn inject(self, links: &Links) {
        let block = |from, to| links.change(from, to, |link| link.blocked = true);
        let others = |node: usize| [(node + 1) % 3, (node + 2) % 3];
        match self {
            Self::Slow { from, to, milliseconds } => {
                let delay = Duration::from_millis(milliseconds);
                links.change(from, to, |link| link.delay_max = delay);
            }
            Self::Throttled { from, to, rate } => {
                links.change(from, to, |link| link.bytes_per_second = Some(rate));
            }
            Self::OneWay { from, to } => block(from, to),
            Self::Partition { first, other } => {
                block(first, other);
                block(other, first);
            }
            Self::InboundBlocked { node } => {
                others(node).into_iter().for_each(|other| block(other, node))
            }
            Self::OutboundBlocked { node } => {
                others(node).into_iter().for_each(|other| block(node, other))
            }
            Self::Isolated { node } => {
                Self::InboundBlocked { node }.inject(links);
                Self::OutboundBlocked { node }.inject(links);
            }
            Self::Reset { from, to } => links.change(from, to, |link| link.resets += 1),
        }
    }
}
