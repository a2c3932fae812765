//! Searches by name.

use crate::Closeness::{Close, Distant};
use crate::{Depth, Name, NameQuery, Signature};

#[test]
fn search_forgives_what_clerks_type() {
    let stored = Name::new("María-José Núñez de la Vega");
    for (text, expected) in [
        ("nunez MARIA", Some(Close)),
        ("jos veg", Some(Close)),
        ("NÚÑ", Some(Close)),
        ("ma", Some(Close)),
        ("nunes", Some(Close)),
        ("nuenz", Some(Close)),
        ("Ma. J. Nunes Bega", Some(Close)),
        ("Mariajosé Núñez Delavega", Some(Close)),
        ("María José Luz Núñez Vega", Some(Close)),
        ("maria nunnexxo", Some(Distant)),
        ("ez", None),
        ("nonis", None),
        ("nunez nunez", None),
        ("maria prueba", None),
        ("Rosa Núñez Vega", None),
    ] {
        let query = NameQuery::new(text);
        let closeness = query.distance(&stored).map(|(closeness, _)| closeness);
        assert_eq!(closeness, expected, "{text}");

        let depth = query.may_match(Signature::of_name(&stored));
        assert!(expected.is_none() || depth.is_some(), "{text}");
    }
}

#[test]
fn each_typo_needs_a_deeper_search() {
    let stored = Signature::of_name(&Name::new("Leticia Muestra Ejemplo"));
    for (text, expected) in [
        ("muestra leti", Depth::Exact),
        ("Leticia Muestra Ejenplo", Depth::OneTypo),
        ("Ana Leticia Muestra Ejemplo", Depth::OneTypo),
        ("Ledicia Muesdra Ejenplo", Depth::SeveralTypos),
    ] {
        assert_eq!(NameQuery::new(text).may_match(stored), Some(expected), "{text}");
    }
}

#[test]
fn closest_name_ranks_first() {
    let query = NameQuery::new("Daniela Muestra Ejemplo");
    let names = [
        "Daniela Muestra Ejemplo",
        "Ana Daniela Muestra Ejemplo",
        "Daniela Muestra",
        "Daniela Muetsra Ejemplo",
        "Daniel Muestra Ejemplo",
    ];

    let distances = names.map(|name| query.distance(&Name::new(name)).unwrap());

    assert!(distances.is_sorted_by(|one, other| one < other), "{distances:?}");
}
