//! Configuration: what must be equal everywhere is parted from what may differ.
//!
//! Enter at [`read`]. `cluster.toml` holds what a node of the cluster must have in common with
//! every other one, and only a file can say it; its fingerprint is compared before two nodes talk.
//! `node-N.toml` holds what is the node's own; the environment and flags go before it.

mod cluster;
mod error;
mod explained;
pub mod limits;
mod node;
mod origin;
mod rates;
mod variables;

pub use cluster::{Cluster, check_addresses, is_cluster_name};
pub use error::ConfigurationError;
pub use node::{Admission, Node, NodeFlags, Tls};
pub use origin::Located;
pub use variables::{UnknownVariable, known_variables, refuse_unknown, unknown_here};

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

/// The whole configuration of one node, and where each value comes from.
#[derive(Clone, Debug)]
pub struct Configuration {
    /// Equal everywhere.
    pub cluster: Cluster,
    /// This node's own.
    pub node: Node,
    /// Every value with its origin, in the order of the keys; the cluster's first.
    pub values: Vec<Located>,
}

/// The name of the file that is equal everywhere, expected beside the node's file.
pub const CLUSTER_FILE: &str = "cluster.toml";

/// Reads a node's configuration: its file, the cluster's file beside it (or where `cluster_file`
/// says), the environment and the flags.
pub fn read(
    node_file: &Path,
    cluster_file: Option<&Path>,
    flags: &NodeFlags,
) -> Result<Configuration, ConfigurationError> {
    let beside = || node_file.parent().map_or_else(PathBuf::new, PathBuf::from).join(CLUSTER_FILE);
    let cluster_file = cluster_file.map_or_else(beside, Path::to_path_buf);
    let (node, own) = node::read(node_file, flags, variables::environment())?;
    let (cluster, mut values) = cluster::read(&cluster_file)?;
    values.extend(own);
    for member in &cluster.members {
        node.check_reach(member.address)?;
    }
    let known = cluster.members.iter().find(|member| member.node == node.node);
    // Who listens everywhere is where the others look, if the port is the same.
    let everywhere = node.listen.ip().is_unspecified();
    let hears = |member: SocketAddr| {
        member == node.listen || everywhere && member.port() == node.listen.port()
    };
    if let Some(member) = known.filter(|member| !hears(member.address)) {
        return Err(ConfigurationError::OtherListen {
            node: node.node,
            listen: node.listen.to_string(),
            member: member.address.to_string(),
        });
    }
    if !cluster.allowed().contains(&node.residence()) {
        let (here, allowed) = (node.residence().to_string(), cluster.jurisdictions.join(", "));
        return Err(ConfigurationError::OutsideJurisdiction { here, allowed });
    }
    Ok(Configuration { cluster, node, values })
}

/// Reads a cluster's file alone, as a client does that wants to know where the nodes are.
pub fn read_cluster(file: &Path) -> Result<Cluster, ConfigurationError> {
    cluster::read(file).map(|(cluster, _)| cluster)
}

#[cfg(test)]
mod tests;
