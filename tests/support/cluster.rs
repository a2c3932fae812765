//! A cluster of three servers with its own ports and directory, configured like `cluster/three`.

use super::client::Client;
use super::machine::{
    CorePermit, PEER_PORT_OFFSET, PORTS_PER_TEST, first_free_port, reserve_all_cores, reserve_core,
};
use super::node::Node;
use super::program::{CommandOutput, cupo, root, run};
use super::proxy::Proxy;
use api::v1::GetStatusResponse;
use auth::ClientTls;
use std::fs;
use std::net::Ipv4Addr;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};
use tempfile::TempDir;

/// How long the servers may take to respond and converge after a fault.
pub const READY_TIMEOUT: Duration = Duration::from_secs(90);

/// Offset from a node's real port to the port of the proxy in front of it.
const PROXIED_PORT_OFFSET: u16 = 5;

/// A test cluster. Dropping it kills its processes and deletes its files.
pub struct Cluster {
    /// The nodes. The first has ID 1.
    pub nodes: Vec<Node>,
    /// The clients' TLS configuration, if TLS is used.
    pub tls: Option<ClientTls>,
    directory: TempDir,
    port: u16,
    host: fn(usize) -> Ipv4Addr,
    cores: Option<CorePermit>,
}

impl Cluster {
    /// Starts three servers as an operator would. See [`Self::bootstrap`].
    pub async fn start() -> Self {
        Self::with_settings("").await
    }

    /// Like [`Self::start`], but no other test runs servers meanwhile.
    pub async fn start_alone() -> Self {
        let mut cluster = Self::configure_alone().await;
        cluster.bootstrap().await;
        cluster
    }

    /// Like [`Self::start`], but also adds the TOML text `tables` to `cluster.toml`.
    pub async fn with_settings(tables: &str) -> Self {
        let mut cluster = Self::configure().await;
        let text = fs::read_to_string(cluster.config_file()).expect("the cluster file exists");
        fs::write(cluster.config_file(), text + tables).expect("the file is writable");

        cluster.bootstrap().await;
        cluster
    }

    /// Starts three servers. See [`Self::bootstrap_without_policy`].
    pub async fn start_without_policy() -> Self {
        let mut cluster = Self::configure().await;
        cluster.bootstrap_without_policy().await;
        cluster
    }

    /// Writes the configuration of one server, for a test that does not involve replication.
    pub async fn configure_one_node() -> Self {
        let mut cluster = Self::configure().await;
        cluster.nodes.truncate(1);

        let text = fs::read_to_string(cluster.config_file()).expect("the cluster file exists");
        let (kept, _) = text.split_once("[[members]]\nnode = 2").expect("the file lists node 2");
        fs::write(cluster.config_file(), kept).expect("the file is writable");
        cluster
    }

    /// Writes the configuration of three servers without starting them.
    pub async fn configure() -> Self {
        Self::configure_on_hosts(|_| Ipv4Addr::LOCALHOST).await
    }

    /// Like [`Self::configure`], but no other test runs servers meanwhile.
    pub async fn configure_alone() -> Self {
        let mut cluster = Self::configure().await;
        drop(cluster.cores.take());
        cluster.cores = Some(reserve_all_cores().await);
        cluster
    }

    /// Writes the configuration of three servers, each with the address that `host` returns.
    pub async fn configure_on_hosts(host: fn(usize) -> Ipv4Addr) -> Self {
        let cores = Some(reserve_core().await);
        let directory = tempfile::tempdir().expect("a temporary directory");
        let nodes = Vec::new();
        let port = first_free_port();
        let mut cluster = Self { nodes, tls: None, directory, port, host, cores };
        let text = fs::read_to_string(root().join("cluster/three/cluster.toml"));
        let text = cluster.with_ports(&text.expect("cluster/three exists"));
        fs::write(cluster.config_file(), text).expect("the directory is writable");
        for number in 1..=3 {
            cluster.add_node(number);
        }
        cluster
    }

    /// Lengthens the election timeouts in `cluster.toml`, so that a busy machine does not trigger
    /// elections. Call it before the servers start.
    pub fn slow_down_elections(&self, factor: u32) {
        let text = fs::read_to_string(self.config_file()).expect("the cluster file exists");
        let lines = text.lines().map(|line| match line.split_once("_milliseconds = ") {
            Some((name, value)) => {
                let value: u32 = value.parse().expect("a timeout is a number");
                format!("{name}_milliseconds = {}\n", value * factor)
            }
            None => format!("{line}\n"),
        });
        fs::write(self.config_file(), lines.collect::<String>()).expect("the file is writable");
    }

    /// Starts the servers with identity keys and runs `cupo cluster init`, which gives the newest
    /// feature level and the default policy. Waits until all nodes know the leader.
    pub async fn bootstrap(&mut self) {
        self.add_identity_keys();
        self.start_nodes().await;
        self.init(self.nodes.iter().map(|node| node.address.clone()).collect()).await;
    }

    /// Like [`Self::bootstrap`], but leaves the cluster without a policy. It then books for people
    /// who are not registered.
    pub async fn bootstrap_without_policy(&mut self) {
        self.start_nodes().await;
        let members = self.nodes.iter().map(|node| (node.id, node.address.clone()));
        self.client().bootstrap(members).await;
        self.wait_until_ready().await;
    }

    /// Starts a cluster whose members reach each other through a proxy.
    pub async fn behind_proxy(seed: u64) -> (Self, Proxy) {
        let mut cluster = Self::configure().await;
        let proxy = cluster.bootstrap_behind_proxy(seed).await;
        (cluster, proxy)
    }

    /// Like [`Self::bootstrap`], but the members reach each other through the returned proxy.
    pub async fn bootstrap_behind_proxy(&mut self, seed: u64) -> Proxy {
        self.add_identity_keys();
        self.start_nodes().await;

        let proxy = Proxy::start(self, seed).await;
        self.init((0..self.nodes.len()).map(|index| self.proxied_address(index)).collect()).await;
        proxy
    }

    fn add_identity_keys(&self) {
        let keys = self.directory().join("identity.toml");
        let secret = "00112233445566778899aabbccddeeff102132435465768798a9bacbdcedfe0f";
        let text = format!("current = 1\n[[key]]\nversion = 1\nsecret = \"{secret}\"\n");
        fs::write(&keys, text).expect("the directory is writable");
        fs::set_permissions(&keys, fs::Permissions::from_mode(0o600)).expect("the file exists");

        for node in &self.nodes {
            let text = fs::read_to_string(&node.config).expect("the node's configuration exists");
            let text = format!("identity_keys = {keys:?}\n{text}");
            fs::write(&node.config, text).expect("the file is writable");
        }
    }

    /// Runs `cupo cluster init` with the nodes' own binary and these member addresses.
    async fn init(&mut self, addresses: Vec<String>) {
        let mut command = self.nodes[0].command(&["cluster", "init", "--timeout", "60s"]);
        command.args(["--author", "operator:1", "--cluster"]).arg(self.config_file());
        for (node, address) in self.nodes.iter().zip(addresses) {
            command.arg(format!("--member={}={address}", node.id));
        }
        let output = tokio::task::spawn_blocking(|| run(command)).await;
        output.expect("the blocking task does not panic").expect_success();

        // The command only warns if it cannot raise the feature level.
        self.wait_until_ready().await;
        for status in self.wait_until_converged().await {
            assert_eq!(status.level, status.known_level, "the level of node {}", status.node_id);
        }
        self.wait_for_history().await;
    }

    /// Waits until every node has opened its history index. The indexer runs at a low priority, so
    /// on a busy machine it starts seconds after its node. The first releases do not report it.
    async fn wait_for_history(&self) {
        let client = self.client();
        let deadline = Instant::now() + READY_TIMEOUT;
        for (index, node) in self.nodes.iter().enumerate().filter(|(_, it)| it.program.is_none()) {
            while !client
                .status(index)
                .await
                .is_ok_and(|status| status.figures.contains_key("history.revision"))
            {
                assert!(Instant::now() < deadline, "{}", node.log_tail());
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
    }

    /// Returns a node's real peer port.
    pub fn peer_port(&self, index: usize) -> u16 {
        self.port + PEER_PORT_OFFSET + index as u16
    }

    /// Returns the proxy port through which peers reach a node.
    pub fn proxy_peer_port(&self, index: usize) -> u16 {
        self.peer_port(index) + PROXIED_PORT_OFFSET
    }

    /// Returns the member address that makes peers reach a node through the proxy.
    pub fn proxied_address(&self, index: usize) -> String {
        format!("127.0.0.1:{}", self.proxy_peer_port(index) - PEER_PORT_OFFSET)
    }

    /// Starts the servers and waits until they respond.
    pub async fn start_nodes(&mut self) {
        for node in &mut self.nodes {
            node.start();
        }
        let client = self.client();
        let deadline = Instant::now() + READY_TIMEOUT;
        for (index, node) in self.nodes.iter().enumerate() {
            while client.status(index).await.is_err() {
                assert!(Instant::now() < deadline, "{}", node.log_tail());
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
    }

    /// Writes the configuration of another node, based on node 1 of `cluster/three`.
    pub fn add_node(&mut self, number: u64) -> &mut Node {
        let nth = self.nodes.len();
        let address = format!("{}:{}", (self.host)(nth), self.port + nth as u16);
        assert!(nth < usize::from(PORTS_PER_TEST), "too many nodes for the reserved ports");
        // Name the files by position, because some tests give two nodes the same ID.
        let name = format!("node-{}", self.nodes.len() + 1);
        let node = Node::new(number, address, self.directory.path(), &name);
        let text = fs::read_to_string(root().join("cluster/three/node-1.toml"))
            .expect("cluster/three exists");
        let lines = text.lines().map(|line| match line.split_once(" = ").map(|(key, _)| key) {
            Some("node") => format!("node = {number}"),
            Some("listen") => format!("listen = {:?}", node.address),
            Some("data") => format!("data = {:?}", node.data_dir),
            _ => line.to_owned(),
        });
        let text = lines.collect::<Vec<_>>().join("\n") + "\n";
        fs::write(&node.config, text).expect("the directory is writable");
        self.nodes.push(node);
        self.nodes.last_mut().expect("a node was just added")
    }

    /// Returns a client for all nodes.
    pub fn client(&self) -> Client {
        let addresses = self.nodes.iter().map(|node| node.address.as_str());
        match &self.tls {
            Some(tls) => Client::with_tls(addresses, tls),
            None => Client::new(addresses),
        }
    }

    /// Returns the path of the shared `cluster.toml`.
    pub fn config_file(&self) -> PathBuf {
        self.directory.path().join("cluster.toml")
    }

    /// Returns the cluster's temporary directory.
    pub fn directory(&self) -> &Path {
        self.directory.path()
    }

    /// Runs a CLI command against the cluster, in English unless the arguments set a language.
    pub async fn cli(&self, args: &[&str]) -> CommandOutput {
        let mut command = cupo(&[]);
        command.env("CUPO_LANG", "en").env("CUPO_CLUSTER", self.config_file());
        // A busy disk can stall a cluster for longer than the default timeout.
        if !args.contains(&"--timeout") {
            command.args(["--timeout", "30s"]);
        }
        command.args(args);
        tokio::task::spawn_blocking(|| run(command))
            .await
            .expect("the blocking task does not panic")
    }

    /// Waits until every running node is ready, which means that it has heard from a leader.
    pub async fn wait_until_ready(&mut self) {
        let client = self.client();
        let deadline = Instant::now() + READY_TIMEOUT;
        for index in 0..self.nodes.len() {
            while self.nodes[index].is_running()
                && !client.status(index).await.is_ok_and(|s| s.ready)
            {
                assert!(Instant::now() < deadline, "{}", self.nodes[index].log_tail());
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        }
    }

    /// Returns the leader's index in `nodes`.
    pub async fn leader(&self) -> usize {
        let client = self.client();
        let deadline = Instant::now() + READY_TIMEOUT;
        loop {
            for index in 0..self.nodes.len() {
                let Ok(status) = client.status(index).await else { continue };
                if status.leader_id == Some(status.node_id) {
                    return index;
                }
            }
            assert!(Instant::now() < deadline, "no leader was elected");
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    /// Waits until all running nodes are at the same revision, asserts that their digests are
    /// equal, and returns their statuses.
    pub async fn wait_until_converged(&mut self) -> Vec<GetStatusResponse> {
        let client = self.client();
        let deadline = Instant::now() + READY_TIMEOUT;
        loop {
            let mut statuses = Vec::new();
            for index in 0..self.nodes.len() {
                if self.nodes[index].is_running() {
                    statuses.extend(client.status(index).await.ok());
                }
            }
            let running = self.nodes.iter_mut().filter_map(|node| node.is_running().then_some(()));
            let all_responded = statuses.len() == running.count();
            if all_responded && statuses.windows(2).all(|pair| pair[0].revision == pair[1].revision)
            {
                for status in &statuses {
                    assert_eq!(
                        status.digest, statuses[0].digest,
                        "at revision {}",
                        status.revision
                    );
                }
                return statuses;
            }
            assert!(
                Instant::now() < deadline,
                "the nodes did not converge on one revision: {statuses:#?}"
            );
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    fn with_ports(&self, text: &str) -> String {
        (0..3).fold(text.to_owned(), |text, nth| {
            let old = 7_401 + nth;
            let new = self.port + nth;
            let host = (self.host)(usize::from(nth));
            text.replace(&format!("127.0.0.1:{old}"), &format!("{host}:{new}"))
        })
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for node in &mut self.nodes {
            node.kill();
            if std::thread::panicking() {
                eprintln!("--- node {}\n{}", node.id, node.log_tail());
            }
        }
    }
}
