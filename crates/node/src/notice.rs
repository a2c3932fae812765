//! What a server says on stderr of its own life.

use i18n::Language;
use i18n::t;
use output::tell;

/// Something an operator may want to know.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    /// The server listens.
    Listening {
        /// Its number.
        node: u64,
        /// Where callers reach it.
        address: String,
        /// Where peers do.
        peers: String,
    },
    /// Callers on the server's own machine need no login.
    Trusting,
    /// The server knows a leader and serves.
    Ready {
        /// Its number.
        node: u64,
        /// Who leads.
        leader: u64,
    },
    /// The server was asked to stop.
    Stopping {
        /// Its number.
        node: u64,
        /// How long it may take.
        seconds: u64,
    },
    /// The server has stopped.
    Stopped {
        /// Its number.
        node: u64,
    },
}

impl Notice {
    /// Prints it to stderr in this language.
    pub fn tell(self, language: Language) {
        let texts = match self {
            Self::Listening { node, address, peers } => {
                t!("node-node-listens", node, address, peers)
            }
            Self::Trusting => t!("node-warning-whoever-calls").into(),
            Self::Ready { node, leader } => t!("node-node-ready", node, leader),
            Self::Stopping { node, seconds } => t!("node-node-stopping", node, seconds),
            Self::Stopped { node } => {
                t!("node-node-stopped-2", node)
            }
        };
        tell(&texts.into_language(language));
    }
}
