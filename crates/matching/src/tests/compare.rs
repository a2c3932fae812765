//! Verdicts on pairs of patients.

use super::patient;
use crate::Verdict::{Ask, Different, Same};
use crate::{Agreement, Index, Reason, Verdict, compare};

/// Checks each entry against a stored patient, in both orders and through the index.
#[track_caller]
fn check(stored: &str, cases: &[(&str, Verdict)]) {
    let stored = patient(stored);
    let mut index = Index::default();
    index.insert(stored.clone());

    for (text, expected) in cases {
        let entry = patient(text);
        assert_eq!(compare(&stored, &entry).verdict, *expected, "{text}");
        assert_eq!(compare(&entry, &stored).verdict, *expected, "{text}, reversed");
        assert_eq!(index.find(&entry).is_empty(), *expected == Different, "{text}, indexed");
    }
}

#[test]
fn whole_name_and_birth_date_identify_despite_spelling() {
    check(
        "María Guadalupe Hernández de la Vega | 1985-03-07 | tel 1",
        &[
            ("MA. GPE. HDEZ. DE LA VEGA | 1985-03-07", Same),
            ("Sra. Maria Guadalupe Ernandes Bega | 1985-03-07 | tel 1", Same),
            ("Hernández Delavega, María Guadalupe | 1985-03-07", Same),
            ("Mariaguadalupe Hernández Vega | 1985-03-07", Same),
            ("María Guadalupe Hernández Vega | 1985-03-07 | tel 2", Ask),
            ("María Guadalupe Hernández Vega | tel 1", Ask),
            ("María Guadalupe Hernández Vega", Ask),
        ],
    );
}

#[test]
fn shorter_or_mistyped_entry_is_a_question() {
    check(
        "Ana Luisa Muestra Ejemplo | 1985-03-07 | tel 1",
        &[
            ("Ana Muestra | 1985-03-07", Ask),
            ("Luisa Muestra Ejemplo | 1985-03-07 | tel 2", Ask),
            ("Ana L. Muestra E. | tel 1", Ask),
            ("Aan Luisa Muetsra Ejempol | 1985-03-07", Ask),
            ("Ana Luisa Ejemplo Muestra | 1985-03-07 | tel 1", Ask),
            ("Ana Luisa Muestra de Prueba | 1985-03-07", Ask),
            ("Ana Luisa Muestra Ejemplo | 1985-07-03 | tel 2", Ask),
            ("Ana Luisa Muestra Ejemplo | 1958-03-07 | tel 2", Ask),
        ],
    );
}

/// A family shares its phone (CARE, `care_fe` #464), and also its NSS and often its chart.
#[test]
fn twins_are_never_the_same() {
    for (one, other) in [
        ("José María", "María José"),
        ("Juan Carlos", "Carlos Juan"),
        ("Daniel", "Daniela"),
        ("Eustaquio", "Eustaquia"),
        ("Yadira", "Yanira"),
        ("Ana Sofía", "Ana Lucía"),
        ("Iker", "Mateo"),
        ("RN de Rosa", "RN de Rosa"),
        ("Gemelo 1", "Gemelo 2"),
    ] {
        for shared in ["tel 1", "tel 1 | chart 7 | nss 9"] {
            let twin = |name| format!("{name} Muestra Ejemplo | 2019-05-14 | {shared}");
            check(&twin(one), &[(&twin(other), Ask)]);
        }
    }
}

#[test]
fn relatives_and_strangers_raise_no_question() {
    check(
        "Rosa Elena Muestra Ejemplo | 1985-03-07 | tel 1 | chart 7 | nss 9",
        &[
            ("Marta Muestra Ejemplo | 1991-11-20 | tel 1 | chart 7 | nss 9", Different),
            ("Luz Elena Muestra Ejemplo | 1991-11-20 | tel 1", Different),
            ("Marta Muestra Ejemplo | tel 1", Different),
            ("Iker Prueba Muestra | 2020-01-15 | tel 1 | chart 7", Different),
            ("Olga Muestra Modelo | 1985-03-07 | tel 2", Different),
            ("Rosa Elena Muestra Modelo | 1962-10-25 | tel 2", Different),
            ("Rosa Elena Muestra Ejemplo | 1962-10-25 | tel 2", Different),
        ],
    );
}

#[test]
fn newborn_is_not_taken_for_the_mother() {
    let mother = "Rosa Muestra Luna | 1990-03-07 | tel 1 | chart 7";
    check(mother, &[("RN de Rosa Muestra Luna | 2026-12-30 | tel 1 | chart 7", Different)]);

    for name in ["RN de Rosa Muestra Luna", "Rosa Muestra Luna (bebé)", "Rosa Muestra Luna Jr."] {
        let result = compare(&patient(mother), &patient(&format!("{name} | tel 1 | chart 7")));
        assert_eq!((result.verdict, result.reason), (Ask, Reason::PossibleRelative), "{name}");
    }
}

#[test]
fn common_name_needs_more_evidence() {
    check(
        "Juan García | 1970-04-21 | tel 1",
        &[
            ("Juan García | 1970-04-21 | tel 1", Same),
            ("Juan García | 1970-04-21", Ask),
            ("Juan García | 1999-12-30", Different),
            ("Juan García López", Different),
        ],
    );
    check("Nicanor Xool | 1970-04-21", &[("Nicanor Xool | 1999-12-30", Ask)]);
}

#[test]
fn identifier_joins_only_if_the_rest_agrees() {
    check(
        "Pedro Pablo Muestra Ejemplo | 1970-04-21 | M | tel 1 | chart 00-4417 | nss 9 | curp 1",
        &[
            ("Pedro Muestra | curp 1", Same),
            ("Rosa Prueba | curp 1 | tel 1", Ask),
            ("Pedro Pablo Muestra Ejemplo | chart 4417 | tel 2", Same),
            ("Pedro Muestra | 1970-04-21 | chart 4417", Ask),
            ("Pedro Muestra | chart 4417", Ask),
            ("Pedro Pablo Muestra Ejemplo | 1999-12-30 | chart 4417", Ask),
            ("Pedro Muestra Ejemplo | 1970-04-21 | nss 9 | tel 2", Ask),
            ("Pedro Pablo Muestra Ejemplo | 1970-04-21 | nss 9 | tel 2", Same),
            ("Pedro Pablo Muestra Ejemplo | nss 9", Ask),
            ("Pedro Pablo Muestra Ejemplo | 1970-04-21 | F", Ask),
            ("Pedro Pablo Muestra Ejemplo | 1970-04-21 | chart 5", Ask),
            ("Pedro Pablo Muestra Ejemplo | 1970-04-21 | curp 2", Ask),
        ],
    );
}

#[test]
fn comparison_names_the_fields_that_agree_and_differ() {
    let one = patient("Ana Sofía Ejemplo Muestra | 2019-03-14 | F | tel 1 | chart 1 | curp 1");
    let other = patient("Ana Lucía Ejemplo Muestra | 2019-03-14 | F | tel 1 | chart 2 | curp 2");

    let result = compare(&one, &other);

    assert_eq!((result.verdict, result.reason), (Ask, Reason::PossibleTwins));
    assert_eq!([result.birth_date, result.sex, result.phone], [Agreement::Equal; 3]);
    assert_eq!([result.name, result.chart_number, result.curp], [Agreement::Different; 3]);
    assert_eq!(result.nss, Agreement::Unknown);
}

#[test]
fn placeholder_values_neither_hide_nor_multiply_duplicates() {
    let mut index = Index::default();
    for number in (0..500).chain([7]) {
        index.insert(patient(&format!("A{number} B{number} | 1900-01-01 | tel 0")));
    }

    let pairs: Vec<_> = index.pairs().map(|(positions, _)| positions).collect();

    assert_eq!(pairs, [[7, 500]]);
}
