//! What a server says on stderr of its own life.

use terminal::language::{Language, Texts};
use terminal::tell;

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
        let [es, en] = match self {
            Self::Listening { node, address, peers } => [
                format!("el nodo {node} escucha en {address}; a sus pares, en {peers}"),
                format!("node {node} listens on {address}; to its peers, on {peers}"),
            ],
            Self::Trusting => [
                "aviso: quien llame desde esta máquina puede decir que es cualquiera; para exigir \
                 acceso, indica callers sin trust_loopback"
                    .into(),
                "warning: whoever calls from this machine can say that they are anybody; to \
                 require a login, set callers without trust_loopback"
                    .into(),
            ],
            Self::Ready { node, leader } => [
                format!("el nodo {node} está listo; dirige el nodo {leader}"),
                format!("node {node} is ready; node {leader} leads"),
            ],
            Self::Stopping { node, seconds } => [
                format!("el nodo {node} se detiene; le doy {seconds} s"),
                format!("node {node} is stopping; it has {seconds} s"),
            ],
            Self::Stopped { node } => {
                [format!("el nodo {node} se detuvo"), format!("node {node} has stopped")]
            }
        };
        tell(&Texts { es, en }.into_language(language));
    }
}
