//! Accepts connections on a node's ports and opens connections to nodes.

use crate::tls::files::{self, FileError, Problem};
use crate::tls::stream::{Stream, Unsecured, worded};
use crate::tls::trust::{Usage, authorities};
use crate::tls::{HTTP_2, Tls, provider};
use crate::{Certified, PublicCertificate, Void};
use http::Uri;
use hyper_util::rt::TokioIo;
use i18n::Texts;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, ProtocolVersion, RootCertStore};
use std::fmt;
use std::future::Future;
use std::io;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpStream;
use tokio_rustls::client::TlsStream;
use tokio_rustls::{TlsAcceptor, TlsConnector};
use tower::{Service, service_fn};

/// The first byte of a TLS handshake, which no plaintext client sends.
const TLS_BEGINS: u8 = 0x16;

/// How long to wait for the server to accept or reject a client certificate: one round trip across
/// the country.
const JUDGED_WITHIN: Duration = Duration::from_millis(500);

/// The TLS acceptor for one of a node's ports.
#[derive(Clone, Debug)]
pub struct Acceptor {
    tls: Tls,
    /// Whether this is the peer port, which requires a client certificate.
    is_for_peers: bool,
    /// Whether plaintext connections from localhost are accepted.
    takes_plain: bool,
    /// The certificate for clients that request a public host name.
    public: Option<PublicCertificate>,
}

impl Tls {
    /// Returns the acceptor for the client port. Localhost may connect without TLS.
    #[must_use]
    pub fn for_callers(&self) -> Acceptor {
        Acceptor { tls: self.clone(), is_for_peers: false, takes_plain: true, public: None }
    }

    /// Returns the acceptor for the peer port. Peers of a single-machine cluster may connect
    /// without TLS.
    #[must_use]
    pub fn for_peers(&self, on_one_machine: bool) -> Acceptor {
        Acceptor {
            tls: self.clone(),
            is_for_peers: true,
            takes_plain: on_one_machine,
            public: None,
        }
    }

    /// Connects to node `number` at `host:port`. On localhost, falls back to plaintext if the node
    /// has no TLS yet.
    ///
    /// # Errors
    /// If the connection fails or reaches a different node.
    pub async fn reach(&self, address: &str, number: u64) -> io::Result<Stream> {
        let stream = connect(address).await?;
        let other = stream.peer_addr()?;
        let connector = TlsConnector::from(Arc::clone(&self.now().to_peers));
        match connector.connect(other.ip().into(), stream).await {
            Ok(mut stream) => {
                judged(&mut stream).await.map_err(worded)?;
                let stream = Stream::secured(stream.into(), self, Usage::Serving)?;
                let certified = stream.certificate().map(|proven| &proven.certified);
                match certified {
                    Some(Certified::Node { node, .. }) if *node == number => Ok(stream),
                    Some(found) => {
                        let found = found.to_string();
                        Err(Unsecured::OtherNode { found, wanted: number }.into())
                    }
                    None => Err(Unsecured::Theirs(Void::Missing).into()),
                }
            }
            Err(error) if is_here(other) && is_plain(&error) => {
                tracing::info!(
                    node = number,
                    "local peer does not support TLS yet; using plaintext"
                );
                Ok(connect(address).await?.into())
            }
            Err(error) => Err(worded(error)),
        }
    }
}

impl Acceptor {
    /// Also presents a public certificate, if there is one.
    #[must_use]
    pub fn with_public(self, public: Option<PublicCertificate>) -> Self {
        Self { public, ..self }
    }

    /// Accepts a connection and completes its handshake.
    ///
    /// # Errors
    /// If TLS is required but not used, or the certificate is rejected.
    pub async fn take(&self, stream: TcpStream) -> io::Result<Stream> {
        if self.takes_plain && is_here(stream.peer_addr()?) {
            let mut first = [0];
            if stream.peek(&mut first).await? == 0 || first[0] != TLS_BEGINS {
                return Ok(stream.into());
            }
        }
        let now = self.tls.now();
        let config = if self.is_for_peers { &now.peers } else { &now.callers };
        let config = match &self.public {
            Some(public) => public.added_to(config),
            None => Arc::clone(config),
        };
        let stream = TlsAcceptor::from(config).accept(stream).await.map_err(worded)?;
        Stream::secured(stream.into(), &self.tls, Usage::Calling)
    }
}

/// A client's TLS configuration for connecting to nodes.
#[derive(Clone)]
pub struct Outgoing {
    config: Arc<ClientConfig>,
    /// Whether the client presents a certificate.
    presents: bool,
}

impl fmt::Debug for Outgoing {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TLS")
    }
}

impl Outgoing {
    /// Trusts the CAs in a file, or else the system's, and optionally presents a client
    /// certificate.
    ///
    /// # Errors
    /// If one of the files is invalid.
    pub fn new(authority: Option<&Path>, own: Option<(&Path, &Path)>) -> Result<Self, FileError> {
        let roots = match authority {
            Some(file) => authorities(file, &files::read(file)?)?,
            None => {
                let mut roots = RootCertStore::empty();
                roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
                roots
            }
        };
        let config = ClientConfig::builder_with_provider(provider())
            .with_safe_default_protocol_versions()
            .map_err(|error| Problem::Impossible(Texts::same(error)))
            .map_err(|problem| problem.of(Path::new("TLS")))?
            .with_root_certificates(roots);
        let mut config = match own {
            None => config.with_no_client_auth(),
            Some((certificate, key)) => {
                let chain: Vec<CertificateDer<'static>> =
                    files::items(certificate, &files::read(certificate)?)?;
                let keys: Vec<PrivateKeyDer<'static>> =
                    files::items(key, &files::read_secret(key)?)?;
                let first = keys.into_iter().next().ok_or_else(|| Problem::Empty.of(key))?;
                if chain.is_empty() {
                    return Err(Problem::Empty.of(certificate));
                }
                let config = config.with_client_auth_cert(chain, first);
                config.map_err(|_| Problem::OtherKey.of(key))?
            }
        };
        config.alpn_protocols = vec![HTTP_2.to_vec()];
        Ok(Self { config: Arc::new(config), presents: own.is_some() })
    }

    /// Connects to the server at `host:port`.
    ///
    /// # Errors
    /// If the connection fails, or the server's certificate is not trusted for this host.
    pub async fn reach(&self, address: &str) -> io::Result<Stream> {
        let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
        let name = ServerName::try_from(host.trim_matches(['[', ']']).to_owned());
        let name = name.map_err(|error| io::Error::new(io::ErrorKind::InvalidInput, error))?;
        let stream = connect(address).await?;
        let stream = TlsConnector::from(Arc::clone(&self.config)).connect(name, stream).await;
        let mut stream = stream.map_err(worded)?;
        if self.presents {
            judged(&mut stream).await.map_err(worded)?;
        }
        Ok(Stream::trusted(stream.into()))
    }
}

/// Returns a gRPC channel connector that calls `reach` with a timeout.
pub fn connector<F>(
    within: Duration,
    reach: impl Fn() -> F + Clone + Send + 'static,
) -> impl Service<Uri, Response = TokioIo<Stream>, Error = io::Error, Future: Send> + Clone
where
    F: Future<Output = io::Result<Stream>> + Send,
{
    service_fn(move |_: Uri| {
        let reach = reach.clone();
        async move {
            let connected = tokio::time::timeout(within, reach()).await;
            let late = |_| Err(io::Error::from(io::ErrorKind::TimedOut));
            connected.unwrap_or_else(late).map(TokioIo::new)
        }
    })
}

/// Waits for the server to accept or reject the client certificate. In TLS 1.3 this follows the
/// handshake, as an alert or the first session ticket. Some servers send no tickets.
async fn judged(stream: &mut TlsStream<TcpStream>) -> io::Result<()> {
    let (socket, session) = stream.get_mut();
    let judged = async {
        while session.protocol_version() == Some(ProtocolVersion::TLSv1_3)
            && session.tls13_tickets_received() == 0
        {
            socket.readable().await?;
            match session.read_tls(&mut Ready(socket)) {
                Ok(0) => return Err(io::ErrorKind::UnexpectedEof.into()),
                Ok(_) => {
                    let read = session.process_new_packets();
                    read.map_err(|error| io::Error::new(io::ErrorKind::InvalidData, error))?;
                }
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => {}
                Err(error) => return Err(error),
            }
        }
        Ok(())
    };
    tokio::time::timeout(JUDGED_WITHIN, judged).await.unwrap_or(Ok(()))
}

/// A non-blocking reader.
struct Ready<'a>(&'a TcpStream);

impl io::Read for Ready<'_> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.0.try_read(bytes)
    }
}

async fn connect(address: &str) -> io::Result<TcpStream> {
    let stream = TcpStream::connect(address).await?;
    // Otherwise Nagle's algorithm delays small messages.
    stream.set_nodelay(true)?;
    Ok(stream)
}

/// Returns whether the address is a loopback address.
fn is_here(other: SocketAddr) -> bool {
    other.ip().to_canonical().is_loopback()
}

/// Returns whether a handshake error indicates a server that does not speak TLS.
fn is_plain(error: &io::Error) -> bool {
    use io::ErrorKind::{BrokenPipe, ConnectionReset, UnexpectedEof};
    matches!(error.kind(), BrokenPipe | ConnectionReset | UnexpectedEof)
        || Unsecured::of(error) == Some(Unsecured::Plain)
}
