//! Compares this program with another one. Both clusters get the same work in alternating turns.

use super::bulk::{self, BulkOptions};
use super::interleave::interleave_all;
use super::measurement::Measurement;
use super::processes;
use super::refer::fetch_hospital_positions;
use super::results::report;
use super::test_bed::TestBed;
use super::unary::{self, CallOptions};
use super::visitors::Visitors;
use crate::arguments::{CompareArgs, Work};
use api::v1;
use clap::ValueEnum;
use demo::{Connections, DemoError};
use ledger::model::Moment;
use serde_json::json;
use std::sync::Arc;
use std::time::Duration;

/// The number of concurrent searches: enough to keep one server busy.
const SEARCHES_IN_FLIGHT: u32 = 16;

/// One of the two clusters.
struct Contender<'a> {
    bed: &'a TestBed,
    leader: Connections,
    places: Arc<[v1::Position]>,
    now: Moment,
}

/// Measures each workload on both clusters, and reports this program's rate as a ratio to the
/// other's. Single bookings are also compared with the echo server.
pub async fn measure(
    this: &TestBed,
    other: &TestBed,
    args: &CompareArgs,
    now: Moment,
) -> Result<(), DemoError> {
    let contenders = [Contender::new(this, now).await?, Contender::new(other, now).await?];
    for &workload in &args.work {
        let name = workload.to_possible_value().expect("every workload has a name");
        let name = name.get_name();
        let mut cpu_seconds = [0.0; 2];
        let turn = async |index: usize, duration| match (contenders.get(index), workload) {
            (Some(contender), _) => {
                contender.run(workload, duration, &mut cpu_seconds[index]).await
            }
            (None, Work::Unary64 | Work::Unary256) => {
                Ok(this.measure_echo(callers(workload), duration).await)
            }
            (None, _) => Ok(Measurement::new()),
        };
        let [ours, theirs, echo] = interleave_all(args.size.seconds, turn).await?;
        for (program, measured, cpu_seconds) in
            [("this", &ours, cpu_seconds[0]), ("other", &theirs, cpu_seconds[1])]
        {
            let micros = cpu_seconds * 1e6 / measured.operations.max(1) as f64;
            let parameters = json!({
                "program": program,
                "to_other": measured.ratio_to(&theirs),
                "to_echo": (echo.operations > 0).then(|| measured.ratio_to(&echo)),
                "server_cpu_micros": (micros * 10.0).round() / 10.0,
            });
            report(&measured.to_json(name, &parameters));
        }
        if echo.operations > 0 {
            report(&echo.to_json(name, &json!({ "program": "echo" })));
        }
    }
    Ok(())
}

/// Returns the number of concurrent calls that a workload of single bookings makes.
const fn callers(workload: Work) -> u32 {
    if matches!(workload, Work::Unary64) { 64 } else { 256 }
}

impl<'a> Contender<'a> {
    async fn new(bed: &'a TestBed, now: Moment) -> Result<Self, DemoError> {
        let leader = bed.leader_connections().await?;
        let places = fetch_hospital_positions(&leader).await?.into();
        Ok(Self { bed, leader, places, now })
    }

    /// Runs one turn, and adds the CPU time that it cost the three servers to `cpu_seconds`. Then
    /// cancels its bookings, and waits until the servers leave the CPU to the next turn.
    async fn run(
        &self,
        workload: Work,
        duration: Duration,
        cpu_seconds: &mut f64,
    ) -> Result<Measurement, DemoError> {
        let Self { bed, leader, places, now } = self;
        let before: f64 = processes::cpu_seconds(&bed.servers).iter().sum();
        let (measured, booked) = match workload {
            Work::Unary64 | Work::Unary256 => {
                let in_flight = callers(workload);
                let calls = CallOptions { in_flight, duration, steady: false, json: false };
                unary::closed_loop(leader, &bed.pool, calls).await
            }
            Work::Bulk => {
                let options = BulkOptions {
                    streams: 8,
                    per_message: 64,
                    messages_in_flight: 4,
                    duration,
                    steady: false,
                };
                bulk::book(leader, &bed.pool, options).await?
            }
            Work::Search => {
                let visitors = Visitors::new(places, *now, 0).without_bookings();
                let leader = [bed.leader_address().await?];
                let [searches, _] =
                    visitors.run_closed_loop(&leader, SEARCHES_IN_FLIGHT, duration).await?;
                (searches, Vec::new())
            }
        };
        *cpu_seconds += processes::cpu_seconds(&bed.servers).iter().sum::<f64>() - before;
        bed.cancel_bookings(booked).await?;
        let interval = Duration::from_millis(200);
        processes::wait_until_idle(&bed.servers, interval, processes::IDLE_TIMEOUT).await;
        Ok(measured)
    }
}
