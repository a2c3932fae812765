//! `cupo cluster join`, `replace` and `remove`.

use crate::commands::{CommandError, Context};
use clap::{Args, Subcommand};
use client::{Attempt, CallKind};
use configuration::{Address, ConfigurationError, check_addresses};
use errors::Exit;
use i18n::{localize, t};
use output::tables;
use tonic::{Response, Status};
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{JoinRequest, Member, MembershipResponse, RemoveRequest, ReplaceRequest};

/// Subcommands that change the cluster's membership.
#[derive(Clone, Debug, Subcommand)]
pub enum ClusterChange {
    #[command(about = localize(t!("help-cluster-change-join")))]
    Join(NewNode),
    #[command(about = localize(t!("help-cluster-change-replace")))]
    Replace(Replacement),
    #[command(about = localize(t!("help-cluster-change-remove")))]
    Remove {
        #[arg(long, value_name = "N", help = localize(t!("help-node-id")),
            value_parser = clap::value_parser!(u64).range(1..))]
        node: u64,
    },
}

/// A node to add to the cluster.
#[derive(Clone, Debug, Args)]
pub struct NewNode {
    #[arg(long, value_name = "N", help = localize(t!("help-node-id")),
        value_parser = clap::value_parser!(u64).range(1..))]
    pub node: u64,
    #[arg(long, value_name = "HOST:PORT",
        help = localize(t!("help-cluster-new-node-address")))]
    pub address: Address,
}

/// Arguments of `cupo cluster replace`.
#[derive(Clone, Debug, Args)]
pub struct Replacement {
    #[arg(long, value_name = "N",
        help = localize(t!("help-cluster-replacement-dead")),
        value_parser = clap::value_parser!(u64).range(1..))]
    pub dead: u64,
    /// The replacement node.
    #[command(flatten)]
    pub new: NewNode,
}

/// Changes the membership and prints the resulting members.
///
/// # Errors
/// Fails if an address is invalid, or the call fails or is rejected.
pub async fn run(context: &Context, change: ClusterChange) -> Result<Exit, CommandError> {
    check(&change)?;
    let response = context
        .session
        .send_with_kind(CallKind::Membership, |attempt| send(attempt, &change))
        .await?;
    let rows: Vec<_> = response.members.iter().map(tables::membership).collect();
    context.print_table(&tables::MEMBERSHIP, &rows)?;
    Ok(Exit::Success)
}

/// Rejects invalid addresses before calling the cluster. The ports that nodes use to talk to each
/// other are not checked here, because only the servers know them.
fn check(change: &ClusterChange) -> Result<(), ConfigurationError> {
    let members = match change {
        ClusterChange::Join(new) | ClusterChange::Replace(Replacement { new, .. }) => {
            vec![(new.node, new.address.clone())]
        }
        ClusterChange::Remove { .. } => Vec::new(),
    };
    check_addresses(&members, 0)
}

async fn send(
    attempt: Attempt,
    change: &ClusterChange,
) -> Result<Response<MembershipResponse>, Status> {
    let mut client = ClusterServiceClient::new(attempt.channel.clone());
    let member = |new: &NewNode| {
        Some(Member { id: new.node, address: new.address.to_string(), voter: true })
    };
    match change {
        ClusterChange::Join(new) => {
            client.join(attempt.request(JoinRequest { member: member(new) })).await
        }
        ClusterChange::Replace(Replacement { dead, new }) => {
            let request = ReplaceRequest { dead_id: *dead, member: member(new) };
            client.replace(attempt.request(request)).await
        }
        ClusterChange::Remove { node } => {
            client.remove(attempt.request(RemoveRequest { id: *node })).await
        }
    }
}
