//! Builds one source tree with every mutant behind a switch, so that a single build serves all
//! runs.
//!
//! A mutated function gets one extra body per mutant and selects one on each call.
//! [`MUTANT_ENV_VAR`] selects the mutant of a process. The original source has no switches.

use super::source::{Edit, SourceMutant, workspace_root};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

/// The environment variable with the number of the active mutant. If it is unset, none is active.
pub const MUTANT_ENV_VAR: &str = "SIMULATIONS_BUG";

/// The source of `planted()`, which returns the number of the active mutant, read once per process
/// from `SIMULATIONS_BUG`. It is appended to every mutated crate, and declares `extern crate std`
/// because some of those crates are `no_std`.
const MUTANT_SELECTOR_SOURCE: &str = r#"
fn planted() -> usize {
    extern crate std;
    static NUMBER: std::sync::LazyLock<usize> = std::sync::LazyLock::new(|| {
        let number = std::env::var("SIMULATIONS_BUG").ok();
        number.and_then(|number| number.parse().ok()).unwrap_or(0)
    });
    *NUMBER
}
"#;

/// Returns the path and new content of each file that the mutants change.
///
/// # Errors
/// Fails unless the text of each edit occurs exactly once, inside a function.
pub fn apply_all(mutants: &[SourceMutant]) -> Result<BTreeMap<PathBuf, String>, String> {
    let mut changes: BTreeMap<&Path, Vec<(usize, &Edit)>> = BTreeMap::new();
    for mutant in mutants {
        for edit in &mutant.edits {
            changes.entry(Path::new(&edit.file)).or_default().push((mutant.number, edit));
        }
    }
    let mut files = BTreeMap::new();
    for (file, edits) in changes {
        let text = add_mutant_switches(read(file)?, &edits);
        files
            .insert(file.to_owned(), text.map_err(|error| format!("{}: {error}", file.display()))?);
    }
    let libraries: BTreeSet<PathBuf> = files.keys().map(|file| crate_lib_path(file)).collect();
    for library in libraries {
        let text = files.remove(&library).map_or_else(|| read(&library), Ok)?;
        files.insert(library, text + MUTANT_SELECTOR_SOURCE);
    }
    Ok(files)
}

/// Returns a file's text with its mutants added: the body of each mutated function becomes a
/// `match` on the active mutant, with one modified body per mutant and the original as the default.
fn add_mutant_switches(mut text: String, edits: &[(usize, &Edit)]) -> Result<String, String> {
    let (always, edits): (Vec<_>, Vec<_>) = edits.iter().partition(|(_, edit)| edit.always);
    for (_, edit) in always {
        text = edit.replace(&text)?;
    }
    let bodies = function_bodies(&text);
    let mut variants: BTreeMap<usize, BTreeMap<usize, String>> = BTreeMap::new();
    for (mutant, edit) in edits {
        let range = edit.locate(&text)?;
        let contains_edit =
            |body: &Range<usize>| body.start <= range.start && range.end <= body.end;
        let Some(nth) = bodies.iter().position(contains_edit) else {
            return Err(format!(
                "this edit is outside any function, so it needs `always = true`:\n{edit:?}"
            ));
        };
        let body = || text[bodies[nth].clone()].to_owned();
        let variant = variants.entry(nth).or_default().entry(mutant).or_insert_with(body);
        *variant = edit.replace(variant)?;
    }
    // Replace from the end, so that earlier offsets stay valid.
    for (nth, variants) in variants.into_iter().rev() {
        let body = bodies[nth].clone();
        let arms: String = variants
            .iter()
            .map(|(mutant, variant)| format!("{mutant} => {{{variant}}}\n"))
            .collect();
        let all = format!("match crate::planted() {{\n{arms}_ => {{{}}}\n}}", &text[body.clone()]);
        text.replace_range(body, &all);
    }
    Ok(text)
}

/// Returns the ranges of function bodies, excluding the braces, outer ones first. Relies on
/// rustfmt's layout: a signature ends at the first line that ends with a brace, and the body at the
/// first lone brace with the signature's indentation.
fn function_bodies(text: &str) -> Vec<Range<usize>> {
    let mut lines = Vec::new();
    let mut at = 0;
    for line in text.split_inclusive('\n') {
        lines.push((at, line.trim_end()));
        at += line.len();
    }
    let body = |first: usize| {
        let (_, head) = lines[first];
        let (indent, head) = head.split_at(head.len() - head.trim_start().len());
        let marks = ["const", "async"];
        let mut words = head.split(' ').skip_while(|w| w.starts_with("pub") || marks.contains(w));
        if words.next() != Some("fn") {
            return None;
        }
        let mut below = lines[first..].iter();
        let (start, opens) = below.clone().find(|(_, line)| line.ends_with(['{', ';']))?;
        let (end, _) = below.find(|(_, line)| line.strip_prefix(indent) == Some("}"))?;
        opens.ends_with('{').then_some(start + opens.len()..*end)
    };
    (0..lines.len()).filter_map(body).collect()
}

/// Returns the `lib.rs` of the crate that a file belongs to.
fn crate_lib_path(file: &Path) -> PathBuf {
    file.iter().take(2).collect::<PathBuf>().join("src/lib.rs")
}

fn read(file: &Path) -> Result<String, String> {
    fs::read_to_string(workspace_root().join(file))
        .map_err(|error| format!("{}: {error}", file.display()))
}

#[cfg(test)]
mod tests {
    use super::{MUTANT_ENV_VAR, MUTANT_SELECTOR_SOURCE, add_mutant_switches, apply_all};
    use crate::commands::mutants::source::{Edit, load_mutants};
    use std::path::Path;

    #[test]
    fn every_mutant_still_applies_to_the_source() {
        let mutants = load_mutants().unwrap();
        assert!(mutants.len() >= 18, "only {} mutants", mutants.len());
        let files = apply_all(&mutants).unwrap();
        assert!(files.contains_key(Path::new("crates/ledger/src/lib.rs")));
        assert!(MUTANT_SELECTOR_SOURCE.contains(MUTANT_ENV_VAR));
        for mutant in mutants {
            let name = &mutant.name;
            let arm = format!("\n{} => {{", mutant.number);
            for Edit { file, always, .. } in &mutant.edits {
                assert!(file.starts_with("crates/"), "{name}");
                assert!(*always || files[Path::new(file)].contains(&arm), "{name}");
            }
            assert!(
                mutant.description.ends_with('.'),
                "the description of {name} must be a sentence"
            );
        }
    }

    #[test]
    fn function_gets_one_body_per_mutant() {
        let edit = |before: &str, after: &str, always| {
            let [file, before, after] = ["", before, after].map(str::to_owned);
            Edit { file, before, after, always }
        };
        let text = "pub(crate) fn one(\n    a: u8,\n) -> u8 {\n    a + 1\n}\n\nconst B: u8 = 2;\n";
        let two = edit("a + 1", "a + 2", false);
        let three = edit("+ 1", "+ 3", false);
        let always = edit("const B: u8 = 2;", "const B: u8 = 3;", true);
        let actual =
            add_mutant_switches(text.to_owned(), &[(7, &two), (9, &three), (9, &always)]).unwrap();
        let expected = "pub(crate) fn one(\n    a: u8,\n) -> u8 {match crate::planted() {\n\
                        7 => {\n    a + 2\n}\n9 => {\n    a + 3\n}\n_ => {\n    a + 1\n}\n}}\n\n\
                        const B: u8 = 3;\n";
        assert_eq!(actual, expected);
        for wrong in [edit("const B", "const C", false), edit("a", "b", false)] {
            assert!(add_mutant_switches(text.to_owned(), &[(1, &wrong)]).is_err(), "{wrong:?}");
        }
    }
}
