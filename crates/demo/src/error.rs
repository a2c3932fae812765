//! Errors of the demo.

use client::ClientError;
use errors::{Exit, Explain, Explanation};
use i18n::t;
use std::io;
use std::time::Duration;

/// An error that ends a demo or a benchmark.
#[derive(Debug, thiserror::Error)]
pub enum DemoError {
    /// A directory, port or process operation failed.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// Another demo, or its servers, are using the directory.
    #[error("{directory} is in use")]
    DirectoryInUse {
        /// The directory.
        directory: String,
        /// The other demo's process ID, or `None` if only its servers are still running.
        process: Option<u32>,
    },
    /// A client request failed.
    #[error(transparent)]
    Client(#[from] ClientError),
    /// An address is invalid.
    #[error(transparent)]
    InvalidAddress(#[from] tonic::transport::Error),
    /// A server does not respond.
    #[error("a server does not respond: {}", .0.message())]
    Unreachable(Box<tonic::Status>),
    /// The servers did not elect a leader.
    #[error("the servers did not elect a leader within {timeout:?}")]
    NoLeader {
        /// How long the demo waited.
        timeout: Duration,
    },
    /// The cluster rejected part of the synthetic data.
    #[error("the cluster rejected part of the synthetic data: {reason}")]
    Rejected {
        /// The name of the error reason.
        reason: &'static str,
    },
    /// The client of a conformance check cannot be started.
    #[error("cannot start {program}")]
    ClientNotStarted {
        /// The client's program.
        program: String,
        /// The cause.
        source: io::Error,
    },
    /// A weekly schedule cannot be expanded into slots.
    #[error(transparent)]
    InvalidSchedule(#[from] calendar::PatternError),
}

impl From<tonic::Status> for DemoError {
    fn from(status: tonic::Status) -> Self {
        Self::Unreachable(Box::new(status))
    }
}

impl Explain for DemoError {
    fn explain(&self) -> Explanation {
        if let Self::Client(error) = self {
            return error.explain();
        }
        if let Self::DirectoryInUse { directory, process } = self {
            return explain_directory_in_use(directory, *process);
        }
        if let Self::ClientNotStarted { program, source } = self {
            let summary = t!("conformance-not-started", program);
            let hint = t!("conformance-not-started-hint");
            return Explanation::new(Exit::Usage, "DEMO", summary, i18n::io_error(source), hint);
        }
        let cause = match self {
            Self::Io(error) => i18n::io_error(error),
            other => i18n::error_chain(other),
        };
        Explanation::new(
            match self {
                Self::NoLeader { .. } => Exit::NoQuorum,
                _ => Exit::Other,
            },
            "DEMO",
            t!("demo-cannot-continue"),
            cause,
            t!("demo-check-logs"),
        )
    }
}

fn explain_directory_in_use(directory: &str, process: Option<u32>) -> Explanation {
    let cause = match process {
        Some(process) => t!("demo-directory-in-use", process),
        None => t!("demo-orphaned-servers").into(),
    };
    let remedy = match process {
        Some(process) => t!("demo-directory-in-use-remedy", process),
        None => t!("demo-orphaned-servers-remedy", directory),
    };
    let summary = t!("demo-directory-use", directory);
    Explanation::new(Exit::Conflict, "DIRECTORY_IN_USE", summary, cause, remedy)
}
