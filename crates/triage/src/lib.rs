//! Suggests how urgent a patient is, by a table of rules. The suggestion can raise the level that a
//! person decided, never lower it.
//!
//! Start at [`suggest`]; the table is [`RULES`].
//!
//! Invariants: the same findings give the same suggestion everywhere. What was not measured is not
//! assumed: a missing vital sign scores nothing, and if no rule applies there is no suggestion. A
//! rule keeps its number for ever; any change of the table raises [`VERSION`].
//!
//! Must not use: clocks, floats, I/O, free text, diagnoses. This is not a medical device and
//! replaces nobody: levels marked as reference values are this table's own reading of their source,
//! to be reviewed by whoever is responsible for triage (NOM-027-SSA3-2013 leaves priorities to a
//! physician).

mod early_warning;
mod findings;
pub mod limits;
mod rule;
mod rules;
mod suggestion;

pub use findings::{Consciousness, Findings, Measure, Pregnancy, Sign, bounds};
pub use rule::{Rule, Source, When, Who};
pub use rules::{RULES, VERSION};
pub use suggestion::{reasons, suggest};
