//! Checks that only the code that replays or reads stored data asks about old feature levels.

use super::tidy::{root, sources};
use ledger::model::FeatureLevel;

/// The ledger replays old logs, the figures read old journals, and the model test checks that the
/// ledger's old rules stay as they were released.
const ALLOWED: [&str; 6] = [
    "crates/ledger/",
    "crates/figures/",
    "simulations/src/generate/",
    "simulations/src/model/",
    "simulations/src/model_test/",
    "tests/lint/",
];

/// Returns the features that every cluster which serves clients has.
fn old_features() -> Vec<String> {
    let table = root().join("crates/ledger/src/model/cluster/feature_level.rs");
    let table = std::fs::read_to_string(table).expect("the table of features is text");
    table
        .lines()
        .filter_map(|line| line.trim().strip_suffix(',')?.split_once(" = "))
        .filter(|(_, level)| {
            level.parse().is_ok_and(|it| FeatureLevel(it) <= FeatureLevel::OLDEST_SERVED)
        })
        .map(|(name, _)| name.to_owned())
        .collect()
}

fn asks_about_old_level(line: &str, features: &[String]) -> bool {
    let names_feature = line.split("Feature::").skip(1).any(|rest| {
        let name = rest.split(|letter: char| !letter.is_alphanumeric()).next();
        features.iter().any(|feature| Some(feature.as_str()) == name)
    });
    let compares_number = ["level().0 <", "level().0 >", "< FeatureLevel(", ">= FeatureLevel("];
    names_feature || compares_number.iter().any(|it| line.contains(it))
}

#[test]
fn served_code_asks_about_no_old_level() {
    let features = old_features();
    assert!(asks_about_old_level("view.level().supports(Feature::WardTable)", &features));
    assert!(!asks_about_old_level("view.level().supports(Feature::OneBed)", &features));

    let mut found = Vec::new();
    for path in sources() {
        if ALLOWED.iter().any(|folder| path.starts_with(root().join(folder))) {
            continue;
        }
        let text = std::fs::read_to_string(&path).expect("a source file is UTF-8 text");
        let lines =
            (1..).zip(text.lines()).filter(|(_, line)| asks_about_old_level(line, &features));
        found.extend(lines.map(|(number, _)| format!("{}:{number}", path.display())));
    }
    assert!(found.is_empty(), "every served cluster has these features: {found:#?}");
}
