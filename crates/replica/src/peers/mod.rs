//! Calls to other nodes: adds the peer header, enforces a deadline, and decodes the response.

pub(crate) mod clocks;
pub(crate) mod digests;
pub(crate) mod header;
pub(crate) mod health_reports;
mod reachability;

use crate::member::{ClusterIdentity, Member, NodeId};
use crate::runtime::Instant;
use crate::runtime::background::supervisor::Supervisor;
use crate::runtime::dependencies::{Network, PeerCall, Unreachable};
use bytes::Bytes;
use prost::Message;
use std::sync::Arc;
use std::time::Duration;

/// The client for calls to other nodes.
#[derive(Clone)]
pub(crate) struct Peers {
    network: Arc<dyn Network>,
    cluster_identity: ClusterIdentity,
    node: NodeId,
    /// The store ID that the called node must have. 0 accepts any.
    target_store_id: u128,
    /// Runs the calls that continue in the background.
    pub tasks: Supervisor,
    /// Which peers respond to gossip.
    pub reachability: Arc<reachability::Reachability>,
}

impl Peers {
    pub fn new(
        network: Arc<dyn Network>,
        cluster_identity: ClusterIdentity,
        node: NodeId,
        tasks: Supervisor,
    ) -> Self {
        let reachability = Arc::default();
        Self { network, cluster_identity, node, target_store_id: 0, tasks, reachability }
    }

    /// Returns a client whose calls are accepted only by a node with this store ID.
    pub fn with_target_store(&self, target_store_id: u128) -> Self {
        Self { target_store_id, ..self.clone() }
    }

    /// Calls a node and decodes its response.
    ///
    /// # Errors
    /// Fails if there is no response in time, or it cannot be decoded.
    pub async fn call<A: Message + Default>(
        &self,
        to: &Member,
        call: PeerCall,
        message: &impl Message,
        timeout: Duration,
    ) -> Result<A, Unreachable> {
        let body = header::encode_with_header(
            &self.cluster_identity,
            self.node,
            self.target_store_id,
            message,
        );
        let deadline = Instant::now() + timeout;
        let response = self.send(to, call, body, deadline).await;
        if call == PeerCall::Gossip {
            self.reachability.record(to, response.as_ref().err());
        }
        A::decode(response?)
            .map_err(|error| Unreachable::OutcomeUnknown { reason: error.to_string() })
    }

    /// Sends a call and enforces the deadline, without relying on the network to do so.
    async fn send(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Bytes, Unreachable> {
        let response = self.network.call(to, call, body, deadline);
        match tokio::time::timeout_at(deadline, response).await {
            Ok(response) => response,
            Err(_) => {
                Err(Unreachable::OutcomeUnknown { reason: String::from("the deadline passed") })
            }
        }
    }
}
