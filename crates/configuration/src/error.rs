//! Configuration errors.

use super::origin::Origin;
use i18n::Texts;

/// The reason why a configuration is rejected. The user-facing texts come from its `Explain`
/// implementation.
#[derive(Debug, thiserror::Error)]
pub enum ConfigurationError {
    /// The file cannot be read.
    #[error("cannot read {file}: {error}")]
    Unreadable {
        /// The file's path.
        file: String,
        /// The operating system error.
        error: std::io::Error,
    },
    /// The file is not valid TOML, or lacks a required value.
    #[error("{file}: {}", problem.en)]
    InvalidSyntax {
        /// The file's path.
        file: String,
        /// The problem and its position.
        problem: Texts<String>,
    },
    /// An unknown key. It is rejected because a misspelt setting would silently have no effect.
    #[error("unknown key {key} ({origin}); did you mean {nearest}?")]
    UnknownKey {
        /// The key.
        key: String,
        /// Where the key was set.
        origin: Origin,
        /// The most similar known key.
        nearest: String,
    },
    /// An unknown environment variable, rejected like an unknown key.
    #[error("unknown variable {name}; did you mean {nearest}?")]
    UnknownVariable {
        /// The variable.
        name: String,
        /// The most similar known variable.
        nearest: String,
    },
    /// A value of the wrong type for its key.
    #[error("{key} ({origin}): {} is no {}", found.en, expected.en)]
    WrongType {
        /// The key.
        key: String,
        /// Where the value was set.
        origin: Origin,
        /// The value found.
        found: Box<Texts<String>>,
        /// The expected type.
        expected: Box<Texts<String>>,
    },
    /// A value outside its allowed range.
    #[error("{key}: {value} is not within {}", range.en)]
    OutOfRange {
        /// The key.
        key: &'static str,
        /// The value.
        value: String,
        /// The allowed range and unit, in Spanish and English.
        range: Texts<String>,
    },
    /// Two members whose ports conflict.
    #[error("members: nodes {first} and {second} both need {address}")]
    SharedAddress {
        /// The first node's id.
        first: u64,
        /// The second node's id.
        second: u64,
        /// The client or peer address that both need.
        address: String,
    },
    /// A node's listen address differs from its member address.
    #[error("listen: {listen} differs from {member}, the address of node {node} in cluster.toml")]
    ListenMismatch {
        /// The node id.
        node: u64,
        /// The configured listen address.
        listen: String,
        /// The member address in cluster.toml.
        member: String,
    },
    /// A node is in a jurisdiction where the data may not be stored.
    #[error(
        "jurisdiction: {node_jurisdiction} is not among the jurisdictions that cluster.toml \
         allows ({allowed})"
    )]
    OutsideJurisdiction {
        /// The node's jurisdiction.
        node_jurisdiction: String,
        /// The allowed jurisdictions.
        allowed: String,
    },
    /// An address is reachable from other machines, but TLS or authentication is not configured.
    #[error("{address} is not a loopback address, and {missing} is not set")]
    NotLoopback {
        /// The address.
        address: String,
        /// The key that has to be set first.
        missing: &'static str,
    },
}
