//! `cupo cluster join`, `replace` and `remove`; `init` is on its own.

use crate::commands::{Context, Failure};
use crate::messages::Help;
use clap::{Args, Subcommand};
use client::{Asked, Purpose, records};
use configuration::{ConfigurationError, check_addresses};
use std::net::SocketAddr;
use terminal::{Exit, say};
use tonic::{Response, Status};
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{JoinRequest, Member, MembershipResponse, RemoveRequest, ReplaceRequest};

/// A change of who belongs to the cluster.
#[derive(Clone, Debug, Subcommand)]
pub enum ClusterChange {
    #[command(about = say([
        "Agrega un nodo, o anota la dirección nueva de uno que conserva sus datos",
        "Add a node, or note the new address of one that has its data still",
    ]))]
    Join(NewNode),
    #[command(about = say([
        "Pone un nodo nuevo en lugar de uno perdido",
        "Replace a lost node by a new one",
    ]))]
    Replace(Replacement),
    #[command(about = say(["Quita un nodo", "Remove a node"]))]
    Remove {
        #[arg(long, value_name = "N", help = say(Help::NodeNumber),
            value_parser = clap::value_parser!(u64).range(1..))]
        node: u64,
    },
}

/// A node that is to belong to the cluster.
#[derive(Clone, Debug, Args)]
pub struct NewNode {
    #[arg(long, value_name = "N", help = say(Help::NodeNumber),
        value_parser = clap::value_parser!(u64).range(1..))]
    pub node: u64,
    #[arg(long, value_name = "HOST:PORT",
        help = say([
            "Dirección del nodo",
            "Address of the node",
        ]))]
    pub address: SocketAddr,
}

/// A node in the place of another one.
#[derive(Clone, Debug, Args)]
pub struct Replacement {
    #[arg(long, value_name = "N",
        help = say([
            "Número del nodo perdido",
            "Number of the lost node",
        ]), value_parser = clap::value_parser!(u64).range(1..))]
    pub dead: u64,
    /// The new one.
    #[command(flatten)]
    pub new: NewNode,
}

/// Changes who belongs to the cluster and prints who does then.
///
/// # Errors
/// Why it was not changed.
pub async fn run(context: &Context, change: ClusterChange) -> Result<Exit, Failure> {
    check(&change)?;
    let answer = context.session.ask_for(Purpose::Membership, |asked| send(asked, &change)).await?;
    let rows: Vec<_> = answer.members.iter().map(records::membership).collect();
    context.records(&records::MEMBERSHIP, &rows)?;
    Ok(Exit::Done)
}

/// Refuses addresses that cannot be, before anybody is asked. What the ports of peers are, only the
/// servers know.
fn check(change: &ClusterChange) -> Result<(), ConfigurationError> {
    let members = match change {
        ClusterChange::Join(new) | ClusterChange::Replace(Replacement { new, .. }) => {
            vec![(new.node, new.address)]
        }
        ClusterChange::Remove { .. } => Vec::new(),
    };
    check_addresses(&members, 0)
}

async fn send(
    asked: Asked,
    change: &ClusterChange,
) -> Result<Response<MembershipResponse>, Status> {
    let mut client = ClusterServiceClient::new(asked.channel.clone());
    let member = |new: &NewNode| {
        Some(Member { id: new.node, address: new.address.to_string(), voter: true })
    };
    match change {
        ClusterChange::Join(new) => {
            client.join(asked.request(JoinRequest { member: member(new) })).await
        }
        ClusterChange::Replace(Replacement { dead, new }) => {
            let request = ReplaceRequest { dead_id: *dead, member: member(new) };
            client.replace(asked.request(request)).await
        }
        ClusterChange::Remove { node } => {
            client.remove(asked.request(RemoveRequest { id: *node })).await
        }
    }
}
