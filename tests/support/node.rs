//! One server: its files, and control over its process.

use super::program::{cupo, isolated_command, send_signal};
use super::wait::WAIT_TIMEOUT;
use rustix::process::Signal;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, ExitStatus, Stdio};
use std::time::{Duration, Instant};

/// One server of a test cluster. Dropping it kills its process.
#[derive(Debug)]
pub struct Node {
    /// The node ID, starting at 1.
    pub id: u64,
    /// The address that clients connect to.
    pub address: String,
    /// The node's configuration file.
    pub config: PathBuf,
    /// The path of `cluster.toml`, or `None` to use the file next to the node's configuration.
    pub cluster_config: Option<PathBuf>,
    /// The binary to run, or `None` to run the binary built from this workspace.
    pub program: Option<PathBuf>,
    /// A command that wraps the binary, for example to set resource limits. Empty by default. It
    /// must `exec` the binary, not run it as a child.
    pub wrapper: Vec<String>,
    /// Whether the node books only once the cluster has a policy, as in production. It is off by
    /// default, so that a test without a policy can book for people who are not registered.
    pub requires_policy: bool,
    /// The data directory.
    pub data_dir: PathBuf,
    /// The file that receives stdout and stderr.
    pub log: PathBuf,
    child: Option<Child>,
}

impl Node {
    /// Creates a stopped node whose files are named after `name`.
    pub fn new(id: u64, address: String, directory: &Path, name: &str) -> Self {
        Self {
            id,
            address,
            config: directory.join(format!("{name}.toml")),
            cluster_config: None,
            program: None,
            wrapper: Vec::new(),
            requires_policy: false,
            data_dir: directory.join(name),
            log: directory.join(format!("{name}.log")),
            child: None,
        }
    }

    /// Returns a command for this node's binary.
    pub fn command(&self, arguments: &[&str]) -> Command {
        let mut command = self.program.as_deref().map_or_else(|| cupo(&[]), isolated_command);
        command.args(arguments);
        command
    }

    /// Starts the process without waiting for it to be ready.
    pub fn start(&mut self) {
        assert!(self.child.is_none(), "node {} is already running", self.id);
        let open = || File::options().create(true).append(true).open(&self.log);
        let out = open().expect("a log");
        let err = open().expect("a log");
        let mut command = self.command(&["--lang", "en", "server", "run", "--config"]);
        if let [program, args @ ..] = &self.wrapper[..] {
            let mut outer = Command::new(program);
            outer.args(args);
            command = wrap_command(outer, &command);
        }
        command.arg(&self.config);
        if let Some(file) = &self.cluster_config {
            command.arg("--cluster-file").arg(file);
        }
        if !self.requires_policy {
            command.env("BENCH_WITHOUT_POLICY", "1");
        }
        command.stdin(Stdio::null()).stdout(out).stderr(err);
        self.child = Some(command.spawn().expect("the binary starts"));
    }

    /// Sends `SIGKILL` and waits for the process to exit.
    pub fn kill(&mut self) {
        if let Some(mut child) = self.child.take() {
            // The process may have just exited on its own.
            drop(child.kill());
            child.wait().expect("waiting for the child succeeds");
        }
    }

    /// Sends `SIGTERM` and waits for a successful exit.
    pub async fn stop(&mut self) -> ExitStatus {
        self.signal(Signal::TERM);
        let status = self.wait_for_exit().await;
        assert!(status.success(), "node {} stopped with {status}", self.id);
        status
    }

    /// Waits for the process to exit.
    pub async fn wait_for_exit(&mut self) -> ExitStatus {
        let child = self.child.as_mut().expect("the node is running");
        let deadline = Instant::now() + WAIT_TIMEOUT;
        let status = loop {
            if let Some(status) = child.try_wait().expect("waiting for the child succeeds") {
                break status;
            }
            assert!(Instant::now() < deadline, "node {} did not exit", self.id);
            tokio::time::sleep(Duration::from_millis(20)).await;
        };
        self.child = None;
        status
    }

    /// Returns whether the process is running.
    pub fn is_running(&mut self) -> bool {
        self.child.as_mut().is_some_and(|child| child.try_wait().is_ok_and(|exit| exit.is_none()))
    }

    /// Returns the process ID.
    pub fn pid(&self) -> u32 {
        self.child.as_ref().expect("the node is running").id()
    }

    /// Sends a signal to the process.
    pub fn signal(&self, signal: Signal) {
        send_signal(self.child.as_ref().expect("the node is running"), signal);
    }

    /// Returns the resident memory in bytes.
    pub fn resident_bytes(&self) -> u64 {
        self.memory_bytes("VmRSS:")
    }

    /// Returns the resident memory in bytes, without the pages of the binary and of other files,
    /// which the kernel may load and evict at any time.
    pub fn anonymous_resident_bytes(&self) -> u64 {
        self.memory_bytes("RssAnon:")
    }

    fn memory_bytes(&self, label: &str) -> u64 {
        let status = fs::read_to_string(format!("/proc/{}/status", self.pid()))
            .expect("/proc has the status of a running process");
        let line = status.lines().find_map(|line| line.strip_prefix(label));
        let kibibytes = line.and_then(|line| line.trim().strip_suffix(" kB")?.parse::<u64>().ok());
        kibibytes.expect("the status has that line") << 10
    }

    /// Returns the whole log.
    pub fn read_log(&self) -> String {
        fs::read_to_string(&self.log).unwrap_or_default()
    }

    /// Returns the last 30 lines of the log.
    pub fn log_tail(&self) -> String {
        let all = self.read_log();
        let lines: Vec<&str> = all.lines().collect();
        lines[lines.len().saturating_sub(30)..].join("\n")
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.kill();
    }
}

/// Makes `outer` run `inner`, with the environment of `inner`.
fn wrap_command(mut outer: Command, inner: &Command) -> Command {
    outer.arg(inner.get_program()).args(inner.get_args());
    for (variable, value) in inner.get_envs() {
        match value {
            Some(value) => outer.env(variable, value),
            None => outer.env_remove(variable),
        };
    }
    outer
}

/// Copies a directory recursively. The target must be absent or empty.
pub fn copy_all(from: &Path, to: &Path) {
    fs::create_dir_all(to).expect("a new directory");
    for entry in fs::read_dir(from).expect("a directory to copy") {
        let entry = entry.expect("an entry");
        let target = to.join(entry.file_name());
        if entry.path().is_dir() {
            copy_all(&entry.path(), &target);
        } else {
            fs::copy(entry.path(), target).expect("a file to copy");
        }
    }
}
