//! Computes the metrics about the deployment: whether the cluster survives the loss of a site, and
//! whether the nodes have the same settings.

use super::catalogue::{DOCUMENT_SITES, SETTING_VARIANTS, SITE_SPARE_VOTERS};
use super::samples::Samples;
use crate::control::Deployment;
use prost::Message;
use replica::MemberStatus;
use std::collections::{BTreeMap, BTreeSet};

/// The digests of a node's settings. They follow its health report in the same bytes, so the field
/// number must not be one of the report's. A release that does not compare settings skips them.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct SettingDigests {
    #[prost(fixed64, repeated, tag = "340")]
    digests: Vec<u64>,
}

impl SettingDigests {
    pub fn new(deployment: &Deployment) -> Self {
        Self { digests: deployment.setting_digests.values().copied().collect() }
    }

    /// Returns this node's digest of the setting that `other` is a digest of, if its release has
    /// that setting.
    fn find(&self, other: u64) -> Option<u64> {
        self.digests.iter().copied().find(|digest| digest >> 32 == other >> 32)
    }
}

/// Adds what the loss of each site would leave. A cluster without sites gets no such metrics.
pub(crate) fn add_sites(samples: &mut Samples, deployment: &Deployment, members: &[MemberStatus]) {
    if deployment.sites.is_empty() {
        return;
    }

    let voters = || members.iter().filter(|entry| entry.is_voter);
    let site_of = |entry: &MemberStatus| deployment.sites.get(&entry.member.id.0);
    let quorum = voters().count() / 2 + 1;
    // A site that is already down has nothing more to lose.
    let running: Vec<_> = voters().filter(|entry| !entry.is_silent).map(site_of).collect();
    for site in BTreeSet::from_iter(running.iter().flatten()) {
        // A voter that cluster.toml does not list could be in any site.
        let remaining = running.iter().flatten().filter(|other| *other != site).count();
        samples.add(SITE_SPARE_VOTERS, &[site], remaining as f64 - quorum as f64);
    }

    if let Some(sites) = &deployment.document_sites {
        let names: Vec<&str> = sites.iter().map(String::as_str).collect();
        samples.add(DOCUMENT_SITES, &[], sites.len()).detail = names.join(", ");
    }
}

/// Adds each setting on which `nodes` disagree, with the groups of nodes that agree.
pub(crate) fn add_differing_settings(
    samples: &mut Samples,
    deployment: &Deployment,
    nodes: &BTreeMap<u64, SettingDigests>,
) {
    for (key, own) in &deployment.setting_digests {
        let mut groups: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
        for (node, digests) in nodes {
            if let Some(digest) = digests.find(*own) {
                groups.entry(digest).or_default().push(*node);
            }
        }
        if groups.len() < 2 {
            continue;
        }

        let list = |group: Vec<u64>| Vec::from_iter(group.iter().map(u64::to_string)).join(", ");
        let groups: Vec<String> =
            BTreeSet::from_iter(groups.into_values()).into_iter().map(list).collect();
        samples.add(SETTING_VARIANTS, &[key], groups.len()).detail = groups.join(" ≠ ");
    }
}
