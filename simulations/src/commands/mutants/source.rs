//! Source mutants: text replacements in the product's source, one file each in
//! `simulations/mutants`.

use crate::cluster::Checker;
use clap::ValueEnum;
use std::fs;
use std::ops::Range;
use std::path::Path;

/// A bug that is injected into a copy of the source.
#[derive(Debug)]
pub struct SourceMutant {
    /// The mutant's position among all source mutants, starting at 1.
    pub number: usize,
    /// The name of the mutant's file, without the extension.
    pub name: String,
    /// A one-sentence description of the bug.
    pub description: String,
    /// The simulation that must catch the mutant.
    pub tier: SimulationTier,
    /// The first seed to run. Normally 1. If few seeds expose the mutant, its file names a seed
    /// that is known to expose it.
    pub first_seed: u64,
    /// Number of seeds, starting at `first_seed`, within which the mutant must be caught.
    pub seed_limit: u64,
    /// The text replacements that inject the bug.
    pub edits: Vec<Edit>,
}

/// The simulation that must catch a mutant.
#[derive(Debug, PartialEq, Eq)]
pub enum SimulationTier {
    /// The model test must catch the mutant, as a mismatch between the ledger and the model.
    Model,
    /// The cluster simulation must catch the mutant, as a violation found by one of these checkers.
    /// Other violations do not count: for example, a node that fails to start does not show that a
    /// lost booking would be detected.
    Cluster(Vec<Checker>),
}

/// A text replacement.
#[derive(Debug, PartialEq, Eq, serde::Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Edit {
    /// The file, relative to the workspace root.
    pub file: String,
    /// The text to replace. It must occur exactly once.
    pub before: String,
    /// The replacement.
    pub after: String,
    /// Whether the edit is applied even when the mutant is switched off, for example to add a field
    /// that only the mutant reads. Such an edit must not change behaviour by itself.
    #[serde(default)]
    pub always: bool,
}

/// The format of a mutant file.
#[derive(serde::Deserialize)]
#[serde(deny_unknown_fields)]
struct MutantFile {
    breaks: String,
    tier: String,
    #[serde(default = "first")]
    from: u64,
    within: u64,
    /// The names of the checkers that must catch the mutant. Used only if `tier` is `cluster`.
    #[serde(default)]
    judges: Vec<String>,
    edit: Vec<Edit>,
}

/// Returns the default first seed.
const fn first() -> u64 {
    1
}

/// Returns the workspace root.
pub fn workspace_root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).parent().expect("the package is inside the workspace")
}

/// Loads all source mutants, sorted by name.
///
/// # Errors
/// Fails if a file cannot be read or is invalid.
pub fn load_mutants() -> Result<Vec<SourceMutant>, String> {
    let folder = workspace_root().join("simulations/mutants");
    let failed = |error| format!("{}: {error}", folder.display());
    let mut mutants = Vec::new();
    for entry in fs::read_dir(&folder).map_err(failed)? {
        mutants.push(read(&entry.map_err(failed)?.path())?);
    }
    mutants.sort_by(|left: &SourceMutant, right| left.name.cmp(&right.name));
    for (mutant, number) in mutants.iter_mut().zip(1..) {
        mutant.number = number;
    }
    Ok(mutants)
}

fn read(path: &Path) -> Result<SourceMutant, String> {
    let failed = |error: &dyn std::fmt::Display| format!("{}: {error}", path.display());
    let text = fs::read_to_string(path).map_err(|error| failed(&error))?;
    let file: MutantFile = toml::from_str(&text).map_err(|error| failed(&error))?;
    let MutantFile {
        breaks: description,
        tier,
        from: first_seed,
        within: seed_limit,
        judges,
        edit: edits,
    } = file;
    let judges: Vec<Checker> = judges
        .iter()
        .map(|name| Checker::from_str(name, false))
        .collect::<Result<_, _>>()
        .map_err(|error| failed(&error))?;
    let tier = match (tier.as_str(), judges.is_empty()) {
        ("model", true) => SimulationTier::Model,
        ("cluster", false) => SimulationTier::Cluster(judges),
        _ => return Err(failed(&"tier must be model without judges, or cluster with judges")),
    };
    let name = path.file_stem().and_then(|stem| stem.to_str()).unwrap_or_default().to_owned();
    if edits.is_empty() || seed_limit == 0 || first_seed == 0 {
        return Err(failed(&"at least one edit is required, and from and within must be positive"));
    }
    Ok(SourceMutant { number: 0, name, description, tier, first_seed, seed_limit, edits })
}

impl SourceMutant {
    /// Returns the crate that the mutant is in.
    pub fn crate_name(&self) -> &str {
        self.edits[0].file.split('/').nth(1).unwrap_or_default()
    }
}

impl Edit {
    /// Returns the range of the text to replace.
    ///
    /// # Errors
    /// Fails unless it occurs exactly once.
    pub fn locate(&self, text: &str) -> Result<Range<usize>, String> {
        let Self { before, after, .. } = self;
        let mut matches = text.match_indices(before.as_str());
        match (matches.next(), matches.count()) {
            (Some((at, _)), 0) if before != after => Ok(at..at + before.len()),
            (first, more) => {
                let times = more + usize::from(first.is_some());
                Err(format!("found {times} times, expected exactly once:\n{before}"))
            }
        }
    }

    /// Returns `text` with the edit applied.
    ///
    /// # Errors
    /// Fails unless the text to replace occurs exactly once.
    pub fn replace(&self, text: &str) -> Result<String, String> {
        let Range { start, end } = self.locate(text)?;
        Ok([&text[..start], &self.after, &text[end..]].concat())
    }
}
