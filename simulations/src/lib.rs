//! Seeded simulations of the ledger and of whole clusters.
//!
//! Start at [`model_test::run`], the model test, which compares the ledger with an independent,
//! slow and simple [`model`] on commands that [`generate`] derives from a seed; and at
//! [`cluster::run`], which runs real replicas whose disks, links, clocks and power fail.
//! [`capacity::compare`] estimates the benefit of sharing capacity between institutions.
//! [`casualties::simulate`] estimates the benefit of ranking emergencies by queues.
//!
//! Invariants: one seed determines everything, so one command reproduces a failure bit for bit; the
//! model shares only types with the code it checks; clusters are checked against client responses
//! and all journals, never against what a node claims about itself; the checkers themselves are
//! tested with injected bugs.
//!
//! Must not use: sockets, threads (except for parallel capacity simulations), real time, the
//! system's random numbers, hash order.

pub mod capacity;
pub mod casualties;
pub mod cluster;
pub mod commands;
mod dropped_changes;
pub mod generate;
pub mod model;
pub mod model_test;
