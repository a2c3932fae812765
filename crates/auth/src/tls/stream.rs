//! A connection: TLS between machines, or plaintext on localhost. It closes when the peer's
//! certificate expires or is revoked.

use crate::tls::Tls;
use crate::tls::trust::CertificateUsage;
use crate::{Certificate, CertificateRejection};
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
pub enum TlsError {
    /// This side rejected the peer's certificate.
    PeerCertificateRejected(CertificateRejection),
    /// The peer rejected this side's certificate.
    OwnCertificateRejected(CertificateRejection),
    /// The peer does not use TLS.
    NoTls,
    /// The address belongs to a different node than expected.
    WrongNode {
        /// The subject of the peer's certificate.
        found: String,
        /// The expected node id.
        expected: u64,
    },
}

impl TlsError {
    /// Returns the message in Spanish and English.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::PeerCertificateRejected(reason) => {
                let texts = reason.texts();
                t!("auth-peer-certificate-rejected", detail = texts)
            }
            Self::OwnCertificateRejected(reason) => {
                let texts = reason.texts();
                t!("auth-own-certificate-rejected", detail = texts)
            }
            Self::NoTls => t!("auth-peer-without-tls").into(),
            Self::WrongNode { found, expected } => {
                t!("auth-wrong-peer", found, wanted = expected)
            }
        }
    }

    /// Searches an error's source chain for a TLS failure.
    #[must_use]
    pub fn find_in(error: &(dyn Error + 'static)) -> Option<Self> {
        std::iter::successors(Some(error), |&error| error.source()).find_map(|error| {
            let failure = error.downcast_ref().and_then(Self::from_io_error);
            failure.or_else(|| Self::from_message(&error.to_string()))
        })
    }

    /// Recognizes a TLS failure by its English message, because HTTP/2 errors preserve only the
    /// text.
    fn from_message(message: &str) -> Option<Self> {
        let mut all = CertificateRejection::ALL.into_iter().flat_map(|reason| {
            [Self::OwnCertificateRejected(reason), Self::PeerCertificateRejected(reason)]
        });
        all.find(|item| message.contains(&item.texts().en))
    }

    /// Extracts the TLS failure from an I/O error, if there is one.
    #[must_use]
    pub fn from_io_error(error: &io::Error) -> Option<Self> {
        let inner = error.get_ref()?;
        if let Some(failure) = inner.downcast_ref::<Self>() {
            return Some(failure.clone());
        }
        match inner.downcast_ref::<rustls::Error>()? {
            rustls::Error::AlertReceived(alert) => {
                CertificateRejection::from_alert(*alert).map(Self::OwnCertificateRejected)
            }
            rustls::Error::InvalidCertificate(error) => {
                Some(Self::PeerCertificateRejected(CertificateRejection::from_error(error)))
            }
            rustls::Error::NoCertificatesPresented => {
                Some(Self::PeerCertificateRejected(CertificateRejection::Missing))
            }
            rustls::Error::InvalidMessage(_) => Some(Self::NoTls),
            _ => None,
        }
    }
}

impl From<TlsError> for io::Error {
    fn from(error: TlsError) -> Self {
        Self::new(io::ErrorKind::PermissionDenied, error)
    }
}

/// Rewrites a TLS certificate error so that its message is readable, and returns other errors
/// unchanged.
pub(crate) fn clarify_tls_error(error: io::Error) -> io::Error {
    TlsError::from_io_error(&error).map_or(error, Into::into)
}

/// A TLS or plaintext connection.
pub struct Stream {
    transport: Transport,
    certificate: Option<Arc<Certificate>>,
    /// A future that completes when the peer's certificate expires or is revoked; `None` if the
    /// peer presented no certificate.
    invalidated: Option<Pin<Box<dyn Future<Output = CertificateRejection> + Send>>>,
}

enum Transport {
    Plain(TcpStream),
    Tls(Box<TlsStream<TcpStream>>),
}

impl From<TcpStream> for Stream {
    fn from(plain: TcpStream) -> Self {
        Self { transport: Transport::Plain(plain), certificate: None, invalidated: None }
    }
}

impl Stream {
    /// Wraps a connection after its handshake. `usage` is the purpose of the peer's certificate.
    pub(crate) fn with_validity_watch(
        stream: TlsStream<TcpStream>,
        tls: &Tls,
        usage: CertificateUsage,
    ) -> io::Result<Self> {
        let chain: Vec<CertificateDer<'static>> = stream
            .get_ref()
            .1
            .peer_certificates()
            .unwrap_or_default()
            .iter()
            .map(|item| item.clone().into_owned())
            .collect();
        let mut certificate = None;
        let mut invalidated = None;
        if !chain.is_empty() {
            // A resumed session skips certificate verification, so verify again here.
            let now = rustls::pki_types::UnixTime::now();
            let verified = tls.current().trust.verify(&chain, usage, now);
            let peer_certificate = verified.map_err(TlsError::PeerCertificateRejected)?;
            let expires_at = peer_certificate.expires_at;
            let watcher: Pin<Box<dyn Future<Output = CertificateRejection> + Send>> =
                Box::pin(tls.wait_until_invalid(chain, usage, expires_at));
            certificate = Some(Arc::new(peer_certificate));
            invalidated = Some(watcher);
        }
        Ok(Self { transport: Transport::Tls(Box::new(stream)), certificate, invalidated })
    }

    /// Wraps a connection whose peer stays trusted until the connection closes, without watching
    /// for the expiry or revocation of its certificate.
    pub(crate) fn without_validity_watch(stream: TlsStream<TcpStream>) -> Self {
        Self { transport: Transport::Tls(Box::new(stream)), certificate: None, invalidated: None }
    }

    /// Returns the peer's verified certificate.
    #[must_use]
    pub fn certificate(&self) -> Option<&Arc<Certificate>> {
        self.certificate.as_ref()
    }

    /// Returns whether the connection uses TLS.
    #[must_use]
    pub const fn is_encrypted(&self) -> bool {
        matches!(self.transport, Transport::Tls(_))
    }
}

impl AsyncRead for Stream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if let Some(invalidated) = &mut self.invalidated
            && let Poll::Ready(reason) = invalidated.as_mut().poll(context)
        {
            self.invalidated = None;
            return Poll::Ready(Err(TlsError::PeerCertificateRejected(reason).into()));
        }
        match &mut self.transport {
            Transport::Plain(stream) => Pin::new(stream).poll_read(context, buffer),
            Transport::Tls(stream) => {
                Pin::new(stream).poll_read(context, buffer).map_err(clarify_tls_error)
            }
        }
    }
}

impl AsyncWrite for Stream {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        match &mut self.transport {
            Transport::Plain(stream) => Pin::new(stream).poll_write(context, bytes),
            Transport::Tls(stream) => Pin::new(stream).poll_write(context, bytes),
        }
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.transport {
            Transport::Plain(stream) => Pin::new(stream).poll_flush(context),
            Transport::Tls(stream) => Pin::new(stream).poll_flush(context),
        }
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        match &mut self.transport {
            Transport::Plain(stream) => Pin::new(stream).poll_shutdown(context),
            Transport::Tls(stream) => Pin::new(stream).poll_shutdown(context),
        }
    }
}
