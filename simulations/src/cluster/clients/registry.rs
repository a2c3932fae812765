//! A simulated facility registry. It occasionally changes a ward's number of confirmed beds, and at
//! the end of the run adds enough beds for every ward to have some free.

use super::desk::ClientContext;
use crate::cluster::counters::CallResult;
use crate::cluster::country::{BEDS_PER_WARD, FACILITY_COUNT, operator, ward};
use ledger::model::BedCount;
use ledger::operations::{ConfirmCapacity, Report};
use ledger::{Command, Operation};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, Replica};
use std::time::Duration;

/// Timeout of one request.
const REQUEST_TIMEOUT: Duration = Duration::from_millis(800);

/// Until the time `until`, repeatedly sets a random ward's confirmed number of beds to
/// `BEDS_PER_WARD - 1`, `BEDS_PER_WARD` or `BEDS_PER_WARD + 1`.
pub async fn vary_capacity(context: ClientContext, mut rng: ChaCha8Rng, until: Instant) {
    while Instant::now() < until {
        let pause = rng.random_range(1_000..=5_000);
        tokio::time::sleep(Duration::from_millis(pause)).await;
        let service = ward(rng.random_range(0..FACILITY_COUNT));
        let beds = rng.random_range(BEDS_PER_WARD - 1..=BEDS_PER_WARD + 1);
        let Some((node, replica)) = context.mesh.random_node(&mut rng) else {
            continue;
        };
        let operation = Operation::ConfirmCapacity(ConfirmCapacity { service, beds });
        let command =
            Command { author: Some(operator()), ..Command::without_request_id(operation.clone()) };
        let response = replica.propose(vec![command], Instant::now() + REQUEST_TIMEOUT).await;
        context.trace.add_line(format_args!("registry {service:?} {beds} at {node}: {response:?}"));
        let result = response
            .map_or(CallResult::Unknown, |applied| CallResult::classify(&applied[0].outcome));
        context.mesh.counters.count_write(&operation, result);
    }
}

/// Number of beds added to every ward at the end.
const EXTRA_BEDS: u32 = 3;
/// The sequence number of the bed report that `add_capacity` sends at the end of the run. It is
/// higher than that of any report from the simulated ward.
const FINAL_REPORT_SEQUENCE: u64 = 1 << 32;

/// Adds beds to every ward and reports all beds without a commitment as free. Every referral that
/// is still searching must then get an offer.
pub async fn add_capacity(replica: &Replica) {
    let view = replica.view();
    let mut commands = Vec::new();
    for service in (0..FACILITY_COUNT).map(ward) {
        let Some(state) = view.service(service).and_then(|record| record.ward.as_ref()) else {
            continue;
        };
        let live = u32::try_from(state.live.len()).unwrap_or(u32::MAX);
        let beds = live.max(BEDS_PER_WARD) + EXTRA_BEDS;
        let free = beds - live;
        let counted = BedCount { free, occupied: live, open: beds, ..BedCount::default() };
        let confirm = Operation::ConfirmCapacity(ConfirmCapacity { service, beds });
        let report = Operation::Report(Report {
            service,
            sequence: FINAL_REPORT_SEQUENCE,
            incarnation: 1,
            beds: counted,
            available: free,
            accounted_through: state.last_number,
            exceptions: Vec::new(),
            counted: None,
            board: None,
        });
        let author = Some(operator());
        commands.push(Command { author, ..Command::without_request_id(confirm) });
        commands.push(Command::without_request_id(report));
    }
    // Ignore the result: after a failed proposal the beds were either added or not, and both cases
    // are fine.
    drop(replica.propose(commands, Instant::now() + 2 * REQUEST_TIMEOUT).await);
}
