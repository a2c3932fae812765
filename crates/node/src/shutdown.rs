//! Signals, and the end of the server process: a shutdown, a restart, or a fatal error.

use errors::{Exit, Explanation};
use i18n::{Message, Texts, process, t};
use replica::Fatal;
use std::io;
use std::os::unix::process::CommandExt;
use std::process::Command;
use tokio::signal::unix::{Signal, SignalKind, signal};

/// Listens for shutdown signals.
pub(super) struct ShutdownSignal {
    terminate: Signal,
    interrupt: Signal,
}

impl ShutdownSignal {
    /// Installs handlers for `SIGTERM` and Ctrl-C.
    ///
    /// # Errors
    /// If a handler cannot be installed.
    pub fn new() -> io::Result<Self> {
        Ok(Self {
            terminate: signal(SignalKind::terminate())?,
            interrupt: signal(SignalKind::interrupt())?,
        })
    }

    /// Waits for a shutdown signal.
    pub async fn wait(&mut self) {
        tokio::select! {
            _ = self.terminate.recv() => {}
            _ = self.interrupt.recv() => {}
        }
    }
}

/// Listens for `SIGHUP`, which asks for a reload.
///
/// # Errors
/// If the handler cannot be installed.
pub(super) fn reload_signal() -> io::Result<Signal> {
    signal(SignalKind::hangup())
}

/// Keeps `SIGHUP` from killing this process. Call it first, before the configuration is read.
pub fn install_sighup_handler() {
    // The signal handler stays installed after this temporary runtime is dropped. Errors are
    // ignored here, because the node installs the handler again at start and reports them then.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_io().build();
    drop(runtime.map(|runtime| runtime.block_on(async { reload_signal().map(drop) })));
}

/// Replaces this process with a new run of the same command. The process keeps its ID, so the
/// restart works with or without a process supervisor. Returns only on failure.
pub(super) fn restart_process() -> io::Error {
    // Restart the version that is running now, even if an upgrade has replaced the executable on
    // disk.
    let program = std::env::current_exe().ok().filter(|program| program.exists());
    let mut arguments = std::env::args_os();
    Command::new(program.unwrap_or_else(|| "/proc/self/exe".into()))
        .arg0(arguments.next().unwrap_or_default())
        .args(arguments)
        .exec()
}

/// Prints the fatal error and exits the process immediately, because a node that keeps running
/// without taking part in consensus is useless. The process supervisor restarts the node.
pub(super) fn exit_with_fatal_error(reason: &Fatal) {
    crate::logging::report_fatal(&explain(reason), process::current());
    std::process::exit(Exit::Other.number().into());
}

/// The hint for a node whose data cannot be trusted and should be examined.
const UNTRUSTED_DATA_HINT: Message = t!("node-keep-data-and-replace-hint");

/// The hint for a node that lost its disk.
const REPLACE_NODE_HINT: Message = t!("node-replace-with-new-id-hint");

/// The hint for a node whose identity keys differ from the majority's.
const COPY_KEYS_HINT: Message = t!("node-copy-identity-keys-hint");

/// The hint for a bug in the program.
const RESTART_HINT: Message = t!("node-restart-and-report-hint");

fn explain(reason: &Fatal) -> Explanation {
    let (code, summary, hint) = fatal_texts(reason);
    Explanation::new(Exit::Other, code, summary, Texts::untranslated(reason), hint)
}

/// Returns the error code, summary and hint of a fatal error; the texts are in Spanish and English.
const fn fatal_texts(reason: &Fatal) -> (&'static str, Message, Message) {
    match reason {
        Fatal::DiskFailed { .. } => {
            ("FATAL_DISK", t!("node-stopped-disk-failed"), t!("node-stopped-disk-failed-hint"))
        }
        Fatal::Corrupt { .. } => {
            ("FATAL_DAMAGED", t!("node-stopped-data-corrupt"), UNTRUSTED_DATA_HINT)
        }
        Fatal::Diverged { .. } => {
            ("FATAL_DIVERGED", t!("node-stopped-state-diverged"), UNTRUSTED_DATA_HINT)
        }
        Fatal::DiskLost { .. } => {
            ("FATAL_LOST_DISK", t!("node-stopped-disk-lost"), REPLACE_NODE_HINT)
        }
        Fatal::DiskRolledBack { .. } => {
            ("FATAL_OLD_DISK", t!("node-stopped-disk-rolled-back"), UNTRUSTED_DATA_HINT)
        }
        Fatal::OtherIdentityKeys { .. } => {
            ("FATAL_IDENTITY_KEYS", t!("node-stopped-keys-differ"), COPY_KEYS_HINT)
        }
        Fatal::ApplyFailed { .. } => {
            ("FATAL_APPLY", t!("node-stopped-apply-failed"), t!("node-stopped-apply-failed-hint"))
        }
        Fatal::TaskFailed { .. } => ("FATAL_TASK", t!("node-stopped-task-failed"), RESTART_HINT),
        Fatal::RaftStopped { .. } => {
            ("FATAL_AGREEMENT", t!("node-stopped-consensus-ended"), t!("node-restart-hint"))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_fatal_error_has_a_translated_explanation() {
        let errors = [
            Fatal::DiskFailed { reason: "injected failure".into() },
            Fatal::Corrupt { reason: "injected failure".into() },
            Fatal::Diverged { revision: 7 },
            Fatal::DiskLost { node: replica::NodeId(7) },
            Fatal::DiskRolledBack {
                node: replica::NodeId(7),
                expected_last_entry: 9,
                actual_last_entry: 8,
            },
            Fatal::OtherIdentityKeys { version: 1, other: replica::NodeId(7) },
            Fatal::ApplyFailed { index: 7, reason: "injected failure".into() },
            Fatal::RaftStopped { reason: "injected failure".into() },
            Fatal::panic_in("proposer"),
        ];
        for error in errors {
            let fatal_texts = explain(&error);
            assert!(fatal_texts.reason.starts_with("FATAL_"), "{error:?}");
            assert_eq!(fatal_texts.cause.en, error.to_string());
            assert_ne!(
                fatal_texts.description.es, fatal_texts.description.en,
                "{error:?} was not translated"
            );
            assert_ne!(fatal_texts.hint.es, fatal_texts.hint.en, "{error:?} was not translated");
        }
    }
}
