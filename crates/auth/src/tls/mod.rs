//! A node's TLS configuration, reloaded when its files change.

pub(crate) mod authority;
pub(crate) mod certified;
pub(crate) mod connecting;
pub(crate) mod files;
pub(crate) mod presented;
pub(crate) mod public_certificate;
pub(crate) mod stream;
pub(crate) mod trust;

use crate::tls::files::Problem;
use crate::tls::trust::{Trust, Usage, Verifier};
use crate::{Certificate, Certified, FileError, TlsFiles, Void};
use i18n::t;
use rustls::crypto::{CryptoProvider, ring};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, UnixTime};
use rustls::version::{TLS12, TLS13};
use rustls::{ClientConfig, ServerConfig, SupportedProtocolVersion};
use std::fmt;
use std::net::IpAddr;
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::sync::watch;
use webpki::EndEntityCert;
use zeroize::Zeroizing;

/// The polling interval of the files. A revocation takes effect within this time.
pub(crate) const LOOK_INTERVAL: Duration = Duration::from_secs(2);

/// How many days before its certificate expires a node starts to warn, once a day.
pub(crate) const WARNED_DAYS: u64 = 14;
pub(crate) const DAY: u64 = 86_400;

/// The ALPN protocol ids.
pub(crate) const HTTP_2: &[u8] = b"h2";
const HTTP_1: &[u8] = b"http/1.1";

/// A node's TLS configuration. It keeps reloading its files until the last clone is dropped.
#[derive(Clone)]
pub struct Tls(Arc<watch::Sender<Arc<Loaded>>>);

/// The last valid version of the TLS files.
pub(crate) struct Loaded {
    /// The node's own certificate.
    pub own: Certificate,
    /// The trusted CAs and revocation lists.
    pub trust: Arc<Trust>,
    /// The server configuration for clients, whose certificates are optional.
    pub callers: Arc<ServerConfig>,
    /// The server configuration for peers.
    pub peers: Arc<ServerConfig>,
    /// The client configuration for calls to peers.
    pub to_peers: Arc<ClientConfig>,
}

/// The raw contents of the files.
#[derive(PartialEq, Eq)]
struct Contents {
    certificate: Vec<u8>,
    key: Zeroizing<Vec<u8>>,
    authorities: Vec<u8>,
    revoked: Vec<u8>,
}

impl fmt::Debug for Tls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "TLS of {}", self.0.borrow().own.certified)
    }
}

impl Tls {
    /// Loads the files as a starting node does, and checks what would only fail later: peers must
    /// accept the certificate from a client, and callers for the node's address, if it is known.
    ///
    /// # Errors
    /// What is wrong with one of the files.
    pub fn check(
        files: &TlsFiles,
        node: &Certified,
        address: Option<IpAddr>,
    ) -> Result<Certificate, FileError> {
        let (contents, file) = (Contents::read(files)?, &files.certificate);
        let Loaded { own, trust, .. } = Loaded::new(files, &contents, node)?;
        let chain: Vec<CertificateDer<'static>> = files::items(file, &contents.certificate)?;
        if trust.judge(&chain, Usage::Calling, UnixTime::now()).is_err() {
            let texts = t!("auth-cannot-connect-other-nodes");
            return Err(Problem::Impossible(texts.into()).of(file));
        }
        let leaf = chain.first().and_then(|first| EndEntityCert::try_from(first).ok());
        match address.zip(leaf) {
            Some((ip, leaf)) if leaf.verify_is_valid_for_subject_name(&ip.into()).is_err() => {
                let texts = t!("auth-not-valid-node-address", ip);
                Err(Problem::Impossible(texts).of(file))
            }
            _ => Ok(own),
        }
    }

    /// Loads the node's TLS files and reloads them when they change. Invalid new files are logged
    /// once and ignored. Needs a tokio runtime.
    ///
    /// # Errors
    /// If one of the files is invalid.
    pub fn open(files: TlsFiles, node: Certified) -> Result<Self, FileError> {
        let contents = Contents::read(&files)?;
        let loaded = Loaded::new(&files, &contents, &node)?;
        let sender = Arc::new(watch::Sender::new(Arc::new(loaded)));
        tokio::spawn(follow(files, node, contents, Arc::downgrade(&sender)));
        Ok(Self(sender))
    }

    /// Returns the current configuration.
    pub(crate) fn now(&self) -> Arc<Loaded> {
        Arc::clone(&self.0.borrow())
    }

    /// Waits until an accepted certificate becomes invalid, and returns the reason.
    pub(crate) fn over(
        &self,
        chain: Vec<CertificateDer<'static>>,
        usage: Usage,
        until: u64,
    ) -> impl Future<Output = Void> + Send + use<> {
        let mut news = self.0.subscribe();
        async move {
            loop {
                let (trust, now) = (Arc::clone(&news.borrow_and_update().trust), UnixTime::now());
                if let Err(void) = trust.judge(&chain, usage, now) {
                    return void;
                }
                // Sleep at most a day, because the system clock may be adjusted.
                let left = until.saturating_sub(now.as_secs()).min(DAY) + 1;
                tokio::select! {
                    changed = news.changed() => if changed.is_err() {
                        return std::future::pending().await;
                    },
                    () = tokio::time::sleep(Duration::from_secs(left)) => {}
                }
            }
        }
    }
}

impl Contents {
    fn read(files: &TlsFiles) -> Result<Self, FileError> {
        Ok(Self {
            certificate: files::read(&files.certificate)?,
            key: files::read_secret(&files.key)?,
            authorities: files::read(&files.authorities)?,
            revoked: files::read(&files.revoked)?,
        })
    }
}

impl Loaded {
    fn new(files: &TlsFiles, contents: &Contents, node: &Certified) -> Result<Self, FileError> {
        let provider = provider();
        let algorithms = provider.signature_verification_algorithms;
        let Contents { certificate, key, authorities, revoked } = contents;
        let trust = Trust::new(files, authorities, revoked, algorithms, node.cluster())?;
        let trust = Arc::new(trust);
        let chain: Vec<CertificateDer<'static>> = files::items(&files.certificate, certificate)?;
        let keys: Vec<PrivateKeyDer<'static>> = files::items(&files.key, key)?;
        let key = keys.into_iter().next().ok_or_else(|| Problem::Empty.of(&files.key))?;
        let own = trust.judge(&chain, Usage::Serving, UnixTime::now());
        let own = own.map_err(|void| Problem::Void(void).of(&files.certificate))?;
        if own.certified != *node {
            let (found, wanted) = (own.certified.to_string(), node.to_string());
            return Err(Problem::OtherName { found, wanted }.of(&files.certificate));
        }
        let verifier = |must| Arc::new(Verifier { trust: Arc::clone(&trust), must });
        let server = |versions: &[&'static SupportedProtocolVersion], must, spoken: &[&[u8]]| {
            let mut config = ServerConfig::builder_with_provider(Arc::clone(&provider))
                .with_protocol_versions(versions)?
                .with_client_cert_verifier(verifier(must))
                .with_single_cert(chain.clone(), key.clone_key())?;
            config.alpn_protocols = spoken.iter().map(|one| one.to_vec()).collect();
            Ok(Arc::new(config))
        };
        let client = || {
            let mut config = ClientConfig::builder_with_provider(Arc::clone(&provider))
                .with_protocol_versions(&[&TLS13])?
                .dangerous()
                .with_custom_certificate_verifier(verifier(true))
                .with_client_auth_cert(chain.clone(), key.clone_key())?;
            config.alpn_protocols = vec![HTTP_2.to_vec()];
            Ok(Arc::new(config))
        };
        // Any failure here is caused by the key.
        let other_key = |_: rustls::Error| Problem::OtherKey.of(&files.key);
        Ok(Self {
            own,
            callers: server(&[&TLS13, &TLS12], false, &[HTTP_2, HTTP_1]).map_err(other_key)?,
            peers: server(&[&TLS13], true, &[HTTP_2]).map_err(other_key)?,
            to_peers: client().map_err(other_key)?,
            trust,
        })
    }
}

/// Returns the crypto provider for TLS.
#[expect(
    deprecated,
    reason = "ring lacks post-quantum algorithms, but the alternatives need more build tools"
)]
pub(crate) fn provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

/// Polls the files until the configuration is dropped.
async fn follow(
    files: TlsFiles,
    node: Certified,
    mut known: Contents,
    sender: Weak<watch::Sender<Arc<Loaded>>>,
) {
    let _guard = crate::supervision::Guard("tls-reload");
    let (mut told, mut warned) = (String::new(), u64::MAX);
    loop {
        tokio::time::sleep(LOOK_INTERVAL).await;
        let Some(sender) = sender.upgrade() else {
            return;
        };
        let read = Contents::read(&files).and_then(|contents| {
            let changed = contents != known;
            let loaded = changed.then(|| Loaded::new(&files, &contents, &node)).transpose()?;
            Ok(loaded.map(|loaded| (contents, loaded)))
        });
        match read {
            Ok(None) => told.clear(),
            Ok(Some((contents, loaded))) => {
                let days = loaded.own.until.saturating_sub(UnixTime::now().as_secs()) / DAY;
                tracing::info!(days, "TLS files reloaded");
                sender.send_replace(Arc::new(loaded));
                (known, warned) = (contents, u64::MAX);
                told.clear();
            }
            Err(error) => {
                let problem = error.to_string();
                if problem != told {
                    tracing::warn!(problem, "TLS files are invalid; keeping the loaded ones");
                    told = problem;
                }
            }
        }
        let days = sender.borrow().own.until.saturating_sub(UnixTime::now().as_secs()) / DAY;
        if days < WARNED_DAYS.min(warned) {
            tracing::warn!(days, "node certificate expires soon; renew it");
            warned = days;
        }
    }
}

#[cfg(test)]
mod tests;
