//! Tests that a misconfigured or corrupt server fails to start, with a specific reason and remedy.

use crate::support::Cluster;
use crate::support::node::copy_all;
use crate::support::program::{Said, cupo};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

/// How long such a server may take to exit.
const END_TIMEOUT: Duration = Duration::from_secs(10);

/// A copy of node 2's files, for a test case to modify.
struct Copy {
    node: PathBuf,
    cluster: PathBuf,
    data: PathBuf,
}

impl Copy {
    /// Copies the configuration and data of node 2, which must be stopped.
    fn of(cluster: &Cluster, name: &str) -> Self {
        let folder = cluster.directory().join(name);
        fs::create_dir(&folder).expect("a new directory");
        let node = &cluster.nodes[1];
        let copy = Self {
            node: folder.join("node.toml"),
            cluster: folder.join("cluster.toml"),
            data: folder.join("data"),
        };
        fs::copy(cluster.file(), &copy.cluster).expect("a file to copy");
        copy_all(&node.data, &copy.data);
        let text = fs::read_to_string(&node.config).expect("a file to copy");
        let text = text.replace(&node.data.display().to_string(), &copy.data.display().to_string());
        fs::write(&copy.node, text).expect("the file is writable");
        copy
    }
}

fn edit(file: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(file).expect("a file to edit");
    assert!(text.contains(from), "{from:?} is not in {text}");
    fs::write(file, text.replace(from, to)).expect("the file is writable");
}

/// Returns the largest file in a directory.
fn largest(folder: &Path) -> PathBuf {
    let entries = fs::read_dir(folder).expect("a directory");
    let files = entries.map(|entry| entry.expect("an entry").path());
    let size = |path: &PathBuf| path.metadata().map_or(0, |about| about.len());
    files.max_by_key(size).expect("the directory is not empty")
}

/// Runs a server that is expected to fail at startup, and returns its output.
fn refuse(copy: &Copy, more: &[&str]) -> Said {
    let mut command = cupo(&["--lang", "en", "server", "run", "--config"]);
    command.arg(&copy.node).arg("--cluster-file").arg(&copy.cluster).args(more);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the binary starts");
    let until = Instant::now() + END_TIMEOUT;
    while child.try_wait().expect("waiting for the child succeeds").is_none() {
        if Instant::now() > until {
            drop(child.kill());
            let output = child.wait_with_output().expect("the process has exited");
            panic!("the server is still running: {}", String::from_utf8_lossy(&output.stderr));
        }
        std::thread::sleep(Duration::from_millis(20));
    }
    child.wait_with_output().expect("the process has exited").into()
}

/// Removes the member list, which is used only for bootstrap and is not part of the fingerprint.
fn without_members(cluster: &Path) {
    let text = fs::read_to_string(cluster).expect("the cluster file is readable");
    let (head, _) = text.split_once("[[members]]").expect("the file lists the initial members");
    fs::write(cluster, head).expect("the file is writable");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn startup_failures_report_reason_and_remedy() {
    let mut cluster = Cluster::start().await;
    // Write some log entries, so that there is something to corrupt.
    crate::support::Nation::found(&cluster.client(), 3, 1).await;
    let running = cluster.nodes[0].data.display().to_string();
    let taken = cluster.nodes[0].address.clone();
    cluster.nodes[1].stop().await;

    #[track_caller]
    fn check(said: &Said, code: i32, reason: &str, word: &str) {
        assert_eq!(said.told("reason"), Some(reason), "{}", said.err);
        assert_eq!(said.code, Some(code), "{}", said.err);
        assert!(said.told("error").is_some_and(|what| !what.is_empty()), "{}", said.err);
        assert!(said.told("what to do").is_some_and(|what| what.contains(word)), "{}", said.err);
        assert!(said.out.is_empty(), "unexpected stdout: {}", said.out);
    }
    let copy = |name: &str| Copy::of(&cluster, name);

    let one = copy("data-in-use");
    check(&refuse(&one, &["--data", &running]), 5, "LOCKED", "--data");
    let one = copy("listens-elsewhere");
    check(&refuse(&one, &["--listen", &taken]), 2, "LISTEN_IS_NOT_MEMBER", "cluster.toml");
    let one = copy("port-in-use");
    without_members(&one.cluster);
    check(&refuse(&one, &["--listen", &taken]), 5, "ADDRESS_IN_USE", "--listen");
    let one = copy("another-number");
    without_members(&one.cluster);
    edit(&one.node, "node = 2", "node = 3");
    check(&refuse(&one, &[]), 5, "OTHER_NODE", "own number");
    let one = copy("another-cluster");
    edit(&one.cluster, "name = \"three\"", "name = \"four\"");
    check(&refuse(&one, &[]), 5, "OTHER_CLUSTER", "cluster.toml");
    let one = copy("another-incarnation");
    edit(&one.cluster, "incarnation = 1", "incarnation = 2");
    check(&refuse(&one, &[]), 5, "OTHER_CLUSTER", "cluster.toml");
    let one = copy("another-fingerprint");
    edit(&one.cluster, "heartbeat_milliseconds = 100", "heartbeat_milliseconds = 90");
    check(&refuse(&one, &[]), 5, "OTHER_FINGERPRINT", "cupo config adopt");
    let one = copy("not-loopback");
    check(&refuse(&one, &["--listen", "0.0.0.0:18000"]), 8, "NOT_LOOPBACK", "127.0.0.1");
    let one = copy("unknown-key");
    edit(&one.node, "node = 2", "node = 2\nworker_thread = 3");
    check(&refuse(&one, &[]), 2, "CONFIGURATION_KEY_UNKNOWN", "worker_threads");
    let one = copy("damaged-identity");
    fs::write(largest(&one.data.join("node")), b"something else").expect("the file is writable");
    check(&refuse(&one, &[]), 1, "STORE_DAMAGED", "cupo cluster replace");
    let one = copy("damaged-log");
    let log = largest(&one.data.join("log"));
    let mut bytes = fs::read(&log).expect("the log file is readable");
    // Corrupt the middle: corruption at the end would look like a torn write after a crash.
    let middle = bytes.iter().rposition(|byte| *byte != 0).expect("the log is not empty") / 2;
    bytes[middle] ^= 0x40;
    fs::write(&log, bytes).expect("the file is writable");
    check(&refuse(&one, &[]), 1, "STORE_DAMAGED", "cupo cluster replace");
    let one = copy("no-directory");
    let file = one.node.display().to_string();
    check(&refuse(&one, &["--data", &file]), 1, "DATA_DIRECTORY", "--data");

    // The original node was not affected by any of this.
    cluster.nodes[1].start();
    cluster.ready().await;
    cluster.agreed().await;
}
