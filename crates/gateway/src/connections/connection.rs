//! One connection. It closes itself if the client sends no preface in time, or if it is over the
//! limit.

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

/// The preface that every HTTP/2 client sends first.
const PREFACE: &[u8] = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

/// The terms on which a connection is accepted.
#[derive(Clone, Copy, Debug)]
pub(super) enum Welcome {
    /// Within the limit: it stays open if its handshake completes by this time.
    Until(Instant),
    /// Over the limit: its calls get an error, and then it is closed.
    None {
        /// When the connection is closed.
        until: Instant,
    },
}

impl Welcome {
    /// Returns when the connection closes if it is over the limit or its handshake is incomplete.
    pub fn until(self) -> Instant {
        match self {
            Self::Until(until) | Self::None { until } => until,
        }
    }
}

/// Information about a call's connection.
#[derive(Clone, Debug)]
pub struct Visitor {
    /// The peer's address, if known.
    pub address: Option<SocketAddr>,
    /// Whether the connection is within the limit. If not, every call is rejected.
    pub seated: bool,
    /// The peer's verified certificate, if it presented one.
    pub certificate: Option<Arc<Certificate>>,
}

/// A connection and its permit.
pub struct Connection {
    stream: Stream,
    visitor: Visitor,
    /// The number of preface bytes not yet received.
    ungreeted: usize,
    /// The timer that closes the connection; `None` once it is cancelled.
    end: Option<Pin<Box<Sleep>>>,
    /// Whether the task has yielded to other ready tasks before the next write.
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
    /// Yields once before a burst of writes. The responses to a batch become ready together;
    /// without yielding, each would be sent in its own write.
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
            // Report end of stream, as if the peer had closed.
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

/// Does not offer vectored writes, so h2 coalesces responses of up to a kilobyte with what follows.
/// Otherwise each response over 256 bytes would be sent alone, with its trailers in another write.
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
    async fn connection_yields_once_before_each_write_burst() {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("bind a free port");
        let address = listener.local_addr().expect("the listener is bound");
        let (_client, accepted) = tokio::join!(TcpStream::connect(address), listener.accept());
        let (stream, _) = accepted.expect("accept a connection");
        let seat = Arc::new(Semaphore::new(1)).acquire_owned().await.expect("acquire a permit");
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
