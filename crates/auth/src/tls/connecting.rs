//! Accepts connections on a node's ports and opens connections to nodes.

use crate::tls::files::{self, FileError, FileProblem};
use crate::tls::stream::{Stream, TlsError, clarify_tls_error};
use crate::tls::trust::{CertificateUsage, parse_authorities};
use crate::tls::{HTTP_2, Tls, crypto_provider};
use crate::{CertificateRejection, PublicCertificate, Subject};
use http::Uri;
use hyper_util::rt::TokioIo;
use i18n::Texts;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use rustls::{ClientConfig, ProtocolVersion, RootCertStore};
use std::future::Future;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use std::{fmt, io};
use tokio::net::TcpStream;
use tokio_rustls::client::TlsStream;
use tokio_rustls::{TlsAcceptor, TlsConnector};
use tower::{Service, service_fn};

/// The first byte of a TLS handshake, which no plaintext client sends.
const TLS_HANDSHAKE_BYTE: u8 = 0x16;

/// How long to wait for the server to accept or reject a client certificate. This allows for one
/// network round trip across Mexico.
const CERTIFICATE_CHECK_TIMEOUT: Duration = Duration::from_millis(500);

/// The TLS acceptor for one of a node's ports.
#[derive(Clone, Debug)]
pub struct Acceptor {
    tls: Tls,
    /// Whether this is the peer port, which requires a client certificate.
    is_for_peers: bool,
    /// Whether plaintext connections from localhost are accepted.
    allows_plaintext: bool,
    /// The certificate for clients that request a public host name.
    public_certificate: Option<PublicCertificate>,
}

impl Tls {
    /// Returns the acceptor for the client port. Localhost may connect without TLS.
    #[must_use]
    pub fn caller_acceptor(&self) -> Acceptor {
        Acceptor {
            tls: self.clone(),
            is_for_peers: false,
            allows_plaintext: true,
            public_certificate: None,
        }
    }

    /// Returns the acceptor for the peer port. Peers of a single-machine cluster may connect
    /// without TLS.
    #[must_use]
    pub fn peer_acceptor(&self, on_one_machine: bool) -> Acceptor {
        Acceptor {
            tls: self.clone(),
            is_for_peers: true,
            allows_plaintext: on_one_machine,
            public_certificate: None,
        }
    }

    /// Connects to node `number` at `host:port`. On localhost, falls back to plaintext if the node
    /// has no TLS yet.
    ///
    /// # Errors
    /// If the connection fails or reaches a different node.
    pub async fn connect(&self, address: &str, number: u64) -> io::Result<Stream> {
        let stream = connect(address).await?;
        let peer_address = stream.peer_addr()?;
        let connector = TlsConnector::from(Arc::clone(&self.current().peer_client_config));
        match connector.connect(peer_address.ip().into(), stream).await {
            Ok(mut stream) => {
                await_certificate_check(&mut stream).await.map_err(clarify_tls_error)?;
                let stream =
                    Stream::with_validity_watch(stream.into(), self, CertificateUsage::ServerAuth)?;
                let subject = stream.certificate().map(|certificate| &certificate.subject);
                match subject {
                    Some(Subject::Node { node, .. }) if *node == number => Ok(stream),
                    Some(actual) => {
                        let actual = actual.to_string();
                        Err(TlsError::WrongNode { found: actual, expected: number }.into())
                    }
                    None => {
                        Err(TlsError::PeerCertificateRejected(CertificateRejection::Missing).into())
                    }
                }
            }
            Err(error) if is_loopback(peer_address) && is_plaintext_peer(&error) => {
                tracing::info!(
                    node = number,
                    "local peer does not support TLS yet; using plaintext"
                );
                Ok(connect(address).await?.into())
            }
            Err(error) => Err(clarify_tls_error(error)),
        }
    }
}

impl Acceptor {
    /// Makes the acceptor also present `public_certificate`, if given, to clients that request one
    /// of its host names.
    #[must_use]
    pub fn with_public_certificate(self, public_certificate: Option<PublicCertificate>) -> Self {
        Self { public_certificate, ..self }
    }

    /// Returns the expiry times of the loaded certificates in Unix seconds, each with a label:
    /// `node` for the node's own certificate, `public` for the publicly trusted one, and
    /// `authority` for the trusted CA that expires first.
    #[must_use]
    pub fn expiries(&self) -> Vec<(&'static str, u64)> {
        let loaded = self.tls.current();
        let expiries = [
            ("node", Some(loaded.own_certificate.expires_at)),
            ("public", self.public_certificate.as_ref().map(PublicCertificate::expires_at)),
            ("authority", loaded.authority_expires_at),
        ];
        expiries.into_iter().filter_map(|(name, expiry)| Some((name, expiry?))).collect()
    }

    /// Accepts a connection and completes its handshake.
    ///
    /// # Errors
    /// If TLS is required but not used, or the certificate is rejected.
    pub async fn accept(&self, stream: TcpStream) -> io::Result<Stream> {
        if self.allows_plaintext && is_loopback(stream.peer_addr()?) {
            let mut first = [0];
            if stream.peek(&mut first).await? == 0 || first[0] != TLS_HANDSHAKE_BYTE {
                return Ok(stream.into());
            }
        }
        let current = self.tls.current();
        let config = if self.is_for_peers {
            &current.peer_server_config
        } else {
            &current.caller_server_config
        };
        let config = match &self.public_certificate {
            Some(public) => public.add_to_config(config),
            None => Arc::clone(config),
        };
        let stream = TlsAcceptor::from(config).accept(stream).await.map_err(clarify_tls_error)?;
        Stream::with_validity_watch(stream.into(), &self.tls, CertificateUsage::ClientAuth)
    }
}

/// A client's TLS configuration for connecting to nodes.
#[derive(Clone)]
pub struct ClientTls {
    config: Arc<ClientConfig>,
    /// Whether the client presents a certificate.
    has_certificate: bool,
}

impl fmt::Debug for ClientTls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("TLS")
    }
}

impl ClientTls {
    /// Trusts the CAs in a file, or else the system's, and optionally presents a client
    /// certificate.
    ///
    /// # Errors
    /// If one of the files is invalid.
    pub fn new(
        authority: Option<&Path>,
        identity: Option<(&Path, &Path)>,
    ) -> Result<Self, FileError> {
        let roots = match authority {
            Some(file) => parse_authorities(file, &files::read(file)?)?,
            None => {
                let mut roots = RootCertStore::empty();
                roots.add_parsable_certificates(rustls_native_certs::load_native_certs().certs);
                roots
            }
        };
        let config = ClientConfig::builder_with_provider(crypto_provider())
            .with_safe_default_protocol_versions()
            .map_err(|error| FileProblem::InvalidRequest(Texts::untranslated(error)))
            .map_err(|problem| problem.in_file(Path::new("TLS")))?
            .with_root_certificates(roots);
        let mut config = match identity {
            None => config.with_no_client_auth(),
            Some((certificate, key)) => {
                let chain: Vec<CertificateDer<'static>> =
                    files::pem_items(certificate, &files::read(certificate)?)?;
                let keys: Vec<PrivateKeyDer<'static>> =
                    files::pem_items(key, &files::read_secret(key)?)?;
                let first =
                    keys.into_iter().next().ok_or_else(|| FileProblem::InvalidPem.in_file(key))?;
                if chain.is_empty() {
                    return Err(FileProblem::InvalidPem.in_file(certificate));
                }
                let config = config.with_client_auth_cert(chain, first);
                config.map_err(|_| FileProblem::KeyMismatch.in_file(key))?
            }
        };
        config.alpn_protocols = vec![HTTP_2.to_vec()];
        Ok(Self { config: Arc::new(config), has_certificate: identity.is_some() })
    }

    /// Connects to the server at `host:port`.
    ///
    /// # Errors
    /// If the connection fails, or the server's certificate is not trusted for this host.
    pub async fn connect(&self, address: &str) -> io::Result<Stream> {
        let host = address.rsplit_once(':').map_or(address, |(host, _)| host);
        let name = ServerName::try_from(host.trim_matches(['[', ']']).to_owned())
            .map_err(|error| io::Error::new(io::ErrorKind::InvalidInput, error))?;
        let stream = connect(address).await?;
        let mut stream = TlsConnector::from(Arc::clone(&self.config))
            .connect(name, stream)
            .await
            .map_err(clarify_tls_error)?;
        if self.has_certificate {
            await_certificate_check(&mut stream).await.map_err(clarify_tls_error)?;
        }
        Ok(Stream::without_validity_watch(stream.into()))
    }
}

/// Returns a gRPC channel connector that calls `open_stream` with a timeout.
pub fn connector<F>(
    timeout: Duration,
    open_stream: impl Fn() -> F + Clone + Send + 'static,
) -> impl Service<Uri, Response = TokioIo<Stream>, Error = io::Error, Future: Send> + Clone
where
    F: Future<Output = io::Result<Stream>> + Send,
{
    service_fn(move |_: Uri| {
        let open_stream = open_stream.clone();
        async move {
            let connected = tokio::time::timeout(timeout, open_stream()).await;
            let timed_out = |_| Err(io::Error::from(io::ErrorKind::TimedOut));
            connected.unwrap_or_else(timed_out).map(TokioIo::new)
        }
    })
}

/// Waits for the server to accept or reject the client certificate. In TLS 1.3 the verdict arrives
/// after the handshake: an alert rejects it, and the first session ticket implies acceptance. Some
/// servers send no tickets, so a timeout also counts as acceptance.
async fn await_certificate_check(stream: &mut TlsStream<TcpStream>) -> io::Result<()> {
    let (socket, session) = stream.get_mut();
    let checked = async {
        while session.protocol_version() == Some(ProtocolVersion::TLSv1_3)
            && session.tls13_tickets_received() == 0
        {
            socket.readable().await?;
            match session.read_tls(&mut NonBlockingReader(socket)) {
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
    tokio::time::timeout(CERTIFICATE_CHECK_TIMEOUT, checked).await.unwrap_or(Ok(()))
}

/// Adapts a tokio `TcpStream` to `io::Read`. A read fails with `WouldBlock` instead of waiting for
/// data.
struct NonBlockingReader<'a>(&'a TcpStream);

impl io::Read for NonBlockingReader<'_> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.0.try_read(bytes)
    }
}

async fn connect(address: &str) -> io::Result<TcpStream> {
    let stream = TcpStream::connect(address).await?;
    // Disable Nagle's algorithm, which would delay small messages.
    stream.set_nodelay(true)?;
    Ok(stream)
}

/// Returns whether the address is a loopback address.
fn is_loopback(peer_address: SocketAddr) -> bool {
    peer_address.ip().to_canonical().is_loopback()
}

/// Returns whether a handshake error indicates a server that does not speak TLS.
fn is_plaintext_peer(error: &io::Error) -> bool {
    use io::ErrorKind::{BrokenPipe, ConnectionReset, UnexpectedEof};
    matches!(error.kind(), BrokenPipe | ConnectionReset | UnexpectedEof)
        || TlsError::from_io_error(error) == Some(TlsError::NoTls)
}
