//! Coordinates a change of the shared settings. Every member first accepts peers with either the
//! old or the new settings. Then the members restart one at a time, and finally each stops
//! accepting the old settings.

use super::coordinator::Coordinator;
use super::step::{Rejection, Step};
use super::transition::unready_member;
use api::v1::{
    ChangeSharedSettingsRequest, ChangeSharedSettingsResponse, ErrorReason, MemberSettings,
    SharedSettings, SharedSettingsChange,
};
use gateway::ControlError;
use i18n::t;
use replica::MemberStatus;

/// The fewest voters that keep a quorum while one of them restarts.
const ROLLING_RESTART_VOTERS_MIN: usize = 3;

impl Coordinator<'_> {
    /// Performs the next step of a rolling change to the cluster-wide settings in `request`.
    pub(super) async fn advance_change(
        &self,
        request: ChangeSharedSettingsRequest,
    ) -> Result<ChangeSharedSettingsResponse, ControlError> {
        let reports = self.reports().await;
        let is_underway = reports.iter().any(|report| report.change.is_some());
        let wanted = request.settings.unwrap_or_default();
        match self.take_step(&reports, wanted, request.validate_only).await {
            // During a change, a member that is down is most likely restarting.
            Err(ControlError { reason: ErrorReason::MemberNeeded, problem })
                if is_underway && !request.validate_only =>
            {
                Ok(ChangeSharedSettingsResponse { waiting_for: problem, ..Default::default() })
            }
            result => result,
        }
    }

    async fn take_step(
        &self,
        reports: &[MemberSettings],
        wanted: SharedSettings,
        validate_only: bool,
    ) -> Result<ChangeSharedSettingsResponse, ControlError> {
        if let Some(silent) = reports.iter().find(|report| !report.problem.is_empty()) {
            let problem = silent.problem.clone();
            return Err(ControlError { reason: ErrorReason::MemberNeeded, problem });
        }
        let status = self.controller.parts.replica.status();
        let leader = status.leader.map(|leader| leader.id.0);
        // The leader restarts last, so that leadership moves only once.
        let outdated = reports.iter().filter(|report| report.shared.as_ref() != Some(&wanted));
        let Some(next) = outdated.min_by_key(|report| Some(report.node_id) == leader) else {
            let is_finished = reports.iter().all(|report| report.change.is_none());
            if !is_finished && !validate_only {
                self.send_in_order(Step::Finish(())).await?;
            }
            let done = is_finished || !validate_only;
            return Ok(ChangeSharedSettingsResponse { done, ..Default::default() });
        };
        check_quorum(&status.members).map_err(|rejection| self.reject(rejection))?;
        let change = plan_change(reports, next, &wanted).map_err(|error| self.reject(error))?;
        if reports.iter().any(|report| report.change.as_ref() != Some(&change)) || validate_only {
            self.prepare_all(reports, change, validate_only).await?;
        }
        if validate_only {
            return Ok(ChangeSharedSettingsResponse::default());
        }
        if let Some(rejection) = unready_member(reports) {
            return Err(self.reject(rejection));
        }
        self.check_ports(reports, &wanted).await?;
        let member = self.members.iter().find(|member| member.id.0 == next.node_id);
        self.send(member.expect("each report is a member's"), Step::Restart(wanted), false).await?;
        Ok(ChangeSharedSettingsResponse { restarted_node_id: next.node_id, ..Default::default() })
    }

    async fn prepare_all(
        &self,
        reports: &[MemberSettings],
        change: SharedSettingsChange,
        validate_only: bool,
    ) -> Result<(), ControlError> {
        self.try_broadcast(Step::Prepare(change.clone()), true).await?;
        // Members may be unready precisely because their settings differ, which this step fixes.
        if let Some(rejection) = unready_member(reports)
            && all_share_settings(reports)
        {
            return Err(self.reject(rejection));
        }
        if validate_only { Ok(()) } else { self.send_in_order(Step::Prepare(change)).await }
    }

    /// Checks that the members reach each other on the new peer ports, before any member restarts
    /// to use them. If they do not and none has restarted yet, abandons the change.
    async fn check_ports(
        &self,
        reports: &[MemberSettings],
        wanted: &SharedSettings,
    ) -> Result<(), ControlError> {
        let mut running = reports.iter().filter_map(|report| report.shared.as_ref());
        if running.all(|shared| shared.peer_port_offset == wanted.peer_port_offset) {
            return Ok(());
        }
        let probed = self.try_broadcast(Step::Probe(wanted.peer_port_offset), false).await;
        if probed.is_err() && all_share_settings(reports) {
            self.send_in_order(Step::Finish(())).await?;
        }
        probed.map(drop)
    }
}

/// Checks that a majority of the voters stays available while any one restarts. As in a membership
/// change, a drained voter counts as unavailable, because it may be stopped at any time.
fn check_quorum(members: &[MemberStatus]) -> Result<(), Rejection> {
    let voters = members.iter().filter(|member| member.is_voter).count();
    if voters < ROLLING_RESTART_VOTERS_MIN {
        return Err(Rejection::invalid(t!("settings-too-few-voters", voters)));
    }
    let drained: Vec<_> =
        members.iter().filter(|member| member.is_voter && member.is_drained).collect();
    let available = (voters - drained.len()).saturating_sub(1);
    match drained.first().map(|status| status.member.id.0) {
        Some(node) if available <= voters / 2 => {
            Err(Rejection::invalid(t!("settings-voter-drained", node)))
        }
        _ => Ok(()),
    }
}

fn all_share_settings(reports: &[MemberSettings]) -> bool {
    reports.windows(2).all(|pair| pair[0].shared == pair[1].shared)
}

/// Returns the unfinished change if `wanted` equals its old or its new settings. Otherwise returns
/// a new change.
fn plan_change(
    reports: &[MemberSettings],
    outdated: &MemberSettings,
    wanted: &SharedSettings,
) -> Result<SharedSettingsChange, Rejection> {
    let wanted = Some(wanted.clone());
    match reports.iter().find_map(|report| report.change.as_ref()) {
        None => Ok(SharedSettingsChange { before: outdated.shared.clone(), after: wanted }),
        Some(change) if change.before == wanted || change.after == wanted => Ok(change.clone()),
        Some(_) => Err(Rejection::invalid(t!("settings-other-change"))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use replica::{Member, NodeId};

    #[test]
    fn drained_voter_does_not_count_towards_the_quorum() {
        // Node 6 is a drained read replica.
        let allows_restart = |voters: u64, drained: u64| {
            let status = |id: u64| MemberStatus {
                member: Member { id: NodeId(id), address: String::new() },
                is_voter: id <= voters,
                is_read_replica: id > voters,
                is_drained: id <= drained || id > voters,
                revision: None,
                level: None,
                is_silent: false,
            };
            check_quorum(&(1..=voters).chain([6]).map(status).collect::<Vec<_>>()).is_ok()
        };
        assert!(allows_restart(3, 0) && allows_restart(5, 1));
        assert!(!allows_restart(2, 0) && !allows_restart(3, 1) && !allows_restart(5, 2));
    }
}
