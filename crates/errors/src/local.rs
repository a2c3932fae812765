//! Command errors that are detected on the client side.

use crate::Exit;
use crate::explanation::{Explain, Explanation};
use i18n::{Texts, t};
use std::io;

/// A command error detected on the client side. Messages never echo the contents of a file.
#[derive(Debug, thiserror::Error)]
pub enum LocalError {
    /// A file cannot be read.
    #[error("{file} cannot be read: {error}")]
    Unreadable {
        /// The file's name.
        file: String,
        /// The I/O error.
        #[source]
        error: io::Error,
    },
    /// A file cannot be written.
    #[error("{file} cannot be written: {error}")]
    Unwritable {
        /// The file's name.
        file: String,
        /// The I/O error.
        #[source]
        error: io::Error,
    },
    /// A file exceeds its size limit.
    #[error("{file} has more than {bytes_max} bytes")]
    TooLong {
        /// The file's name.
        file: String,
        /// The limit, in bytes.
        bytes_max: usize,
    },
    /// A file's contents are invalid.
    #[error("{file} is not valid: {}", problem.en)]
    InvalidFile {
        /// The file's name.
        file: String,
        /// The problem and its remedy.
        problem: Texts<String>,
    },
    /// A credential failed verification.
    #[error("the credential is not valid: {}", problem.en)]
    InvalidCredential {
        /// The reason.
        problem: Texts<String>,
    },
    /// The person has no credential (health card) that could be signed.
    #[error("there is no credential to sign")]
    NoCredential,
    /// A facility has not published a key for encrypting envelopes.
    #[error("{facility} has published no key for envelopes")]
    NoFacilityKey {
        /// The facility's resource name.
        facility: String,
    },
    /// The booking and the envelope (encrypted patient data) are for different people, so the
    /// booking's facility would be unable to decrypt the envelope.
    #[error("bookings/{booking} is for another person")]
    PatientMismatch {
        /// The booking ID.
        booking: u64,
    },
    /// The requested action is not possible.
    #[error("{}", problem.en)]
    ImpossibleAction {
        /// The reason and its remedy.
        problem: Texts<String>,
    },
    /// The caller is not an operator. Bootstrapping a cluster installs an initial policy, whose
    /// author must be an operator.
    #[error("bootstrapping a cluster installs a policy, whose author must be an operator")]
    NotAnOperator,
    /// No CLI context (a saved set of connection settings) has this name.
    #[error("there is no context {name:?}")]
    NoContext {
        /// The requested name.
        name: String,
        /// The names of the existing contexts.
        existing: String,
    },
    /// There is no previous sign-in, and no identity provider was given.
    #[error("no identity provider is configured")]
    NoIdentityProvider,
    /// Sign-in failed.
    #[error("not signed in: {}", .0.en)]
    NotSignedIn(Texts<String>),
    /// The operating system's RNG failed.
    #[error("the system random number generator failed: {0}")]
    NoRandomness(String),
    /// An OSRM server did not return the requested road times.
    #[error("the OSRM server failed: {}", .0.en)]
    OsrmFailed(Texts<String>),
}

impl Explain for LocalError {
    fn explain(&self) -> Explanation {
        let (exit, reason) = match self {
            Self::Unreadable { error, .. } if error.kind() == io::ErrorKind::NotFound => {
                (Exit::NotFound, "NO_FILE")
            }
            Self::Unreadable { .. } => (Exit::Other, "FILE_UNREADABLE"),
            Self::Unwritable { error, .. } if error.kind() == io::ErrorKind::AlreadyExists => {
                (Exit::Conflict, "FILE_EXISTS")
            }
            Self::Unwritable { .. } => (Exit::Other, "FILE_UNWRITABLE"),
            Self::TooLong { .. } | Self::InvalidFile { .. } => (Exit::Usage, "FILE_WRONG"),
            Self::InvalidCredential { .. } => (Exit::Denied, "CREDENTIAL_NOT_GOOD"),
            Self::NoCredential => (Exit::NotFound, "NO_CREDENTIAL"),
            Self::NoFacilityKey { .. } => (Exit::NotFound, "NO_ENVELOPE_KEY"),
            Self::PatientMismatch { .. } => (Exit::Denied, "OTHER_PERSON"),
            Self::ImpossibleAction { .. } => (Exit::Usage, "IMPOSSIBLE"),
            Self::NotAnOperator => (Exit::Denied, "ROLE_MISSING"),
            Self::NoContext { .. } => (Exit::NotFound, "NO_CONTEXT"),
            Self::NoIdentityProvider => (Exit::Usage, "NO_PROVIDER"),
            Self::NotSignedIn(_) => (Exit::Denied, "NOT_SIGNED_IN"),
            Self::NoRandomness(_) => (Exit::Other, "NO_RANDOMNESS"),
            Self::OsrmFailed(_) => (Exit::Other, "OSRM_FAILED"),
        };
        Explanation::new(exit, reason, self.summary(), self.details(), self.remedy())
    }
}

impl LocalError {
    /// Creates an error for an action that is not possible, with its reason in both languages.
    pub fn impossible(problem: impl Into<Texts<String>>) -> Self {
        Self::ImpossibleAction { problem: problem.into() }
    }

    fn summary(&self) -> Texts<String> {
        match self {
            Self::Unreadable { file, .. } => t!("cli-file-unreadable", file),
            Self::Unwritable { file, .. } => t!("cli-file-unwritable", file),
            Self::TooLong { file, bytes_max } => t!("cli-file-too-large", file, bytes_max),
            Self::InvalidFile { file, .. } => t!("cli-file-invalid", file),
            Self::InvalidCredential { .. } => t!("cli-credential-not-valid").into(),
            Self::NoCredential => t!("cli-no-credential-to-sign").into(),
            Self::NoFacilityKey { facility } => t!("cli-published-no-key", facility),
            Self::PatientMismatch { booking } => t!("cli-booking-of-other-person", booking),
            Self::ImpossibleAction { .. } => t!("cli-operation-impossible").into(),
            Self::NotAnOperator => t!("cli-policy-needs-operator").into(),
            Self::NoContext { name, .. } => t!("cli-no-context", name),
            Self::NoIdentityProvider => t!("cli-no-identity-provider").into(),
            Self::NotSignedIn(_) => t!("cli-sign-in-failed").into(),
            Self::NoRandomness(_) => t!("cli-randomness-failed").into(),
            Self::OsrmFailed(_) => t!("roads-osrm-failed").into(),
        }
    }

    fn details(&self) -> Texts<String> {
        if matches!(self, Self::NotAnOperator) {
            return t!("cli-without-policy-access").into();
        }
        let message = match self {
            Self::Unreadable { error, .. } | Self::Unwritable { error, .. } => {
                return i18n::io_error(error);
            }
            Self::InvalidCredential { problem }
            | Self::ImpossibleAction { problem }
            | Self::NotSignedIn(problem)
            | Self::OsrmFailed(problem)
            | Self::InvalidFile { problem, .. } => return problem.clone(),
            Self::NoContext { existing: problem, .. } | Self::NoRandomness(problem) => {
                problem.clone()
            }
            Self::TooLong { .. }
            | Self::NoCredential
            | Self::NoFacilityKey { .. }
            | Self::PatientMismatch { .. }
            | Self::NoIdentityProvider
            | Self::NotAnOperator => String::new(),
        };
        Texts::untranslated(message)
    }

    fn remedy(&self) -> Texts<String> {
        let remedy = match self {
            Self::Unreadable { .. } => t!("cli-check-file-name"),
            Self::Unwritable { error, .. } if error.kind() == io::ErrorKind::AlreadyExists => {
                t!("cli-file-exists-remedy")
            }
            Self::Unwritable { .. } => t!("cli-check-directory"),
            Self::TooLong { .. } => {
                t!("cli-check-file-choice")
            }
            Self::InvalidFile { .. } => t!("cli-correct-file"),
            Self::InvalidCredential { .. } => {
                t!("cli-invalid-credential-remedy")
            }
            Self::NoCredential => {
                t!("cli-issue-credential-first")
            }
            Self::NoFacilityKey { .. } => t!("cli-missing-envelope-key-remedy"),
            Self::PatientMismatch { .. } => t!("cli-check-booking-number"),
            Self::ImpossibleAction { .. } => t!("cli-correct-problem"),
            Self::NotAnOperator => t!("cli-specify-operator"),
            Self::NoContext { .. } => t!("cli-unknown-context-remedy"),
            Self::NoIdentityProvider => t!("cli-specify-provider"),
            Self::NotSignedIn(_) => t!("cli-sign-in-again"),
            Self::NoRandomness(_) => t!("cli-try-again"),
            Self::OsrmFailed(_) => t!("roads-osrm-hint"),
        };
        remedy.into()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_error_is_explained_in_both_languages() {
        let problem = || "why".to_owned();
        let file = || "a file".to_owned();
        let both = |message: String| Texts { es: message.clone(), en: message };
        let exists = || io::Error::from(io::ErrorKind::AlreadyExists);
        let not_found = || io::Error::from(io::ErrorKind::NotFound);
        for (error, exit) in [
            (LocalError::Unreadable { file: file(), error: not_found() }, Exit::NotFound),
            (LocalError::Unwritable { file: file(), error: exists() }, Exit::Conflict),
            (LocalError::Unwritable { file: file(), error: not_found() }, Exit::Other),
            (LocalError::TooLong { file: file(), bytes_max: 7 }, Exit::Usage),
            (LocalError::InvalidFile { file: file(), problem: both(problem()) }, Exit::Usage),
            (LocalError::InvalidCredential { problem: both(problem()) }, Exit::Denied),
            (LocalError::NoCredential, Exit::NotFound),
            (LocalError::NoFacilityKey { facility: file() }, Exit::NotFound),
            (LocalError::PatientMismatch { booking: 31 }, Exit::Denied),
            (LocalError::ImpossibleAction { problem: both(problem()) }, Exit::Usage),
            (LocalError::NotAnOperator, Exit::Denied),
            (LocalError::NoContext { name: file(), existing: problem() }, Exit::NotFound),
            (LocalError::NoIdentityProvider, Exit::Usage),
            (LocalError::NotSignedIn(both(problem())), Exit::Denied),
            (LocalError::NoRandomness(problem()), Exit::Other),
            (LocalError::OsrmFailed(both(problem())), Exit::Other),
        ] {
            let explanation = error.explain();
            assert_eq!(explanation.exit, exit, "{error}");
            assert_ne!(explanation.description.es, explanation.description.en, "{error}");
            assert_ne!(explanation.hint.es, explanation.hint.en, "{error}");
        }
    }
}
