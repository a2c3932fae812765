//! A node's TLS configuration, reloaded when its files change.

pub(crate) mod authority;
pub(crate) mod certificate;
pub(crate) mod connecting;
pub(crate) mod expiry;
pub(crate) mod files;
pub(crate) mod public_certificate;
pub(crate) mod stream;
pub(crate) mod subject;
pub(crate) mod trust;

use crate::tls::files::FileProblem;
use crate::tls::trust::{CertificateUsage, TrustStore, Verifier};
use crate::{Certificate, CertificateRejection, FileError, Subject, TlsFiles};
use i18n::t;
use rustls::crypto::{CryptoProvider, ring};
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::version::{TLS12, TLS13};
use rustls::{ClientConfig, ServerConfig, SupportedProtocolVersion};
use std::fmt;
use std::sync::{Arc, Weak};
use std::time::Duration;
use tokio::sync::watch;
use webpki::EndEntityCert;
use zeroize::Zeroizing;

/// How often a node checks its TLS files for changes. A certificate revocation takes effect within
/// this time.
pub(crate) const RELOAD_INTERVAL: Duration = Duration::from_secs(2);

/// A node logs a daily warning once its certificate is this many days from expiry.
pub const EXPIRY_WARNING_DAYS: u64 = 14;
pub(crate) const DAY_SECONDS: u64 = 86_400;

/// The ALPN protocol ids.
pub(crate) const HTTP_2: &[u8] = b"h2";
const HTTP_1: &[u8] = b"http/1.1";

/// A node's TLS configuration. It keeps reloading its files until the last clone is dropped.
#[derive(Clone)]
pub struct Tls(Arc<watch::Sender<Arc<LoadedTls>>>);

/// The last valid version of the TLS files.
pub(crate) struct LoadedTls {
    /// The node's own certificate.
    pub own_certificate: Certificate,
    /// When the first of the trusted CAs expires, in Unix seconds.
    pub authority_expires_at: Option<u64>,
    /// The trusted CAs and revocation lists.
    pub trust: Arc<TrustStore>,
    /// The server configuration for clients, whose certificates are optional.
    pub caller_server_config: Arc<ServerConfig>,
    /// The server configuration for peers.
    pub peer_server_config: Arc<ServerConfig>,
    /// The client configuration for calls to peers.
    pub peer_client_config: Arc<ClientConfig>,
}

/// The raw contents of a node's TLS files.
#[derive(PartialEq, Eq)]
struct TlsFileContents {
    certificate: Vec<u8>,
    key: Zeroizing<Vec<u8>>,
    authorities: Vec<u8>,
    revoked: Vec<u8>,
}

impl fmt::Debug for Tls {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "TLS of {}", self.0.borrow().own_certificate.subject)
    }
}

impl Tls {
    /// Loads the files as a starting node does, and also checks two things that would otherwise
    /// only fail later. Peers must accept the certificate as a client certificate, and it must be
    /// valid for the node's `host` (a name or an IP address), if that is known.
    ///
    /// # Errors
    /// If one of the files is invalid or fails these checks.
    pub fn check(
        files: &TlsFiles,
        node: &Subject,
        host: Option<&str>,
    ) -> Result<Certificate, FileError> {
        let contents = TlsFileContents::read(files)?;
        let file = &files.certificate;
        let LoadedTls { own_certificate, trust, .. } = LoadedTls::new(files, &contents, node)?;
        let chain: Vec<CertificateDer<'static>> = files::pem_items(file, &contents.certificate)?;
        if trust.verify(&chain, CertificateUsage::ClientAuth, UnixTime::now()).is_err() {
            let texts = t!("auth-certificate-lacks-client-use");
            return Err(FileProblem::InvalidRequest(texts.into()).in_file(file));
        }
        let leaf = chain.first().and_then(|first| EndEntityCert::try_from(first).ok());
        let is_valid_for = |leaf: &EndEntityCert<'_>, host: &str| {
            let name = ServerName::try_from(host);
            name.is_ok_and(|name| leaf.verify_is_valid_for_subject_name(&name).is_ok())
        };
        match host.zip(leaf) {
            Some((host, leaf)) if !is_valid_for(&leaf, host) => {
                let texts = t!("auth-certificate-lacks-node-address", host);
                Err(FileProblem::InvalidRequest(texts).in_file(file))
            }
            _ => Ok(own_certificate),
        }
    }

    /// Loads the node's TLS files and reloads them when they change. Invalid new files are logged
    /// once and ignored. Needs a tokio runtime.
    ///
    /// # Errors
    /// If one of the files is invalid.
    pub fn open(files: TlsFiles, node: Subject) -> Result<Self, FileError> {
        let contents = TlsFileContents::read(&files)?;
        let loaded = LoadedTls::new(&files, &contents, &node)?;
        let sender = Arc::new(watch::Sender::new(Arc::new(loaded)));
        tokio::spawn(reload_loop(files, node, contents, Arc::downgrade(&sender)));
        Ok(Self(sender))
    }

    /// Loads the files now, instead of at the next poll.
    ///
    /// # Errors
    /// If one of the files is invalid.
    pub fn reload(&self, files: &TlsFiles, node: &Subject) -> Result<(), FileError> {
        let loaded = LoadedTls::new(files, &TlsFileContents::read(files)?, node)?;
        self.0.send_replace(Arc::new(loaded));
        Ok(())
    }

    /// Returns the current configuration.
    pub(crate) fn current(&self) -> Arc<LoadedTls> {
        Arc::clone(&self.0.borrow())
    }

    /// Waits until an accepted certificate becomes invalid, and returns the reason.
    pub(crate) fn wait_until_invalid(
        &self,
        chain: Vec<CertificateDer<'static>>,
        usage: CertificateUsage,
        expires_at: u64,
    ) -> impl Future<Output = CertificateRejection> + Send + use<> {
        let mut updates = self.0.subscribe();
        async move {
            loop {
                let trust = Arc::clone(&updates.borrow_and_update().trust);
                let now = UnixTime::now();
                if let Err(reason) = trust.verify(&chain, usage, now) {
                    return reason;
                }
                // Sleep until the certificate expires, but at most a day before checking again,
                // because the system clock may be adjusted meanwhile.
                let seconds_left = expires_at.saturating_sub(now.as_secs()).min(DAY_SECONDS) + 1;
                tokio::select! {
                    changed = updates.changed() => if changed.is_err() {
                        return std::future::pending().await;
                    },
                    () = tokio::time::sleep(Duration::from_secs(seconds_left)) => {}
                }
            }
        }
    }
}

impl TlsFileContents {
    fn read(files: &TlsFiles) -> Result<Self, FileError> {
        Ok(Self {
            certificate: files::read(&files.certificate)?,
            key: files::read_secret(&files.key)?,
            authorities: files::read(&files.authorities)?,
            revoked: files::read(&files.revoked)?,
        })
    }
}

impl LoadedTls {
    fn new(
        files: &TlsFiles,
        contents: &TlsFileContents,
        node: &Subject,
    ) -> Result<Self, FileError> {
        let provider = crypto_provider();
        let algorithms = provider.signature_verification_algorithms;
        let TlsFileContents { certificate, key, authorities, revoked } = contents;
        let trust = TrustStore::new(files, authorities, revoked, algorithms, node.cluster())?;
        let trust = Arc::new(trust);
        let chain: Vec<CertificateDer<'static>> =
            files::pem_items(&files.certificate, certificate)?;
        let keys: Vec<PrivateKeyDer<'static>> = files::pem_items(&files.key, key)?;
        let key =
            keys.into_iter().next().ok_or_else(|| FileProblem::InvalidPem.in_file(&files.key))?;
        let own = trust.verify(&chain, CertificateUsage::ServerAuth, UnixTime::now());
        let own_certificate = own.map_err(|reason| {
            let problem = if reason == CertificateRejection::Expired {
                FileProblem::InvalidRequest(t!("auth-node-certificate-expired").into())
            } else {
                FileProblem::InvalidCertificate(reason)
            };
            problem.in_file(&files.certificate)
        })?;
        if own_certificate.subject != *node {
            let found = own_certificate.subject.to_string();
            let expected = node.to_string();
            return Err(FileProblem::WrongSubject { found, expected }.in_file(&files.certificate));
        }
        let verifier = |requires_client_cert| {
            Arc::new(Verifier { trust: Arc::clone(&trust), requires_client_cert })
        };
        let server = |versions: &[&'static SupportedProtocolVersion],
                      required,
                      protocols: &[&[u8]]| {
            let mut config = ServerConfig::builder_with_provider(Arc::clone(&provider))
                .with_protocol_versions(versions)?
                .with_client_cert_verifier(verifier(required))
                .with_single_cert(chain.clone(), key.clone_key())?;
            config.alpn_protocols = protocols.iter().map(|protocol| protocol.to_vec()).collect();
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
        // The certificates were already verified, so any failure to build the TLS configurations is
        // caused by the private key.
        let key_mismatch = |_: rustls::Error| FileProblem::KeyMismatch.in_file(&files.key);
        let authorities: Vec<CertificateDer<'_>> =
            files::pem_items(&files.authorities, authorities)?;
        let expiry = |der| certificate::expires_at(&EndEntityCert::try_from(der).ok()?).ok();
        Ok(Self {
            own_certificate,
            authority_expires_at: authorities.iter().filter_map(expiry).min(),
            caller_server_config: server(&[&TLS13, &TLS12], false, &[HTTP_2, HTTP_1])
                .map_err(key_mismatch)?,
            peer_server_config: server(&[&TLS13], true, &[HTTP_2]).map_err(key_mismatch)?,
            peer_client_config: client().map_err(key_mismatch)?,
            trust,
        })
    }
}

/// Returns the crypto provider for TLS.
#[expect(
    deprecated,
    reason = "ring lacks post-quantum algorithms, but the alternatives need more build tools"
)]
#[must_use]
pub fn crypto_provider() -> Arc<CryptoProvider> {
    Arc::new(ring::default_provider())
}

/// Polls the files until the configuration is dropped.
async fn reload_loop(
    files: TlsFiles,
    node: Subject,
    mut previous: TlsFileContents,
    sender: Weak<watch::Sender<Arc<LoadedTls>>>,
) {
    let _guard = crate::supervision::PanicGuard("tls-reload");
    let mut logged = String::new();
    let mut warned_days = u64::MAX;
    loop {
        tokio::time::sleep(RELOAD_INTERVAL).await;
        let Some(sender) = sender.upgrade() else {
            return;
        };
        let result = TlsFileContents::read(&files).and_then(|contents| {
            let changed = contents != previous;
            let loaded = changed.then(|| LoadedTls::new(&files, &contents, &node)).transpose()?;
            Ok(loaded.map(|loaded| (contents, loaded)))
        });
        match result {
            Ok(None) => logged.clear(),
            Ok(Some((contents, loaded))) => {
                let days =
                    loaded.own_certificate.expires_at.saturating_sub(UnixTime::now().as_secs())
                        / DAY_SECONDS;
                tracing::info!(days, "TLS files reloaded");
                sender.send_replace(Arc::new(loaded));
                previous = contents;
                warned_days = u64::MAX;
                logged.clear();
            }
            Err(error) => {
                let problem = error.to_string();
                if problem != logged {
                    tracing::warn!(problem, "TLS files are invalid; keeping the loaded ones");
                    logged = problem;
                }
            }
        }
        let days =
            sender.borrow().own_certificate.expires_at.saturating_sub(UnixTime::now().as_secs())
                / DAY_SECONDS;
        if days < EXPIRY_WARNING_DAYS.min(warned_days) {
            tracing::warn!(days, "node certificate expires soon; renew it");
            warned_days = days;
        }
    }
}

#[cfg(test)]
mod tests;
