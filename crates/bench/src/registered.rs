//! Benchmarks with a patient registry: verification, and booking while the registry is written to
//! checkpoints.

use super::command::{Field, say};
use super::people;
use super::turns::in_turns;
use super::unary::{self, Calls};
use super::verify;
use crate::arguments::BenchPeople;
use demo::people::judge;
use demo::{Connections, DemoError};
use serde_json::json;
use std::convert::Infallible;
use std::time::{Duration, Instant};
use tonic::Request;
use wire::v1::SaveSnapshotRequest;
use wire::v1::cluster_service_client::ClusterServiceClient;

/// Timeout for writing a checkpoint: the longest deadline that servers accept.
const CHECKPOINT_TIMEOUT: Duration = Duration::from_secs(120);

impl Field {
    /// Measures one verification per call, alternating with the echo baseline.
    pub(super) async fn verify(&self, wanted: &BenchPeople) -> Result<(), DemoError> {
        let connections = self.leader().await?;
        judge(&connections).await?;
        let curps = people::feed(&connections, wanted.people).await?;
        for in_flight in wanted.in_flight.iter().copied() {
            let calls = |seconds| Calls { in_flight, seconds, steady: false, json: false };
            let echo = async |seconds| {
                Ok::<_, DemoError>(
                    verify::closed_loop(&self.echo_connections, &curps, calls(seconds)).await,
                )
            };
            let verify =
                async |seconds| Ok(verify::closed_loop(&connections, &curps, calls(seconds)).await);
            let (echoed, measured) = in_turns(wanted.scale.seconds, echo, verify).await?;
            let what = |operation: &str| {
                json!({
                    "in_flight": in_flight, "people": wanted.people, "operation": operation,
                })
            };
            say(&echoed.line("echo-verify", &what("one echoed call")));
            say(&measured.line("verify", &what("one person verified by CURP")));
            say(&json!({
                "measurement": "verify_to_echo", "in_flight": in_flight,
                "ratio": measured.ratio_to(&echoed),
            }));
        }
        Ok(())
    }

    /// Measures bookings without checkpoints, and then while the leader writes them continuously.
    /// The bookings are for unregistered people, and no policy is set.
    pub(super) async fn checkpoint(&self, wanted: &BenchPeople) -> Result<(), DemoError> {
        let connections = self.leader().await?;
        people::feed(&connections, wanted.people).await?;
        for in_flight in wanted.in_flight.iter().copied() {
            self.book_while(wanted, &connections, in_flight, false).await?;
            self.book_while(wanted, &connections, in_flight, true).await?;
        }
        Ok(())
    }

    async fn book_while(
        &self,
        wanted: &BenchPeople,
        connections: &Connections,
        in_flight: u32,
        saving: bool,
    ) -> Result<(), DemoError> {
        let seconds = wanted.scale.seconds;
        let calls = Calls { in_flight, seconds, steady: wanted.scale.steady, json: false };
        let mut took = Vec::new();
        let booking = async {
            match wanted.rate {
                Some(rate) => unary::open_loop(connections, &self.pool, calls, rate).await,
                None => unary::closed_loop(connections, &self.pool, calls).await,
            }
        };
        let (measured, booked) = if saving {
            tokio::select! {
                booked = booking => booked,
                never = save(connections, &mut took) => match never? {},
            }
        } else {
            booking.await
        };
        self.clear(booked).await?;
        say(&measured.line(
            if saving { "booking-while-saving" } else { "booking-while-not-saving" },
            &json!({
                "in_flight": in_flight, "rate": wanted.rate, "people": wanted.people,
                "checkpoints": took.len(), "checkpoint_millis": took,
                "operation": "one booking (hold and confirm in one command)",
            }),
        ));
        Ok(())
    }
}

/// Saves checkpoints continuously, and records each one's duration in milliseconds.
async fn save(connections: &Connections, took: &mut Vec<u64>) -> Result<Infallible, DemoError> {
    let mut client = ClusterServiceClient::new(connections.channel(0));
    loop {
        let began = Instant::now();
        let mut request = Request::new(SaveSnapshotRequest {});
        request.set_timeout(CHECKPOINT_TIMEOUT);
        client.save_snapshot(request).await?;
        took.push(u64::try_from(began.elapsed().as_millis()).unwrap_or(u64::MAX));
    }
}
