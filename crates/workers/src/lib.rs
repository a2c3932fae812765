//! Background workers that run on the leader and propose commands on their own, without a client
//! request.
//!
//! Start at [`run`]. The workers search places for referrals, extend schedules, serve waiting
//! lists and review bookings whose coverage ends. [`messages`] notifies patients, and
//! [`transfers`] staff and crews. Servers and simulated clusters run the same code.
//!
//! Invariant: workers keep no durable state, and the ledger validates whatever they propose. A
//! restart, a change of leader or a duplicate proposal is therefore harmless.
//!
//! Must not use: openraft, gRPC, the disk.

mod coverage;
mod executor;
pub mod limits;
pub mod messages;
mod node;
mod quarantine;
mod referrals;
mod routine;
mod scanner;
mod schedules;
mod search_index;
mod supervisor;
pub mod transfers;

pub use executor::Executor;
pub use node::{Node, Observer};
pub use routine::schedule_routine_offer;
pub use search_index::ServiceIndexCache;
pub use supervisor::{report_proposal, restart_on_panic};

/// Runs all workers except [`messages`] and [`transfers`] until the node stops. A worker that
/// panics is restarted.
pub async fn run(node: &Node) {
    let failures = || node.replica.failures().clone();
    tokio::join!(
        restart_on_panic(failures(), referrals::TASK_NAME, || referrals::run(node)),
        restart_on_panic(failures(), "clinics", || schedules::SCHEDULE_WORKER.run("clinics", node)),
        restart_on_panic(failures(), "review", || coverage::COVERAGE_REVIEW_WORKER
            .run("review", node)),
    );
}
