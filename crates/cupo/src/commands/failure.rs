//! The error type of all commands.

use super::audit::file::ExportError;
use super::place::sheet::SheetError;
use super::snapshot::backup::BackupError;
use super::snapshot::restore::RestoreRejection;
use agent::AgentError;
use client::ClientError;
use configuration::ConfigurationError;
use demo::DemoError;
use errors::{Exit, Explain, Explanation, LocalError};
use i18n::t;
use input::policy::PolicyFileError;
use input::table::TableError;
use node::StartError;
use node::restore::RestoreError;
use std::io;

/// The failure of a command.
#[derive(Debug, thiserror::Error)]
pub enum CommandError {
    /// A call to the cluster failed or was rejected.
    #[error(transparent)]
    Client(#[from] ClientError),
    /// Someone else just took the requested bed or slot, but alternatives are available.
    #[error("{error}")]
    PlaceTaken {
        /// The cluster's rejection.
        #[source]
        error: Box<ClientError>,
        /// Alternatives of the same kind, nearest first.
        alternatives: Vec<String>,
    },
    /// An input file or value is invalid, or a local step failed.
    #[error(transparent)]
    Local(#[from] LocalError),
    /// An affiliation feed was interrupted.
    #[error("{error}")]
    FeedInterrupted {
        /// The cause of the interruption.
        #[source]
        error: Box<ClientError>,
        /// The sequence number of the feed file's first part, which is needed to resume.
        first: u64,
    },
    /// A policy file is invalid.
    #[error(transparent)]
    InvalidPolicyFile(#[from] PolicyFileError),
    /// The configuration is invalid.
    #[error(transparent)]
    Configuration(#[from] ConfigurationError),
    /// The server did not start.
    #[error(transparent)]
    StartFailed(#[from] StartError),
    /// A backup directory has no usable checkpoint.
    #[error(transparent)]
    Backup(#[from] BackupError),
    /// The cluster cannot be restored from the remaining backups and data directories.
    #[error(transparent)]
    Restore(#[from] RestoreError),
    /// A restore was refused because the cluster still has a quorum or the operator has not
    /// accepted the data loss.
    #[error(transparent)]
    RestoreRejected(#[from] RestoreRejection),
    /// An export cannot be written or fails verification.
    #[error(transparent)]
    Export(#[from] ExportError),
    /// A printable list cannot be written.
    #[error(transparent)]
    SheetFailed(#[from] SheetError),
    /// An input table, such as a CSV file or a workbook, was rejected.
    #[error(transparent)]
    InvalidTable(#[from] TableError),
    /// An agent cannot start or continue.
    #[error(transparent)]
    Agent(#[from] AgentError),
    /// The demo or a benchmark failed.
    #[error(transparent)]
    Demo(#[from] DemoError),
    /// Writing to stdout failed.
    #[error("stdout: {0}")]
    OutputFailed(#[from] io::Error),
}

impl From<reminders::Error> for CommandError {
    fn from(error: reminders::Error) -> Self {
        match error {
            reminders::Error::Client(error) => Self::Client(error),
            reminders::Error::Local(error) => Self::Local(error),
        }
    }
}

impl CommandError {
    /// Returns whether the reader of stdout closed the pipe, as `head` does.
    #[must_use]
    pub fn is_closed_pipe(&self) -> bool {
        matches!(self, Self::OutputFailed(error) if error.kind() == io::ErrorKind::BrokenPipe)
    }
}

impl Explain for CommandError {
    fn explain(&self) -> Explanation {
        match self {
            Self::Client(error) => error.explain(),
            Self::PlaceTaken { error, alternatives } => {
                let places = alternatives.join(", ");
                let mut explanation = error.explain();
                explanation.hint = t!("cli-try-other-places", places);
                explanation
            }
            Self::Local(error) => error.explain(),
            Self::FeedInterrupted { error, first } => {
                let mut explanation = error.explain();
                let texts = explanation.hint;
                explanation.hint = t!("cli-resume-from-part", detail = texts, first);
                explanation
            }
            Self::InvalidPolicyFile(error) => error.explain(),
            Self::Configuration(error) => error.explain(),
            Self::StartFailed(error) => error.explain(),
            Self::Backup(error) => error.explain(),
            Self::Restore(error) => error.explain(),
            Self::RestoreRejected(error) => error.explain(),
            Self::Export(error) => error.explain(),
            Self::SheetFailed(error) => error.explain(),
            Self::InvalidTable(error) => error.explain(),
            Self::Agent(error) => error.explain(),
            Self::Demo(error) => error.explain(),
            Self::OutputFailed(error) => Explanation::new(
                Exit::Other,
                "OUTPUT",
                t!("cli-output-failed"),
                i18n::error_chain(error),
                t!("cli-output-failed-remedy"),
            ),
        }
    }
}
