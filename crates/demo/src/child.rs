//! Ties child processes to the demo or benchmark that starts them, so that they exit even if it is
//! killed.
//!
//! A child's stdin is a pipe to which the parent never writes. The operating system closes the pipe
//! when the parent exits for any reason.

use configuration::EXIT_WITH_STDIN_VARIABLE;
use rustix::process::{Pid, Signal, kill_process};
use std::io::{self, PipeReader, PipeWriter};
use std::sync::OnceLock;
use std::time::Duration;
use tokio::process::{Child, Command};

/// How long a child may take to stop gracefully before it is killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(10);

/// The pipe that all children read. It stays open for the life of this process.
static PARENT_ALIVE_PIPE: OnceLock<(PipeReader, PipeWriter)> = OnceLock::new();

/// Starts a `cupo` process that is killed when its handle is dropped, and that exits when this
/// process does.
///
/// # Errors
/// Fails if the process cannot be spawned.
pub fn spawn_child(command: &mut Command) -> io::Result<Child> {
    let pipe = io::pipe()?;
    let (reader, _) = PARENT_ALIVE_PIPE.get_or_init(|| pipe);
    // In its own process group, the child gets neither Ctrl-C nor the terminal's SIGHUP. Only the
    // parent does, and then stops its children in order.
    command.process_group(0).kill_on_drop(true);
    command.env(EXIT_WITH_STDIN_VARIABLE, "1").stdin(reader.try_clone()?).spawn()
}

/// Sends `SIGTERM`, and kills the child if it does not exit in time.
pub async fn stop_child(child: &mut Child) {
    let process = child.id().and_then(|id| Pid::from_raw(id.try_into().ok()?));
    if process.is_some_and(|process| kill_process(process, Signal::TERM).is_ok())
        && tokio::time::timeout(STOP_TIMEOUT, child.wait()).await.is_ok()
    {
        return;
    }
    let _ = child.kill().await;
}

/// If this process was started by [`spawn_child`], makes it exit when its parent does.
pub fn exit_with_parent() {
    if std::env::var_os(EXIT_WITH_STDIN_VARIABLE).is_some() {
        std::thread::spawn(|| {
            // A read error also means that the parent is gone.
            let _ = io::copy(&mut io::stdin(), &mut io::sink());
            std::process::exit(errors::Exit::Other.number().into());
        });
    }
}
