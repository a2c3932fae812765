//! A connection: TLS between machines, or plaintext on localhost. It closes when the peer's
//! certificate expires or is revoked.

use crate::tls::Tls;
use crate::tls::trust::Usage;
use crate::{Certificate, Void};
use i18n::{Texts, t};
use rustls::pki_types::CertificateDer;
use std::error::Error;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio_rustls::TlsStream;

/// The reason why a TLS connection failed or was closed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.texts().en)]
pub enum Unsecured {
    /// This side rejected the peer's certificate.
    Theirs(Void),
    /// The peer rejected this side's certificate.
    Ours(Void),
    /// The peer does not use TLS.
    Plain,
    /// The address belongs to a different node than expected.
    OtherNode {
        /// The subject of the peer's certificate.
        found: String,
        /// The expected node id.
        wanted: u64,
    },
}

impl Unsecured {
    /// Returns the message in Spanish and English.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Theirs(void) => {
                let texts = void.texts();
                t!("auth-certificate-refused", detail = texts)
            }
            Self::Ours(void) => {
                let texts = void.texts();
                t!("auth-refuses-certificate-shown", detail = texts)
            }
            Self::Plain => t!("auth-speaks-no-tls").into(),
            Self::OtherNode { found, wanted } => t!("auth-not-node", found, wanted),
        }
    }

    /// Searches an error's source chain for a TLS failure.
    #[must_use]
    pub fn behind(error: &(dyn Error + 'static)) -> Option<Self> {
        std::iter::successors(Some(error), |&error| error.source()).find_map(|error| {
            let known = error.downcast_ref().and_then(Self::of);
            known.or_else(|| Self::of_words(&error.to_string()))
        })
    }

    /// Recognizes a TLS failure by its English message, because HTTP/2 errors preserve only the
    /// text.
    fn of_words(words: &str) -> Option<Self> {
        let mut all = Void::ALL.into_iter().flat_map(|void| [Self::Ours(void), Self::Theirs(void)]);
        all.find(|one| words.contains(&one.texts().en))
    }

    /// Extracts the TLS failure from an I/O error, if there is one.
    #[must_use]
    pub fn of(error: &io::Error) -> Option<Self> {
        let inner = error.get_ref()?;
        if let Some(known) = inner.downcast_ref::<Self>() {
            return Some(known.clone());
        }
        match inner.downcast_ref::<rustls::Error>()? {
            rustls::Error::AlertReceived(alert) => Void::of_alert(*alert).map(Self::Ours),
            rustls::Error::InvalidCertificate(error) => Some(Self::Theirs(Void::of(error))),
            rustls::Error::NoCertificatesPresented => Some(Self::Theirs(Void::Missing)),
            rustls::Error::InvalidMessage(_) => Some(Self::Plain),
            _ => None,
        }
    }
}

impl From<Unsecured> for io::Error {
    fn from(error: Unsecured) -> Self {
        Self::new(io::ErrorKind::PermissionDenied, error)
    }
}

/// Replaces a certificate error with a readable one, and returns other errors unchanged.
pub(crate) fn worded(error: io::Error) -> io::Error {
    Unsecured::of(&error).map_or(error, Into::into)
}

/// A TLS or plaintext connection.
pub struct Stream {
    way: Way,
    certificate: Option<Arc<Certificate>>,
    /// Completes when the peer's certificate becomes invalid; `None` if it presented none.
    over: Option<Pin<Box<dyn Future<Output = Void> + Send>>>,
}

enum Way {
    Plain(TcpStream),
    Secured(Box<TlsStream<TcpStream>>),
}

impl From<TcpStream> for Stream {
    fn from(plain: TcpStream) -> Self {
        Self { way: Way::Plain(plain), certificate: None, over: None }
    }
}

impl Stream {
    /// Wraps a connection after its handshake. `usage` is the purpose of the peer's certificate.
    pub(crate) fn secured(
        stream: TlsStream<TcpStream>,
        tls: &Tls,
        usage: Usage,
    ) -> io::Result<Self> {
        let chain = stream.get_ref().1.peer_certificates().unwrap_or_default();
        let chain: Vec<CertificateDer<'static>> =
            chain.iter().map(|one| one.clone().into_owned()).collect();
        let (mut certificate, mut over) = (None, None);
        if !chain.is_empty() {
            // A resumed session skips certificate verification, so verify again here.
            let now = rustls::pki_types::UnixTime::now();
            let judged = tls.now().trust.judge(&chain, usage, now);
            let proven = judged.map_err(Unsecured::Theirs)?;
            let until = proven.until;
            let ends: Pin<Box<dyn Future<Output = Void> + Send>> =
                Box::pin(tls.over(chain, usage, until));
            (certificate, over) = (Some(Arc::new(proven)), Some(ends));
        }
        Ok(Self { way: Way::Secured(Box::new(stream)), certificate, over })
    }

    /// Wraps a connection whose peer stays trusted until it closes.
    pub(crate) fn trusted(stream: TlsStream<TcpStream>) -> Self {
        Self { way: Way::Secured(Box::new(stream)), certificate: None, over: None }
    }

    /// Returns the peer's verified certificate.
    #[must_use]
    pub fn certificate(&self) -> Option<&Arc<Certificate>> {
        self.certificate.as_ref()
    }
}

impl AsyncRead for Stream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if let Some(over) = &mut self.over
            && let Poll::Ready(void) = over.as_mut().poll(context)
        {
            self.over = None;
            return Poll::Ready(Err(Unsecured::Theirs(void).into()));
        }
        match &mut self.way {
            Way::Plain(stream) => Pin::new(stream).poll_read(context, buffer),
            Way::Secured(stream) => Pin::new(stream).poll_read(context, buffer).map_err(worded),
        }
    }
}

impl AsyncWrite for Stream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        match &mut self.way {
            Way::Plain(stream) => Pin::new(stream).poll_write(context, bytes),
            Way::Secured(stream) => Pin::new(stream).poll_write(context, bytes),
        }
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.way {
            Way::Plain(stream) => Pin::new(stream).poll_flush(context),
            Way::Secured(stream) => Pin::new(stream).poll_flush(context),
        }
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.way {
            Way::Plain(stream) => Pin::new(stream).poll_shutdown(context),
            Way::Secured(stream) => Pin::new(stream).poll_shutdown(context),
        }
    }
}
