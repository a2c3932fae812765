//! Configuration; start at [`read`]. Only `cluster.toml` sets what must be identical on every node,
//! and peers compare its fingerprint. `node-N.toml` holds the per-node settings, which environment
//! variables and flags override.

mod address;
mod backup;
mod cluster;
mod comparison;
mod documents;
mod error;
mod explain;
pub mod limits;
mod load;
mod messages;
mod node;
mod origin;
mod rates;
mod sites;
mod variables;
mod video;

pub use address::{Address, AddressError};
pub use backup::Backup;
pub use cluster::{Cluster, check_addresses, is_cluster_name, read_cluster};
pub use documents::Documents;
pub use error::ConfigurationError;
pub use load::{CLUSTER_FILE, Configuration, read};
pub use node::{Admission, Fhir, Node, NodeFlags, Tls};
pub use origin::SourcedValue;
pub use sites::is_site_name;
pub use variables::{
    EXIT_WITH_STDIN_VARIABLE, UnknownVariable, WITHOUT_POLICY_VARIABLE, known_variables,
    reject_unknown, unknown_in_environment,
};

#[cfg(test)]
mod tests;
