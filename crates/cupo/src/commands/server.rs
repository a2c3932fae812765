//! `cupo server`.

use clap::{Args, Subcommand};
use configuration::{NodeFlags, known_variables};
use i18n::{localize, t};
use std::net::SocketAddr;
use std::path::PathBuf;

/// Subcommands for running a server.
#[derive(Debug, Subcommand)]
pub enum ServerCommand {
    #[command(about = localize(t!("help-server-run")), after_help = variables_help())]
    Run(NodeFiles),
}

/// Lists the environment variables that a node reads, for its help text.
pub(super) fn variables_help() -> String {
    let lines = known_variables().into_iter().map(|name| format!("  {name}\n"));
    format!(
        "{}:\n{}",
        localize(t!("help-environment-variables")),
        lines.collect::<String>().trim_end()
    )
}

impl NodeFiles {
    /// Returns the command-line overrides of the configuration files.
    #[must_use]
    pub fn flags(&self) -> NodeFlags {
        NodeFlags { listen: self.listen, data: self.data.clone() }
    }
}

/// The paths of a node's configuration files, and command-line overrides.
#[derive(Clone, Debug, Args)]
pub struct NodeFiles {
    #[arg(long, value_name = "FILE",
        help = localize(t!("help-server-node-files-config")))]
    pub config: PathBuf,
    #[arg(long, value_name = "FILE",
        help = localize(t!("help-server-node-files-cluster-file")))]
    pub cluster_file: Option<PathBuf>,
    #[arg(long, value_name = "HOST:PORT", help = localize(t!("help-server-node-files-listen")))]
    pub listen: Option<SocketAddr>,
    #[arg(long, value_name = "DIR", help = localize(t!("help-server-node-files-data")))]
    pub data: Option<PathBuf>,
}
