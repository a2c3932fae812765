//! Verification benchmark: a clinic's desk verifies one patient of its own institution per call, by
//! CURP.

use super::measurement::Measurement;
use super::people::{INSTITUTION, curp_reference, pick_person};
use super::unary::CallOptions;
use crate::limits::CALL_TIMEOUT;
use demo::Connections;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;
use tonic::Request;
use tonic::transport::Channel;
use wire::v1::VerifyRequest;
use wire::v1::people_service_client::PeopleServiceClient;

/// Runs a closed loop: each worker sends its next call when the previous one returns.
pub async fn closed_loop(
    connections: &Connections,
    people: &Arc<[String]>,
    calls: CallOptions,
) -> Measurement {
    let mut workers = JoinSet::new();
    for worker in 0..calls.in_flight as usize {
        workers.spawn(run_worker(
            connections.channel(worker),
            Arc::clone(people),
            worker,
            calls.duration,
        ));
    }
    let mut total = Measurement::new();
    while let Some(Ok(measurement)) = workers.join_next().await {
        total.merge(&measurement);
    }
    total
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
        let mut request = Request::new(VerifyRequest {
            person: Some(curp_reference(curp)),
            institution_code: INSTITUTION.to_owned(),
            ..VerifyRequest::default()
        });
        request.set_timeout(CALL_TIMEOUT);
        let sent_at = Instant::now();
        match client.verify(request).await {
            Ok(response) if response.get_ref().permitted => {
                measurement.record_latency(sent_at.elapsed());
                measurement.operations += 1;
                measurement.counted_for_rate += 1;
            }
            Ok(_) => measurement.rejected += 1,
            Err(_) => measurement.failed += 1,
        }
    }
    measurement.elapsed = started.elapsed();
    measurement
}
