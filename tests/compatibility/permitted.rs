//! The breaks of the last release's interface that the changelog permits. The tests of several
//! crates include this file.

use std::path::Path;
use std::sync::LazyLock;

static CHANGELOG: LazyLock<String> = LazyLock::new(|| {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .find_map(|folder| std::fs::read_to_string(folder.join("crates/cupo/CHANGELOG.md")).ok())
        .expect("the workspace has a changelog")
});

/// Whether an unreleased entry has a comment `<!-- breaks: START -->` for an item of a baseline
/// that begins with `START`.
pub fn is_permitted(item: &str) -> bool {
    permits(&CHANGELOG, item)
}

fn permits(changelog: &str, item: &str) -> bool {
    let unreleased = changelog.split("\n## ").find(|section| section.starts_with("Unreleased"));
    unreleased
        .into_iter()
        .flat_map(|section| section.split("<!-- breaks: ").skip(1))
        .filter_map(|rest| rest.split_once(" -->"))
        .any(|(start, _)| item.starts_with(start))
}

#[test]
fn only_an_unreleased_entry_permits_a_break() {
    let changelog =
        "#\n## Unreleased\n- <!-- breaks: cupo a -->\n## 1.2.0\n<!-- breaks: cupo b -->";
    assert!(permits(changelog, "cupo a --x"));
    assert!(!permits(changelog, "cupo b"));
}
