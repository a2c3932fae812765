//! The cluster service: status, membership, upgrades and snapshots.

use crate::admission::Call;
use crate::errors::Complaint;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::state::Edge;
use crate::streams::copy::{self, SnapshotCopy};
use crate::streams::watch::{self, Watch};
use i18n::t;
use ledger::Digest;
use ledger::model::{FeatureLevel, Moment};
use replica::{Member, MemberLevel, MemberStatus, MembershipError, NodeId, Role, TaskFailure};
use std::collections::BTreeMap;
use std::future::Future;
use std::sync::Arc;
use tonic::{Code, Request, Response, Status};
use v1::cluster_service_server::ClusterService;
use wire::v1::ErrorReason;
use wire::{FieldError, Problem, time, v1};

/// The cluster service.
pub(crate) struct Cluster(pub Arc<Edge>);

impl ClusterService for Cluster {
    type CopySnapshotStream = SnapshotCopy;
    type WatchStream = Watch;

    async fn get_status(
        &self,
        request: Request<v1::GetStatusRequest>,
    ) -> Result<Response<v1::GetStatusResponse>, Status> {
        let (call, _) = self.0.begin(request)?;
        call.answer(Ok(status(&self.0)))
    }

    async fn list_members(
        &self,
        request: Request<v1::ListMembersRequest>,
    ) -> Result<Response<v1::ListMembersResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(list_members(&self.0, &asked))
    }

    async fn initialize(
        &self,
        request: Request<v1::InitializeRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let read = |(index, member)| {
            read_member(Some(member)).map_err(|error| error.item("members", index))
        };
        let members: Result<Vec<_>, _> = asked.members.iter().enumerate().map(read).collect();
        let change = async { Ok(self.0.replica.initialize(members?).await?) };
        call.answer(self.changed(&call, change).await)
    }

    async fn join(
        &self,
        request: Request<v1::JoinRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let member = read_member(asked.member.as_ref());
        let change = async { Ok(self.0.replica.join(member?).await?) };
        call.answer(self.changed(&call, change).await)
    }

    async fn replace(
        &self,
        request: Request<v1::ReplaceRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let member = read_member(asked.member.as_ref());
        let dead = NodeId(asked.dead_id);
        let change = async {
            let member = member?;
            check_replacement(&self.0.replica.status().members, dead, &member)?;
            Ok(self.0.replica.replace(dead, member).await?)
        };
        call.answer(self.changed(&call, change).await)
    }

    async fn remove(
        &self,
        request: Request<v1::RemoveRequest>,
    ) -> Result<Response<v1::MembershipResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let change = async {
            check_removal(&self.0.replica.status().members, NodeId(asked.id))?;
            Ok(self.0.replica.remove(NodeId(asked.id)).await?)
        };
        call.answer(self.changed(&call, change).await)
    }

    async fn upgrade(
        &self,
        request: Request<v1::UpgradeRequest>,
    ) -> Result<Response<v1::UpgradeResponse>, Status> {
        let (call, asked) = self.0.begin(request)?;
        let upgraded = async {
            let replica = &self.0.replica;
            let mut level = replica.status().level;
            if !asked.validate_only {
                let author = call.who.author(asked.author.as_ref())?;
                level = replica.raise_level(author, call.until).await?;
            }
            Ok(upgrade(level, &replica.member_levels().await))
        };
        let upgraded = tokio::time::timeout_at(call.until, upgraded).await;
        call.answer(upgraded.unwrap_or(Err(ErrorReason::OutcomeUnknown.into())))
    }

    async fn save_snapshot(
        &self,
        request: Request<v1::SaveSnapshotRequest>,
    ) -> Result<Response<v1::SaveSnapshotResponse>, Status> {
        let (call, _) = self.0.begin(request)?;
        let saved = async {
            let view = self.0.replica.view();
            let problem = |problem: String| Complaint::failed(ErrorReason::SnapshotFailed, problem);
            let late = || Complaint::failed(ErrorReason::SnapshotFailed, "it is still in progress");
            let written = tokio::time::timeout_at(call.until, self.0.replica.checkpoint_now());
            written.await.map_err(|_| late())??;
            // The checkpoint may be newer than the view read above. Before the first commit there
            // is no checkpoint.
            let newest = self.0.replica.newest_checkpoint().map_err(problem)?;
            let (revision, digest) = newest.map_or_else(
                || (view.revision(), view.digest()),
                |newest| (newest.revision(), newest.digest()),
            );
            Ok(v1::SaveSnapshotResponse { revision: revision.0, digest: hexadecimal(digest) })
        };
        call.answer(saved.await)
    }

    async fn copy_snapshot(
        &self,
        request: Request<v1::CopySnapshotRequest>,
    ) -> Result<Response<Self::CopySnapshotStream>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(copy::open(&self.0, &call, &asked).await)
    }

    async fn verify_snapshot(
        &self,
        request: Request<v1::VerifySnapshotRequest>,
    ) -> Result<Response<v1::VerifySnapshotResponse>, Status> {
        let (call, _) = self.0.begin(request)?;
        let replica = self.0.replica.clone();
        let found = self.0.scan.join(move || replica.look_through(), call.until).await;
        call.answer(found.map(|found| v1::VerifySnapshotResponse {
            revision: found.revision.0,
            digest: hexadecimal(found.digest),
            recomputed_digest: hexadecimal(found.recomputed),
            equal: found.digest == found.recomputed,
            checkpoint_bytes: found.checkpoint_bytes,
            journal_revision: found.journal_revision.0,
            damage: found.damage.unwrap_or_default(),
        }))
    }

    async fn watch(
        &self,
        request: Request<v1::WatchRequest>,
    ) -> Result<Response<Self::WatchStream>, Status> {
        let (call, asked) = self.0.begin(request)?;
        call.answer(watch::open(&self.0, &call, &asked).await)
    }
}

impl Cluster {
    /// Applies a membership change and returns the members. The change continues after the caller's
    /// deadline.
    async fn changed(
        &self,
        call: &Call,
        change: impl Future<Output = Result<(), Complaint>>,
    ) -> Result<v1::MembershipResponse, Complaint> {
        let changed = tokio::time::timeout_at(call.until, change);
        changed.await.map_err(|_| ErrorReason::OutcomeUnknown)??;
        let members = self.0.replica.status().members;
        Ok(v1::MembershipResponse { members: members.iter().map(member).collect() })
    }
}

/// Rejects reusing a voter's id, and replacing one voter with another existing voter.
fn check_replacement(
    members: &[MemberStatus],
    dead: NodeId,
    new: &Member,
) -> Result<(), Complaint> {
    if dead == new.id {
        return Err(Complaint::membership(
            Code::InvalidArgument,
            t!("api-new-node-needs-number", dead),
        ));
    }
    let votes = |id: NodeId| members.iter().find(|known| known.member.id == id && known.votes);
    match (votes(dead), votes(new.id)) {
        (Some(_), Some(existing)) => {
            let existing = existing.member.clone();
            Err(MembershipError::Duplicate { existing }.into())
        }
        _ => Ok(()),
    }
}

/// Rejects removing the last voter.
fn check_removal(members: &[MemberStatus], id: NodeId) -> Result<(), Complaint> {
    let mut voters = members.iter().filter(|known| known.votes);
    let last = voters.next().is_some_and(|known| known.member.id == id) && voters.next().is_none();
    if !last {
        return Ok(());
    }
    Err(Complaint::membership(Code::FailedPrecondition, t!("api-node-only-votes", id)))
}

fn read_member(given: Option<&v1::Member>) -> Result<Member, FieldError> {
    let missing = |field: &str| FieldError::new(field, Problem::Missing);
    let given = given.ok_or_else(|| missing("member"))?;
    if given.id == 0 {
        return Err(missing("id"));
    }
    if given.address.is_empty() {
        return Err(missing("address"));
    }
    Ok(Member { id: NodeId(given.id), address: given.address.clone() })
}

fn member(known: &MemberStatus) -> v1::Member {
    let Member { id, address } = &known.member;
    v1::Member { id: id.0, address: address.clone(), voter: known.votes }
}

fn upgrade(level: FeatureLevel, members: &[MemberLevel]) -> v1::UpgradeResponse {
    let newest = members.iter().filter_map(|one| one.known.as_ref().ok()).max();
    let told = members.iter().map(|MemberLevel { member, known }| v1::MemberLevel {
        id: member.id.0,
        address: member.address.clone(),
        known_level: known.as_ref().map_or(0, |level| level.0.into()),
        problem: known.as_ref().err().cloned().unwrap_or_default(),
    });
    v1::UpgradeResponse {
        level: level.0.into(),
        newest_level: newest.map_or(level, |newest| level.max(*newest)).0.into(),
        members: told.collect(),
    }
}

fn list_members(
    edge: &Edge,
    asked: &v1::ListMembersRequest,
) -> Result<v1::ListMembersResponse, Complaint> {
    let status = edge.replica.status();
    // Members are few and rarely change, so each page uses the current list and reports its
    // revision.
    let token = pagination::Token::<u64>::read(&asked.page_token, 0)?;
    let from = token.map_or(0, |token| usize::try_from(token.key).unwrap_or(usize::MAX));
    let size = pagination::size(asked.page_size, PAGE_SIZE_MAX)?;
    let mut rest = status.members.iter().skip(from);
    let members: Vec<_> = rest.by_ref().take(size).map(member).collect();
    let next = rest.next().map(|_| (from + members.len()) as u64);
    let token = next.map(|from| pagination::Token::new(status.revision, from, 0).text());
    Ok(v1::ListMembersResponse {
        members,
        next_page_token: token.unwrap_or_default(),
        revision: status.revision.0,
    })
}

fn status(edge: &Edge) -> v1::GetStatusResponse {
    let (status, view) = (edge.replica.status(), edge.replica.view());
    let leader = status.leader.as_ref();
    let age = status.age.map_or_else(|| "never".to_owned(), |age| age.as_millis().to_string());
    let figures = [
        ("log.last", status.log.last.to_string()),
        ("log.applied", status.log.applied.to_string()),
        ("log.covered", status.log.covered.to_string()),
        ("log.purged", status.log.purged.to_string()),
        ("age.millis", age),
        ("commands.waiting", status.waiting.to_string()),
        ("disk.full", status.full.to_string()),
        ("clock.off", status.clock_off.to_string()),
        ("state.diverged", status.diverged.to_string()),
        ("tasks.failures", edge.replica.failures().total().to_string()),
    ];
    let mut figures: BTreeMap<String, String> =
        figures.map(|(name, figure)| (name.to_owned(), figure)).into();
    if let Some(own) = &edge.settings.attestation {
        let key = audit::hexadecimal(&own.signer.key());
        figures.insert("signing.key".to_owned(), key);
        figures.insert("jurisdiction".to_owned(), own.jurisdiction.to_string());
    }
    v1::GetStatusResponse {
        node_id: status.node.0,
        role: role(status.role).into(),
        leader_id: leader.map(|leader| leader.id.0),
        leader_address: leader.map_or_else(String::new, |leader| leader.address.clone()),
        term: status.term,
        members: status.members.iter().map(member).collect(),
        silent_member_ids: status
            .members
            .iter()
            .filter(|one| one.silent)
            .map(|one| one.member.id.0)
            .collect(),
        revision: status.revision.0,
        moment: time::timestamp(status.moment),
        digest: hexadecimal(status.digest),
        incarnation: view.incarnation(),
        ready: edge.is_ready(),
        facility_count: view.facility_count(),
        live_commitment_count: view.live_count(),
        agenda_count: view.agenda_count(),
        figures,
        level: status.level.0.into(),
        known_level: FeatureLevel::NEWEST.0.into(),
        task_failures: edge.replica.failures().recent().into_iter().map(task_failure).collect(),
    }
}

fn task_failure(failure: TaskFailure) -> v1::TaskFailure {
    let TaskFailure { node, task, item, count, last_micros, stalled } = failure;
    let last_time = time::timestamp(Moment::from_micros(last_micros));
    v1::TaskFailure { node_id: node, task, item, count, last_time, stalled }
}

fn hexadecimal(digest: Digest) -> String {
    format!("{:016x}", digest.0)
}

const fn role(role: Role) -> v1::NodeRole {
    match role {
        Role::Leader => v1::NodeRole::Leader,
        Role::Follower => v1::NodeRole::Follower,
        Role::Candidate => v1::NodeRole::Candidate,
        Role::Learner => v1::NodeRole::Learner,
        Role::Stopped => v1::NodeRole::Stopping,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn member(id: u64) -> Member {
        Member { id: NodeId(id), address: format!("h:{id}") }
    }

    fn members(voters: &[u64], learner: u64) -> Vec<MemberStatus> {
        let known = |id: &u64| MemberStatus {
            member: member(*id),
            votes: *id != learner,
            silent: false,
            revision: None,
            level: None,
        };
        voters.iter().chain([&learner]).map(known).collect()
    }

    #[test]
    fn replacement_needs_an_unused_id() {
        let all = members(&[1, 2, 3], 4);
        let check = |dead, new| check_replacement(&all, NodeId(dead), &member(new));
        let reused = check(2, 2).expect_err("a voter's id cannot be reused");
        assert_eq!(reused.code(), Code::InvalidArgument);
        let existing = member(3);
        assert_eq!(check(2, 3), Err(MembershipError::Duplicate { existing }.into()));
        // A new node, one that is catching up, and a change that was interrupted half-way.
        for (dead, new) in [(2, 5), (2, 4), (9, 3)] {
            assert_eq!(check(dead, new), Ok(()), "{dead} {new}");
        }
    }

    #[test]
    fn last_voter_cannot_be_removed() {
        let last = check_removal(&members(&[1], 4), NodeId(1)).expect_err("it is the only voter");
        assert_eq!(last.code(), Code::FailedPrecondition);
        assert_eq!(check_removal(&members(&[1], 4), NodeId(4)), Ok(()));
        assert_eq!(check_removal(&members(&[1, 2], 4), NodeId(1)), Ok(()));
    }
}
