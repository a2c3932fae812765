//! Lifecycle messages that the server prints to stderr.

use crate::logging;
use i18n::{Language, t};
use tracing::Level;

/// A lifecycle message for the operator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// The server is listening.
    Listening {
        /// The node id.
        node: u64,
        /// The client address.
        address: String,
        /// The peer address.
        peers: String,
    },
    /// Requests from localhost are not authenticated.
    UnauthenticatedLoopback,
    /// The server knows a leader and is serving.
    Ready {
        /// The node id.
        node: u64,
        /// The leader's node id.
        leader: u64,
    },
    /// The server received a stop signal.
    Stopping {
        /// The node id.
        node: u64,
        /// The shutdown timeout in seconds.
        seconds: u64,
    },
    /// The server has stopped.
    Stopped {
        /// The node id.
        node: u64,
    },
}

impl Notice {
    /// Prints the notice to stderr in the given language, or in English in a JSON log.
    pub fn print(self, language: Language) {
        let level = if self == Self::UnauthenticatedLoopback { Level::WARN } else { Level::INFO };
        let texts = match self {
            Self::Listening { node, address, peers } => {
                t!("node-listening", node, address, peers)
            }
            Self::UnauthenticatedLoopback => t!("node-loopback-trusted-warning").into(),
            Self::Ready { node, leader } => t!("node-ready", node, leader),
            Self::Stopping { node, seconds } => t!("node-stopping", node, seconds),
            Self::Stopped { node } => {
                t!("node-has-stopped", node)
            }
        };
        logging::announce(level, texts, language);
    }
}
