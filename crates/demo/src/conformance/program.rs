//! The process of the client under test.

use super::CLIENT_AUTHOR;
use super::ward::{self, CLUES};
use crate::DemoError;
use api::convert::request::{author_message, author_text};
use rustix::process::{Pid, Signal, kill_process_group};
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::process::{ExitStatus, Stdio};
use tokio::process::{Child, Command};

/// The client's command. Its processes are killed when it is dropped.
pub struct Program {
    words: Vec<String>,
    address: SocketAddr,
    /// The running process, and the group that includes any processes that it has started.
    running: Option<(Child, Option<Pid>)>,
}

impl Program {
    /// Fills in the command's placeholders.
    pub fn new(command: &[String], address: SocketAddr, token_file: &Path) -> Self {
        let fill = |word: &String| {
            word.replace("{url}", &format!("http://{address}"))
                .replace("{ward}", &ward::name())
                .replace("{token_file}", &token_file.to_string_lossy())
        };
        Self { words: command.iter().map(fill).collect(), address, running: None }
    }

    /// Starts the client. Its output goes to stderr, apart from the check's results.
    pub fn start(&mut self) -> Result<(), DemoError> {
        let (program, arguments) = self.words.split_first().expect("clap requires a command");
        let child = Command::new(program)
            .args(arguments)
            .env("CUPO_CLUSTER", self.address.to_string())
            .env("CUPO_FACILITY", CLUES)
            .env("CUPO_AUTHOR", author_text(&author_message(CLIENT_AUTHOR)))
            .stdin(Stdio::null())
            .stdout(io::stderr())
            .process_group(0)
            .spawn()
            .map_err(|source| DemoError::ClientNotStarted { program: program.clone(), source })?;

        let group = child.id().and_then(|id| Pid::from_raw(id.try_into().ok()?));
        self.running = Some((child, group));
        Ok(())
    }

    /// Kills the client with `SIGKILL`, and waits for it.
    pub async fn kill(&mut self) -> io::Result<()> {
        match self.signal_kill() {
            Some(mut child) => child.wait().await.map(drop),
            None => Ok(()),
        }
    }

    /// Returns the client's status if it has exited by itself.
    pub fn exit_status(&mut self) -> io::Result<Option<ExitStatus>> {
        self.running.as_mut().map_or(Ok(None), |(child, _)| child.try_wait())
    }

    fn signal_kill(&mut self) -> Option<Child> {
        let (child, group) = self.running.take()?;
        // The group no longer exists if all its processes have exited.
        let _ = kill_process_group(group?, Signal::KILL);
        Some(child)
    }
}

impl Drop for Program {
    fn drop(&mut self) {
        self.signal_kill();
    }
}
