//! The `cupo cluster` commands that change the members or the leader.

use crate::commands::{CommandError, Context};
use api::Call;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{
    AddReadReplicaRequest, DrainRequest, JoinRequest, Member, MembershipResponse, PromoteRequest,
    RemoveRequest, ReplaceRequest, TransferLeadershipRequest, UndrainRequest,
};
use clap::{Args, Subcommand};
use client::CallKind;
use client::call;
use configuration::{Address, ConfigurationError, check_addresses};
use errors::Exit;
use i18n::{localize, t};
use output::tables;

/// Subcommands that change the cluster's members or its leader.
#[derive(Clone, Debug, Subcommand)]
pub enum ClusterChange {
    #[command(about = localize(t!("help-cluster-change-join")))]
    Join(NewNode),
    #[command(about = localize(t!("help-cluster-change-replace")))]
    Replace(ReplaceArgs),
    #[command(about = localize(t!("help-cluster-change-remove")))]
    Remove(ExistingNode),
    #[command(about = localize(t!("member-help-add-replica")))]
    AddReplica(NewNode),
    #[command(about = localize(t!("member-help-promote")))]
    Promote(ExistingNode),
    #[command(about = localize(t!("member-help-drain")))]
    Drain(ExistingNode),
    #[command(about = localize(t!("member-help-undrain")))]
    Undrain(ExistingNode),
    #[command(about = localize(t!("member-help-transfer-leader")))]
    TransferLeader {
        #[arg(long, value_name = "N", help = localize(t!("member-help-next-leader")),
            value_parser = clap::value_parser!(u64).range(1..))]
        node: Option<u64>,
    },
}

/// A member of the cluster.
#[derive(Clone, Debug, Args)]
pub struct ExistingNode {
    #[arg(long, value_name = "N", help = localize(t!("help-node-id")),
        value_parser = clap::value_parser!(u64).range(1..))]
    pub node: u64,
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
pub struct ReplaceArgs {
    #[arg(long, value_name = "N",
        help = localize(t!("help-cluster-replacement-dead")),
        value_parser = clap::value_parser!(u64).range(1..))]
    pub dead: u64,
    /// The replacement node.
    #[command(flatten)]
    pub new: NewNode,
}

/// Makes the change and prints the resulting members. A leadership transfer prints only the leader.
///
/// # Errors
/// Fails if an address is invalid, or the call fails or is rejected.
pub async fn run(context: &Context, change: ClusterChange) -> Result<Exit, CommandError> {
    check(&change)?;
    let mut response =
        context.session.send_with_kind(CallKind::Membership, to_call(&change)).await?;
    match (&change, response.leader_id) {
        (ClusterChange::TransferLeader { .. }, Some(leader)) => {
            response.members.retain(|member| member.id == leader);
            context.print_notice(t!("member-notice-leader", leader));
        }
        (ClusterChange::Drain(ExistingNode { node }), leader) => {
            context.print_notice(if leader == Some(*node) {
                t!("member-notice-drained-still-leads", node)
            } else {
                t!("member-notice-drained", node)
            });
        }
        _ => {}
    }
    context.print_all(&tables::MEMBERSHIP, &response.members, tables::membership)?;
    Ok(Exit::Success)
}

/// Rejects invalid addresses before calling the cluster. The ports that nodes use to talk to each
/// other are not checked here, because only the servers know them.
fn check(change: &ClusterChange) -> Result<(), ConfigurationError> {
    let members = match change {
        ClusterChange::Join(new)
        | ClusterChange::AddReplica(new)
        | ClusterChange::Replace(ReplaceArgs { new, .. }) => {
            vec![(new.node, new.address.clone())]
        }
        _ => Vec::new(),
    };
    check_addresses(&members, 0)
}

fn to_call(change: &ClusterChange) -> Call<MembershipResponse> {
    let member = |new: &NewNode| {
        Some(Member { id: new.node, address: new.address.to_string(), ..Member::default() })
    };
    match change {
        ClusterChange::Join(new) => {
            call!(ClusterServiceClient::join, JoinRequest { member: member(new) })
        }
        ClusterChange::Replace(ReplaceArgs { dead, new }) => {
            let request = ReplaceRequest { dead_id: *dead, member: member(new) };
            call!(ClusterServiceClient::replace, request)
        }
        ClusterChange::Remove(ExistingNode { node }) => {
            call!(ClusterServiceClient::remove, RemoveRequest { id: *node })
        }
        ClusterChange::Promote(ExistingNode { node }) => {
            call!(ClusterServiceClient::promote, PromoteRequest { id: *node })
        }
        ClusterChange::Drain(ExistingNode { node }) => {
            call!(ClusterServiceClient::drain, DrainRequest { id: *node })
        }
        ClusterChange::Undrain(ExistingNode { node }) => {
            call!(ClusterServiceClient::undrain, UndrainRequest { id: *node })
        }
        ClusterChange::AddReplica(new) => {
            let request = AddReadReplicaRequest { member: member(new) };
            call!(ClusterServiceClient::add_read_replica, request)
        }
        ClusterChange::TransferLeader { node } => {
            let request = TransferLeadershipRequest { id: *node };
            call!(ClusterServiceClient::transfer_leadership, request)
        }
    }
}
