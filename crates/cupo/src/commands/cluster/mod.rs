//! `cupo cluster`.

pub(crate) mod init;
pub(crate) mod members;
pub(crate) mod status;
pub(crate) mod upgrade;

use super::cluster::members::ClusterChange;
use super::{Context, Failure};
use clap::Subcommand;
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use input::values::MemberValue;

/// Subcommands for cluster membership.
#[derive(Debug, Subcommand)]
pub enum Cluster {
    #[command(about = say(t!("help-cluster-status")))]
    Status,
    #[command(about = say(t!("help-cluster-init")))]
    Init {
        #[arg(long = "member", value_parser = values::member, value_name = "N=HOST:PORT",
            help = say(t!("help-cluster-init-members")))]
        members: Vec<MemberValue>,
    },
    #[command(about = say(t!("help-cluster-upgrade")))]
    Upgrade {
        #[arg(long, help = say(t!("help-cluster-upgrade-dry-run")))]
        dry_run: bool,
    },
    /// Subcommands that change the membership.
    #[command(flatten)]
    Change(ClusterChange),
}

/// Runs `cupo cluster`.
///
/// # Errors
/// Returns the subcommand's failure.
pub async fn run(context: &Context, about: Cluster) -> Result<Exit, Failure> {
    match about {
        Cluster::Status => status::run(context).await,
        Cluster::Init { members } => init::run(context, members).await,
        Cluster::Upgrade { dry_run } => upgrade::run(context, dry_run).await,
        Cluster::Change(change) => members::run(context, change).await,
    }
}
