//! Bulk benchmark: many bookings per message.

use super::echo::unregistered_person;
use super::measurement::Measurement;
use super::pool::PlacePool;
use api::v1::booking_service_client::BookingServiceClient;
use api::v1::operation::Operation as Asked;
use api::v1::{Author, BulkTake, Operation, StreamBookingsRequest};
use demo::Connections;
use demo::people::DESK_AUTHOR;
use futures::StreamExt;
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::mpsc;
use tokio::task::JoinSet;
use tokio_stream::wrappers::ReceiverStream;
use tonic::Status;
use tonic::transport::Channel;
use uuid::Uuid;

/// Timeout of a message's operations, in milliseconds.
const TIMEOUT_MILLIS: u32 = 30_000;

/// Maximum message size: enough for the outcomes of 8,192 operations.
const MESSAGE_BYTES_MAX: usize = 16 * 1024 * 1024;

/// Parameters of a bulk run.
#[derive(Clone, Copy, Debug)]
pub struct BulkOptions {
    /// Number of streams.
    pub streams: u32,
    /// Operations per message.
    pub per_message: u32,
    /// Messages in flight per stream.
    pub messages_in_flight: u32,
    /// Duration of the run.
    pub duration: Duration,
    /// Whether each booking is cancelled later. Half of the operations are then cancellations.
    pub steady: bool,
}

/// Books as fast as the streams allow.
///
/// # Errors
/// Fails if a stream breaks, which invalidates the measurement.
pub async fn book(
    connections: &Connections,
    pool: &Arc<PlacePool>,
    options: BulkOptions,
) -> Result<(Measurement, Vec<u64>), Status> {
    book_round(connections, pool, options, 0, u64::MAX).await
}

/// Like [`book`], but each stream ends with the message that reaches `operations`. Each `round`
/// books for different people.
pub async fn book_round(
    connections: &Connections,
    pool: &Arc<PlacePool>,
    options: BulkOptions,
    round: u32,
    operations: u64,
) -> Result<(Measurement, Vec<u64>), Status> {
    let mut streams = JoinSet::new();
    for stream in 0..options.streams {
        let channel = connections.channel(stream as usize);
        let source = OperationSource {
            pool: Some(Arc::clone(pool)),
            bookings_to_cancel: VecDeque::new(),
            author: None,
            worker: u64::from(round * options.streams + stream),
            number: 0,
            options,
        };
        streams.spawn(run_stream(channel, source, operations));
    }
    let mut total = Measurement::new();
    let mut booked = Vec::new();
    while let Some(joined) = streams.join_next().await {
        let (measurement, live) = joined.map_err(|error| Status::internal(error.to_string()))??;
        total.merge(&measurement);
        booked.extend(live);
    }
    Ok((total, booked))
}

/// Cancels bookings as cleanup between measurements.
///
/// # Errors
/// Fails if the stream breaks.
pub async fn cancel_all(connections: &Connections, booked: Vec<u64>) -> Result<(), Status> {
    let options = BulkOptions {
        streams: 1,
        per_message: 4_096,
        messages_in_flight: 2,
        duration: Duration::from_secs(600),
        steady: false,
    };
    let author = Some(DESK_AUTHOR);
    let bookings_to_cancel = booked.into();
    let source =
        OperationSource { pool: None, bookings_to_cancel, author, worker: 0, number: 0, options };
    run_stream(connections.channel(0), source, u64::MAX).await.map(drop)
}

/// Generates the operations of one stream.
struct OperationSource {
    /// The places to book, or `None` when only cancelling.
    pool: Option<Arc<PlacePool>>,
    /// The IDs of the bookings that this stream has yet to cancel.
    bookings_to_cancel: VecDeque<u64>,
    /// The author of the operations. Only the desk that made a booking may cancel it.
    author: Option<Author>,
    worker: u64,
    number: u64,
    options: BulkOptions,
}

impl OperationSource {
    /// Returns the next message's operations, or an empty list when there is nothing left to do.
    fn next_operations(&mut self) -> Vec<Operation> {
        let count = self.options.per_message as usize;
        let surplus =
            self.bookings_to_cancel.len() > count * self.options.messages_in_flight as usize;
        let cancels = self.pool.is_none() || (self.options.steady && surplus);
        if cancels {
            let ids = self.bookings_to_cancel.drain(..count.min(self.bookings_to_cancel.len()));
            return ids.map(|id| Operation { operation: Some(Asked::Cancel(id)) }).collect();
        }
        let mut operations = Vec::with_capacity(count);
        while operations.len() < count {
            let steady = self.options.steady;
            let place =
                |pool: &Arc<PlacePool>| if steady { pool.take_wrapping() } else { pool.take() };
            let Some(place) = self.pool.as_ref().and_then(place) else { break };
            self.number += 1;
            let take = BulkTake {
                candidates: vec![place],
                person: unregistered_person(self.worker, self.number),
                ..BulkTake::default()
            };
            operations.push(Operation { operation: Some(Asked::Book(take)) });
        }
        operations
    }
}

/// A message that awaits its response.
struct InFlight {
    sent_at: Instant,
    is_booking: bool,
    message: StreamBookingsRequest,
}

async fn run_stream(
    channel: Channel,
    mut source: OperationSource,
    operations_max: u64,
) -> Result<(Measurement, Vec<u64>), Status> {
    let (requests, queue) = mpsc::channel(source.options.messages_in_flight as usize + 1);
    let mut client = BookingServiceClient::new(channel)
        .max_decoding_message_size(MESSAGE_BYTES_MAX)
        .max_encoding_message_size(MESSAGE_BYTES_MAX);
    // Only the first message carries the stream ID.
    let mut stream_id = Uuid::now_v7().to_string();
    let mut response_stream = None;
    let mut queue = Some(queue);
    let mut measurement = Measurement::new();
    let mut in_flight: VecDeque<InFlight> = VecDeque::new();
    let mut sequence = 1;
    let started = Instant::now();
    loop {
        while in_flight.len() < source.options.messages_in_flight as usize
            && started.elapsed() < source.options.duration
            && sequence <= operations_max
        {
            let operations = source.next_operations();
            let Some(first) = operations.first() else { break };
            let is_booking = matches!(first.operation, Some(Asked::Book(_)));
            let count = u64::try_from(operations.len()).unwrap_or(0);
            let message = StreamBookingsRequest {
                stream_id: std::mem::take(&mut stream_id),
                first_sequence: sequence,
                operations,
                timeout_millis: TIMEOUT_MILLIS,
                author: source.author,
                ..StreamBookingsRequest::default()
            };
            sequence += count;
            send(&requests, message.clone()).await?;
            in_flight.push_back(InFlight { sent_at: Instant::now(), is_booking, message });
        }
        let Some(oldest) = in_flight.front() else { break };
        if let Some(queue) = queue.take() {
            let stream = client.stream_bookings(ReceiverStream::new(queue)).await?;
            response_stream = Some(stream.into_inner());
        }
        let Some(responses) = response_stream.as_mut() else { break };
        let response =
            responses.next().await.ok_or_else(|| Status::unavailable("the stream ended"))??;
        if let Some(millis) = response.retry_after_millis {
            // The server asked to retry the whole message later. Wait, then resend it with the same
            // sequence numbers.
            measurement.failed += u64::try_from(oldest.message.operations.len()).unwrap_or(0);
            tokio::time::sleep(Duration::from_millis(u64::from(millis))).await;
            let Some(deferred) = in_flight.pop_front() else { break };
            send(&requests, deferred.message.clone()).await?;
            in_flight.push_back(deferred);
            continue;
        }
        let Some(completed) = in_flight.pop_front() else { break };
        measurement.record_latency(completed.sent_at.elapsed());
        for outcome in &response.outcomes {
            if measurement.count_outcome(outcome.reason()) && completed.is_booking {
                measurement.counted_for_rate += 1;
                source.bookings_to_cancel.extend(outcome.commitment);
            }
        }
    }
    measurement.elapsed = started.elapsed();
    Ok((measurement, source.bookings_to_cancel.into()))
}

async fn send(
    requests: &mpsc::Sender<StreamBookingsRequest>,
    message: StreamBookingsRequest,
) -> Result<(), Status> {
    requests.send(message).await.map_err(|_| Status::unavailable("the stream ended"))
}
