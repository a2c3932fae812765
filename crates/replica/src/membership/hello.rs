//! Who a node is: asked before it is let in.

use crate::core::Core;
use crate::error::MembershipError;
use crate::member::{Member, NodeId, Pact, Residence};
use crate::raft::words::{store_bytes, store_number};
use crate::runtime::parts::PeerCall;
use crate::settings::Settings;
use bytes::Bytes;
use ledger::model::FeatureLevel;
use prost::Message;
use std::collections::BTreeMap;
use std::time::Duration;

/// A node asks who another is.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct AskHelloWord {}

/// Who a node is.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct HelloWord {
    #[prost(uint64, tag = "1")]
    pub node: u64,
    /// Its cluster, 16 bytes.
    #[prost(bytes = "bytes", tag = "2")]
    pub cluster: Bytes,
    /// The fingerprint of its configuration, 32 bytes.
    #[prost(bytes = "bytes", tag = "3")]
    pub fingerprint: Bytes,
    /// Whether it has ever voted or holds any entry.
    #[prost(bool, tag = "4")]
    pub begun: bool,
    /// Its data, 16 bytes: another number once they were lost.
    #[prost(bytes = "bytes", tag = "5")]
    pub store: Bytes,
    /// Where it is.
    #[prost(string, tag = "6")]
    pub jurisdiction: String,
    /// The highest feature level that it knows; the first release says nothing.
    #[prost(uint32, tag = "7")]
    pub level: u32,
    /// Fingerprints of its identity keys, by version; the first release says nothing.
    #[prost(btree_map = "uint32, fixed64", tag = "8")]
    pub identity_keys: BTreeMap<u32, u64>,
}

/// How long a node may take to say who it is.
const WAIT: Duration = Duration::from_secs(2);

impl HelloWord {
    /// What a node with these settings says.
    pub fn new(settings: &Settings, begun: bool) -> Self {
        let Settings { node, pact, store, residence, level, identity_keys, .. } = settings;
        Self {
            node: node.0,
            cluster: Bytes::copy_from_slice(&pact.cluster.to_be_bytes()),
            fingerprint: Bytes::copy_from_slice(&pact.fingerprint),
            begun,
            store: store_bytes(*store),
            jurisdiction: residence.here.to_string(),
            level: level.0.into(),
            identity_keys: identity_keys.clone(),
        }
    }

    /// The highest feature level that its program knows.
    pub fn level(&self) -> FeatureLevel {
        heard(self.level)
    }

    /// The number of its data.
    pub fn store(&self) -> u128 {
        store_number(&self.store)
    }

    /// Whether this is the member, of this cluster, with this configuration and where it may be,
    /// and whether it knows the feature level in force.
    fn check(
        &self,
        member: &Member,
        pact: &Pact,
        residence: &Residence,
        in_force: FeatureLevel,
        identity_keys: &BTreeMap<u32, u64>,
    ) -> Result<(), MembershipError> {
        let id = member.id;
        if self.cluster[..] != pact.cluster.to_be_bytes() {
            return Err(MembershipError::OtherCluster { id });
        }
        if self.fingerprint[..] != pact.fingerprint {
            return Err(MembershipError::OtherFingerprint { id });
        }
        if self.node != id.0 {
            return Err(MembershipError::OtherNode { expected: id, found: NodeId(self.node) });
        }
        let found = self.jurisdiction.parse();
        if !found.is_ok_and(|found| residence.allowed.contains(&found)) {
            let (found, allowed) = (self.jurisdiction.clone(), residence.allowed_text());
            return Err(MembershipError::OutsideJurisdiction { id, found, allowed });
        }
        let known = self.level();
        if known < in_force {
            return Err(MembershipError::TooOld { id, known, in_force });
        }
        if let Some(version) = other_key(identity_keys, &self.identity_keys) {
            return Err(MembershipError::OtherIdentityKeys { id, version });
        }
        Ok(())
    }
}

/// A version of which two nodes have different identity keys.
pub(crate) fn other_key(own: &BTreeMap<u32, u64>, theirs: &BTreeMap<u32, u64>) -> Option<u32> {
    let differs = |(version, key): &(&u32, &u64)| own.get(*version).is_some_and(|own| own != *key);
    theirs.iter().find(differs).map(|(version, _)| *version)
}

/// The feature level that a node says it knows: one of the first release says nothing.
pub(crate) fn heard(level: u32) -> FeatureLevel {
    let level = u16::try_from(level).unwrap_or(u16::MAX);
    FeatureLevel(level).max(FeatureLevel::FIRST)
}

/// Asks a member who it is.
///
/// # Errors
/// When it is not who it should be.
pub(crate) async fn ask(core: &Core, member: &Member) -> Result<HelloWord, MembershipError> {
    let answer = core.peers.call(member, PeerCall::Hello, &AskHelloWord {}, WAIT).await;
    let answer: HelloWord = answer.map_err(|error| {
        let reason = error.to_string();
        MembershipError::Unreachable { id: member.id, reason }
    })?;
    let in_force = core.published.position().level;
    answer.check(member, &core.pact, &core.residence, in_force, &core.identity_keys)?;
    Ok(answer)
}

#[cfg(test)]
mod tests {
    use super::*;
    use audit::Jurisdiction;

    #[test]
    fn a_stranger_is_told_apart() {
        let pact = Pact { cluster: 1, fingerprint: [2; 32] };
        let member = Member { id: NodeId(4), address: String::from("here") };
        let rows = [
            (4, pact, "MX", 2, ""),
            (5, pact, "MX", 2, "is 5, not 4"),
            (4, Pact { cluster: 9, ..pact }, "MX", 2, "another cluster"),
            (4, Pact { fingerprint: [3; 32], ..pact }, "MX", 2, "another cluster configuration"),
            (4, pact, "US", 2, "is in US, and this cluster's data may only be in MX"),
            (4, pact, "MX", 0, "node 4 knows feature level 1, and 2 is in force"),
            (4, pact, "MX", 3, "node 4 has another identity key 1"),
        ];
        for (node, theirs, place, level, expected) in rows {
            let mut settings = Settings::new(NodeId(node), theirs, 1, 6);
            settings.residence.here = place.parse().unwrap_or(Jurisdiction::MEXICO);
            // The key of version 2 is at one node alone while keys rotate.
            settings.identity_keys = [(1, u64::from(level == 3)), (2, 7)].into();
            let hello = HelloWord { level, ..HelloWord::new(&settings, false) };
            let own = [(1, 0)].into();
            let text = hello
                .check(&member, &pact, &Residence::default(), FeatureLevel(2), &own)
                .map_or_else(|e| e.to_string(), |()| "".into());
            assert!(text.contains(expected) && text.is_empty() == expected.is_empty(), "{text}");
        }
    }
}
