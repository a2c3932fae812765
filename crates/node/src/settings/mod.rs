//! Changes to a running node: reloads, changes of the shared settings, and key rotations.
//!
//! The node that receives a call coordinates it (`coordinator`, `rollout`, `rotation`) by sending
//! each member one `step` at a time. Every member validates and carries out its own steps
//! (`reload`, `transition`, `key_file`). A coordinator keeps no state, so any node can take over.
//!
//! Settings and identity keys are not replicated through raft. A node needs its settings before it
//! joins raft, and a key must never be in the log.

mod coordinator;
mod deployment;
mod key_file;
mod reload;
mod rollout;
mod rotation;
mod step;
mod transition;

pub(crate) use transition::peer_address;

use crate::limits::READY_STALENESS_MAX;
use crate::servers::Server;
use crate::shared_record::{SettingsRecord, shared_settings};
use crate::transport::{PeerClient, PeerServer};
use api::v1;
use auth::{Authenticator, Tls};
use configuration::Configuration;
use gateway::{Deployment, KeyRing, ReloadStatus, ReloadableLimiters};
use i18n::Language;
use notifications::Messenger;
use reload::LastReload;
use replica::{Replica, Role};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, Weak};
use std::time::{Duration, SystemTime};
use store::disk::Disk;
use tokio::sync::{Notify, watch};

/// The parts of a running node that a change of its settings affects.
pub(crate) struct NodeComponents {
    /// The configuration that the node started with, including the shared settings in force.
    pub config: Configuration,
    pub disk: Arc<dyn Disk>,
    pub replica: Replica,
    pub network: Arc<PeerClient>,
    pub peer_server: PeerServer,
    pub tls: Option<Tls>,
    pub authenticator: Option<Arc<Authenticator>>,
    pub identity_keys: KeyRing,
    pub rate_limiters: ReloadableLimiters,
    pub messenger: watch::Sender<Option<Arc<Messenger>>>,
    pub reload_status: watch::Sender<ReloadStatus>,
    pub deployment: watch::Sender<Deployment>,
}

/// Changes the settings of a running node, and coordinates changes across the cluster.
pub(crate) struct Controller {
    this: Weak<Self>,
    parts: NodeComponents,
    /// Held during each step that changes this node, so that such steps never overlap.
    step_lock: tokio::sync::Mutex<()>,
    state: Mutex<ControllerState>,
    restart: Notify,
}

struct ControllerState {
    record: SettingsRecord,
    /// The configuration as it was last loaded from the files.
    loaded: Configuration,
    /// A hash of the secret files that the current e-mail and SMS channels use.
    message_secrets: u64,
    last_reload: Option<LastReload>,
    /// Whether this node is restarting for a change of the shared settings, or finishing one.
    is_changing: bool,
    /// A second peer server that runs while the peer port offset is being changed, so that the node
    /// listens on both the old and the new port.
    second_peer_server: Option<Server>,
}

/// Returns the status of a node that has just loaded its files.
pub(crate) fn initial_status() -> watch::Sender<ReloadStatus> {
    let loaded_at = SystemTime::now();
    let restart_needed = Vec::new();
    let failed = false;
    let change_unfinished = false;
    watch::Sender::new(ReloadStatus { failed, loaded_at, restart_needed, change_unfinished })
}

impl Controller {
    /// Creates the controller, and resumes any unfinished change. `loaded` is the configuration as
    /// the files have it.
    pub async fn start(
        parts: NodeComponents,
        loaded: &Configuration,
        record: SettingsRecord,
    ) -> Arc<Self> {
        let state = Mutex::new(ControllerState {
            record,
            loaded: loaded.clone(),
            message_secrets: crate::messages::hash_secrets(loaded),
            last_reload: None,
            is_changing: false,
            second_peer_server: None,
        });
        let step_lock = tokio::sync::Mutex::default();
        let restart = Notify::new();
        let controller =
            Arc::new_cyclic(|this| Self { this: this.clone(), parts, step_lock, state, restart });
        controller.parts.peer_server.set_settings_handler(controller.clone());
        controller.publish_deployment();
        controller.resume_transition().await;
        controller
    }

    /// Waits until a change of the shared settings needs this node to restart.
    pub async fn restart_requested(&self) {
        self.restart.notified().await;
    }

    fn state(&self) -> MutexGuard<'_, ControllerState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn node_id(&self) -> u64 {
        self.parts.config.node.node
    }

    /// Returns the shared settings that this process runs with.
    fn running_settings(&self) -> v1::SharedSettings {
        shared_settings(&self.parts.config.cluster)
    }

    /// Returns whether this node is ready and caught up, so that another member can safely restart.
    fn is_ready(&self) -> bool {
        let status = self.parts.replica.status();
        let election = self.parts.config.cluster.consensus.election_maximum_milliseconds;
        let staleness_max = READY_STALENESS_MAX.max(Duration::from_millis(election));
        status.leader.is_some()
            && status.staleness.is_some_and(|staleness| staleness <= staleness_max)
            && !(status.diverged || status.disk_full || status.role == Role::Stopped)
    }

    fn local_settings(&self, language: Language) -> v1::MemberSettings {
        let keys = &self.parts.identity_keys;
        let ready = self.is_ready();
        let state = self.state();
        v1::MemberSettings {
            node_id: self.node_id(),
            problem: String::new(),
            ready,
            changing: state.is_changing,
            shared: Some(self.running_settings()),
            change: state.record.change.clone(),
            file_outdated: shared_settings(&state.loaded.cluster) != self.running_settings(),
            last_reload: state.last_reload.as_ref().map(|reload| reload.to_message(language)),
            key_versions: self.parts.replica.agreement().identity_keys().into_keys().collect(),
            current_key_version: keys.registering_version().unwrap_or(0).into(),
        }
    }
}
