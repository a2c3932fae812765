//! Runs each node in its own network namespace and injects faults: links that are down, one-way or
//! throttled.

use crate::support::cluster::turn;
use crate::support::program::root;
use crate::support::story::two_of_three;
use crate::support::{Cluster, Story};
use rand::Rng;
use rand::rngs::StdRng;
use std::net::Ipv4Addr;
use std::process::Command;
use std::time::Duration;

/// Default duration of fault injection, in seconds. Set `CUPO_SECONDS` for more.
const SECONDS: u64 = 7;

/// An unused MAC address. Frames sent to it are dropped silently.
const NOBODY: &str = "02:00:00:00:00:99";

/// A network fault.
#[derive(Clone, Copy, Debug)]
enum Fault {
    /// The node's link is down: neither peers nor clients can reach it.
    Pulled { node: usize },
    /// Packets from one node to another are dropped silently.
    OneWay { from: usize, to: usize },
    /// Packets between two nodes are dropped in both directions.
    Between { one: usize, other: usize },
    /// Packets from the node to its peers are dropped. Clients are not affected.
    Mute { node: usize },
    /// Traffic to the node is rate-limited, and packets that would queue too long are dropped.
    Narrow { node: usize, kilobits: u32 },
}

/// Number of fault kinds.
const KINDS: u8 = 5;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "needs network namespaces"]
async fn acknowledged_writes_survive_network_faults_exactly_once() {
    among_namespaces("network::acknowledged_writes_survive_network_faults_exactly_once", tell())
        .await;
}

/// Reruns the test named `test` inside network namespaces through `check.sh`. Inside them, runs
/// `story`.
pub async fn among_namespaces(test: &'static str, story: impl Future<Output = ()>) {
    if std::env::var_os("CUPO_NETWORK").is_some() {
        return story.await;
    }
    let _turn = turn().await;
    let own = std::env::current_exe().expect("the path of the test executable is available");
    let script = root().join("tests/network/check.sh");
    let run = move || Command::new(script).arg(test).env("CUPO_TESTS", own).output();
    let output = tokio::task::spawn_blocking(run).await.expect("the blocking task does not panic");
    let output = output.expect("the script can be run");
    let told = String::from_utf8_lossy(&output.stderr);
    let (status, out) = (output.status, String::from_utf8_lossy(&output.stdout));
    eprintln!("{told}");
    assert!(status.success(), "tests/network/check.sh exited with {status}\n{out}");
    assert!(out.contains(" 1 passed"), "there is no test {test}\n{out}");
}

/// Writes the configuration of three servers at the given addresses, each set to run in its own
/// namespace.
pub async fn machines(host: fn(usize) -> Ipv4Addr) -> Cluster {
    let mut cluster = Cluster::files_on(host).await;
    for (nth, node) in cluster.nodes.iter_mut().enumerate() {
        let name = format!("node{}", nth + 1);
        node.run_by = ["ip", "netns", "exec", &name].map(str::to_owned).into();
    }
    cluster
}

/// Runs the scenario. Must be called inside the namespaces.
async fn tell() {
    let story = Story::drawn(SECONDS, "tests/network/check.sh");
    let mut cluster = machines(|nth| Ipv4Addr::new(127, 77, 0, nth as u8 + 1)).await;
    cluster.begin().await;
    let befall = async |kind, chance: &mut StdRng| {
        let fault = Fault::drawn(kind, chance);
        fault.begin();
        tokio::time::sleep(Duration::from_millis(chance.random_range(400..1_800))).await;
        fault.end();
        tokio::time::sleep(Duration::from_millis(chance.random_range(0..800))).await;
        fault
    };
    // Each fault ends before the next one starts, so there is nothing to heal.
    story.tell(&mut cluster, KINDS, befall, || {}).await;
}

impl Fault {
    fn drawn(kind: u8, chance: &mut StdRng) -> Self {
        let (from, to) = two_of_three(chance);
        let node = from;
        match kind {
            0 => Self::Pulled { node },
            1 => Self::OneWay { from, to },
            2 => Self::Between { one: from, other: to },
            3 => Self::Mute { node },
            _ => Self::Narrow { node, kilobits: chance.random_range(64..1_024) },
        }
    }

    fn begin(self) {
        match self {
            Self::Pulled { node } => wire(node, "down"),
            Self::Narrow { node, kilobits } => {
                let bound = format!("rate {kilobits}kbit burst 8kb latency 400ms");
                run(&format!("tc qdisc add dev to{} root tbf {bound}", node + 1));
            }
            lossy => lossy.lost().into_iter().for_each(|(from, to)| {
                let address = format!("127.77.0.{} lladdr {NOBODY} nud permanent", to + 1);
                run(&format!("ip -n node{} neighbour replace {address} dev wire", from + 1));
            }),
        }
    }

    fn end(self) {
        match self {
            Self::Pulled { node } => wire(node, "up"),
            Self::Narrow { node, .. } => run(&format!("tc qdisc del dev to{} root", node + 1)),
            lossy => lossy.lost().into_iter().for_each(|(from, to)| {
                let address = format!("127.77.0.{}", to + 1);
                run(&format!("ip -n node{} neighbour del {address} dev wire", from + 1));
            }),
        }
    }

    /// Returns the `(from, to)` directions in which all packets are dropped.
    fn lost(self) -> Vec<(usize, usize)> {
        match self {
            Self::OneWay { from, to } => vec![(from, to)],
            Self::Between { one, other } => vec![(one, other), (other, one)],
            Self::Mute { node } => vec![(node, (node + 1) % 3), (node, (node + 2) % 3)],
            Self::Pulled { .. } | Self::Narrow { .. } => Vec::new(),
        }
    }
}

/// Sets a node's link up or down.
fn wire(node: usize, how: &str) {
    run(&format!("ip link set to{} {how}", node + 1));
}

/// Runs a command whose arguments contain no spaces.
fn run(command: &str) {
    let words: Vec<&str> = command.split(' ').collect();
    let output = Command::new(words[0]).args(&words[1..]).output().expect("iproute2 is installed");
    assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
}
