//! Admission: who calls, budgets, bounded concurrency and deadlines, before any request is read.
//!
//! It is a layer over all services, so that what is served beside gRPC comes under the same rules.
//! `proof` finds out who calls, `who` holds what a call says of itself against it, and `origin`
//! says from where it comes. `budget`, `line` and `shares` keep one caller from crowding out
//! others.

mod bucket;
mod budget;
mod deadline;
mod layer;
mod line;
mod origin;
mod proof;
pub(crate) mod rights;
mod shares;
mod who;

pub(crate) use budget::Payer;
pub(crate) use deadline::{Call, Waited, timeout};
pub(crate) use layer::{Admission, AdmissionLayer};
pub(crate) use proof::{Proof, ProofSlot, unproven};
pub(crate) use shares::Shares;
pub(crate) use who::Who;
