//! Measures the cost of TLS and authentication: the same bookings over plaintext without
//! authentication, and over TLS with a token on each call.

use super::command::{Field, say};
use super::turns::in_turns;
use super::unary::{self, Calls};
use crate::arguments::BenchUnary;
use demo::{Connections, DemoError, Layout};
use serde_json::json;
use std::{fs, io};

/// Lifts the rate limits of every node: a single login sends all measured bookings.
pub fn lift_rate_limits(layout: &Layout) -> io::Result<()> {
    layout.nodes().iter().try_for_each(|node| {
        let text = fs::read_to_string(&node.config)?;
        fs::write(&node.config, text + "\n[admission]\ncaller_commands_per_second = 1000000\n")
    })
}

/// Measures bookings alternately on a plain and a secured cluster, and prints their ratio for each
/// number of calls in flight.
pub async fn measure(plain: &Field, secured: &Field, wanted: &BenchUnary) -> Result<(), DemoError> {
    // Reuse the connections across rounds, as a long-running app would.
    let (to_plain, to_secured) = (plain.leader().await?, secured.leader().await?);
    for in_flight in wanted.in_flight.iter().copied() {
        let book = async |field: &Field, connections: &Connections, seconds| {
            let calls = Calls { in_flight, seconds, steady: false, json: false };
            let (measured, booked) = unary::closed_loop(connections, &field.pool, calls).await;
            field.clear(booked).await.map(|()| measured)
        };
        let (without, with) = in_turns(
            wanted.scale.seconds,
            async |seconds| book(plain, &to_plain, seconds).await,
            async |seconds| book(secured, &to_secured, seconds).await,
        )
        .await?;
        let what = json!({ "in_flight": in_flight, "operation": "one booking" });
        say(&without.line("booking-plain", &what));
        say(&with.line("booking-secured", &what));
        say(&json!({
            "measurement": "secured_to_plain", "in_flight": in_flight,
            "ratio": with.ratio_to(&without),
        }));
    }
    Ok(())
}
