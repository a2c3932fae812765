//! A connection between two machines under TLS, or a plain one within a machine. It ends when the
//! other end's certificate does.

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

/// Why there is no secured connection, or no longer.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.texts().en)]
pub enum Unsecured {
    /// The other end's certificate is refused.
    Theirs(Void),
    /// The other end refuses the certificate of this one.
    Ours(Void),
    /// The other end speaks no TLS.
    Plain,
    /// Another node is at an address than the one that is meant.
    OtherNode {
        /// Who is there.
        found: String,
        /// The number of who should be.
        wanted: u64,
    },
}

impl Unsecured {
    /// In Spanish and in English.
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

    /// What is behind an error, however deep; nothing where it is about something else.
    #[must_use]
    pub fn behind(error: &(dyn Error + 'static)) -> Option<Self> {
        std::iter::successors(Some(error), |&error| error.source()).find_map(|error| {
            let known = error.downcast_ref().and_then(Self::of);
            known.or_else(|| Self::of_words(&error.to_string()))
        })
    }

    /// What these English words say: within HTTP/2 only words are left of an error.
    fn of_words(words: &str) -> Option<Self> {
        let mut all = Void::ALL.into_iter().flat_map(|void| [Self::Ours(void), Self::Theirs(void)]);
        all.find(|one| words.contains(&one.texts().en))
    }

    /// What is behind an error of a connection; nothing where it is about something else.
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

/// The same error, in words where it is about certificates.
pub(crate) fn worded(error: io::Error) -> io::Error {
    Unsecured::of(&error).map_or(error, Into::into)
}

/// A connection.
pub struct Stream {
    way: Way,
    certificate: Option<Arc<Certificate>>,
    /// Done when the other end's certificate holds no more; none where it presented none.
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
    /// A connection on which both ends have greeted each other; `usage` is what the other end
    /// presents its certificate for.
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
            // Whoever was here before is not asked again for it, so that it is judged once more.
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

    /// A connection to whoever is trusted for as long as it lasts.
    pub(crate) fn trusted(stream: TlsStream<TcpStream>) -> Self {
        Self { way: Way::Secured(Box::new(stream)), certificate: None, over: None }
    }

    /// What the other end proved.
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
