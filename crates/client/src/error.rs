//! Client errors and their user-facing explanations.

use super::call_kind::CallKind;
use super::reason::reason_of;
use super::status::{describe, timed_out_text};
use api::reason::catalogue_entry;
use api::v1::ErrorReason;
use auth::{CertificateRejection, FileError, FileProblem, TlsError};
use calendar::Zone;
use configuration::ConfigurationError;
use errors::{Code, Exit, Explain, Explanation, Metadata};
use i18n::{Message, Texts, t};
use std::io;
use std::time::Duration;
use tonic::Status;
use tonic_types::StatusExt;
use uuid::Uuid;

/// The reason why a call to the cluster failed.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    /// The cluster file is invalid.
    #[error(transparent)]
    Configuration(#[from] ConfigurationError),
    /// A certificate file is invalid.
    #[error(transparent)]
    InvalidCertificateFile(#[from] FileError),
    /// The server list is empty.
    #[error("{setting:?} names no server")]
    NoEndpoints {
        /// The text that was given as the server list.
        setting: String,
    },
    /// An address is invalid.
    #[error("{address:?} is not a valid host:port")]
    BadEndpoint {
        /// The invalid address.
        address: String,
    },
    /// The access token cannot be sent as a header.
    #[error("the token of the login is damaged")]
    BadToken,
    /// The token would be sent over an unencrypted connection.
    #[error("the connection to {address} is not encrypted")]
    TokenOverPlaintext {
        /// The server's address.
        address: String,
    },
    /// No server could be reached.
    #[error("no server can be reached")]
    Unreachable {
        /// The servers that did not respond, each with its last error.
        servers: Vec<UnresponsiveServer>,
        /// The request ID.
        request: Uuid,
    },
    /// No TLS connection could be established, for lack of a valid certificate.
    #[error("{address}: {cause}")]
    TlsFailed {
        /// The last server tried.
        address: String,
        /// The TLS problem.
        cause: TlsError,
        /// The request ID.
        request: Uuid,
    },
    /// The deadline passed without a response.
    #[error("{address} did not respond within {timeout:?}")]
    Timeout {
        /// The kind of call.
        purpose: CallKind,
        /// The last server tried.
        address: String,
        /// The call's timeout.
        timeout: Duration,
        /// Whether the last server that responded reported a lack of quorum.
        no_quorum: bool,
        /// The request ID.
        request: Uuid,
    },
    /// A server rejected the request.
    #[error("{}", status.message())]
    Rejected {
        /// The gRPC status that the server returned.
        status: Box<Status>,
        /// The request ID.
        request: Uuid,
    },
    /// The requested revision is newer than any that the servers have.
    #[error("no server has reached revision {revision}; the newest is {newest}")]
    RevisionAhead {
        /// The requested revision.
        revision: u64,
        /// The highest revision of any server.
        newest: u64,
        /// The request ID.
        request: Uuid,
    },
    /// A response lacks a required field.
    #[error("the answer misses {what}")]
    IncompleteResponse {
        /// The missing field.
        what: &'static str,
    },
}

/// A server that did not respond.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnresponsiveServer {
    /// The server's address.
    pub address: String,
    /// The last error from trying to reach the server.
    pub last_error: Texts<String>,
}

impl ClientError {
    /// Returns a short description of the error, for a call made to a single server.
    #[must_use]
    pub fn summary(&self) -> Texts<String> {
        match self {
            Self::Unreachable { servers, .. } => match servers.last() {
                Some(server) => server.last_error.clone(),
                None => Self::no_response(),
            },
            Self::Timeout { .. } => timed_out_text(),
            Self::Rejected { status, .. } => describe(status),
            Self::TlsFailed { cause, .. } => cause.texts(),
            _ => self.explain().description,
        }
    }

    /// Returns the server's error reason, or `None` if the error is not a rejection.
    #[must_use]
    pub fn reason(&self) -> Option<ErrorReason> {
        if let Self::Rejected { status, .. } = self { reason_of(status) } else { None }
    }

    /// Returns how much of its checkpoint the server has loaded, if it is still starting.
    #[must_use]
    pub fn loaded_percent(&self) -> Option<u64> {
        let Self::Rejected { status, .. } = self else { return None };
        crate::status::loaded_percent(status)
    }

    /// Returns the description of a server for which no error is known.
    #[must_use]
    pub fn no_response() -> Texts<String> {
        t!("client-no-response").into()
    }

    /// Returns an `UnresponsiveServer` for `address`, with this error as its last error.
    #[must_use]
    pub fn to_unresponsive(&self, address: &str) -> UnresponsiveServer {
        UnresponsiveServer { address: address.to_owned(), last_error: self.summary() }
    }

    /// Returns whether a stream that ended with this error can be resumed.
    #[must_use]
    pub fn is_transient(&self) -> bool {
        match self {
            Self::Unreachable { .. } => true,
            Self::Rejected { status, .. } => {
                status.code() == tonic::Code::Unavailable
                    || reason_of(status) == Some(ErrorReason::SlowReader)
            }
            _ => false,
        }
    }
}

impl Explain for ClientError {
    fn explain(&self) -> Explanation {
        match self {
            Self::Configuration(error) => error.explain(),
            Self::InvalidCertificateFile(error) => explain_file_error(error),
            Self::NoEndpoints { setting } => Explanation::new(
                Exit::Usage,
                "NO_ENDPOINTS",
                t!("client-names-no-server", setting = format!("{setting:?}")),
                Texts::default(),
                ENDPOINTS_HINT,
            ),
            Self::BadEndpoint { address } => Explanation::new(
                Exit::Usage,
                "BAD_ENDPOINT",
                t!("client-invalid-address", address = format!("{address:?}")),
                Texts::default(),
                ENDPOINTS_HINT,
            ),
            Self::BadToken => Explanation::new(
                Exit::Usage,
                "BAD_TOKEN",
                t!("client-login-token-malformed"),
                Texts::default(),
                SIGN_IN_HINT,
            ),
            Self::TokenOverPlaintext { address } => Explanation::new(
                Exit::Denied,
                "TOKEN_IN_THE_OPEN",
                t!("client-token-withheld", address),
                t!("client-connection-not-encrypted"),
                t!("client-token-withheld-remedy"),
            ),
            Self::Unreachable { servers, request } => explain_unreachable(servers, *request),
            Self::TlsFailed { address, cause, request } => {
                explain_tls_failure(address, cause, *request)
            }
            Self::Timeout { purpose: CallKind::Read, address, timeout, no_quorum, request } => {
                explain_read_timeout(address, *timeout, *no_quorum, *request)
            }
            Self::Timeout { purpose, address, timeout, no_quorum, request } => {
                let change_timeout = explain_change_timeout(*purpose, address, *timeout, *request);
                if *no_quorum { explain_no_quorum(change_timeout) } else { change_timeout }
            }
            Self::Rejected { status, request } => explain_rejection(status, *request),
            Self::RevisionAhead { revision, newest, request } => {
                explain_revision_ahead(*revision, *newest, *request)
            }
            Self::IncompleteResponse { what } => Explanation::new(
                Exit::Other,
                "INCOMPLETE_ANSWER",
                t!("client-incomplete-response", what),
                t!("client-incompatible-versions"),
                t!("client-compare-cupo-version-both"),
            ),
        }
    }
}

const SIGN_IN_HINT: Message = t!("client-sign-in-again");
fn explain_file_error(FileError { file, problem }: &FileError) -> Explanation {
    let file = file.display();
    let (exit, reason) = match problem {
        FileProblem::Io(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            (Exit::Conflict, "FILE_EXISTS")
        }
        FileProblem::Io(error) if error.kind() == io::ErrorKind::NotFound => {
            (Exit::NotFound, "NO_FILE")
        }
        _ => (Exit::Usage, "CERTIFICATE_FILE"),
    };
    Explanation::new(
        exit,
        reason,
        t!("client-cannot-use-file", file),
        problem.texts(),
        t!("client-unusable-file-remedy"),
    )
}

const ENDPOINTS_HINT: Message = t!("client-no-server-remedy");

fn explain_unreachable(servers: &[UnresponsiveServer], request: Uuid) -> Explanation {
    let describe = |language| {
        let describe: Vec<String> = servers
            .iter()
            .map(|server| format!("{} ({})", server.address, server.last_error.get(language)))
            .collect();
        describe.join(", ")
    };
    let mut explanation = Explanation::new(
        Exit::NoQuorum,
        "UNREACHABLE",
        t!("client-no-server-responding"),
        Texts::from_fn(describe),
        t!("client-unreachable-remedy"),
    );
    explanation.request = Some(request);
    explanation
}

fn explain_tls_failure(address: &str, why: &TlsError, request: Uuid) -> Explanation {
    let hint = match why {
        TlsError::OwnCertificateRejected(CertificateRejection::Expired)
        | TlsError::PeerCertificateRejected(CertificateRejection::Expired) => {
            t!("client-renew-certificate")
        }
        _ => t!("client-tls-failed-remedy"),
    };
    let mut explanation = Explanation::new(
        Exit::Denied,
        "NOT_SECURED",
        t!("client-tls-failed", address),
        why.texts(),
        hint,
    );
    explanation.request = Some(request);
    explanation
}

/// Explains a read that timed out.
fn explain_read_timeout(
    address: &str,
    timeout: Duration,
    no_quorum: bool,
    request: Uuid,
) -> Explanation {
    let mut explanation = Explanation::new(
        Exit::NoQuorum,
        "NO_ANSWER",
        t!("client-timed-out", timeout = format!("{timeout:?}")),
        t!("client-read-timed-out", address),
        t!("client-timed-out-remedy"),
    );
    if no_quorum {
        let entry = catalogue_entry(ErrorReason::NoQuorum);
        explanation.description =
            Texts::from_fn(|language| entry.description(&Metadata::default(), language));
    }
    explanation.request = Some(request);
    explanation
}

fn explain_revision_ahead(revision: u64, newest: u64, request: Uuid) -> Explanation {
    let entry = catalogue_entry(ErrorReason::RevisionAhead);
    Explanation {
        hint: entry.cli_hint(&Metadata::new()),
        request: Some(request),
        ..Explanation::new(
            entry.exit,
            entry.name,
            t!("client-future-revision", revision),
            t!("client-newest-revision", newest),
            Texts::default(),
        )
    }
}

fn explain_change_timeout(
    purpose: CallKind,
    address: &str,
    timeout: Duration,
    request: Uuid,
) -> Explanation {
    let hint = if purpose == CallKind::Membership {
        t!("client-resume-remedy").into()
    } else {
        t!("client-unknown-outcome-remedy", request)
    };
    let mut explanation = Explanation::new(
        Exit::Other,
        "OUTCOME_UNKNOWN",
        t!("client-timed-out", timeout = format!("{timeout:?}")),
        t!("client-write-timed-out", address),
        hint,
    );
    explanation.request = Some(request);
    explanation
}

/// Explains a change that timed out while the cluster had no quorum.
fn explain_no_quorum(change_timeout: Explanation) -> Explanation {
    let description = t!("client-cluster-no-quorum").into();
    Explanation { exit: Exit::NoQuorum, description, ..change_timeout }
}

fn explain_rejection(status: &Status, request: Uuid) -> Explanation {
    let details = status.get_error_details();
    let reason = reason_of(status);
    let entry = catalogue_entry(reason.unwrap_or_default());
    let info = details.error_info();
    let metadata: Metadata = info.into_iter().flat_map(|info| info.metadata.clone()).collect();
    let localized = details.localized_message().map(|message| message.message.as_str());
    let what = entry.strip_hint(localized.unwrap_or_else(|| status.message()), &metadata);
    let mut why = Texts::<Vec<String>>::default();
    if let Some(bad) = details.bad_request() {
        // Field violations are described in English only; the localized message already covers
        // them.
        for violation in &bad.field_violations {
            why.es.push(violation.field.clone());
            why.en.push(format!("{}: {}", violation.field, violation.description));
        }
    }
    let resource_name = details.resource_info().map(|resource| resource.resource_name.clone());
    // Leave out `problem`, because the message already includes it in the caller's language.
    // `timeZone` is used only to format times.
    let shown_metadata =
        metadata.iter().filter(|(key, _)| !["problem", "timeZone"].contains(&key.as_str()));
    let zone = metadata.get("timeZone").and_then(|name| Zone::parse(name).ok());
    let shown_metadata = shown_metadata.map(|(key, value)| {
        let shown = calendar::rfc3339::display_local(value, zone.unwrap_or(Zone::MEXICO_CITY));
        format!("{key} = {}", shown.as_ref().unwrap_or(value))
    });
    let further: Vec<String> = resource_name.into_iter().chain(shown_metadata).collect();
    let why = Texts::from_fn(|language| [&why.get(language)[..], &further].concat().join("; "));
    let (exit, code) = match (reason, info) {
        (Some(_), _) => (entry.exit, entry.name.to_owned()),
        // Derive the exit status from the gRPC code, because proxies send no error reason and newer
        // servers may send one that this client does not know.
        (None, Some(info)) => (Code::exit_status(status.code().into()), info.reason.clone()),
        (None, None) => {
            (Code::exit_status(status.code().into()), format!("{:?}", status.code()).to_uppercase())
        }
    };
    Explanation {
        hint: entry.cli_hint(&metadata),
        request: Some(request),
        ..Explanation::new(exit, &code, Texts::untranslated(what), why, Texts::default())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_expired_certificate_suggests_renewal() {
        for (cause, expected) in [
            (TlsError::OwnCertificateRejected(CertificateRejection::Expired), true),
            (TlsError::PeerCertificateRejected(CertificateRejection::Expired), true),
            (TlsError::OwnCertificateRejected(CertificateRejection::Revoked), false),
        ] {
            let hint = explain_tls_failure("127.0.0.1:7401", &cause, Uuid::nil()).hint;
            assert_eq!(hint.en.contains("cupo setup NAME --renew"), expected, "{cause}");
            assert_eq!(hint.es.contains("cupo setup NOMBRE --renew"), expected, "{cause}");
        }
    }
}
