//! What is wrong with a request: which field, which bound, what to do.

use crate::limits::ECHO_BYTES_MAX;
use i18n::{Texts, t};
use ledger::Refusal;
use ledger::model::{CluesError, TextError};
use std::fmt;

/// A request that does not become a command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum InputError {
    /// A field is wrong in itself.
    Field(FieldError),
    /// A field is well formed and names what does not exist here.
    Unknown {
        /// The field.
        field: String,
        /// The name it gave, cut to a bounded length.
        name: String,
        /// The refusal the ledger would give.
        refusal: Refusal,
    },
}

/// A field that is wrong in itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldError {
    /// The field's path, such as `legs[0].candidates[2].name`.
    pub field: String,
    /// What is wrong with it.
    pub problem: Problem,
}

/// What is wrong with a field. Each has a text in both languages, with the bound and the remedy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// It was left out.
    Missing,
    /// A resource name of another form.
    Name {
        /// The form it must have.
        pattern: &'static str,
    },
    /// No CLUES.
    Clues(CluesError),
    /// No institution's three letters.
    Institution,
    /// No service's code.
    ServiceCode,
    /// No UUID.
    Uuid,
    /// Text that is too long or holds control characters.
    Text(TextError),
    /// A number out of its bounds.
    Range {
        /// The number given.
        given: i64,
        /// The smallest allowed.
        min: i64,
        /// The largest allowed.
        max: i64,
    },
    /// Too many of a thing.
    Count {
        /// How many were given.
        given: usize,
        /// The most allowed.
        max: usize,
    },
    /// A number that is none of the published ones.
    Choice {
        /// The number given.
        given: i32,
    },
    /// A person's number that is not 16 bytes, or only zeros.
    Person {
        /// Bytes given.
        bytes: usize,
    },
    /// A time before 1970, after 9999, or with impossible nanoseconds.
    Time,
    /// A length of time that is negative, longer than the protocol knows, or with impossible
    /// nanoseconds.
    Length,
    /// No day from 2000 to 2179.
    Date,
    /// Biometric data, which serve no purpose here.
    Biometric,
    /// An identifier that cannot be one, in both languages; the identifier itself is not repeated.
    Identifier(Texts<String>),
    /// Not what JSON, a path or a query has for it.
    Json(Texts<String>),
    /// It does not fit with something else that is said or kept.
    Unfit(Texts<String>),
    /// Something that an emergency may be no reason for: to be shown somebody's records.
    Emergency,
    /// A position that is not on the globe.
    Position,
    /// No IANA time zone.
    Zone,
    /// It names something of another facility than the stream was opened for.
    OtherFacility,
    /// It is given beside another field, and only one of the two may be.
    Beside {
        /// The other.
        other: &'static str,
    },
    /// It must grow from one item to the next.
    NotIncreasing {
        /// The item before it.
        before: u64,
    },
}

impl Problem {
    /// What is wrong.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Missing => t!("field-missing-give").into(),
            Self::Name { pattern } => t!("field-must-form", pattern),
            Self::Clues(CluesError::Length { bytes }) => t!("field-characters-clues-11", bytes),
            Self::Clues(CluesError::Character { position }) => {
                let kind = if *position < 5 { t!("field-letter-z") } else { t!("field-digit") };
                t!("field-must-character-clues", kind, position = position + 1)
            }
            Self::Institution => t!("field-must-institution-three").into(),
            Self::ServiceCode => t!("field-must-1-48-lower").into(),
            Self::Uuid => t!("field-must-uuidv7-text-form").into(),
            Self::Text(TextError::TooLong { bytes, bytes_max }) => {
                t!("field-bytes-most-allowed", bytes, bytes_max)
            }
            Self::Text(TextError::ControlCharacter) => t!("field-holds-control-character").into(),
            Self::Range { given, min, max } => t!("field-given-give-min", given, min, max),
            Self::Count { given, max } => t!("field-items-give-most", given, max),
            Self::Choice { given } => t!("field-none-published-numbers", given),
            Self::Person { bytes } => t!("field-must-16-bytes-not", bytes),
            Self::Time => t!("field-must-time-1970-9999").into(),
            Self::Length => t!("field-must-length-time-0").into(),
            Self::Date => t!("field-must-day-yyyy-mm").into(),
            Self::Biometric => t!("field-holds-biometric-data-serve").into(),
            Self::Identifier(texts) | Self::Json(texts) | Self::Unfit(texts) => texts.clone(),
            Self::Emergency => t!("field-holds-disclose-emergency").into(),
            Self::Position => t!("field-must-degrees-globe").into(),
            Self::Zone => t!("field-must-iana-name-time").into(),
            Self::OtherFacility => t!("field-belongs-another-facility").into(),
            Self::Beside { other } => t!("field-given-beside", other),
            Self::NotIncreasing { before } => t!("field-must-greater-item-before", before),
        }
    }
}

impl FieldError {
    /// A field and what is wrong with it.
    #[must_use]
    pub fn new(field: &str, problem: Problem) -> Self {
        Self { field: field.into(), problem }
    }

    /// The same error, seen from the message that holds the field's own.
    #[must_use]
    pub fn within(self, outer: &str) -> Self {
        Self { field: format!("{outer}.{}", self.field), ..self }
    }

    /// The same error, seen from a list whose item it is about.
    #[must_use]
    pub fn item(self, outer: &str, index: usize) -> Self {
        Self { field: format!("{outer}[{index}].{}", self.field), ..self }
    }
}

impl InputError {
    /// A name that leads nowhere.
    #[must_use]
    pub fn unknown(field: &str, name: &str, refusal: Refusal) -> Self {
        Self::Unknown { field: field.into(), name: echo(name), refusal }
    }

    /// The same error, seen from a list whose item it is about.
    #[must_use]
    pub fn item(self, outer: &str, index: usize) -> Self {
        match self {
            Self::Field(error) => Self::Field(error.item(outer, index)),
            Self::Unknown { field, name, refusal } => {
                Self::Unknown { field: format!("{outer}[{index}].{field}"), name, refusal }
            }
        }
    }
}

/// A text from outside as an error may repeat it: bounded, and without control characters.
fn echo(text: &str) -> String {
    let mut end = text.len().min(ECHO_BYTES_MAX);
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
            Self::Unknown { field, name, .. } => write!(f, "{field}: there is no {name}"),
        }
    }
}

impl std::error::Error for FieldError {}
impl std::error::Error for InputError {}
