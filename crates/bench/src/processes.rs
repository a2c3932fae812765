//! Reads what the servers' processes use. Linux reports it; elsewhere the results are empty.

use demo::Servers;
use rustix::process::{Pid, Signal, kill_process};
use std::io;
use std::path::Path;
use std::time::{Duration, Instant};

/// The share of a core below which a server counts as idle.
const IDLE_CORES: f64 = 0.06;

/// How long to wait for the servers to become idle after a short burst of changes.
pub const IDLE_TIMEOUT: Duration = Duration::from_secs(60);

/// Returns the CPU time that each server has used, in seconds.
pub fn cpu_seconds(servers: &Servers) -> Vec<f64> {
    let cpu_of = |process: u32| cpu_seconds_of(Path::new(&format!("/proc/{process}")));
    servers.states().into_iter().filter_map(|(_, state)| cpu_of(state.pid?)).collect()
}

/// Returns the CPU time of the process or thread with this directory in `/proc`, in seconds.
pub fn cpu_seconds_of(directory: &Path) -> Option<f64> {
    let stat = std::fs::read_to_string(directory.join("stat")).ok()?;
    // proc_pid_stat(5): utime and stime, in hundredths of a second.
    let ticks = stat.rsplit_once(')')?.1.split_whitespace().skip(11).take(2);
    ticks.map(|ticks| Some(ticks.parse::<f64>().ok()? / 100.0)).sum()
}

/// Returns the cores that each server used in the `elapsed` time since its CPU time was `before`.
pub fn cores_since(servers: &Servers, before: Vec<f64>, elapsed: Duration) -> Vec<f64> {
    let used = cpu_seconds(servers).into_iter().zip(before).map(|(after, before)| after - before);
    used.map(|seconds| (seconds / elapsed.as_secs_f64() * 100.0).round() / 100.0).collect()
}

/// Returns the first server's resident memory and its peak so far, in megabytes.
pub fn memory_megabytes(servers: &Servers) -> Option<[u64; 2]> {
    memory_megabytes_of(servers.states().first()?.1.pid?)
}

/// Makes a process's peak memory start again from its resident memory; see proc_pid_clear_refs(5).
pub fn reset_peak_memory(process: u32) -> io::Result<()> {
    std::fs::write(format!("/proc/{process}/clear_refs"), "5")
}

/// Returns the ID of a node's process.
pub fn process_id(servers: &Servers, node: u64) -> io::Result<u32> {
    let state = servers.states().into_iter().find(|(id, _)| *id == node);
    let process = state.and_then(|(_, state)| state.pid);
    process.ok_or_else(|| io::Error::other(format!("node {node} is not running")))
}

/// Sends a signal to a process.
pub fn send_signal(process: u32, signal: Signal) -> io::Result<()> {
    let process = i32::try_from(process).ok().and_then(Pid::from_raw);
    Ok(kill_process(process.ok_or_else(|| io::Error::other("invalid process ID"))?, signal)?)
}

/// Returns a process's resident memory and its peak so far, in megabytes.
pub fn memory_megabytes_of(process: u32) -> Option<[u64; 2]> {
    let status = std::fs::read_to_string(format!("/proc/{process}/status")).ok()?;
    let megabytes = |field: &str| {
        let value = status.lines().find_map(|line| line.strip_prefix(field))?;
        Some(value.split_whitespace().next()?.parse::<u64>().ok()? * 1_024 / 1_000_000)
    };
    Some([megabytes("VmRSS:")?, megabytes("VmHWM:")?])
}

/// Waits until each server is nearly idle for one `interval`, but for at most `timeout`. Servers go
/// on indexing and writing checkpoints after a burst of changes. Returns whether they became idle.
pub async fn wait_until_idle(servers: &Servers, interval: Duration, timeout: Duration) -> bool {
    let started = Instant::now();
    while started.elapsed() < timeout {
        let before = cpu_seconds(servers);
        tokio::time::sleep(interval).await;
        if cores_since(servers, before, interval).into_iter().all(|cores| cores < IDLE_CORES) {
            return true;
        }
    }
    false
}
