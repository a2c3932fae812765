//! Measures a cluster of three processes on this machine: bookings one by one and in bulk, reports,
//! searches, referrals, people verified, and how long a dead leader is missed. Each measurement is
//! a line of JSON on stdout.
//!
//! Enter at [`run`]. What an operation is, is said in each line: a booking is one command, hold and
//! confirmation at once; in a steady state as many operations are cancellations. The echo is the
//! same calls, of the same sizes, to a process that decides nothing.

mod appointments;
mod arguments;
mod bulk;
mod command;
mod disk;
mod echo;
mod failover;
mod json;
mod limits;
mod login;
mod measure;
mod people;
mod permission;
mod pool;
mod refer;
mod registered;
mod reports;
mod rush;
mod search;
mod turns;
mod unary;
mod verify;

pub use arguments::Bench;
pub use command::run;
