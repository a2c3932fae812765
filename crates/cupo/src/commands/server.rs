//! `cupo server`.

use crate::messages::Help;
use clap::{Args, Subcommand};
use configuration::{NodeFlags, known_variables};
use std::net::SocketAddr;
use std::path::PathBuf;
use terminal::say;

/// One server.
#[derive(Debug, Subcommand)]
pub enum Server {
    #[command(about = say([
        "Atiende hasta que se le pida detenerse",
        "Run until asked to stop",
    ]), after_help = variables())]
    Run(NodeFiles),
}

/// The variables that a node reads, for its help.
pub(super) fn variables() -> String {
    let lines = known_variables().into_iter().map(|name| format!("  {name}\n"));
    format!("{}:\n{}", say(Help::Variables), lines.collect::<String>().trim_end())
}

impl NodeFiles {
    /// What the command line says instead of the files.
    #[must_use]
    pub fn flags(&self) -> NodeFlags {
        NodeFlags { listen: self.listen, data: self.data.clone() }
    }
}

/// Where a node's configuration is, and what the command line says instead.
#[derive(Clone, Debug, Args)]
pub struct NodeFiles {
    #[arg(long, value_name = "FILE",
        help = say([
            "Archivo del nodo (node-N.toml)",
            "The node's file (node-N.toml)",
        ]))]
    pub config: PathBuf,
    #[arg(long, value_name = "FILE",
        help = say([
            "Archivo común del clúster; si falta, el cluster.toml junto al del nodo",
            "The cluster's common file; by default the cluster.toml beside the node's",
        ]))]
    pub cluster_file: Option<PathBuf>,
    #[arg(long, value_name = "HOST:PORT", help = say(["Dónde escuchar", "Where to listen"]))]
    pub listen: Option<SocketAddr>,
    #[arg(long, value_name = "DIR", help = say(["Dónde están sus datos", "Where its data are"]))]
    pub data: Option<PathBuf>,
}
