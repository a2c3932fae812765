//! A capacity stream shared by many facilities, for reports, agendas and heartbeats.
//!
//! Items have sequence numbers. After a connection failure, unacknowledged items are resent to the
//! next server with the same numbers, so each is applied once.

use super::connections::Connections;
use client::passes;
use futures::StreamExt;
use std::collections::VecDeque;
use std::time::Duration;
use tokio::sync::mpsc;
use tokio_stream::wrappers::ReceiverStream;
use tonic::{Status, Streaming};
use uuid::Uuid;
use wire::v1::capacity_item::Item;
use wire::v1::capacity_service_client::CapacityServiceClient;
use wire::v1::stream_capacity_response::Message;
use wire::v1::{
    CapacityItem, Outcome, StreamCapacityRequest, StreamCapacityResponse, StreamOpened,
};

/// Maximum number of items per message.
pub const ITEMS_PER_MESSAGE: usize = 1_024;

/// Maximum number of messages queued for sending.
const QUEUE_MESSAGES: usize = 4;

/// The pause before the next server is tried.
const PAUSE: Duration = Duration::from_millis(200);

/// How long to wait for a response before dropping the connection.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(15);

/// Maximum number of consecutive attempts without progress: about a minute of pauses.
const TRIES_MAX: u32 = 300;

/// A capacity stream for many facilities that reconnects automatically.
#[derive(Debug)]
pub struct Feed {
    connections: Connections,
    stream_id: Uuid,
    turn: usize,
    sequence: u64,
    open: Option<Open>,
}

#[derive(Debug)]
struct Open {
    up: mpsc::Sender<StreamCapacityRequest>,
    down: Streaming<StreamCapacityResponse>,
    incarnation: u64,
}

impl Feed {
    /// Creates a feed. The stream is opened on first use.
    #[must_use]
    pub fn new(connections: Connections) -> Self {
        Self { connections, stream_id: Uuid::now_v7(), turn: 0, sequence: 0, open: None }
    }

    /// Returns the cluster's incarnation, which every report must include.
    ///
    /// # Errors
    /// Returns the last error if no server is reachable after `TRIES_MAX` attempts.
    pub async fn incarnation(&mut self) -> Result<u64, Status> {
        let mut tries = 0;
        loop {
            match self.opened().await {
                Ok(open) => return Ok(open.incarnation),
                Err(status) => self.stumble(&mut tries, status).await?,
            }
        }
    }

    /// Sends items and returns their outcomes, in order.
    ///
    /// # Errors
    /// Returns the last error if no server is reachable after `TRIES_MAX` attempts.
    pub async fn send(&mut self, items: Vec<Item>) -> Result<Vec<Outcome>, Status> {
        let mut waiting: VecDeque<CapacityItem> = VecDeque::with_capacity(items.len());
        for item in items {
            self.sequence += 1;
            waiting.push_back(CapacityItem { sequence: self.sequence, item: Some(item) });
        }
        let mut outcomes = Vec::with_capacity(waiting.len());
        let mut tries = 0;
        while !waiting.is_empty() {
            let before = waiting.len();
            if let Err(status) = self.exchange(&mut waiting, &mut outcomes).await {
                self.open = None;
                tries = if waiting.len() < before { 0 } else { tries };
                self.stumble(&mut tries, status).await?;
            }
        }
        Ok(outcomes)
    }

    /// Sends the pending items over one connection, and removes each one that gets a final outcome.
    async fn exchange(
        &mut self,
        waiting: &mut VecDeque<CapacityItem>,
        outcomes: &mut Vec<Outcome>,
    ) -> Result<(), Status> {
        let open = self.opened().await?;
        let mut sent = 0;
        while !waiting.is_empty() {
            while sent < waiting.len().min(ITEMS_PER_MESSAGE * QUEUE_MESSAGES) {
                let some = waiting.iter().skip(sent).take(ITEMS_PER_MESSAGE).cloned();
                let message = StreamCapacityRequest { items: some.collect(), ..Default::default() };
                let count = message.items.len();
                open.up.send(message).await.map_err(|_| Status::cancelled("the stream ended"))?;
                sent += count;
            }
            let Some(Message::Outcomes(answered)) = next(&mut open.down).await?.message else {
                continue;
            };
            let settled = answered.outcomes.iter().take_while(|outcome| !passes(outcome.reason()));
            let count = settled.count().min(waiting.len());
            let whole = count == answered.outcomes.len();
            waiting.drain(..count);
            sent -= count.min(sent);
            outcomes.extend(answered.outcomes.into_iter().take(count));
            if !whole {
                // Later items may have been applied. The server deduplicates them by sequence
                // number.
                return Err(Status::unavailable("an item failed with a retryable error"));
            }
        }
        Ok(())
    }

    async fn opened(&mut self) -> Result<&mut Open, Status> {
        let open = match self.open.take() {
            Some(open) => open,
            None => open(&self.connections, self.turn, self.stream_id).await?,
        };
        Ok(self.open.insert(open))
    }

    /// Pauses and switches to the next server, or fails after too many attempts.
    async fn stumble(&mut self, tries: &mut u32, status: Status) -> Result<(), Status> {
        *tries += 1;
        if *tries > TRIES_MAX {
            return Err(status);
        }
        self.turn += 1;
        tokio::time::sleep(PAUSE).await;
        Ok(())
    }
}

async fn open(connections: &Connections, turn: usize, stream_id: Uuid) -> Result<Open, Status> {
    let (up, queue) = mpsc::channel(QUEUE_MESSAGES);
    let first = StreamCapacityRequest { stream_id: stream_id.to_string(), ..Default::default() };
    up.try_send(first).map_err(|_| Status::internal("a new queue has free capacity"))?;
    let mut client = CapacityServiceClient::new(connections.channel(turn));
    let opening = client.stream_capacity(ReceiverStream::new(queue));
    let late = |_| Status::deadline_exceeded("no response");
    let answer = tokio::time::timeout(ANSWER_TIMEOUT, opening).await.map_err(late)??;
    let mut down = answer.into_inner();
    match next(&mut down).await?.message {
        Some(Message::Opened(StreamOpened { incarnation, .. })) => {
            Ok(Open { up, down, incarnation })
        }
        _ => Err(Status::internal("the first response is not StreamOpened")),
    }
}

async fn next(
    down: &mut Streaming<StreamCapacityResponse>,
) -> Result<StreamCapacityResponse, Status> {
    match tokio::time::timeout(ANSWER_TIMEOUT, down.next()).await {
        Ok(Some(answer)) => answer,
        Ok(None) => Err(Status::unavailable("the stream ended")),
        Err(_) => Err(Status::deadline_exceeded("no response")),
    }
}
