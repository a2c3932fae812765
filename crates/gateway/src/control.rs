//! The interface through which the settings service calls the server process, which owns the
//! configuration files.

use api::v1;
use futures::future::BoxFuture;
use i18n::Language;
use replica::Instant;
use std::collections::{BTreeMap, BTreeSet};
use std::time::SystemTime;

/// Carries out the calls of the settings service, across all members.
pub trait NodeControl: Send + Sync {
    /// Returns the settings of every member.
    fn members(&self, call: ControlCall) -> BoxFuture<'_, Vec<v1::MemberSettings>>;

    /// Reloads the configuration files of one cluster member, or of all members if `node_id` is 0.
    fn reload(&self, call: ControlCall, node_id: u64)
    -> ControlResult<'_, Vec<v1::MemberSettings>>;

    /// Advances a rolling change of the cluster-wide settings by one step.
    fn change_shared_settings(
        &self,
        call: ControlCall,
        request: v1::ChangeSharedSettingsRequest,
    ) -> ControlResult<'_, v1::ChangeSharedSettingsResponse>;

    /// Installs an identity key file on every cluster member.
    fn put_identity_keys(
        &self,
        call: ControlCall,
        request: v1::PutIdentityKeysRequest,
    ) -> ControlResult<'_, ()>;
}

/// The future result of a [`NodeControl`] call.
pub type ControlResult<'a, T> = BoxFuture<'a, Result<T, ControlError>>;

/// The context of a [`NodeControl`] call.
#[derive(Clone, Copy, Debug)]
pub struct ControlCall {
    /// The caller's language.
    pub language: Language,
    /// When the response is due.
    pub deadline: Instant,
}

/// The rejection of a [`NodeControl`] call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ControlError {
    /// The error reason, as defined in the public API.
    pub reason: v1::ErrorReason,
    /// The cause, in the caller's language.
    pub problem: String,
}

/// The state of a node's settings, for metrics and health checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReloadStatus {
    /// Whether the last reload was rejected.
    pub failed: bool,
    /// When the node last loaded its files: at start, or in a reload that succeeded.
    pub loaded_at: SystemTime,
    /// The changed settings that take effect only when the node restarts.
    pub restart_needed: Vec<String>,
    /// Whether a change of the shared settings has started but not finished.
    pub change_unfinished: bool,
}

/// What a node's settings say about the cluster as a whole, for status and health checks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Deployment {
    /// Each member's site, by node ID; empty if the members have no sites.
    pub sites: BTreeMap<u64, String>,
    /// The sites that hold a copy of the document store; `None` without a store.
    pub document_sites: Option<BTreeSet<String>>,
    /// A digest of each setting in force that must be equal on all nodes, by key. Its high half
    /// identifies the key, and its low half the value.
    pub setting_digests: BTreeMap<String, u64>,
}
