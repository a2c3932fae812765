//! The settings that must match between nodes but can change at run time: the accepted
//! configuration fingerprints and the identity keys. Only fingerprints of keys are held here.

use crate::checkpoint::identity_keys::Fingerprints;
use crate::member::NodeId;
use crate::runtime::Instant;
use crate::settings::Settings;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

/// This node's accepted configuration fingerprints and identity key fingerprints, and the keys that
/// its peers last reported by gossip.
#[derive(Debug)]
pub struct PeerCompatibility {
    fingerprint: [u8; 32],
    state: Mutex<CompatibilityState>,
}

#[derive(Debug, Default)]
struct CompatibilityState {
    transition_fingerprint: Option<[u8; 32]>,
    identity_keys: Fingerprints,
    current_key: Option<u32>,
    reports: BTreeMap<NodeId, KeyReport>,
}

/// What a peer last reported about its identity keys.
#[derive(Clone, Debug)]
pub struct KeyReport {
    /// The keys that the peer holds.
    pub keys: Fingerprints,
    /// The version of the identity key with which the peer registers people, or 0 if it has yet to
    /// choose one. `None` if it registers nobody, or runs a release that does not report this.
    pub current: Option<u32>,
    /// When the report arrived.
    pub received_at: Instant,
}

impl PeerCompatibility {
    pub(crate) fn new(settings: &Settings) -> Self {
        let state = CompatibilityState {
            transition_fingerprint: settings.transition_fingerprint,
            identity_keys: settings.identity_keys.clone(),
            ..CompatibilityState::default()
        };
        Self { fingerprint: settings.cluster_identity.fingerprint, state: Mutex::new(state) }
    }

    fn state(&self) -> MutexGuard<'_, CompatibilityState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns whether this node accepts calls from a peer that has this configuration fingerprint.
    #[must_use]
    pub fn accepts_fingerprint(&self, fingerprint: &[u8]) -> bool {
        self.fingerprint == fingerprint
            || self.state().transition_fingerprint.is_some_and(|other| other == fingerprint)
    }

    /// Sets the second configuration fingerprint that this node accepts from peers during a
    /// settings change ([`Settings::transition_fingerprint`]).
    pub fn set_transition_fingerprint(&self, fingerprint: Option<[u8; 32]>) {
        self.state().transition_fingerprint = fingerprint;
    }

    /// Returns the fingerprints of this node's identity keys.
    #[must_use]
    pub fn identity_keys(&self) -> Fingerprints {
        self.state().identity_keys.clone()
    }

    /// Replaces the fingerprints of this node's identity keys ([`Settings::identity_keys`]).
    pub fn set_identity_keys(&self, keys: Fingerprints) {
        self.state().identity_keys = keys;
    }

    /// Returns the version of the identity key with which this node registers people. See
    /// [`KeyReport::current`].
    #[must_use]
    pub fn current_key(&self) -> Option<u32> {
        self.state().current_key
    }

    /// Sets the identity key version that this node reports to its peers as [`KeyReport::current`].
    pub fn set_current_key(&self, version: Option<u32>) {
        self.state().current_key = version;
    }

    /// Returns what a peer last reported about its identity keys, or `None` if the peer has sent no
    /// report since this node started.
    #[must_use]
    pub fn key_report(&self, peer: NodeId) -> Option<KeyReport> {
        self.state().reports.get(&peer).cloned()
    }

    pub(crate) fn record_key_report(&self, peer: NodeId, keys: Fingerprints, current: Option<u32>) {
        self.state().reports.insert(peer, KeyReport { keys, current, received_at: Instant::now() });
    }
}
