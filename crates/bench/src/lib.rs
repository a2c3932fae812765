//! Benchmarks a cluster of three processes on this machine: single and bulk bookings, reports,
//! searches, referrals, patient verification and failover time. At a terminal the results are a
//! table; otherwise each is one line of JSON on stdout.
//!
//! Start at [`run`]. Each result line states what counts as an operation. A booking is one command
//! that holds and confirms at once; with `--steady`, half of the operations are cancellations. The
//! echo server is the baseline: it takes calls of the same size but does no work.

mod appointments;
mod arguments;
mod bulk;
mod command;
mod compare;
mod disk;
mod echo;
mod failover;
mod generated;
mod history;
mod hl7;
mod interleave;
mod json;
mod limits;
mod login;
mod measurement;
mod messages;
mod national;
mod overload;
mod pages;
mod patients;
mod peak;
mod people;
mod permission;
mod pool;
mod processes;
mod refer;
mod registry;
mod reports;
mod results;
mod search;
mod test_bed;
mod throughput;
mod unary;
mod verify;
mod visitors;

pub use arguments::Bench;
pub use command::run;
