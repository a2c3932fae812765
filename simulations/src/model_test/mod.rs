//! The model test: compares the ledger with the model, command by command, on seeded scenarios.
//!
//! Start at [`run`].

mod checker;
mod checkpoint;
mod compare;
mod coverage;
mod outcomes;
mod restore_point;
mod shrink;

pub use checker::{Mismatch, ModelChecker};
pub use coverage::{Coverage, OutcomePair};
pub use shrink::{non_tick_command_count, shrink};

use crate::generate::{Entry, Generator};
use crate::model::{Model, ModelMutant};

/// The result of one seed's scenario.
#[derive(Clone, Debug)]
pub struct Report {
    /// Number of commands applied.
    pub commands: u64,
    /// Which outcomes of which operations the scenario's commands produced.
    pub coverage: Coverage,
    /// The first mismatch, with the scenario that led to it.
    pub failure: Option<Failure>,
}

/// A mismatch between the ledger and the model, and the scenario that led to it.
#[derive(Clone, Debug)]
pub struct Failure {
    /// The seed.
    pub seed: u64,
    /// The `commands` argument that was passed to `run`, needed to reproduce the failure.
    pub commands: u64,
    /// The mismatch.
    pub mismatch: Mismatch,
    /// All entries up to the mismatch.
    pub scenario: Vec<Entry>,
}

/// Applies a seed's scenario to both the ledger and the model. The scenario has `commands` random
/// commands plus the seed's stress sequence. `mutant` injects a deliberate error into the model, to
/// test that the comparison detects it.
#[must_use]
pub fn run(seed: u64, commands: u64, mutant: Option<ModelMutant>) -> Report {
    let mut generator = Generator::new(seed);
    let mut checker = ModelChecker::new(mutant);
    let mut scenario = Vec::new();
    while checker.commands() < commands + generator.stress_command_count() {
        let entry = generator.next_entry(checker.model());
        let result = checker.check_entry(&entry);
        scenario.push(entry);
        if let Err(mismatch) = result {
            let failure = Some(Failure { seed, commands, mismatch, scenario });
            return Report { commands: checker.commands(), coverage: checker.coverage(), failure };
        }
    }
    let failure =
        checker.final_check().err().map(|mismatch| Failure { seed, commands, mismatch, scenario });
    Report { commands: checker.commands(), coverage: checker.coverage(), failure }
}

/// Replays a recorded scenario and returns its mismatch, if any.
#[must_use]
pub fn replay(scenario: &[Entry], mutant: Option<ModelMutant>) -> Option<Mismatch> {
    let mut checker = ModelChecker::new(mutant);
    let mismatch = scenario.iter().find_map(|entry| checker.check_entry(entry).err());
    mismatch.or_else(|| checker.final_check().err())
}

impl Model {
    /// Returns the model's initial state for every scenario.
    #[must_use]
    pub fn initial(mutant: Option<ModelMutant>) -> Self {
        Self::new(crate::generate::INCARNATION, mutant)
    }
}
