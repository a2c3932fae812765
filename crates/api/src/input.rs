//! Request validation errors. Each names the invalid field, the limit that it violates, and how to
//! fix it.

use crate::limits::ECHOED_INPUT_BYTES_MAX;
use i18n::{Texts, t};
use ledger::Rejection;
use ledger::model::{CluesError, TextError};
use std::fmt;

/// An error that prevents a request from being converted to a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InputError {
    /// A field is invalid regardless of the ledger's state.
    Field(FieldError),
    /// A field is well formed but names a resource that does not exist.
    UnknownResource {
        /// The field's path.
        field: String,
        /// The requested name, truncated.
        name: String,
        /// The rejection that the ledger would return.
        rejection: Rejection,
    },
}

/// A field that is invalid regardless of the ledger's state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldError {
    /// The field's path, such as `legs[0].candidates[2].name`.
    pub field: String,
    /// The reason why the field is invalid.
    pub problem: Problem,
}

/// The reason why a field is invalid. Each reason has a message in Spanish and English that states
/// the violated limit and how to fix the field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// A required field is missing.
    Missing,
    /// A malformed resource name.
    MalformedName {
        /// The expected pattern.
        pattern: &'static str,
    },
    /// An invalid CLUES.
    InvalidClues(CluesError),
    /// An invalid three-letter institution code.
    InvalidInstitution,
    /// An invalid service code.
    InvalidServiceCode,
    /// An invalid UUID.
    InvalidUuid,
    /// Text that is too long or contains control characters.
    InvalidText(TextError),
    /// A number that is out of range.
    OutOfRange {
        /// The value received.
        actual: i64,
        /// The minimum allowed.
        min: i64,
        /// The maximum allowed.
        max: i64,
    },
    /// A list with too many items.
    TooManyItems {
        /// The number of items received.
        actual: usize,
        /// The maximum allowed.
        max: usize,
    },
    /// An undefined enum value.
    UndefinedEnumValue {
        /// The value received.
        actual: i32,
    },
    /// A person ID that is not 16 bytes long, or is all zeros.
    InvalidPersonId {
        /// The length received, in bytes.
        bytes: usize,
    },
    /// A time before 1970, after 9999, or with invalid nanoseconds.
    InvalidTime,
    /// A duration that is negative, exceeds the protobuf maximum, or has invalid nanoseconds.
    InvalidDuration,
    /// Not a valid date from 2000 to 2179.
    InvalidDate,
    /// Biometric data, which cupo does not use.
    BiometricUnsupported,
    /// An invalid personal identifier. The messages do not contain the identifier.
    InvalidIdentifier(Texts<String>),
    /// A malformed value in a JSON body, URL path or query string.
    MalformedValue(Texts<String>),
    /// A value that is inconsistent with another field or with stored state.
    Inconsistent(Texts<String>),
    /// A policy rule that allows disclosing a patient's records on an emergency basis, which is
    /// never permitted.
    EmergencyDisclosure,
    /// A latitude or longitude that is out of range.
    InvalidPosition,
    /// An invalid IANA time zone.
    InvalidTimeZone,
    /// The field names a resource of a different facility than the one that the stream was opened
    /// for.
    OtherFacility,
    /// Two mutually exclusive fields are both set.
    MutuallyExclusive {
        /// The other field.
        other: &'static str,
    },
    /// A value that must increase from item to item, but does not.
    NotIncreasing {
        /// The value in the previous item.
        previous: u64,
    },
}

impl Problem {
    /// Returns a description of the problem in each language.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Missing => t!("field-required").into(),
            Self::MalformedName { pattern } => t!("field-pattern-mismatch", pattern),
            Self::InvalidClues(CluesError::Length { bytes }) => {
                t!("field-clues-length", bytes)
            }
            Self::InvalidClues(CluesError::Character { position }) => {
                let kind =
                    if *position < 5 { t!("field-uppercase-letter") } else { t!("field-digit") };
                t!("field-clues-character", kind, position = position + 1)
            }
            Self::InvalidInstitution => t!("field-invalid-institution-code").into(),
            Self::InvalidServiceCode => t!("field-invalid-slug").into(),
            Self::InvalidUuid => t!("field-invalid-uuid").into(),
            Self::InvalidText(TextError::TooLong { bytes, bytes_max }) => {
                t!("field-too-long", bytes, bytes_max)
            }
            Self::InvalidText(TextError::ControlCharacter) => {
                t!("field-contains-control-character").into()
            }
            Self::OutOfRange { actual, min, max } => {
                t!("field-out-of-range", given = actual, min, max)
            }
            Self::TooManyItems { actual, max } => {
                t!("field-too-many-items", given = actual, max)
            }
            Self::UndefinedEnumValue { actual } => {
                t!("field-undefined-value", given = actual)
            }
            Self::InvalidPersonId { bytes } => t!("field-invalid-id-bytes", bytes),
            Self::InvalidTime => t!("field-invalid-time").into(),
            Self::InvalidDuration => t!("field-invalid-duration").into(),
            Self::InvalidDate => t!("field-invalid-date").into(),
            Self::BiometricUnsupported => t!("field-contains-biometric-data").into(),
            Self::InvalidIdentifier(texts)
            | Self::MalformedValue(texts)
            | Self::Inconsistent(texts) => texts.clone(),
            Self::EmergencyDisclosure => t!("field-disclose-in-emergency").into(),
            Self::InvalidPosition => t!("field-invalid-coordinates").into(),
            Self::InvalidTimeZone => t!("field-invalid-time-zone").into(),
            Self::OtherFacility => t!("field-other-facility").into(),
            Self::MutuallyExclusive { other } => t!("field-mutually-exclusive", other),
            Self::NotIncreasing { previous } => {
                t!("field-not-increasing", before = previous)
            }
        }
    }
}

impl FieldError {
    /// Creates an error for a field.
    #[must_use]
    pub fn new(field: &str, problem: Problem) -> Self {
        Self { field: field.into(), problem }
    }

    /// Creates an error for a field that contradicts another field or the stored state.
    #[must_use]
    pub fn inconsistent(field: &str, texts: impl Into<Texts<String>>) -> Self {
        Self::new(field, Problem::Inconsistent(texts.into()))
    }

    /// Prefixes the field's path with the enclosing field.
    #[must_use]
    pub fn within(self, outer: &str) -> Self {
        Self { field: format!("{outer}.{}", self.field), ..self }
    }

    /// Prefixes the field's path with the enclosing list and the item's index.
    #[must_use]
    pub fn within_item(self, outer: &str, index: usize) -> Self {
        Self { field: format!("{outer}[{index}].{}", self.field), ..self }
    }
}

impl InputError {
    /// Creates an error for a name that matches no resource.
    #[must_use]
    pub fn unknown(field: &str, name: &str, rejection: Rejection) -> Self {
        Self::UnknownResource { field: field.into(), name: sanitize(name), rejection }
    }

    /// Prefixes the field's path with the enclosing list and the item's index.
    #[must_use]
    pub fn within_item(self, outer: &str, index: usize) -> Self {
        match self {
            Self::Field(error) => Self::Field(error.within_item(outer, index)),
            Self::UnknownResource { field, name, rejection } => Self::UnknownResource {
                field: format!("{outer}[{index}].{field}"),
                name,
                rejection,
            },
        }
    }
}

/// Makes untrusted text safe to echo in an error: truncates it and removes control characters.
fn sanitize(text: &str) -> String {
    let mut end = text.len().min(ECHOED_INPUT_BYTES_MAX);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    text[..end].chars().filter(|c| !c.is_control()).collect()
}

impl From<FieldError> for InputError {
    fn from(error: FieldError) -> Self {
        Self::Field(error)
    }
}

impl fmt::Display for FieldError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.field, self.problem.texts().en)
    }
}

impl fmt::Display for InputError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Field(error) => error.fmt(f),
            Self::UnknownResource { field, name, .. } => {
                write!(f, "{field}: {name} does not exist")
            }
        }
    }
}

impl std::error::Error for FieldError {}
impl std::error::Error for InputError {}
