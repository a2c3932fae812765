//! Tests that a misconfigured or corrupt server fails to start, with a specific reason and remedy.

use crate::support::Cluster;
use crate::support::node::copy_all;
use crate::support::program::{CommandOutput, cupo};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::{Duration, Instant};

/// How long a server that fails at startup may take to exit.
const EXIT_TIMEOUT: Duration = Duration::from_secs(90);

/// A copy of node 2's files, for a test case to modify.
struct NodeFiles {
    node: PathBuf,
    cluster: PathBuf,
    data: PathBuf,
}

impl NodeFiles {
    /// Copies the configuration and data of node 2, which must be stopped.
    fn copy_from(cluster: &Cluster, name: &str) -> Self {
        let folder = cluster.directory().join(name);
        fs::create_dir(&folder).expect("a new directory");
        let node = &cluster.nodes[1];
        let copy = Self {
            node: folder.join("node.toml"),
            cluster: folder.join("cluster.toml"),
            data: folder.join("data"),
        };
        fs::copy(cluster.config_file(), &copy.cluster).expect("a file to copy");
        copy_all(&node.data_dir, &copy.data);
        let text = fs::read_to_string(&node.config)
            .expect("a file to copy")
            .replace(&node.data_dir.display().to_string(), &copy.data.display().to_string());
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
fn largest_file(folder: &Path) -> PathBuf {
    let entries = fs::read_dir(folder).expect("a directory");
    let files = entries.map(|entry| entry.expect("an entry").path());
    let size = |path: &PathBuf| path.metadata().map_or(0, |metadata| metadata.len());
    files.max_by_key(size).expect("the directory is not empty")
}

/// Runs a server that is expected to fail at startup, and returns its output.
fn run_failing_server(copy: &NodeFiles, extra_args: &[&str]) -> CommandOutput {
    let mut command = cupo(&["--lang", "en", "server", "run", "--config"]);
    command.arg(&copy.node).arg("--cluster-file").arg(&copy.cluster).args(extra_args);
    command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the binary starts");
    let deadline = Instant::now() + EXIT_TIMEOUT;
    while child.try_wait().expect("waiting for the child succeeds").is_none() {
        if Instant::now() > deadline {
            drop(child.kill());
            let output = child.wait_with_output().expect("the process has exited");
            panic!("the server is still running: {}", String::from_utf8_lossy(&output.stderr));
        }
        std::thread::sleep(Duration::from_millis(20));
    }
    child.wait_with_output().expect("the process has exited").into()
}

/// Removes the member list from a `cluster.toml`. The list is used only for bootstrap, so removing
/// it does not change the configuration fingerprint that a node checks at startup.
fn strip_member_list(cluster: &Path) {
    let text = fs::read_to_string(cluster).expect("the cluster file is readable");
    let (head, _) = text.split_once("[[members]]").expect("the file lists the initial members");
    fs::write(cluster, head).expect("the file is writable");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn startup_failures_report_reason_and_remedy() {
    let mut cluster = Cluster::start_without_policy().await;
    // Create some data, so that the raft log has entries to corrupt later.
    crate::support::SyntheticCountry::create(&cluster.client(), 3, 1).await;
    let data_in_use = cluster.nodes[0].data_dir.display().to_string();
    let address_in_use = cluster.nodes[0].address.clone();
    cluster.nodes[1].stop().await;

    #[track_caller]
    fn assert_startup_fails(output: &CommandOutput, code: i32, reason: &str, remedy_part: &str) {
        assert_eq!(output.stderr_field("reason"), Some(reason), "{}", output.err);
        assert_eq!(output.code, Some(code), "{}", output.err);
        assert!(
            output.stderr_field("error").is_some_and(|text| !text.is_empty()),
            "{}",
            output.err
        );
        assert!(
            output.stderr_field("what to do").is_some_and(|text| text.contains(remedy_part)),
            "{}",
            output.err
        );
        assert!(output.out.is_empty(), "unexpected stdout: {}", output.out);
    }
    let copy = |name: &str| NodeFiles::copy_from(&cluster, name);

    let files = copy("data-in-use");
    assert_startup_fails(
        &run_failing_server(&files, &["--data", &data_in_use]),
        5,
        "LOCKED",
        "--data",
    );
    let files = copy("listens-elsewhere");
    assert_startup_fails(
        &run_failing_server(&files, &["--listen", &address_in_use]),
        2,
        "LISTEN_IS_NOT_MEMBER",
        "cluster.toml",
    );
    let files = copy("port-in-use");
    strip_member_list(&files.cluster);
    assert_startup_fails(
        &run_failing_server(&files, &["--listen", &address_in_use]),
        5,
        "ADDRESS_IN_USE",
        "--listen",
    );
    let files = copy("another-number");
    strip_member_list(&files.cluster);
    edit(&files.node, "node = 2", "node = 3");
    assert_startup_fails(&run_failing_server(&files, &[]), 5, "OTHER_NODE", "own ID");
    let files = copy("another-cluster");
    edit(&files.cluster, "name = \"three\"", "name = \"four\"");
    assert_startup_fails(&run_failing_server(&files, &[]), 5, "OTHER_CLUSTER", "cluster.toml");
    let files = copy("another-incarnation");
    edit(&files.cluster, "incarnation = 1", "incarnation = 2");
    assert_startup_fails(&run_failing_server(&files, &[]), 5, "OTHER_CLUSTER", "cluster.toml");
    let files = copy("another-fingerprint");
    edit(&files.cluster, "heartbeat_milliseconds = 100", "heartbeat_milliseconds = 90");
    assert_startup_fails(
        &run_failing_server(&files, &[]),
        5,
        "OTHER_FINGERPRINT",
        "cupo config adopt",
    );
    let files = copy("not-loopback");
    assert_startup_fails(
        &run_failing_server(&files, &["--listen", "0.0.0.0:18000"]),
        8,
        "NOT_LOOPBACK",
        "127.0.0.1",
    );
    let files = copy("unknown-key");
    edit(&files.node, "node = 2", "node = 2\nworker_thread = 3");
    assert_startup_fails(
        &run_failing_server(&files, &[]),
        2,
        "CONFIGURATION_KEY_UNKNOWN",
        "worker_threads",
    );
    let files = copy("damaged-identity");
    fs::write(largest_file(&files.data.join("node")), b"something else")
        .expect("the file is writable");
    assert_startup_fails(
        &run_failing_server(&files, &[]),
        1,
        "STORE_DAMAGED",
        "cupo cluster replace",
    );
    let files = copy("damaged-log");
    let log = largest_file(&files.data.join("log"));
    let mut bytes = fs::read(&log).expect("the log file is readable");
    // Corrupt the middle: corruption at the end would look like a torn write after a crash.
    let middle = bytes.iter().rposition(|byte| *byte != 0).expect("the log is not empty") / 2;
    bytes[middle] ^= 0x40;
    fs::write(&log, bytes).expect("the file is writable");
    assert_startup_fails(
        &run_failing_server(&files, &[]),
        1,
        "STORE_DAMAGED",
        "cupo cluster replace",
    );
    let files = copy("no-directory");
    let file = files.node.display().to_string();
    assert_startup_fails(
        &run_failing_server(&files, &["--data", &file]),
        1,
        "DATA_DIRECTORY",
        "--data",
    );

    // The test cases modified only copies, so the original node still starts.
    cluster.nodes[1].start();
    cluster.wait_until_ready().await;
    cluster.wait_until_converged().await;
}
