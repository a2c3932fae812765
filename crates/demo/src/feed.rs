//! A capacity stream shared by many facilities, for reports, agendas and heartbeats.
//!
//! Items have sequence numbers. After a connection failure, unacknowledged items are resent to the
//! next server with the same numbers, so each is applied once.

use super::connections::Connections;
use api::v1::capacity_item::Item;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::stream_capacity_response::Message;
use api::v1::{CapacityItem, Outcome, StreamCapacityRequest, StreamCapacityResponse, StreamOpened};
use client::is_retryable;
use futures::StreamExt;
use std::collections::VecDeque;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Status, Streaming};
use uuid::Uuid;

/// Maximum number of items per message.
pub const ITEMS_PER_MESSAGE: usize = 1_024;

/// Maximum number of messages queued for sending.
const QUEUED_MESSAGES_MAX: usize = 4;

/// The pause before the next server is tried.
const RETRY_PAUSE: Duration = Duration::from_millis(200);

/// How long to wait for a response before dropping the connection.
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);

/// Maximum number of consecutive attempts without progress: about a minute of pauses.
const ATTEMPTS_MAX: u32 = 300;

/// A capacity stream for many facilities that reconnects automatically.
#[derive(Debug)]
pub struct CapacityReporter {
    connections: Connections,
    stream_id: Uuid,
    server_index: usize,
    sequence: u64,
    open_stream: Option<OpenStream>,
}

#[derive(Debug)]
struct OpenStream {
    requests: mpsc::Sender<StreamCapacityRequest>,
    responses: Streaming<StreamCapacityResponse>,
    incarnation: u64,
}

impl CapacityReporter {
    /// Creates a reporter. Its stream is opened on first use.
    #[must_use]
    pub fn new(connections: Connections) -> Self {
        Self {
            connections,
            stream_id: Uuid::now_v7(),
            server_index: 0,
            sequence: 0,
            open_stream: None,
        }
    }

    /// Returns the cluster's incarnation, which every report must include.
    ///
    /// # Errors
    /// Returns the last error if no server is reachable after `ATTEMPTS_MAX` attempts.
    pub async fn incarnation(&mut self) -> Result<u64, Status> {
        let mut tries = 0;
        loop {
            match self.ensure_open().await {
                Ok(open) => return Ok(open.incarnation),
                Err(status) => self.fail_over(&mut tries, status).await?,
            }
        }
    }

    /// Sends items and returns their outcomes, in order.
    ///
    /// # Errors
    /// Returns the last error if no server is reachable after `ATTEMPTS_MAX` attempts.
    pub async fn send(&mut self, items: Vec<Item>) -> Result<Vec<Outcome>, Status> {
        let mut pending: VecDeque<CapacityItem> = VecDeque::with_capacity(items.len());
        for item in items {
            self.sequence += 1;
            pending.push_back(CapacityItem { sequence: self.sequence, item: Some(item) });
        }
        let mut outcomes = Vec::with_capacity(pending.len());
        let mut tries = 0;
        while !pending.is_empty() {
            let before = pending.len();
            if let Err(status) = self.send_pending(&mut pending, &mut outcomes).await {
                self.open_stream = None;
                tries = if pending.len() < before { 0 } else { tries };
                self.fail_over(&mut tries, status).await?;
            }
        }
        Ok(outcomes)
    }

    /// Sends the pending items over one connection, and removes each one that gets a final outcome.
    async fn send_pending(
        &mut self,
        pending: &mut VecDeque<CapacityItem>,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Status> {
        let open = self.ensure_open().await?;
        let mut sent = 0;
        while !pending.is_empty() {
            while sent < pending.len().min(ITEMS_PER_MESSAGE * QUEUED_MESSAGES_MAX) {
                let batch = pending.iter().skip(sent).take(ITEMS_PER_MESSAGE).cloned();
                let message =
                    StreamCapacityRequest { items: batch.collect(), ..Default::default() };
                let count = message.items.len();
                open.requests
                    .send(message)
                    .await
                    .map_err(|_| Status::cancelled("the stream ended"))?;
                sent += count;
            }
            let Some(Message::Outcomes(response)) =
                next_response(&mut open.responses).await?.message
            else {
                continue;
            };
            let finished =
                response.outcomes.iter().take_while(|outcome| !is_retryable(outcome.reason()));
            let count = finished.count().min(pending.len());
            let all_final = count == response.outcomes.len();
            pending.drain(..count);
            sent -= count.min(sent);
            outcomes.extend(response.outcomes.into_iter().take(count));
            if !all_final {
                // Fail, so that all pending items are resent. Later items may already have been
                // applied, but the server deduplicates them by sequence number.
                return Err(Status::unavailable("an item failed with a retryable error"));
            }
        }
        Ok(())
    }

    async fn ensure_open(&mut self) -> Result<&mut OpenStream, Status> {
        let open = match self.open_stream.take() {
            Some(open) => open,
            None => open(&self.connections, self.server_index, self.stream_id).await?,
        };
        Ok(self.open_stream.insert(open))
    }

    /// Pauses and switches to the next server, or fails after too many attempts.
    async fn fail_over(&mut self, tries: &mut u32, status: Status) -> Result<(), Status> {
        *tries += 1;
        if *tries > ATTEMPTS_MAX {
            return Err(status);
        }
        self.server_index += 1;
        tokio::time::sleep(RETRY_PAUSE).await;
        Ok(())
    }
}

async fn open(
    connections: &Connections,
    server_index: usize,
    stream_id: Uuid,
) -> Result<OpenStream, Status> {
    let (requests, queue) = mpsc::channel(QUEUED_MESSAGES_MAX);
    let first = StreamCapacityRequest { stream_id: stream_id.to_string(), ..Default::default() };
    requests.try_send(first).map_err(|_| Status::internal("a new queue has free capacity"))?;
    let mut client = CapacityServiceClient::new(connections.channel(server_index));
    let opening = client.stream_capacity(ReceiverStream::new(queue));
    let timed_out = |_| Status::deadline_exceeded("no response");
    let response = tokio::time::timeout(RESPONSE_TIMEOUT, opening).await.map_err(timed_out)??;
    let mut responses = response.into_inner();
    match next_response(&mut responses).await?.message {
        Some(Message::Opened(StreamOpened { incarnation, .. })) => {
            Ok(OpenStream { requests, responses, incarnation })
        }
        _ => Err(Status::internal("the first response is not StreamOpened")),
    }
}

async fn next_response(
    responses: &mut Streaming<StreamCapacityResponse>,
) -> Result<StreamCapacityResponse, Status> {
    match tokio::time::timeout(RESPONSE_TIMEOUT, responses.next()).await {
        Ok(Some(response)) => response,
        Ok(None) => Err(Status::unavailable("the stream ended")),
        Err(_) => Err(Status::deadline_exceeded("no response")),
    }
}
