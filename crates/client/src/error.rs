//! Client errors and their user-facing explanations.

use super::purpose::Purpose;
use super::reason::reason_of;
use super::status::{heard, slow};
use auth::{FileError, Problem, Unsecured};
use calendar::Zone;
use configuration::ConfigurationError;
use errors::Exit;
use errors::{Code, Facts};
use errors::{Explain, Explanation};
use i18n::Texts;
use i18n::{Message, t};
use std::io;
use std::time::Duration;
use tonic::Status;
use tonic_types::StatusExt;
use uuid::Uuid;
use wire::reason::row;
use wire::v1::ErrorReason;

/// The reason why a call to the cluster failed.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    /// The cluster file is invalid.
    #[error(transparent)]
    Configuration(#[from] ConfigurationError),
    /// A certificate file is invalid.
    #[error(transparent)]
    Certificates(#[from] FileError),
    /// The server list is empty.
    #[error("{setting:?} names no server")]
    NoEndpoints {
        /// The setting's value.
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
    InTheOpen {
        /// The server's address.
        address: String,
    },
    /// No server could be reached.
    #[error("no server can be reached")]
    Unreachable {
        /// The servers that did not respond, each with its last error.
        silent: Vec<Silent>,
        /// The request ID.
        request: Uuid,
    },
    /// No TLS connection could be established, for lack of a valid certificate.
    #[error("{address}: {why}")]
    Unsecured {
        /// The last server tried.
        address: String,
        /// The TLS problem.
        why: Unsecured,
        /// The request ID.
        request: Uuid,
    },
    /// The deadline passed without a response.
    #[error("{address} did not respond within {timeout:?}")]
    Late {
        /// The kind of call.
        purpose: Purpose,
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
    Refused {
        /// The gRPC status that it returned.
        status: Box<Status>,
        /// The request ID.
        request: Uuid,
    },
    /// The requested revision is ahead of every server.
    #[error("no server has reached revision {revision}; the newest is {newest}")]
    Ahead {
        /// The requested revision.
        revision: u64,
        /// The highest revision of any server.
        newest: u64,
        /// The request ID.
        request: Uuid,
    },
    /// A response lacks a required field.
    #[error("the answer misses {what}")]
    Incomplete {
        /// The missing field.
        what: &'static str,
    },
}

/// A server that did not respond.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Silent {
    /// The server's address.
    pub address: String,
    /// The last error seen from it.
    pub heard: Texts<String>,
}

impl ClientError {
    /// Returns a short description of the error, for a call made to a single server.
    #[must_use]
    pub fn heard(&self) -> Texts<String> {
        match self {
            Self::Unreachable { silent, .. } => match silent.last() {
                Some(one) => one.heard.clone(),
                None => Self::unheard(),
            },
            Self::Late { .. } => slow(),
            Self::Refused { status, .. } => heard(status),
            Self::Unsecured { why, .. } => why.texts(),
            _ => self.explain().what,
        }
    }

    /// Returns the server's error reason, or `None` if the error is not a rejection.
    #[must_use]
    pub fn reason(&self) -> Option<ErrorReason> {
        if let Self::Refused { status, .. } = self { reason_of(status) } else { None }
    }

    /// Returns the description of a server for which no error is known.
    #[must_use]
    pub fn unheard() -> Texts<String> {
        t!("client-not-answer").into()
    }

    /// Describes the server at `address` as having failed with this error.
    #[must_use]
    pub fn silence(&self, address: &str) -> Silent {
        Silent { address: address.to_owned(), heard: self.heard() }
    }

    /// Returns whether a stream that ended with this error can be resumed.
    #[must_use]
    pub fn is_transient(&self) -> bool {
        match self {
            Self::Unreachable { .. } => true,
            Self::Refused { status, .. } => {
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
            Self::Certificates(error) => certificates(error),
            Self::NoEndpoints { setting } => Explanation::new(
                Exit::Usage,
                "NO_ENDPOINTS",
                t!("client-names-no-server", setting = format!("{setting:?}")),
                Texts::default(),
                ENDPOINTS_REMEDY,
            ),
            Self::BadEndpoint { address } => Explanation::new(
                Exit::Usage,
                "BAD_ENDPOINT",
                t!("client-not-address", address = format!("{address:?}")),
                Texts::default(),
                ENDPOINTS_REMEDY,
            ),
            Self::BadToken => Explanation::new(
                Exit::Usage,
                "BAD_TOKEN",
                t!("client-token-login-damaged"),
                Texts::default(),
                SIGN_IN,
            ),
            Self::InTheOpen { address } => Explanation::new(
                Exit::Denied,
                "TOKEN_IN_THE_OPEN",
                t!("client-login-not-sent", address),
                t!("client-connection-not-encrypted"),
                t!("client-use-server-machine-sign"),
            ),
            Self::Unreachable { silent, request } => unreachable(silent, *request),
            Self::Unsecured { address, why, request } => unsecured(address, why, *request),
            Self::Late { purpose: Purpose::Read, address, timeout, no_quorum, request } => {
                unanswered(address, *timeout, *no_quorum, *request)
            }
            Self::Late { purpose, address, timeout, no_quorum, request } => {
                let late = late(*purpose, address, *timeout, *request);
                if *no_quorum { without_quorum(late) } else { late }
            }
            Self::Refused { status, request } => refused(status, *request),
            Self::Ahead { revision, newest, request } => ahead(*revision, *newest, *request),
            Self::Incomplete { what } => Explanation::new(
                Exit::Other,
                "INCOMPLETE_ANSWER",
                t!("client-answer-misses", what),
                t!("client-server-program-speak"),
                t!("client-compare-cupo-version-both"),
            ),
        }
    }
}

const SIGN_IN: Message = t!("client-sign-again");
fn certificates(FileError { file, problem }: &FileError) -> Explanation {
    let file = file.display();
    let (exit, reason) = match problem {
        Problem::System(error) if error.kind() == io::ErrorKind::AlreadyExists => {
            (Exit::Conflict, "FILE_EXISTS")
        }
        Problem::System(error) if error.kind() == io::ErrorKind::NotFound => {
            (Exit::NotFound, "NO_FILE")
        }
        _ => (Exit::Usage, "CERTIFICATE_FILE"),
    };
    Explanation::new(
        exit,
        reason,
        t!("client-not-done", file),
        problem.texts(),
        t!("client-correct-said"),
    )
}

const ENDPOINTS_REMEDY: Message = t!("client-say-cluster-host-port");

fn unreachable(silent: &[Silent], request: Uuid) -> Explanation {
    let seen = |language| {
        let seen: Vec<String> = silent
            .iter()
            .map(|one| format!("{} ({})", one.address, one.heard.get(language)))
            .collect();
        seen.join(", ")
    };
    let mut explanation = Explanation::new(
        Exit::NoQuorum,
        "UNREACHABLE",
        t!("client-no-server-answers"),
        Texts::each(seen),
        t!("client-tell-run-cluster-say"),
    );
    explanation.request = Some(request);
    explanation
}

fn unsecured(address: &str, why: &Unsecured, request: Uuid) -> Explanation {
    let mut explanation = Explanation::new(
        Exit::Denied,
        "NOT_SECURED",
        t!("client-no-secured-connection", address),
        why.texts(),
        t!("client-check-certificate-authority"),
    );
    explanation.request = Some(request);
    explanation
}

/// Explains a read that timed out.
fn unanswered(address: &str, timeout: Duration, no_quorum: bool, request: Uuid) -> Explanation {
    let mut explanation = Explanation::new(
        Exit::NoQuorum,
        "NO_ANSWER",
        t!("client-no-answer-within", timeout = format!("{timeout:?}")),
        t!("client-not-answer-time", address),
        t!("client-repeat-command-more"),
    );
    if no_quorum {
        let row = row(ErrorReason::NoQuorum);
        explanation.what = Texts::each(|language| row.what(&Facts::default(), language));
    }
    explanation.request = Some(request);
    explanation
}

fn ahead(revision: u64, newest: u64, request: Uuid) -> Explanation {
    let row = row(ErrorReason::RevisionAhead);
    Explanation {
        remedy: row.remedy_here(&Facts::new()),
        request: Some(request),
        ..Explanation::new(
            row.exit,
            row.name,
            t!("client-revision-not-happened", revision),
            t!("client-servers-answer", newest),
            Texts::default(),
        )
    }
}

fn late(purpose: Purpose, address: &str, timeout: Duration, request: Uuid) -> Explanation {
    let remedy = if purpose == Purpose::Membership {
        t!("client-see-done-cupo-cluster").into()
    } else {
        t!("client-repeat-command-request-id", request)
    };
    let mut explanation = Explanation::new(
        Exit::Other,
        "OUTCOME_UNKNOWN",
        t!("client-no-answer-within", timeout = format!("{timeout:?}")),
        t!("client-not-answer-time-whether", address),
        remedy,
    );
    explanation.request = Some(request);
    explanation
}

/// Explains a change that timed out while the cluster had no quorum.
fn without_quorum(late: Explanation) -> Explanation {
    let what = t!("client-cluster-no-majority").into();
    Explanation { exit: Exit::NoQuorum, what, ..late }
}

fn refused(status: &Status, request: Uuid) -> Explanation {
    let details = status.get_error_details();
    let reason = reason_of(status);
    let row = row(reason.unwrap_or_default());
    let info = details.error_info();
    let facts: Facts = info.into_iter().flat_map(|info| info.metadata.clone()).collect();
    let localized = details.localized_message().map(|said| said.message.as_str());
    let what = row.without_remedy(localized.unwrap_or_else(|| status.message()), &facts);
    let mut why = Texts::<Vec<String>>::default();
    if let Some(bad) = details.bad_request() {
        // Field violations are described in English only; the localized message already covers
        // them.
        for wrong in &bad.field_violations {
            why.es.push(wrong.field.clone());
            why.en.push(format!("{}: {}", wrong.field, wrong.description));
        }
    }
    let named = details.resource_info().map(|resource| resource.resource_name.clone());
    // A nested problem is already part of the message, in the caller's language.
    let told = facts.iter().filter(|(key, _)| !["problem", "timeZone"].contains(&key.as_str()));
    let zone = facts.get("timeZone").and_then(|name| Zone::parse(name).ok());
    let told = told.map(|(key, value)| {
        let shown = calendar::rfc3339::shown(value, zone.unwrap_or(Zone::CAPITAL));
        format!("{key} = {}", shown.as_ref().unwrap_or(value))
    });
    let further: Vec<String> = named.into_iter().chain(told).collect();
    let why = Texts::each(|language| [&why.get(language)[..], &further].concat().join("; "));
    let (exit, code) = match (reason, info) {
        (Some(_), _) => (row.exit, row.name.to_owned()),
        // Proxies send no reason, and newer servers may send an unknown one.
        (None, Some(info)) => (Code::exit(status.code().into()), info.reason.clone()),
        (None, None) => {
            (Code::exit(status.code().into()), format!("{:?}", status.code()).to_uppercase())
        }
    };
    Explanation {
        remedy: row.remedy_here(&facts),
        request: Some(request),
        ..Explanation::new(exit, &code, Texts::same(what), why, Texts::default())
    }
}
