//! A shell that runs a manual's commands verbatim.
//!
//! It works in a temporary directory with copies of the `cluster` examples. The ports are changed,
//! because another test or a demo may use the documented ones, and all hosts are mapped to this
//! machine.

use super::machine::{CorePermit, first_free_port, reserve_core};
use super::program::{CommandOutput, cupo, root, send_signal};
use rustix::process::Signal;
use std::fs::{self, File};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use tempfile::TempDir;

/// A shell session. Dropping it kills the servers started in it.
pub struct Terminal {
    folder: TempDir,
    port: u16,
    /// The `export` lines that apply to later commands.
    exports: Vec<String>,
    /// Background processes, each with its command line.
    servers: Vec<(String, Child)>,
    _permit: CorePermit,
}

impl Terminal {
    /// Opens a session in a new directory.
    pub async fn open() -> Self {
        let permit = reserve_core().await;
        let folder = tempfile::tempdir().expect("a temporary directory");
        let exports = vec!["export CUPO_LANG=en".to_owned()];
        let servers = Vec::new();
        let terminal = Self { folder, port: first_free_port(), exports, servers, _permit: permit };
        let example = "cluster/three";
        let target = terminal.folder().join(example);
        fs::create_dir_all(&target).expect("a new directory");
        for entry in fs::read_dir(root().join(example)).expect("the example directory exists") {
            let file = entry.expect("an entry").path();
            let text = fs::read_to_string(&file).expect("the example file is readable");
            let name = file.file_name().expect("a file has a name");
            fs::write(target.join(name), terminal.with_test_ports(&text))
                .expect("the file is writable");
        }
        terminal
    }

    /// Returns the working directory.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Returns a node's listen address.
    pub fn address(&self, node: u16) -> String {
        format!("127.0.0.1:{}", self.port + node - 1)
    }

    fn with_test_ports(&self, text: &str) -> String {
        (0..8).fold(text.replace("10.0.0.", "127.0.0."), |text, nth| {
            text.replace(&format!(":{}", 7_401 + nth), &format!(":{}", self.port + nth))
        })
    }

    /// Runs a command line and waits for it. A line that ends with `&` runs in the background.
    pub fn run(&mut self, line: &str) -> CommandOutput {
        let line = self.with_test_ports(line);
        if line.starts_with("export ") {
            self.exports.push(line);
            return CommandOutput { code: Some(0), out: String::new(), err: String::new() };
        }
        if let Some(server) = line.strip_suffix(" &") {
            // `exec` replaces the shell, so that signals reach the server.
            let mut shell = self.shell(&format!("exec {server}"));
            let log = File::options()
                .create(true)
                .append(true)
                .open(self.folder().join("log"))
                .expect("a log");
            shell.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
            self.servers.push((line, shell.spawn().expect("a shell")));
            return CommandOutput { code: Some(0), out: String::new(), err: String::new() };
        }
        self.shell(&line).output().expect("a shell").into()
    }

    fn shell(&self, line: &str) -> Command {
        // `cupo` resolves to the built binary and does not inherit this test's cupo settings.
        let clean = cupo(&[]);
        let program =
            Path::new(clean.get_program()).parent().expect("the binary has a parent directory");
        let path = std::env::var("PATH").unwrap_or_default();
        let mut shell = Command::new("bash");
        for (variable, value) in clean.get_envs() {
            match value {
                Some(value) => shell.env(variable, value),
                None => shell.env_remove(variable),
            };
        }
        let script = format!("{}\n{line}", self.exports.join("\n"));
        shell.env("PATH", format!("{}:{path}", program.display())).current_dir(self.folder());
        shell.args(["-c", &script]);
        shell
    }

    /// Simulates the loss of a machine: kills the node and deletes its data.
    pub fn destroy_node(&mut self, node: u16) {
        self.signal_and_wait(node, Signal::KILL);
        let data = self.folder().join(format!("data/three/node-{node}"));
        fs::remove_dir_all(data).expect("the data directory exists");
    }

    /// Stops a node gracefully.
    pub fn stop(&mut self, node: u16) {
        self.signal_and_wait(node, Signal::TERM);
    }

    fn signal_and_wait(&mut self, node: u16, signal: Signal) {
        let file = format!("node-{node}.toml");
        let index = self.servers.iter().position(|(line, _)| line.contains(&file));
        let (_, mut server) = self.servers.remove(index.expect("the node was started"));
        send_signal(&server, signal);
        server.wait().expect("waiting for the child succeeds");
    }

    /// Returns the last 30 lines of the servers' log.
    pub fn log(&self) -> String {
        let all = fs::read_to_string(self.folder().join("log")).unwrap_or_default();
        let lines: Vec<&str> = all.lines().collect();
        lines[lines.len().saturating_sub(30)..].join("\n")
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        for (_, server) in &mut self.servers {
            // The server may have exited already.
            drop(server.kill());
            drop(server.wait());
        }
        if std::thread::panicking() {
            eprintln!("{}", self.log());
        }
    }
}
