//! `cupo cluster init`: bootstraps the cluster and installs the default policy. Without a policy,
//! access to patient data is not checked, so the command always does both. If it is interrupted
//! between the two steps, running it again resumes it.

use super::upgrade;
use crate::commands::{CommandError, Context, policy};
use crate::messages::Notice;
use client::{Attempt, CallKind, ClientError, call};
use configuration::check_addresses;
use errors::{Exit, Explain, Explanation, LocalError};
use i18n::{Texts, t};
use input::values::MemberArgument;
use output::tables;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{ErrorReason, GetStatusResponse, InitializeRequest, Member, Role};

/// Bootstraps the cluster and prints its members. If no members are given, all servers join.
///
/// # Errors
/// Fails before bootstrapping if the caller is not an operator, since the policy needs one as its
/// author. After any other failure, run the command again to resume.
pub async fn run(context: &Context, requested: Vec<MemberArgument>) -> Result<Exit, CommandError> {
    let session = &context.session;
    // If no author is given, let a signed-in caller proceed: the servers check the role in that
    // case.
    let is_operator =
        session.author().map_or(session.is_signed_in(), |author| author.role() == Role::Operator);
    if !is_operator {
        return Err(LocalError::NotAnOperator.into());
    }
    let parsed = |member: &MemberArgument| Some((member.node, member.address.parse().ok()?));
    check_addresses(&requested.iter().filter_map(parsed).collect::<Vec<_>>(), 0)?;
    let servers = context.session.broadcast(Attempt::status).await;
    let parsed = servers.iter().filter_map(|(_, response)| response.as_ref().ok());
    let existing = parsed.map(|status| &status.members).find(|members| !members.is_empty());
    let members = match existing.cloned() {
        // The cluster has members but no policy, so an earlier run stopped between the two steps.
        // Skip bootstrapping and install the policy, even if some servers are down.
        Some(members) if policy::get_active(context).await?.version == 0 => members,
        // Already bootstrapped: let the servers reject the request.
        Some(members) => bootstrap(context, members).await?,
        None if requested.is_empty() => bootstrap(context, members_from_statuses(servers)?).await?,
        None => bootstrap(context, requested.into_iter().map(to_member).collect()).await?,
    };
    // Install the policy even if raising the feature level fails, because without a policy, access
    // to patient data is not checked.
    let raised = upgrade::request_upgrade(context, false).await;
    let version = policy::install_default(context).await?;
    let rows: Vec<_> = members.iter().map(tables::membership).collect();
    context.print_table(&tables::MEMBERSHIP, &rows)?;
    Notice::PolicyInstalled { version }.print(context.language);
    raised.map_or_else(|error| report_upgrade_failure(context, error), |_| Ok(Exit::Success))
}

/// Reports that the new cluster is not at the newest feature level. A member that is down or runs
/// an older version causes a warning, as during any upgrade; every other cause fails the command.
fn report_upgrade_failure(context: &Context, error: ClientError) -> Result<Exit, CommandError> {
    let Explanation { description, cause, .. } = error.explain();
    context.print_notice(t!("cli-warning-cluster").into());
    if error.reason() != Some(ErrorReason::UpgradeRefused) {
        return Err(error.into());
    }
    context.print_notice(Texts::from_fn(|language| {
        format!("{} {}", description.get(language), cause.get(language)).trim_end().to_owned()
    }));
    Ok(Exit::Success)
}

fn to_member(MemberArgument { node: id, address }: MemberArgument) -> Member {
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
    let members = servers.into_iter().map(|(address, response)| {
        response.map(|status| to_member(MemberArgument { node: status.node_id, address }))
    });
    members.collect()
}
