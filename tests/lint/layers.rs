//! Checks that each crate depends only on crates in lower layers of the architecture.

use super::tidy::manifests;
use std::collections::BTreeSet;

/// Each crate, the project's crates that it may use, and the libraries that it must not use.
const CRATE_DEPENDENCY_RULES: [(&str, &str, &str); 39] = [
    ("i18n", "", "tokio tonic prost clap"),
    ("errors", "i18n", "tokio tonic prost clap"),
    ("audit", "", "tokio tonic openraft sled chrono rand prost"),
    ("geography", "", "tokio tonic prost chrono rand"),
    ("occupancy", "", "tokio tonic chrono rand"),
    ("ledger-derive", "", ""),
    ("ledger", "ledger-derive", "chrono tokio rand tracing serde_json prost openraft"),
    ("figures", "geography ledger", "tokio tonic openraft sled chrono rand"),
    ("calendar", "ledger", "tokio tonic openraft sled"),
    ("identity", "i18n ledger", "chrono tokio tonic openraft sled prost rand tracing"),
    ("auth", "i18n ledger", "tonic openraft sled clap prost lettre"),
    ("triage", "i18n ledger", "chrono tokio tonic openraft sled prost rand tracing serde"),
    ("router", "ledger", "chrono tokio tonic openraft sled prost"),
    ("synthetic", "calendar geography ledger", "tokio tonic openraft sled prost chrono"),
    ("store", "", "openraft tonic tokio prost chrono"),
    ("replica", "audit ledger store", "sled tonic chrono chrono-tz governor"),
    ("blobstore", "auth i18n", "openraft sled tonic tokio clap"),
    ("backup", "blobstore errors i18n ledger replica store", "openraft sled tonic clap"),
    ("api-generated", "", "openraft sled tokio axum chrono"),
    ("api", "errors i18n ledger protocol triage", "openraft sled tokio axum chrono"),
    ("notifications", "auth calendar geography i18n ledger wire", "openraft sled clap tonic tokio"),
    ("workers", "api calendar ledger notifications replica router", "openraft sled tonic"),
    (
        "gateway",
        "audit auth blobstore calendar errors figures geography i18n identity ledger notifications \
         occupancy replica router wire workers",
        "openraft sled chrono-tz clap",
    ),
    ("configuration", "audit errors i18n occupancy", "tonic tokio openraft sled"),
    ("client", "audit auth calendar configuration errors i18n ledger wire", "openraft sled clap"),
    ("api-columns", "audit calendar i18n ledger wire", "tonic tokio clap comfy-table maud"),
    ("output", "calendar errors i18n identity ledger records wire", "tonic tokio"),
    (
        "input",
        "audit calendar errors geography i18n identity ledger records wire",
        "openraft sled tokio",
    ),
    (
        "reminders",
        "calendar client errors i18n input ledger notifications records wire",
        "openraft sled clap",
    ),
    (
        "web",
        "auth calendar client errors geography i18n identity input ledger output wire",
        "openraft sled governor clap",
    ),
    (
        "fhir",
        "audit auth calendar client errors geography i18n identity input ledger records wire",
        "openraft sled governor clap",
    ),
    (
        "agent",
        "auth calendar client errors i18n identity input ledger output wire",
        "openraft sled clap",
    ),
    (
        "node",
        "audit auth backup blobstore configuration errors fhir gateway i18n identity input ledger \
         notifications records replica router store web wire",
        "openraft sled governor clap",
    ),
    (
        "demo",
        "agent auth calendar client configuration errors figures geography i18n identity input \
         ledger occupancy output store synthetic wire",
        "openraft sled",
    ),
    (
        "bench",
        "agent client configuration demo errors i18n identity input ledger node output replica \
         router synthetic wire workers",
        "openraft sled",
    ),
    (
        "cupo",
        "agent audit auth bench calendar client configuration demo errors i18n identity input ledger node notifications output reminders replica router store wire",
        "openraft sled governor",
    ),
    (
        "simulations",
        "calendar geography identity ledger notifications replica router store synthetic workers",
        "openraft sled tonic chrono",
    ),
    ("tests", "api auth identity ledger", "openraft sled"),
    ("fuzz", "agent api calendar input ledger replica store", "openraft sled tokio"),
];

#[test]
fn crates_use_only_their_allowed_dependencies() {
    let rule = |name: &str| CRATE_DEPENDENCY_RULES.iter().find(|(listed, ..)| *listed == name);
    let lists = |names: &str, name: &str| names.split(' ').any(|listed| listed == name);
    let mut seen = BTreeSet::new();
    for path in manifests() {
        let text = std::fs::read_to_string(&path).expect("a manifest is text");
        let manifest: toml::Table = text.parse().expect("a manifest is TOML");
        let name = manifest["package"]["name"].as_str().expect("a crate has a name");
        let (_, allowed, forbidden) =
            rule(name).unwrap_or_else(|| panic!("add {name} to CRATE_DEPENDENCY_RULES"));
        seen.insert(name.to_owned());
        let sections = ["dependencies", "build-dependencies"].into_iter();
        let tables = sections.filter_map(|section| manifest.get(section)?.as_table());
        for dependency in tables.flat_map(toml::Table::keys) {
            let is_allowed = rule(dependency).is_none() || lists(allowed, dependency);
            assert!(is_allowed, "{name} must not use {dependency}; it may use: {allowed}");
            assert!(!lists(forbidden, dependency), "{name} must not use {dependency}");
        }
    }
    assert_eq!(
        seen.len(),
        CRATE_DEPENDENCY_RULES.len(),
        "CRATE_DEPENDENCY_RULES lists a crate that does not exist"
    );
}
