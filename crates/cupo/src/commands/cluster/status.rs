//! `cupo cluster status`: shows every member, listed in `--cluster` or not, and any other listed
//! server.

use crate::commands::{Context, Failure};
use client::{Asked, ClientError, Session};
use errors::Exit;
use output::tables;
use output::tables::Standing;
use std::collections::BTreeMap;
use wire::v1::{GetStatusResponse, Member};

type Answer = (String, Result<GetStatusResponse, ClientError>);

/// Queries the status of all listed servers and of the members they report. The exit code shows
/// whether any is ready.
///
/// # Errors
/// Fails if no server returns its status.
pub async fn run(context: &Context) -> Result<Exit, Failure> {
    let mut answers = look(&context.session).await;
    if answers.iter().all(|(_, answer)| answer.is_err()) {
        // A server that rejects the call is reachable, so report its rejection.
        let told = |(_, answer): &Answer| matches!(answer, Err(ClientError::Refused { .. }));
        if let Some(at) = answers.iter().position(told)
            && let (_, Err(refused)) = answers.swap_remove(at)
        {
            return Err(refused.into());
        }
        let silent = answers.iter().filter_map(|(address, answer)| match answer {
            Err(error) => Some(error.silence(address)),
            Ok(_) => None,
        });
        let silent = silent.collect();
        let request = context.session.request_id();
        return Err(ClientError::Unreachable { silent, request }.into());
    }
    let members = membership(&answers);
    let unasked: Vec<String> = members
        .values()
        .filter(|member| !answers.iter().any(|(at, answer)| is_of(member, at, answer)))
        .map(|member| member.address.clone())
        .collect();
    if !unasked.is_empty() {
        answers.extend(look(&context.session.with_servers(unasked)?).await);
    }
    let rows: Vec<_> = standings(&members, &answers)
        .into_iter()
        .map(|(address, standing)| tables::member(address, &standing, context.language))
        .collect();
    context.records(&tables::MEMBER, &rows)?;
    let ready = answers.iter().any(|(_, answer)| answer.as_ref().is_ok_and(|status| status.ready));
    Ok(if ready { Exit::Done } else { Exit::NoQuorum })
}

async fn look(session: &Session) -> Vec<Answer> {
    session.glance_all(Asked::status).await
}

/// Returns the members by ID, according to the ready server with the highest revision. A removed
/// node may still list itself.
fn membership(answers: &[Answer]) -> BTreeMap<u64, Member> {
    let told = answers.iter().filter_map(|(_, answer)| answer.as_ref().ok());
    let best = told.max_by_key(|status| (status.ready, status.revision));
    let members = best.map(|status| status.members.clone()).unwrap_or_default();
    members.into_iter().map(|member| (member.id, member)).collect()
}

/// Returns whether this response or error came from this member.
fn is_of(member: &Member, address: &str, answer: &Result<GetStatusResponse, ClientError>) -> bool {
    match answer {
        Ok(status) => status.node_id == member.id,
        Err(_) => address == member.address,
    }
}

/// Returns one row per member, followed by the queried servers that are not members.
fn standings<'a>(
    members: &'a BTreeMap<u64, Member>,
    answers: &'a [Answer],
) -> Vec<(&'a str, Standing<'a>)> {
    let mut rows = Vec::new();
    let mut used = vec![false; answers.len()];
    for member in members.values() {
        // If two nodes report the same ID, the one at the member's address is the member.
        let of_it = |at: &usize| is_of(member, &answers[*at].0, &answers[*at].1);
        let own = |at: &usize| of_it(at) && answers[*at].0 == member.address;
        let found = (0..answers.len()).find(own).or_else(|| (0..answers.len()).find(of_it));
        let status = found.map(|at| {
            used[at] = true;
            answers[at].1.as_ref()
        });
        let standing = match status {
            Some(Ok(status)) => Standing::Member { member, status },
            Some(Err(error)) => Standing::Silent { member: Some(member), heard: error.heard() },
            None => Standing::Silent { member: Some(member), heard: ClientError::unheard() },
        };
        rows.push((member.address.as_str(), standing));
    }
    for ((address, answer), _) in answers.iter().zip(used).filter(|(_, used)| !used) {
        let standing = match answer {
            Ok(status) if members.is_empty() => Standing::Unfounded { status },
            Ok(status) => Standing::Stranger { status },
            Err(error) => Standing::Silent { member: None, heard: error.heard() },
        };
        rows.push((address.as_str(), standing));
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;
    use uuid::Uuid;

    fn member(id: u64) -> Member {
        Member { id, address: format!("h:{id}"), voter: true }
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

    fn gone() -> Result<GetStatusResponse, ClientError> {
        Err(ClientError::Unreachable { silent: Vec::new(), request: Uuid::nil() })
    }

    #[test]
    fn lists_members_then_non_members() {
        #[track_caller]
        fn check(answers: Vec<Answer>, expected: &[&str]) {
            let members = membership(&answers);
            let rows = standings(&members, &answers);
            let told: Vec<String> = rows
                .iter()
                .map(|(address, standing)| {
                    let kind = match standing {
                        Standing::Member { .. } => "member",
                        Standing::Silent { member: Some(_), .. } => "silent",
                        Standing::Silent { member: None, .. } => "nobody",
                        Standing::Stranger { .. } => "stranger",
                        Standing::Unfounded { .. } => "unfounded",
                    };
                    format!("{address} {kind}")
                })
                .collect();
            assert_eq!(told, expected);
        }
        let at = |id: u64, answer| (format!("h:{id}"), answer);
        let all = [1, 2, 3];
        check(
            vec![at(1, status(1, 9, &all)), at(2, gone()), at(3, status(3, 9, &all))],
            &["h:1 member", "h:2 silent", "h:3 member"],
        );
        // Only one server was listed, and the other members did not respond.
        check(vec![at(1, status(1, 9, &all))], &["h:1 member", "h:2 silent", "h:3 silent"]);
        // Node 3 was replaced by node 4 but still lists itself.
        let new = [1, 2, 4];
        check(
            vec![at(1, status(1, 9, &new)), at(3, status(3, 7, &all)), at(2, gone())],
            &["h:1 member", "h:2 silent", "h:4 silent", "h:3 stranger"],
        );
        check(vec![at(1, status(1, 9, &[1])), at(7, gone())], &["h:1 member", "h:7 nobody"]);
        check(vec![at(1, status(1, 0, &[])), at(2, gone())], &["h:1 unfounded", "h:2 nobody"]);
        // The same node under another host name.
        let alias = ("localhost:1".to_owned(), status(1, 9, &[1]));
        check(vec![alias], &["h:1 member"]);
    }
}
