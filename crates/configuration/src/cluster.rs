//! Cluster-wide settings.

use super::backup::Backup;
use super::documents::Documents;
use super::error::ConfigurationError;
use super::messages::Messages;
use super::origin::{SourcedValue, merge_layers};
use super::video::Video;
use crate::address::Address;
use crate::limits;
use audit::Jurisdiction;
use i18n::{Texts, t};
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// The settings that must be identical on every node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Cluster {
    /// The cluster name: 1 to 32 lower-case letters, digits and hyphens.
    pub name: String,
    /// The cluster's incarnation number. It starts at 1, and must be raised whenever a lost cluster
    /// is restored under the same name.
    pub incarnation: u64,
    /// The offset from each node's client port to its peer port.
    pub peer_port_offset: u16,
    /// The countries where the data may be stored, as two-letter ISO 3166-1 codes in alphabetical
    /// order.
    pub jurisdictions: Vec<String>,
    /// The site whose nodes lead whenever they are healthy; empty for no preference.
    pub leader_site: String,
    /// The consensus timing.
    pub consensus: Consensus,
    /// The messages to patients.
    pub messages: Messages,
    /// The video visits.
    pub video: Video,
    /// The continuous backups.
    pub backup: Backup,
    /// The document store.
    pub documents: Documents,
    /// The members, each with its `node`, its `address` and optionally its `site`. The cluster
    /// tracks its own membership after bootstrap, so they are not part of the fingerprint.
    pub members: Vec<InitialMember>,
}

/// The timing of raft heartbeats and elections. It must be equal on all nodes, because nodes with
/// different values would keep unseating each other's leaders.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Consensus {
    /// The heartbeat interval of an idle leader.
    pub heartbeat_milliseconds: u64,
    /// The minimum time that a follower waits after the leader lease expires before starting an
    /// election. It waits less if the leader refuses connections, or ignores a call for this long.
    pub election_minimum_milliseconds: u64,
    /// The maximum time that a follower waits after the leader lease expires. It is also the length
    /// of the lease: how long a follower tolerates silence from the leader.
    pub election_maximum_milliseconds: u64,
}

/// An initial member of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct InitialMember {
    /// The node id, starting at 1.
    pub node: u64,
    /// The node's client address: a host name or IP address, and a port.
    pub address: Address,
    /// The node's data centre or city. Either all members have one, or none has.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub site: String,
}

impl Default for Cluster {
    fn default() -> Self {
        Self {
            name: String::new(),
            incarnation: 1,
            peer_port_offset: 100,
            jurisdictions: vec![Jurisdiction::MEXICO.to_string()],
            leader_site: String::new(),
            consensus: Consensus::default(),
            messages: Messages::default(),
            video: Video::default(),
            backup: Backup::default(),
            documents: Documents::default(),
            members: Vec::new(),
        }
    }
}

impl Default for Consensus {
    fn default() -> Self {
        Self {
            heartbeat_milliseconds: 100,
            election_minimum_milliseconds: 300,
            election_maximum_milliseconds: 400,
        }
    }
}

impl Cluster {
    /// Returns the SHA-256 of all effective cluster-wide values, sorted by key. Comments, ordering
    /// and omitted defaults do not affect it.
    #[must_use]
    pub fn fingerprint(&self) -> [u8; 32] {
        let Self {
            name,
            incarnation,
            peer_port_offset,
            jurisdictions,
            consensus,
            leader_site: _,
            members: _,
            messages: _,
            video: _,
            backup: _,
            documents: _,
        } = self;
        let Consensus {
            heartbeat_milliseconds,
            election_minimum_milliseconds,
            election_maximum_milliseconds,
        } = consensus;
        let values = [
            ("consensus.election_maximum_milliseconds", election_maximum_milliseconds.to_string()),
            ("consensus.election_minimum_milliseconds", election_minimum_milliseconds.to_string()),
            ("consensus.heartbeat_milliseconds", heartbeat_milliseconds.to_string()),
            ("incarnation", incarnation.to_string()),
            ("name", name.clone()),
            ("peer_port_offset", peer_port_offset.to_string()),
        ];
        let mut hash = Sha256::new();
        for (key, value) in values {
            hash.update(format!("{key} = {value}\n"));
        }
        // Leave `jurisdictions` out of the hash if it has its default value, so that data created
        // before this setting existed keeps its fingerprint.
        if *jurisdictions != Self::default().jurisdictions {
            hash.update(format!("jurisdictions = {}\n", jurisdictions.join(",")));
        }
        hash.finalize().into()
    }

    /// Returns the numeric cluster id, derived from the name and incarnation.
    #[must_use]
    pub fn id(&self) -> u128 {
        let digest = Sha256::digest(format!("{}\n{}", self.name, self.incarnation));
        digest.iter().take(16).fold(0, |number, byte| number << 8 | u128::from(*byte))
    }

    /// Returns the jurisdictions where the data may be stored.
    #[must_use]
    pub fn allowed_jurisdictions(&self) -> BTreeSet<Jurisdiction> {
        self.jurisdictions.iter().filter_map(|name| name.parse().ok()).collect()
    }

    fn check_jurisdictions(&self) -> Result<(), ConfigurationError> {
        let parsed = self.allowed_jurisdictions();
        if !parsed.is_empty() && parsed.iter().map(Jurisdiction::as_str).eq(&self.jurisdictions) {
            return Ok(());
        }
        Err(ConfigurationError::OutOfRange {
            key: "jurisdictions",
            value: format!("{:?}", self.jurisdictions),
            range: t!("config-expected-jurisdictions").into(),
        })
    }

    /// Validates the settings.
    pub fn check(&self) -> Result<(), ConfigurationError> {
        self.check_jurisdictions()?;
        self.messages.check()?;
        self.backup.check(&self.jurisdictions)?;
        self.documents.check(&self.jurisdictions)?;
        self.video.check()?;
        self.check_sites()?;
        if !is_cluster_name(&self.name) {
            return Err(ConfigurationError::OutOfRange {
                key: "name",
                value: format!("{:?}", self.name),
                range: Texts::untranslated(format!(
                    "1..={} a-z 0-9 -",
                    limits::CLUSTER_NAME_BYTES_MAX
                )),
            });
        }
        let Consensus { heartbeat_milliseconds: heartbeat, .. } = self.consensus;
        let shortest = self.consensus.election_minimum_milliseconds;
        let longest = self.consensus.election_maximum_milliseconds;
        check_range("incarnation", self.incarnation, 1, u64::MAX, "")?;
        check_range("peer_port_offset", self.peer_port_offset.into(), 1, 10_000, "")?;
        check_range("consensus.heartbeat_milliseconds", heartbeat, 10, 10_000, "ms")?;
        check_range(
            "consensus.election_minimum_milliseconds",
            shortest,
            3 * heartbeat,
            60_000,
            "ms",
        )?;
        check_range(
            "consensus.election_maximum_milliseconds",
            longest,
            shortest + 1,
            120_000,
            "ms",
        )?;
        let mut ids: Vec<u64> = self.members.iter().map(|member| member.node).collect();
        ids.sort_unstable();
        let count = ids.len();
        ids.dedup();
        if ids.len() != count || ids.first() == Some(&0) {
            return Err(ConfigurationError::OutOfRange {
                key: "members",
                value: format!("{ids:?}"),
                range: t!("config-node-1-each-once").into(),
            });
        }
        check_range("members", count as u64, 0, limits::MEMBERS_MAX as u64, "")?;
        let members = self.members.iter().map(|member| (member.node, member.address.clone()));
        check_addresses(&members.collect::<Vec<_>>(), self.peer_port_offset)
    }
}

/// Returns whether `name` is a valid cluster name.
#[must_use]
pub fn is_cluster_name(name: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    (1..=limits::CLUSTER_NAME_BYTES_MAX).contains(&name.len()) && name.chars().all(is_allowed)
}

/// Rejects unreachable or conflicting member addresses. Each member needs its client port, and a
/// peer port that is `peer_port_offset` higher (pass 0 if the offset is unknown).
///
/// # Errors
/// Fails for the first invalid address.
pub fn check_addresses(
    members: &[(u64, Address)],
    peer_port_offset: u16,
) -> Result<(), ConfigurationError> {
    let mut taken: BTreeMap<(&str, u32), u64> = BTreeMap::new();
    for (node, address) in members {
        if address.ip().is_some_and(|ip| ip.is_unspecified()) {
            return Err(ConfigurationError::OutOfRange {
                key: "members",
                value: address.to_string(),
                range: t!("config-expected-reachable-address").into(),
            });
        }
        let port = u32::from(address.port());
        let ports = [port, port + u32::from(peer_port_offset)];
        for port in ports.into_iter().take(if peer_port_offset == 0 { 1 } else { 2 }) {
            if let Some(first) = taken.insert((address.host(), port), *node) {
                let address = format!("{}:{port}", address.host());
                return Err(ConfigurationError::SharedAddress { first, second: *node, address });
            }
        }
    }
    Ok(())
}

/// Rejects a value outside the given range.
pub(super) fn check_range(
    key: &'static str,
    value: u64,
    min: u64,
    max: u64,
    unit: &str,
) -> Result<(), ConfigurationError> {
    if (min..=max).contains(&value) {
        return Ok(());
    }
    let bound = format!("{min}..={max} {unit}").trim_end().to_owned();
    Err(ConfigurationError::OutOfRange {
        key,
        value: value.to_string(),
        range: Texts::untranslated(bound),
    })
}

/// Reads and validates the file.
pub(super) fn read(file: &Path) -> Result<(Cluster, Vec<SourcedValue>), ConfigurationError> {
    let (cluster, values): (Cluster, _) = merge_layers(file, Vec::new())?;
    cluster.check()?;
    Ok((cluster, values))
}

/// Reads only the cluster file, for clients that need the node addresses.
pub fn read_cluster(file: &Path) -> Result<Cluster, ConfigurationError> {
    read(file).map(|(cluster, _)| cluster)
}
