//! Describes this node and its cluster's members.

use crate::state::GatewayState;
use api::health::{LOADING_FIGURE, REQUEST_FLOOR_FIGURE, TIME_FIGURE};
use api::{time, v1};
use ledger::Digest;
use ledger::model::{FeatureLevel, Moment};
use replica::{Member, MemberStatus, Role, TaskFailure};
use std::collections::BTreeMap;

pub(crate) fn member_message(gateway: &GatewayState, entry: &MemberStatus) -> v1::Member {
    let Member { id, address } = &entry.member;
    v1::Member {
        id: id.0,
        address: address.clone(),
        voter: entry.is_voter,
        read_replica: entry.is_read_replica,
        drained: entry.is_drained,
        site: gateway.settings.deployment.borrow().sites.get(&id.0).cloned().unwrap_or_default(),
    }
}

pub(crate) fn status_response(gateway: &GatewayState) -> v1::GetStatusResponse {
    let status = gateway.replica.status();
    let view = gateway.replica.view();
    let leader = status.leader.as_ref();
    let age =
        status.staleness.map_or_else(|| "never".to_owned(), |age| age.as_millis().to_string());
    let metrics = [
        ("log.last", status.log.last.to_string()),
        ("log.applied", status.log.applied.to_string()),
        ("log.covered", status.log.checkpointed.to_string()),
        ("log.purged", status.log.purged.to_string()),
        ("age.millis", age),
        ("commands.waiting", status.queued_commands.to_string()),
        ("disk.full", status.disk_full.to_string()),
        ("clock.off", status.clock_skewed.to_string()),
        ("state.diverged", status.diverged.to_string()),
        ("tasks.failures", gateway.replica.failures().total().to_string()),
    ];
    let mut metrics: BTreeMap<String, String> =
        metrics.map(|(name, value)| (name.to_owned(), value)).into();
    let reading = gateway.replica.time();
    if reading.unconfirmed().is_none()
        && let Some(now) = reading.trusted.or(reading.wall)
    {
        metrics.insert(TIME_FIGURE.to_owned(), now.max(status.moment).micros().to_string());
        metrics.insert(REQUEST_FLOOR_FIGURE.to_owned(), view.request_floor().micros().to_string());
    }
    if let Some(percent) = gateway.replica.load_percent() {
        metrics.insert(LOADING_FIGURE.to_owned(), percent.to_string());
    }
    if let Some(revision) = status.indexed_revision {
        metrics.insert("history.revision".to_owned(), revision.0.to_string());
    }
    if let Some(attestation) = &gateway.settings.attestation {
        let key = hex::encode(attestation.signer.public_key());
        metrics.insert("signing.key".to_owned(), key);
        metrics.insert("jurisdiction".to_owned(), attestation.jurisdiction.to_string());
    }
    v1::GetStatusResponse {
        node_id: status.node.0,
        role: node_role_message(status.role).into(),
        leader_id: leader.map(|leader| leader.id.0),
        leader_address: leader.map_or_else(String::new, |leader| leader.address.clone()),
        term: status.term,
        members: status.members.iter().map(|it| member_message(gateway, it)).collect(),
        silent_member_ids: status
            .members
            .iter()
            .filter(|item| item.is_silent)
            .map(|item| item.member.id.0)
            .collect(),
        revision: status.revision.0,
        moment: time::timestamp(status.moment),
        digest: digest_to_hex(status.digest),
        incarnation: view.incarnation(),
        ready: gateway.is_ready(),
        facility_count: view.facility_count(),
        live_commitment_count: view.live_commitment_count(),
        agenda_count: view.agenda_count(),
        figures: metrics,
        level: status.level.0.into(),
        known_level: FeatureLevel::NEWEST.0.into(),
        task_failures: gateway.replica.failures().recent().into_iter().map(task_failure).collect(),
    }
}

fn task_failure(failure: TaskFailure) -> v1::TaskFailure {
    let TaskFailure { node, task, item, count, last_micros, stalled } = failure;
    let last_time = time::timestamp(Moment::from_micros(last_micros));
    v1::TaskFailure { node_id: node, task, item, count, last_time, stalled }
}

pub(crate) fn digest_to_hex(digest: Digest) -> String {
    format!("{:016x}", digest.0)
}

const fn node_role_message(role: Role) -> v1::NodeRole {
    match role {
        Role::Leader => v1::NodeRole::Leader,
        Role::Follower => v1::NodeRole::Follower,
        Role::Candidate => v1::NodeRole::Candidate,
        Role::Learner => v1::NodeRole::Learner,
        Role::Stopped => v1::NodeRole::Stopping,
    }
}
