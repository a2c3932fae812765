//! Configuration; start at [`read`]. Only `cluster.toml` sets what must be identical on every node,
//! and peers compare its fingerprint. `node-N.toml` holds the per-node settings, which environment
//! variables and flags override.

mod backup;
mod cluster;
mod error;
mod explain;
pub mod limits;
mod messages;
mod node;
mod origin;
mod rates;
mod variables;

pub use backup::Backup;
pub use cluster::{Cluster, check_addresses, is_cluster_name, read_cluster};
pub use error::ConfigurationError;
pub use node::{Admission, Node, NodeFlags, Tls};
pub use origin::SourcedValue;
pub use variables::{UnknownVariable, known_variables, reject_unknown, unknown_in_environment};

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

/// A node's complete configuration, with the origin of each value.
#[derive(Clone, Debug)]
pub struct Configuration {
    /// The cluster-wide settings.
    pub cluster: Cluster,
    /// The per-node settings.
    pub node: Node,
    /// Every value with its origin, sorted by key, cluster settings first.
    pub values: Vec<SourcedValue>,
}

/// The name of the cluster-wide file, expected next to the node's file.
pub const CLUSTER_FILE: &str = "cluster.toml";

/// Reads a node's configuration from its file, the cluster file (next to it, or at `cluster_file`),
/// the environment and the flags.
pub fn read(
    node_file: &Path,
    cluster_file: Option<&Path>,
    flags: &NodeFlags,
) -> Result<Configuration, ConfigurationError> {
    let default_path =
        || node_file.parent().map_or_else(PathBuf::new, PathBuf::from).join(CLUSTER_FILE);
    let cluster_file = cluster_file.map_or_else(default_path, Path::to_path_buf);
    let (node, node_values) = node::read(node_file, flags, variables::environment())?;
    let (cluster, mut values) = cluster::read(&cluster_file)?;
    values.extend(node_values);
    for member in &cluster.members {
        node.check_exposure(member.address)?;
    }
    let own_member = cluster.members.iter().find(|member| member.node == node.node);
    // A wildcard listen address matches the member address if the ports are equal.
    let is_wildcard = node.listen.ip().is_unspecified();
    let listens_on = |member: SocketAddr| {
        member == node.listen || is_wildcard && member.port() == node.listen.port()
    };
    if let Some(member) = own_member.filter(|member| !listens_on(member.address)) {
        return Err(ConfigurationError::ListenMismatch {
            node: node.node,
            listen: node.listen.to_string(),
            member: member.address.to_string(),
        });
    }
    if !cluster.allowed_jurisdictions().contains(&node.parsed_jurisdiction()) {
        let (node_jurisdiction, allowed) =
            (node.parsed_jurisdiction().to_string(), cluster.jurisdictions.join(", "));
        return Err(ConfigurationError::OutsideJurisdiction { node_jurisdiction, allowed });
    }
    Ok(Configuration { cluster, node, values })
}

#[cfg(test)]
mod tests;
