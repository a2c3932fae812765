//! What can be wrong with a configuration.

use super::origin::Origin;
use i18n::Texts;

/// Why a configuration is refused. Its text for people is made in `messages`.
#[derive(Debug, thiserror::Error)]
pub enum ConfigurationError {
    /// The file cannot be read.
    #[error("cannot read {file}: {error}")]
    Unreadable {
        /// Which.
        file: String,
        /// What the system says.
        error: std::io::Error,
    },
    /// The file is no TOML, or misses something that has no default.
    #[error("{file}: {}", problem.en)]
    Syntax {
        /// Which file.
        file: String,
        /// Where and what.
        problem: Texts<String>,
    },
    /// A key that means nothing: it is refused, since a misspelt bound would not bind.
    #[error("unknown key {key} ({origin}); did you mean {nearest}?")]
    UnknownKey {
        /// The key.
        key: String,
        /// Who said it.
        origin: Origin,
        /// The known key that is most like it.
        nearest: String,
    },
    /// A variable that means nothing: it is refused as a key would be.
    #[error("unknown variable {name}; did you mean {nearest}?")]
    UnknownVariable {
        /// The variable.
        name: String,
        /// The known variable that is most like it.
        nearest: String,
    },
    /// A value of another type than its key has.
    #[error("{key} ({origin}): {} is no {}", found.en, expected.en)]
    WrongType {
        /// The key.
        key: String,
        /// Who said it.
        origin: Origin,
        /// What they said.
        found: Box<Texts<String>>,
        /// What it takes.
        expected: Box<Texts<String>>,
    },
    /// A value out of its bounds.
    #[error("{key}: {value} is not within {}", bound.en)]
    OutOfBounds {
        /// The key.
        key: &'static str,
        /// The value.
        value: String,
        /// Its bounds and unit, in Spanish and in English.
        bound: Texts<String>,
    },
    /// Two members whose ports are in each other's way.
    #[error("members: nodes {one} and {other} both need {address}")]
    SharedAddress {
        /// The one.
        one: u64,
        /// The other.
        other: u64,
        /// What both need, for callers or for peers.
        address: String,
    },
    /// A node that listens elsewhere than the others look for it.
    #[error("listen: {listen} is not {member}, where cluster.toml says node {node} is")]
    OtherListen {
        /// The node.
        node: u64,
        /// Where it would listen.
        listen: String,
        /// Where the others look for it.
        member: String,
    },
    /// A node that is where the cluster's data must not be.
    #[error("jurisdiction: {here} is not among {allowed}, where cluster.toml lets the data be")]
    OutsideJurisdiction {
        /// Where the node is.
        here: String,
        /// Where it may be.
        allowed: String,
    },
    /// An address that other machines may reach, while what protects it is not set.
    #[error("{address} is not a loopback address, and {missing} is not set")]
    NotLoopback {
        /// The address.
        address: String,
        /// The key that has to be set first.
        missing: &'static str,
    },
}
