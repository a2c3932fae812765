//! Tracks which outcomes of which operations were reached.

use super::possible::{IMPOSSIBLE, possible, seldom};
use ledger::{Act, Outcome, Refusal};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// The names of an operation and an outcome.
pub type Pair = (String, String);

/// How often each outcome of each operation was reached.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    reached: BTreeMap<Pair, u64>,
}

impl Coverage {
    /// Counts an outcome. `repeated` means that it is the cached response of a retried request.
    pub fn count(&mut self, act: &Act, outcome: &Outcome, repeated: bool) {
        let ending = if repeated { "Repeated".to_owned() } else { ending(outcome) };
        *self.reached.entry((name(act), ending)).or_default() += 1;
    }

    /// Adds the counts of another run.
    pub fn add(&mut self, other: &Self) {
        for (pair, count) in &other.reached {
            *self.reached.entry(pair.clone()).or_default() += count;
        }
    }

    /// Returns the number of required pairs, and how many of them were reached.
    #[must_use]
    pub fn summary(&self) -> (usize, usize) {
        let possible = possible();
        (possible.len(), possible.iter().filter(|pair| self.reached.contains_key(pair)).count())
    }

    /// Returns the required pairs that were not reached.
    #[must_use]
    pub fn missing(&self) -> BTreeSet<Pair> {
        possible().into_iter().filter(|pair| !self.reached.contains_key(pair)).collect()
    }

    /// Returns the pairs that were reached but are not listed as possible.
    #[must_use]
    pub fn unforeseen(&self) -> BTreeSet<Pair> {
        let (possible, seldom) = (possible(), seldom());
        let reached = self.reached.keys().cloned();
        reached.filter(|pair| !possible.contains(pair) && !seldom.contains(pair)).collect()
    }
}

impl fmt::Display for Coverage {
    /// Writes a line with the count of each operation and outcome, followed by the unreachable
    /// ones.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for pair in possible() {
            let count = self.reached.get(&pair).copied().unwrap_or_default();
            writeln!(f, "{:<16} {:<32} {count:>10}", pair.0, pair.1)?;
        }
        for (act, outcome, reason) in IMPOSSIBLE {
            writeln!(f, "{act:<16} {outcome:<32} never: {reason}")?;
        }
        Ok(())
    }
}

/// Returns an outcome's name. An exceeded limit follows after a colon.
fn ending(outcome: &Outcome) -> String {
    match outcome {
        Outcome::Done(done) => name(done),
        Outcome::Refused(
            refusal @ (Refusal::CatalogueFull { bound }
            | Refusal::OutOfBounds { bound }
            | Refusal::Inconsistent { bound }),
        ) => format!("{}:{bound:?}", name(refusal)),
        Outcome::Refused(refusal) => name(refusal),
    }
}

/// Returns the name of an enum variant, without formatting its fields.
fn name(of: &impl fmt::Debug) -> String {
    struct Word(String);
    impl fmt::Write for Word {
        fn write_str(&mut self, text: &str) -> fmt::Result {
            let end = text.find(|letter: char| !letter.is_alphanumeric());
            self.0.push_str(&text[..end.unwrap_or(text.len())]);
            end.map_or(Ok(()), |_| Err(fmt::Error))
        }
    }
    let mut word = Word(String::new());
    // The writer returns an error at the end of the name, to stop formatting.
    let _ = fmt::write(&mut word, format_args!("{of:?}"));
    word.0
}
