//! Why a command was not done.

use super::audit::file::ExportError;
use super::place::sheet::SheetError;
use super::snapshot::copy::CopyError;
use super::snapshot::restore::RestoreRefusal;
use client::ClientError;
use configuration::ConfigurationError;
use demo::DemoError;
use errors::Exit;
use errors::PeopleError;
use errors::{Explain, Explanation};
use i18n::t;
use input::policy::PolicyFileError;
use input::table::TableError;
use node::StartError;
use node::restore::RestoreError;
use std::io;

/// Why a command was not done.
#[derive(Debug, thiserror::Error)]
pub enum Failure {
    /// The cluster did not do it.
    #[error(transparent)]
    Client(#[from] ClientError),
    /// Somebody else took the place; others have room.
    #[error("{error}")]
    Taken {
        /// What the cluster said.
        #[source]
        error: Box<ClientError>,
        /// Others of the same kind, nearest first.
        instead: Vec<String>,
    },
    /// A file or a value about people is wrong.
    #[error(transparent)]
    People(#[from] PeopleError),
    /// A feed was cut in its middle.
    #[error("{error}")]
    FeedCut {
        /// Why.
        #[source]
        error: Box<ClientError>,
        /// The number of the file's first part.
        first: u64,
    },
    /// A file is no policy.
    #[error(transparent)]
    Policy(#[from] PolicyFileError),
    /// The configuration is wrong.
    #[error(transparent)]
    Configuration(#[from] ConfigurationError),
    /// The server did not start.
    #[error(transparent)]
    Start(#[from] StartError),
    /// A directory has no copy of a checkpoint.
    #[error(transparent)]
    Copy(#[from] CopyError),
    /// Nothing can be restored from what is left.
    #[error(transparent)]
    Restore(#[from] RestoreError),
    /// A cluster is not restored although it could be.
    #[error(transparent)]
    RestoreRefused(#[from] RestoreRefusal),
    /// A file is no export that holds, or cannot be made.
    #[error(transparent)]
    Export(#[from] ExportError),
    /// A printable list cannot be written.
    #[error(transparent)]
    Sheet(#[from] SheetError),
    /// A table is not taken.
    #[error(transparent)]
    Table(#[from] TableError),
    /// The demo or a measurement cannot go on.
    #[error(transparent)]
    Demo(#[from] DemoError),
    /// stdout does not take the data.
    #[error("stdout: {0}")]
    Output(#[from] io::Error),
}

impl From<notifications::Error> for Failure {
    fn from(error: notifications::Error) -> Self {
        match error {
            notifications::Error::Client(error) => Self::Client(error),
            notifications::Error::Local(error) => Self::People(error),
        }
    }
}

impl Failure {
    /// Whether whoever read the data has simply gone, as `head` does.
    #[must_use]
    pub fn is_closed_pipe(&self) -> bool {
        matches!(self, Self::Output(error) if error.kind() == io::ErrorKind::BrokenPipe)
    }
}

impl Explain for Failure {
    fn explain(&self) -> Explanation {
        match self {
            Self::Client(error) => error.explain(),
            Self::Taken { error, instead } => {
                let places = instead.join(", ");
                let mut explanation = error.explain();
                explanation.remedy = t!("cli-room-look-further", places);
                explanation
            }
            Self::People(error) => error.explain(),
            Self::FeedCut { error, first } => {
                let mut explanation = error.explain();
                let texts = explanation.remedy;
                explanation.remedy = t!("cli-go-same-command", detail = texts, first);
                explanation
            }
            Self::Policy(error) => error.explain(),
            Self::Configuration(error) => error.explain(),
            Self::Start(error) => error.explain(),
            Self::Copy(error) => error.explain(),
            Self::Restore(error) => error.explain(),
            Self::RestoreRefused(error) => error.explain(),
            Self::Export(error) => error.explain(),
            Self::Sheet(error) => error.explain(),
            Self::Table(error) => error.explain(),
            Self::Demo(error) => error.explain(),
            Self::Output(error) => Explanation::new(
                Exit::Other,
                "OUTPUT",
                t!("cli-data-could-not-written"),
                i18n::error_chain(error),
                t!("cli-check-where-stdout-goes"),
            ),
        }
    }
}
