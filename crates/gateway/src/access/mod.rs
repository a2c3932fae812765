//! The access model: who may do what with whose data, on which basis, and what is journalled.
//!
//! A call passes two tables, which `THREATS.md` prints. `methods` says who may call a method at
//! all. `rules` says on which `grounds` they may access each class of data, and [`decide`] applies
//! it. Nothing here does I/O. The ledger checks legal bases again when it applies a command.

mod caller;
pub(crate) mod care;
mod case;
mod decision;
mod denial;
mod grounds;
pub(crate) mod living_patient;
pub(crate) mod methods;
pub(crate) mod operations;
pub(crate) mod permissions;
mod regulator;
mod resource;
mod rules;
mod session;
#[cfg(test)]
mod tests;
mod viewer;

pub(crate) use caller::{Authentication, CallerIdentity};
pub(crate) use decision::{Grant, Scope, decide};
pub(crate) use denial::unauthenticated;
pub(crate) use regulator::is_in_state;
pub(crate) use resource::{CareParties, Resource};
pub(crate) use rules::Journal;
pub(crate) use session::{Assurance, has_lost_source, phone_fingerprint};
pub(crate) use viewer::Viewer;
