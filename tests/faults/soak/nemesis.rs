//! The soak test's cluster, and the faults and maintenance that it undergoes.

use super::traffic::Traffic;
use crate::support::proxy::Proxy;
use crate::support::{Client, Cluster, wait_until};
use rand::rngs::StdRng;
use rand::seq::IteratorRandom;
use rustix::process::Signal;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::Path;

/// The index of the node whose process is never restarted, so that a memory leak would accumulate
/// there. All faults that need no restart still apply to this node.
pub const NEVER_RESTARTED_NODE: usize = 0;

/// The number of nodes in the cluster: three voters and one read replica.
const NODE_COUNT: usize = 4;

/// A fault, or a maintenance operation.
#[derive(Clone, Copy, Debug)]
pub enum Fault {
    /// `kill -9` of the leader.
    KillLeader,
    /// `kill -9` of a follower or of the read replica.
    KillFollower,
    /// A node is paused with `SIGSTOP` until the other nodes notice that it is silent.
    Pause,
    /// The leader's links to its peers are cut until the peers notice that it is unreachable.
    CutLinks,
    /// A graceful restart.
    Restart,
    /// A leadership transfer to or from the `NEVER_RESTARTED_NODE` node.
    Transfer,
    /// A node is drained and then put back into service.
    Drain,
    /// A voter loses its disk. The read replica replaces it, and a new read replica joins.
    Replace,
    /// The `NEVER_RESTARTED_NODE` node gets `SIGHUP` and reloads its configuration.
    Reload,
}

impl Fault {
    pub const ALL: &[Self] = &[
        Self::KillLeader,
        Self::KillFollower,
        Self::Pause,
        Self::CutLinks,
        Self::Restart,
        Self::Transfer,
        Self::Drain,
        Self::Replace,
        Self::Reload,
    ];
}

/// A test cluster and its fault injector.
pub struct Nemesis {
    pub cluster: Cluster,
    client: Client,
    proxy: Proxy,
    /// The index of the read replica.
    replica: usize,
}

impl Nemesis {
    /// Starts the cluster behind a proxy, at the newest feature level and with backups.
    pub async fn start(seed: u64, slow_elections: bool) -> Self {
        let mut cluster = Cluster::configure_alone().await;
        cluster.add_node(NODE_COUNT as u64);
        if slow_elections {
            cluster.slow_down_elections(6);
        }
        let text = fs::read_to_string(cluster.config_file()).expect("the cluster file exists");
        // Remove the member list from `cluster.toml`. Otherwise the nodes would connect to the
        // addresses in it and bypass the proxy.
        let (settings, _) = text.split_once("[[members]]").expect("the file lists members");
        let file = cluster.directory().join("cluster-of-nodes.toml");
        fs::write(&file, settings.to_owned() + &configure_backups(cluster.directory()))
            .expect("the directory is writable");
        for node in &mut cluster.nodes {
            node.cluster_config = Some(file.clone());
        }
        cluster.start_nodes().await;
        let client = cluster.client();
        let proxy = Proxy::start(&cluster, seed).await;
        let replica = NODE_COUNT - 1;
        let voter = |index: usize| (cluster.nodes[index].id, cluster.proxied_address(index));
        client.bootstrap((0..replica).map(voter)).await;
        let nemesis = Self { cluster, client, proxy, replica };
        nemesis.add_replica().await;
        nemesis.wait_until_healthy().await;
        nemesis
    }

    /// Injects a fault, waits until the load makes progress despite the fault, and then ends the
    /// fault. Returns the ID of the affected node.
    pub async fn inject(&mut self, fault: Fault, rng: &mut StdRng, traffic: &Traffic) -> u64 {
        let index = self.choose_node(fault, rng).await;
        let id = self.cluster.nodes[index].id;
        match fault {
            Fault::KillLeader | Fault::KillFollower => {
                self.cluster.nodes[index].kill();
                traffic.wait_for_progress().await;
                self.start_node(index);
            }
            Fault::Pause => {
                self.cluster.nodes[index].signal(Signal::STOP);
                self.wait_until_silent(index).await;
                traffic.wait_for_progress().await;
                self.cluster.nodes[index].signal(Signal::CONT);
            }
            Fault::CutLinks => {
                for (from, to) in (0..NODE_COUNT).flat_map(|other| [(index, other), (other, index)])
                {
                    self.proxy.links.change(from, to, |link| link.blocked = true);
                }
                self.wait_until_silent(index).await;
                traffic.wait_for_progress().await;
                self.proxy.links.heal();
            }
            Fault::Restart => {
                self.cluster.nodes[index].stop().await;
                traffic.wait_for_progress().await;
                self.start_node(index);
            }
            Fault::Transfer => self.run(&format!("cluster transfer-leader --node {id}")).await,
            Fault::Drain => {
                self.run(&format!("cluster drain --node {id}")).await;
                traffic.wait_for_progress().await;
                self.run(&format!("cluster undrain --node {id}")).await;
            }
            Fault::Replace => self.replace(index).await,
            Fault::Reload => self.cluster.nodes[index].signal(Signal::HUP),
        }
        id
    }

    /// Returns the index of the node to inject a fault into. If the fault kills the leader, first
    /// transfers leadership away from `NEVER_RESTARTED_NODE`, which must not be killed.
    async fn choose_node(&self, fault: Fault, rng: &mut StdRng) -> usize {
        let mut leader = self.leader().await;
        while matches!(fault, Fault::KillLeader) && leader == NEVER_RESTARTED_NODE {
            self.run("cluster transfer-leader").await;
            leader = self.leader().await;
        }
        let is_candidate = |index: &usize| match fault {
            Fault::KillLeader | Fault::CutLinks | Fault::Drain => *index == leader,
            Fault::KillFollower => *index != leader && *index != NEVER_RESTARTED_NODE,
            Fault::Restart => *index != NEVER_RESTARTED_NODE,
            Fault::Replace => *index != NEVER_RESTARTED_NODE && *index != self.replica,
            Fault::Transfer if leader != NEVER_RESTARTED_NODE => *index == NEVER_RESTARTED_NODE,
            Fault::Transfer => *index != leader && *index != self.replica,
            Fault::Pause => true,
            Fault::Reload => *index == NEVER_RESTARTED_NODE,
        };
        (0..NODE_COUNT).filter(is_candidate).choose(rng).expect("every fault has a candidate")
    }

    async fn replace(&mut self, index: usize) {
        self.cluster.nodes[index].kill();
        let dead = self.cluster.nodes[index].id;
        let replica = self.cluster.nodes[self.replica].id;
        let address = self.cluster.proxied_address(self.replica);
        self.run(&format!("cluster replace --dead {dead} --node {replica} --address {address}"))
            .await;
        let highest = self.cluster.nodes.iter().map(|node| node.id).max();
        let node = &mut self.cluster.nodes[index];
        node.id = highest.expect("the cluster has nodes") + 1;
        fs::remove_dir_all(&node.data_dir).expect("the data directory exists");
        let text = fs::read_to_string(&node.config)
            .expect("the node's configuration exists")
            .replace(&format!("node = {dead}\n"), &format!("node = {}\n", node.id));
        fs::write(&node.config, text).expect("the file is writable");
        self.start_node(index);
        self.replica = index;
        self.add_replica().await;
    }

    async fn add_replica(&self) {
        let id = self.cluster.nodes[self.replica].id;
        let address = self.cluster.proxied_address(self.replica);
        self.run(&format!("cluster add-replica --node {id} --address {address}")).await;
    }

    fn start_node(&mut self, index: usize) {
        self.cluster.nodes[index].start();
        self.proxy.set_pid(index, self.cluster.nodes[index].pid());
    }

    /// Runs an operator's command until it succeeds. Every command used here is safe to repeat.
    async fn run(&self, command: &str) {
        let line = format!("{command} --author operator:1 --timeout 30s");
        let arguments: Vec<&str> = line.split(' ').collect();
        wait_until(&format!("`cupo {command}` succeeds"), async || {
            let output = self.cluster.cli(&arguments).await;
            if output.code != Some(0) {
                eprintln!(
                    "repeating `cupo {command}`: {}",
                    output.err.lines().next().unwrap_or("")
                );
            }
            output.code == Some(0)
        })
        .await;
    }

    /// Returns the index of the leader, as reported by the `NEVER_RESTARTED_NODE` node.
    async fn leader(&self) -> usize {
        let mut leader = None;
        wait_until("there is a leader", async || {
            let id = self
                .client
                .status(NEVER_RESTARTED_NODE)
                .await
                .ok()
                .and_then(|status| status.leader_id);
            leader = self.cluster.nodes.iter().position(|node| Some(node.id) == id);
            leader.is_some()
        })
        .await;
        leader.expect("the wait ended with a leader")
    }

    /// Waits until another node no longer hears from this one, which proves the fault's effect.
    async fn wait_until_silent(&self, index: usize) {
        let id = self.cluster.nodes[index].id;
        wait_until(&format!("node {id} is reported as silent"), async || {
            let status = self.client.status((index + 1) % NODE_COUNT).await;
            status.is_ok_and(|status| status.silent_member_ids.contains(&id))
        })
        .await;
    }

    /// Waits until the leader is uploading the continuous backup.
    pub async fn wait_for_backup(&self) {
        // Pass the nodes' real addresses. The member list has the proxy's addresses, and the proxy
        // does not forward client calls.
        let addresses: Vec<_> =
            self.cluster.nodes.iter().map(|node| node.address.as_str()).collect();
        self.run(&format!("snapshot status --cluster {}", addresses.join(","))).await;
    }

    /// Waits until every node is ready, and lists three voters and the read replica.
    pub async fn wait_until_healthy(&self) {
        let replica = self.cluster.nodes[self.replica].id;
        for (index, node) in self.cluster.nodes.iter().enumerate() {
            wait_until(&format!("node {} is healthy", node.id), async || {
                self.client.status(index).await.is_ok_and(|status| {
                    status.ready
                        && status.members.len() == NODE_COUNT
                        && status
                            .members
                            .iter()
                            .all(|member| member.voter != (member.id == replica))
                })
            })
            .await;
        }
    }
}

/// Creates a folder and a key for continuous backups, and returns the backup settings for
/// `cluster.toml`.
fn configure_backups(directory: &Path) -> String {
    let to = directory.join("backups");
    let key = directory.join("backup.key");
    fs::create_dir(&to).expect("the directory is writable");
    fs::write(&key, "0123456789abcdef".repeat(4)).expect("the directory is writable");
    fs::set_permissions(&key, fs::Permissions::from_mode(0o600)).expect("permissions can be set");
    format!("[backup]\nto = {to:?}\nkey = {key:?}\n")
}
