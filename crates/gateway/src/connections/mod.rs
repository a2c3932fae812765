//! Accepts incoming connections, up to a limit.
//!
//! Over the limit, a few more connections are admitted briefly so that they get a proper API error;
//! any further ones are closed immediately. A connection that sends nothing is closed. TLS
//! handshakes run concurrently, so a stalled one delays no other. If the system runs out of
//! descriptors, accepting pauses instead of spinning.

mod connection;
mod linger;

pub use connection::{Connection, Visitor};

use crate::limits::{ACCEPT_PAUSE, GREETING_TIMEOUT, TOLD_CONNECTIONS_MAX, TOLD_TIMEOUT};
use auth::Acceptor;
use connection::Welcome;
use futures::{Stream, stream};
use std::io;
use std::sync::Arc;
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::task::JoinSet;
use tokio::time::Instant;

/// A listener with a limit on open connections.
struct Gate {
    listener: TcpListener,
    /// The TLS acceptor; `None` if all connections are plaintext.
    acceptor: Option<Acceptor>,
    /// TLS handshakes in progress, each holding a permit.
    greeting: JoinSet<Option<Connection>>,
    seats: Arc<Semaphore>,
    /// Permits for over-limit connections, which only receive an error.
    stools: Arc<Semaphore>,
    /// Whether a connection was rejected since a permit was last free, so that this is logged only
    /// once.
    is_full: bool,
}

/// Returns a listener's connections, with at most `open_max` open at once. Without an acceptor they
/// are plaintext.
pub fn connections(
    listener: TcpListener,
    open_max: usize,
    acceptor: Option<Acceptor>,
) -> impl Stream<Item = io::Result<Connection>> + Send {
    let seats = |count: usize| Arc::new(Semaphore::new(count.min(Semaphore::MAX_PERMITS)));
    let (seats, stools) = (seats(open_max), seats(TOLD_CONNECTIONS_MAX));
    let greeting = JoinSet::new();
    let gate = Gate { listener, acceptor, greeting, seats, stools, is_full: false };
    stream::unfold(gate, |mut gate| async move {
        let connection = gate.next().await;
        Some((Ok(connection), gate))
    })
}

impl Gate {
    async fn next(&mut self) -> Connection {
        loop {
            let accepted = tokio::select! {
                Some(greeted) = self.greeting.join_next() => match greeted {
                    Ok(Some(connection)) => return connection,
                    _ => continue,
                },
                accepted = self.listener.accept() => accepted,
            };
            match accepted {
                Ok((stream, _)) => {
                    let Some((seat, welcome)) = self.seat() else { continue };
                    // Otherwise Nagle's algorithm delays small messages.
                    drop(stream.set_nodelay(true));
                    let Some(acceptor) = self.acceptor.clone() else {
                        let address = stream.peer_addr().ok();
                        return Connection::new(stream.into(), address, seat, welcome);
                    };
                    self.greeting.spawn(greet(acceptor, stream, seat, welcome));
                }
                // The client disconnected before the connection was accepted.
                Err(error) if is_its_own(&error) => {}
                Err(error) => {
                    tracing::warn!(%error, "failed to accept a connection; pausing");
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                }
            }
        }
    }

    /// Takes a regular or an overflow permit. With neither, the connection is closed.
    fn seat(&mut self) -> Option<(OwnedSemaphorePermit, Welcome)> {
        let now = Instant::now();
        if let Ok(seat) = Arc::clone(&self.seats).try_acquire_owned() {
            self.is_full = false;
            return Some((seat, Welcome::Until(now + GREETING_TIMEOUT)));
        }
        if !self.is_full {
            self.is_full = true;
            tracing::warn!("connection limit reached; rejecting new connections");
        }
        let stool = Arc::clone(&self.stools).try_acquire_owned().ok()?;
        Some((stool, Welcome::None { until: now + TOLD_TIMEOUT }))
    }
}

/// Performs the TLS handshake within the connection's handshake deadline.
async fn greet(
    acceptor: Acceptor,
    stream: TcpStream,
    seat: OwnedSemaphorePermit,
    welcome: Welcome,
) -> Option<Connection> {
    let address = stream.peer_addr().ok();
    match tokio::time::timeout_at(welcome.until(), acceptor.take(stream)).await {
        Ok(Ok(stream)) => Some(Connection::new(stream, address, seat, welcome)),
        Ok(Err(error)) => {
            tracing::debug!(%error, ?address, "TLS handshake failed");
            None
        }
        Err(_) => None,
    }
}

/// Returns whether the error affects only one connection, not the listener.
fn is_its_own(error: &io::Error) -> bool {
    use io::ErrorKind::{ConnectionAborted, ConnectionReset, Interrupted, TimedOut};
    matches!(error.kind(), ConnectionAborted | ConnectionReset | Interrupted | TimedOut)
}

#[cfg(test)]
mod tests {
    use super::*;
    use auth::{Authority, Certified, Outgoing, Tls, TlsFiles};
    use futures::StreamExt;
    use std::time::Duration;
    use tokio::io::AsyncWriteExt;
    use tonic::transport::server::Connected;

    /// The first byte of a TLS handshake.
    const BEGINS: &[u8] = &[0x16];

    #[tokio::test]
    async fn stalled_handshake_blocks_no_other_and_times_out() {
        let folder = tempfile::tempdir().expect("create a temporary directory");
        let authority = Authority::make(folder.path(), "three").expect("create the CA");
        let node = Certified::Node { cluster: "three".to_owned(), node: 1 };
        let issued = authority.issue(node.clone(), &[], 30).expect("issue a certificate").file;
        let (key, authorities) = (issued.with_extension("key"), authority.file());
        let revoked = authority.revoked_file();
        let files = TlsFiles { certificate: issued, key, authorities, revoked };
        let acceptor = Tls::open(files, node).expect("valid TLS files").for_callers();
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
        let address = listener.local_addr().expect("the listener is bound");
        let mut incoming = Box::pin(connections(listener, 2, Some(acceptor)));

        let mut stalls = TcpStream::connect(address).await.expect("connect to the listener");
        stalls.write_all(BEGINS).await.expect("send the first byte");
        let tls = Outgoing::new(Some(&authority.file()), None).expect("a valid CA file");
        let address = address.to_string();
        let soon = Duration::from_secs(5);
        let (called, taken) = tokio::join!(tls.reach(&address), async {
            tokio::time::timeout(soon, incoming.next()).await
        });
        let _called = called.expect("the stalled handshake does not block this one");
        let taken = taken
            .expect("the connection is accepted in time")
            .expect("the listener is still open")
            .expect("accept succeeds");
        assert!(taken.connect_info().seated);

        // The stalled handshake times out and releases its permit.
        let next = tokio::time::timeout(GREETING_TIMEOUT + Duration::from_secs(1), incoming.next());
        assert!(next.await.is_err(), "no other connection arrives");
        let (called, taken) = tokio::join!(tls.reach(&address), incoming.next());
        called.expect("the handshake succeeds");
        let taken = taken.expect("the listener is still open").expect("accept succeeds");
        assert!(taken.connect_info().seated, "the stalled connection's permit was released");
    }
}
