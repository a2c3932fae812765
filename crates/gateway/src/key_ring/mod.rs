//! A node's identity keys, which change while it runs.
//!
//! The ledger recognises a person by one token. If two nodes registered the same new CURP under
//! different keys, it would become two people. So the members switch keys together, by gossip:
//!
//! 1. A node switches when every member holds the key that its file names as current, or when a
//!    peer has switched. The current version never decreases.
//! 2. It holds back new registrations, and waits for the outcome of those in flight.
//! 3. It reports the new version, and waits until no peer reports an older one.
//! 4. It catches up with the leader, so that it sees every registration under the old key, and
//!    resumes.
//!
//! Lookups try every key, and are never held back.

mod peers;

use crate::errors::ApiError;
use crate::limits::{KEY_SWITCH_POLL_INTERVAL, KEY_SWITCH_READ_TIMEOUT};
use api::v1::ErrorReason;
use identity::Keys;
use ledger::model::Moment;
use peers::{KeyChoice, Peers};
use replica::{Consistency, Instant, Replica};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::{OwnedRwLockWriteGuard, RwLock};

/// A node's identity keys, which turn personal identifiers into pseudonymous tokens. Clones share
/// the same keys. The default key ring is empty.
#[derive(Clone, Debug, Default)]
pub struct KeyRing {
    state: Arc<Mutex<KeyRingState>>,
    /// Keeps the registration of people and a switch of identity keys from overlapping. Each
    /// registration holds a read lock, and a switch holds the write lock.
    registrations: Arc<RwLock<()>>,
}

#[derive(Debug, Default)]
struct KeyRingState {
    /// The identity keys. The one marked as current is the one that this node uses now, which may
    /// differ from `configured_version`.
    keys: Option<Arc<Keys>>,
    /// The version that the key file names as current.
    configured_version: u8,
    /// Whether the cluster's current key is missing from `keys`.
    is_outdated: bool,
    /// The last time at which a registration with an unknown outcome can still be applied.
    in_doubt_until: Option<Moment>,
}

impl KeyRing {
    /// Creates a key ring with the keys that a node starts with.
    #[must_use]
    pub fn new(keys: Option<Arc<Keys>>) -> Self {
        let configured_version = keys.as_ref().map_or(0, |keys| keys.current_version());
        let state =
            Mutex::new(KeyRingState { keys, configured_version, ..KeyRingState::default() });
        Self { state: Arc::new(state), registrations: Arc::default() }
    }

    fn state(&self) -> MutexGuard<'_, KeyRingState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the identity keys. The one marked as current is the one that this node uses now.
    #[must_use]
    pub fn get(&self) -> Option<Arc<Keys>> {
        self.state().keys.clone()
    }

    /// Returns the keys for turning identifiers into tokens. Fails if the cluster's current key is
    /// missing, because registered people would then seem unknown.
    pub(crate) fn tokenization_keys(&self) -> Result<Arc<Keys>, ErrorReason> {
        let state = self.state();
        if state.is_outdated {
            return Err(ErrorReason::IdentityKeysOutdated);
        }
        state.keys.clone().ok_or(ErrorReason::IdentityKeysMissing)
    }

    /// Replaces the keys. The key that `keys` marks as current is used only later, when all members
    /// switch to it. Returns false if nothing changed.
    pub fn replace(&self, keys: &Keys, replica: &Replica) -> bool {
        let mut state = self.state();
        let is_same =
            state.keys.as_ref().is_some_and(|old| old.fingerprints() == keys.fingerprints());
        if is_same && state.configured_version == keys.current_version() {
            return false;
        }
        let in_force = state.keys.as_ref().and_then(|old| keys.with_current(old.current_version()));
        state.keys = Some(Arc::new(in_force.unwrap_or_else(|| keys.clone())));
        state.configured_version = keys.current_version();
        replica.agreement().set_identity_keys(keys.fingerprints());
        true
    }

    /// Returns the version of the identity key with which this node registers people; `None` while
    /// the node is not registering anyone.
    #[must_use]
    pub fn registering_version(&self) -> Option<u8> {
        let _not_switching = self.registrations.try_read().ok()?;
        self.tokenization_keys().ok().map(|keys| keys.current_version())
    }

    /// Pauses the registration of people, and returns a task to run. The task resumes registration
    /// once it has chosen an identity key, and from then on switches keys together with the peers.
    /// Call this before the node serves requests.
    pub async fn follow_cluster(&self, replica: Replica) -> impl Future<Output = ()> + use<> {
        let ring = self.clone();
        let mut paused = None;
        if ring.get().is_some() {
            paused = Some(ring.pause_registrations().await);
            replica.agreement().set_current_key(Some(0));
        }
        async move {
            loop {
                if let Some(choice) = ring.choose_key(&replica) {
                    let _paused = match paused.take() {
                        Some(paused) => paused,
                        None => ring.pause_registrations().await,
                    };
                    ring.switch(&replica, choice).await;
                }
                tokio::time::sleep(KEY_SWITCH_POLL_INTERVAL).await;
            }
        }
    }

    /// Waits for the registrations in flight, and holds back new ones until the guard is dropped.
    async fn pause_registrations(&self) -> OwnedRwLockWriteGuard<()> {
        Arc::clone(&self.registrations).write_owned().await
    }

    /// Returns the identity key that this node must now switch to, if any.
    fn choose_key(&self, replica: &Replica) -> Option<KeyChoice> {
        self.get()?;
        let peers = Peers::read(replica);
        let in_force = replica.agreement().current_key().filter(|version| *version > 0);
        let state = self.state();
        let held = state.keys.as_ref()?.versions().into_iter().map(u32::from).collect();
        let choice = peers.choose_key(&held, state.configured_version.into(), in_force)?;
        let is_news = match choice {
            KeyChoice::Use(version) => in_force != Some(version),
            KeyChoice::Missing(_) => !state.is_outdated,
        };
        is_news.then_some(choice)
    }

    /// Switches to the chosen key (steps 2 to 4 in the module documentation). The caller must have
    /// paused new registrations.
    async fn switch(&self, replica: &Replica, choice: KeyChoice) {
        let clock = replica.clock();
        let in_doubt_until = self.state().in_doubt_until;
        while in_doubt_until.is_some_and(|until| clock.now() <= until) {
            tokio::time::sleep(KEY_SWITCH_POLL_INTERVAL).await;
        }
        let (KeyChoice::Use(version) | KeyChoice::Missing(version)) = choice;
        let Some(keys) = self.make_current(version) else {
            replica.agreement().set_current_key(None);
            tracing::error!(
                version,
                "identity keys: this node lacks the cluster's current key and rejects identifiers; \
                 run `cupo keys rotate` again"
            );
            return;
        };
        replica.agreement().set_current_key(Some(version));
        if keys.versions().len() == 1 {
            return;
        }
        loop {
            let peers = Peers::read(replica);
            let deadline = Instant::now() + KEY_SWITCH_READ_TIMEOUT;
            if !peers.may_use_older_key(version)
                && replica.read(Consistency::Linearizable, deadline).await.is_ok()
            {
                return tracing::info!(version, "identity keys: registering with the current key");
            }
            tokio::time::sleep(KEY_SWITCH_POLL_INTERVAL).await;
        }
    }

    /// Makes key `version` the current key and returns the keys. If this node does not have that
    /// version, marks its keys as outdated instead.
    fn make_current(&self, version: u32) -> Option<Arc<Keys>> {
        let mut state = self.state();
        let keys = state
            .keys
            .as_ref()
            .zip(u8::try_from(version).ok())
            .and_then(|(keys, version)| keys.with_current(version))
            .map(Arc::new);
        state.is_outdated = keys.is_none();
        state.keys = keys.clone().or(state.keys.take());
        keys
    }

    /// Returns whether the peers may have switched to a newer key unnoticed, because this node is
    /// cut off from them.
    fn may_have_missed_switch(&self, replica: &Replica) -> bool {
        let Some(keys) = self.get() else { return false };
        let current = keys.current_version();
        keys.versions().iter().any(|version| *version > current)
            && !Peers::read(replica).quorum_confirms_key(current.into())
    }

    /// Runs `work` while the current identity key cannot change. If a key switch is in progress,
    /// waits for it until `deadline`. `not_after` is the last time at which a command proposed by
    /// `work` can be applied.
    pub(crate) async fn with_stable_key<T>(
        &self,
        replica: &Replica,
        deadline: Instant,
        not_after: Moment,
        work: impl Future<Output = Result<T, ApiError>>,
    ) -> Result<T, ApiError> {
        let admitted = tokio::time::timeout_at(deadline, async {
            while self.may_have_missed_switch(replica) {
                tokio::time::sleep(KEY_SWITCH_POLL_INTERVAL).await;
            }
            self.registrations.read().await
        });
        let _stable = admitted.await.map_err(|_| match replica.status().leader {
            Some(_) => ErrorReason::KeySwitchPending,
            None => ErrorReason::NoQuorum,
        })?;
        let mut in_flight = RegistrationGuard { ring: self, not_after: Some(not_after) };
        let result = work.await;
        if !result.as_ref().is_err_and(|error| error.reason() == ErrorReason::OutcomeUnknown) {
            in_flight.not_after = None;
        }
        drop(in_flight);
        result
    }
}

/// A guard for a person's registration in progress. If it is dropped before the outcome is known,
/// it records that the registration may still be applied, so that a key switch waits for it.
struct RegistrationGuard<'a> {
    ring: &'a KeyRing,
    not_after: Option<Moment>,
}

impl Drop for RegistrationGuard<'_> {
    fn drop(&mut self) {
        if self.not_after.is_some() {
            let mut state = self.ring.state();
            state.in_doubt_until = state.in_doubt_until.max(self.not_after);
        }
    }
}
