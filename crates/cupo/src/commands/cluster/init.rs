//! `cupo cluster init`: bootstraps the cluster and installs the default policy. Without a policy,
//! the cluster books nobody, so the command always does both. If the command is
//! interrupted between the two steps, run it again to finish.

use super::upgrade;
use crate::commands::{CommandError, Context, policy};
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{ErrorReason, GetStatusResponse, InitializeRequest, Member, Role};
use client::{CallKind, ClientError, call};
use configuration::{Address, check_addresses};
use errors::{Exit, Explain, Explanation, LocalError};
use i18n::{Texts, t};
use input::values::{ValueError, invalid};
use output::tables;

/// Parses a member's node ID and address: `1=127.0.0.1:7401` or `1=node1.example.mx:7401`.
pub(super) fn parse_member(text: &str) -> Result<(u64, Address), ValueError> {
    let parsed = text.split_once('=').and_then(|(node, address)| {
        let node = node.parse::<u64>().ok().filter(|node| *node > 0)?;
        Some((node, address.parse::<Address>().ok()?))
    });
    parsed.ok_or_else(|| invalid(t!("input-invalid-member")))
}

/// Bootstraps the cluster and prints its members. If no members are given, all servers join.
///
/// # Errors
/// Fails before bootstrapping if the caller is not an operator, since the policy needs one as its
/// author. After any other failure, run the command again to resume.
pub async fn run(context: &Context, requested: Vec<(u64, Address)>) -> Result<Exit, CommandError> {
    let session = &context.session;
    // If no author is given, let a signed-in caller proceed: the servers check the role in that
    // case.
    let is_operator =
        session.author().map_or(session.is_signed_in(), |author| author.role() == Role::Operator);
    if !is_operator {
        return Err(LocalError::NotAnOperator.into());
    }
    check_addresses(&requested, 0)?;
    let requested: Vec<Member> =
        requested.into_iter().map(|(id, address)| voter(id, address.to_string())).collect();
    let get_status = call!(ClusterServiceClient::get_status, api::v1::GetStatusRequest {});
    let servers = context.session.broadcast(get_status).await;
    let parsed = servers.iter().filter_map(|(_, response)| response.as_ref().ok());
    let existing = parsed.map(|status| &status.members).find(|members| !members.is_empty());
    let members = match existing.cloned() {
        // The cluster has members but no policy, so an earlier run stopped between the two steps.
        // Skip bootstrapping and install the policy, even if some servers are down.
        Some(members) if policy::get_active(context).await?.version == 0 => members,
        // Already bootstrapped: let the servers reject the request.
        Some(members) => bootstrap(context, members).await?,
        None if requested.is_empty() => bootstrap(context, members_from_statuses(servers)?).await?,
        None => bootstrap(context, requested).await?,
    };
    // Install the policy even if raising the feature level fails, because the cluster books nobody
    // without one.
    let raised = upgrade::request_upgrade(context, false).await;
    let version = policy::install_default(context).await?;
    context.print_all(&tables::MEMBERSHIP, &members, tables::membership)?;
    context.print_notice(t!("notice-default-policy-active", version));
    raised.map_or_else(|error| report_upgrade_failure(context, error), |_| Ok(Exit::Success))
}

/// Reports that the new cluster is not at the newest feature level. A member that is down or runs
/// an older version causes a warning, as during any upgrade; every other cause fails the command.
fn report_upgrade_failure(context: &Context, error: ClientError) -> Result<Exit, CommandError> {
    let Explanation { description, cause, .. } = error.explain();
    context.print_notice(t!("cli-init-level-not-raised").into());
    if error.reason() != Some(ErrorReason::UpgradeRefused) {
        return Err(error.into());
    }
    context.print_notice(Texts::from_fn(|language| {
        format!("{} {}", description.get(language), cause.get(language)).trim_end().to_owned()
    }));
    Ok(Exit::Success)
}

fn voter(id: u64, address: String) -> Member {
    Member { id, address, voter: true, ..Member::default() }
}

async fn bootstrap(context: &Context, members: Vec<Member>) -> Result<Vec<Member>, ClientError> {
    let request = InitializeRequest { members };
    let initialize = call!(ClusterServiceClient::initialize, request);
    Ok(context.session.send_with_kind(CallKind::Membership, initialize).await?.members)
}

/// Each server's address and status response.
type StatusResponses = Vec<(String, Result<GetStatusResponse, ClientError>)>;

/// Returns a member entry for every server. Fails if any server did not respond.
fn members_from_statuses(servers: StatusResponses) -> Result<Vec<Member>, ClientError> {
    let members = servers
        .into_iter()
        .map(|(address, response)| response.map(|status| voter(status.node_id, address)));
    members.collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn member_has_a_host_name_or_an_ip_address() {
        for address in ["127.0.0.1:7401", "[::1]:7401", "node1.example.mx:7401"] {
            let (node, parsed) = parse_member(&format!("2={address}")).expect(address);
            assert_eq!((node, parsed.to_string().as_str()), (2, address));
        }
        for text in ["0=127.0.0.1:1", "1=here", "127.0.0.1:1"] {
            assert!(parse_member(text).is_err(), "{text}");
        }
    }
}
