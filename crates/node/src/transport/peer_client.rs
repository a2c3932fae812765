//! Sends calls to other nodes.

use super::peer_channel::{ChannelKind, PeerChannel};
use super::{PeerIdentity, SETTINGS_CALL};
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
    identity: PeerIdentity,
    /// The TLS configuration; `None` for plaintext.
    tls: Option<Tls>,
    /// The offset from a member's client port to its peer port.
    port_offset: u16,
    /// Member addresses from this node's configuration.
    configured_addresses: BTreeMap<NodeId, String>,
    /// The nodes that were unreachable at the address stored in the cluster's membership, and are
    /// now called at the address in this node's configuration instead. This lets a cluster re-form
    /// after all addresses have changed.
    relocated_nodes: Mutex<BTreeSet<NodeId>>,
    /// The channels to each node. Entries of former members stay until the map is full. They are
    /// few, because membership rarely changes.
    peers: Mutex<BTreeMap<NodeId, PeerChannels>>,
}

#[derive(Debug)]
struct PeerChannels {
    address: String,
    consensus: PeerChannel,
    forwarding: PeerChannel,
    bulk: PeerChannel,
}

impl PeerClient {
    /// Creates a client with this node's identity and the configured member addresses.
    #[must_use]
    pub fn new(
        identity: PeerIdentity,
        port_offset: u16,
        configured_addresses: BTreeMap<NodeId, String>,
    ) -> Self {
        let relocated_nodes = Mutex::new(BTreeSet::new());
        let peers = Mutex::new(BTreeMap::new());
        Self { identity, tls: None, port_offset, configured_addresses, relocated_nodes, peers }
    }

    /// Sets the TLS configuration.
    #[must_use]
    pub fn with_tls(self, tls: Option<Tls>) -> Self {
        Self { tls, ..self }
    }

    /// Returns a copy of this client that connects to each member at its client port plus
    /// `port_offset`. The copy opens its own connections.
    #[must_use]
    pub fn with_port_offset(&self, port_offset: u16) -> Self {
        let relocated = self.relocated_nodes.lock().unwrap_or_else(PoisonError::into_inner).clone();
        let client =
            Self::new(self.identity.clone(), port_offset, self.configured_addresses.clone());
        Self { relocated_nodes: Mutex::new(relocated), ..client.with_tls(self.tls.clone()) }
    }

    /// Calls a member's [`SettingsHandler`](super::SettingsHandler).
    ///
    /// # Errors
    /// If there is no response by the deadline.
    pub async fn call_settings(
        &self,
        to: &Member,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Bytes, Unreachable> {
        let channel = self.channel(&self.current_address(to), ChannelKind::Bulk)?;
        channel.call(SETTINGS_CALL, body, deadline).await
    }

    /// Returns the member with the address currently used to call it.
    fn current_address(&self, to: &Member) -> Member {
        let moved = self.relocated_nodes.lock().unwrap_or_else(PoisonError::into_inner);
        let fallback =
            if moved.contains(&to.id) { self.configured_addresses.get(&to.id) } else { None };
        Member { id: to.id, address: fallback.unwrap_or(&to.address).clone() }
    }

    /// Records that a member was unreachable at `address`. If its address in the membership differs
    /// from the one in this node's configuration, the next call tries the other of the two.
    fn switch_address(&self, to: &Member, address: &str) {
        if self.configured_addresses.get(&to.id).is_some_and(|other| *other != to.address) {
            let mut moved = self.relocated_nodes.lock().unwrap_or_else(PoisonError::into_inner);
            if address == to.address {
                moved.insert(to.id)
            } else {
                moved.remove(&to.id)
            };
        }
    }

    fn channel(&self, to: &Member, kind: ChannelKind) -> Result<PeerChannel, Unreachable> {
        let mut peers = self.peers.lock().unwrap_or_else(PoisonError::into_inner);
        if peers.get(&to.id).is_none_or(|peer| peer.address != to.address) {
            if peers.len() >= limits::PEERS_MAX {
                peers.pop_first();
            }
            peers.insert(to.id, self.new_peer_channels(to)?);
        }
        let peer = &peers[&to.id];
        Ok(match kind {
            ChannelKind::Consensus => peer.consensus.clone(),
            ChannelKind::Forwarding => peer.forwarding.clone(),
            ChannelKind::Bulk => peer.bulk.clone(),
        })
    }

    fn new_peer_channels(&self, to: &Member) -> Result<PeerChannels, Unreachable> {
        let address = to
            .address
            .rsplit_once(':')
            .and_then(|(host, port)| {
                let port: u16 = port.parse().ok()?;
                Some(format!("{host}:{}", port.checked_add(self.port_offset)?))
            })
            .ok_or_else(|| {
                not_sent_error(format!("{} is not of the form host:port", to.address))
            })?;
        let channel = |kind| {
            let channel =
                PeerChannel::new(&address, &self.identity, to.id.0, kind, self.tls.clone());
            channel.map_err(|error| not_sent_error(error.to_string()))
        };
        Ok(PeerChannels {
            address: to.address.clone(),
            consensus: channel(ChannelKind::Consensus)?,
            forwarding: channel(ChannelKind::Forwarding)?,
            bulk: channel(ChannelKind::Bulk)?,
        })
    }
}

const fn channel_kind_for(call: PeerCall, bytes: usize) -> ChannelKind {
    match call {
        // A leader forwards no commands, so its forwarding channel is free for large appends, which
        // would otherwise delay its heartbeats. It is harmless if appends on the two channels
        // overtake each other.
        PeerCall::Append if bytes > limits::BYTES_AHEAD_OF_HEARTBEAT_MAX => ChannelKind::Forwarding,
        PeerCall::Handshake
        | PeerCall::Vote
        | PeerCall::Append
        | PeerCall::ReadIndex
        | PeerCall::Gossip
        | PeerCall::Elect
        | PeerCall::Membership => ChannelKind::Consensus,
        PeerCall::Forward => ChannelKind::Forwarding,
        PeerCall::Offer
        | PeerCall::Chunk
        | PeerCall::Install
        | PeerCall::Journal
        | PeerCall::Details => ChannelKind::Bulk,
    }
}

#[async_trait]
impl Network for PeerClient {
    async fn call(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Bytes, Unreachable> {
        // A handshake never falls back to the configured address, because a joining node must be
        // reachable at the address given for it.
        let target =
            if call == PeerCall::Handshake { to.clone() } else { self.current_address(to) };
        let channel = self.channel(&target, channel_kind_for(call, body.len()))?;
        let response = channel.call(call.number(), body, deadline).await;
        let not_reached =
            matches!(response, Err(Unreachable::NotSent { .. })) && channel.is_disconnected();
        if not_reached && call != PeerCall::Handshake {
            self.switch_address(to, &target.address);
        }
        response
    }
}

const fn not_sent_error(reason: String) -> Unreachable {
    Unreachable::NotSent { reason }
}
