//! The cluster service: status, membership, upgrades and snapshots.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::{MEMBERSHIP_CATCH_UP_TIMEOUT, PAGE_SIZE_MAX};
use crate::node_status::cluster::{digest_to_hex, member_message, status_response};
use crate::pagination;
use crate::state::GatewayState;
use crate::streams::backup::SnapshotCopy;
use crate::streams::watch::Watch;
use crate::streams::{backup, watch};
use api::v1::ErrorReason;
use api::{FieldError, Problem, time, v1};
use i18n::t;
use ledger::model::{Author, FeatureLevel};
use replica::{Consistency, Instant, Member, MemberLevel, MemberStatus, MembershipError, NodeId};
use std::future::Future;
use std::sync::Arc;
use tonic::{Code, Request, Response, Status};
use v1::cluster_service_server::ClusterService;

/// The cluster service.
pub(crate) struct ClusterHandler(pub Arc<GatewayState>);

impl ClusterService for ClusterHandler {
    type CopySnapshotStream = SnapshotCopy;
    type WatchStream = Watch;

    async fn get_status(
        &self,
        request: Request<v1::GetStatusRequest>,
    ) -> Result<Response<v1::GetStatusResponse>, Status> {
        let (call, _) = self.0.begin(request)?;
        call.respond(Ok(status_response(&self.0)))
    }

    async fn list_members(
        &self,
        request: Request<v1::ListMembersRequest>,
    ) -> Result<Response<v1::ListMembersResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        call.respond(list_members(&self.0, &input))
    }

    async fn initialize(
        &self,
        request: Request<v1::InitializeRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let read = |(index, member)| {
            read_member(Some(member)).map_err(|error| error.within_item("members", index))
        };
        let members: Result<Vec<_>, _> = input.members.iter().enumerate().map(read).collect();
        let change = async {
            self.0.replica.initialize(members?).await?;
            // The cluster exists even if this fails, and `Upgrade` repeats it.
            let author = call.caller.author.unwrap_or(Author::CLUSTER);
            if let Err(error) = self.0.replica.raise_level(Some(author), call.deadline).await {
                tracing::warn!(%error, "the new cluster is not at the newest feature level");
            }
            Ok(())
        };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn join(
        &self,
        request: Request<v1::JoinRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let member = read_member(input.member.as_ref());
        let change = async { Ok(self.0.replica.join(member?).await?) };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn replace(
        &self,
        request: Request<v1::ReplaceRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let member = read_member(input.member.as_ref());
        let dead = NodeId(input.dead_id);
        let change = async {
            let member = member?;
            check_replacement(dead, &member)?;
            Ok(self.0.replica.replace(dead, member).await?)
        };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn remove(
        &self,
        request: Request<v1::RemoveRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let change = async {
            check_removal(&self.0.replica.status().members, NodeId(input.id))?;
            Ok(self.0.replica.remove(NodeId(input.id)).await?)
        };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn add_read_replica(
        &self,
        request: Request<v1::AddReadReplicaRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let member = read_member(input.member.as_ref());
        let change = async { Ok(self.0.replica.add_read_replica(member?).await?) };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn promote(
        &self,
        request: Request<v1::PromoteRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let change = async { Ok(self.0.replica.promote(read_node_id(input.id)?).await?) };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn drain(
        &self,
        request: Request<v1::DrainRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let change = async { Ok(self.0.replica.drain(read_node_id(input.id)?).await?) };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn undrain(
        &self,
        request: Request<v1::UndrainRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let change = async { Ok(self.0.replica.undrain(read_node_id(input.id)?).await?) };
        call.respond(self.apply_membership_change(&call, change).await)
    }

    async fn transfer_leadership(
        &self,
        request: Request<v1::TransferLeadershipRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let to = input.id.map(read_node_id).transpose();
        let change = async { Ok(self.0.replica.transfer_leadership(to?).await?) };
        let response = self.apply_membership_change(&call, change).await;
        call.respond(response.and_then(|response| check_leader(response, input.id)))
    }

    async fn confirm_time(
        &self,
        request: Request<v1::ConfirmTimeRequest>,
    ) -> Result<Response<v1::ConfirmTimeResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let confirmed = async {
            let missing = || FieldError::new("current_time", Problem::Missing);
            let stated = time::moment("current_time", &input.current_time.ok_or_else(missing)?)?;
            let now = self.0.replica.confirm_time(stated, call.deadline).await?;
            Ok(v1::ConfirmTimeResponse { cluster_time: time::timestamp(now) })
        };
        call.respond(confirmed.await)
    }

    async fn upgrade(
        &self,
        request: Request<v1::UpgradeRequest>,
    ) -> Result<Response<v1::UpgradeResponse>, Status> {
        let (call, input) = self.0.begin(request)?;
        let upgraded = async {
            let replica = &self.0.replica;
            let mut level = replica.status().level;
            if !input.validate_only {
                let author = call.caller.resolve_author(input.author.as_ref())?;
                level = replica.raise_level(author, call.deadline).await?;
            }
            Ok(upgrade_response(level, &replica.member_levels().await))
        };
        let upgraded = tokio::time::timeout_at(call.deadline, upgraded).await;
        call.respond(upgraded.unwrap_or(Err(ErrorReason::OutcomeUnknown.into())))
    }

    async fn save_snapshot(
        &self,
        request: Request<v1::SaveSnapshotRequest>,
    ) -> Result<Response<v1::SaveSnapshotResponse>, Status> {
        let (call, _) = self.0.begin(request)?;
        let saved = async {
            let view = self.0.replica.view();
            let problem = |problem: String| {
                ApiError::lower_layer_failure(ErrorReason::SnapshotFailed, problem)
            };
            let timed_out = || {
                ApiError::lower_layer_failure(
                    ErrorReason::SnapshotFailed,
                    "it is still in progress",
                )
            };
            let written = tokio::time::timeout_at(call.deadline, self.0.replica.checkpoint_now());
            written.await.map_err(|_| timed_out())??;
            // Report the newest checkpoint, which may be newer than the view read above. Before the
            // first commit there is no checkpoint, so report the view instead.
            let newest = self.0.replica.newest_checkpoint().map_err(problem)?;
            let (revision, digest) = newest.map_or_else(
                || (view.revision(), view.digest()),
                |newest| (newest.revision(), newest.digest()),
            );
            Ok(v1::SaveSnapshotResponse { revision: revision.0, digest: digest_to_hex(digest) })
        };
        call.respond(saved.await)
    }

    async fn copy_snapshot(
        &self,
        request: Request<v1::CopySnapshotRequest>,
    ) -> Result<Response<Self::CopySnapshotStream>, Status> {
        let (call, input) = self.0.begin(request)?;
        call.respond(backup::open(&self.0, &call, &input).await)
    }

    async fn verify_snapshot(
        &self,
        request: Request<v1::VerifySnapshotRequest>,
    ) -> Result<Response<v1::VerifySnapshotResponse>, Status> {
        let (call, _) = self.0.begin(request)?;
        let replica = self.0.replica.clone();
        let report =
            self.0.integrity_scan.join(move || replica.check_integrity(), call.deadline).await;
        call.respond(report.map(|report| v1::VerifySnapshotResponse {
            revision: report.revision.0,
            digest: digest_to_hex(report.digest),
            recomputed_digest: digest_to_hex(report.recomputed_digest),
            equal: report.digest == report.recomputed_digest,
            checkpoint_bytes: report.checkpoint_bytes,
            journal_revision: report.journal_revision.0,
            damage: report.corruption.unwrap_or_default(),
        }))
    }

    async fn watch(
        &self,
        request: Request<v1::WatchRequest>,
    ) -> Result<Response<Self::WatchStream>, Status> {
        let (call, input) = self.0.begin(request)?;
        call.respond(watch::open(&self.0, &call, &input).await)
    }
}

impl ClusterHandler {
    /// Applies a membership change and returns the resulting members. If the caller's deadline
    /// passes first, the call fails with `OutcomeUnknown`, but the change may still complete.
    async fn apply_membership_change(
        &self,
        call: &CallContext,
        change: impl Future<Output = Result<(), ApiError>>,
    ) -> Result<v1::MembershipResponse, ApiError> {
        let changed = tokio::time::timeout_at(call.deadline, change);
        changed.await.map_err(|_| ErrorReason::OutcomeUnknown)??;
        // The leader made the change, and this node may not have seen it yet. The change remains
        // committed even if this read fails.
        let deadline = call.deadline.min(Instant::now() + MEMBERSHIP_CATCH_UP_TIMEOUT);
        drop(self.0.replica.read(Consistency::Linearizable, deadline).await);
        let status = self.0.replica.status();
        Ok(v1::MembershipResponse {
            members: status.members.iter().map(|it| member_message(&self.0, it)).collect(),
            leader_id: status.leader.map(|leader| leader.id.0),
        })
    }
}

/// Fails a leadership transfer whose response would not show the requested leader, because another
/// election followed or this node has not seen the result yet.
fn check_leader(
    response: v1::MembershipResponse,
    requested: Option<u64>,
) -> Result<v1::MembershipResponse, ApiError> {
    if response.leader_id.is_some_and(|leader| requested.is_none_or(|id| id == leader)) {
        return Ok(response);
    }
    let reason = String::from("the new leader is not confirmed");
    Err(MembershipError::Incomplete { reason }.into())
}

/// Rejects a replacement whose new node has the same ID as the dead node.
fn check_replacement(dead: NodeId, new: &Member) -> Result<(), ApiError> {
    if dead != new.id {
        return Ok(());
    }
    Err(ApiError::invalid_membership(Code::InvalidArgument, t!("api-replacement-reuses-id", dead)))
}

/// Rejects removing the last voter.
fn check_removal(members: &[MemberStatus], id: NodeId) -> Result<(), ApiError> {
    let mut voters = members.iter().filter(|entry| entry.is_voter);
    let last = voters.next().is_some_and(|entry| entry.member.id == id) && voters.next().is_none();
    if !last {
        return Ok(());
    }
    Err(ApiError::invalid_membership(Code::FailedPrecondition, t!("api-last-voter", id)))
}

fn read_node_id(id: u64) -> Result<NodeId, FieldError> {
    if id == 0 { Err(FieldError::new("id", Problem::Missing)) } else { Ok(NodeId(id)) }
}

fn read_member(member_input: Option<&v1::Member>) -> Result<Member, FieldError> {
    let missing = |field: &str| FieldError::new(field, Problem::Missing);
    let member_input = member_input.ok_or_else(|| missing("member"))?;
    let id = read_node_id(member_input.id)?;
    if member_input.address.is_empty() {
        return Err(missing("address"));
    }
    Ok(Member { id, address: member_input.address.clone() })
}

fn upgrade_response(level: FeatureLevel, members: &[MemberLevel]) -> v1::UpgradeResponse {
    let newest = members.iter().filter_map(|item| item.supported.as_ref().ok()).max();
    let levels = members.iter().map(|MemberLevel { member, supported }| v1::MemberLevel {
        id: member.id.0,
        address: member.address.clone(),
        known_level: supported.as_ref().map_or(0, |level| level.0.into()),
        problem: supported.as_ref().err().cloned().unwrap_or_default(),
    });
    v1::UpgradeResponse {
        level: level.0.into(),
        newest_level: newest.map_or(level, |newest| level.max(*newest)).0.into(),
        members: levels.collect(),
    }
}

fn list_members(
    gateway: &GatewayState,
    input: &v1::ListMembersRequest,
) -> Result<v1::ListMembersResponse, ApiError> {
    let status = gateway.replica.status();
    // Paginate by position in the current member list. Members are few and rarely change, so the
    // pages need not come from the same revision.
    let token = pagination::PageToken::<u64>::read(&input.page_token, 0)?;
    let from = token.map_or(0, |token| usize::try_from(token.key).unwrap_or(usize::MAX));
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let mut rest = status.members.iter().skip(from);
    let members: Vec<_> = rest.by_ref().take(size).map(|it| member_message(gateway, it)).collect();
    let next = rest.next().map(|_| (from + members.len()) as u64);
    let token = next.map(|from| pagination::PageToken::new(status.revision, from, 0).text());
    Ok(v1::ListMembersResponse {
        members,
        next_page_token: token.unwrap_or_default(),
        revision: status.revision.0,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member_message(id: u64) -> Member {
        Member { id: NodeId(id), address: format!("h:{id}") }
    }

    fn members(voters: &[u64], learner: u64) -> Vec<MemberStatus> {
        let entry = |id: &u64| MemberStatus {
            member: member_message(*id),
            is_voter: *id != learner,
            is_read_replica: false,
            is_drained: false,
            is_silent: false,
            revision: None,
            level: None,
        };
        voters.iter().chain([&learner]).map(entry).collect()
    }

    #[test]
    fn replacement_needs_an_unused_id() {
        let check = |dead, new| check_replacement(NodeId(dead), &member_message(new));
        let reused = check(2, 2).expect_err("a voter's id cannot be reused");
        assert_eq!(reused.code(), Code::InvalidArgument);
        assert_eq!(check(2, 5), Ok(()));
    }

    #[test]
    fn last_voter_cannot_be_removed() {
        let last = check_removal(&members(&[1], 4), NodeId(1)).expect_err("it is the only voter");
        assert_eq!(last.code(), Code::FailedPrecondition);
        assert_eq!(check_removal(&members(&[1], 4), NodeId(4)), Ok(()));
        assert_eq!(check_removal(&members(&[1, 2], 4), NodeId(1)), Ok(()));
    }
}
