//! API errors and their conversion to google.rpc.Status.
//!
//! The code and texts of each reason are defined in the `errors` crate.

mod from;
#[cfg(test)]
mod tests;

use api::v1::ErrorReason;
use api::{FieldError, InputError, Problem, outcome, reason, v1};
use calendar::{Zone, rfc3339};
use errors::Metadata;
use i18n::{Language, Message, Texts, t};
use ledger::Rejection;
use ledger::model::Revision;
use std::collections::HashMap;
use std::fmt::Display;
use std::sync::LazyLock;
use std::time::Duration;
use tonic::{Code, Status};
use tonic_types::{ErrorDetails, StatusExt};

/// The error with which a call is rejected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ApiError {
    /// A rejection by the ledger.
    Rejected(Rejection),
    /// A rejection by the ledger, with the facility's time zone, in which the times in the error
    /// message are displayed.
    RejectedInZone(Rejection, Zone),
    /// An invalid request.
    InvalidInput(InputError),
    /// A rejected membership change.
    MembershipRejected {
        /// The status code, which depends on the problem.
        code: Code,
        /// The cause.
        problem: Texts<String>,
    },
    /// A rejection by the gateway, without a ledger outcome.
    GatewayRejected {
        /// The error reason, as defined in the public API.
        reason: ErrorReason,
        /// The error metadata.
        facts: Metadata,
        /// A retry delay that overrides the reason's default.
        retry_after: Option<Duration>,
    },
}

impl ApiError {
    /// Creates a gateway error. `facts` is its metadata, whose keys match the placeholders in the
    /// message text of `reason`.
    pub fn with_metadata(reason: ErrorReason, facts: &[(&str, &dyn Display)]) -> Self {
        let facts = facts.iter().map(|(key, value)| ((*key).to_owned(), value.to_string()));
        Self::GatewayRejected { reason, facts: facts.collect(), retry_after: None }
    }

    /// Selects the texts for a special case of the reason, such as a `death`.
    pub fn about_record(mut self, record: &str) -> Self {
        if let Self::GatewayRejected { facts, .. } = &mut self {
            facts.insert("record".to_owned(), record.to_owned());
        }
        self
    }

    /// Creates a gateway error that can be retried after this delay.
    pub fn with_retry_after(reason: ErrorReason, retry_after: Duration) -> Self {
        Self::GatewayRejected { reason, facts: Metadata::new(), retry_after: Some(retry_after) }
    }

    /// Wraps a ledger rejection. Any times in it are displayed in this zone.
    pub fn rejection_in_zone(rejection: Rejection, zone: impl FnOnce() -> Option<Zone>) -> Self {
        let names_time =
            reason::metadata(&rejection).values().any(|value| rfc3339::parse(value).is_ok());
        match names_time.then(zone).flatten() {
            Some(zone) => Self::RejectedInZone(rejection, zone),
            None => rejection.into(),
        }
    }

    /// Creates the error for a message with too many items.
    pub fn batch_too_large(count: usize, max: usize) -> Self {
        Self::with_metadata(ErrorReason::BatchTooLarge, &[("given", &count), ("max", &max)])
    }

    /// Creates the error for a message with too many bytes.
    pub fn message_too_large(bytes_max: usize) -> Self {
        Self::with_metadata(ErrorReason::MessageTooLarge, &[("maxBytes", &bytes_max)])
    }

    /// Creates the error for a request for events that have already been compacted away. `first` is
    /// the oldest retained revision.
    pub fn events_compacted(first: impl Display) -> Self {
        Self::with_metadata(ErrorReason::RevisionCompacted, &[("minRevision", &first)])
    }

    /// Creates the error for a request for a revision that this node has not reached yet. `newest`
    /// is the node's latest revision.
    pub fn revision_not_reached(newest: Revision) -> Self {
        Self::with_metadata(ErrorReason::RevisionAhead, &[("revision", &newest)])
    }

    /// Creates an error for a failure in a lower layer.
    pub fn lower_layer_failure(reason: ErrorReason, problem: impl Display) -> Self {
        Self::with_metadata(reason, &[("problem", &problem)])
    }

    /// Creates the error for an invalid membership change.
    pub fn invalid_membership(code: Code, problem: Texts<String>) -> Self {
        Self::MembershipRejected { code, problem }
    }

    /// Returns the error reason, as defined in the public API.
    pub fn reason(&self) -> ErrorReason {
        match self {
            Self::Rejected(rejection)
            | Self::RejectedInZone(rejection, _)
            | Self::InvalidInput(InputError::UnknownResource { rejection, .. }) => {
                reason::from_rejection(rejection)
            }
            Self::InvalidInput(InputError::Field(FieldError {
                problem: Problem::BiometricUnsupported,
                ..
            })) => ErrorReason::BiometricRefused,
            Self::InvalidInput(InputError::Field(_)) => ErrorReason::InvalidArgument,
            Self::MembershipRejected { .. } => ErrorReason::MembershipRefused,
            Self::GatewayRejected { reason, .. } => *reason,
        }
    }

    /// Returns the gRPC status code.
    pub fn code(&self) -> Code {
        match self {
            Self::MembershipRejected { code, .. } => *code,
            _ => Code::from_i32(reason::catalogue_entry(self.reason()).code as i32),
        }
    }

    /// Returns the retry delay, if retrying can help.
    pub fn retry_after(&self) -> Option<Duration> {
        match self {
            Self::GatewayRejected { retry_after: Some(after), .. } => Some(*after),
            _ => reason::catalogue_entry(self.reason()).retry_after,
        }
    }

    /// Returns the error metadata, whose keys match the placeholders in the reason's message text.
    pub fn metadata(&self) -> Metadata {
        match self {
            // An input error needs no metadata, because the status details (`BadRequest` or
            // `ResourceInfo`) name the field or the resource.
            Self::InvalidInput(_) if self.reason() != ErrorReason::BiometricRefused => {
                Metadata::new()
            }
            Self::RejectedInZone(_, zone) => {
                let mut facts = self.message_arguments(Language::En);
                facts.insert("timeZone".to_owned(), zone.to_string());
                facts
            }
            _ => self.message_arguments(Language::En),
        }
    }

    /// Converts the error to the outcome of one unapplied command in a batch.
    pub fn outcome(&self, sequence: u64) -> v1::Outcome {
        let metadata = self.metadata();
        v1::Outcome { metadata, ..outcome::rejected_before_ledger(sequence, self.reason()) }
    }

    /// Returns the user-facing message.
    pub fn text(&self, language: Language) -> String {
        let mut row = *reason::catalogue_entry(self.reason());
        if self.missing_resource().is_some() {
            row.description = NOT_FOUND;
        }
        let mut facts = self.message_arguments(language);
        let metadata_zone = facts.get("timeZone").and_then(|name| Zone::parse(name).ok());
        let zone =
            if let Self::RejectedInZone(_, zone) = self { Some(*zone) } else { metadata_zone };
        let zone = zone.unwrap_or(Zone::MEXICO_CITY);
        for value in facts.values_mut() {
            *value = rfc3339::display_local(value, zone).unwrap_or_else(|| value.clone());
        }
        row.message(&facts, language)
    }

    /// Converts the error to a gRPC status: an English message for logs, details for clients
    /// (ErrorInfo, plus BadRequest, RetryInfo or ResourceInfo if applicable), and a
    /// LocalizedMessage for users.
    pub fn status(&self, language: Language) -> Status {
        // An overloaded node sends this status thousands of times a second, so build it only once.
        static OVERLOADED: LazyLock<Texts<Status>> = LazyLock::new(|| {
            Texts::from_fn(|language| {
                ApiError::from(ErrorReason::Overloaded).build_status(language)
            })
        });
        match self {
            Self::GatewayRejected { reason: ErrorReason::Overloaded, facts, retry_after: None }
                if facts.is_empty() =>
            {
                OVERLOADED.get(language).clone()
            }
            _ => self.build_status(language),
        }
    }

    fn build_status(&self, language: Language) -> Status {
        let english = self.text(Language::En);
        let mut details = ErrorDetails::new();
        let metadata: HashMap<String, String> = self.metadata().into_iter().collect();
        details.set_error_info(reason::name(self.reason()), reason::DOMAIN, metadata);
        if let Some(after) = self.retry_after() {
            details.set_retry_info(Some(after));
        }
        if let Self::InvalidInput(InputError::Field(error)) = self {
            details.add_bad_request_violation(&error.field, error.problem.texts().en);
        }
        if let Some(name) = self.missing_resource() {
            details.set_resource_info(resource_type(name), name, "", &english);
        }
        details.set_localized_message(language.tag(), self.text(language));
        Status::with_error_details(self.code(), english, details)
    }

    /// Returns the resource name that was not found. Personal identifiers are never echoed.
    fn missing_resource(&self) -> Option<&str> {
        match self {
            Self::InvalidInput(InputError::UnknownResource {
                rejection: Rejection::UnknownPerson,
                ..
            }) => None,
            Self::InvalidInput(InputError::UnknownResource { name, .. }) => Some(name),
            _ => None,
        }
    }

    /// Returns the values for the message's placeholders, in the given language.
    fn message_arguments(&self, language: Language) -> Metadata {
        let pairs = match self {
            Self::Rejected(rejection) | Self::RejectedInZone(rejection, _) => {
                return reason::metadata(rejection);
            }
            Self::GatewayRejected { facts, .. } => return facts.clone(),
            Self::MembershipRejected { problem, .. } => {
                vec![("problem", problem.clone().into_language(language))]
            }
            Self::InvalidInput(InputError::Field(FieldError {
                field,
                problem: Problem::BiometricUnsupported,
            })) => {
                vec![("field", field.clone())]
            }
            Self::InvalidInput(InputError::Field(FieldError { field, problem })) => {
                let problem = problem.texts();
                vec![("field", field.clone()), ("problem", problem.into_language(language))]
            }
            Self::InvalidInput(InputError::UnknownResource { field, name, .. }) => {
                vec![("field", field.clone()), ("name", name.clone())]
            }
        };
        pairs.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
    }
}

/// The message for a resource that was not found.
const NOT_FOUND: Message = t!("reason-unknown-resource");

/// Returns the type of a named resource (AIP-123).
fn resource_type(name: &str) -> &'static str {
    match name.split('/').next() {
        Some("referrals") => "cupo.mx/Referral",
        Some("holds" | "bookings") => "cupo.mx/Booking",
        _ if name.contains("/services/") => "cupo.mx/Service",
        _ if name.contains("/slots/") => "cupo.mx/Slot",
        _ => "cupo.mx/Facility",
    }
}
