//! `cupo cluster`.

pub(crate) mod init;
pub(crate) mod members;
pub(crate) mod status;
pub(crate) mod upgrade;

use super::cluster::members::ClusterChange;
use super::{Context, Failure};
use clap::Subcommand;
use terminal::{Exit, say};
use written::values;
use written::values::MemberValue;

/// The members of the cluster.
#[derive(Debug, Subcommand)]
pub enum Cluster {
    #[command(about = say([
        "Muestra los servidores y cuál es el líder",
        "Show the servers and which one leads",
    ]))]
    Status,
    #[command(about = say([
        "Forma el clúster con los servidores en marcha y la política incluida",
        "Form the cluster from the running servers, with the included policy",
    ]))]
    Init {
        #[arg(long = "member", value_parser = values::member, value_name = "N=HOST:PORT",
            help = say([
                "Un miembro, como 1=127.0.0.1:7401; si falta, lo dice cada servidor",
                "A member, like 1=127.0.0.1:7401; by default each server says it",
            ]))]
        members: Vec<MemberValue>,
    },
    #[command(about = say([
        "Termina una actualización: activa lo que solo hace la versión nueva, cuando todos los \
         nodos la tienen",
        "Finish an upgrade: enable what only the new release can do, once every node has it",
    ]))]
    Upgrade {
        #[arg(long, help = say([
            "Solo muestra qué nodos están listos",
            "Only show which nodes are ready",
        ]))]
        dry_run: bool,
    },
    /// Change who belongs to it.
    #[command(flatten)]
    Change(ClusterChange),
}

/// Answers a question about the members.
///
/// # Errors
/// Why it was not done.
pub async fn run(context: &Context, about: Cluster) -> Result<Exit, Failure> {
    match about {
        Cluster::Status => status::run(context).await,
        Cluster::Init { members } => init::run(context, members).await,
        Cluster::Upgrade { dry_run } => upgrade::run(context, dry_run).await,
        Cluster::Change(change) => members::run(context, change).await,
    }
}
