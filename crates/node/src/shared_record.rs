//! Stores the cluster-wide settings that a node has accepted from `cupo settings apply`.
//!
//! A node does not write its cluster.toml, which is often read-only. It keeps the new values in its
//! data directory. At startup, those values override cluster.toml if the file matches settings that
//! the node accepted earlier. Otherwise the file is rejected.

use crate::limits::{PAST_FINGERPRINTS_MAX, SETTINGS_RECORD_BYTES_MAX};
use api::v1::{SharedSettings, SharedSettingsChange};
use configuration::Cluster;
use prost::Message;
use store::StoreError;
use store::disk::{Disk, read_whole, write_atomically};

const FILE_NAME: &str = "shared-settings";

/// The shared settings that a node has accepted.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct SettingsRecord {
    /// The settings with which the node starts.
    #[prost(message, required, tag = "1")]
    pub settings: SharedSettings,
    /// The unfinished change, if any.
    #[prost(message, optional, tag = "2")]
    pub change: Option<SharedSettingsChange>,
    /// The fingerprints of the settings that the node has accepted, oldest first.
    #[prost(bytes = "vec", repeated, tag = "3")]
    fingerprints: Vec<Vec<u8>>,
}

impl SettingsRecord {
    /// Returns the record of a node whose settings have never changed.
    pub fn new(cluster: &Cluster) -> Self {
        let fingerprints = vec![cluster.fingerprint().to_vec()];
        Self { settings: shared_settings(cluster), change: None, fingerprints }
    }

    /// Reads the record in `directory`, if there is one.
    pub fn read(disk: &dyn Disk, directory: &str) -> Result<Option<Self>, StoreError> {
        let file = format!("{directory}/{FILE_NAME}");
        let bytes = match read_whole(disk, &file, SETTINGS_RECORD_BYTES_MAX) {
            Err(StoreError::FileNotFound { .. }) => return Ok(None),
            bytes => bytes?,
        };
        // The fingerprint serves as a checksum of the settings.
        let record = Self::decode(&*bytes)
            .ok()
            .filter(|record| record.has_accepted(&fingerprint(&record.settings)));
        let reason = "the record is invalid; `cupo config adopt` discards it";
        record.map(Some).ok_or(StoreError::Corrupt { file, offset: 0, reason })
    }

    /// Replaces the record in `directory` atomically.
    pub fn write(&self, disk: &dyn Disk, directory: &str) -> Result<(), StoreError> {
        write_atomically(disk, directory, FILE_NAME, &self.encode_to_vec())
    }

    /// Deletes the record in `directory`, if there is one.
    pub fn remove(disk: &dyn Disk, directory: &str) -> Result<(), StoreError> {
        match disk.remove(&format!("{directory}/{FILE_NAME}")) {
            Err(StoreError::FileNotFound { .. }) => Ok(()),
            removed => removed.and_then(|()| disk.sync_directory(directory)),
        }
    }

    /// Returns whether the node has accepted settings with this fingerprint.
    pub fn has_accepted(&self, fingerprint: &[u8; 32]) -> bool {
        self.fingerprints.iter().any(|known| known == fingerprint)
    }

    /// Returns the record with `change` stored as its unfinished settings change.
    pub fn with_change(mut self, change: SharedSettingsChange) -> Self {
        for settings in [&change.before, &change.after].into_iter().flatten() {
            let fingerprint = fingerprint(settings);
            self.fingerprints.retain(|known| *known != fingerprint);
            self.fingerprints.push(fingerprint.to_vec());
        }
        self.fingerprints.drain(..self.fingerprints.len().saturating_sub(PAST_FINGERPRINTS_MAX));
        Self { change: Some(change), ..self }
    }

    /// During a settings change, returns the other side's settings: the new ones if this node
    /// starts with the old ones, and vice versa.
    pub fn transition_settings(&self) -> Option<&SharedSettings> {
        let SharedSettingsChange { before, after } = self.change.as_ref()?;
        [before, after].into_iter().flatten().find(|settings| **settings != self.settings)
    }
}

/// Returns the settings of a cluster.toml on which all members must agree.
#[must_use]
pub fn shared_settings(cluster: &Cluster) -> SharedSettings {
    SharedSettings {
        name: cluster.name.clone(),
        incarnation: cluster.incarnation,
        peer_port_offset: cluster.peer_port_offset.into(),
        jurisdictions: cluster.jurisdictions.clone(),
        heartbeat_milliseconds: cluster.consensus.heartbeat_milliseconds,
        election_minimum_milliseconds: cluster.consensus.election_minimum_milliseconds,
        election_maximum_milliseconds: cluster.consensus.election_maximum_milliseconds,
    }
}

/// Returns `cluster` with these shared settings, without validating them.
pub(crate) fn with_shared_settings(cluster: &Cluster, settings: &SharedSettings) -> Cluster {
    let mut cluster = cluster.clone();
    cluster.name.clone_from(&settings.name);
    cluster.incarnation = settings.incarnation;
    cluster.peer_port_offset = u16::try_from(settings.peer_port_offset).unwrap_or(u16::MAX);
    cluster.jurisdictions.clone_from(&settings.jurisdictions);
    cluster.consensus.heartbeat_milliseconds = settings.heartbeat_milliseconds;
    cluster.consensus.election_minimum_milliseconds = settings.election_minimum_milliseconds;
    cluster.consensus.election_maximum_milliseconds = settings.election_maximum_milliseconds;
    cluster
}

/// Returns the fingerprint of a cluster.toml with these shared settings.
pub(crate) fn fingerprint(settings: &SharedSettings) -> [u8; 32] {
    with_shared_settings(&Cluster::default(), settings).fingerprint()
}

#[cfg(test)]
mod tests {
    use super::*;
    use store::disk::MemoryDisk;

    #[test]
    fn record_accepts_old_and_new_settings_and_detects_corruption() {
        let cluster = Cluster { name: "three".into(), ..Cluster::default() };
        let before = shared_settings(&cluster);
        assert_eq!(fingerprint(&before), cluster.fingerprint());
        let after = SharedSettings { peer_port_offset: 101, ..before.clone() };
        let change = SharedSettingsChange { before: Some(before), after: Some(after.clone()) };
        let mut record = SettingsRecord::new(&cluster).with_change(change);
        assert!(
            record.has_accepted(&cluster.fingerprint())
                && record.has_accepted(&fingerprint(&after))
        );
        assert_eq!(record.transition_settings(), Some(&after));

        let disk = MemoryDisk::new(1);
        disk.create_directory("node").unwrap();
        record.write(&disk, "node").unwrap();
        assert_eq!(SettingsRecord::read(&disk, "node").unwrap().as_ref(), Some(&record));
        record.settings.heartbeat_milliseconds += 1;
        record.write(&disk, "node").unwrap();
        assert!(matches!(SettingsRecord::read(&disk, "node"), Err(StoreError::Corrupt { .. })));
        SettingsRecord::remove(&disk, "node").unwrap();
        assert_eq!(SettingsRecord::read(&disk, "node").unwrap(), None);
    }
}
