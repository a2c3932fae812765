//! The fields of each kind of clinical note, for validation, forms and display.

use crate::convert::findings;
use crate::limits::{FULL_NAME_BYTES_MAX, LICENCE_DIGITS_MAX, NOTE_TEXT_CHARACTERS_MAX};
use crate::v1::{NoteContent, NoteKind};
use crate::{FieldError, Problem};
use i18n::{Message, t};

/// The name of the field for allergies. It is optional, and empty means "not recorded".
pub const ALLERGIES: &str = "allergies";

/// The usual ways to write that a patient has no known allergies.
const NO_ALLERGIES: [&str; 14] = [
    "negada",
    "negadas",
    "negados",
    "niega alergias",
    "ninguna",
    "ninguna conocida",
    "no conocidas",
    "sin alergias",
    "sin alergias conocidas",
    "nka",
    "no allergies",
    "no known allergies",
    "none",
    "none known",
];

/// Whether the text of [`ALLERGIES`] says only that none is known. Any other word may name one.
#[must_use]
pub fn denies_allergies(text: &str) -> bool {
    NO_ALLERGIES.contains(&text.trim().trim_end_matches('.').to_lowercase().as_str())
}

/// A text field of a note.
#[derive(Clone, Copy)]
pub struct NoteField {
    /// Its name in `NoteContent`.
    pub name: &'static str,
    /// Its label.
    pub label: Message,
    /// Whether it must be filled in.
    pub is_required: bool,
    /// Its maximum length.
    pub characters_max: usize,
}

/// Returns the fields of a kind of note, in display order.
#[must_use]
pub fn fields(kind: NoteKind) -> Vec<NoteField> {
    let characters_max = NOTE_TEXT_CHARACTERS_MAX;
    let required = |name, label| NoteField { name, label, is_required: true, characters_max };
    let optional = |name, label| NoteField { is_required: false, ..required(name, label) };
    let mut fields = match kind {
        NoteKind::Unspecified => return Vec::new(),
        NoteKind::Question => return vec![required("text", t!("note-field-question"))],
        NoteKind::Answer => return vec![required("text", t!("note-field-answer"))],
        NoteKind::Transfer => vec![
            required("text", t!("note-field-reason")),
            required("diagnosis", t!("note-field-impression")),
            optional(ALLERGIES, t!("note-field-allergies")),
            required("substances", t!("note-field-substances")),
            optional("treatment", t!("note-field-treatment-given")),
            optional("studies", t!("note-field-studies")),
            optional("plan", t!("note-field-transport")),
        ],
        NoteKind::Advice => vec![
            required("text", t!("note-field-advice")),
            optional("diagnosis", t!("note-field-impression")),
            optional("treatment", t!("note-field-treatment")),
            optional("plan", t!("note-field-plan")),
        ],
        NoteKind::CounterReferral => vec![
            required("text", t!("note-field-summary")),
            required("diagnosis", t!("note-field-diagnosis")),
            optional("studies", t!("note-field-studies")),
            required("treatment", t!("note-field-treatment")),
            required("plan", t!("note-field-plan")),
        ],
    };
    let physician = required("physician", t!("note-field-physician"));
    let licence = required("licence", t!("note-field-licence"));
    fields.push(NoteField { characters_max: FULL_NAME_BYTES_MAX, ..physician });
    fields.push(NoteField { characters_max: LICENCE_DIGITS_MAX, ..licence });
    fields
}

fn texts(content: &NoteContent) -> [(&'static str, &String); 9] {
    [
        ("text", &content.text),
        ("diagnosis", &content.diagnosis),
        (ALLERGIES, &content.allergies),
        ("substances", &content.substances),
        ("treatment", &content.treatment),
        ("studies", &content.studies),
        ("plan", &content.plan),
        ("physician", &content.physician),
        ("licence", &content.licence),
    ]
}

/// Returns the text of the field with this name.
#[must_use]
pub fn text<'a>(content: &'a NoteContent, name: &str) -> &'a str {
    let found = texts(content).into_iter().find(|(other, _)| *other == name);
    found.map_or("", |(_, text)| text.as_str())
}

/// Builds a note from a function that returns each field's text by name.
pub fn from_texts<'a>(lookup: impl Fn(&str) -> &'a str) -> NoteContent {
    let read = |name: &str| lookup(name).trim().replace("\r\n", "\n");
    NoteContent {
        text: read("text"),
        diagnosis: read("diagnosis"),
        allergies: read(ALLERGIES),
        substances: read("substances"),
        treatment: read("treatment"),
        studies: read("studies"),
        plan: read("plan"),
        physician: read("physician"),
        licence: read("licence"),
        findings: None,
    }
}

/// Checks a note.
///
/// # Errors
/// Names the first invalid field, and never quotes a text.
pub fn validate(kind: NoteKind, content: &NoteContent) -> Result<(), FieldError> {
    let allowed = fields(kind);
    let unexpected = |name: &str| FieldError::inconsistent(name, t!("note-problem-unexpected"));
    for (name, text) in texts(content) {
        match allowed.iter().find(|field| field.name == name) {
            Some(field) => check_text(field, text).map_err(|it| FieldError::new(name, it))?,
            None if text.is_empty() => {}
            None => return Err(unexpected(name)),
        }
    }
    if !content.licence.bytes().all(|byte| byte.is_ascii_digit()) {
        let problem = Problem::MalformedValue(t!("note-problem-digits").into());
        return Err(FieldError::new("licence", problem));
    }
    if content.findings.is_some() && kind != NoteKind::Transfer {
        return Err(unexpected("findings"));
    }
    findings::suggest(content.findings.as_ref()).map(drop)
}

fn check_text(field: &NoteField, text: &str) -> Result<(), Problem> {
    if field.is_required && text.trim().is_empty() {
        return Err(Problem::Missing);
    }
    let actual = text.chars().count();
    let max = field.characters_max;
    if actual > max {
        return Err(Problem::MalformedValue(t!("note-problem-long", actual, max)));
    }
    if text.chars().any(|it| it.is_control() && !matches!(it, '\n' | '\t')) {
        return Err(Problem::MalformedValue(t!("note-problem-control").into()));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn validation_names_the_invalid_field() {
        let longest = "ñ".repeat(NOTE_TEXT_CHARACTERS_MAX);
        let too_long = format!("{longest}a");
        for (kind, field, value, expected) in [
            (NoteKind::Transfer, "text", longest.as_str(), None),
            (NoteKind::Transfer, "text", "uno\r\ndos", None),
            (NoteKind::Transfer, "treatment", "", None),
            (NoteKind::Transfer, ALLERGIES, "", None),
            (NoteKind::Transfer, ALLERGIES, too_long.as_str(), Some(ALLERGIES)),
            (NoteKind::Advice, ALLERGIES, "penicilina", Some(ALLERGIES)),
            (NoteKind::Transfer, "text", too_long.as_str(), Some("text")),
            (NoteKind::Transfer, "diagnosis", " ", Some("diagnosis")),
            (NoteKind::Transfer, "plan", "\u{1b}[2J", Some("plan")),
            (NoteKind::Transfer, "licence", "12a", Some("licence")),
            (NoteKind::Question, "text", "¿ECG?", Some("diagnosis")),
        ] {
            let content = from_texts(|name| if name == field { value } else { "1" });
            let error = validate(kind, &content).err();
            assert_eq!(error.as_ref().map(|error| &*error.field), expected, "{field}");
        }
    }

    #[test]
    fn only_a_plain_denial_means_no_allergies() {
        for text in ["Ninguna conocida", " NEGADAS. ", "No known allergies"] {
            assert!(denies_allergies(text), "{text}");
        }
        for text in ["", "No se sabe", "Penicilina", "Ninguna conocida, salvo látex"] {
            assert!(!denies_allergies(text), "{text}");
        }
    }
}
