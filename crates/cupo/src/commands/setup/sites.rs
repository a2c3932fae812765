//! The options that place nodes in sites.

use super::members::ClusterFile;
use super::{edit, machine};
use clap::Args;
use configuration::limits::SITE_NAME_BYTES_MAX;
use configuration::{Address, is_site_name};
use errors::LocalError;
use i18n::{Texts, localize, t};
use input::values::ValueError;
use std::collections::BTreeMap;
use std::path::Path;

/// The timing of a new cluster in several sites. A heartbeat, which is also the timeout of an
/// append, allows for a round trip across Mexico and a sync. The followers replace a silent leader
/// after 1.3 to 1.6 seconds, so a few retransmissions cause no election.
const DISTANT_CONSENSUS: &str = "
# For sites in different cities. To change these values later, use `cupo settings apply`.
[consensus]
heartbeat_milliseconds = 150
election_minimum_milliseconds = 500
election_maximum_milliseconds = 800
";

/// The sites, and the one that leads.
#[derive(Clone, Debug, Args)]
pub(super) struct SiteOptions {
    #[arg(long = "site", value_name = "NAME=HOST,…", value_parser = parse_site,
        help = localize(t!("setup-help-site")))]
    pub sites: Vec<Site>,
    #[arg(long, value_name = "NAME", value_parser = parse_name,
        help = localize(t!("setup-help-leader-site")))]
    pub leader_site: Option<String>,
}

/// A site and some of its machines.
#[derive(Clone, Debug)]
pub(super) struct Site {
    pub name: String,
    pub machines: Vec<Address>,
}

fn parse_name(text: &str) -> Result<String, ValueError> {
    let invalid =
        || ValueError::FormattedMessage(t!("config-site-name", most = SITE_NAME_BYTES_MAX));
    is_site_name(text).then(|| text.to_owned()).ok_or_else(invalid)
}

fn parse_site(text: &str) -> Result<Site, ValueError> {
    let invalid = || ValueError::FormattedMessage(t!("setup-site-invalid").into());
    let (name, machines) = text.split_once('=').ok_or_else(invalid)?;
    let name = parse_name(name)?;
    let machines = machines.split(',').map(machine::parse).collect::<Result<_, _>>()?;
    Ok(Site { name, machines })
}

impl SiteOptions {
    /// Sets the leader's site in the text of `file`, whose members are final. A new cluster in
    /// several sites is led from the first, and gets timeouts that suit the distance.
    pub fn apply(
        &self,
        cluster: &mut ClusterFile,
        file: &Path,
        is_new: bool,
    ) -> Result<(), LocalError> {
        let sizes = site_sizes(cluster);
        let unplaced = cluster.members.iter().find(|member| member.site.is_empty());
        if let Some(member) = unplaced.filter(|_| !sizes.is_empty()) {
            return Err(LocalError::impossible(t!("setup-site-missing", address = member.address)));
        }

        let first = self.sites.first().map(|site| &site.name).filter(|_| is_new && sizes.len() > 1);
        let chosen = self.leader_site.as_ref().or(first);
        let site = chosen.unwrap_or(&cluster.leader_site);
        if !site.is_empty() && !sizes.contains_key(site.as_str()) {
            return Err(LocalError::impossible(t!("setup-leader-site-unknown", site)));
        }

        let Some(chosen) = chosen else { return Ok(()) };
        let mut text = edit::set(&cluster.text, file, "leader_site", Some(chosen.as_str().into()))?;
        if first.is_some() {
            text.push_str(DISTANT_CONSENSUS);
        }
        *cluster = ClusterFile::parse(text, file)?;
        Ok(())
    }
}

/// Returns how many members each site has.
fn site_sizes(cluster: &ClusterFile) -> BTreeMap<&str, usize> {
    let mut sizes = BTreeMap::new();
    for member in cluster.members.iter().filter(|member| !member.site.is_empty()) {
        *sizes.entry(member.site.as_str()).or_default() += 1;
    }
    sizes
}

/// Returns the warnings about a layout. The folder does not show which members are read replicas,
/// so all count as voters.
pub(super) fn advice(cluster: &ClusterFile) -> Vec<Texts<String>> {
    let sizes = site_sizes(cluster);
    let vital = sizes.iter().filter(|(_, size)| **size * 2 >= cluster.members.len());
    let mut advice: Vec<_> = vital.map(|(site, _)| t!("setup-site-holds-quorum", site)).collect();

    if sizes.len() > 1 && cluster.consensus.is_none() {
        advice.push(t!("setup-site-timeouts", settings = DISTANT_CONSENSUS));
    }
    if !sizes.is_empty() && cluster.documents.as_ref().is_some_and(|store| store.sites.len() < 2) {
        advice.push(t!("health-documents-in-one-site-remedy").into());
    }
    advice
}
