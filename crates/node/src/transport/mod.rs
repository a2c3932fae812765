//! Peer transport: long-lived gRPC streams that start with the cluster id, configuration
//! fingerprint, sender and recipient. Each call has a deadline.
//!
//! [`PeerClient`] sends calls and [`PeerServer`] receives them. Payloads belong to the replica or
//! to a [`SettingsHandler`], and are opaque bytes here.

mod peer_channel;
mod peer_client;
mod peer_server;
mod peer_stream;

pub use peer_client::PeerClient;
pub use peer_server::{PeerServer, SettingsHandler};

use api::internal;
use configuration::Cluster;

/// The call kind number that routes a peer call to the [`SettingsHandler`]. It is well above the
/// numbers used by [`replica::PeerCall`].
const SETTINGS_CALL: u32 = 1_000;

/// Identifies a node to its peers. The fields that must match are checked before any call is read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PeerIdentity {
    /// The cluster id, in hexadecimal.
    pub cluster: String,
    /// The fingerprint of the cluster's configuration, in hexadecimal.
    pub fingerprint: String,
    /// The node id.
    pub node: u64,
}

impl PeerIdentity {
    /// Returns the identity of a node of this cluster.
    #[must_use]
    pub fn new(cluster: &Cluster, node: u64) -> Self {
        let fingerprint = hex::encode(cluster.fingerprint());
        Self { cluster: format!("{:032x}", cluster.id()), fingerprint, node }
    }

    /// Converts this identity to the header of a stream to node `to`.
    fn to_message(&self, to: u64) -> internal::Passport {
        let Self { cluster, fingerprint, node } = self.clone();
        internal::Passport { cluster_id: cluster, fingerprint, from: node, to }
    }
}

#[cfg(test)]
mod tests;
