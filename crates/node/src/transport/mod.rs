//! How nodes reach each other: conversations over gRPC that stay open and begin with the names of
//! the cluster, its configuration, the caller and whom it means; each call has its deadline.
//!
//! Enter at [`PeerClient`], which carries calls out, and [`PeerServer`], which takes them in. What
//! is said is the replica's own; here it is only bytes.

mod conversation;
mod lane;
mod peer_client;
mod peer_server;

pub use peer_client::PeerClient;
pub use peer_server::PeerServer;

use configuration::Cluster;
use wire::internal;

/// By what a node is known to its peers; equal parts are compared before a call is read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passport {
    /// The cluster, in hexadecimal.
    pub cluster: String,
    /// The fingerprint of its configuration, in hexadecimal.
    pub fingerprint: String,
    /// The node.
    pub node: u64,
}

impl Passport {
    /// The passport of a node of this cluster.
    #[must_use]
    pub fn new(cluster: &Cluster, node: u64) -> Self {
        let fingerprint = audit::hexadecimal(&cluster.fingerprint());
        Self { cluster: format!("{:032x}", cluster.id()), fingerprint, node }
    }

    /// The same for whoever is called.
    fn to_message(&self, to: u64) -> internal::Passport {
        let Self { cluster, fingerprint, node } = self.clone();
        internal::Passport { cluster_id: cluster, fingerprint, from: node, to }
    }
}

#[cfg(test)]
mod tests;
