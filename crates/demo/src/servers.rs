//! Runs three server processes and supervises them.
//!
//! A server that exits without being asked to is restarted after a pause, whether it exited after a
//! fatal error or was killed with `kill -9` from another terminal.

use super::child::{spawn_child, stop_child};
use super::layout::Layout;
use i18n::process;
use std::fs::OpenOptions;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;
use tokio::process::{Child, Command};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinHandle;

/// The time that the last commands get to commit before the servers stop. A leader whose followers
/// stop first would wait for those commands until its shutdown times out.
const LAST_COMMIT_WAIT: Duration = Duration::from_millis(100);

/// The servers of one demo. Dropping them kills their processes.
#[derive(Debug)]
pub struct Servers {
    servers: Vec<Server>,
}

/// One server.
#[derive(Debug)]
struct Server {
    node: u64,
    address: String,
    state: watch::Receiver<ProcessState>,
    commands: mpsc::Sender<SupervisorCommand>,
    supervisor: JoinHandle<()>,
}

/// The state of a server's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ProcessState {
    /// The process ID, or `None` while the server is down.
    pub pid: Option<u32>,
    /// Number of times the server was started.
    pub start_count: u32,
}

/// A change in a server's process state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerEvent {
    /// The server exited.
    Exited {
        /// The node ID.
        node: u64,
        /// The exit status, as text.
        status: String,
    },
    /// The server was restarted.
    Restarted {
        /// The node ID.
        node: u64,
        /// The new process ID.
        process: u32,
    },
    /// The server could not be started.
    StartFailed {
        /// The node ID.
        node: u64,
        /// The error message.
        message: String,
    },
}

#[derive(Clone, Copy, Debug)]
enum SupervisorCommand {
    /// Send `SIGKILL`.
    Kill,
    /// Stop gracefully.
    Stop,
}

impl Servers {
    /// Starts the servers of a layout. Later exits and restarts are sent to `events`. Each
    /// server holds a clone of that sender until its process has exited for the last time.
    /// The servers run `other_program` if it is given, and otherwise this program.
    ///
    /// # Errors
    /// Fails if a process cannot be spawned.
    pub fn start(
        layout: &Layout,
        other_program: Option<&Path>,
        restart_pause: Duration,
        events: &mpsc::UnboundedSender<ServerEvent>,
    ) -> io::Result<Self> {
        Self::spawn(layout, other_program, restart_pause, events, true)
    }

    /// Like [`Self::start`], but the servers book even without a policy, and so for people who are
    /// not registered.
    ///
    /// # Errors
    /// Fails if a process cannot be spawned.
    pub fn start_for_bench(
        layout: &Layout,
        other_program: Option<&Path>,
        restart_pause: Duration,
        events: &mpsc::UnboundedSender<ServerEvent>,
    ) -> io::Result<Self> {
        Self::spawn(layout, other_program, restart_pause, events, false)
    }

    fn spawn(
        layout: &Layout,
        other_program: Option<&Path>,
        restart_pause: Duration,
        events: &mpsc::UnboundedSender<ServerEvent>,
        requires_policy: bool,
    ) -> io::Result<Self> {
        let program = other_program.map_or_else(std::env::current_exe, |file| Ok(file.into()))?;
        let mut servers = Vec::new();
        for node in layout.nodes() {
            let process = ProcessSpec {
                node: node.number,
                program: program.clone(),
                requires_policy,
                config: node.config.clone(),
                log: node.log.clone(),
            };
            let child = process.start()?;
            let (state_sender, state) =
                watch::channel(ProcessState { pid: child.id(), start_count: 1 });
            let (commands, command_receiver) = mpsc::channel(8);
            let supervisor = Supervisor {
                process,
                state_sender,
                command_receiver,
                events: events.clone(),
                restart_pause,
            };
            servers.push(Server {
                node: node.number,
                address: node.address.clone(),
                state,
                commands,
                supervisor: tokio::spawn(supervisor.run(child)),
            });
        }
        Ok(Self { servers })
    }

    /// Returns the servers' client addresses.
    #[must_use]
    pub fn addresses(&self) -> Vec<String> {
        self.servers.iter().map(|server| server.address.clone()).collect()
    }

    /// Returns each server's node ID and process state.
    #[must_use]
    pub fn states(&self) -> Vec<(u64, ProcessState)> {
        self.servers.iter().map(|server| (server.node, *server.state.borrow())).collect()
    }

    /// Kills a server with `SIGKILL`. It is restarted after the pause.
    pub async fn kill(&self, node: u64) {
        if let Some(server) = self.servers.iter().find(|server| server.node == node) {
            // If the supervisor has ended, there is nothing left to kill.
            let _ = server.commands.send(SupervisorCommand::Kill).await;
        }
    }

    /// Stops all servers gracefully, and kills those that take too long.
    pub async fn stop(self) {
        tokio::time::sleep(LAST_COMMIT_WAIT).await;
        for server in &self.servers {
            let _ = server.commands.send(SupervisorCommand::Stop).await;
        }
        for server in self.servers {
            let _ = server.supervisor.await;
        }
    }
}

/// The parameters for starting a server.
#[derive(Debug)]
struct ProcessSpec {
    node: u64,
    program: PathBuf,
    requires_policy: bool,
    config: PathBuf,
    log: PathBuf,
}

impl ProcessSpec {
    fn start(&self) -> io::Result<Child> {
        let log = OpenOptions::new().create(true).append(true).open(&self.log)?;
        let mut command = self.command();
        command.stdout(log.try_clone()?).stderr(log);
        spawn_child(&mut command)
    }

    /// Builds the server's command line, with the demo's language.
    fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        for unknown in configuration::unknown_in_environment() {
            // Remove the unknown environment variable, because a server would refuse to start with
            // it. The user has already been warned about it.
            command.env_remove(unknown.name);
        }
        if !self.requires_policy {
            command.env(configuration::WITHOUT_POLICY_VARIABLE, "1");
        }
        command
            .args(["--lang", process::current().code()])
            .args(["server", "run", "--config"])
            .arg(&self.config);
        command
    }
}

/// Supervises one server and restarts it when it exits.
struct Supervisor {
    process: ProcessSpec,
    state_sender: watch::Sender<ProcessState>,
    command_receiver: mpsc::Receiver<SupervisorCommand>,
    events: mpsc::UnboundedSender<ServerEvent>,
    restart_pause: Duration,
}

impl Supervisor {
    async fn run(mut self, mut child: Child) {
        loop {
            tokio::select! {
                exit = child.wait() => {
                    let status =
                        exit.map_or_else(|error| error.to_string(), |status| status.to_string());
                    self.on_exit(status);
                    match self.restart().await {
                        Some(started) => child = started,
                        None => return,
                    }
                }
                command = self.command_receiver.recv() => match command {
                    Some(SupervisorCommand::Kill) => {
                        // The process may have just exited on its own.
                        let _ = child.start_kill();
                    }
                    Some(SupervisorCommand::Stop) => return stop_child(&mut child).await,
                    None => return drop(child.kill().await),
                },
            }
        }
    }

    fn on_exit(&self, status: String) {
        self.state_sender.send_modify(|state| state.pid = None);
        let _ = self.events.send(ServerEvent::Exited { node: self.process.node, status });
    }

    /// Restarts the server after the pause, retrying until it starts. Returns `None` if asked to
    /// stop meanwhile.
    async fn restart(&mut self) -> Option<Child> {
        loop {
            tokio::select! {
                () = tokio::time::sleep(self.restart_pause) => {}
                command = self.command_receiver.recv() => match command {
                    Some(SupervisorCommand::Kill) => continue,
                    Some(SupervisorCommand::Stop) | None => return None,
                },
            }
            let node = self.process.node;
            match self.process.start() {
                Ok(child) => {
                    let pid = child.id();
                    self.state_sender.send_modify(|state| {
                        *state = ProcessState { pid, start_count: state.start_count + 1 };
                    });
                    let process = pid.unwrap_or_default();
                    let _ = self.events.send(ServerEvent::Restarted { node, process });
                    return Some(child);
                }
                Err(error) => {
                    let message = error.to_string();
                    let _ = self.events.send(ServerEvent::StartFailed { node, message });
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_use_the_demos_language() {
        let path = PathBuf::from("node.toml");
        let process = ProcessSpec {
            node: 1,
            program: "cupo".into(),
            requires_policy: true,
            config: path.clone(),
            log: path,
        };
        let command = process.command();
        let arguments: Vec<_> =
            command.as_std().get_args().map(|word| word.to_string_lossy()).collect();
        let current_language = process::current();
        assert_eq!(i18n::Language::from_tag(&arguments[1]), Some(current_language));
        assert_eq!(
            arguments,
            ["--lang", current_language.code(), "server", "run", "--config", "node.toml"]
        );
    }
}
