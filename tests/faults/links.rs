//! Injects faults into the links between nodes: delay, throttling, one-way and two-way partitions,
//! and connection resets.

use crate::support::proxy::Links;
use crate::support::story::two_of_three;
use crate::support::{Cluster, Story};
use rand::Rng;
use rand::rngs::StdRng;
use std::time::Duration;

/// Default duration of fault injection, in seconds. Set `CUPO_SECONDS` for more.
const SECONDS: u64 = 8;

/// A link fault.
#[derive(Clone, Copy, Debug)]
enum Fault {
    /// Delays each chunk in one direction by up to this many milliseconds.
    Slow { from: usize, to: usize, milliseconds: u64 },
    /// Limits one direction to this many bytes per second.
    Narrow { from: usize, to: usize, rate: u32 },
    /// Blocks one direction. Connections stay open.
    OneWay { from: usize, to: usize },
    /// Blocks both directions between two nodes. Connections stay open, and new ones are accepted.
    Between { one: usize, other: usize },
    /// The node can send but receives nothing.
    Deaf { node: usize },
    /// The node can receive but sends nothing.
    Mute { node: usize },
    /// The node can neither send nor receive.
    Alone { node: usize },
    /// Resets the connections of one direction in the middle of a message.
    Torn { from: usize, to: usize },
}

/// Number of fault kinds.
const KINDS: u8 = 8;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn acknowledged_writes_survive_link_faults_exactly_once() {
    let story = Story::drawn(SECONDS, "cargo test -p tests links");
    let (mut cluster, proxy) = Cluster::behind_proxy(story.seed).await;
    let links = &proxy.links;
    let befall = async |kind, chance: &mut StdRng| {
        let fault = Fault::drawn(kind, chance);
        fault.befall(links);
        tokio::time::sleep(Duration::from_millis(chance.random_range(200..1_200))).await;
        // Sometimes skip healing, so that faults overlap.
        if chance.random_bool(0.7) {
            links.heal();
            tokio::time::sleep(Duration::from_millis(chance.random_range(0..500))).await;
        }
        fault
    };
    story.tell(&mut cluster, KINDS, befall, || links.heal()).await;
}

impl Fault {
    fn drawn(kind: u8, chance: &mut StdRng) -> Self {
        let (from, to) = two_of_three(chance);
        let node = from;
        match kind {
            0 => Self::Slow { from, to, milliseconds: chance.random_range(5..400) },
            1 => Self::Narrow { from, to, rate: chance.random_range(2_000..200_000) },
            2 => Self::OneWay { from, to },
            3 => Self::Between { one: from, other: to },
            4 => Self::Deaf { node },
            5 => Self::Mute { node },
            6 => Self::Alone { node },
            _ => Self::Torn { from, to },
        }
    }

    fn befall(self, links: &Links) {
        let hold = |from, to| links.change(from, to, |link| link.held = true);
        let others = |node: usize| [(node + 1) % 3, (node + 2) % 3];
        match self {
            Self::Slow { from, to, milliseconds } => {
                let delay = Duration::from_millis(milliseconds);
                links.change(from, to, |link| link.delay_max = delay);
            }
            Self::Narrow { from, to, rate } => {
                links.change(from, to, |link| link.rate = Some(rate));
            }
            Self::OneWay { from, to } => hold(from, to),
            Self::Between { one, other } => {
                hold(one, other);
                hold(other, one);
            }
            Self::Deaf { node } => others(node).into_iter().for_each(|other| hold(other, node)),
            Self::Mute { node } => others(node).into_iter().for_each(|other| hold(node, other)),
            Self::Alone { node } => {
                Self::Deaf { node }.befall(links);
                Self::Mute { node }.befall(links);
            }
            Self::Torn { from, to } => links.change(from, to, |link| link.torn += 1),
        }
    }
}
