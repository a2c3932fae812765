//! `cupo cluster upgrade`: finishes an upgrade once every node runs the new version, or shows which
//! ones do.

use crate::commands::{Context, Failure};
use crate::messages::Notice;
use client::{ClientError, Purpose};
use errors::Exit;
use output::tables;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{UpgradeRequest, UpgradeResponse};

/// Enables the newest feature level, unless this is a dry run, and prints the level that each node
/// supports. A dry run exits with a conflict if any node is not ready.
///
/// # Errors
/// Fails if a node is not ready or the level cannot be raised.
pub async fn run(context: &Context, dry_run: bool) -> Result<Exit, Failure> {
    let answer = ask(context, dry_run).await?;
    let newest = answer.newest_level;
    let rows: Vec<_> =
        answer.members.iter().map(|member| tables::member_level(member, newest)).collect();
    context.records(&tables::MEMBER_LEVEL, &rows)?;
    Notice::Level { level: answer.level }.tell(context.language);
    let ready = answer.members.iter().all(|member| member.known_level >= newest);
    Ok(if ready { Exit::Done } else { Exit::Conflict })
}

/// Calls the `Upgrade` RPC.
///
/// # Errors
/// Fails if the server rejects the call or it times out.
pub(crate) async fn ask(context: &Context, dry_run: bool) -> Result<UpgradeResponse, ClientError> {
    let request = UpgradeRequest { validate_only: dry_run, author: context.session.author() };
    let attempt = |asked: client::Asked| {
        let request = asked.request(request);
        async move { ClusterServiceClient::new(asked.channel).upgrade(request).await }
    };
    context.session.ask_for(Purpose::Membership, attempt).await
}
