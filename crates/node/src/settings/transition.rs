//! A member's part in a change of the shared settings.

use super::Controller;
use super::coordinator::Coordinator;
use super::step::Rejection;
use crate::data::IDENTITY_DIR;
use crate::error::StartError;
use crate::servers::Server;
use crate::shared_record::{SettingsRecord, fingerprint, with_shared_settings};
use api::v1::{MemberSettings, SharedSettings, SharedSettingsChange};
use configuration::Configuration;
use futures::FutureExt;
use i18n::t;
use std::net::SocketAddr;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

/// The minimum number of heartbeat intervals in a follower's election timeout, when the leader and
/// the follower run with different settings. Validation of cluster.toml requires the same ratio.
const HEARTBEATS_PER_TIMEOUT_MIN: u64 = 3;

/// Returns the address on which a node listens for peers with this port offset.
pub(crate) fn peer_address(config: &Configuration, offset: u16) -> SocketAddr {
    SocketAddr::new(config.node.listen.ip(), config.node.listen.port().saturating_add(offset))
}

impl Controller {
    /// Continues a change that was unfinished when this node started.
    pub(super) async fn resume_transition(&self) {
        let record = self.state().record.clone();
        if let Some(other) = record.transition_settings() {
            tracing::info!("settings: a change of the shared settings is unfinished");
            match self.bind_transition_port(other).await {
                Ok(listener) => self.accept_transition_peers(&record, listener),
                Err(Rejection { problem, .. }) => {
                    tracing::error!(problem = problem.en, "settings: cannot open the other port");
                    self.accept_transition_peers(&record, None);
                }
            }
        } else if fingerprint(&record.settings) != self.state().loaded.cluster.fingerprint() {
            tracing::warn!(
                "settings: cluster.toml is outdated; using the values of `cupo settings apply`"
            );
        }
    }

    /// Saves a settings change to disk, and starts to accept peers that run with either its old or
    /// its new settings.
    pub(super) async fn prepare(
        &self,
        change: SharedSettingsChange,
        validate_only: bool,
    ) -> Result<(), Rejection> {
        let record = self.state().record.clone();
        let running = self.running_settings();
        if record.change.as_ref() == Some(&change) {
            return Ok(());
        }
        if record.change.is_some() {
            return Err(Rejection::invalid(t!("settings-other-change")));
        }
        let is_a_side = [&change.before, &change.after].contains(&&Some(running.clone()));
        let record = record.with_change(change);
        let other = if is_a_side { record.transition_settings() } else { None };
        let other = other.ok_or_else(|| Rejection::invalid(t!("settings-neither-side")))?;
        self.check_can_start(&record, other)?;
        check_transition(&running, other)?;
        let listener = self.bind_transition_port(other).await?;
        if !validate_only {
            self.save(&record)?;
            self.accept_transition_peers(&record, listener);
            tracing::info!("settings: a change of the shared settings has begun");
        }
        Ok(())
    }

    /// Checks that this node would start with these settings and its present files.
    fn check_can_start(
        &self,
        record: &SettingsRecord,
        with: &SharedSettings,
    ) -> Result<(), Rejection> {
        let mut config = self.read_files(record)?;
        let running = &self.parts.config.node;
        let node = &config.node;
        if (node.node, node.listen, &node.data) != (running.node, running.listen, &running.data) {
            return Err(Rejection::invalid(t!("settings-node-moved")));
        }
        config.cluster = with_shared_settings(&config.cluster, with);
        config.cluster.check().map_err(Rejection::from_error)?;
        let jurisdiction = config.node.parsed_jurisdiction();
        if !config.cluster.allowed_jurisdictions().contains(&jurisdiction) {
            return Err(Rejection::invalid(t!("settings-outside-jurisdiction", jurisdiction)));
        }
        Ok(())
    }

    /// Binds the peer port of the settings that this node is changing to or from, if that port
    /// differs from the one in use.
    async fn bind_transition_port(
        &self,
        other: &SharedSettings,
    ) -> Result<Option<TcpListener>, Rejection> {
        let config = &self.parts.config;
        let offset = with_shared_settings(&config.cluster, other).peer_port_offset;
        if offset == config.cluster.peer_port_offset {
            return Ok(None);
        }
        let address = peer_address(config, offset);
        let failed = |error| StartError::BindFailed { address: address.to_string(), error };
        TcpListener::bind(address).await.map(Some).map_err(failed).map_err(Rejection::from_error)
    }

    /// While `record` has an unfinished change, also accepts peers that run with the settings that
    /// this node is changing to or from. Otherwise stops accepting such peers.
    fn accept_transition_peers(&self, record: &SettingsRecord, listener: Option<TcpListener>) {
        let other = record.transition_settings().map(fingerprint);
        self.parts.replica.agreement().set_transition_fingerprint(other);
        self.parts.reload_status.send_modify(|status| status.change_unfinished = other.is_some());
        let server = listener.map(|listener| {
            let stop = CancellationToken::new();
            let server = self.parts.peer_server.clone().with_stop_token(stop.clone());
            Server::spawn("peer-server", server.serve(listener), stop)
        });
        if let Some(old) = std::mem::replace(&mut self.state().second_peer_server, server) {
            tokio::spawn(old.stop().boxed());
        }
    }

    fn save(&self, record: &SettingsRecord) -> Result<(), Rejection> {
        let written = record.write(&*self.parts.disk, IDENTITY_DIR);
        written.map_err(StartError::from).map_err(Rejection::from_error)?;
        self.state().record = record.clone();
        Ok(())
    }

    /// Checks that this node reaches every member with another port offset.
    pub(super) async fn probe_peer_ports(&self, offset: u32) -> Result<(), Rejection> {
        let network = self.parts.network.with_port_offset(u16::try_from(offset).unwrap_or(0));
        let coordinator = Coordinator { network: &network, ..Coordinator::for_reports(self) };
        match coordinator.reports().await.iter().find(|report| !report.problem.is_empty()) {
            Some(MemberSettings { node_id: node, .. }) => {
                Err(Rejection::invalid(t!("settings-port-unreachable", node, offset)))
            }
            None => Ok(()),
        }
    }

    /// Restarts this node with `settings`, if the cluster stays available while the node is down.
    pub(super) async fn restart_with(&self, settings: SharedSettings) -> Result<(), Rejection> {
        let mut record = self.state().record.clone();
        if record.settings == settings {
            return Ok(());
        }
        if record.transition_settings() != Some(&settings) {
            return Err(Rejection::invalid(t!("settings-other-change")));
        }
        self.check_can_start(&record, &settings)?;
        record.settings = settings;
        let is_prepared = |peer: &MemberSettings| peer.change == record.change;
        self.change_exclusively(is_prepared, || self.save(&record)).await?;
        tracing::info!("settings: restarting with the new shared settings");
        self.restart.notify_one();
        Ok(())
    }

    /// Ends the change, if every member runs with this node's settings.
    pub(super) async fn finish_transition(&self) -> Result<(), Rejection> {
        let mut record = self.state().record.clone();
        if record.change.take().is_none() {
            return Ok(());
        }
        let agrees = |peer: &MemberSettings| peer.shared.as_ref() == Some(&record.settings);
        self.change_exclusively(agrees, || self.save(&record)).await?;
        self.accept_transition_peers(&record, None);
        self.state().is_changing = false;
        tracing::info!("settings: the change of the shared settings has ended");
        Ok(())
    }

    /// Runs `change` if every peer is ready and satisfies `is_expected`. On success, this node's
    /// `is_changing` flag stays set. The flag is set before the peers are queried, so if two
    /// members try at the same time, at least one sees the other's flag and gives up.
    async fn change_exclusively(
        &self,
        is_expected: impl Fn(&MemberSettings) -> bool,
        change: impl FnOnce() -> Result<(), Rejection>,
    ) -> Result<(), Rejection> {
        let busy = |node: u64| Rejection::member_needed(t!("settings-member-changing", node));
        if std::mem::replace(&mut self.state().is_changing, true) {
            return Err(busy(self.node_id()));
        }
        let mut peers = Coordinator::for_reports(self).reports().await;
        peers.retain(|peer| peer.node_id != self.node_id());
        let unexpected = peers.iter().find(|peer| !is_expected(peer));
        let rejection = unready_member(&peers).or(unexpected.map(|peer| busy(peer.node_id)));
        let result = rejection.map_or_else(change, Err);
        self.state().is_changing = result.is_ok();
        result
    }
}

/// Returns a rejection for the first member that is down or not ready.
pub(super) fn unready_member(reports: &[MemberSettings]) -> Option<Rejection> {
    let MemberSettings { node_id: node, changing, .. } =
        reports.iter().find(|report| report.changing || !report.ready)?;
    Some(Rejection::member_needed(if *changing {
        t!("settings-member-changing", node)
    } else {
        t!("settings-member-not-ready", node)
    }))
}

/// Checks that members with the old settings and members with the new settings can form one
/// cluster.
fn check_transition(one: &SharedSettings, other: &SharedSettings) -> Result<(), Rejection> {
    if (&one.name, one.incarnation) != (&other.name, other.incarnation) {
        let name = &one.name;
        let incarnation = one.incarnation;
        return Err(Rejection::invalid(t!("settings-other-cluster", name, incarnation)));
    }
    for (leader, follower) in [(one, other), (other, one)] {
        // A follower starts an election once the leader's lease and then its own minimum election
        // timeout have passed.
        let timeout =
            follower.election_maximum_milliseconds + follower.election_minimum_milliseconds;
        let heartbeat = leader.heartbeat_milliseconds;
        if heartbeat * HEARTBEATS_PER_TIMEOUT_MIN > timeout {
            return Err(Rejection::invalid(t!("settings-timing-too-far", heartbeat, timeout)));
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn timing(heartbeat: u64, minimum: u64, maximum: u64) -> SharedSettings {
        SharedSettings {
            heartbeat_milliseconds: heartbeat,
            election_minimum_milliseconds: minimum,
            election_maximum_milliseconds: maximum,
            ..SharedSettings::default()
        }
    }

    #[test]
    fn large_election_timing_change_needs_an_intermediate_step() {
        let fast = timing(100, 300, 400);
        let slow = timing(1_000, 3_000, 4_000);
        let between = timing(100, 3_000, 4_000);
        assert!(check_transition(&fast, &slow).is_err() && check_transition(&slow, &fast).is_err());
        assert!(check_transition(&fast, &between).is_ok());
        assert!(check_transition(&between, &slow).is_ok());
        assert!(check_transition(&fast, &timing(200, 600, 800)).is_ok());
    }
}
