//! What is wrong with a request: which field, which bound, what to do.

use crate::limits::ECHO_BYTES_MAX;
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
    Identifier {
        /// What is wrong, in Spanish.
        es: String,
        /// What is wrong, in English.
        en: String,
    },
    /// Not what JSON, a path or a query has for it.
    Json {
        /// What it must be, in Spanish.
        es: String,
        /// What it must be, in English.
        en: String,
    },
    /// It does not fit with something else that is said or kept.
    Unfit {
        /// With what, and what to do, in Spanish.
        es: String,
        /// The same in English.
        en: String,
    },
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
    /// What is wrong, in English.
    #[must_use]
    pub fn en(&self) -> String {
        match self {
            Self::Missing => "is missing; give it".into(),
            Self::Name { pattern } => format!("must have the form {pattern}"),
            Self::Clues(CluesError::Length { bytes }) => {
                format!("has {bytes} characters, and a CLUES has 11; copy it whole")
            }
            Self::Clues(CluesError::Character { position }) => {
                let kind = if *position < 5 { "a letter A-Z" } else { "a digit" };
                format!("must have {kind} as character {}, as a CLUES has", position + 1)
            }
            Self::Institution => "must be an institution's three letters, such as IMS".into(),
            Self::ServiceCode => {
                "must be 1 to 48 lower-case letters, digits and inner hyphens".into()
            }
            Self::Uuid => "must be a UUIDv7 in its text form of 36 characters".into(),
            Self::Text(TextError::TooLong { bytes, bytes_max }) => {
                format!("has {bytes} bytes; at most {bytes_max} are allowed")
            }
            Self::Text(TextError::ControlCharacter) => {
                "holds a control character; remove it".into()
            }
            Self::Range { given, min, max } => format!("is {given}; give {min} to {max}"),
            Self::Count { given, max } => format!("has {given} items; give at most {max}"),
            Self::Choice { given } => {
                format!("is {given}, which is none of the published numbers of this field")
            }
            Self::Person { bytes } => {
                format!("must be 16 bytes that are not all zero; it has {bytes}")
            }
            Self::Time => "must be a time from 1970 to 9999".into(),
            Self::Length => "must be a length of time from 0 s to 10,000 years".into(),
            Self::Date => "must be a day as YYYY-MM-DD, from 2000-01-01 to 2179-06-05".into(),
            Self::Biometric => {
                "holds biometric data, which serve no purpose here; leave it out".into()
            }
            Self::Identifier { en, .. } | Self::Json { en, .. } | Self::Unfit { en, .. } => {
                en.clone()
            }
            Self::Emergency => {
                "holds disclose, and an emergency is a reason for care alone; leave it out".into()
            }
            Self::Position => {
                "must be degrees on the globe: latitude -90 to 90, longitude -180 to 180".into()
            }
            Self::Zone => "must be the IANA name of a time zone, such as America/Tijuana".into(),
            Self::OtherFacility => {
                "belongs to another facility than the one this stream was opened for".into()
            }
            Self::Beside { other } => format!("is given beside {other}; give one of the two"),
            Self::NotIncreasing { before } => {
                format!("must be greater than the item's before it, which is {before}")
            }
        }
    }

    /// What is wrong, in Spanish.
    #[must_use]
    pub fn es(&self) -> String {
        match self {
            Self::Missing => "falta; indícalo".into(),
            Self::Name { pattern } => format!("debe tener la forma {pattern}"),
            Self::Clues(CluesError::Length { bytes }) => {
                format!("tiene {bytes} caracteres, y una CLUES tiene 11; cópiala completa")
            }
            Self::Clues(CluesError::Character { position }) => {
                let kind = if *position < 5 { "una letra A-Z" } else { "un dígito" };
                format!("debe llevar {kind} en el carácter {}, como toda CLUES", position + 1)
            }
            Self::Institution => "debe llevar las tres letras de una institución, como IMS".into(),
            Self::ServiceCode => {
                "debe llevar de 1 a 48 letras minúsculas, dígitos y guiones interiores".into()
            }
            Self::Uuid => "debe ser un UUIDv7 en su forma de texto de 36 caracteres".into(),
            Self::Text(TextError::TooLong { bytes, bytes_max }) => {
                format!("tiene {bytes} bytes; se permiten {bytes_max} como máximo")
            }
            Self::Text(TextError::ControlCharacter) => {
                "contiene un carácter de control; quítalo".into()
            }
            Self::Range { given, min, max } => format!("es {given}; indica de {min} a {max}"),
            Self::Count { given, max } => {
                format!("tiene {given} elementos; indica {max} como máximo")
            }
            Self::Choice { given } => {
                format!("es {given}, que no es ninguno de los números publicados de este campo")
            }
            Self::Person { bytes } => {
                format!("debe llevar 16 bytes que no sean todos cero; tiene {bytes}")
            }
            Self::Time => "debe ser una fecha de 1970 a 9999".into(),
            Self::Length => "debe ser un lapso de 0 s a 10,000 años".into(),
            Self::Date => "debe ser un día como AAAA-MM-DD, de 2000-01-01 a 2179-06-05".into(),
            Self::Biometric => {
                "contiene datos biométricos, que aquí no sirven para nada; omítelo".into()
            }
            Self::Identifier { es, .. } | Self::Json { es, .. } | Self::Unfit { es, .. } => {
                es.clone()
            }
            Self::Emergency => {
                "incluye mostrar datos (disclose), y una urgencia solo justifica atender; quítalo"
                    .into()
            }
            Self::Position => {
                "debe llevar grados del globo: latitud -90 a 90, longitud -180 a 180".into()
            }
            Self::Zone => {
                "debe ser el nombre IANA de una zona horaria, como America/Tijuana".into()
            }
            Self::OtherFacility => {
                "es de otro establecimiento que aquel para el que se abrió este canal".into()
            }
            Self::Beside { other } => format!("se dio junto con {other}; indica uno de los dos"),
            Self::NotIncreasing { before } => {
                format!("debe ser mayor que el del elemento anterior, que es {before}")
            }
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
        write!(f, "{}: {}", self.field, self.problem.en())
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
