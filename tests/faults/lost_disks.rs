//! Disaster recovery without continuous backups: nodes are lost together with their disks, and the
//! cluster is restored from a manual backup and any surviving data.

use crate::support::Client;
use crate::support::country::{self, SyntheticCountry};
use crate::support::program::CommandOutput;
use crate::support::terminal::Terminal;
use api::v1::{ErrorReason, GetStatusResponse};
use serde_json::Value;
use std::collections::BTreeSet;
use std::time::{Duration, Instant};

/// Lower bound for the first ID, fencing token and revision of a restored cluster.
const MIN_ID_AFTER_RESTORE: u64 = 1_000_000_000;

/// How long to wait for the servers to become ready.
const READY_TIMEOUT: Duration = Duration::from_secs(90);

/// A cluster operated from a shell, and the bookings made on it.
pub(super) struct Scenario {
    pub terminal: Terminal,
    pub country: SyntheticCountry,
    slots: Vec<String>,
    /// Names of all bookings, in order.
    pub booked: Vec<String>,
}

impl Scenario {
    async fn start() -> Self {
        Self::start_in(Terminal::open().await, 1).await
    }

    /// Starts three nodes, and creates a hospital and `clinics` clinics.
    pub async fn start_in(mut terminal: Terminal, clinics: u32) -> Self {
        terminal.run("export CUPO_CLUSTER=cluster/three/cluster.toml CUPO_AUTHOR=operator:1");
        terminal.run("export BENCH_WITHOUT_POLICY=1");
        let client = start_nodes(&mut terminal).await;
        client.bootstrap((1..=3).map(|node| (u64::from(node), terminal.address(node)))).await;
        wait_until_ready(&client, &terminal).await;
        let country = SyntheticCountry::create(&client, clinics, 1).await;
        let slots = country.slots().cloned().collect();
        Self { terminal, country, slots, booked: Vec::new() }
    }

    /// Restores node 1 as `incarnation`, with these flags, and joins the other two. Returns the
    /// restore's report.
    pub async fn restore(&mut self, incarnation: u64, flags: &str) -> Value {
        let terminal = &mut self.terminal;
        let set = format!("s/^incarnation = .*/incarnation = {incarnation}/");
        terminal.run(&format!("sed -i '{set}' cluster/three/cluster.toml")).expect_success();
        let restore = format!("cupo snapshot restore --config cluster/three/node-1.toml {flags}");
        let preview = terminal.run(&restore);
        assert_eq!(preview.stderr_field("reason"), Some("LOSS_NOT_ACCEPTED"), "{preview:?}");
        let report = terminal.run(&format!("{restore} --accept-loss -o json")).json();
        let client = start_nodes(terminal).await;
        for node in 2..=3 {
            let address = terminal.address(node);
            let join = format!("cupo cluster join --node {node} --address {address}");
            terminal.run(&join).expect_success();
        }
        wait_until_ready(&client, terminal).await;
        report
    }

    /// Books `count` more slots, all different.
    pub fn book(&mut self, count: usize) {
        for _ in 0..count {
            let slot = &self.slots[self.booked.len()];
            let booked = self.terminal.run(&format!("cupo booking create {slot} -o json")).json();
            let row = booked.get(0).unwrap_or(&booked);
            self.booked.push(row["name"].as_str().expect("a booking has a name").to_owned());
        }
    }

    /// Exports the facility's bookings to `bookings.csv`.
    pub fn export_bookings(&mut self) {
        let facility = self.country.facilities[0].replace("facilities/", "");
        let list = format!("cupo booking list --facility {facility} -o csv > bookings.csv");
        self.terminal.run(&list).expect_success();
    }

    /// Compares the facility's export with the cluster. Asserts that exactly the bookings in
    /// `missing` are lost and all others exist once.
    pub fn assert_lost_bookings(&mut self, missing: &[String]) {
        let compare = "cupo booking compare bookings.csv -o json";
        let compared = self.terminal.run(compare);
        let rows: Value = serde_json::from_str(&compared.out).expect("records");
        let rows = rows.as_array().expect("a list");
        let findings: Vec<_> = rows.iter().map(|row| (&row["name"], &row["finding"])).collect();
        let expected: Vec<Value> = missing.iter().map(|name| Value::from(name.as_str())).collect();
        let finding = Value::from("missing");
        let expected: Vec<_> = expected.iter().map(|name| (name, &finding)).collect();
        assert_eq!(findings, expected, "{}", compared.err);
        assert_eq!(compared.code, Some(i32::from(!missing.is_empty())), "{}", compared.err);

        let facility = self.country.facilities[0].replace("facilities/", "");
        let listed =
            self.terminal.run(&format!("cupo booking list --facility {facility} -o json")).json();
        let names: Vec<&str> = listed
            .as_array()
            .expect("a list")
            .iter()
            .map(|row| row["name"].as_str())
            .map(|name| name.expect("a name"))
            .collect();
        let present: BTreeSet<&str> = names.iter().copied().collect();
        assert_eq!(names.len(), present.len(), "duplicate booking: {names:?}");
        let all = self.booked.iter().filter(|name| !missing.contains(name)).map(String::as_str);
        assert_eq!(present, all.collect::<BTreeSet<_>>());
    }

    /// Asserts that clients cannot mistake the restored cluster for the lost one.
    async fn assert_new_incarnation(&mut self) {
        let client = client(&self.terminal);
        let status = client.status(1).await.expect("the node returns its status");
        assert_eq!((status.incarnation, status.level), (2, status.known_level));
        assert_eq!(status.task_failures, []);
        // A ward's beds can be booked only after the ward sends a bed report to the restored
        // cluster, under its new incarnation number.
        let ward = self.country.ward().clone();
        let book = format!("cupo booking create {ward} -o json");
        let rejected = self.terminal.run(&book);
        assert_eq!(rejected.stderr_field("reason"), Some("NEVER_REPORTED"), "{}", rejected.err);
        let hospital = &self.country.facilities[1];
        let old = country::send_report(&client, hospital, 2, 1).await;
        assert_eq!(old, Some(ErrorReason::OtherIncarnation));
        assert_eq!(country::send_report(&client, hospital, 3, 2).await, None);
        let booked = self.terminal.run(&book).json();
        let row = booked.get(0).unwrap_or(&booked);
        for number in ["id", "fencing", "revision"] {
            assert!(row[number].as_u64() >= Some(MIN_ID_AFTER_RESTORE), "{row}");
        }
        let watch = self.terminal.run("cupo watch --after-revision 20 --timeout 5s");
        assert_eq!(watch.stderr_field("reason"), Some("REVISION_COMPACTED"), "{}", watch.err);
    }
}

pub(super) fn client(terminal: &Terminal) -> Client {
    let addresses: Vec<String> = (1..=3).map(|node| terminal.address(node)).collect();
    Client::new(addresses.iter().map(String::as_str))
}

/// Starts the three nodes, and waits until they respond.
async fn start_nodes(terminal: &mut Terminal) -> Client {
    for node in 1..=3 {
        terminal.run(&format!("cupo server run --config cluster/three/node-{node}.toml &"));
    }
    let client = client(terminal);
    let deadline = Instant::now() + READY_TIMEOUT;
    for index in 0..3 {
        while client.status(index).await.is_err() {
            assert!(Instant::now() < deadline, "{}", terminal.log());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
    client
}

async fn wait_until_ready(client: &Client, terminal: &Terminal) {
    let deadline = Instant::now() + READY_TIMEOUT;
    for index in 0..3 {
        while !client.status(index).await.is_ok_and(|status| status.ready) {
            assert!(Instant::now() < deadline, "{}", terminal.log());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

/// Two of the three machines are lost, and only the event journal of the third is readable. That
/// journal has more bookings than the backup, but lacks the last ones that the lost nodes made.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn journal_and_backup_recover_from_loss_of_two_nodes() {
    let mut scenario = Scenario::start().await;
    scenario.book(4);
    scenario.terminal.run("cupo snapshot save --to copies").expect_success();
    scenario.book(4);
    scenario.terminal.stop(3);
    scenario.book(3);
    scenario.export_bookings();
    let alive = "cupo snapshot restore --config cluster/three/node-3.toml --from copies --data new";
    assert_eq!(scenario.terminal.run(alive).stderr_field("reason"), Some("CLUSTER_ALIVE"));
    scenario.terminal.destroy_node(1);
    scenario.terminal.destroy_node(2);
    for part in ["log", "checkpoints"] {
        let part = scenario.terminal.folder().join("data/three/node-3").join(part);
        std::fs::remove_dir_all(part).expect("the directory exists");
    }
    scenario.terminal.run("mkdir lost; mv data/three/node-3 lost").expect_success();
    scenario.restore(2, "--from lost --from copies").await;
    let missing = scenario.booked[8..].to_vec();
    scenario.assert_lost_bookings(&missing);
    scenario.assert_new_incarnation().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn manual_backup_recovers_from_loss_of_all_nodes() {
    let mut scenario = Scenario::start().await;
    scenario.book(4);
    scenario.terminal.run("cupo snapshot save --to copies").expect_success();
    scenario.book(3);
    scenario.export_bookings();
    (1..=3).for_each(|node| scenario.terminal.destroy_node(node));
    scenario.restore(2, "--from copies").await;
    let missing = scenario.booked[4..].to_vec();
    scenario.assert_lost_bookings(&missing);
    scenario.assert_new_incarnation().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn replacement_recovers_from_loss_of_one_node() {
    let mut scenario = Scenario::start().await;
    scenario.book(4);
    scenario.export_bookings();
    scenario.terminal.destroy_node(3);
    let terminal = &mut scenario.terminal;
    let settings = r#"node = 4\nlisten = "127.0.0.1:7404"\ndata = "data/three/node-4"\n"#;
    terminal.run(&format!("printf '{settings}' > cluster/three/node-4.toml")).expect_success();
    terminal.run("cupo server run --config cluster/three/node-4.toml &");
    terminal
        .run("cupo cluster replace --dead 3 --node 4 --address 127.0.0.1:7404")
        .expect_success();
    scenario.assert_lost_bookings(&[]);
}

/// A single-node cluster with one registered person, and a backup of it in the directory `copies`.
struct SingleNode(Terminal);

impl SingleNode {
    const CONFIG: &str = "--config cluster/three/node-1.toml";

    async fn with_backup() -> Self {
        let mut this = Self(Terminal::open().await);
        let address = this.0.address(1);
        this.0.run(&format!("export CUPO_CLUSTER={address} CUPO_AUTHOR=operator:1"));
        this.0.run("export CUPO_NODE_IDENTITY_KEYS=keys.toml");
        // Sample CURPs.
        this.0
            .run("echo HEGG560427MVZRRL04 > known; echo AAAA991231HASBBB94 > unknown")
            .expect_success();
        this.set_keys(&[(1, 1)]);
        this.start(|status| status.node_id == 1).await;
        this.0.run("cupo cluster init").expect_success();
        this.0.run("cupo person register --curp known").expect_success();
        this.0.run("cupo snapshot save --to copies").expect_success();
        this
    }

    /// Writes the identity key file. Each item of `keys` is a key's version and the seed from which
    /// its secret is derived. The last key is the current one.
    fn set_keys(&mut self, keys: &[(u8, u8)]) {
        let mut text = format!("current = {}\n", keys.last().expect("a key").0);
        for (version, seed) in keys {
            let secret: String = (0..32).map(|index| format!("{:02x}", index * 7 + seed)).collect();
            text += &format!("[[key]]\nversion = {version}\nsecret = \"{secret}\"\n");
        }
        std::fs::write(self.0.folder().join("keys.toml"), text).expect("a new file");
        self.0.run("chmod 600 keys.toml").expect_success();
    }

    async fn start(&mut self, condition: fn(&GetStatusResponse) -> bool) {
        self.0.run(&format!("cupo server run {} &", Self::CONFIG));
        let client = client(&self.0);
        let deadline = Instant::now() + READY_TIMEOUT;
        while !client.status(0).await.is_ok_and(|status| condition(&status)) {
            assert!(Instant::now() < deadline, "{}", self.0.log());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    fn restore(&mut self, incarnation: u64, flags: &str) -> CommandOutput {
        let set = format!("s/^incarnation = .*/incarnation = {incarnation}/");
        self.0.run(&format!("sed -i '{set}' cluster/three/cluster.toml")).expect_success();
        self.0.run(&format!("cupo snapshot restore {} {flags} -o json", Self::CONFIG))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn wrong_identity_keys_are_rejected_at_restore_and_start() {
    let mut single = SingleNode::with_backup().await;
    single.0.stop(1);
    single.0.run("mv data/three/node-1 lost").expect_success();
    let data = single.0.folder().join("data/three/node-1");
    for (keys, flags, cause) in [
        ((1, 2), "--from copies", "key 1 in identity_keys is not"),
        ((1, 2), "--from lost", "key 1 in identity_keys is not"),
        ((2, 2), "--from copies", "key 1 is missing"),
        ((1, 1), "--from copies --known-curp unknown", "--known-curp is not registered"),
    ] {
        single.set_keys(&[keys]);
        let output = single.restore(2, &format!("{flags} --accept-loss"));
        assert_eq!(
            (output.code, output.stderr_field("reason")),
            (Some(5), Some("OTHER_IDENTITY_KEYS"))
        );
        assert!(output.err.contains(cause) && !data.exists(), "{output:?}");
    }

    // Remove the key fingerprints, to imitate data written by an earlier release that did not store
    // them.
    single.0.run("rm lost/node/key-fingerprints").expect_success();
    let output = single.restore(2, "--from lost");
    assert_eq!(output.stderr_field("reason"), Some("LOSS_NOT_ACCEPTED"));
    assert!(output.err.contains("keys were not verified"), "{output:?}");
    let output = single.restore(2, "--from lost --known-curp known");
    assert!(
        output.stderr_field("reason") == Some("LOSS_NOT_ACCEPTED")
            && !output.err.contains("warning")
    );
    single.set_keys(&[(1, 2)]);
    let output = single.restore(2, "--from lost --known-curp known");
    assert_eq!(output.stderr_field("reason"), Some("OTHER_IDENTITY_KEYS"));
    let output = single.restore(2, "--from copies --accept-other-keys --accept-loss --data other");
    assert!(output.code == Some(0) && output.err.contains("warning: key 1"), "{output:?}");

    // A key that was added after the backup is accepted.
    single.set_keys(&[(1, 1), (2, 2)]);
    let output = single.restore(2, "--from copies --accept-loss");
    assert!(output.code == Some(0) && !output.err.contains("warning"), "{output:?}");
    single.set_keys(&[(1, 3)]);
    let output = single.0.run(&format!("timeout 60 cupo server run {}", SingleNode::CONFIG));
    assert_eq!(output.stderr_field("reason"), Some("OTHER_IDENTITY_KEYS"), "{output:?}");
    single.set_keys(&[(1, 1), (2, 2)]);
    single.start(|status| status.ready).await;
    single.0.run("cupo person show --curp known").expect_success();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn second_restore_of_a_backup_reuses_no_id() {
    let mut single = SingleNode::with_backup().await;
    let mut greatest = 0;
    // Incarnation 2 is used twice, because an operator may forget to increase it before a second
    // restore.
    for incarnation in [2, 2, 3] {
        single.0.destroy_node(1);
        let restored = single.restore(incarnation, "--from copies --accept-loss").json();
        let first = restored["first_number"].as_u64().expect("a number");
        assert!(first > greatest, "first number {first} is not above {greatest}");
        single.start(|status| status.ready).await;
        single.0.run("cupo person register --curp unknown").expect_success();
        greatest = client(&single.0).status(0).await.expect("the node returns its status").revision;
        assert!(greatest >= first);
    }
}
