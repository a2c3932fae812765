//! Tests that every catalogue entry is complete and can be formatted.

use crate::{Exit, Facts, Reason, problem};
use i18n::Language;
use std::collections::BTreeSet;

const BOTH: [Language; 2] = [Language::Es, Language::En];

#[test]
fn numbers_and_names_are_unique() {
    let numbers: BTreeSet<_> = Reason::all().map(|reason| reason.number).collect();
    let names: BTreeSet<_> = Reason::all().map(|reason| reason.name).collect();
    let all = Reason::all().count();
    assert_eq!((numbers.len(), names.len()), (all, all));
    assert_eq!(Reason::of(65).name, "TAKEN");
    assert_eq!(Reason::of(9_999).name, "UNSPECIFIED");
}

#[test]
fn every_reason_has_a_description_and_a_hint() {
    for reason in Reason::all() {
        let [es, en] = BOTH.map(|language| reason.told(&Facts::new(), language));
        assert_ne!(es, en);
        for text in [&es, &en] {
            let begins = text.starts_with(|letter: char| !letter.is_lowercase());
            assert!(begins && text.ends_with('.'), "{text}");
            assert!(text.len() <= 300 && !text.contains(['{', '}']), "{text}");
        }
        let Reason { what, remedy, .. } = reason;
        for text in [what, remedy]
            .map(|message| message.texts())
            .iter()
            .flat_map(|texts| [texts.es, texts.en])
        {
            assert!(!text.is_empty() && !text.contains("  "), "{text}");
        }
        assert_ne!(reason.exit, Exit::Done, "{}", reason.name);
        // A reason is never both final and retryable.
        assert!(!(reason.settles() && reason.again.is_some()), "{}", reason.name);
    }
    for exit in Exit::ALL.into_iter().filter(|exit| *exit != Exit::Done) {
        assert!(Reason::all().any(|reason| reason.exit == exit), "no reason uses {exit:?}");
    }
}

#[test]
fn metadata_is_substituted_into_messages() {
    let told = |number, facts: &[(&str, &str)], language| {
        let facts = facts.iter().map(|(key, value)| ((*key).into(), (*value).into())).collect();
        let told = Reason::of(number).told(&facts, language);
        assert!(!Reason::of(number).without_remedy(&told, &facts).contains(". "));
        told
    };
    assert_eq!(
        told(29, &[("bound", "legs")], Language::En),
        "A value is out of its bounds: give 1 to 8 places together. Correct it and repeat."
    );
    assert_eq!(
        told(96, &[("hold", "holds/7")], Language::En),
        "One place of a kind is held for a person, who has holds/7 already. Have whoever took it \
         confirm or release it, wait until it expires, or book at once."
    );
    assert!(told(96, &[], Language::Es).contains("ya tiene otro en esta solicitud"));
    assert!(told(100, &[("booking", "7,9")], Language::Es).contains("a esa hora: 7,9. Cancela"));
    assert_eq!(
        told(200, &[("field", "person"), ("problem", "is missing; give it")], Language::En),
        "The field person is missing; give it."
    );
}

#[test]
fn problem_is_formatted_in_both_languages() {
    let told = problem("note.long", &[("key", "reason"), ("characters", "300"), ("most", "200")]);
    assert_eq!(told.es, "reason tiene 300 caracteres; caben 200");
    assert_eq!(told.en, "reason has 300 characters; at most 200");
    assert_eq!(problem("unknown problem name", &[]).es, "unknown problem name");
}
