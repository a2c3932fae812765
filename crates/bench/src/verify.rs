//! Verification benchmark: a clinic's desk verifies one patient of its own institution per call, by
//! CURP.

use super::measure::Measure;
use super::people::{INSTITUTION, named, turn};
use super::unary::Calls;
use crate::limits::TIMEOUT;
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
    calls: Calls,
) -> Measure {
    let mut workers = JoinSet::new();
    for worker in 0..calls.in_flight as usize {
        workers.spawn(work(connections.channel(worker), Arc::clone(people), worker, calls.seconds));
    }
    let mut all = Measure::new();
    while let Some(Ok(measure)) = workers.join_next().await {
        all.add(&measure);
    }
    all
}

async fn work(
    channel: Channel,
    people: Arc<[String]>,
    worker: usize,
    seconds: Duration,
) -> Measure {
    let mut client = PeopleServiceClient::new(channel);
    let mut measure = Measure::new();
    let began = Instant::now();
    for number in 0_usize.. {
        if began.elapsed() >= seconds {
            break;
        }
        let Some(curp) = turn(&people, worker, number) else { break };
        let mut request = Request::new(VerifyRequest {
            person: Some(named(curp)),
            institution_code: INSTITUTION.to_owned(),
            ..VerifyRequest::default()
        });
        request.set_timeout(TIMEOUT);
        let asked = Instant::now();
        match client.verify(request).await {
            Ok(answer) if answer.get_ref().permitted => {
                measure.answered(asked.elapsed());
                measure.operations += 1;
                measure.counted += 1;
            }
            Ok(_) => measure.refused += 1,
            Err(_) => measure.failed += 1,
        }
    }
    measure.took = began.elapsed();
    measure
}
