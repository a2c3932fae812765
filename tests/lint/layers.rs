//! Checks that each crate depends only on crates in lower layers of the architecture.

use super::tidy::manifests;
use std::collections::BTreeSet;

/// Each crate, the project's crates that it may use, and the libraries that it must not use.
const CRATE_DEPENDENCY_RULES: [(&str, &str, &str); 41] = [
    ("characters", "", "tokio tonic prost clap"),
    ("i18n", "", "tokio tonic prost clap"),
    ("errors", "i18n", "tokio tonic prost clap"),
    ("audit", "", "tokio tonic openraft sled chrono rand prost"),
    ("geography", "characters", "tokio tonic prost chrono rand"),
    ("occupancy", "", "tokio tonic chrono rand"),
    ("ledger-derive", "", ""),
    ("ledger", "ledger-derive", "chrono tokio rand tracing serde_json prost openraft"),
    ("figures", "geography ledger", "tokio tonic openraft sled chrono rand"),
    ("calendar", "ledger", "tokio tonic openraft sled"),
    ("identity", "i18n ledger", "chrono tokio tonic openraft sled prost rand tracing"),
    ("matching", "characters identity", "chrono tokio tonic openraft sled prost rand tracing"),
    ("auth", "i18n ledger", "tonic openraft sled clap prost lettre"),
    ("triage", "i18n ledger", "chrono tokio tonic openraft sled prost rand tracing serde"),
    ("router", "ledger", "chrono tokio tonic openraft sled prost"),
    ("synthetic", "calendar geography ledger", "tokio tonic openraft sled prost chrono"),
    ("store", "", "openraft tonic tokio prost chrono"),
    ("replica", "audit ledger store", "sled tonic chrono chrono-tz governor"),
    ("blobstore", "auth i18n", "openraft sled tonic tokio clap"),
    ("backup", "blobstore errors i18n ledger replica store", "openraft sled tonic clap"),
    ("api-generated", "", "openraft sled tokio axum chrono"),
    (
        "api",
        "api-generated characters errors i18n ledger triage",
        "openraft sled tokio axum chrono",
    ),
    (
        "notifications",
        "api auth calendar characters geography i18n ledger",
        "openraft sled clap tonic tokio",
    ),
    ("workers", "api calendar ledger notifications replica router", "openraft sled tonic"),
    (
        "gateway",
        "api audit auth blobstore calendar characters errors figures geography i18n identity \
         input ledger matching notifications occupancy replica router workers",
        "openraft sled chrono-tz clap",
    ),
    ("configuration", "audit errors i18n occupancy", "tonic tokio openraft sled"),
    ("client", "api audit auth calendar configuration errors i18n ledger", "openraft sled clap"),
    ("api-columns", "api audit calendar i18n ledger", "tonic tokio clap comfy-table maud"),
    ("output", "api api-columns calendar characters errors i18n identity ledger", "tonic tokio"),
    (
        "input",
        "api api-columns audit calendar characters errors geography i18n identity ledger",
        "openraft sled tokio",
    ),
    (
        "reminders",
        "api api-columns calendar client errors i18n input ledger notifications",
        "openraft sled clap",
    ),
    (
        "web",
        "api auth calendar client errors geography i18n identity input ledger output",
        "openraft sled governor clap",
    ),
    (
        "fhir",
        "api api-columns audit auth calendar client errors geography i18n identity input ledger",
        "openraft sled governor clap",
    ),
    (
        "agent",
        "api auth calendar characters client errors i18n identity input ledger output",
        "openraft sled clap",
    ),
    (
        "node",
        "api api-columns audit auth backup blobstore configuration errors fhir gateway i18n \
         identity input ledger notifications replica router store web",
        "openraft sled governor clap",
    ),
    (
        "demo",
        "agent api auth calendar client configuration errors figures geography i18n identity \
         input ledger occupancy output store synthetic",
        "openraft sled",
    ),
    (
        "bench",
        "agent api client configuration demo errors i18n identity input ledger node output \
         replica router store synthetic workers",
        "openraft sled",
    ),
    (
        "cupo",
        "agent api audit auth bench calendar characters client configuration demo errors i18n \
         identity input ledger node notifications output reminders replica router store",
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
