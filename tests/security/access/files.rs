//! Reads the scripts and tables in this folder.

use crate::support::program::root;
use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

/// The rest of each line, by its first word.
pub type Table = BTreeMap<String, String>;

fn folder() -> PathBuf {
    root().join("tests/security/access")
}

/// Returns the sorted names of the scripts in a subfolder, such as `stories/erasure`.
pub fn list(subfolder: &str) -> Vec<String> {
    let entries = fs::read_dir(folder().join(subfolder)).expect("the folder exists");
    let files = entries.map(|entry| entry.expect("an entry").file_name());
    let name = |file: &str| format!("{subfolder}/{}", file.trim_end_matches(".txt"));
    let mut names: Vec<_> = files.map(|file| name(&file.to_string_lossy())).collect();
    names.sort();
    names
}

/// Returns a file's lines without comments. An indented line continues the previous one.
pub fn lines(name: &str) -> Vec<String> {
    let text = fs::read_to_string(folder().join(format!("{name}.txt")))
        .unwrap_or_else(|error| panic!("{name}: {error}"))
        .replace("\n  ", " ");
    text.lines().filter(|line| !line.starts_with('#')).map(str::to_owned).collect()
}

pub fn table(name: &str) -> Table {
    let lines = lines(name);
    let rows = lines.iter().filter_map(|line| line.split_once(' '));
    rows.map(|(key, rest)| (key.to_owned(), rest.trim().to_owned())).collect()
}

/// Replaces each `$name` with its value. Fails if one is not defined.
pub fn expand(template: &str, variables: &Table) -> Result<String, String> {
    let mut parts = template.split('$');
    let mut text: String = parts.by_ref().take(1).collect();
    for part in parts {
        let end = part.find(|it: char| !it.is_ascii_lowercase() && it != '_');
        let (name, rest) = part.split_at(end.unwrap_or(part.len()));
        text += variables.get(name).ok_or_else(|| format!("${name} is not defined"))?;
        text += rest;
    }
    Ok(text)
}
