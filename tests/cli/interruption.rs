//! Stopping `cupo demo` or `cupo bench` leaves no process and no temporary file.

use crate::support::machine::{reserve_all_cores, reserve_core};
use crate::support::program::cupo;
use rustix::process::{Pid, Signal, kill_process};
use std::fs;
use std::net::TcpListener;
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};
use tempfile::TempDir;
use tokio::signal::unix::{SignalKind, signal};

/// How long a command may take to start or stop its servers on a slow machine.
const START_STOP_TIMEOUT: Duration = Duration::from_secs(120);

const DEMO_COMMAND: &str = "demo --facilities 32 --rate 1 --for 300s";

/// A running command with its own folder for temporary files. It is killed on drop.
struct RunningCommand {
    process: Child,
    children: Vec<u32>,
    temporary: TempDir,
}

impl RunningCommand {
    /// Starts a command, and waits until it has started this many child processes.
    async fn start(arguments: &str, child_count: usize) -> Self {
        let temporary = tempfile::tempdir().expect("a temporary directory");
        let mut command = cupo(&arguments.split(' ').collect::<Vec<_>>());
        command.env("TMPDIR", temporary.path()).stdout(Stdio::null());
        let process = command.spawn().expect("the binary starts");
        let mut run = Self { process, children: Vec::new(), temporary };
        wait_until(arguments, || {
            assert!(!run.has_exited(), "{arguments} exited early");
            run.children = running_children(run.process.id());
            run.children.len() >= child_count
        })
        .await;
        assert_eq!(run.temporary_entries(), 1, "{arguments} uses the temporary folder");
        run
    }

    /// Sends a signal, and waits until the command and all its children have exited.
    async fn stop(&mut self, signal: Signal) {
        kill_process(Pid::from_child(&self.process), signal).expect("the signal is sent");
        wait_until("the command exits", || self.has_exited()).await;
        let have_exited = || self.children.iter().all(|child| parent_if_running(*child).is_none());
        wait_until("its children exit", have_exited).await;
    }

    fn has_exited(&mut self) -> bool {
        self.process.try_wait().expect("waiting for the command succeeds").is_some()
    }

    fn temporary_entries(&self) -> usize {
        fs::read_dir(self.temporary.path()).expect("the folder is readable").count()
    }
}

impl Drop for RunningCommand {
    fn drop(&mut self) {
        drop(self.process.kill());
        drop(self.process.wait());
    }
}

async fn wait_until(description: &str, mut condition: impl FnMut() -> bool) {
    let deadline = Instant::now() + START_STOP_TIMEOUT;
    while !condition() {
        assert!(Instant::now() < deadline, "timed out: {description}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Returns the ID of a process's parent; `None` if the process has exited.
fn parent_if_running(process: u32) -> Option<u32> {
    let stat = fs::read_to_string(format!("/proc/{process}/stat")).ok()?;
    let mut fields = stat.rsplit_once(") ")?.1.split(' ');
    fields.next().filter(|state| *state != "Z")?;
    fields.next()?.parse().ok()
}

fn running_children(parent: u32) -> Vec<u32> {
    let entries = fs::read_dir("/proc").expect("/proc is readable").flatten();
    let processes = entries.filter_map(|entry| entry.file_name().to_str()?.parse().ok());
    processes.filter(|process| parent_if_running(*process) == Some(parent)).collect()
}

/// Binds the port that a demo uses as a lock on the default ports. The demo in this test then finds
/// them taken and picks others.
fn reserve_default_ports() -> Option<TcpListener> {
    TcpListener::bind("127.0.0.1:7409").ok()
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn interrupted_demo_leaves_nothing_behind() {
    let _permit = reserve_core().await;
    for signal in [Signal::TERM, Signal::INT, Signal::HUP, Signal::KILL] {
        assert_cleans_up(DEMO_COMMAND, 3, signal).await;
    }
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn interrupted_benchmark_leaves_nothing_behind() {
    let _permit = reserve_all_cores().await;
    for (arguments, child_count, signal) in [
        // Four children (three servers and the echo server) mean that the measurement has started.
        ("bench unary --facilities 32 --for 300s", 4, Signal::TERM),
        ("bench unary --facilities 32 --for 300s", 4, Signal::KILL),
        // Send the signal while the servers are still starting.
        ("bench failover --facilities 32", 3, Signal::INT),
        ("bench bulk --facilities 32 --for 300s", 1, Signal::HUP),
        // Send the signal while the benchmark's second cluster is starting.
        ("bench login --facilities 32 --for 300s", 7, Signal::TERM),
    ] {
        assert_cleans_up(arguments, child_count, signal).await;
    }
}

/// Asserts that the command's children exit, and that it removes its files unless it is killed.
async fn assert_cleans_up(arguments: &str, child_count: usize, stop_signal: Signal) {
    let _ports = reserve_default_ports();
    // Under `nohup`, the command would inherit an ignored SIGHUP. Installing a handler prevents
    // that, because children get the default action instead.
    let _handler = signal(SignalKind::hangup()).expect("a handler can be installed");

    let mut run = RunningCommand::start(arguments, child_count).await;
    run.stop(stop_signal).await;

    if stop_signal != Signal::KILL {
        assert_eq!(run.temporary_entries(), 0, "{arguments}, {stop_signal:?}");
    }
}
