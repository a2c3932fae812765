//! `cupo cluster upgrade`: finishes an upgrade once every node has the new program, or shows which
//! ones have.

use crate::commands::{Context, Failure};
use crate::messages::Notice;
use client::{ClientError, Purpose};
use errors::Exit;
use output::tables;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{UpgradeRequest, UpgradeResponse};

/// Puts the newest feature level in force, unless only a look is wanted, and prints what each node
/// knows. A look at a cluster that is not ready ends with a conflict.
///
/// # Errors
/// Who is not ready, or why the level was not raised.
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

/// Asks for it.
///
/// # Errors
/// What a server refused, or that nobody answered in time.
pub(crate) async fn ask(context: &Context, dry_run: bool) -> Result<UpgradeResponse, ClientError> {
    let request = UpgradeRequest { validate_only: dry_run, author: context.session.author() };
    let attempt = |asked: client::Asked| {
        let request = asked.request(request);
        async move { ClusterServiceClient::new(asked.channel).upgrade(request).await }
    };
    context.session.ask_for(Purpose::Membership, attempt).await
}
