//! The model test: compares the ledger with the model, command by command, on seeded scenarios.
//!
//! Start at [`run`].

mod checkpoint;
mod compare;
mod coverage;
mod possible;
mod shrink;
mod story;

pub use coverage::{Coverage, Pair};
pub use shrink::{shrink, telling};
pub use story::{Judge, Mismatch};

use crate::generate::{Entry, Generator};
use crate::model::{Mistake, Model};

/// The result of one seed's scenario.
#[derive(Clone, Debug)]
pub struct Report {
    /// Number of commands applied.
    pub commands: u64,
    /// The outcomes that they reached.
    pub coverage: Coverage,
    /// The first mismatch, with the scenario that led to it.
    pub failure: Option<Failure>,
}

/// A mismatch between the ledger and the model, and the scenario that led to it.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The seed.
    pub seed: u64,
    /// Number of commands that were requested for the run.
    pub commands: u64,
    /// The mismatch.
    pub mismatch: Mismatch,
    /// All entries up to the mismatch.
    pub story: Vec<Entry>,
}

/// Applies a seed's scenario of `commands` commands, plus its stress sequence, to both the ledger
/// and the model. `mistake` makes the model wrong, to test the comparison itself.
#[must_use]
pub fn run(seed: u64, commands: u64, mistake: Option<Mistake>) -> Report {
    let mut generator = Generator::new(seed);
    let mut judge = Judge::new(mistake);
    let mut story = Vec::new();
    while judge.commands() < commands + generator.crowd_commands() {
        let entry = generator.entry(judge.model());
        let judged = judge.judge(&entry);
        story.push(entry);
        if let Err(mismatch) = judged {
            let failure = Some(Failure { seed, commands, mismatch, story });
            return Report { commands: judge.commands(), coverage: judge.coverage(), failure };
        }
    }
    let failure = judge.last_look().err();
    let failure = failure.map(|mismatch| Failure { seed, commands, mismatch, story });
    Report { commands: judge.commands(), coverage: judge.coverage(), failure }
}

/// Replays a recorded scenario and returns its mismatch, if any.
#[must_use]
pub fn retell(story: &[Entry], mistake: Option<Mistake>) -> Option<Mismatch> {
    let mut judge = Judge::new(mistake);
    let told = story.iter().find_map(|entry| judge.judge(entry).err());
    told.or_else(|| judge.last_look().err())
}

impl Model {
    /// Returns the model's initial state for every scenario.
    #[must_use]
    pub fn at_the_beginning(mistake: Option<Mistake>) -> Self {
        Self::new(crate::generate::INCARNATION, mistake)
    }
}
