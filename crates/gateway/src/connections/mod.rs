//! Connections that come in, of which never more are open than there may be.
//!
//! Whoever comes when all seats are taken is let in for a moment, to be told so in the words of the
//! service, while there are seats for that; beyond them the connection is closed at once. Whoever
//! connects and says nothing is cut. Greetings under TLS take their time beside each other, so that
//! nobody waits for one that stalls. When the system itself has no descriptor left, taking
//! connections pauses instead of failing again and again.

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

/// A listener with as many seats as connections may be open.
struct Gate {
    listener: TcpListener,
    /// How connections are secured; none where all of them are plain.
    acceptor: Option<Acceptor>,
    /// Those that greet under TLS, each on its seat.
    greeting: JoinSet<Option<Connection>>,
    seats: Arc<Semaphore>,
    /// Seats for those who are only told that there are no others.
    stools: Arc<Semaphore>,
    /// Whether somebody was turned away since a seat was last free: it is said once.
    is_full: bool,
}

/// The connections of a listener, of which at most so many are open at once; they are plain where
/// there is no acceptor.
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
                    // Without it, small messages wait for each other's acknowledgements.
                    drop(stream.set_nodelay(true));
                    let Some(acceptor) = self.acceptor.clone() else {
                        let address = stream.peer_addr().ok();
                        return Connection::new(stream.into(), address, seat, welcome);
                    };
                    self.greeting.spawn(greet(acceptor, stream, seat, welcome));
                }
                // Its caller has gone again, or it never was a connection.
                Err(error) if is_its_own(&error) => {}
                Err(error) => {
                    tracing::warn!(%error, "no connection can be taken in: a pause");
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                }
            }
        }
    }

    /// A seat for a connection, or a stool; it is closed when there is neither.
    fn seat(&mut self) -> Option<(OwnedSemaphorePermit, Welcome)> {
        let now = Instant::now();
        if let Ok(seat) = Arc::clone(&self.seats).try_acquire_owned() {
            self.is_full = false;
            return Some((seat, Welcome::Until(now + GREETING_TIMEOUT)));
        }
        if !self.is_full {
            self.is_full = true;
            tracing::warn!("as many connections are open as there may be: others are turned away");
        }
        let stool = Arc::clone(&self.stools).try_acquire_owned().ok()?;
        Some((stool, Welcome::None { until: now + TOLD_TIMEOUT }))
    }
}

/// Has a connection greet under TLS, within the time that it has for its whole greeting.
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
            tracing::debug!(%error, ?address, "a connection did not come about");
            None
        }
        Err(_) => None,
    }
}

/// Whether only one connection failed, not the taking in of connections.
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

    /// The first byte of a greeting under TLS.
    const BEGINS: &[u8] = &[0x16];

    #[tokio::test]
    async fn a_greeting_that_stalls_hinders_nobody_and_loses_its_seat() {
        let folder = tempfile::tempdir().expect("there is room for a directory");
        let authority = Authority::make(folder.path(), "three").expect("the directory is empty");
        let node = Certified::Node { cluster: "three".to_owned(), node: 1 };
        let issued = authority.issue(node.clone(), &[], 30).expect("it is well said").file;
        let (key, authorities) = (issued.with_extension("key"), authority.file());
        let revoked = authority.revoked_file();
        let files = TlsFiles { certificate: issued, key, authorities, revoked };
        let acceptor = Tls::open(files, node).expect("the files are good").for_callers();
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let address = listener.local_addr().expect("it listens");
        let mut incoming = Box::pin(connections(listener, 2, Some(acceptor)));

        let mut stalls = TcpStream::connect(address).await.expect("somebody listens");
        stalls.write_all(BEGINS).await.expect("it is sent");
        let tls = Outgoing::new(Some(&authority.file()), None).expect("the file is good");
        let address = address.to_string();
        let soon = Duration::from_secs(5);
        let (called, taken) = tokio::join!(tls.reach(&address), async {
            tokio::time::timeout(soon, incoming.next()).await
        });
        let _called = called.expect("the other one is not waited for");
        let taken = taken.expect("it is taken in").expect("there are more").expect("it is good");
        assert!(taken.connect_info().seated);

        // Its time is over, and its seat is free again.
        let next = tokio::time::timeout(GREETING_TIMEOUT + Duration::from_secs(1), incoming.next());
        assert!(next.await.is_err(), "nobody else comes");
        let (called, taken) = tokio::join!(tls.reach(&address), incoming.next());
        called.expect("it greets");
        let taken = taken.expect("there are more").expect("it is good");
        assert!(taken.connect_info().seated, "the seat of the one that stalled");
    }
}
