//! Tells the replica and the gateway the sites, and the digests of the settings that are in force.

use super::Controller;
use super::reload::{ApplyTime, when_setting_applies};
use crate::limits::WATCHED_FILES_INTERVAL;
use configuration::Configuration;
use futures::FutureExt;
use std::sync::Weak;

/// The settings whose files a node reloads by itself, from the paths that it started with.
const WATCHED_FILES: [&str; 3] = ["callers", "tls.authorities", "tls.revoked"];

impl Controller {
    /// Publishes all the settings that the node started with, and then follows the watched files.
    pub(super) fn publish_deployment(&self) {
        self.publish_digests(&self.parts.config, |_| true);
        self.publish_reloaded(&self.parts.config);
        tokio::spawn(follow_watched_files(self.this.clone()).boxed());
    }

    /// Publishes the settings that take effect on a reload.
    pub(super) fn publish_reloaded(&self, config: &Configuration) {
        // The sites in `members` take effect now, although the membership does not.
        self.publish_digests(config, |key| when_setting_applies(key) != ApplyTime::OnRestart);
        self.publish_watched_files();

        let cluster = &config.cluster;
        let has_store = !self.parts.config.cluster.documents.to.is_empty();
        self.parts.replica.set_preferred_leader(cluster.is_in_leader_site(self.node_id()));
        self.parts.deployment.send_modify(|deployment| {
            deployment.sites = cluster.sites();
            deployment.document_sites =
                has_store.then(|| cluster.documents.sites.iter().cloned().collect());
        });
    }

    fn publish_watched_files(&self) {
        self.publish_digests(&self.parts.config, |key| WATCHED_FILES.contains(&key));
    }

    fn publish_digests(&self, config: &Configuration, is_selected: impl Fn(&str) -> bool) {
        let digests = tokio::task::block_in_place(|| config.setting_digests(is_selected));
        self.parts.deployment.send_modify(|deployment| deployment.setting_digests.extend(digests));
    }
}

async fn follow_watched_files(controller: Weak<Controller>) {
    loop {
        tokio::time::sleep(WATCHED_FILES_INTERVAL).await;
        let Some(controller) = controller.upgrade() else { return };
        controller.publish_watched_files();
    }
}
