//! `cupo cluster status`: shows every cluster member, even if `--cluster` does not list it, and any
//! server in `--cluster` that is not a member.

use crate::commands::{CommandError, Context};
use api::v1::{GetStatusResponse, Member};
use client::{Attempt, ClientError};
use errors::Exit;
use output::tables;
use output::tables::ServerStatus;
use std::collections::BTreeMap;

type StatusResult = (String, Result<GetStatusResponse, ClientError>);

/// Queries the status of all listed servers and of the members they report. The exit code shows
/// whether any is ready.
///
/// # Errors
/// Fails if no server returns its status.
pub async fn run(context: &Context) -> Result<Exit, CommandError> {
    let mut responses = context.session.probe_all(Attempt::status).await;
    if responses.iter().all(|(_, response)| response.is_err()) {
        // Every call failed. If a server rejected the call, it is reachable, so report that
        // rejection instead of reporting the cluster as unreachable.
        let is_rejection = |(_, response): &StatusResult| {
            matches!(response, Err(error @ ClientError::Rejected { .. })
                if error.loaded_percent().is_none())
        };
        if let Some(at) = responses.iter().position(is_rejection)
            && let (_, Err(rejection)) = responses.swap_remove(at)
        {
            return Err(rejection.into());
        }
        let unreachable = responses.iter().filter_map(|(address, response)| match response {
            Err(error) => Some(error.to_unresponsive(address)),
            Ok(_) => None,
        });
        let servers = unreachable.collect();
        let request = context.session.request_id();
        return Err(ClientError::Unreachable { servers, request }.into());
    }
    let members = membership(&responses);
    let unqueried: Vec<String> = members
        .values()
        .filter(|member| !responses.iter().any(|(at, response)| is_from(member, at, response)))
        .map(|member| member.address.clone())
        .collect();
    if !unqueried.is_empty() {
        responses.extend(context.session.with_servers(unqueried)?.probe_all(Attempt::status).await);
    }
    let rows: Vec<_> = member_states(&members, &responses)
        .into_iter()
        .map(|(address, state)| tables::member(address, &state, context.language))
        .collect();
    context.print_table(&tables::MEMBER, &rows)?;
    let ready =
        responses.iter().any(|(_, response)| response.as_ref().is_ok_and(|status| status.ready));
    Ok(if ready { Exit::Success } else { Exit::NoQuorum })
}

/// Returns the members by ID, as reported by the ready server with the highest revision. Other
/// servers may be out of date: a removed node may still list itself.
fn membership(responses: &[StatusResult]) -> BTreeMap<u64, Member> {
    let statuses = responses.iter().filter_map(|(_, response)| response.as_ref().ok());
    let best = statuses.max_by_key(|status| (status.ready, status.revision));
    let members = best.map(|status| status.members.clone()).unwrap_or_default();
    members.into_iter().map(|member| (member.id, member)).collect()
}

/// Returns whether this response or error came from this member.
fn is_from(
    member: &Member,
    address: &str,
    response: &Result<GetStatusResponse, ClientError>,
) -> bool {
    match response {
        Ok(status) => status.node_id == member.id,
        Err(_) => address == member.address,
    }
}

/// Returns one row per member, followed by the queried servers that are not members.
fn member_states<'a>(
    members: &'a BTreeMap<u64, Member>,
    responses: &'a [StatusResult],
) -> Vec<(&'a str, ServerStatus<'a>)> {
    let mut rows = Vec::new();
    let mut used = vec![false; responses.len()];
    for member in members.values() {
        // If two nodes report the same ID, the one at the member's address is the member.
        let is_from_member = |at: &usize| is_from(member, &responses[*at].0, &responses[*at].1);
        let is_at_member_address =
            |at: &usize| is_from_member(at) && responses[*at].0 == member.address;
        let index = (0..responses.len())
            .find(is_at_member_address)
            .or_else(|| (0..responses.len()).find(is_from_member));
        let status = index.map(|at| {
            used[at] = true;
            responses[at].1.as_ref()
        });
        let state = match status {
            Some(Ok(status)) => ServerStatus::Member { member, status },
            Some(Err(error)) => {
                ServerStatus::Unresponsive { member: Some(member), last_error: error.summary() }
            }
            None => ServerStatus::Unresponsive {
                member: Some(member),
                last_error: ClientError::no_response(),
            },
        };
        rows.push((member.address.as_str(), state));
    }
    for ((address, response), _) in responses.iter().zip(used).filter(|(_, used)| !used) {
        let state = match response {
            Ok(status) if members.is_empty() => ServerStatus::Uninitialized { status },
            Ok(status) => ServerStatus::NonMember { status },
            Err(error) => ServerStatus::Unresponsive { member: None, last_error: error.summary() },
        };
        rows.push((address.as_str(), state));
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    fn member(id: u64) -> Member {
        Member { id, address: format!("h:{id}"), voter: true, ..Member::default() }
    }

    fn status(id: u64, revision: u64, members: &[u64]) -> Result<GetStatusResponse, ClientError> {
        Ok(GetStatusResponse {
            node_id: id,
            revision,
            ready: revision > 0,
            members: members.iter().map(|id| member(*id)).collect(),
            ..Default::default()
        })
    }

    fn unreachable_error() -> Result<GetStatusResponse, ClientError> {
        Err(ClientError::Unreachable { servers: Vec::new(), request: Uuid::nil() })
    }

    #[test]
    fn lists_members_then_non_members() {
        #[track_caller]
        fn check(responses: Vec<StatusResult>, expected: &[&str]) {
            let members = membership(&responses);
            let rows = member_states(&members, &responses);
            let actual: Vec<String> = rows
                .iter()
                .map(|(address, state)| {
                    let kind = match state {
                        ServerStatus::Member { .. } => "member",
                        ServerStatus::Unresponsive { member: Some(_), .. } => "silent",
                        ServerStatus::Unresponsive { member: None, .. } => "nobody",
                        ServerStatus::NonMember { .. } => "stranger",
                        ServerStatus::Uninitialized { .. } => "unfounded",
                    };
                    format!("{address} {kind}")
                })
                .collect();
            assert_eq!(actual, expected);
        }
        let at = |id: u64, response| (format!("h:{id}"), response);
        let all = [1, 2, 3];
        check(
            vec![at(1, status(1, 9, &all)), at(2, unreachable_error()), at(3, status(3, 9, &all))],
            &["h:1 member", "h:2 silent", "h:3 member"],
        );
        // Only one server was listed, and the other members did not respond.
        check(vec![at(1, status(1, 9, &all))], &["h:1 member", "h:2 silent", "h:3 silent"]);
        // Node 3 was replaced by node 4 but still lists itself.
        let new = [1, 2, 4];
        check(
            vec![at(1, status(1, 9, &new)), at(3, status(3, 7, &all)), at(2, unreachable_error())],
            &["h:1 member", "h:2 silent", "h:4 silent", "h:3 stranger"],
        );
        check(
            vec![at(1, status(1, 9, &[1])), at(7, unreachable_error())],
            &["h:1 member", "h:7 nobody"],
        );
        check(
            vec![at(1, status(1, 0, &[])), at(2, unreachable_error())],
            &["h:1 unfounded", "h:2 nobody"],
        );
        // A node that responds under another host name is still recognised as the member.
        let alias = ("localhost:1".to_owned(), status(1, 9, &[1]));
        check(vec![alias], &["h:1 member"]);
    }
}
