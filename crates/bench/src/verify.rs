//! Verification benchmark: a clinic's desk verifies one patient of its own institution per call, by
//! CURP.

use super::measurement::Measurement;
use super::people::{INSTITUTION, curp_reference, pick_person};
use super::unary::{run_workers, with_timeout};
use api::v1::VerifyRequest;
use api::v1::people_service_client::PeopleServiceClient;
use demo::Connections;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tonic::transport::Channel;

/// Runs a closed loop: each worker sends its next call when the previous one returns.
pub async fn closed_loop(
    connections: &Connections,
    people: &Arc<[String]>,
    in_flight: u32,
    duration: Duration,
) -> Measurement {
    let work = |worker, channel| run_worker(channel, Arc::clone(people), worker, duration);
    run_workers(connections, in_flight, work).await
}

async fn run_worker(
    channel: Channel,
    people: Arc<[String]>,
    worker: usize,
    duration: Duration,
) -> Measurement {
    let mut client = PeopleServiceClient::new(channel);
    let mut measurement = Measurement::new();
    let started = Instant::now();
    for number in 0_usize.. {
        if started.elapsed() >= duration {
            break;
        }
        let Some(curp) = pick_person(&people, worker, number) else { break };
        let request = with_timeout(VerifyRequest {
            person: Some(curp_reference(curp)),
            institution_code: INSTITUTION.to_owned(),
            ..VerifyRequest::default()
        });
        let sent_at = Instant::now();
        match client.verify(request).await {
            Ok(response) if response.get_ref().permitted => {
                measurement.record_success(sent_at);
            }
            Ok(_) => measurement.rejected += 1,
            Err(_) => measurement.failed += 1,
        }
    }
    measurement.elapsed = started.elapsed();
    measurement
}
