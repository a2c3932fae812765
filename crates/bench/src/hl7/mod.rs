//! Measures how many HL7 messages one agent makes durable and acknowledges, while it reports to the
//! cluster.

use super::measurement::Measurement;
use super::results::report;
use super::test_bed::TestBed;
use crate::arguments::SizeArgs;
use agent::mllp::Connection;
use demo::DemoError;
use demo::bootstrap::Ward;
use demo::hl7::{HospitalSystem, exchange, start_agent};
use futures::future::try_join_all;
use serde_json::json;
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::time::{Duration, Instant};

/// The numbers of connections. Each waits for an acknowledgement before its next message, so a
/// single one gets one message per disk sync.
const CONNECTIONS: [u64; 2] = [1, 16];

pub(super) async fn measure(bed: &TestBed, size: SizeArgs, folder: &Path) -> Result<(), DemoError> {
    let hospitals = bed.country.wards.chunk_by(|one, other| one.facility == other.facility);
    let wards = hospitals.max_by_key(|wards| wards.len()).unwrap_or_default();
    let (_agent, address) = start_agent(wards, &bed.addresses, folder, None).await?;
    for connections in CONNECTIONS {
        let send = |index| send(address, wards, connections * 100 + index, size.seconds);
        let mut total = Measurement::new();
        for measured in try_join_all((0..connections).map(send)).await? {
            total.merge(&measured);
        }
        let operation = "one ADT message, acknowledged once it is on disk";
        let parameters =
            json!({ "connections": connections, "wards": wards.len(), "operation": operation });
        report(&total.to_json("agent", &parameters));
    }
    Ok(())
}

async fn send(
    address: SocketAddr,
    wards: &[Ward],
    id: u64,
    duration: Duration,
) -> io::Result<Measurement> {
    let mut connection = Connection::connect(address).await?;
    let mut system = HospitalSystem::new(wards, id);
    let mut measured = Measurement::new();
    let started = Instant::now();
    while started.elapsed() < duration {
        let message = system.step();
        let sent_at = Instant::now();
        if exchange(&mut connection, &message).await? {
            measured.operations += 1
        } else {
            measured.rejected += 1
        }
        measured.record_latency(sent_at.elapsed());
    }
    measured.counted_for_rate = measured.operations;
    measured.elapsed = started.elapsed();
    Ok(measured)
}
