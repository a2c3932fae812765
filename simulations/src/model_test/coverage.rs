//! Which outcomes of which acts were reached.

use super::possible::{IMPOSSIBLE, possible, seldom};
use ledger::{Act, Outcome, Refusal};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// An act and what became of it, by name.
pub type Pair = (String, String);

/// How often each outcome of each act was reached.
#[derive(Clone, Debug, Default)]
pub struct Coverage {
    reached: BTreeMap<Pair, u64>,
}

impl Coverage {
    /// Counts an outcome; `repeated` when it is the answer to an earlier command of the same id.
    pub fn count(&mut self, act: &Act, outcome: &Outcome, repeated: bool) {
        let ending = if repeated { "Repeated".to_owned() } else { ending(outcome) };
        *self.reached.entry((name(act), ending)).or_default() += 1;
    }

    /// Adds what another run reached.
    pub fn add(&mut self, other: &Self) {
        for (pair, count) in &other.reached {
            *self.reached.entry(pair.clone()).or_default() += count;
        }
    }

    /// How many pairs can be reached, and how many of them were.
    #[must_use]
    pub fn summary(&self) -> (usize, usize) {
        let possible = possible();
        (possible.len(), possible.iter().filter(|pair| self.reached.contains_key(pair)).count())
    }

    /// Pairs that can be reached and were not.
    #[must_use]
    pub fn missing(&self) -> BTreeSet<Pair> {
        possible().into_iter().filter(|pair| !self.reached.contains_key(pair)).collect()
    }

    /// Pairs that were reached although nothing says that they can be.
    #[must_use]
    pub fn unforeseen(&self) -> BTreeSet<Pair> {
        let (possible, seldom) = (possible(), seldom());
        let reached = self.reached.keys().cloned();
        reached.filter(|pair| !possible.contains(pair) && !seldom.contains(pair)).collect()
    }
}

impl fmt::Display for Coverage {
    /// A line for each act and outcome with how often it was reached, then what cannot be.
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

/// What became of a command, by name; a bound that was met stands after a colon.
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

/// The name of an enum's variant: its first word, and nothing that it holds is looked at.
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
    // It ends in an error where the name does.
    let _ = fmt::write(&mut word, format_args!("{of:?}"));
    word.0
}
