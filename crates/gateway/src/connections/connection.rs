//! One connection, which ends by itself when nobody greets, or when there was no seat for it.

use super::linger::Linger;
use auth::{Certificate, Stream};
use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::OwnedSemaphorePermit;
use tokio::time::{Instant, Sleep};
use tonic::transport::server::Connected;

/// The preface with which every client of HTTP/2 begins; before it nothing is known of a client.
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

/// How a connection is received.
#[derive(Clone, Copy, Debug)]
pub(super) enum Welcome {
    /// It stays, if it has greeted by then.
    Until(Instant),
    /// There is no seat: it may ask, is told so, and is closed.
    None {
        /// When it is closed.
        until: Instant,
    },
}

impl Welcome {
    /// When the connection ends that has not greeted, or has no seat.
    pub fn until(self) -> Instant {
        match self {
            Self::Until(until) | Self::None { until } => until,
        }
    }
}

/// What services know of the connection a call came by.
#[derive(Clone, Debug)]
pub struct Visitor {
    /// The other end, where it is known.
    pub address: Option<SocketAddr>,
    /// Whether there was a seat for it: without one, every call is refused.
    pub seated: bool,
    /// What its other end proved by a certificate; none where it presented none.
    pub certificate: Option<Arc<Certificate>>,
}

/// A connection with its seat.
pub struct Connection {
    stream: Stream,
    visitor: Visitor,
    /// Greeting bytes that have not come yet.
    ungreeted: usize,
    /// When it ends, unless that is no longer so.
    end: Option<Pin<Box<Sleep>>>,
    /// Whether whoever is ready has had a turn to answer before the next write.
    gathered: bool,
    /// Whether its first bytes differ from the preface of HTTP/2.
    is_http_1: bool,
    /// Set once its sending side is shut down.
    linger: Option<Linger>,
    _seat: OwnedSemaphorePermit,
}

impl Connection {
    pub(super) fn new(
        stream: Stream,
        address: Option<SocketAddr>,
        seat: OwnedSemaphorePermit,
        welcome: Welcome,
    ) -> Self {
        let seated = matches!(welcome, Welcome::Until(_));
        let visitor = Visitor { address, seated, certificate: stream.certificate().cloned() };
        let end = Some(Box::pin(tokio::time::sleep_until(welcome.until())));
        Self {
            stream,
            visitor,
            ungreeted: PREFACE.len(),
            end,
            gathered: false,
            is_http_1: false,
            linger: None,
            _seat: seat,
        }
    }
}

impl Connection {
    /// A group's callers are answered at once. The first answer would leave before the others are
    /// written down, and each by itself: so those who are ready have a turn before a write.
    fn poll_gathered(&mut self, context: &Context<'_>) -> Poll<()> {
        if !self.gathered {
            self.gathered = true;
            context.waker().wake_by_ref();
            return Poll::Pending;
        }
        Poll::Ready(())
    }
}

impl Connected for Connection {
    type ConnectInfo = Visitor;

    fn connect_info(&self) -> Visitor {
        self.visitor.clone()
    }
}

impl AsyncRead for Connection {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if let Some(end) = &mut self.end
            && end.as_mut().poll(context).is_ready()
        {
            // As if the other side had said its last.
            return Poll::Ready(Ok(()));
        }
        let before = buffer.filled().len();
        let read = Pin::new(&mut self.stream).poll_read(context, buffer);
        if self.ungreeted > 0 {
            let (new, due) =
                (&buffer.filled()[before..], &PREFACE[PREFACE.len() - self.ungreeted..]);
            self.is_http_1 |= new.iter().zip(due).any(|(new, due)| new != due);
            self.ungreeted = self.ungreeted.saturating_sub(new.len());
            if self.ungreeted == 0 && self.visitor.seated {
                self.end = None;
            }
        }
        read
    }
}

/// Writes from one buffer, not from several: h2 then gathers answers of up to a kilobyte with what
/// follows them. Otherwise each of more than 256 bytes would leave by itself, and its trailers
/// after it.
impl AsyncWrite for Connection {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        ready!(self.poll_gathered(context));
        Pin::new(&mut self.stream).poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.gathered = false;
        Pin::new(&mut self.stream).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        if self.linger.is_none() {
            ready!(Pin::new(&mut self.stream).poll_shutdown(context))?;
            // HTTP/2 rejects a request without closing its connection.
            let end = self.end.as_ref().map(|end| end.deadline());
            self.linger = self.is_http_1.then(|| Linger::new(end));
        }
        let Self { stream, linger, .. } = &mut *self;
        linger
            .as_mut()
            .map_or(Poll::Ready(()), |linger| linger.poll_discard(stream, context))
            .map(Ok)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::task::Waker;
    use std::time::Duration;
    use tokio::net::{TcpListener, TcpStream};
    use tokio::sync::Semaphore;

    #[tokio::test]
    async fn whoever_is_ready_has_a_turn_before_each_burst_of_writes() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let address = listener.local_addr().expect("it listens");
        let (_client, accepted) = tokio::join!(TcpStream::connect(address), listener.accept());
        let (stream, _) = accepted.expect("somebody connects");
        let seat = Arc::new(Semaphore::new(1)).acquire_owned().await.expect("there is one");
        let welcome = Welcome::Until(Instant::now() + Duration::from_secs(60));
        let mut connection = Connection::new(stream.into(), None, seat, welcome);
        let mut context = Context::from_waker(Waker::noop());
        for burst in 0..2 {
            for (write, expected) in [false, true, true].into_iter().enumerate() {
                let written = Pin::new(&mut connection).poll_write(&mut context, b"answer");
                assert_eq!(written.is_ready(), expected, "write {write} of burst {burst}");
            }
            assert!(Pin::new(&mut connection).poll_flush(&mut context).is_ready());
        }
    }
}
