//! `cupo cluster upgrade`: finishes an upgrade once every node runs the new version. A dry run only
//! shows which nodes are ready.

use crate::commands::{CommandError, Context};
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{UpgradeRequest, UpgradeResponse};
use client::{CallKind, ClientError, call};
use errors::Exit;
use i18n::t;
use output::tables;

/// Enables the newest feature level, unless this is a dry run, and prints the level that each node
/// supports. A dry run exits with a conflict if any node is not ready.
///
/// # Errors
/// Fails if a node is not ready or the level cannot be raised.
pub async fn run(context: &Context, dry_run: bool) -> Result<Exit, CommandError> {
    let response = request_upgrade(context, dry_run).await?;
    let newest = response.newest_level;
    let rows: Vec<_> =
        response.members.iter().map(|member| tables::member_level(member, newest)).collect();
    context.print_table(&tables::MEMBER_LEVEL, &rows)?;
    context.print_notice(t!("notice-active-feature-level", level = response.level));

    let ready = response.members.iter().all(|member| member.known_level >= newest);
    if !ready {
        context.print_notice(t!("notice-upgrade-not-ready", level = newest));
    } else if response.level < newest {
        context.print_notice(t!("notice-upgrade-possible", level = newest));
    }
    Ok(if ready { Exit::Success } else { Exit::Conflict })
}

/// Calls the `Upgrade` RPC.
///
/// # Errors
/// Fails if the server rejects the call or it times out.
pub(crate) async fn request_upgrade(
    context: &Context,
    dry_run: bool,
) -> Result<UpgradeResponse, ClientError> {
    let request = UpgradeRequest { validate_only: dry_run, author: context.session.author() };
    let call = call!(ClusterServiceClient::upgrade, request);
    context.session.send_with_kind(CallKind::Membership, call).await
}
