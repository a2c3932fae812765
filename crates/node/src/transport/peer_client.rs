//! Calls to other nodes.

use super::Passport;
use super::lane::{Kind, Lane};
use crate::limits;
use async_trait::async_trait;
use auth::Tls;
use bytes::Bytes;
use replica::{Instant, Member, Network, NodeId, PeerCall, Unreachable};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Mutex, PoisonError};

/// The ways to all peers this node has called.
#[derive(Debug)]
pub struct PeerClient {
    passport: Passport,
    /// How connections are secured; none where they are plain.
    tls: Option<Tls>,
    /// What is added to a member's port, where callers reach it, for its peers.
    port_offset: u16,
    /// Where nodes are by this node's own settings.
    settings: BTreeMap<NodeId, String>,
    /// Nodes that were not reached where the members know them, and are called where the settings
    /// say: machines that all came back under other addresses find each other so.
    moved: Mutex<BTreeSet<NodeId>>,
    /// By node; members come and go rarely, so that the oldest are never many.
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
    /// The ways from the node of this passport, whose settings name these addresses of members.
    #[must_use]
    pub fn new(passport: Passport, port_offset: u16, settings: BTreeMap<NodeId, String>) -> Self {
        let (moved, peers) = (Mutex::new(BTreeSet::new()), Mutex::new(BTreeMap::new()));
        Self { passport, tls: None, port_offset, settings, moved, peers }
    }

    /// The same ways, secured as the node's files say.
    #[must_use]
    pub fn secured(self, tls: Option<Tls>) -> Self {
        Self { tls, ..self }
    }

    /// Where a member is called now.
    fn place(&self, to: &Member) -> Member {
        let moved = self.moved.lock().unwrap_or_else(PoisonError::into_inner);
        let elsewhere = self.settings.get(&to.id).filter(|_| moved.contains(&to.id));
        Member { id: to.id, address: elsewhere.unwrap_or(&to.address).clone() }
    }

    /// A member was not reached at an address: the next call goes to the other one, if there is
    /// one.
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
        let address = address.ok_or_else(|| not_sent(format!("{} is no host:port", to.address)))?;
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
        // A leader forwards nothing, so that this way is free for what would be in front of its
        // heartbeats. It does no harm when one overtakes the other.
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
        // Who is to be let in must be where it is said to be.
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
