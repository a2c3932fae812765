//! Bugs in the source of the product: texts that replace others, one file a bug in
//! `simulations/mutants`.

use crate::cluster::Judge;
use clap::ValueEnum;
use std::fs;
use std::ops::Range;
use std::path::Path;

/// A bug that is planted in a copy of the source.
#[derive(Debug)]
pub struct Planted {
    /// Its place among all, from 1.
    pub number: usize,
    /// Its file's name without the ending.
    pub name: String,
    /// What it breaks, in one sentence.
    pub breaks: String,
    /// Who must find it.
    pub tier: Tier,
    /// The first seed in which it is looked for: 1, but for bugs that so few seeds show that one
    /// which is known to is named.
    pub from: u64,
    /// Within how many seeds, from the first on.
    pub within: u64,
    /// What is replaced.
    pub edits: Vec<Edit>,
}

/// Which simulation must find a bug.
#[derive(Debug, PartialEq, Eq)]
pub enum Tier {
    /// The ledger against the model: a difference.
    Model,
    /// Whole clusters: a promise broken, seen by one of these judges. What others see of it does
    /// not count: a node that will not start says nothing of a booking that was lost.
    Cluster(Vec<Judge>),
}

/// A text that takes another's place.
#[derive(Debug, PartialEq, Eq, serde::Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Edit {
    /// In this file, from the project's folder.
    pub file: String,
    /// What stands there, once.
    pub before: String,
    /// What takes its place.
    pub after: String,
    /// Whether it is there without the bug too, as a field that only the bug reads: then it changes
    /// nothing by itself.
    #[serde(default)]
    pub always: bool,
}

/// How a bug is written down.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    breaks: String,
    tier: String,
    #[serde(default = "first")]
    from: u64,
    within: u64,
    /// For whole clusters.
    #[serde(default)]
    judges: Vec<String>,
    edit: Vec<Edit>,
}

/// Where bugs are looked for that many seeds show.
const fn first() -> u64 {
    1
}

/// The project's folder.
pub fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the project is above its packages")
}

/// All bugs, by name.
///
/// # Errors
/// When one cannot be read.
pub fn planted() -> Result<Vec<Planted>, String> {
    let folder = root().join("simulations/mutants");
    let failed = |error| format!("{}: {error}", folder.display());
    let mut bugs = Vec::new();
    for entry in fs::read_dir(&folder).map_err(failed)? {
        bugs.push(read(&entry.map_err(failed)?.path())?);
    }
    bugs.sort_by(|one: &Planted, other| one.name.cmp(&other.name));
    for (bug, number) in bugs.iter_mut().zip(1..) {
        bug.number = number;
    }
    Ok(bugs)
}

fn read(path: &Path) -> Result<Planted, String> {
    let failed = |error: &dyn std::fmt::Display| format!("{}: {error}", path.display());
    let text = fs::read_to_string(path).map_err(|error| failed(&error))?;
    let written: Written = toml::from_str(&text).map_err(|error| failed(&error))?;
    let Written { breaks, tier, from, within, judges, edit: edits } = written;
    let judges = judges.iter().map(|name| Judge::from_str(name, false));
    let judges: Vec<Judge> = judges.collect::<Result<_, _>>().map_err(|error| failed(&error))?;
    let tier = match (tier.as_str(), judges.is_empty()) {
        ("model", true) => Tier::Model,
        ("cluster", false) => Tier::Cluster(judges),
        _ => return Err(failed(&"its tier is model, or cluster with judges")),
    };
    let name = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default().to_owned();
    if edits.is_empty() || within == 0 || from == 0 {
        return Err(failed(&"it replaces something, and is looked for in some seeds"));
    }
    Ok(Planted { number: 0, name, breaks, tier, from, within, edits })
}

impl Planted {
    /// The room it is in.
    pub fn room(&self) -> &str {
        self.edits[0].file.split('/').nth(1).unwrap_or_default()
    }
}

impl Edit {
    /// Where the text is that it replaces.
    ///
    /// # Errors
    /// When it is not there exactly once.
    pub fn place(&self, text: &str) -> Result<Range<usize>, String> {
        let Self { before, after, .. } = self;
        let mut places = text.match_indices(before.as_str());
        match (places.next(), places.count()) {
            (Some((at, _)), 0) if before != after => Ok(at..at + before.len()),
            (first, more) => {
                let times = more + usize::from(first.is_some());
                Err(format!("{times} times there, and it must be there once:\n{before}"))
            }
        }
    }

    /// The text with its own in the place of the former.
    ///
    /// # Errors
    /// When that is not there exactly once.
    pub fn replace(&self, text: &str) -> Result<String, String> {
        let Range { start, end } = self.place(text)?;
        Ok([&text[..start], &self.after, &text[end..]].concat())
    }
}
