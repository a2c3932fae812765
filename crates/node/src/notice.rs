//! Lifecycle messages that the server prints to stderr.

use i18n::{Language, t};
use output::print_stderr;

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
    /// Prints the notice to stderr in the given language.
    pub fn print(self, language: Language) {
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
        print_stderr(&texts.into_language(language));
    }
}
