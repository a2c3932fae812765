//! The handshake that identifies a node before it joins the cluster.

use crate::agreement::PeerCompatibility;
use crate::core::Core;
use crate::error::MembershipError;
use crate::member::{ClusterIdentity, Member, NodeId, Residency};
use crate::raft::messages::{decode_store_id, encode_store_id};
use crate::runtime::dependencies::PeerCall;
use crate::settings::Settings;
use bytes::Bytes;
use ledger::model::FeatureLevel;
use prost::Message;
use std::collections::BTreeMap;
use std::time::Duration;

/// A request for a node's identity.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct HandshakeRequestMessage {}

/// A node's identity, as sent in a handshake.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct HandshakeMessage {
    #[prost(uint64, tag = "1")]
    pub node: u64,
    /// The cluster ID, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub cluster: Bytes,
    /// The fingerprint of the node's configuration, 32 bytes.
    #[prost(bytes = "bytes", tag = "3")]
    pub fingerprint: Bytes,
    /// Whether the node has ever voted or holds any entry.
    #[prost(bool, tag = "4")]
    pub initialised: bool,
    /// The node's store ID, 16 bytes. It changes if the data is lost.
    #[prost(bytes = "bytes", tag = "5")]
    pub store: Bytes,
    /// The node's jurisdiction.
    #[prost(string, tag = "6")]
    pub jurisdiction: String,
    /// The highest feature level that the node supports.
    #[prost(uint32, tag = "7")]
    pub level: u32,
    /// The fingerprints of the node's identity keys, by version.
    #[prost(btree_map = "uint32, fixed64", tag = "8")]
    pub identity_keys: BTreeMap<u32, u64>,
}

/// The timeout of a handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(2);

impl HandshakeMessage {
    /// Builds the handshake of a node with these settings.
    pub fn new(settings: &Settings, agreement: &PeerCompatibility, initialised: bool) -> Self {
        let Settings { node, cluster_identity, store_id, residency, supported_level, .. } =
            settings;
        Self {
            node: node.0,
            cluster: Bytes::copy_from_slice(&cluster_identity.cluster.to_be_bytes()),
            fingerprint: Bytes::copy_from_slice(&cluster_identity.fingerprint),
            initialised,
            store: encode_store_id(*store_id),
            jurisdiction: residency.local.to_string(),
            level: supported_level.0.into(),
            identity_keys: agreement.identity_keys(),
        }
    }

    /// Returns the highest feature level that the node supports.
    pub fn level(&self) -> FeatureLevel {
        reported_level(self.level)
    }

    /// Returns the node's store ID.
    pub fn store(&self) -> u128 {
        decode_store_id(&self.store)
    }

    /// Checks that the node is the expected member, with this cluster's ID, configuration and
    /// identity keys, in an allowed jurisdiction, and that it supports the current feature level.
    fn check(
        &self,
        member: &Member,
        cluster_identity: &ClusterIdentity,
        residence: &Residency,
        current_level: FeatureLevel,
        agreement: &PeerCompatibility,
    ) -> Result<(), MembershipError> {
        let id = member.id;
        if self.cluster[..] != cluster_identity.cluster.to_be_bytes() {
            return Err(MembershipError::OtherCluster { id });
        }
        if !agreement.accepts_fingerprint(&self.fingerprint) {
            return Err(MembershipError::ConfigMismatch { id });
        }
        if self.node != id.0 {
            return Err(MembershipError::NodeIdMismatch { expected: id, found: NodeId(self.node) });
        }
        let found = self.jurisdiction.parse();
        if !found.is_ok_and(|found| residence.allowed.contains(&found)) {
            let found = self.jurisdiction.clone();
            let allowed = residence.format_allowed();
            return Err(MembershipError::OutsideJurisdiction { id, found, allowed });
        }
        let supported = self.level();
        if supported < current_level {
            return Err(MembershipError::VersionTooOld {
                id,
                known: supported,
                in_force: current_level,
            });
        }
        let own_keys = agreement.identity_keys();
        let mismatched = mismatched_key_version(&own_keys, &self.identity_keys);
        // A node with an outdated key file would not find the people registered since a rotation.
        let lacks = |version: &u32| {
            !self.identity_keys.is_empty() && !self.identity_keys.contains_key(version)
        };
        let lacking = own_keys.keys().copied().find(|version| !self.initialised && lacks(version));
        if let Some(version) = mismatched.or(lacking) {
            return Err(MembershipError::OtherIdentityKeys { id, version });
        }
        Ok(())
    }
}

/// Returns a key version for which two nodes have different identity keys, if any.
pub(crate) fn mismatched_key_version(
    own: &BTreeMap<u32, u64>,
    peer: &BTreeMap<u32, u64>,
) -> Option<u32> {
    let differs = |(version, key): &(&u32, &u64)| own.get(*version).is_some_and(|own| own != *key);
    peer.iter().find(differs).map(|(version, _)| *version)
}

/// Converts the number that a peer reports to a feature level.
pub(crate) fn reported_level(level: u32) -> FeatureLevel {
    FeatureLevel(u16::try_from(level).unwrap_or(u16::MAX))
}

/// Performs a handshake with a member.
///
/// # Errors
/// Fails if the member is unreachable or its identity does not match.
pub(crate) async fn request_handshake(
    core: &Core,
    member: &Member,
) -> Result<HandshakeMessage, MembershipError> {
    let response: HandshakeMessage = core
        .peers
        .call(member, PeerCall::Handshake, &HandshakeRequestMessage {}, HANDSHAKE_TIMEOUT)
        .await
        .map_err(|error| {
            let reason = error.to_string();
            MembershipError::Unreachable { id: member.id, reason }
        })?;
    let current_level = core.published.position().level;
    response.check(
        member,
        &core.cluster_identity,
        &core.residency,
        current_level,
        &core.agreement,
    )?;
    Ok(response)
}

#[cfg(test)]
mod tests {
    use super::*;
    use audit::Jurisdiction;

    #[test]
    fn handshake_rejects_mismatched_nodes() {
        let cluster_identity = ClusterIdentity { cluster: 1, fingerprint: [2; 32] };
        let member = Member { id: NodeId(4), address: String::from("here") };
        let rows = [
            (4, cluster_identity, "MX", 2, ""),
            (5, cluster_identity, "MX", 2, "is 5, not 4"),
            (4, ClusterIdentity { cluster: 9, ..cluster_identity }, "MX", 2, "another cluster"),
            (
                4,
                ClusterIdentity { fingerprint: [3; 32], ..cluster_identity },
                "MX",
                2,
                "different cluster configuration",
            ),
            (4, cluster_identity, "US", 2, "is in US, and this cluster's data may only be in MX"),
            (
                4,
                cluster_identity,
                "MX",
                1,
                "node 4 supports feature level 1, but the cluster is at 2",
            ),
            (4, cluster_identity, "MX", 3, "node 4 has a different identity key 1"),
        ];
        for (node, peer, jurisdiction, level, expected) in rows {
            let mut settings = Settings::new(NodeId(node), peer, 1, 6);
            settings.residency.local = jurisdiction.parse().unwrap_or(Jurisdiction::MEXICO);
            // The handshake also has key version 2, which this node lacks. That happens during key
            // rotation and must be accepted.
            settings.identity_keys = [(1, u64::from(level == 3)), (2, 7)].into();
            let handshake =
                HandshakeMessage::new(&settings, &PeerCompatibility::new(&settings), false);
            let handshake = HandshakeMessage { level, ..handshake };
            let own = PeerCompatibility::new(&Settings::new(NodeId(1), cluster_identity, 1, 5));
            own.set_identity_keys([(1, 0)].into());
            let text = handshake
                .check(&member, &cluster_identity, &Residency::default(), FeatureLevel(2), &own)
                .map_or_else(|e| e.to_string(), |()| "".into());
            assert!(text.contains(expected) && text.is_empty() == expected.is_empty(), "{text}");
        }
    }
}
