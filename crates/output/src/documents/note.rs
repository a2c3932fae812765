//! The transfer note that a referring physician must write (NOM-004-SSA3-2012, sections 6.3 and
//! 7.3, with 5.9 and 5.10), as a TOML form. It is encrypted for the receiving facility, so the
//! servers never see it.

use crate::drawing::is_printable;
use errors::file_problem_message;
use i18n::Texts;
use identity::limits::ENVELOPE_PLAINTEXT_BYTES_MAX;
use std::fmt::{self, Write as _};

/// Maximum length of a single-line field, in characters.
const LINE_CHARS_MAX: usize = 120;
/// Maximum length of a multi-line field, in characters.
const TEXT_CHARS_MAX: usize = 2_000;

/// A field of the form.
#[derive(Debug)]
pub struct FormField {
    /// The TOML key.
    pub key: &'static str,
    /// The label on the printed form.
    pub label: &'static str,
    /// Whether NOM-004-SSA3-2012 requires the field.
    pub is_required: bool,
    /// The maximum length, in characters.
    pub characters_max: usize,
    /// The value in the sample note.
    example: &'static str,
}

const fn field(
    key: &'static str,
    label: &'static str,
    is_required: bool,
    characters_max: usize,
    example: &'static str,
) -> FormField {
    FormField { key, label, is_required, characters_max, example }
}

/// The form's fields, in printed order.
pub static FORM_FIELDS: [FormField; 20] = [
    field(
        "patient_name",
        "Nombre del paciente (5.9)",
        true,
        LINE_CHARS_MAX,
        "EJEMPLO: Nombre Apellido Apellido",
    ),
    field("patient_age", "Edad (5.9)", true, 20, "EJEMPLO: 54 años"),
    field("patient_sex", "Sexo (5.9)", true, 20, "EJEMPLO: femenino"),
    field("patient_record", "Número de expediente (5.9)", false, 40, ""),
    field("patient_address", "Domicilio", false, LINE_CHARS_MAX, ""),
    field("companion", "Familiar o responsable", false, LINE_CHARS_MAX, ""),
    field(
        "reason",
        "Motivo de envío (6.3.3.1)",
        true,
        TEXT_CHARS_MAX,
        "EJEMPLO: Requiere terapia intensiva, que la unidad no tiene.",
    ),
    field(
        "diagnosis",
        "Impresión diagnóstica (6.3.3.2)",
        true,
        TEXT_CHARS_MAX,
        "EJEMPLO: Neumonía grave adquirida en la comunidad.",
    ),
    field("allergies", "Alergias (en blanco: sin registrar)", false, TEXT_CHARS_MAX, ""),
    field(
        "substances",
        "Abuso y dependencia de tabaco, alcohol y otras sustancias psicoactivas (6.3.3.2)",
        true,
        TEXT_CHARS_MAX,
        "EJEMPLO: Negados.",
    ),
    field(
        "treatment",
        "Terapéutica empleada, si la hubo (6.3.3.3)",
        false,
        TEXT_CHARS_MAX,
        "EJEMPLO: Oxígeno suplementario; ceftriaxona 2 g IV, 14:10.",
    ),
    field("illness", "Padecimiento actual y evolución", false, TEXT_CHARS_MAX, ""),
    field(
        "vital_signs",
        "Signos vitales al envío",
        false,
        TEXT_CHARS_MAX,
        "EJEMPLO: TA 104/62, FC 112, FR 28, SatO2 89 %, 38.4 °C",
    ),
    field("studies", "Estudios de laboratorio y gabinete", false, TEXT_CHARS_MAX, ""),
    field("prognosis", "Pronóstico", false, TEXT_CHARS_MAX, ""),
    field(
        "transport",
        "Medio y condiciones del traslado",
        false,
        LINE_CHARS_MAX,
        "EJEMPLO: Ambulancia con oxígeno; médico y enfermera",
    ),
    field(
        "physician_name",
        "Médico que envía (5.10)",
        true,
        LINE_CHARS_MAX,
        "EJEMPLO: Nombre Apellido Apellido",
    ),
    field("physician_licence", "Cédula profesional", true, 10, "1234567"),
    field("date", "Fecha (5.10)", true, 10, "2027-01-15"),
    field("time", "Hora (5.10)", true, 5, "14:30"),
];

/// An error in a transfer note. Messages never quote the note's contents.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum NoteError {
    /// The text is not valid TOML.
    #[error("line {line} is not valid TOML; cupo envelope note-sample prints a sample note")]
    Malformed {
        /// The 1-based line number.
        line: usize,
    },
    /// A key is not a field of the form.
    #[error("unknown key; the form has {known}")]
    UnknownKey {
        /// The valid keys.
        known: String,
    },
    /// A field is not a string.
    #[error("{key} must be a quoted string")]
    NotAString {
        /// The field's key.
        key: &'static str,
    },
    /// A required field is missing or empty.
    #[error("{key} is missing, and NOM-004-SSA3-2012 requires it")]
    MissingField {
        /// The field's key.
        key: &'static str,
    },
    /// A field is too long.
    #[error("{key} has {characters} characters; at most {characters_max}")]
    TooLong {
        /// The field's key.
        key: &'static str,
        /// The actual length, in characters.
        characters: usize,
        /// The maximum length, in characters.
        characters_max: usize,
    },
    /// A character cannot be printed.
    #[error("{key} contains U+{code:04X}, which cannot be printed; rephrase it")]
    Unprintable {
        /// The field's key.
        key: &'static str,
        /// The character's code point.
        code: u32,
    },
    /// A field has the wrong format.
    #[error("{key} must be {form}")]
    InvalidFormat {
        /// The field's key.
        key: &'static str,
        /// The required format.
        form: &'static str,
    },
}

impl NoteError {
    /// Returns the message in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Malformed { line } => {
                file_problem_message("note.line", &[("line", &line.to_string())])
            }
            Self::UnknownKey { known } => file_problem_message("note.key", &[("known", known)]),
            Self::NotAString { key } => file_problem_message("note.text", &[("key", key)]),
            Self::MissingField { key } => file_problem_message("note.missing", &[("key", key)]),
            Self::TooLong { key, characters, characters_max } => {
                let characters = characters.to_string();
                let max = characters_max.to_string();
                file_problem_message(
                    "note.long",
                    &[("key", key), ("characters", &characters), ("most", &max)],
                )
            }
            Self::Unprintable { key, code } => file_problem_message(
                "note.unprintable",
                &[("key", key), ("code", &format!("U+{code:04X}"))],
            ),
            Self::InvalidFormat { key, .. } => {
                file_problem_message(&format!("note.{key}"), &[("key", key)])
            }
        }
    }
}

/// A validated transfer note.
#[derive(PartialEq)]
pub struct Note(toml::Table);

/// Hides the contents, so that patient data is never logged by accident.
impl fmt::Debug for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Note(…)")
    }
}

impl Note {
    /// Maximum size of a note, in bytes. It equals the capacity of an envelope, the encrypted
    /// container in which the note is sent.
    pub const BYTES_MAX: usize = ENVELOPE_PLAINTEXT_BYTES_MAX;

    /// Parses and validates a note.
    ///
    /// # Errors
    /// Returns the first error, with its field.
    pub fn parse(text: &str) -> Result<Self, NoteError> {
        let table: toml::Table = text.parse().map_err(|error: toml::de::Error| {
            let from = error.span().map_or(0, |span| span.start);
            let before = text.bytes().take(from).filter(|byte| *byte == b'\n');
            NoteError::Malformed { line: before.count() + 1 }
        })?;
        if table.keys().any(|key| FORM_FIELDS.iter().all(|field| field.key != key)) {
            let keys: Vec<_> = FORM_FIELDS.iter().map(|field| field.key).collect();
            return Err(NoteError::UnknownKey { known: keys.join(", ") });
        }
        FORM_FIELDS.iter().try_for_each(|field| validate_field(field, table.get(field.key)))?;
        Ok(Self(table))
    }

    /// Returns a field's value, or an empty string if it is absent.
    #[must_use]
    pub fn get(&self, key: &str) -> &str {
        self.0.get(key).and_then(toml::Value::as_str).unwrap_or_default()
    }
}

fn validate_field(field: &FormField, value: Option<&toml::Value>) -> Result<(), NoteError> {
    let key = field.key;
    let text = match value {
        Some(value) => value.as_str().ok_or(NoteError::NotAString { key })?,
        None => "",
    };
    if text.trim().is_empty() {
        return if field.is_required { Err(NoteError::MissingField { key }) } else { Ok(()) };
    }
    let characters = text.chars().count();
    let characters_max = field.characters_max;
    if characters > characters_max {
        return Err(NoteError::TooLong { key, characters, characters_max });
    }
    let is_multiline = characters_max == TEXT_CHARS_MAX;
    let is_allowed = |character: char| is_printable(character) || is_multiline && character == '\n';
    if let Some(character) = text.chars().find(|character| !is_allowed(*character)) {
        return Err(NoteError::Unprintable { key, code: character.into() });
    }
    let form = match key {
        "date" if identity::Day::parse(text).is_none() => "a date as YYYY-MM-DD",
        "time" if !is_time(text) => "a time as HH:MM, from 00:00 to 23:59",
        "physician_licence" if !text.bytes().all(|byte| byte.is_ascii_digit()) => "digits only",
        _ => return Ok(()),
    };
    Err(NoteError::InvalidFormat { key, form })
}

fn is_time(text: &str) -> bool {
    let number = |text: &str, max: u8| {
        let is_two = text.len() == 2 && text.bytes().all(|byte| byte.is_ascii_digit());
        is_two && text.parse::<u8>().is_ok_and(|number| number <= max)
    };
    text.split_once(':').is_some_and(|(hour, minute)| number(hour, 23) && number(minute, 59))
}

/// The header comment of the sample note.
const SAMPLE_HEADER: &str = "\
# Nota de referencia o traslado (NOM-004-SSA3-2012, 6.3 y 7.3).
# Se sella para quien recibe: el clúster no la ve.
# A transfer note. It is encrypted for the receiving facility: the cluster never sees it.
#
#   cupo envelope seal note.toml --note --key receiver.pub --booking 17 --person … --to sealed
#   cupo referral sheet 7 --note note.toml --to sheet.pdf
";

/// Returns a sample note to fill in.
#[must_use]
pub fn sample() -> String {
    let mut text = SAMPLE_HEADER.to_owned();
    for field in &FORM_FIELDS {
        let required =
            if field.is_required { "obligatorio / required" } else { "opcional / optional" };
        let FormField { key, label, characters_max: max, example, .. } = field;
        write!(text, "\n# {label}: {required}, {max}\n{key} = \"{example}\"\n")
            .expect("writing to a string cannot fail");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sample_is_valid_and_fits_an_envelope() {
        let note = Note::parse(&sample()).expect("the sample is valid");
        assert_eq!((note.get("patient_age"), note.get("studies")), ("EJEMPLO: 54 años", ""));
        assert!(sample().len() < Note::BYTES_MAX);
    }

    #[test]
    fn errors_name_the_field_without_quoting_it() {
        let with = |key: &str, value: &str| {
            let mut table: toml::Table = sample().parse().expect("the sample is TOML");
            table.insert(key.to_owned(), value.into());
            Note::parse(&table.to_string())
        };
        for field in &FORM_FIELDS {
            let key = field.key;
            let characters_max = field.characters_max;
            let missing = field.is_required.then_some(NoteError::MissingField { key });
            assert_eq!(with(key, " ").err(), missing, "{key}");
            let long = NoteError::TooLong { key, characters: characters_max + 1, characters_max };
            assert_eq!(with(key, &"1".repeat(characters_max + 1)), Err(long));
        }
        assert!(with("illness", "uno\ndos").is_ok());
        let expected = |key, code| Err(NoteError::Unprintable { key, code });
        assert_eq!(with("companion", "uno\ndos"), expected("companion", 10));
        assert!(with("reason", "SpO₂ ≤ 88 %, Δ ≥ 3 → UCI").is_ok());
        assert_eq!(with("reason", "病"), expected("reason", 0x75c5));
        for (key, value) in [
            ("date", "15/01/2027"),
            ("time", "24:00"),
            ("time", "9:30"),
            ("physician_licence", "12a"),
        ] {
            assert!(matches!(
                with(key, value),
                Err(NoteError::InvalidFormat { key: expected, .. }) if expected == key
            ));
        }
        assert!(matches!(with("curp", "x"), Err(NoteError::UnknownKey { .. })));
        assert_eq!(Note::parse("reason = 3"), Err(NoteError::MissingField { key: "patient_name" }));
        assert_eq!(Note::parse("\n\nreason = Ana"), Err(NoteError::Malformed { line: 3 }));
    }
}
