//! `cupo cluster health`: asks every member for its problems, and adds those that no member
//! reports: a node that does not respond, is drained or has not joined, a lost quorum, and a
//! cluster whose time differs from the caller's.

use crate::commands::{CommandError, Context};
use api::Order as _;
use api::health::{NODE_DOWN, NODE_LOADING, QUORUM_LOST, REQUEST_FLOOR_FIGURE, TIME_FIGURE};
use api::v1::health_service_client::HealthServiceClient;
use api::v1::{GetHealthRequest, GetHealthResponse, HealthProblem, HealthSeverity, Member};
use clap::{Args, ValueEnum};
use client::{Attempt, ClientError, Session, call};
use errors::Exit;
use i18n::{Language, localize, t};
use ledger::limits::{REQUEST_RETENTION_SECONDS, REQUEST_SKEW_SECONDS_MAX};
use ledger::model::Moment;
use output::tables::health::{PROBLEM, problem};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The name of the health problem for a server that is in `--cluster` but is not a member. No
/// monitoring alert corresponds to it.
const NODE_NOT_MEMBER: &str = "CupoNodeNotMember";
/// The name of the health notice for a member that is drained for maintenance. No monitoring alert
/// corresponds to it.
const NODE_DRAINED: &str = "CupoNodeDrained";
/// The name of the health problem for a cluster whose time differs from the caller's clock. No
/// monitoring alert corresponds to it.
const TIME_DIFFERS: &str = "CupoTimeDiffers";

/// The options of `cupo cluster health`.
#[derive(Debug, Args)]
pub struct HealthArgs {
    #[arg(long, value_enum, default_value = "warning", hide_default_value = true,
        hide_possible_values = true, value_name = "warning|critical",
        help = localize(t!("health-help-fail-on")))]
    fail_on: FailOn,
}

#[derive(Clone, Copy, Debug, ValueEnum)]
enum FailOn {
    Warning,
    Critical,
}

/// A server's address and its response.
type Reply = (String, Result<GetHealthResponse, ClientError>);

/// Prints the cluster's problems. The exit code shows whether there are any.
///
/// # Errors
/// Fails if no server responds and one of them rejects the caller.
pub async fn run(context: &Context, args: HealthArgs) -> Result<Exit, CommandError> {
    let (mut replies, wrong_time) = tokio::join!(query_all(&context.session), check_time(context));
    // Report a rejection of the caller's credentials as such, instead of reporting the nodes as
    // down.
    let is_rejection = |(_, reply): &Reply| {
        matches!(reply, Err(error @ (ClientError::Rejected { .. } | ClientError::TlsFailed { .. }))
            if error.loaded_percent().is_none())
    };
    if replies.iter().all(|(_, reply)| reply.is_err())
        && let Some(position) = replies.iter().position(is_rejection)
        && let (_, Err(rejection)) = replies.swap_remove(position)
    {
        return Err(rejection.into());
    }
    let members = membership(&replies);
    let unqueried: Vec<_> = members
        .iter()
        .filter(|member| member_reply(member, &replies).is_none())
        .map(|member| member.address.clone())
        .collect();
    if !unqueried.is_empty() {
        replies.extend(query_all(&context.session.with_servers(unqueried)?).await);
    }
    let mut problems = merge_problems(&members, &replies, context.language);
    problems.extend(wrong_time);
    problems.order_by_key(|problem| Reverse(problem.severity));
    if !problems.is_empty() || context.format != output::Format::Table {
        context.print_all(&PROBLEM, &problems, problem)?;
    }
    if problems.iter().all(|problem| problem.severity() == HealthSeverity::Notice) {
        context.print_notice(t!("health-cluster-healthy", nodes = members.len()));
    }
    Ok(exit_code(&problems, args.fail_on))
}

async fn query_all(session: &Session) -> Vec<Reply> {
    let call = call!(HealthServiceClient::get_health, GetHealthRequest {});
    session.probe_all(|attempt| attempt.send(call.clone())).await
}

/// Compares this machine's clock with the cluster's time, preferably as the leader reports it.
async fn check_time(context: &Context) -> Option<HealthProblem> {
    let get_status = |attempt: Attempt| async move {
        let response = attempt.status().await;
        response.map(|response| response.map(|status| (status, output::tables::now())))
    };
    let replies = context.session.probe_all(get_status).await;
    let (status, caller) = replies
        .into_iter()
        .filter_map(|(_, reply)| reply.ok())
        .max_by_key(|(status, _)| (status.leader_id == Some(status.node_id), status.revision))?;
    let figure = |name: &str| status.figures.get(name)?.parse().ok().map(Moment::from_micros);
    let cluster = figure(TIME_FIGURE)?;
    let severity = time_severity(caller, cluster, figure(REQUEST_FLOOR_FIGURE)?)?;
    let text = |time: Moment| api::time::text(Moment::from_seconds(time.seconds()));
    let language = context.language;
    Some(HealthProblem {
        condition: TIME_DIFFERS.to_owned(),
        severity: severity.into(),
        node_id: None,
        subject: String::new(),
        cause: t!(language, "health-time-differs", cluster = text(cluster), caller = text(caller)),
        remedy: t!(language, "health-time-differs-remedy").to_owned(),
    })
}

/// A difference is critical if the cluster would reject a request ID from the caller's clock.
fn time_severity(caller: Moment, cluster: Moment, floor: Moment) -> Option<HealthSeverity> {
    let is_too_old = caller < floor || caller.plus_seconds(REQUEST_RETENTION_SECONDS) < cluster;
    if is_too_old || caller > cluster.plus_seconds(REQUEST_SKEW_SECONDS_MAX) {
        return Some(HealthSeverity::Critical);
    }
    (cluster > caller.plus_seconds(REQUEST_SKEW_SECONDS_MAX)).then_some(HealthSeverity::Warning)
}

/// Returns the member list of the most up-to-date server. Other lists may be outdated: a removed
/// node may still list itself.
fn membership(replies: &[Reply]) -> Vec<Member> {
    let responses = replies.iter().filter_map(|(_, reply)| reply.as_ref().ok());
    let newest = responses.max_by_key(|health| (health.has_leader, health.revision));
    newest.map(|health| health.members.clone()).unwrap_or_default()
}

/// Returns a member's response, or else the error from its address.
fn member_reply<'a>(member: &Member, replies: &'a [Reply]) -> Option<&'a Reply> {
    let is_response = |(_, reply): &&Reply| reply.as_ref().is_ok_and(|it| it.node_id == member.id);
    let is_error = |(address, reply): &&Reply| reply.is_err() && *address == member.address;
    replies.iter().find(is_response).or_else(|| replies.iter().find(is_error))
}

/// Returns the members' problems, most severe first. If no members are known, every queried server
/// is treated as a member.
fn merge_problems(members: &[Member], replies: &[Reply], language: Language) -> Vec<HealthProblem> {
    let nodes: Vec<(Option<u64>, &str, _)> = if members.is_empty() {
        replies.iter().map(|(address, reply)| (None, address.as_str(), Some(reply))).collect()
    } else {
        let reply = |member| member_reply(member, replies).map(|(_, reply)| reply);
        members.iter().map(|it| (Some(it.id), it.address.as_str(), reply(it))).collect()
    };
    let mut problems = Vec::new();
    let mut may_have_leader = false;
    for (node_id, address, reply) in nodes {
        match reply {
            Some(Ok(health)) => {
                may_have_leader |= health.has_leader;
                // Skip the problems that this node reports about its peers, since each peer is
                // asked directly.
                let is_own = |it: &&HealthProblem| it.node_id.is_none_or(|id| id == health.node_id);
                problems.extend(health.problems.iter().filter(is_own).cloned());
            }
            Some(Err(error)) => problems.push(match error.loaded_percent() {
                Some(percent) => node_loading_problem(node_id, address, percent, language),
                None => {
                    let error = error.summary().into_language(language);
                    node_down_problem(node_id, address, &error, language)
                }
            }),
            None => {
                let error = t!(language, "health-other-node-responds");
                problems.push(node_down_problem(node_id, address, error, language));
            }
        }
    }
    if !may_have_leader {
        let has_response = replies.iter().any(|(_, reply)| reply.is_ok());
        let mut lost = quorum_lost_problem(has_response, language);
        if problems.iter().any(|problem| problem.condition == NODE_LOADING) {
            lost.cause = t!(language, "health-quorum-lost").to_owned();
            lost.remedy = t!(language, "health-quorum-loading-remedy").to_owned();
        }
        problems.push(lost);
    }
    problems.extend(non_member_warnings(members, replies, language));
    problems.extend(
        members.iter().filter(|it| it.drained).map(|it| node_drained_problem(it.id, language)),
    );
    // Every node reports the problems of the whole cluster, so keep only one of each.
    let key = |it: &HealthProblem| {
        (Reverse(it.severity), it.node_id, it.condition.clone(), it.subject.clone())
    };
    let distinct: BTreeMap<_, _> = problems.into_iter().map(|it| (key(&it), it)).collect();
    distinct.into_values().collect()
}

/// Returns a warning for each server that responds but is not a member, as after a restore.
fn non_member_warnings(
    members: &[Member],
    replies: &[Reply],
    language: Language,
) -> Vec<HealthProblem> {
    // If no members are known, there is no cluster yet, so no server can be outside it.
    if members.is_empty() {
        return Vec::new();
    }
    let warnings = replies.iter().filter_map(|(address, reply)| {
        let node = reply.as_ref().ok()?.node_id;
        members.iter().all(|member| member.id != node).then(|| HealthProblem {
            condition: NODE_NOT_MEMBER.to_owned(),
            severity: HealthSeverity::Warning.into(),
            node_id: Some(node),
            subject: address.clone(),
            cause: t!(language, "health-node-not-member").to_owned(),
            remedy: t!(language, "health-node-not-member-remedy", node, address = address.clone()),
        })
    });
    warnings.collect()
}

fn node_drained_problem(node: u64, language: Language) -> HealthProblem {
    HealthProblem {
        condition: NODE_DRAINED.to_owned(),
        severity: HealthSeverity::Notice.into(),
        node_id: Some(node),
        subject: String::new(),
        cause: t!(language, "health-node-drained").to_owned(),
        remedy: t!(language, "health-node-drained-remedy", node),
    }
}

fn node_down_problem(
    node_id: Option<u64>,
    address: &str,
    error: &str,
    language: Language,
) -> HealthProblem {
    HealthProblem {
        condition: NODE_DOWN.to_owned(),
        severity: HealthSeverity::Critical.into(),
        node_id,
        subject: address.to_owned(),
        cause: format!("{} ({error})", t!(language, "health-node-down")),
        remedy: t!(language, "health-node-down-remedy").to_owned(),
    }
}

fn node_loading_problem(
    node_id: Option<u64>,
    address: &str,
    percent: u64,
    language: Language,
) -> HealthProblem {
    HealthProblem {
        condition: NODE_LOADING.to_owned(),
        severity: HealthSeverity::Warning.into(),
        node_id,
        subject: address.to_owned(),
        cause: t!(language, "health-node-loading", share = format!("{percent} %")),
        remedy: t!(language, "health-node-loading-remedy").to_owned(),
    }
}

fn quorum_lost_problem(has_response: bool, language: Language) -> HealthProblem {
    let cause = if has_response { t!("health-quorum-lost") } else { t!("health-no-node-responds") };
    HealthProblem {
        condition: QUORUM_LOST.to_owned(),
        severity: HealthSeverity::Critical.into(),
        node_id: None,
        subject: String::new(),
        cause: cause.into_language(language).to_owned(),
        remedy: t!(language, "health-quorum-lost-remedy").to_owned(),
    }
}

fn exit_code(problems: &[HealthProblem], fail_on: FailOn) -> Exit {
    let lowest = match fail_on {
        FailOn::Warning => HealthSeverity::Warning,
        FailOn::Critical => HealthSeverity::Critical,
    };
    if problems.iter().any(|problem| problem.condition == QUORUM_LOST) {
        Exit::NoQuorum
    } else if problems.iter().any(|problem| problem.severity >= lowest.into()) {
        Exit::Other
    } else {
        Exit::Success
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use tonic_types::{ErrorDetails, StatusExt};
    use uuid::Uuid;

    fn warning(condition: &str, node_id: Option<u64>) -> HealthProblem {
        let condition = condition.to_owned();
        let severity = HealthSeverity::Warning.into();
        HealthProblem { condition, severity, node_id, ..HealthProblem::default() }
    }

    fn response(id: u64, has_leader: bool, problems: &[HealthProblem]) -> Reply {
        let member = |id| Member { id, address: format!("h:{id}"), ..Member::default() };
        let members = [1, 2, 3].map(member).into();
        let problems = problems.into();
        let health = GetHealthResponse { problems, node_id: id, has_leader, members, revision: 9 };
        (format!("h:{id}"), Ok(health))
    }

    fn down_reply(id: u64) -> Reply {
        let error = ClientError::Unreachable { servers: Vec::new(), request: Uuid::nil() };
        (format!("h:{id}"), Err(error))
    }

    fn loading_reply(id: u64) -> Reply {
        let metadata = [(api::health::LOADED_PERCENT_KEY.to_owned(), "40".to_owned())];
        let details = ErrorDetails::with_error_info("NOT_READY", "cupo.mx", metadata);
        let status =
            Box::new(tonic::Status::with_error_details(tonic::Code::Unavailable, "", details));
        (format!("h:{id}"), Err(ClientError::Rejected { status, request: Uuid::nil() }))
    }

    #[test]
    fn replies_are_merged_into_one_list_and_exit_code() {
        #[track_caller]
        fn check(replies: &[Reply], expected: &[&str], exits: [Exit; 2]) {
            let problems = merge_problems(&membership(replies), replies, Language::En);
            let text = |it: &HealthProblem| format!("{} {}", it.condition, it.node_id.unwrap_or(0));
            assert_eq!(problems.iter().map(text).collect::<Vec<_>>(), expected);
            let exit = |fail_on| exit_code(&problems, fail_on);
            assert_eq!([FailOn::Warning, FailOn::Critical].map(exit), exits);
        }
        let healthy = |id| response(id, true, &[]);
        // Address 4 belongs to a node that was removed.
        check(&[healthy(1), healthy(2), healthy(3), down_reply(4)], &[], [Exit::Success; 2]);
        check(&[healthy(1), down_reply(2), healthy(3)], &["CupoNodeDown 2"], [Exit::Other; 2]);
        let shared = [warning("Wards", None), warning("Disk", Some(2))];
        let replies = [1, 2, 3].map(|id| response(id, true, &shared));
        check(&replies, &["Wards 0", "Disk 2"], [Exit::Other, Exit::Success]);
        let lost = ["CupoQuorumLost 0", "CupoNodeDown 2", "CupoNodeDown 3"];
        check(&[response(1, false, &[]), down_reply(2), down_reply(3)], &lost, [Exit::NoQuorum; 2]);
        let down = ["CupoNodeDown 0", "CupoNodeDown 0", "CupoQuorumLost 0"];
        check(&[down_reply(1), down_reply(2)], &down, [Exit::NoQuorum; 2]);
        let replies = [healthy(1), loading_reply(2), healthy(3)];
        check(&replies, &["CupoNodeLoading 2"], [Exit::Other, Exit::Success]);
        let starting = ["CupoNodeDown 0", "CupoQuorumLost 0", "CupoNodeLoading 0"];
        check(&[loading_reply(1), down_reply(2)], &starting, [Exit::NoQuorum; 2]);
        let replies = [1, 2, 3, 4].map(healthy);
        check(&replies, &["CupoNodeNotMember 4"], [Exit::Other, Exit::Success]);
        let mut replies = [1, 2, 3].map(healthy);
        for (_, reply) in &mut replies {
            reply.as_mut().expect("the node responds").members[1].drained = true;
        }
        check(&replies, &["CupoNodeDrained 2"], [Exit::Success; 2]);
    }

    #[test]
    fn time_that_fails_bookings_is_critical() {
        for (caller, floor, expected) in [
            (100_300, 0, None),
            (100_301, 0, Some(HealthSeverity::Critical)),
            (99_700, 0, None),
            (99_700, 99_800, Some(HealthSeverity::Critical)),
            (13_600, 0, Some(HealthSeverity::Warning)),
            (13_599, 0, Some(HealthSeverity::Critical)),
        ] {
            let [caller, cluster, floor] = [caller, 100_000, floor].map(Moment::from_seconds);
            assert_eq!(time_severity(caller, cluster, floor), expected, "{caller:?}");
        }
    }
}
