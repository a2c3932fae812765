//! The expected rights, from `rights.txt` and `classes.txt`, and the violations of them. It shares
//! nothing with the product's access model.

use super::files::{self, Table};
use crate::support::secrets::SecretScanner;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

static RIGHTS: LazyLock<Table> = LazyLock::new(|| files::table("rights"));
static CLASSES: LazyLock<Table> = LazyLock::new(|| files::table("classes"));

/// Returns the classes of data that a caller may receive in this capacity, if it has a row.
pub fn rights(capacity: &str) -> Option<BTreeSet<&'static str>> {
    Some(RIGHTS.get(capacity)?.split_whitespace().collect())
}

/// A value that occurs only in one field of one patient.
#[derive(Clone, Debug)]
pub struct Marker {
    pub class: String,
    pub text: String,
}

impl Marker {
    /// Returns whether its class has this attribute in `classes.txt`.
    pub fn has(&self, attribute: &str) -> bool {
        CLASSES[&self.class].split_whitespace().any(|word| word == attribute)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Violation {
    /// A marker reached a caller who had no right to its class.
    Leaked,
    /// A marker reached a caller, and the journal does not show it.
    NotLogged,
    /// A marker is in one of the node's files.
    InClear,
    /// A reply to a caller without a right depends on the patient's data.
    Differs,
    /// A call that the story forbids succeeded.
    NotDenied,
    /// A call succeeded without a field that `proto/` marks as required.
    NotRequired,
    /// An honest step failed, so the rest of its story proves nothing.
    StoryFailed,
}

/// The results of all stories on one node.
#[derive(Default)]
pub struct Report {
    /// The first example of each violation, by story, kind and subject.
    violations: BTreeMap<(String, Violation, String), String>,
    pub planted: Vec<Marker>,
    /// The rpcs that were called with a random request.
    pub swept: BTreeSet<&'static str>,
    /// The rpcs that accepted a random request.
    pub succeeded: BTreeSet<&'static str>,
}

impl Report {
    pub fn add(&mut self, story: &str, kind: Violation, subject: String, example: String) {
        self.violations.entry((story.to_owned(), kind, subject)).or_insert(example);
    }

    pub fn has(&self, story: &str, kind: Violation) -> bool {
        self.violations.keys().any(|(name, found, _)| name == story && *found == kind)
    }

    /// Describes every violation. The text is empty if there is none.
    pub fn describe(&self) -> String {
        let lines = self.violations.iter().map(|((story, kind, subject), example)| {
            format!("{kind:?} in {story}: {subject}\n    {example}")
        });
        lines.collect::<Vec<_>>().join("\n")
    }

    /// Searches the files under a directory for the markers that must be encrypted.
    pub fn scan(&mut self, directory: &Path) {
        let secret: Vec<_> =
            self.planted.iter().filter(|marker| marker.has("encrypted")).cloned().collect();
        let texts: Vec<_> = secret.iter().map(|marker| marker.text.clone()).collect();
        let scanner = SecretScanner::for_strings("a marker", &texts);

        for entry in fs::read_dir(directory).expect("the directory is readable") {
            let path = entry.expect("the entry is readable").path();
            if path.is_dir() {
                self.scan(&path);
                continue;
            }

            let bytes = fs::read(&path).expect("the file is readable");
            let mut rest = &bytes[..];
            while let Some((_, offset)) = scanner.find(rest) {
                let found = secret.iter().find(|it| rest[offset..].starts_with(it.text.as_bytes()));
                let subject = format!("{:?}", found.expect("the scanner found a marker"));
                self.add("files", Violation::InClear, subject, path.display().to_string());
                rest = &rest[offset + 1..];
            }
        }
    }
}
