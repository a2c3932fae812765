//! Sends calls to other nodes.

use super::Passport;
use super::lane::{Kind, Lane};
use crate::limits;
use async_trait::async_trait;
use auth::Tls;
use bytes::Bytes;
use replica::{Instant, Member, Network, NodeId, PeerCall, Unreachable};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

/// The channels to all peers that this node has called.
#[derive(Debug)]
pub struct PeerClient {
    passport: Passport,
    /// The TLS configuration; `None` for plaintext.
    tls: Option<Tls>,
    /// The offset from a member's client port to its peer port.
    port_offset: u16,
    /// Member addresses from this node's configuration.
    settings: BTreeMap<NodeId, String>,
    /// Nodes that were unreachable at their membership address and are called at the configured
    /// address instead. This lets a cluster re-form after all addresses have changed.
    moved: Mutex<BTreeSet<NodeId>>,
    /// Channels by node. Membership rarely changes, so few entries are stale.
    peers: Mutex<BTreeMap<NodeId, Peer>>,
}

#[derive(Debug)]
struct Peer {
    address: String,
    agreement: Lane,
    forwarding: Lane,
    bulk: Lane,
}

impl PeerClient {
    /// Creates a client with this node's identity and the configured member addresses.
    #[must_use]
    pub fn new(passport: Passport, port_offset: u16, settings: BTreeMap<NodeId, String>) -> Self {
        let (moved, peers) = (Mutex::new(BTreeSet::new()), Mutex::new(BTreeMap::new()));
        Self { passport, tls: None, port_offset, settings, moved, peers }
    }

    /// Sets the TLS configuration.
    #[must_use]
    pub fn secured(self, tls: Option<Tls>) -> Self {
        Self { tls, ..self }
    }

    /// Returns the member with the address currently used to call it.
    fn place(&self, to: &Member) -> Member {
        let moved = self.moved.lock().unwrap_or_else(PoisonError::into_inner);
        let elsewhere = self.settings.get(&to.id).filter(|_| moved.contains(&to.id));
        Member { id: to.id, address: elsewhere.unwrap_or(&to.address).clone() }
    }

    /// Records a failure to reach a member, so that the next call tries its other address, if it
    /// has one.
    fn missed(&self, to: &Member, address: &str) {
        if self.settings.get(&to.id).is_some_and(|other| *other != to.address) {
            let mut moved = self.moved.lock().unwrap_or_else(PoisonError::into_inner);
            if address == to.address {
                moved.insert(to.id)
            } else {
                moved.remove(&to.id)
            };
        }
    }

    fn lane(&self, to: &Member, call: PeerCall, bytes: usize) -> Result<Lane, Unreachable> {
        let mut peers = self.peers.lock().unwrap_or_else(PoisonError::into_inner);
        if peers.get(&to.id).is_none_or(|peer| peer.address != to.address) {
            if peers.len() >= limits::PEERS_MAX {
                peers.pop_first();
            }
            peers.insert(to.id, self.peer(to)?);
        }
        let peer = &peers[&to.id];
        Ok(match kind(call, bytes) {
            Kind::Agreement => peer.agreement.clone(),
            Kind::Forwarding => peer.forwarding.clone(),
            Kind::Bulk => peer.bulk.clone(),
        })
    }

    fn peer(&self, to: &Member) -> Result<Peer, Unreachable> {
        let address = to.address.rsplit_once(':').and_then(|(host, port)| {
            let port: u16 = port.parse().ok()?;
            Some(format!("{host}:{}", port.checked_add(self.port_offset)?))
        });
        let address = address
            .ok_or_else(|| not_sent(format!("{} is not of the form host:port", to.address)))?;
        let lane = |kind| {
            let lane = Lane::new(&address, &self.passport, to.id.0, kind, self.tls.clone());
            lane.map_err(|error| not_sent(error.to_string()))
        };
        Ok(Peer {
            address: to.address.clone(),
            agreement: lane(Kind::Agreement)?,
            forwarding: lane(Kind::Forwarding)?,
            bulk: lane(Kind::Bulk)?,
        })
    }
}

const fn kind(call: PeerCall, bytes: usize) -> Kind {
    match call {
        // A leader forwards nothing, so that channel is free for large appends that would delay its
        // heartbeats. Reordering between the two is harmless.
        PeerCall::Append if bytes > limits::PEER_HEARTBEAT_BYTES_MAX => Kind::Forwarding,
        PeerCall::Hello
        | PeerCall::Vote
        | PeerCall::Append
        | PeerCall::ReadIndex
        | PeerCall::Pulse
        | PeerCall::Elect
        | PeerCall::Membership => Kind::Agreement,
        PeerCall::Forward => Kind::Forwarding,
        PeerCall::Offer | PeerCall::Chunk | PeerCall::Install | PeerCall::Journal => Kind::Bulk,
    }
}

#[async_trait]
impl Network for PeerClient {
    async fn call(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        until: Instant,
    ) -> Result<Bytes, Unreachable> {
        // A joining node must be reachable at the address given for it.
        let place = if call == PeerCall::Hello { to.clone() } else { self.place(to) };
        let lane = self.lane(&place, call, body.len())?;
        let answer = lane.call(call, body, until).await;
        let missed = matches!(answer, Err(Unreachable::NotSent { .. })) && lane.is_cut();
        if missed && call != PeerCall::Hello {
            self.missed(to, &place.address);
        }
        answer
    }
}

const fn not_sent(reason: String) -> Unreachable {
    Unreachable::NotSent { reason }
}
