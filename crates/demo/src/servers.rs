//! Runs three server processes and supervises them.
//!
//! A server that exits unexpectedly is restarted after a pause. Servers exit on purpose after a
//! fatal error, and `kill -9` from another terminal looks the same.

use super::layout::Layout;
use i18n::process;
use std::fs::{File, OpenOptions};
use std::io;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;
use tokio::process::{Child, Command};
use tokio::sync::{mpsc, watch};
use tokio::task::JoinHandle;

/// How long a server may take to stop gracefully before it is killed.
const STOP_PATIENCE: Duration = Duration::from_secs(10);

/// The servers of one demo.
#[derive(Debug)]
pub struct Servers {
    servers: Vec<Server>,
}

/// One server.
#[derive(Debug)]
struct Server {
    node: u64,
    address: String,
    life: watch::Receiver<Life>,
    orders: mpsc::Sender<Order>,
    keeper: JoinHandle<()>,
}

/// The state of a server's process.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Life {
    /// The process ID, or `None` while the server is down.
    pub process: Option<u32>,
    /// Number of times the server was started.
    pub starts: u32,
}

/// A change in a server's process state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Happening {
    /// The server exited.
    Died {
        /// The node ID.
        node: u64,
        /// The exit status, as text.
        how: String,
    },
    /// The server was restarted.
    Restarted {
        /// The node ID.
        node: u64,
        /// The new process ID.
        process: u32,
    },
    /// The server could not be started.
    Unstartable {
        /// The node ID.
        node: u64,
        /// The error message.
        why: String,
    },
}

#[derive(Clone, Copy, Debug)]
enum Order {
    /// Send `SIGKILL`.
    Kill,
    /// Stop gracefully.
    Stop,
}

impl Servers {
    /// Starts the servers of a layout. Later exits and restarts are sent to `happenings`.
    ///
    /// # Errors
    /// Fails if a process cannot be spawned.
    pub fn start(
        layout: &Layout,
        restart_pause: Duration,
        happenings: &mpsc::UnboundedSender<Happening>,
    ) -> io::Result<Self> {
        let program = std::env::current_exe()?;
        let mut servers = Vec::new();
        for node in layout.nodes() {
            let process = Process {
                node: node.number,
                program: program.clone(),
                config: node.config.clone(),
                log: node.log.clone(),
            };
            let child = process.start()?;
            let (tell, life) = watch::channel(Life { process: child.id(), starts: 1 });
            let (orders, taken) = mpsc::channel(8);
            let keeper =
                Keeper { process, tell, taken, happenings: happenings.clone(), restart_pause };
            servers.push(Server {
                node: node.number,
                address: node.address.clone(),
                life,
                orders,
                keeper: tokio::spawn(keeper.run(child)),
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
    pub fn lives(&self) -> Vec<(u64, Life)> {
        self.servers.iter().map(|server| (server.node, *server.life.borrow())).collect()
    }

    /// Kills a server with `SIGKILL`. It is restarted after the pause.
    pub async fn kill(&self, node: u64) {
        if let Some(server) = self.servers.iter().find(|server| server.node == node) {
            // If the supervisor has ended, there is nothing left to kill.
            let _ = server.orders.send(Order::Kill).await;
        }
    }

    /// Stops all servers gracefully, and kills those that take too long.
    pub async fn stop(self) {
        for server in &self.servers {
            let _ = server.orders.send(Order::Stop).await;
        }
        for server in self.servers {
            let _ = server.keeper.await;
        }
    }
}

/// The parameters for starting a server.
#[derive(Debug)]
struct Process {
    node: u64,
    program: PathBuf,
    config: PathBuf,
    log: PathBuf,
}

impl Process {
    fn start(&self) -> io::Result<Child> {
        let log = append(&self.log)?;
        self.command()
            .stdin(Stdio::null())
            .stdout(Stdio::from(log.try_clone()?))
            .stderr(Stdio::from(log))
            // Use a separate process group, so that Ctrl-C reaches only the demo, which then stops
            // its servers gracefully.
            .process_group(0)
            .kill_on_drop(true)
            .spawn()
    }

    /// Builds the server's command line, with the demo's language.
    fn command(&self) -> Command {
        let mut command = Command::new(&self.program);
        for unknown in configuration::unknown_here() {
            // The user was already warned about this unknown variable, and a server would reject
            // it.
            command.env_remove(unknown.name);
        }
        command
            .args(["--lang", process::spoken().code()])
            .args(["server", "run", "--config"])
            .arg(&self.config);
        command
    }
}

fn append(log: &Path) -> io::Result<File> {
    OpenOptions::new().create(true).append(true).open(log)
}

/// Supervises one server and restarts it when it exits.
struct Keeper {
    process: Process,
    tell: watch::Sender<Life>,
    taken: mpsc::Receiver<Order>,
    happenings: mpsc::UnboundedSender<Happening>,
    restart_pause: Duration,
}

impl Keeper {
    async fn run(mut self, mut child: Child) {
        loop {
            tokio::select! {
                ended = child.wait() => {
                    let how = ended.map_or_else(|error| error.to_string(), |how| how.to_string());
                    self.died(how);
                    match self.restart().await {
                        Some(started) => child = started,
                        None => return,
                    }
                }
                order = self.taken.recv() => match order {
                    Some(Order::Kill) => {
                        // The process may have just exited on its own.
                        let _ = child.start_kill();
                    }
                    Some(Order::Stop) | None => return stop(&mut child).await,
                },
            }
        }
    }

    fn died(&self, how: String) {
        self.tell.send_modify(|life| life.process = None);
        let _ = self.happenings.send(Happening::Died { node: self.process.node, how });
    }

    /// Restarts the server after the pause, retrying until it starts. Returns `None` if asked to
    /// stop meanwhile.
    async fn restart(&mut self) -> Option<Child> {
        loop {
            tokio::select! {
                () = tokio::time::sleep(self.restart_pause) => {}
                order = self.taken.recv() => match order {
                    Some(Order::Kill) => continue,
                    Some(Order::Stop) | None => return None,
                },
            }
            let node = self.process.node;
            match self.process.start() {
                Ok(child) => {
                    let process = child.id();
                    self.tell.send_modify(|life| {
                        *life = Life { process, starts: life.starts + 1 };
                    });
                    let process = process.unwrap_or_default();
                    let _ = self.happenings.send(Happening::Restarted { node, process });
                    return Some(child);
                }
                Err(error) => {
                    let why = error.to_string();
                    let _ = self.happenings.send(Happening::Unstartable { node, why });
                }
            }
        }
    }
}

/// Sends `SIGTERM`, and kills the server if it does not exit in time. Uses the `kill` command,
/// because sending the signal directly would need unsafe code.
async fn stop(child: &mut Child) {
    if let Some(process) = child.id() {
        let asked = Command::new("kill").arg("-TERM").arg(process.to_string()).status().await;
        if asked.is_ok_and(|status| status.success()) {
            let ended = tokio::time::timeout(STOP_PATIENCE, child.wait()).await;
            if ended.is_ok() {
                return;
            }
        }
    }
    let _ = child.kill().await;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn servers_use_the_demos_language() {
        let path = PathBuf::from("node.toml");
        let process = Process { node: 1, program: "cupo".into(), config: path.clone(), log: path };
        let command = process.command();
        let arguments: Vec<_> =
            command.as_std().get_args().map(|word| word.to_string_lossy()).collect();
        let spoken = process::spoken();
        assert_eq!(i18n::Language::of_tag(&arguments[1]), Some(spoken));
        assert_eq!(arguments, ["--lang", spoken.code(), "server", "run", "--config", "node.toml"]);
    }
}
