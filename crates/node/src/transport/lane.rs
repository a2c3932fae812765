//! A channel to a peer for one kind of call: one connection and its open stream.

use super::Passport;
use super::conversation::Conversation;
use crate::limits;
use auth::{Tls, connector};
use bytes::Bytes;
use configuration::limits::CONNECT_TIMEOUT;
use replica::{Instant, PeerCall, Unreachable};
use std::sync::{Arc, Mutex, PoisonError};
use tokio::sync::Semaphore;
use tonic::transport::{Channel, Endpoint, Error};
use wire::internal;
use wire::internal::peer_service_client::PeerServiceClient;

/// The connection that a call uses. Large bodies have their own, because they could delay a
/// heartbeat enough to trigger an election.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    /// Votes, heartbeats, entries, read indices, clocks.
    Agreement,
    /// Commands forwarded to the leader.
    Forwarding,
    /// Checkpoints and the journal.
    Bulk,
}

/// One connection and its stream.
#[derive(Clone, Debug)]
pub(super) struct Lane(Arc<Way>);

#[derive(Debug)]
struct Way {
    /// Connects lazily, and reconnects after a disconnect.
    client: PeerServiceClient<Channel>,
    passport: internal::Passport,
    /// One permit per call in flight.
    permits: Arc<Semaphore>,
    /// The most recent stream; `None` before the first call.
    conversation: Mutex<Option<Conversation>>,
}

impl Lane {
    /// Creates a channel to node `to` at `host:port`, with or without TLS.
    ///
    /// # Errors
    /// If the address is invalid.
    pub fn new(
        address: &str,
        passport: &Passport,
        to: u64,
        kind: Kind,
        tls: Option<Tls>,
    ) -> Result<Self, Error> {
        let in_flight = match kind {
            Kind::Agreement => limits::PEER_AGREEMENT_CALLS_MAX,
            Kind::Forwarding => limits::PEER_FORWARDING_CALLS_MAX,
            Kind::Bulk => limits::PEER_BULK_CALLS_MAX,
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
            Some(tls) => secured(&endpoint, address, to, tls),
        };
        let client = PeerServiceClient::new(channel)
            .max_decoding_message_size(limits::PEER_MESSAGE_BYTES_MAX)
            .max_encoding_message_size(limits::PEER_MESSAGE_BYTES_MAX);
        let permits = Arc::new(Semaphore::new(in_flight));
        let passport = passport.to_message(to);
        Ok(Self(Arc::new(Way { client, passport, permits, conversation: Mutex::default() })))
    }

    /// Calls the peer.
    ///
    /// # Errors
    /// If there is no response by the deadline.
    pub async fn call(
        &self,
        call: PeerCall,
        body: Bytes,
        until: Instant,
    ) -> Result<Bytes, Unreachable> {
        let permit = Arc::clone(&self.0.permits).acquire_owned();
        let Ok(Ok(permit)) = tokio::time::timeout_at(until, permit).await else {
            let reason = String::from("too many calls in flight");
            return Err(Unreachable::NotSent { reason });
        };
        let answer = self.conversation().ask(call, body, until, permit);
        match tokio::time::timeout_at(until, answer).await {
            Ok(Ok(answer)) => answer,
            Ok(Err(_)) | Err(_) => {
                Err(Unreachable::Unknown { reason: String::from("deadline exceeded") })
            }
        }
    }

    /// Returns whether no stream is open. A peer that rejects a call still counts as connected.
    pub fn is_cut(&self) -> bool {
        let last = self.0.conversation.lock().unwrap_or_else(PoisonError::into_inner);
        last.as_ref().is_none_or(Conversation::is_over)
    }

    /// Returns the open stream, or opens a new one.
    fn conversation(&self) -> Conversation {
        let mut last = self.0.conversation.lock().unwrap_or_else(PoisonError::into_inner);
        let open = last.take().filter(|conversation| !conversation.is_over());
        let open = open
            .unwrap_or_else(|| Conversation::begin(self.0.client.clone(), self.0.passport.clone()));
        last.insert(open).clone()
    }
}

/// Returns a TLS channel that accepts only node `to` as its server.
fn secured(endpoint: &Endpoint, address: &str, to: u64, tls: Tls) -> Channel {
    let address = address.to_owned();
    endpoint.connect_with_connector_lazy(connector(CONNECT_TIMEOUT, move || {
        let (tls, address) = (tls.clone(), address.clone());
        async move { tls.reach(&address, to).await }
    }))
}
