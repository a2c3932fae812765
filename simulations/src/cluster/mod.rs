//! Cluster simulation: real replicas in one thread, with simulated disk, network, clock and power,
//! all determined by one seed.
//!
//! Start at [`run`]. A run has two phases. First the `nemesis` module injects faults while desks
//! and wards send requests. Then all faults are healed, the cluster must converge within a time
//! limit, and the [`checkers`] compare the responses with the final state.
//!
//! Invariants: the same seed gives the same trace, bit for bit; no task of a node runs after it
//! loses power; a client retries with the same request ID, at any node.

mod background;
pub mod checkers;
pub(crate) mod clients;
mod clock;
mod counters;
mod country;
mod failover;
mod fault;
mod gateway;
mod inbox;
mod liveness;
mod machine;
mod mesh;
mod mutant;
mod nemesis;
mod night;
mod observer;
mod panics;
mod record;
mod run;
mod seed;
mod stability;
mod trace;
mod world;

pub use checkers::{Checker, Violation};
pub use counters::{Activity, CallResult};
pub use failover::{FAILOVER_TIMEOUT, FailoverConfig, FailoverResult, run_failover};
pub use fault::{Fault, FaultCounts};
pub use mutant::Mutant;
pub use night::{ALERT_BOUND_SECONDS, NightResult, run_night};
pub use run::{RunConfig, RunResult, run};
