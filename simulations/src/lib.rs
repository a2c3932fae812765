//! Simulations of the ledger and of whole clusters, derived from a seed.
//!
//! Start at [`tier_one::run`], which compares the ledger with an independent, slow and simple
//! [`model`] on commands that [`generate`] derives from a seed; and at [`cluster::run`], which runs
//! real replicas whose disks, links, clocks and power fail. [`drill::compare`] measures what
//! exchange between institutions is worth.
//!
//! Invariants: one seed determines everything, so a failure is repeated by one command, bit for
//! bit; the model shares only types with what it checks; clusters are judged by what clients were
//! told and what all journals say, never by what a node claims about itself; the checks themselves
//! are tested with planted bugs.
//!
//! Must not use: sockets, threads (except for parallel drills), real time, the system's random
//! numbers, hash order.

pub mod capacity;
pub mod cluster;
pub mod commands;
pub mod generate;
pub mod model;
pub mod model_test;
