//! A simulated ward that reads its commitments and reports the remaining beds.

use super::desk::ClientContext;
use crate::cluster::counters::CallResult;
use crate::cluster::country::ward;
use crate::cluster::mutant::Mutant;
use ledger::model::{BedCount, Registered, RequestId};
use ledger::operations::Report;
use ledger::{Command, Operation};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use replica::{Consistency, Instant};
use std::time::Duration;

/// A simulated ward that sends bed reports. It learns of its holds and bookings through stale
/// reads, and retries a report until it gets a response or a newer report replaces it.
pub struct Ward {
    facility: u32,
    context: ClientContext,
    rng: ChaCha8Rng,
    sequence: u64,
    accounted_through: u64,
}

/// Maximum staleness of the ward's reads.
const STALENESS_MAX: Duration = Duration::from_secs(30);

impl Ward {
    /// Creates a ward that has not reported yet.
    pub fn new(facility: u32, context: ClientContext, rng: ChaCha8Rng) -> Self {
        Self { facility, context, rng, sequence: 0, accounted_through: 0 }
    }

    /// Sends reports until the task is aborted.
    pub async fn run(mut self) {
        loop {
            let Some(report) = self.next_report().await else {
                self.pause().await;
                continue;
            };
            self.context.trace.add_line(format_args!("ward {} reports {report:?}", self.facility));
            let operation = Operation::Report(report);
            let command = Command {
                request: RequestId::Natural,
                ..Command::without_request_id(operation.clone())
            };
            for _ in 0..4 {
                let until = Instant::now() + Duration::from_millis(800);
                let Some((_, replica)) = self.context.mesh.random_node(&mut self.rng) else {
                    break;
                };
                let response = replica.propose(vec![command.clone()], until).await;
                let responded = response.is_ok();
                let result = response.map_or(CallResult::Unknown, |applied| {
                    CallResult::classify(&applied[0].outcome)
                });
                self.context.mesh.counters.count_write(&operation, result);
                if responded {
                    break;
                }
            }
            self.pause().await;
        }
    }

    async fn pause(&mut self) {
        let millis = self.rng.random_range(100..=900);
        tokio::time::sleep(Duration::from_millis(millis)).await;
    }

    /// Reads the ward's state from a random node and builds the next report.
    async fn next_report(&mut self) -> Option<Report> {
        let (_, replica) = self.context.mesh.random_node(&mut self.rng)?;
        let consistency = Consistency::Stale { age_max: STALENESS_MAX };
        let view = replica.read(consistency, Instant::now() + Duration::from_secs(1)).await.ok()?;
        let service = ward(self.facility);
        let state = view.service(service)?.ward.as_ref()?.clone();
        if state.last_number < self.accounted_through {
            // This node's view has fewer of the ward's commitments than the last report accounted
            // for, so it is too stale to report from.
            return None;
        }
        // Pause, so that a bed can be granted between the read and the report.
        self.pause().await;
        self.accounted_through = state.last_number;
        self.sequence += 1;
        let live = u32::try_from(state.live.len()).unwrap_or(u32::MAX);
        let Registered::Confirmed(beds) = state.registered else { return None };
        let overlooked = self.context.mutant == Some(Mutant::WardsOverlookCommitments);
        let free = if overlooked { beds } else { beds.saturating_sub(live) };
        // Occasionally report an `accounted_through` that is one too low, to exercise the ledger's
        // rejection of a report that accounts for fewer commitments than the previous one.
        let slip = u64::from(self.rng.random_ratio(1, 16));
        Some(Report {
            service,
            sequence: self.sequence,
            incarnation: 1,
            beds: BedCount { free, occupied: beds - free, open: beds, ..BedCount::default() },
            available: free,
            accounted_through: self.accounted_through.saturating_sub(slip),
            exceptions: Vec::new(),
            counted: None,
            board: None,
        })
    }
}
