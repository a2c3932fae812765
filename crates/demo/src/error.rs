//! Why a demo cannot go on.

use client::ClientError;
use errors::Exit;
use errors::{Explain, Explanation};
use i18n::t;
use std::io;
use std::time::Duration;

/// Why a demo or a measurement cannot go on.
#[derive(Debug, thiserror::Error)]
pub enum DemoError {
    /// The directory, the ports or the processes are not to be had.
    #[error(transparent)]
    Io(#[from] io::Error),
    /// Another demo, or its servers, use the directory.
    #[error("{directory} is in use")]
    Busy {
        /// The directory.
        directory: String,
        /// The other demo's process; none when only its servers are left.
        process: Option<u32>,
    },
    /// The cluster refused.
    #[error(transparent)]
    Client(#[from] ClientError),
    /// An address is none.
    #[error(transparent)]
    Address(#[from] tonic::transport::Error),
    /// A server does not answer.
    #[error("a server does not answer: {}", .0.message())]
    Silent(Box<tonic::Status>),
    /// The servers do not agree on a leader.
    #[error("the servers did not agree on a leader within {timeout:?}")]
    NoLeader {
        /// Within which time.
        timeout: Duration,
    },
    /// The cluster refused something the nation is made of.
    #[error("the cluster refused a part of the nation: {reason}")]
    Refused {
        /// Its reason.
        reason: &'static str,
    },
    /// Hours that cannot be laid out.
    #[error(transparent)]
    Pattern(#[from] calendar::PatternError),
}

impl From<tonic::Status> for DemoError {
    fn from(status: tonic::Status) -> Self {
        Self::Silent(Box::new(status))
    }
}

impl Explain for DemoError {
    fn explain(&self) -> Explanation {
        if let Self::Client(error) = self {
            return error.explain();
        }
        if let Self::Busy { directory, process } = self {
            return busy(directory, *process);
        }
        let why = match self {
            Self::Io(error) => i18n::io_error(error),
            other => i18n::error_chain(other),
        };
        Explanation::new(
            match self {
                Self::NoLeader { .. } => Exit::NoQuorum,
                _ => Exit::Other,
            },
            "DEMO",
            t!("demo-demo-cannot-go"),
            why,
            t!("demo-look-files-node-n"),
        )
    }
}

fn busy(directory: &str, process: Option<u32>) -> Explanation {
    let why = match process {
        Some(process) => t!("demo-another-demo-uses-pid", process),
        None => t!("demo-servers-demo-killed-still").into(),
    };
    let remedy = match process {
        Some(process) => t!("demo-end-kill-use-another", process),
        None => t!("demo-end-pgrep-f-shows", directory),
    };
    let what = t!("demo-directory-use", directory);
    Explanation::new(Exit::Conflict, "DIRECTORY_IN_USE", what, why, remedy)
}
