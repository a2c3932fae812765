//! `cupo agent` as a real process, between a hospital's system and a cluster.

mod appointments;
mod beds;
mod conformance;
mod hospital;
mod input;
mod restore;
mod stress;
