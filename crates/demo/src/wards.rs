//! Simulated hospitals with an open capacity stream. Their wards receive commitments, admit
//! patients, clean beds and send reports.

use super::bootstrap::{Ward, report_message};
use super::connections::Connections;
use super::counters::Counters;
use api::v1::acknowledgement::Service as Acknowledged;
use api::v1::capacity_item::Item;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::commitment_change::Kind;
use api::v1::event::Happening;
use api::v1::stream_capacity_response::Message;
use api::v1::{
    Acknowledgement, CapacityItem, Commitment, CommitmentChange, CommitmentStatus, ErrorReason,
    Event, Heartbeat, StreamCapacityRequest, StreamCapacityResponse,
};
use client::is_retryable;
use futures::StreamExt;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use synthetic::{CommitmentState, ReceivedCommitment, SeededRng, WardEvent, WardRates};
use tokio::sync::mpsc;
use tokio::time::Instant;
use tokio_stream::wrappers::ReceiverStream;
use tokio_util::sync::CancellationToken;
use tonic::Status;
use uuid::Uuid;

/// Maximum number of hospitals that get their own stream. The other hospitals send no reports after
/// their first. Each stream costs a task and a buffer at both ends, and the demo shares one machine
/// with its servers.
pub const STREAMS_MAX: usize = 256;

/// Interval between simulation steps of a hospital's wards.
const ROUND_INTERVAL: Duration = Duration::from_millis(2_000);

/// Number of rounds without changes after which a hospital sends a heartbeat, so that it stays
/// online.
const HEARTBEAT_ROUNDS: u32 = 5;

/// The pause before the next server is tried.
const RETRY_PAUSE: Duration = Duration::from_millis(300);

/// A simulated hospital and its wards.
#[derive(Debug)]
pub struct Hospital {
    facility: String,
    wards: Vec<Ward>,
    rng: SeededRng,
    stream_id: Uuid,
    sequence: u64,
    revision: Option<u64>,
    live_commitments: BTreeMap<String, BTreeMap<u64, ReceivedCommitment>>,
    rates: WardRates,
}

impl Hospital {
    /// Groups wards into hospitals, and returns the first [`STREAMS_MAX`] of them.
    #[must_use]
    pub fn from_wards(wards: &[Ward], seed: u64, rates: WardRates) -> Vec<Self> {
        let mut hospitals: BTreeMap<&str, Vec<Ward>> = BTreeMap::new();
        for ward in wards {
            hospitals.entry(&ward.facility).or_default().push(ward.clone());
        }
        let build = |(nth, (facility, wards)): (u64, (&str, Vec<Ward>))| Self {
            facility: facility.to_owned(),
            wards,
            rng: SeededRng::new(seed, (1 << 40) + nth),
            stream_id: Uuid::now_v7(),
            sequence: 0,
            revision: None,
            live_commitments: BTreeMap::new(),
            rates,
        };
        (0..).zip(hospitals).map(build).take(STREAMS_MAX).collect()
    }

    /// Keeps a stream open, switching servers after a failure, until `stop` is cancelled.
    pub async fn run(
        mut self,
        connections: Connections,
        server_index: usize,
        counters: Arc<Counters>,
        stop: CancellationToken,
    ) {
        for server_index in server_index.. {
            tokio::select! {
                () = stop.cancelled() => return,
                // Whatever ended the stream, resume it at the next server.
                _ = self.run_stream(&connections, server_index, &counters) => {}
            }
            tokio::select! {
                () = stop.cancelled() => return,
                () = tokio::time::sleep(RETRY_PAUSE) => {}
            }
        }
    }

    async fn run_stream(
        &mut self,
        connections: &Connections,
        server_index: usize,
        counters: &Counters,
    ) -> Result<(), Status> {
        let (requests, queue) = mpsc::channel(8);
        let first = StreamCapacityRequest {
            facility: self.facility.clone(),
            stream_id: self.stream_id.to_string(),
            resume_after_revision: self.revision,
            ..Default::default()
        };
        requests.try_send(first).map_err(|_| Status::internal("a new queue has free capacity"))?;
        let mut client = CapacityServiceClient::new(connections.channel(server_index));
        let mut responses = client.stream_capacity(ReceiverStream::new(queue)).await?.into_inner();
        let mut incarnation = None;
        let mut idle_rounds = 0;
        // Start after a random delay, so that the hospitals do not all run their rounds at once.
        let offset = Duration::from_millis(u64::from(self.rng.below(2_000)));
        let mut rounds = tokio::time::interval_at(Instant::now() + offset, ROUND_INTERVAL);
        loop {
            tokio::select! {
                response = responses.next() => {
                    let response = response.ok_or_else(|| Status::unavailable("the stream ended"))?;
                    incarnation = self.handle_response(response?, counters)?.or(incarnation);
                }
                _ = rounds.tick() => {
                    let Some(incarnation) = incarnation else { continue };
                    let items = self.advance_round(incarnation, &mut idle_rounds);
                    if !items.is_empty() {
                        let message = StreamCapacityRequest { items, ..Default::default() };
                        let closed = |_| Status::unavailable("the stream ended");
                        requests.send(message).await.map_err(closed)?;
                    }
                }
            }
        }
    }

    /// Handles one response of the stream. Returns the incarnation if the stream has just been
    /// opened.
    fn handle_response(
        &mut self,
        response: StreamCapacityResponse,
        counters: &Counters,
    ) -> Result<Option<u64>, Status> {
        match response.message {
            Some(Message::Opened(opened)) => {
                // The previous stream may have ended in the middle of its list.
                self.live_commitments.clear();
                for capacity in opened.capacities {
                    if let Some(ward) = self.wards.iter_mut().find(|w| w.service == capacity.name) {
                        ward.simulated.resume(capacity.sequence, capacity.accounted_through);
                    }
                }
                return Ok(Some(opened.incarnation));
            }
            Some(Message::Outcomes(batch)) => {
                let reasons = batch.outcomes.iter().map(api::v1::Outcome::reason);
                let applied = reasons.clone().filter(|reason| *reason == ErrorReason::Unspecified);
                counters.record_reported_items(applied.count());
                if reasons.into_iter().any(is_retryable) {
                    return Err(Status::unavailable("an item failed with a retryable error"));
                }
            }
            Some(Message::Live(live)) => {
                for commitment in live.commitments {
                    self.add_live_commitment(commitment);
                }
                if live.complete {
                    self.resync_wards();
                    self.revision = Some(live.revision);
                }
            }
            Some(Message::Events(events)) => {
                events.events.into_iter().for_each(|event| self.handle_event(event));
                self.revision = Some(events.revision);
            }
            Some(Message::Bookmark(bookmark)) => self.revision = Some(bookmark.revision),
            None => {}
        }
        Ok(None)
    }

    fn add_live_commitment(&mut self, commitment: Commitment) {
        let state = match commitment.status() {
            CommitmentStatus::Held => CommitmentState::Held,
            CommitmentStatus::Arrived => CommitmentState::Arrived,
            _ => CommitmentState::Booked,
        };
        let ward = self.live_commitments.entry(commitment.service).or_default();
        ward.insert(commitment.number, ReceivedCommitment { id: commitment.id, state });
    }

    fn resync_wards(&mut self) {
        let live = std::mem::take(&mut self.live_commitments);
        let none = BTreeMap::new();
        for ward in &mut self.wards {
            ward.simulated.resync(live.get(&ward.service).unwrap_or(&none));
        }
    }

    fn handle_event(&mut self, event: Event) {
        let Some(Happening::Commitment(change)) = event.happening else { return };
        let kind = change.kind();
        let status = change.status();
        let CommitmentChange { service, number, id, .. } = change;
        let Some(ward) = self.wards.iter_mut().find(|ward| ward.service == service) else { return };
        let state = match (kind, status) {
            (Kind::Ended, _) => return ward.simulated.on_commitment_ended(number),
            (Kind::Granted, CommitmentStatus::Held) => CommitmentState::Held,
            (Kind::Granted | Kind::Booked, _) => CommitmentState::Booked,
            (Kind::Arrived, _) => CommitmentState::Arrived,
            _ => return,
        };
        ward.simulated.on_commitment(number, ReceivedCommitment { id, state });
    }

    /// Advances every ward by one round and returns the items to send.
    fn advance_round(&mut self, incarnation: u64, idle_rounds: &mut u32) -> Vec<CapacityItem> {
        let mut items = Vec::new();
        for Ward { service, simulated, .. } in &mut self.wards {
            for action in simulated.simulate_round(self.rates, &mut self.rng) {
                items.push(match action {
                    WardEvent::Arrived(id) => Item::Arrived(id),
                    WardEvent::Discharged(id) => Item::Discharged(id),
                    WardEvent::Returned(number) => Item::Acknowledgement(Acknowledgement {
                        service: Some(Acknowledged::ServiceName(service.clone())),
                        incarnation,
                        number,
                    }),
                    WardEvent::Counted => {
                        Item::Report(report_message(service, incarnation, &simulated.take_census()))
                    }
                });
            }
        }
        *idle_rounds = if items.is_empty() { *idle_rounds + 1 } else { 0 };
        if *idle_rounds >= HEARTBEAT_ROUNDS {
            *idle_rounds = 0;
            items.push(Item::Heartbeat(Heartbeat { facility: String::new(), incarnation }));
        }
        let number = |item| {
            self.sequence += 1;
            CapacityItem { sequence: self.sequence, item: Some(item) }
        };
        items.into_iter().map(number).collect()
    }
}
