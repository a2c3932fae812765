//! A channel to a peer for one kind of call: one connection and its open stream.

use super::PeerIdentity;
use super::peer_stream::PeerStream;
use crate::limits;
use api::internal;
use api::internal::peer_service_client::PeerServiceClient;
use auth::{Tls, connector};
use bytes::Bytes;
use configuration::limits::CONNECT_TIMEOUT;
use replica::{Instant, Unreachable};
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::Semaphore;
use tonic::transport::{Channel, Endpoint, Error};

/// The connection that a call uses. Large bodies use separate connections, because they could delay
/// a heartbeat enough to trigger an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ChannelKind {
    /// Votes, heartbeats, log entries, read-index requests, and status gossip (which carries clock
    /// samples).
    Consensus,
    /// Commands forwarded to the leader.
    Forwarding,
    /// Checkpoints, the journal, and changes of the settings.
    Bulk,
}

/// One connection and its stream.
#[derive(Clone, Debug)]
pub(super) struct PeerChannel(Arc<ChannelState>);

#[derive(Debug)]
struct ChannelState {
    /// The gRPC client. It connects on first use, and reconnects after a disconnect.
    client: PeerServiceClient<Channel>,
    identity: internal::Passport,
    /// Limits the calls in flight: each call holds one permit.
    permits: Arc<Semaphore>,
    /// The most recent stream; `None` before the first call.
    stream: Mutex<Option<PeerStream>>,
}

impl PeerChannel {
    /// Creates a channel to node `to` at `host:port`, with or without TLS.
    ///
    /// # Errors
    /// If the address is invalid.
    pub fn new(
        address: &str,
        identity: &PeerIdentity,
        to: u64,
        kind: ChannelKind,
        tls: Option<Tls>,
    ) -> Result<Self, Error> {
        let in_flight = match kind {
            ChannelKind::Consensus => limits::PEER_CONSENSUS_CALLS_MAX,
            ChannelKind::Forwarding => limits::PEER_FORWARDING_CALLS_MAX,
            ChannelKind::Bulk => limits::PEER_BULK_CALLS_MAX,
        };
        let endpoint = Endpoint::from_shared(format!("http://{address}"))?
            .tcp_nodelay(true)
            .http2_keep_alive_interval(configuration::limits::KEEP_ALIVE_INTERVAL)
            .keep_alive_timeout(configuration::limits::KEEP_ALIVE_TIMEOUT)
            .keep_alive_while_idle(true)
            .initial_stream_window_size(limits::PEER_WINDOW_BYTES)
            .initial_connection_window_size(limits::PEER_WINDOW_BYTES);
        let channel = match tls {
            None => endpoint.connect_timeout(CONNECT_TIMEOUT).connect_lazy(),
            Some(tls) => tls_channel(&endpoint, address, to, tls),
        };
        let client = PeerServiceClient::new(channel)
            .max_decoding_message_size(limits::PEER_MESSAGE_BYTES_MAX)
            .max_encoding_message_size(limits::PEER_MESSAGE_BYTES_MAX);
        let permits = Arc::new(Semaphore::new(in_flight));
        let identity = identity.to_message(to);
        Ok(Self(Arc::new(ChannelState { client, identity, permits, stream: Mutex::default() })))
    }

    /// Calls the peer.
    ///
    /// # Errors
    /// If there is no response by the deadline.
    pub async fn call(
        &self,
        kind: u32,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Bytes, Unreachable> {
        let permit = Arc::clone(&self.0.permits).acquire_owned();
        let Ok(Ok(permit)) = tokio::time::timeout_at(deadline, permit).await else {
            return Err(Unreachable::NotSent { reason: String::from("too many calls in flight") });
        };
        let response = self.stream().send(kind, body, deadline, permit);
        match tokio::time::timeout_at(deadline, response).await {
            Ok(Ok(response)) => response,
            Ok(Err(_)) | Err(_) => {
                Err(Unreachable::OutcomeUnknown { reason: String::from("deadline exceeded") })
            }
        }
    }

    /// Returns whether no stream is open. A peer that rejects a call still counts as connected.
    pub fn is_disconnected(&self) -> bool {
        let last = self.0.stream.lock().unwrap_or_else(PoisonError::into_inner);
        last.as_ref().is_none_or(PeerStream::is_closed)
    }

    /// Returns the open stream, or opens a new one.
    fn stream(&self) -> PeerStream {
        let mut last = self.0.stream.lock().unwrap_or_else(PoisonError::into_inner);
        let open = last.take().filter(|stream| !stream.is_closed());
        let open = open
            .unwrap_or_else(|| PeerStream::open(self.0.client.clone(), self.0.identity.clone()));
        last.insert(open).clone()
    }
}

/// Returns a TLS channel that accepts only node `to` as its server.
fn tls_channel(endpoint: &Endpoint, address: &str, to: u64, tls: Tls) -> Channel {
    let address = address.to_owned();
    endpoint.connect_with_connector_lazy(connector(CONNECT_TIMEOUT, move || {
        let tls = tls.clone();
        let address = address.clone();
        async move { tls.connect(&address, to).await }
    }))
}
