//! Tests that every catalogue entry is complete and can be formatted.

use crate::{Exit, Metadata, Reason, file_problem_message};
use i18n::Language;
use std::collections::BTreeSet;

const LANGUAGES: [Language; 2] = [Language::Es, Language::En];

#[test]
fn numbers_and_names_are_unique() {
    let numbers: BTreeSet<_> = Reason::all().map(|reason| reason.number).collect();
    let names: BTreeSet<_> = Reason::all().map(|reason| reason.name).collect();
    let count = Reason::all().count();
    assert_eq!((numbers.len(), names.len()), (count, count));
    assert_eq!(Reason::from_number(65).name, "TAKEN");
    assert_eq!(Reason::from_number(9_999).name, "UNSPECIFIED");
}

#[test]
fn every_reason_has_a_description_and_a_hint() {
    for reason in Reason::all() {
        let [es, en] = LANGUAGES.map(|language| reason.message(&Metadata::new(), language));
        assert_ne!(es, en);
        for text in [&es, &en] {
            let is_capitalised = text.starts_with(|letter: char| !letter.is_lowercase());
            assert!(is_capitalised && text.ends_with('.'), "{text}");
            assert!(text.len() <= 300 && !text.contains(['{', '}']), "{text}");
        }
        let Reason { description, hint, .. } = reason;
        for text in [description, hint]
            .map(|message| message.texts())
            .iter()
            .flat_map(|texts| [texts.es, texts.en])
        {
            assert!(!text.is_empty() && !text.contains("  "), "{text}");
        }
        assert_ne!(reason.exit, Exit::Success, "{}", reason.name);
        // A reason is never both final and retryable.
        assert!(!(reason.is_final() && reason.retry_after.is_some()), "{}", reason.name);
    }
    for exit in Exit::ALL.into_iter().filter(|exit| *exit != Exit::Success) {
        assert!(Reason::all().any(|reason| reason.exit == exit), "no reason uses {exit:?}");
    }
}

#[test]
fn metadata_is_substituted_into_messages() {
    let message = |number, metadata: &[(&str, &str)], language| {
        let metadata =
            metadata.iter().map(|(key, value)| ((*key).into(), (*value).into())).collect();
        let message = Reason::from_number(number).message(&metadata, language);
        assert!(!Reason::from_number(number).strip_hint(&message, &metadata).contains(". "));
        message
    };
    assert_eq!(
        message(29, &[("bound", "legs")], Language::En),
        "A value is out of range: expected 1 to 8 places in one request. Correct it and try again."
    );
    assert_eq!(
        message(96, &[("hold", "holds/7")], Language::En),
        "A person can have only one hold of each kind, and already has holds/7. Ask the user who \
         made the existing hold to confirm or release it, wait until it expires, or book without a \
         hold."
    );
    assert!(message(96, &[], Language::Es).contains("ya tiene otro apartado en esta solicitud"));
    assert!(message(100, &[("booking", "7,9")], Language::Es).contains("a esa hora: 7,9. Cancela"));
    assert_eq!(
        message(200, &[("field", "person"), ("problem", "is required")], Language::En),
        "The field person is required."
    );
}

#[test]
fn problem_is_formatted_in_both_languages() {
    let message = file_problem_message(
        "note.long",
        &[("key", "reason"), ("characters", "300"), ("most", "200")],
    );
    assert_eq!(message.es, "reason tiene 300 caracteres; se permiten 200 como máximo");
    assert_eq!(message.en, "reason has 300 characters; at most 200 are allowed");
    assert_eq!(file_problem_message("unknown problem name", &[]).es, "unknown problem name");
}
