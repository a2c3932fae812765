//! Report benchmark: many ward reports per message.

use super::bulk::BulkOptions;
use super::measurement::Measurement;
use api::v1::capacity_item::Item;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::stream_capacity_response::Message;
use api::v1::{CapacityItem, StreamCapacityRequest};
use demo::Connections;
use demo::bootstrap::{Ward, report_message};
use futures::StreamExt;
use std::collections::VecDeque;
use std::time::Instant;
use synthetic::Census;
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;
use tonic::transport::Channel;
use uuid::Uuid;

/// Sends reports as fast as the streams allow. Each stream cycles through its share of the wards,
/// and every report differs from the previous one.
///
/// # Errors
/// Fails if a stream breaks, which invalidates the measurement.
pub async fn stream_reports(
    connections: &Connections,
    wards: &[Ward],
    options: BulkOptions,
) -> Result<Measurement, Status> {
    let mut streams = JoinSet::new();
    let share = wards.len().div_ceil(options.streams as usize).max(1);
    for (stream, wards) in wards.chunks(share).enumerate() {
        streams.spawn(run_stream(connections.channel(stream), wards.to_vec(), options));
    }
    let mut total = Measurement::new();
    while let Some(joined) = streams.join_next().await {
        let measurement = joined.map_err(|error| Status::internal(error.to_string()))??;
        total.merge(&measurement);
    }
    Ok(total)
}

async fn run_stream(
    channel: Channel,
    mut wards: Vec<Ward>,
    options: BulkOptions,
) -> Result<Measurement, Status> {
    let (requests, queue) = mpsc::channel(options.messages_in_flight as usize + 1);
    let opening =
        StreamCapacityRequest { stream_id: Uuid::now_v7().to_string(), ..Default::default() };
    let closed = |_| Status::unavailable("the stream ended");
    requests.send(opening).await.map_err(closed)?;
    let mut client = CapacityServiceClient::new(channel);
    let mut responses = client.stream_capacity(ReceiverStream::new(queue)).await?.into_inner();
    let mut incarnation = None;
    let mut measurement = Measurement::new();
    let mut in_flight: VecDeque<Instant> = VecDeque::new();
    let mut sequence = 0;
    let mut ward_index = 0;
    let mut started = Instant::now();
    loop {
        if let Some(incarnation) = incarnation {
            while in_flight.len() < options.messages_in_flight as usize
                && started.elapsed() < options.duration
            {
                let items = (0..options.per_message)
                    .map(|_| {
                        ward_index += 1;
                        sequence += 1;
                        let count = wards.len();
                        let item = next_report(&mut wards[ward_index % count], incarnation);
                        CapacityItem { sequence, item: Some(item) }
                    })
                    .collect();
                let message = StreamCapacityRequest { items, ..Default::default() };
                in_flight.push_back(Instant::now());
                requests.send(message).await.map_err(closed)?;
            }
            if in_flight.is_empty() {
                break;
            }
        }
        let response =
            responses.next().await.ok_or_else(|| Status::unavailable("the stream ended"))??;
        match response.message {
            Some(Message::Opened(opened)) => {
                incarnation = Some(opened.incarnation);
                started = Instant::now();
            }
            Some(Message::Outcomes(batch)) => {
                let sent = in_flight.pop_front().unwrap_or(started);
                measurement.record_latency(sent.elapsed());
                for outcome in batch.outcomes {
                    if measurement.count_outcome(outcome.reason()) {
                        measurement.counted_for_rate += 1;
                    }
                }
            }
            _ => {}
        }
    }
    measurement.elapsed = started.elapsed();
    Ok(measurement)
}

/// Builds a ward's next report, with one bed more or fewer than the last.
fn next_report(ward: &mut Ward, incarnation: u64) -> Item {
    let mut census: Census = ward.simulated.take_census();
    if census.sequence.is_multiple_of(2) && census.available > 0 {
        census.available -= 1;
    }
    Item::Report(report_message(&ward.service, incarnation, &census))
}
