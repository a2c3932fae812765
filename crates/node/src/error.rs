//! Startup errors and their hints.

use crate::key_mismatch::KeyMismatch;
use auth::FileError;
use errors::{Exit, Explain, Explanation};
use i18n::{Message, Texts, t};
use input::table::TableError;
use std::io;
use store::StoreError;
use store::identity::IdentityError;

/// An error that prevents the server from starting.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The listen address cannot be bound.
    #[error("cannot listen on {address}: {error}")]
    BindFailed {
        /// The listen address.
        address: String,
        /// The operating system error.
        error: io::Error,
    },
    /// The data directory cannot be used.
    #[error("cannot use {directory}: {error}")]
    UnusableDirectory {
        /// The directory's path.
        directory: String,
        /// The operating system error.
        error: io::Error,
    },
    /// The signing key cannot be loaded.
    #[error("cannot use the signing key in {file}: {reason}")]
    InvalidSigningKey {
        /// The key file's path.
        file: String,
        /// The cause.
        reason: String,
    },
    /// The data does not belong to this node.
    #[error(transparent)]
    IdentityMismatch(#[from] IdentityError),
    /// A disk operation failed, or stored data is corrupt.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The replica failed to start.
    #[error(transparent)]
    Replica(#[from] replica::StartError),
    /// The identity keys cannot be loaded.
    #[error("identity_keys {file}: {}", problem.en)]
    InvalidIdentityKeys {
        /// The key file's path.
        file: String,
        /// The cause, in Spanish and English.
        problem: Texts<String>,
    },
    /// The identity keys are not those that the node's data were written with.
    #[error("{mismatch}")]
    IdentityKeyMismatch {
        /// How the configured keys differ from those that the data was written with.
        mismatch: KeyMismatch,
        /// The file that records the previous keys' fingerprints.
        record: String,
    },
    /// The configuration of trusted token issuers cannot be loaded.
    #[error("callers {file}: {}", problem.en)]
    InvalidCallersFile {
        /// The path of the `callers` file.
        file: String,
        /// The problem with that file, or with a file that it refers to.
        problem: Texts<String>,
    },
    /// The measured travel times cannot be loaded.
    #[error("measured_ways {file}: {problem}")]
    InvalidTravelTimes {
        /// The file's path.
        file: String,
        /// The problem and its position in the file.
        #[source]
        problem: TableError,
    },
    /// The operator's additions to the desks' vocabulary cannot be loaded.
    #[error("vocabulary {file}: {}", problem.en)]
    InvalidVocabulary {
        /// The file's path.
        file: String,
        /// The problem, and the entry that has it.
        problem: Texts<String>,
    },
    /// A setting of the messages to patients is invalid.
    #[error("{key}: {}", problem.en)]
    InvalidMessageSettings {
        /// The name of the invalid setting.
        key: &'static str,
        /// The cause, in Spanish and English.
        problem: Texts<String>,
    },
    /// The secret of the video server is unusable.
    #[error("video.jitsi_secret: {}", problem.en)]
    InvalidVideoSecret {
        /// The cause, in Spanish and English.
        problem: Texts<String>,
    },
    /// A setting of the document store is invalid.
    #[error("{key}: {}", problem.en)]
    InvalidDocumentSettings {
        /// The setting's name.
        key: &'static str,
        /// What is wrong.
        problem: Texts<String>,
    },
    /// The settings of continuous backups are invalid.
    #[error(transparent)]
    InvalidBackupSettings(#[from] backup::ArchiveError),
    /// The web UI settings are invalid.
    #[error(transparent)]
    InvalidWebUiSettings(#[from] web::SettingsError),
    /// The TLS files are invalid.
    #[error(transparent)]
    InvalidTlsFiles(#[from] FileError),
    /// Threads cannot be started.
    #[error("cannot start threads: {0}")]
    ThreadSpawnFailed(io::Error),
}

impl Explain for StartError {
    fn explain(&self) -> Explanation {
        match self {
            Self::BindFailed { address, error } => explain_bind(address, error),
            Self::UnusableDirectory { directory, error } => Explanation::new(
                Exit::Other,
                "DATA_DIRECTORY",
                t!("node-directory-unusable", directory),
                i18n::error_chain(error),
                t!("node-directory-unusable-hint"),
            ),
            Self::InvalidSigningKey { file, reason } => Explanation::new(
                Exit::Usage,
                "SIGNING_KEY",
                t!("node-cannot-use-signing-key", file),
                Texts::untranslated(reason),
                t!("node-signing-key-hint"),
            ),
            Self::IdentityMismatch(error) => explain_identity(error),
            Self::Store(error) => explain_store(error),
            Self::Replica(error) => explain_consensus(error),
            Self::InvalidIdentityKeys { file, problem } => Explanation::new(
                Exit::Usage,
                "IDENTITY_KEYS",
                t!("node-cannot-use-keys", file),
                problem.clone(),
                t!("node-keys-file-hint"),
            ),
            Self::IdentityKeyMismatch { mismatch, record } => mismatch.explain_at_start(record),
            Self::InvalidCallersFile { file, problem } => explain_callers(file, problem),
            Self::InvalidTravelTimes { file, problem } => explain_travel_times(file, problem),
            Self::InvalidVocabulary { file, problem } => explain_vocabulary(file, problem),
            Self::InvalidVideoSecret { problem } => Explanation::new(
                Exit::Usage,
                "VIDEO_SETTINGS",
                t!("node-video-secret"),
                problem.clone(),
                t!("node-video-secret-hint"),
            ),
            Self::InvalidMessageSettings { key, problem } => Explanation::new(
                Exit::Usage,
                "MESSAGE_SETTINGS",
                t!("message-settings-invalid", key),
                problem.clone(),
                t!("message-settings-invalid-hint"),
            ),
            Self::InvalidDocumentSettings { key, problem } => Explanation::new(
                Exit::Usage,
                "DOCUMENT_SETTINGS",
                t!("attachment-setting-invalid", key),
                problem.clone(),
                t!("attachment-setting-hint"),
            ),
            Self::InvalidBackupSettings(error) => error.explain(),
            Self::InvalidWebUiSettings(error) => error.explain(),
            Self::InvalidTlsFiles(error) => explain_tls(error),
            Self::ThreadSpawnFailed(error) => Explanation::new(
                Exit::Other,
                "THREADS",
                t!("node-cannot-start-threads"),
                i18n::error_chain(error),
                t!("node-cannot-start-threads-hint"),
            ),
        }
    }
}

fn explain_callers(file: &str, problem: &Texts<String>) -> Explanation {
    Explanation::new(
        Exit::Usage,
        "CALLERS",
        t!("node-issuers-file-unusable", file),
        problem.clone(),
        t!("node-issuers-file-hint"),
    )
}

fn explain_tls(error: &FileError) -> Explanation {
    let file = error.file.display();
    Explanation::new(
        Exit::Usage,
        "TLS_FILES",
        t!("node-tls-file-unusable", file),
        error.problem.texts(),
        t!("node-tls-file-hint"),
    )
}

fn explain_travel_times(file: &str, problem: &TableError) -> Explanation {
    let detail = problem.explain().cause;
    Explanation::new(
        Exit::Usage,
        "MEASURED_WAYS",
        t!("node-cannot-use-travel-times", file),
        detail,
        t!("node-travel-times-hint"),
    )
}

fn explain_vocabulary(file: &str, problem: &Texts<String>) -> Explanation {
    Explanation::new(
        Exit::Usage,
        "VOCABULARY",
        t!("node-cannot-use-vocabulary", file),
        problem.clone(),
        t!("node-vocabulary-hint"),
    )
}

fn explain_bind(address: &str, error: &io::Error) -> Explanation {
    let in_use = error.kind() == io::ErrorKind::AddrInUse;
    let hint =
        if in_use { t!("node-address-in-use-hint") } else { t!("node-specify-another-address") };
    Explanation::new(
        if in_use { Exit::Conflict } else { Exit::Other },
        if in_use { "ADDRESS_IN_USE" } else { "ADDRESS" },
        t!("node-cannot-listen", address),
        i18n::error_chain(error),
        hint,
    )
}

fn explain_identity(error: &IdentityError) -> Explanation {
    let conflict = |reason, summary: Texts<String>, hint: Message| {
        let detail = i18n::error_chain(error);
        Explanation::new(Exit::Conflict, reason, summary, detail, hint)
    };
    match error {
        IdentityError::OtherCluster { .. } => conflict(
            "OTHER_CLUSTER",
            t!("node-other-cluster").into(),
            t!("node-other-cluster-hint"),
        ),
        IdentityError::OtherNode { found, configured } => conflict(
            "OTHER_NODE",
            t!("node-other-node", found, given = configured),
            t!("node-other-node-hint"),
        ),
        IdentityError::OtherFingerprint { .. } => conflict(
            "OTHER_FINGERPRINT",
            t!("node-cluster-config-differs").into(),
            t!("node-cluster-config-differs-hint"),
        ),
        IdentityError::OtherFormat { .. } => {
            conflict("OTHER_FORMAT", t!("node-other-version").into(), t!("node-other-version-hint"))
        }
        IdentityError::Locked { directory } => conflict(
            "LOCKED",
            t!("node-directory-in-use", directory),
            t!("node-directory-in-use-hint"),
        ),
        IdentityError::Store(error) => explain_store(error),
    }
}

fn explain_store(error: &StoreError) -> Explanation {
    let (reason, summary, hint) = match error {
        StoreError::DiskFull { .. } => {
            ("DISK_FULL", t!("node-disk-full"), t!("node-disk-full-hint"))
        }
        StoreError::ReadOnly { .. } => {
            ("DISK_READ_ONLY", t!("node-disk-read-only"), t!("node-disk-read-only-hint"))
        }
        StoreError::Corrupt { file, offset, .. } => {
            let cause = t!("node-file-corrupt", file, offset);
            let (summary, hint) = (t!("node-data-corrupt"), t!("node-data-corrupt-hint"));
            return Explanation::new(Exit::Other, "STORE_DAMAGED", summary, cause, hint);
        }
        StoreError::NewerFormat { .. } => return explain_newer_data(error),
        StoreError::SyncFailed { .. } => {
            ("SYNC_FAILED", t!("node-sync-failed"), t!("node-sync-failed-hint"))
        }
        StoreError::FileNotFound { .. }
        | StoreError::Pruned { .. }
        | StoreError::OutOfOrder { .. }
        | StoreError::TooLarge { .. }
        | StoreError::Io { .. } => {
            ("STORE_UNUSABLE", t!("node-cannot-open-data"), t!("node-cannot-open-data-hint"))
        }
    };
    let detail = i18n::error_chain(error);
    Explanation::new(Exit::Other, reason, summary, detail, hint)
}

fn explain_newer_data(detail: &dyn std::fmt::Display) -> Explanation {
    Explanation::new(
        Exit::Other,
        "DATA_NEWER",
        t!("node-newer-version"),
        Texts::untranslated(detail),
        t!("node-newer-version-hint"),
    )
}

/// The exit code is the one after which the systemd unit does not restart a node, because every
/// start would load the whole checkpoint only to fail again.
fn explain_damaged_checkpoint(cause: Texts<String>) -> Explanation {
    let (summary, hint) = (t!("node-data-corrupt"), t!("node-data-corrupt-hint"));
    Explanation::new(Exit::Usage, "CHECKPOINT_DAMAGED", summary, cause, hint)
}

fn explain_consensus(error: &replica::StartError) -> Explanation {
    match error {
        replica::StartError::Store(StoreError::Corrupt { file, offset, .. })
            if file.starts_with("checkpoints/") =>
        {
            return explain_damaged_checkpoint(t!("node-file-corrupt", file, offset));
        }
        replica::StartError::UnusableCheckpoint { number, reason } => {
            tracing::error!(number, reason, "checkpoint: failed to load");
            return explain_damaged_checkpoint(t!("node-checkpoint-invalid", number));
        }
        replica::StartError::Store(error) => return explain_store(error),
        replica::StartError::NeedsNewerVersion { .. } => return explain_newer_data(error),
        _ => {}
    }
    Explanation::new(
        Exit::Other,
        "AGREEMENT",
        t!("node-cannot-rejoin-cluster"),
        i18n::error_chain(error),
        t!("node-cannot-rejoin-cluster-hint"),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn corrupt_checkpoint_is_explained_in_one_language_and_ends_the_restarts() {
        let file = String::from("checkpoints/00000001.pack");
        let corrupt = StoreError::Corrupt { file, offset: 64, reason: "English" };
        let invalid =
            replica::StartError::UnusableCheckpoint { number: 1, reason: "English".into() };

        for error in [corrupt.into(), invalid] {
            let explanation = StartError::Replica(error).explain();
            assert_eq!(
                (&*explanation.reason, explanation.exit),
                ("CHECKPOINT_DAMAGED", Exit::Usage)
            );
            assert!(!explanation.cause.es.contains("English"), "{}", explanation.cause.es);
            assert_ne!(explanation.cause.es, explanation.cause.en);
        }
    }

    #[test]
    fn manual_lists_every_reason_for_an_exit() {
        let manual = include_str!("../../../cluster/docs/troubleshooting.md");
        let sources = [include_str!("error.rs"), include_str!("shutdown.rs")];
        let code = sources.iter().filter_map(|source| source.split("#[cfg(test)]").next());
        let is_reason = |text: &&str| {
            text.len() > 3 && text.chars().all(|it| it.is_ascii_uppercase() || it == '_')
        };

        let reasons: Vec<_> = code.flat_map(|it| it.split('"')).filter(is_reason).collect();
        assert!(reasons.len() > 30, "{reasons:?}");
        for reason in reasons {
            assert!(manual.contains(&format!("`{reason}`")), "troubleshooting.md lacks {reason}");
        }
    }
}
