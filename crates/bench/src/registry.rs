//! Benchmarks with a patient registry: verification, and booking while the registry is written to
//! checkpoints.

use super::interleave::interleave;
use super::results::{report, report_ratio};
use super::test_bed::TestBed;
use super::unary::{self, CallOptions};
use super::{people, verify};
use crate::arguments::PeopleArgs;
use api::v1::SaveSnapshotRequest;
use api::v1::cluster_service_client::ClusterServiceClient;
use demo::people::install_default_policy;
use demo::{Connections, DemoError};
use serde_json::json;
use std::convert::Infallible;
use std::time::{Duration, Instant};
use tonic::Request;

/// Timeout for writing a checkpoint: the longest deadline that servers accept.
const CHECKPOINT_TIMEOUT: Duration = Duration::from_secs(120);

impl TestBed {
    /// Measures one patient verification per call. Alternates with calls to the echo server, a
    /// baseline that does no work.
    pub(super) async fn measure_verifications(&self, args: &PeopleArgs) -> Result<(), DemoError> {
        let connections = self.leader_connections().await?;
        install_default_policy(&connections).await?;
        let curps = people::register_people(&connections, args.people).await?;
        for in_flight in args.in_flight.iter().copied() {
            let echo = async |seconds| {
                Ok::<_, DemoError>(
                    verify::closed_loop(&self.echo_connections, &curps, in_flight, seconds).await,
                )
            };
            let verify = async |seconds| {
                Ok(verify::closed_loop(&connections, &curps, in_flight, seconds).await)
            };
            let (echoed, measured) = interleave(args.scale.size.seconds, echo, verify).await?;
            let parameters = |operation: &str| {
                json!({
                    "in_flight": in_flight, "people": args.people, "operation": operation,
                })
            };
            report(&echoed.to_json("echo-verify", &parameters("one echoed call")));
            report(&measured.to_json("verify", &parameters("one person verified by CURP")));
            report_ratio("verify_to_echo", in_flight, &measured, &echoed);
        }
        Ok(())
    }

    /// Measures bookings without checkpoints, and then while the leader writes them continuously.
    /// The bookings are for unregistered people, and no policy is set.
    pub(super) async fn measure_checkpoints(&self, args: &PeopleArgs) -> Result<(), DemoError> {
        let connections = self.leader_connections().await?;
        people::register_people(&connections, args.people).await?;
        for in_flight in args.in_flight.iter().copied() {
            self.measure_bookings(args, &connections, in_flight, false).await?;
            self.measure_bookings(args, &connections, in_flight, true).await?;
        }
        Ok(())
    }

    async fn measure_bookings(
        &self,
        args: &PeopleArgs,
        connections: &Connections,
        in_flight: u32,
        saving: bool,
    ) -> Result<(), DemoError> {
        let duration = args.scale.size.seconds;
        let calls = CallOptions { in_flight, duration, steady: args.scale.steady, json: false };
        let mut durations = Vec::new();
        let booking = async {
            match args.rate {
                Some(rate) => unary::open_loop(connections, &self.pool, calls, rate).await,
                None => unary::closed_loop(connections, &self.pool, calls).await,
            }
        };
        let (measured, booked) = if saving {
            tokio::select! {
                booked = booking => booked,
                never = save_checkpoints(connections, &mut durations) => match never? {},
            }
        } else {
            booking.await
        };
        self.cancel_bookings(booked).await?;
        report(&measured.to_json(
            if saving { "booking-while-saving" } else { "booking-while-not-saving" },
            &json!({
                "in_flight": in_flight, "rate": args.rate, "people": args.people,
                "checkpoints": durations.len(), "checkpoint_millis": durations,
                "operation": "one booking (hold and confirm in one command)",
            }),
        ));
        Ok(())
    }
}

/// Saves checkpoints continuously, and records each one's duration in milliseconds.
async fn save_checkpoints(
    connections: &Connections,
    durations: &mut Vec<u64>,
) -> Result<Infallible, DemoError> {
    loop {
        let started = Instant::now();
        save_checkpoint(connections).await?;
        durations.push(u64::try_from(started.elapsed().as_millis()).unwrap_or(u64::MAX));
    }
}

/// Makes the first server write a checkpoint, and waits until it is durable.
pub(super) async fn save_checkpoint(connections: &Connections) -> Result<(), DemoError> {
    let mut request = Request::new(SaveSnapshotRequest {});
    request.set_timeout(CHECKPOINT_TIMEOUT);
    ClusterServiceClient::new(connections.channel(0)).save_snapshot(request).await?;
    Ok(())
}
