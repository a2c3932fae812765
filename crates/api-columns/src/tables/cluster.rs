//! Tables for cluster members and their status.

use super::cells::nonzero_cell;
use super::{labels, times};
use crate::formats::Cell;
use crate::sheet;
use api::v1;
use i18n::{Language, Texts, t};

/// A server's status in relation to the cluster.
#[derive(Debug)]
pub enum ServerStatus<'a> {
    /// A member that responds.
    Member {
        /// The server's entry in the cluster's member list.
        member: &'a v1::Member,
        /// The status that the server reports.
        status: &'a v1::GetStatusResponse,
    },
    /// A member or configured address that does not respond.
    Unresponsive {
        /// The server's entry in the cluster's member list, if it has one.
        member: Option<&'a v1::Member>,
        /// The last error from trying to reach the server.
        last_error: Texts<String>,
    },
    /// A node that responds but is not a member: it was removed or has not joined yet.
    NonMember {
        /// The status that the node reports.
        status: &'a v1::GetStatusResponse,
    },
    /// A node that responds before the cluster has been bootstrapped.
    Uninitialized {
        /// The status that the node reports.
        status: &'a v1::GetStatusResponse,
    },
}

sheet! {
    /// A server's status, or the reason why it is unknown.
    pub MEMBER member(address: &str, server: &ServerStatus, language: Language) {
        let (member, status, problem) = match server {
            ServerStatus::Member { member, status } => {
                (Some(*member), Some(*status), health_problems(status))
            }
            ServerStatus::Unresponsive { member, last_error } => {
                (*member, None, Some(last_error.clone()))
            }
            ServerStatus::NonMember { status } => {
                (None, Some(*status), loading_progress(status).or(Some(non_member_problem(status))))
            }
            ServerStatus::Uninitialized { status } => {
                let problem = t!("output-no-cluster-yet").into();
                (None, Some(*status), Some(problem))
            }
        };
        let is_non_member = matches!(server, ServerStatus::NonMember { .. });
        let field =
            |extract: fn(&v1::GetStatusResponse) -> Cell| status.map_or(Cell::Empty, extract);
        // A node that is loading a checkpoint has no state to count.
        let loaded = status.filter(|status| loading_progress(status).is_none());
        let number = status.map(|status| status.node_id).or(member.map(|member| member.id));
        let votes = member.map(|member| member.voter).or(is_non_member.then_some(false));
        "node" t!("column-member-node") => number.map_or(Cell::Empty, Cell::Number);
        "address" t!("column-member-address") => Cell::text(address);
        "voter" t!("column-member-voter") => votes.map_or(Cell::Empty, Cell::Flag);
        // A node that is not a member may report an outdated role, so do not show it.
        "role" t!("column-member-role") =>
            if is_non_member { Cell::Empty } else { field(|status| labels::role(status.role)) };
        "ready" t!("column-member-ready") =>
            if is_non_member {
                Cell::Flag(false)
            } else {
                field(|status| Cell::Flag(status.ready))
            };
        "leader" t!("column-member-leader") =>
            field(|status| status.leader_id.map_or(Cell::Empty, Cell::Number));
        "term" t!("column-member-term") => field(|status| Cell::Number(status.term));
        "revision" t!("column-member-revision") => field(|status| Cell::Number(status.revision));
        "moment" t!("column-member-moment") =>
            field(|status| times::moment(status.moment.as_ref(), times::NO_FACILITY));
        "facilities" t!("column-member-facilities") =>
            loaded.map_or(Cell::Empty, |status| Cell::Count(status.facility_count));
        "live_commitments" t!("column-member-live-commitments") =>
            loaded.map_or(Cell::Empty, |status| Cell::Count(status.live_commitment_count));
        "digest" t!("column-member-digest") =>
            field(|status| Cell::text(status.digest.get(..16).unwrap_or(&status.digest)));
        "problem" t!("column-member-problem") =>
            problem.map_or(Cell::Empty, |texts| Cell::text(texts.into_language(language)));
        "level" t!("column-member-level") =>
            field(|status| Cell::Number(status.level.into()));
        "known_level" t!("column-member-known-level") =>
            field(|status| Cell::Number(status.known_level.into()));
        "state" t!("member-column-state") => member.map_or(Cell::Empty, member_state);
        "site" t!("member-column-site") =>
            member.filter(|it| !it.site.is_empty()).map_or(Cell::Empty, |it| Cell::text(&it.site));
    }
}

sheet! {
    /// A table row for the highest feature level that a cluster member supports, and whether that
    /// level reaches `newest`.
    pub MEMBER_LEVEL member_level(member: &v1::MemberLevel, newest: u32) {
        let supported = Some(member.known_level).filter(|level| *level > 0);
        "node" t!("column-member-level-node") => Cell::Number(member.id);
        "address" t!("column-member-level-address") => Cell::text(&member.address);
        "known_level" t!("column-member-level-known-level") =>
            supported.map_or(Cell::Empty, |level| Cell::Number(level.into()));
        "ready" t!("column-member-level-ready") => Cell::Flag(member.known_level >= newest);
        "problem" t!("column-member-level-problem") => Cell::text(&member.problem);
    }
}

/// Returns the label of a member's state.
fn member_state(member: &v1::Member) -> Cell {
    let (code, names) = match member {
        v1::Member { drained: true, .. } => ("drained", t!("member-state-drained")),
        v1::Member { read_replica: true, .. } => ("read_replica", t!("member-state-read-replica")),
        v1::Member { voter: false, .. } => ("joining", t!("member-state-joining")),
        _ => ("active", t!("member-state-active")),
    };
    Cell::Label { code, names }
}

fn loading_progress(status: &v1::GetStatusResponse) -> Option<Texts<String>> {
    let percent = status.figures.get(api::health::LOADING_FIGURE)?;
    Some(t!("output-loading", percent))
}

/// Returns a member's health problems, if it has any.
fn health_problems(status: &v1::GetStatusResponse) -> Option<Texts<String>> {
    let is_flagged = |metric: &str| status.figures.get(metric).is_some_and(|text| text == "true");
    let loading = loading_progress(status);
    let problems = [
        (is_flagged("disk.full"), t!("output-disk-nearly-full")),
        (is_flagged("clock.off"), t!("output-clock-skew")),
        (is_flagged("state.diverged"), t!("output-state-diverged")),
        (status.leader_id.is_none() && loading.is_none(), t!("output-no-quorum")),
    ];
    let active =
        problems.iter().filter(|(is_present, _)| *is_present).map(|(_, texts)| Texts::from(*texts));
    let failures = status.task_failures.iter().filter(|failure| failure.node_id == status.node_id);
    let active: Vec<_> =
        loading.into_iter().chain(active).chain(failures.map(task_failure)).collect();
    let text = |language| {
        active.iter().map(|texts| texts.get(language).as_str()).collect::<Vec<_>>().join("; ")
    };
    (!active.is_empty()).then(|| Texts::from_fn(text))
}

/// Describes a failed background task in Spanish and English.
fn task_failure(failure: &v1::TaskFailure) -> Texts<String> {
    let v1::TaskFailure { task, item, count, stalled, .. } = failure;
    let texts = match (stalled, item.is_empty()) {
        (true, _) => t!("output-stalled").into(),
        (false, true) => t!("output-failed").into(),
        (false, false) => t!("output-failed-item", item),
    };
    t!("output-task-failures", task, state = texts, count)
}

/// Explains why a responding node is not a member.
fn non_member_problem(status: &v1::GetStatusResponse) -> Texts<String> {
    let texts = if status.revision > 0 || !status.members.is_empty() {
        t!("output-removed-cluster")
    } else {
        t!("output-not-member")
    };
    texts.into()
}

sheet! {
    /// A table row for one entry of the cluster's member list.
    pub MEMBERSHIP membership(member: &v1::Member) {
        "node" t!("column-membership-node") => Cell::Number(member.id);
        "address" t!("column-membership-address") => Cell::text(&member.address);
        "voter" t!("column-membership-voter") => Cell::Flag(member.voter);
        "state" t!("member-column-state") => member_state(member);
    }
}

sheet! {
    /// A table row for the checkpoint that a server saved, or for the error that prevented saving
    /// it.
    pub SNAPSHOT snapshot(address: &str, response: Result<&v1::SaveSnapshotResponse, &str>) {
        "address" t!("column-snapshot-address") => Cell::text(address);
        "revision" t!("column-snapshot-revision") =>
            response.map_or(Cell::Empty, |saved| Cell::Number(saved.revision));
        "digest" t!("column-snapshot-digest") =>
            response.map_or(Cell::Empty, |saved| Cell::text(&saved.digest));
        "problem" t!("column-snapshot-problem") =>
            response.map_or_else(Cell::text, |_| Cell::Empty);
    }
}

sheet! {
    /// A table row for the result of verifying a server's state, or for the error that prevented
    /// the verification.
    pub VERIFIED verified(address: &str, response: Result<&v1::VerifySnapshotResponse, &str>) {
        let field = |extract: fn(&v1::VerifySnapshotResponse) -> Cell| {
            response.map_or(Cell::Empty, extract)
        };
        "address" t!("column-verified-address") => Cell::text(address);
        "revision" t!("column-verified-revision") => field(|result| Cell::Number(result.revision));
        "equal" t!("column-verified-equal") => field(|result| Cell::Flag(result.equal));
        "digest" t!("column-verified-digest") => field(|result| Cell::text(&result.digest));
        "recomputed_digest" t!("column-verified-recomputed-digest") =>
            field(|result| Cell::text(&result.recomputed_digest));
        "checkpoint_bytes" t!("column-verified-checkpoint-bytes") =>
            field(|result| Cell::Number(result.checkpoint_bytes));
        // A backup of a checkpoint has no journal, so its journal revision is 0 and the cell is
        // left empty.
        "journal_revision" t!("column-verified-journal-revision") =>
            field(|result| nonzero_cell(result.journal_revision));
        "problem" t!("column-verified-problem") =>
            response.map_or_else(Cell::text, |result| Cell::text(&result.damage));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn problem_lists_only_the_nodes_own_failed_tasks() {
        let failure = |node_id, task: &str, item: &str, stalled| v1::TaskFailure {
            node_id,
            task: task.to_owned(),
            item: item.to_owned(),
            count: 3,
            stalled,
            ..Default::default()
        };
        let task_failures = vec![
            failure(1, "review", "bookings/7", false),
            failure(1, "dispatch", "", true),
            failure(2, "history", "", false),
        ];
        let leader_id = Some(1);
        let status =
            v1::GetStatusResponse { node_id: 1, leader_id, task_failures, ..Default::default() };
        assert_eq!(
            health_problems(&status).unwrap().en,
            "task review failed on bookings/7 (failures: 3); task dispatch is stalled (failures: 3)"
        );
        assert!(health_problems(&v1::GetStatusResponse { node_id: 3, ..status }).is_none());
    }
}
