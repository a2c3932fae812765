//! The error for identity keys that do not match the stored data.

use errors::{Exit, Explanation};
use i18n::{Texts, t};

/// How the configured identity keys differ from those of the data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.texts().en)]
pub enum KeyMismatch {
    /// A configured key has a different secret than the data's key of the same version.
    DifferentSecret {
        /// The key's version.
        version: u32,
    },
    /// The data needs a key version that is not configured.
    MissingKey {
        /// The key's version.
        version: u32,
        /// The number of people who can be found only with keys that are missing.
        people: u64,
    },
    /// Looking up the CURP that the operator gave finds no person with these keys.
    UnknownCurp,
}

impl KeyMismatch {
    /// The difference in Spanish and English.
    pub(crate) fn texts(self) -> Texts<String> {
        match self {
            Self::DifferentSecret { version } => t!("node-identity-key-differs", version),
            Self::MissingKey { version, people } => {
                t!("node-identity-key-missing", version, people)
            }
            Self::UnknownCurp => t!("node-known-curp-not-found").into(),
        }
    }

    pub(crate) fn explain_at_restore(self) -> Explanation {
        self.explain(t!("node-restore-keys-hint").into())
    }

    pub(crate) fn explain_at_start(self, record: &str) -> Explanation {
        self.explain(t!("node-previous-key-hint", record))
    }

    fn explain(self, hint: Texts<String>) -> Explanation {
        let summary = t!("node-identity-keys-mismatch");
        Explanation::new(Exit::Conflict, "OTHER_IDENTITY_KEYS", summary, self.texts(), hint)
    }
}
