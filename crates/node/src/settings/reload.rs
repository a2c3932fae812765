//! Reloads a node's files. All are validated first, and nothing changes if any is invalid.

use super::Controller;
use super::step::Rejection;
use crate::error::StartError;
use crate::shared_record::SettingsRecord;
use crate::{check, keys, messages, rate_limits};
use api::v1;
use configuration::Configuration;
use i18n::{Language, Texts, t};
use identity::Keys;
use notifications::Messenger;
use std::sync::Arc;
use std::time::SystemTime;

/// The outcome of a reload.
pub(super) struct LastReload {
    time: SystemTime,
    /// The settings that took effect, or the reason why none did.
    applied: Result<Vec<String>, Texts<String>>,
    restart_needed: Vec<String>,
}

impl LastReload {
    pub fn to_message(&self, language: Language) -> v1::ReloadOutcome {
        let problem = self.applied.as_ref().err().map(|problem| problem.get(language).clone());
        v1::ReloadOutcome {
            reload_time: Some(self.time.into()),
            problem: problem.unwrap_or_default(),
            applied: self.applied.clone().unwrap_or_default(),
            restart_needed: self.restart_needed.clone(),
        }
    }
}

/// The validated contents of a node's files.
struct LoadedFiles {
    config: Configuration,
    identity_keys: Option<Keys>,
    messenger: Option<Arc<Messenger>>,
}

/// When a changed setting takes effect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ApplyTime {
    OnReload,
    OnRestart,
    /// The setting changes only through a command, not by editing the file. Use
    /// `cupo settings apply` for the cluster-wide settings and `cupo cluster` for the members.
    ByCommand,
}

/// Returns when a setting takes effect. A setting that is not listed here needs a restart.
pub(super) fn when_setting_applies(key: &str) -> ApplyTime {
    match key.split_once('.').map_or(key, |(table, _)| table) {
        "log" | "messages" | "leader_site" => ApplyTime::OnReload,
        "documents" if key == "documents.sites" => ApplyTime::OnReload,
        "admission" if key.ends_with("commands_per_second") => ApplyTime::OnReload,
        "peer_port_offset" | "jurisdictions" | "consensus" | "members" => ApplyTime::ByCommand,
        _ => ApplyTime::OnRestart,
    }
}

/// Returns the keys of the settings that differ between `old` and `new` and that take effect at the
/// `wanted` time.
fn changed_keys(old: &Configuration, new: &Configuration, wanted: ApplyTime) -> Vec<String> {
    let pairs = old.values.iter().zip(&new.values);
    let changed = pairs
        .filter(|(old, new)| old.value != new.value && when_setting_applies(&new.key) == wanted);
    changed.map(|(_, new)| new.key.clone()).collect()
}

impl Controller {
    /// Reloads this node's files after a SIGHUP, and logs and stores the outcome.
    pub(crate) async fn reload_on_signal(&self) {
        let _exclusive = self.step_lock.lock().await;
        drop(self.reload_files(false).await);
    }

    pub(super) async fn reload_files(&self, validate_only: bool) -> Result<(), Rejection> {
        let result = match self.load_files().await {
            Ok(_) if validate_only => return Ok(()),
            loaded => loaded.and_then(|loaded| self.apply(loaded)),
        };
        let time = SystemTime::now();
        let mut state = self.state();
        let restart_needed = changed_keys(&self.parts.config, &state.loaded, ApplyTime::OnRestart);
        match &result {
            Ok(applied) => tracing::info!(applied = applied.join(","), "settings: reloaded"),
            Err(Rejection { problem, .. }) => {
                tracing::error!(problem = problem.en, "settings: reload rejected; nothing changed");
            }
        }
        if result.is_ok() && !restart_needed.is_empty() {
            let settings = restart_needed.join(",");
            tracing::warn!(settings, "settings: some changes take effect only after a restart");
        }
        self.parts.reload_status.send_modify(|status| {
            status.failed = result.is_err();
            status.loaded_at = if status.failed { status.loaded_at } else { time };
            status.restart_needed.clone_from(&restart_needed);
        });
        let applied = result.clone().map_err(|rejection| rejection.problem);
        state.last_reload = Some(LastReload { time, applied, restart_needed });
        result.map(drop)
    }

    /// Reads the configuration again, and checks it and its files as `cupo config check` does.
    pub(super) fn read_files(&self, record: &SettingsRecord) -> Result<Configuration, Rejection> {
        // Use `block_in_place` so that other tasks keep running, because a large table of travel
        // times takes seconds to read.
        tokio::task::block_in_place(|| {
            let config = self.parts.config.read_again().map_err(Rejection::from_error)?;
            if !record.has_accepted(&config.cluster.fingerprint()) {
                return Err(Rejection::invalid(t!("settings-shared-differ")));
            }
            check(&config).map_err(Rejection::from_error)?;
            Ok(config)
        })
    }

    async fn load_files(&self) -> Result<LoadedFiles, Rejection> {
        let record = self.state().record.clone();
        let mut config = self.read_files(&record)?;
        let key_file = keys::read(&self.parts.config.node.identity_keys);
        let identity_keys = key_file.map_err(Rejection::from_error)?.map(Arc::unwrap_or_clone);
        if let Some(keys) = &identity_keys {
            self.check_keys(keys, None).await?;
        }
        // Check the message settings against the identity key file that this process started with,
        // because a new path takes effect only after a restart.
        let key_path = self.parts.config.node.identity_keys.clone();
        let key_path = std::mem::replace(&mut config.node.identity_keys, key_path);
        let messenger = messages::load(&config).map_err(Rejection::from_error)?;
        config.node.identity_keys = key_path;
        Ok(LoadedFiles { config, identity_keys, messenger })
    }

    /// Applies validated files, and returns the settings that changed.
    fn apply(&self, loaded: LoadedFiles) -> Result<Vec<String>, Rejection> {
        let LoadedFiles { config, identity_keys, messenger } = loaded;
        self.reload_credentials()?;
        let mut applied = changed_keys(&self.state().loaded, &config, ApplyTime::OnReload);
        let has_changed = |table: &str| applied.iter().any(|key| key.starts_with(table));
        crate::diagnostics::set_configuration(&config);
        if self.state().loaded.node.admission != config.node.admission {
            self.parts.rate_limiters.replace(&rate_limits::settings(&config.node.admission));
        }
        let secrets = messages::hash_secrets(&config);
        if has_changed("messages.") {
            self.parts.messenger.send_replace(messenger);
        } else if secrets != self.state().message_secrets {
            self.parts.messenger.send_replace(messenger);
            applied.push("messages".to_owned());
        }
        if identity_keys.is_some_and(|keys| self.load_keys(&keys)) {
            applied.push("identity_keys".to_owned());
        }
        self.publish_reloaded(&config);
        let mut state = self.state();
        state.loaded = config;
        state.message_secrets = secrets;
        Ok(applied)
    }

    /// Reloads the certificates and the callers file from the paths that the node started with. The
    /// node also polls these files, so this only makes a change take effect sooner.
    fn reload_credentials(&self) -> Result<(), Rejection> {
        let config = &self.parts.config;
        if let Some((tls, (files, node))) =
            self.parts.tls.as_ref().zip(keys::tls_files_and_subject(config))
        {
            tls.reload(&files, &node)
                .map_err(|error| Rejection::from_error(StartError::from(error)))?;
        }
        let Some(authenticator) = &self.parts.authenticator else { return Ok(()) };
        let reloaded = authenticator.reload(&config.node.callers, &config.cluster.name);
        reloaded.map_err(|problem| Rejection::from_error(keys::callers_error(config, problem)))
    }
}
