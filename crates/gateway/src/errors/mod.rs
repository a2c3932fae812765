//! Everything a call can be refused with, and the google.rpc.Status that is made of it.
//!
//! What there is to say of a reason stands in its row in `reasons`.

mod from;
#[cfg(test)]
mod tests;

use calendar::{Zone, rfc3339};
use errors::Facts;
use i18n::{Language, Texts};
use i18n::{Message, t};
use ledger::Refusal;
use ledger::model::Revision;
use std::collections::HashMap;
use std::fmt::Display;
use std::time::Duration;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt};
use wire::outcome;
use wire::v1::ErrorReason;
use wire::{FieldError, InputError, Problem, reason, v1};

/// Why a call was refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Complaint {
    /// The ledger refused.
    Refused(Refusal),
    /// The same at a facility, whose clocks tell the time that it names.
    RefusedAt(Refusal, Zone),
    /// The request cannot be read.
    Input(InputError),
    /// The membership stays as it is.
    Membership {
        /// The status code, which depends on the problem.
        code: Code,
        /// Why.
        problem: Texts<String>,
    },
    /// The edge refuses, before the ledger is asked or instead.
    Edge {
        /// The published reason.
        reason: ErrorReason,
        /// What is told beside it.
        facts: Facts,
        /// When to try again, where that is known better than the reason's row has it.
        retry_after: Option<Duration>,
    },
}

impl Complaint {
    /// A refusal by the edge with what is told beside it, by the keys its description names.
    pub fn with(reason: ErrorReason, facts: &[(&str, &dyn Display)]) -> Self {
        let facts = facts.iter().map(|(key, value)| ((*key).to_owned(), value.to_string()));
        Self::Edge { reason, facts: facts.collect(), retry_after: None }
    }

    /// A refusal by the edge that passes after this time.
    pub fn until(reason: ErrorReason, retry_after: Duration) -> Self {
        Self::Edge { reason, facts: Facts::new(), retry_after: Some(retry_after) }
    }

    /// A refusal by the ledger. Where it names a time, that is told in this zone.
    pub fn refused_at(refusal: Refusal, zone: impl FnOnce() -> Option<Zone>) -> Self {
        let names_time = reason::metadata(&refusal).values().any(|one| rfc3339::parse(one).is_ok());
        match names_time.then(zone).flatten() {
            Some(zone) => Self::RefusedAt(refusal, zone),
            None => refusal.into(),
        }
    }

    /// More items than a message may have.
    pub fn batch_too_large(given: usize, max: usize) -> Self {
        Self::with(ErrorReason::BatchTooLarge, &[("given", &given), ("max", &max)])
    }

    /// A message of more bytes than it may have.
    pub fn message_too_large(bytes_max: usize) -> Self {
        Self::with(ErrorReason::MessageTooLarge, &[("maxBytes", &bytes_max)])
    }

    /// Events that are no longer kept: `first` is the first revision that is.
    pub fn compacted(first: impl Display) -> Self {
        Self::with(ErrorReason::RevisionCompacted, &[("minRevision", &first)])
    }

    /// A revision that has not come here: `newest` has.
    pub fn ahead(newest: Revision) -> Self {
        Self::with(ErrorReason::RevisionAhead, &[("revision", &newest)])
    }

    /// Something below went wrong.
    pub fn failed(reason: ErrorReason, problem: impl Display) -> Self {
        Self::with(reason, &[("problem", &problem)])
    }

    /// A change of the membership that cannot be.
    pub fn membership(code: Code, problem: Texts<String>) -> Self {
        Self::Membership { code, problem }
    }

    /// The published reason.
    pub fn reason(&self) -> ErrorReason {
        match self {
            Self::Refused(refusal)
            | Self::RefusedAt(refusal, _)
            | Self::Input(InputError::Unknown { refusal, .. }) => reason::of(refusal),
            Self::Input(InputError::Field(FieldError { problem: Problem::Biometric, .. })) => {
                ErrorReason::BiometricRefused
            }
            Self::Input(InputError::Field(_)) => ErrorReason::InvalidArgument,
            Self::Membership { .. } => ErrorReason::MembershipRefused,
            Self::Edge { reason, .. } => *reason,
        }
    }

    /// What a program does about it without reading the reason.
    pub fn code(&self) -> Code {
        match self {
            Self::Membership { code, .. } => *code,
            _ => Code::from_i32(reason::row(self.reason()).code as i32),
        }
    }

    /// When to try again, where trying again helps.
    pub fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::Edge { retry_after: Some(after), .. } => Some(*after),
            _ => reason::row(self.reason()).again,
        }
    }

    /// What is told beside the reason, by the keys its description names.
    pub fn metadata(&self) -> Facts {
        match self {
            // The details name the field or the resource.
            Self::Input(_) if self.reason() != ErrorReason::BiometricRefused => Facts::new(),
            Self::RefusedAt(_, zone) => {
                let mut facts = self.facts(Language::En);
                facts.insert("timeZone".to_owned(), zone.to_string());
                facts
            }
            _ => self.facts(Language::En),
        }
    }

    /// The complaint about one of many commands, which was not carried out.
    pub fn outcome(&self, sequence: u64) -> v1::Outcome {
        let metadata = self.metadata();
        v1::Outcome { metadata, ..outcome::unasked(sequence, self.reason()) }
    }

    /// What a person reads.
    pub fn text(&self, language: Language) -> String {
        let mut row = *reason::row(self.reason());
        if self.unknown().is_some() {
            row.what = UNKNOWN;
        }
        let mut facts = self.facts(language);
        let named = facts.get("timeZone").and_then(|name| Zone::parse(name).ok());
        let zone = if let Self::RefusedAt(_, zone) = self { Some(*zone) } else { named };
        let zone = zone.unwrap_or(Zone::CAPITAL);
        for value in facts.values_mut() {
            *value = rfc3339::shown(value, zone).unwrap_or_else(|| value.clone());
        }
        row.told(&facts, language)
    }

    /// The complaint as gRPC carries it: the English text for those who read logs, and details for
    /// programs (ErrorInfo, and BadRequest, RetryInfo or ResourceInfo where they fit) and for
    /// people (LocalizedMessage).
    pub fn status(&self, language: Language) -> Status {
        let english = self.text(Language::En);
        let mut details = ErrorDetails::new();
        let metadata: HashMap<String, String> = self.metadata().into_iter().collect();
        details.set_error_info(reason::name(self.reason()), reason::DOMAIN, metadata);
        if let Some(after) = self.retry_after() {
            details.set_retry_info(Some(after));
        }
        if let Self::Input(InputError::Field(error)) = self {
            details.add_bad_request_violation(&error.field, error.problem.texts().en);
        }
        if let Some(name) = self.unknown() {
            details.set_resource_info(resource_type(name), name, "", &english);
        }
        details.set_localized_message(language.tag(), self.text(language));
        Status::with_error_details(self.code(), english, details)
    }

    /// The name that leads nowhere. Whom somebody means is not repeated.
    fn unknown(&self) -> Option<&str> {
        match self {
            Self::Input(InputError::Unknown { refusal: Refusal::UnknownPerson, .. }) => None,
            Self::Input(InputError::Unknown { name, .. }) => Some(name),
            _ => None,
        }
    }

    /// What the text names, in its language.
    fn facts(&self, language: Language) -> Facts {
        let pairs = match self {
            Self::Refused(refusal) | Self::RefusedAt(refusal, _) => {
                return reason::metadata(refusal);
            }
            Self::Edge { facts, .. } => return facts.clone(),
            Self::Membership { problem, .. } => {
                vec![("problem", problem.clone().into_language(language))]
            }
            Self::Input(InputError::Field(FieldError { field, problem: Problem::Biometric })) => {
                vec![("field", field.clone())]
            }
            Self::Input(InputError::Field(FieldError { field, problem })) => {
                let problem = problem.texts();
                vec![("field", field.clone()), ("problem", problem.into_language(language))]
            }
            Self::Input(InputError::Unknown { field, name, .. }) => {
                vec![("field", field.clone()), ("name", name.clone())]
            }
        };
        pairs.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
    }
}

/// What is said of a name that leads nowhere.
const UNKNOWN: Message = t!("reason-unknown-resource");

/// The type of a named resource (AIP-123).
fn resource_type(name: &str) -> &'static str {
    match name.split('/').next() {
        Some("referrals") => "cupo.mx/Referral",
        Some("holds" | "bookings") => "cupo.mx/Booking",
        _ if name.contains("/services/") => "cupo.mx/Service",
        _ if name.contains("/slots/") => "cupo.mx/Slot",
        _ => "cupo.mx/Facility",
    }
}
