//! The worst day: nodes are lost with their disks, and `cluster/docs/backup.md` is followed word by word.

use crate::support::Client;
use crate::support::nation::{self, Nation};
use crate::support::page::{Section, Terminal};
use crate::support::program::Said;
use serde_json::Value;
use std::collections::BTreeSet;
use std::time::{Duration, Instant};
use wire::v1::{ErrorReason, GetStatusResponse};

/// Lower bound for the first ID, fencing token and revision of a restored cluster.
const NUMBERS_FROM: u64 = 1_000_000_000;

/// How long to wait for the servers to become ready.
const PATIENCE: Duration = Duration::from_secs(30);

/// A cluster operated from a shell, and the bookings made on it.
struct Story {
    terminal: Terminal,
    nation: Nation,
    slots: Vec<String>,
    /// Names of all bookings, in order.
    booked: Vec<String>,
}

impl Story {
    async fn begin() -> Self {
        let mut terminal = Terminal::open().await;
        terminal.types("export CUPO_CLUSTER=cluster/three/cluster.toml CUPO_AUTHOR=operator:1");
        for node in 1..=3 {
            let run = format!("cupo server run --config cluster/three/node-{node}.toml &");
            terminal.types(&run);
        }
        let client = client(&terminal);
        answers(&client, &terminal).await;
        client.found((1..=3).map(|node| (u64::from(node), terminal.address(node)))).await;
        ready(&client, &terminal).await;
        let nation = Nation::found(&client, 1, 1).await;
        let slots = nation.slots().cloned().collect();
        Self { terminal, nation, slots, booked: Vec::new() }
    }

    /// Books `count` more slots, all different.
    fn book(&mut self, count: usize) {
        for _ in 0..count {
            let slot = &self.slots[self.booked.len()];
            let booked = self.terminal.types(&format!("cupo booking create {slot} -o json")).json();
            let row = booked.get(0).unwrap_or(&booked);
            self.booked.push(row["name"].as_str().expect("a booking has a name").to_owned());
        }
    }

    /// Exports the facility's bookings to `bookings.csv`.
    fn list(&mut self) {
        let facility = self.nation.facilities[0].replace("facilities/", "");
        let list = format!("cupo booking list --facility {facility} -o csv > bookings.csv");
        self.terminal.types(&list).done();
    }

    /// Compares the facility's export with the cluster. Asserts that exactly the bookings in
    /// `missing` are lost and all others exist once.
    fn judge(&mut self, missing: &[String]) {
        let compare = "cupo booking compare bookings.csv -o json";
        let compared = self.terminal.types(compare);
        let rows: Value = serde_json::from_str(&compared.out).expect("records");
        let rows = rows.as_array().expect("a list");
        let told: Vec<_> = rows.iter().map(|row| (&row["name"], &row["finding"])).collect();
        let expected: Vec<Value> = missing.iter().map(|name| Value::from(name.as_str())).collect();
        let finding = Value::from("missing");
        let expected: Vec<_> = expected.iter().map(|name| (name, &finding)).collect();
        assert_eq!(told, expected, "{}", compared.err);
        assert_eq!(compared.code, Some(i32::from(!missing.is_empty())), "{}", compared.err);

        let facility = self.nation.facilities[0].replace("facilities/", "");
        let listed =
            self.terminal.types(&format!("cupo booking list --facility {facility} -o json"));
        let listed = listed.json();
        let names = listed.as_array().expect("a list").iter().map(|row| row["name"].as_str());
        let names: Vec<&str> = names.map(|name| name.expect("a name")).collect();
        let there: BTreeSet<&str> = names.iter().copied().collect();
        assert_eq!(names.len(), there.len(), "duplicate booking: {names:?}");
        let all = self.booked.iter().filter(|name| !missing.contains(name)).map(String::as_str);
        assert_eq!(there, all.collect::<BTreeSet<_>>());
    }

    /// Asserts that clients cannot mistake the restored cluster for the lost one.
    async fn is_noticed(&mut self) {
        let client = client(&self.terminal);
        ready(&client, &self.terminal).await;
        let status = client.status(1).await.expect("the node returns its status");
        assert_eq!((status.incarnation, status.level), (2, status.known_level));
        assert_eq!(status.task_failures, []);
        // A ward's beds can be booked only after it reports its census to the new incarnation.
        let ward = self.nation.ward().clone();
        let book = format!("cupo booking create {ward} -o json");
        let refused = self.terminal.types(&book);
        assert_eq!(refused.told("reason"), Some("NEVER_REPORTED"), "{}", refused.err);
        let hospital = &self.nation.facilities[1];
        let old = nation::say(&client, hospital, 2, 1).await;
        assert_eq!(old, Some(ErrorReason::OtherIncarnation));
        assert_eq!(nation::say(&client, hospital, 3, 2).await, None);
        let booked = self.terminal.types(&book).json();
        let row = booked.get(0).unwrap_or(&booked);
        for number in ["id", "fencing", "revision"] {
            assert!(row[number].as_u64() >= Some(NUMBERS_FROM), "{row}");
        }
        let watch = self.terminal.types("cupo watch --after-revision 20 --timeout 5s");
        assert_eq!(watch.told("reason"), Some("REVISION_COMPACTED"), "{}", watch.err);
    }
}

fn client(terminal: &Terminal) -> Client {
    let addresses: Vec<String> = (1..=3).map(|node| terminal.address(node)).collect();
    Client::new(addresses.iter().map(String::as_str))
}

async fn answers(client: &Client, terminal: &Terminal) {
    let until = Instant::now() + PATIENCE;
    for at in 0..3 {
        while client.status(at).await.is_err() {
            assert!(Instant::now() < until, "{}", terminal.log());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

async fn ready(client: &Client, terminal: &Terminal) {
    let until = Instant::now() + PATIENCE;
    for at in 0..3 {
        while !client.status(at).await.is_ok_and(|status| status.ready) {
            assert!(Instant::now() < until, "{}", terminal.log());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
}

/// Two machines are lost, and only the journal of the third is readable. That journal is ahead of
/// the backup but behind the lost nodes.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn manual_recovers_from_loss_of_two_nodes() {
    let mut story = Story::begin().await;
    story.book(4);
    story.terminal.types("cupo snapshot save --to copies").done();
    story.book(4);
    story.terminal.stop(3);
    story.book(3);
    story.list();
    let alive = "cupo snapshot restore --config cluster/three/node-3.toml --from copies --data new";
    assert_eq!(story.terminal.types(alive).told("reason"), Some("CLUSTER_ALIVE"));
    story.terminal.lose(1);
    story.terminal.lose(2);
    for part in ["log", "checkpoints"] {
        let part = story.terminal.folder().join("data/three/node-3").join(part);
        std::fs::remove_dir_all(part).expect("the directory exists");
    }
    story
        .terminal
        .follows(&Section::of_cluster_page("backup.md", "## Restore after losing a quorum"));
    let missing = story.booked[8..].to_vec();
    story.judge(&missing);
    story.is_noticed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn manual_recovers_from_loss_of_all_nodes() {
    let mut story = Story::begin().await;
    story.book(4);
    story.terminal.types("cupo snapshot save --to copies").done();
    story.book(3);
    story.list();
    (1..=3).for_each(|node| story.terminal.lose(node));
    story
        .terminal
        .follows(&Section::of_cluster_page("backup.md", "## Restore after losing all nodes"));
    let missing = story.booked[4..].to_vec();
    story.judge(&missing);
    story.is_noticed().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn manual_recovers_from_loss_of_one_node() {
    let mut story = Story::begin().await;
    story.book(4);
    story.list();
    story.terminal.lose(3);
    story.terminal.follows(&Section::of_cluster_page("maintenance.md", "## Replace a node"));
    story.judge(&[]);
}

/// A cluster of one node with one registered person and a backup in `copies`.
struct Single(Terminal);

impl Single {
    const CONFIG: &str = "--config cluster/three/node-1.toml";

    async fn with_backup() -> Self {
        let mut this = Self(Terminal::open().await);
        let address = this.0.address(1);
        this.0.types(&format!("export CUPO_CLUSTER={address} CUPO_AUTHOR=operator:1"));
        this.0.types("export CUPO_NODE_IDENTITY_KEYS=keys.toml");
        // Sample CURPs.
        this.0.types("echo HEGG560427MVZRRL04 > known; echo AAAA991231HASBBB94 > unknown").done();
        this.set_keys(&[(1, 1)]);
        this.start(|status| status.node_id == 1).await;
        this.0.types("cupo cluster init").done();
        this.0.types("cupo person register --curp known").done();
        this.0.types("cupo snapshot save --to copies").done();
        this
    }

    /// Writes the key file: each key is a version and the seed of its secret.
    fn set_keys(&mut self, keys: &[(u8, u8)]) {
        let mut text = format!("current = {}\n", keys.last().expect("a key").0);
        for (version, seed) in keys {
            let secret: String = (0..32).map(|at| format!("{:02x}", at * 7 + seed)).collect();
            text += &format!("[[key]]\nversion = {version}\nsecret = \"{secret}\"\n");
        }
        std::fs::write(self.0.folder().join("keys.toml"), text).expect("a new file");
        self.0.types("chmod 600 keys.toml").done();
    }

    async fn start(&mut self, condition: fn(&GetStatusResponse) -> bool) {
        self.0.types(&format!("cupo server run {} &", Self::CONFIG));
        let (client, until) = (client(&self.0), Instant::now() + PATIENCE);
        while !client.status(0).await.is_ok_and(|status| condition(&status)) {
            assert!(Instant::now() < until, "{}", self.0.log());
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }

    fn restore(&mut self, incarnation: u64, flags: &str) -> Said {
        let set = format!("s/^incarnation = .*/incarnation = {incarnation}/");
        self.0.types(&format!("sed -i '{set}' cluster/three/cluster.toml")).done();
        self.0.types(&format!("cupo snapshot restore {} {flags} -o json", Self::CONFIG))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn wrong_identity_keys_are_rejected_at_restore_and_start() {
    let mut single = Single::with_backup().await;
    single.0.stop(1);
    single.0.types("mv data/three/node-1 lost").done();
    let data = single.0.folder().join("data/three/node-1");
    for (keys, flags, cause) in [
        ((1, 2), "--from copies", "key 1 in identity_keys is not"),
        ((1, 2), "--from lost", "key 1 in identity_keys is not"),
        ((2, 2), "--from copies", "key 1 is missing"),
        ((1, 1), "--from copies --known-curp unknown", "--known-curp is not registered"),
    ] {
        single.set_keys(&[keys]);
        let said = single.restore(2, &format!("{flags} --accept-loss"));
        assert_eq!((said.code, said.told("reason")), (Some(5), Some("OTHER_IDENTITY_KEYS")));
        assert!(said.err.contains(cause) && !data.exists(), "{said:?}");
    }

    // Remove the key fingerprints, which data written by a released version does not have.
    single.0.types("rm lost/node/key-fingerprints").done();
    let said = single.restore(2, "--from lost");
    assert_eq!(said.told("reason"), Some("LOSS_NOT_ACCEPTED"));
    assert!(said.err.contains("keys were not verified"), "{said:?}");
    let said = single.restore(2, "--from lost --known-curp known");
    assert!(said.told("reason") == Some("LOSS_NOT_ACCEPTED") && !said.err.contains("warning"));
    single.set_keys(&[(1, 2)]);
    let said = single.restore(2, "--from lost --known-curp known");
    assert_eq!(said.told("reason"), Some("OTHER_IDENTITY_KEYS"));
    let said = single.restore(2, "--from copies --accept-other-keys --accept-loss --data other");
    assert!(said.code == Some(0) && said.err.contains("warning: key 1"), "{said:?}");

    // A key that was added after the backup is accepted.
    single.set_keys(&[(1, 1), (2, 2)]);
    let said = single.restore(2, "--from copies --accept-loss");
    assert!(said.code == Some(0) && !said.err.contains("warning"), "{said:?}");
    single.set_keys(&[(1, 3)]);
    let said = single.0.types(&format!("timeout 60 cupo server run {}", Single::CONFIG));
    assert_eq!(said.told("reason"), Some("OTHER_IDENTITY_KEYS"), "{said:?}");
    single.set_keys(&[(1, 1), (2, 2)]);
    single.start(|status| status.ready).await;
    single.0.types("cupo person show --curp known").done();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn backup_restored_again_continues_above_all_earlier_numbers() {
    let mut single = Single::with_backup().await;
    let mut greatest = 0;
    // An operator may also forget to raise the incarnation again.
    for incarnation in [2, 2, 3] {
        single.0.lose(1);
        let restored = single.restore(incarnation, "--from copies --accept-loss").json();
        let first = restored["first_number"].as_u64().expect("a number");
        assert!(first > greatest, "first number {first} is not above {greatest}");
        single.start(|status| status.ready).await;
        single.0.types("cupo person register --curp unknown").done();
        greatest = client(&single.0).status(0).await.expect("the node returns its status").revision;
        assert!(greatest >= first);
    }
}
