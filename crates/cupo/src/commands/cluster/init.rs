//! `cupo cluster init`: bootstraps the cluster and installs the default policy. Without a policy,
//! access to patient data is not checked, so the two always go together. If interrupted between
//! them, the command resumes when run again.

use super::upgrade;
use crate::commands::{Context, Failure, policy};
use crate::messages::Notice;
use client::{Asked, ClientError, Purpose, call};
use configuration::check_addresses;
use errors::Exit;
use errors::PeopleError;
use errors::{Explain, Explanation};
use i18n::{Texts, t};
use input::values::MemberValue;
use output::tables;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{ErrorReason, GetStatusResponse, InitializeRequest, Member, Role};

/// Bootstraps the cluster and prints its members. If no members are given, all servers join.
///
/// # Errors
/// Fails before bootstrapping if the caller is not an operator, since the policy needs one as its
/// author. After any other failure, run the command again to resume.
pub async fn run(context: &Context, named: Vec<MemberValue>) -> Result<Exit, Failure> {
    let session = &context.session;
    // The servers check the role of a signed-in caller.
    let is_operator =
        session.author().map_or(session.is_signed_in(), |author| author.role() == Role::Operator);
    if !is_operator {
        return Err(PeopleError::NoOperator.into());
    }
    // The servers resolve host names, so only IP addresses are checked here.
    let known = |member: &MemberValue| Some((member.node, member.address.parse().ok()?));
    check_addresses(&named.iter().filter_map(known).collect::<Vec<_>>(), 0)?;
    let servers = context.session.ask_all(Asked::status).await;
    let known = servers.iter().filter_map(|(_, answer)| answer.as_ref().ok());
    let founded = known.map(|status| &status.members).find(|members| !members.is_empty());
    let members = match founded.cloned() {
        // An earlier run stopped before installing the policy. Resume there, even if some servers
        // are down.
        Some(members) if policy::in_force(context).await?.version == 0 => members,
        // Already bootstrapped: let the servers reject the request.
        Some(members) => found(context, members).await?,
        None if named.is_empty() => found(context, all(servers)?).await?,
        None => found(context, named.into_iter().map(member).collect()).await?,
    };
    // Install the policy even if raising the feature level fails: without one, access is not
    // checked.
    let raised = upgrade::ask(context, false).await;
    let version = policy::begin(context).await?;
    let rows: Vec<_> = members.iter().map(tables::membership).collect();
    context.records(&tables::MEMBERSHIP, &rows)?;
    Notice::Judged { version }.tell(context.language);
    raised.map_or_else(|error| level_not_raised(context, error), |_| Ok(Exit::Done))
}

/// Reports that the new cluster is not at the newest feature level. A member that is down or runs
/// an older version causes a warning, as during any upgrade; every other cause fails the command.
fn level_not_raised(context: &Context, error: ClientError) -> Result<Exit, Failure> {
    let Explanation { what, why, .. } = error.explain();
    context.tell(t!("cli-warning-cluster-founded").into());
    if error.reason() != Some(ErrorReason::UpgradeRefused) {
        return Err(error.into());
    }
    context.tell(Texts::each(|language| {
        format!("{} {}", what.get(language), why.get(language)).trim_end().to_owned()
    }));
    Ok(Exit::Done)
}

fn member(MemberValue { node: id, address }: MemberValue) -> Member {
    Member { id, address, voter: true }
}

async fn found(context: &Context, members: Vec<Member>) -> Result<Vec<Member>, ClientError> {
    let request = InitializeRequest { members };
    let found = call!(ClusterServiceClient::initialize, request);
    Ok(context.session.ask_for(Purpose::Membership, found).await?.members)
}

/// Each server's address and status response.
type Servers = Vec<(String, Result<GetStatusResponse, ClientError>)>;

/// Makes every server a member. Fails if any did not respond.
fn all(servers: Servers) -> Result<Vec<Member>, ClientError> {
    let members = servers.into_iter().map(|(address, answer)| {
        answer.map(|status| member(MemberValue { node: status.node_id, address }))
    });
    members.collect()
}
