//! Runs each node in its own network namespace and injects faults: links that are down, one-way or
//! throttled.

mod sites;

use crate::support::machine::reserve_all_cores;
use crate::support::program::root;
use crate::support::scenario::random_node_pair;
use crate::support::{Cluster, Scenario};
use rand::RngExt;
use rand::rngs::StdRng;
use std::net::Ipv4Addr;
use std::process::Command;
use std::time::Duration;

/// Default duration of fault injection, in seconds. Set `CUPO_SECONDS` for more.
const DEFAULT_FAULT_SECONDS: u64 = 7;

/// An unused MAC address. Frames sent to it are dropped silently.
const BLACKHOLE_MAC: &str = "02:00:00:00:00:99";

/// A network fault.
#[derive(Clone, Copy, Debug)]
enum Fault {
    /// The node's link is down: neither peers nor clients can reach it.
    LinkDown { node: usize },
    /// Packets from one node to another are dropped silently.
    OneWay { from: usize, to: usize },
    /// Packets between two nodes are dropped in both directions.
    Partition { first: usize, other: usize },
    /// Packets from the node to its peers are dropped. Clients are not affected.
    OutboundBlocked { node: usize },
    /// Traffic to the node is rate-limited, and packets that would queue too long are dropped.
    Throttled { node: usize, kilobits: u32 },
}

/// Number of fault kinds.
const FAULT_KIND_COUNT: u8 = 5;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn acknowledged_writes_survive_network_faults_exactly_once() {
    run_in_namespaces(
        "faults::network::acknowledged_writes_survive_network_faults_exactly_once",
        run_scenario(),
    )
    .await;
}

/// Reruns the test named `test` inside network namespaces through `check.sh`. Inside them, runs
/// `scenario`.
pub async fn run_in_namespaces(test: &'static str, scenario: impl Future<Output = ()>) {
    if std::env::var_os("CUPO_NETWORK").is_some() {
        return scenario.await;
    }
    let _permit = reserve_all_cores().await;
    let test_exe = std::env::current_exe().expect("the path of the test executable is available");
    let script = root().join("tests/faults/network/check.sh");
    let run = move || Command::new(script).arg(test).env("CUPO_TESTS", test_exe).output();
    let output = tokio::task::spawn_blocking(run)
        .await
        .expect("the blocking task does not panic")
        .expect("the script can be run");
    let stderr = String::from_utf8_lossy(&output.stderr);
    let status = output.status;
    let out = String::from_utf8_lossy(&output.stdout);
    eprintln!("{stderr}");
    assert!(status.success(), "tests/faults/network/check.sh exited with {status}\n{out}");
    assert!(out.contains(" 1 passed"), "there is no test {test}\n{out}");
}

/// Writes the configuration of three servers at the given addresses, each set to run in its own
/// namespace.
pub async fn namespaced_cluster(host: fn(usize) -> Ipv4Addr) -> Cluster {
    let mut cluster = Cluster::configure_on_hosts(host).await;
    for (nth, node) in cluster.nodes.iter_mut().enumerate() {
        let name = format!("node{}", nth + 1);
        node.wrapper = ["ip", "netns", "exec", &name].map(str::to_owned).into();
    }
    cluster
}

/// Runs the scenario. Must be called inside the namespaces.
async fn run_scenario() {
    let scenario = Scenario::generate(DEFAULT_FAULT_SECONDS, "tests/faults/network/check.sh");
    let mut cluster = namespaced_cluster(|nth| Ipv4Addr::new(127, 77, 0, nth as u8 + 1)).await;
    cluster.bootstrap().await;
    let inject = async |kind, rng: &mut StdRng| {
        let fault = Fault::generate(kind, rng);
        fault.apply();
        tokio::time::sleep(Duration::from_millis(rng.random_range(400..1_800))).await;
        fault.revert();
        tokio::time::sleep(Duration::from_millis(rng.random_range(0..800))).await;
        fault
    };
    // Each fault ends before the next one starts, so there is nothing to heal.
    scenario.run_with_faults(&mut cluster, FAULT_KIND_COUNT, inject, || {}).await;
}

impl Fault {
    fn generate(kind: u8, rng: &mut StdRng) -> Self {
        let (from, to) = random_node_pair(rng);
        let node = from;
        match kind {
            0 => Self::LinkDown { node },
            1 => Self::OneWay { from, to },
            2 => Self::Partition { first: from, other: to },
            3 => Self::OutboundBlocked { node },
            _ => Self::Throttled { node, kilobits: rng.random_range(64..1_024) },
        }
    }

    fn apply(self) {
        match self {
            Self::LinkDown { node } => set_link(node, "down"),
            Self::Throttled { node, kilobits } => {
                let limit = format!("rate {kilobits}kbit burst 8kb latency 400ms");
                run_command_line(&format!("tc qdisc add dev to{} root tbf {limit}", node + 1));
            }
            lossy => lossy.dropped_directions().into_iter().for_each(|(from, to)| {
                let address = format!("127.77.0.{} lladdr {BLACKHOLE_MAC} nud permanent", to + 1);
                run_command_line(&format!(
                    "ip -n node{} neighbour replace {address} dev wire",
                    from + 1
                ));
            }),
        }
    }

    fn revert(self) {
        match self {
            Self::LinkDown { node } => set_link(node, "up"),
            Self::Throttled { node, .. } => {
                run_command_line(&format!("tc qdisc del dev to{} root", node + 1))
            }
            lossy => lossy.dropped_directions().into_iter().for_each(|(from, to)| {
                let address = format!("127.77.0.{}", to + 1);
                run_command_line(&format!(
                    "ip -n node{} neighbour del {address} dev wire",
                    from + 1
                ));
            }),
        }
    }

    /// Returns the `(from, to)` directions in which all packets are dropped.
    fn dropped_directions(self) -> Vec<(usize, usize)> {
        match self {
            Self::OneWay { from, to } => vec![(from, to)],
            Self::Partition { first, other } => vec![(first, other), (other, first)],
            Self::OutboundBlocked { node } => vec![(node, (node + 1) % 3), (node, (node + 2) % 3)],
            Self::LinkDown { .. } | Self::Throttled { .. } => Vec::new(),
        }
    }
}

/// Sets a node's link up or down.
fn set_link(node: usize, state: &str) {
    run_command_line(&format!("ip link set to{} {state}", node + 1));
}

/// Runs a command whose arguments contain no spaces.
fn run_command_line(command: &str) {
    let words: Vec<&str> = command.split(' ').collect();
    let output = Command::new(words[0]).args(&words[1..]).output().expect("iproute2 is installed");
    assert!(output.status.success(), "{command}: {}", String::from_utf8_lossy(&output.stderr));
}
