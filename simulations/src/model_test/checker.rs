//! Applies one scenario to the ledger and the model, and compares them along the way.

use super::checkpoint::restored_ledger;
use super::compare;
use super::coverage::Coverage;
use super::restore_point::RestorePoint;
use crate::generate::{Entry, INCARNATION};
use crate::model::{Model, ModelMutant};
use ledger::{Applied, Event, EventKind, Ledger};
use std::fmt;
use std::panic::{AssertUnwindSafe, catch_unwind};

/// Number of entries between two comparisons of all records. Each also checks a restore to the
/// time of the previous one.
const ENTRIES_PER_FULL_COMPARISON: u64 = 64;
/// Number of log entries between two rebuilds of the ledger from its own records, as a restore from
/// a checkpoint would do. The scenario continues with the rebuilt ledger.
const ENTRIES_PER_LEDGER_REBUILD: u64 = 256;

/// A difference between the ledger and the model.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mismatch {
    /// Index of the entry at which it was detected.
    pub entry: u64,
    /// A description of the difference.
    pub message: String,
}

impl fmt::Display for Mismatch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "entry {}: {}", self.entry, self.message)
    }
}

/// Applies entries to the ledger and the model, and compares the results.
#[derive(Debug)]
pub struct ModelChecker {
    ledger: Ledger,
    model: Model,
    coverage: Coverage,
    entries: u64,
    commands: u64,
    events: Vec<Event>,
    live_commitments: i64,
    restore_point: RestorePoint,
}

impl ModelChecker {
    /// Creates a checker with an empty ledger and model.
    #[must_use]
    pub fn new(mutant: Option<ModelMutant>) -> Self {
        Self {
            ledger: Ledger::new(INCARNATION),
            model: Model::initial(mutant),
            coverage: Coverage::default(),
            entries: 0,
            commands: 0,
            events: Vec::new(),
            live_commitments: 0,
            restore_point: RestorePoint::new(&Ledger::new(INCARNATION)),
        }
    }

    /// Returns the current model.
    #[must_use]
    pub const fn model(&self) -> &Model {
        &self.model
    }

    /// Returns the number of commands applied so far.
    #[must_use]
    pub const fn commands(&self) -> u64 {
        self.commands
    }

    /// Returns the outcomes reached so far.
    #[must_use]
    pub fn coverage(self) -> Coverage {
        self.coverage
    }

    /// Applies one entry to the ledger and the model. Always compares outcomes and free capacity,
    /// and periodically all records.
    ///
    /// # Errors
    /// Returns the first difference.
    pub fn check_entry(&mut self, entry: &Entry) -> Result<(), Mismatch> {
        let index = self.entries;
        self.entries += 1;
        let result = self.apply_entry(entry).and_then(|()| {
            compare::compare_free_places(&self.ledger, &self.model)?;
            if self.entries.is_multiple_of(ENTRIES_PER_FULL_COMPARISON) {
                self.compare_all()
            } else {
                Ok(())
            }
        });
        result.map_err(|message| Mismatch { entry: index, message })
    }

    /// Compares all records at the end of a scenario.
    ///
    /// # Errors
    /// Returns the first difference.
    pub fn final_check(&mut self) -> Result<(), Mismatch> {
        let index = self.entries;
        self.compare_all()
            .and_then(|()| self.restore_from_checkpoint())
            .map_err(|message| Mismatch { entry: index, message })
    }

    fn apply_entry(&mut self, entry: &Entry) -> Result<(), String> {
        let first = self.model.revision.next();
        let expected = self.model.apply(entry.moment, &entry.commands);
        let ledger = &mut self.ledger;
        let events = &mut self.events;
        events.clear();
        let apply = || ledger.apply(entry.moment, &entry.commands, events);
        let actual = catch_unwind(AssertUnwindSafe(apply)).map_err(|payload| {
            let text = payload
                .downcast_ref::<String>()
                .map(String::as_str)
                .or_else(|| payload.downcast_ref::<&str>().copied());
            format!("the ledger panicked: {}", text.unwrap_or("(the payload is not a string)"))
        })?;
        for (index, (actual, expected)) in actual.iter().zip(&expected).enumerate() {
            if actual != expected {
                return Err(describe_mismatch(index, actual, expected));
            }
            let repeated = actual.revision.0 < first.0 + index as u64;
            self.coverage.count(&entry.commands[index].operation, &actual.outcome, repeated);
        }
        self.commands += actual.len() as u64;
        self.restore_point.extend(&self.events);
        self.check_event_counts()
    }

    /// Checks that the events of grants, endings and corrections add up to the ledger's number of
    /// live commitments.
    fn check_event_counts(&mut self) -> Result<(), String> {
        for event in &self.events {
            match event.kind {
                EventKind::Granted { .. } => self.live_commitments += 1,
                EventKind::Ended { .. } => self.live_commitments -= 1,
                EventKind::Corrected { ended: Some(_), .. } => self.live_commitments += 1,
                _ => {}
            }
        }
        if i64::try_from(self.ledger.live_commitment_count()) == Ok(self.live_commitments) {
            return Ok(());
        }
        Err(format!(
            "the events imply {} live commitments, but there are {}",
            self.live_commitments,
            self.ledger.live_commitment_count()
        ))
    }

    fn compare_all(&mut self) -> Result<(), String> {
        if let Some(violation) = self.ledger.find_violation() {
            return Err(format!("a ledger invariant is violated: {violation}"));
        }
        compare::compare_full_state(&self.ledger, &self.model)?;
        std::mem::replace(&mut self.restore_point, RestorePoint::new(&self.ledger))
            .check(&self.ledger)?;
        if self.entries.is_multiple_of(ENTRIES_PER_LEDGER_REBUILD) {
            self.restore_from_checkpoint()
        } else {
            Ok(())
        }
    }

    fn restore_from_checkpoint(&mut self) -> Result<(), String> {
        let restored = restored_ledger(&self.ledger)
            .map_err(|error| format!("restoring a checkpoint failed: {error}"))?;
        if restored.digest() != self.ledger.digest() {
            return Err("the restored ledger has a different digest".to_string());
        }
        self.ledger = restored;
        match self.ledger.find_violation() {
            Some(violation) => {
                Err(format!("a ledger invariant is violated after a restore: {violation}"))
            }
            None => compare::compare_full_state(&self.ledger, &self.model),
        }
    }
}

fn describe_mismatch(index: usize, actual: &Applied, expected: &Applied) -> String {
    format!(
        "command {index} of the entry: the ledger returns {:?} at {}, the model {:?} at {}",
        actual.outcome, actual.revision, expected.outcome, expected.revision
    )
}
