//! Suggests a patient's triage level from a table of rules. A suggestion can raise the level that a
//! clinician assigned, but never lower it.
//!
//! Start at [`suggest`]; the table is [`RULES`].
//!
//! Invariants: the same findings give the same suggestion everywhere. Missing measurements are
//! never assumed: a missing vital sign scores no points, and if no rule applies there is no
//! suggestion. A rule's number never changes, and any change to the table increments [`VERSION`].
//!
//! This crate must not use clocks, floats, I/O, free text or diagnoses. It is not a medical device
//! and does not replace a clinician. Levels marked as reference values are this table's own
//! interpretation of their source, and must be reviewed by the person responsible for triage
//! (NOM-027-SSA3-2013 leaves priorities to a physician).

mod early_warning;
mod findings;
pub mod limits;
mod rule;
mod rules;
mod suggestion;

pub use findings::{Consciousness, Findings, Measure, Pregnancy, Sign, bounds};
pub use rule::{Condition, PatientGroup, Rule, Source};
pub use rules::{RULES, VERSION};
pub use suggestion::{reasons, suggest};
