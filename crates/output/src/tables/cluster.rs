//! Tables for cluster members and their status.

use super::{times, words};
use crate::formats::Cell;
use crate::sheet;
use i18n::t;
use i18n::{Language, Texts};
use wire::v1;

/// A server's status in relation to the cluster.
#[derive(Debug)]
pub enum Standing<'a> {
    /// A member that responds.
    Member {
        /// The cluster's membership entry.
        member: &'a v1::Member,
        /// The status that it reports.
        status: &'a v1::GetStatusResponse,
    },
    /// A member or configured address that does not respond.
    Silent {
        /// The cluster's membership entry, if any.
        member: Option<&'a v1::Member>,
        /// The last error seen from it.
        heard: Texts<String>,
    },
    /// A node that responds but is not a member: it was removed or has not joined yet.
    Stranger {
        /// The status that it reports.
        status: &'a v1::GetStatusResponse,
    },
    /// A node that responds before the cluster has been bootstrapped.
    Unfounded {
        /// The status that it reports.
        status: &'a v1::GetStatusResponse,
    },
}

sheet! {
    /// A server's status, or the reason why it is unknown.
    pub MEMBER member(address: &str, standing: &Standing, language: Language) {
        let (member, status, problem) = match standing {
            Standing::Member { member, status } => (Some(*member), Some(*status), ailing(status)),
            Standing::Silent { member, heard } => (*member, None, Some(heard.clone())),
            Standing::Stranger { status } => (None, Some(*status), Some(stranger(status))),
            Standing::Unfounded { status } => {
                let problem = t!("output-no-cluster-yet").into();
                (None, Some(*status), Some(problem))
            }
        };
        let is_stranger = matches!(standing, Standing::Stranger { .. });
        let told = |of: fn(&v1::GetStatusResponse) -> Cell| status.map_or(Cell::Nothing, of);
        let number = status.map(|status| status.node_id).or(member.map(|member| member.id));
        let votes = member.map(|member| member.voter).or(is_stranger.then_some(false));
        "node" t!("column-member-node") => number.map_or(Cell::Nothing, Cell::Number);
        "address" t!("column-member-address") => Cell::text(address);
        "voter" t!("column-member-voter") => votes.map_or(Cell::Nothing, Cell::Flag);
        // A non-member's own view of its role is out of date.
        "role" t!("column-member-role") =>
            if is_stranger { Cell::Nothing } else { told(|status| words::role(status.role)) };
        "ready" t!("column-member-ready") =>
            if is_stranger { Cell::Flag(false) } else { told(|status| Cell::Flag(status.ready)) };
        "leader" t!("column-member-leader") =>
            told(|status| status.leader_id.map_or(Cell::Nothing, Cell::Number));
        "term" t!("column-member-term") => told(|status| Cell::Number(status.term));
        "revision" t!("column-member-revision") => told(|status| Cell::Number(status.revision));
        "moment" t!("column-member-moment") =>
            told(|status| times::moment(status.moment.as_ref(), times::NO_PLACE));
        "facilities" t!("column-member-facilities") =>
            told(|status| Cell::Whole(status.facility_count));
        "live_commitments" t!("column-member-live-commitments") =>
            told(|status| Cell::Whole(status.live_commitment_count));
        "digest" t!("column-member-digest") =>
            told(|status| Cell::text(status.digest.get(..16).unwrap_or(&status.digest)));
        "problem" t!("column-member-problem") =>
            problem.map_or(Cell::Nothing, |texts| Cell::text(texts.into_language(language)));
        // Servers of the first release do not report feature levels.
        "level" t!("column-member-level") =>
            told(|status| Cell::Number(status.level.max(1).into()));
        "known_level" t!("column-member-known-level") =>
            told(|status| Cell::Number(status.known_level.max(1).into()));
    }
}

sheet! {
    /// The feature level that a member supports, and whether it is the newest.
    pub MEMBER_LEVEL member_level(member: &v1::MemberLevel, newest: u32) {
        let known = Some(member.known_level).filter(|level| *level > 0);
        let problem = Some(&member.problem).filter(|problem| !problem.is_empty());
        "node" t!("column-member-level-node") => Cell::Number(member.id);
        "address" t!("column-member-level-address") => Cell::text(&member.address);
        "known_level" t!("column-member-level-known-level") =>
            known.map_or(Cell::Nothing, |level| Cell::Number(level.into()));
        "ready" t!("column-member-level-ready") => Cell::Flag(member.known_level >= newest);
        "problem" t!("column-member-level-problem") => problem.map_or(Cell::Nothing, Cell::text);
    }
}

/// Returns a member's health problems, if it has any.
fn ailing(status: &v1::GetStatusResponse) -> Option<Texts<String>> {
    let ails = |figure: &str| status.figures.get(figure).is_some_and(|told| told == "true");
    let problems = [
        (ails("disk.full"), t!("output-disk-nearly-full")),
        (ails("clock.off"), t!("output-clock-wrong")),
        (ails("state.diverged"), t!("output-state-differs")),
        (status.leader_id.is_none(), t!("output-no-majority")),
    ];
    let found = problems.iter().filter(|(is_so, _)| *is_so);
    let found = found.map(|(_, texts)| Texts::from(*texts));
    let failures = status.task_failures.iter().filter(|one| one.node_id == status.node_id);
    let found: Vec<_> = found.chain(failures.map(task_failure)).collect();
    let told = |language| {
        found.iter().map(|said| said.get(language).as_str()).collect::<Vec<_>>().join("; ")
    };
    (!found.is_empty()).then(|| Texts::each(told))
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
fn stranger(status: &v1::GetStatusResponse) -> Texts<String> {
    let texts = if status.revision > 0 || !status.members.is_empty() {
        t!("output-removed-cluster")
    } else {
        t!("output-no-member")
    };
    texts.into()
}

sheet! {
    /// A membership entry.
    pub MEMBERSHIP membership(member: &v1::Member) {
        "node" t!("column-membership-node") => Cell::Number(member.id);
        "address" t!("column-membership-address") => Cell::text(&member.address);
        "voter" t!("column-membership-voter") => Cell::Flag(member.voter);
    }
}

sheet! {
    /// A written checkpoint, or the error in writing it.
    pub SNAPSHOT snapshot(address: &str, answer: Result<&v1::SaveSnapshotResponse, &str>) {
        let (revision, digest, problem) = match answer {
            Ok(saved) => (Cell::Number(saved.revision), Cell::text(&saved.digest), Cell::Nothing),
            Err(problem) => (Cell::Nothing, Cell::Nothing, Cell::text(problem)),
        };
        "address" t!("column-snapshot-address") => Cell::text(address);
        "revision" t!("column-snapshot-revision") => revision;
        "digest" t!("column-snapshot-digest") => digest;
        "problem" t!("column-snapshot-problem") => problem;
    }
}

sheet! {
    /// The result of a state verification, or its error.
    pub VERIFIED verified(address: &str, answer: Result<&v1::VerifySnapshotResponse, &str>) {
        let told = |of: fn(&v1::VerifySnapshotResponse) -> Cell| answer.map_or(Cell::Nothing, of);
        "address" t!("column-verified-address") => Cell::text(address);
        "revision" t!("column-verified-revision") => told(|found| Cell::Number(found.revision));
        "equal" t!("column-verified-equal") => told(|found| Cell::Flag(found.equal));
        "digest" t!("column-verified-digest") => told(|found| Cell::text(&found.digest));
        "recomputed_digest" t!("column-verified-recomputed-digest") =>
            told(|found| Cell::text(&found.recomputed_digest));
        "checkpoint_bytes" t!("column-verified-checkpoint-bytes") =>
            told(|found| Cell::Number(found.checkpoint_bytes));
        // A checkpoint backup has no journal.
        "journal_revision" t!("column-verified-journal-revision") =>
            told(|found| nonzero(found.journal_revision));
        "problem" t!("column-verified-problem") =>
            answer.map_or_else(Cell::text, |found| Cell::text(&found.damage));
    }
}

/// Returns a number cell, or an empty cell for 0.
pub(super) const fn nonzero(number: u64) -> Cell {
    if number == 0 { Cell::Nothing } else { Cell::Number(number) }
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
            ailing(&status).unwrap().en,
            "task review failed on bookings/7 (failures: 3); task dispatch is stalled (failures: 3)"
        );
        assert!(ailing(&v1::GetStatusResponse { node_id: 3, ..status }).is_none());
    }
}
