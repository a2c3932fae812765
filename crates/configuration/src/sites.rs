//! Sites: the data centres or cities that can fail as a whole.

use crate::cluster::Cluster;
use crate::error::ConfigurationError;
use crate::limits::SITE_NAME_BYTES_MAX;
use i18n::t;
use std::collections::{BTreeMap, BTreeSet};

/// Returns whether `name` is a valid site name.
#[must_use]
pub fn is_site_name(name: &str) -> bool {
    let is_allowed = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    (1..=SITE_NAME_BYTES_MAX).contains(&name.len()) && name.chars().all(is_allowed)
}

impl Cluster {
    /// Returns each member's site, by node ID; empty if the members have no sites.
    #[must_use]
    pub fn sites(&self) -> BTreeMap<u64, String> {
        let placed = self.members.iter().filter(|member| !member.site.is_empty());
        placed.map(|member| (member.node, member.site.clone())).collect()
    }

    /// Returns whether a node is in `leader_site`.
    #[must_use]
    pub fn is_in_leader_site(&self, node: u64) -> bool {
        self.sites().get(&node) == Some(&self.leader_site)
    }

    pub(super) fn check_sites(&self) -> Result<(), ConfigurationError> {
        let reject = |key, value: &String, range| {
            Err(ConfigurationError::OutOfRange { key, value: format!("{value:?}"), range })
        };
        let sites: BTreeSet<String> = self.sites().into_values().collect();
        let name_rule = || t!("config-site-name", most = SITE_NAME_BYTES_MAX);

        if let Some(site) = sites.iter().find(|site| !is_site_name(site)) {
            return reject("members.site", site, name_rule());
        }
        if let Some(site) = self.documents.sites.iter().find(|site| !is_site_name(site)) {
            return reject("documents.sites", site, name_rule());
        }

        let unplaced = self.members.iter().find(|member| member.site.is_empty());
        if let Some(member) = unplaced.filter(|_| !sites.is_empty()) {
            let range = t!("config-site-missing", node = member.node);
            return reject("members.site", &member.site, range);
        }

        if !self.leader_site.is_empty() && !sites.contains(&self.leader_site) {
            let range = t!("config-leader-site", sites = Vec::from_iter(sites).join(", "));
            return reject("leader_site", &self.leader_site, range);
        }
        Ok(())
    }
}
