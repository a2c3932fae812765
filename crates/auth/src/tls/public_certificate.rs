//! A publicly trusted certificate for the client port, such as one from an ACME client.
//!
//! It is presented only to clients that request one of its host names (SNI). All others, and all
//! peers, still get the node's own certificate. It is reloaded independently of the node's files,
//! so that a failed renewal cannot hold back a revocation.

use crate::tls::certificate::expires_at;
use crate::tls::files::{self, FileProblem};
use crate::tls::{DAY_SECONDS, EXPIRY_WARNING_DAYS, RELOAD_INTERVAL, crypto_provider};
use crate::{CertificateRejection, FileError};
use i18n::t;
use rustls::ServerConfig;
use rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName, UnixTime};
use rustls::server::{ClientHello, ResolvesServerCert};
use rustls::sign::CertifiedKey;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use tokio::sync::watch;
use webpki::{EndEntityCert, Error, KeyUsage};

/// The newest valid version of a public certificate's files.
#[derive(Clone, Debug)]
pub struct PublicCertificate(watch::Receiver<LoadedCertificate>);

#[derive(Clone, Debug)]
struct LoadedCertificate {
    key: Arc<CertifiedKey>,
    /// The certificate's expiry, in Unix seconds.
    expires_at: u64,
}

impl PublicCertificate {
    /// Checks that browsers would accept the certificate now, provided that they trust the issuing
    /// CA.
    ///
    /// # Errors
    /// If the certificate or the key file is unusable.
    pub fn check(certificate: &Path, key: &Path) -> Result<(), FileError> {
        LoadedCertificate::read(certificate, key)?.check_validity(certificate)
    }

    /// Loads the files, and reloads them when they change. Needs a tokio runtime. An expired
    /// certificate is only logged: a missed renewal must not keep a node out of its cluster.
    ///
    /// # Errors
    /// A file is unreadable or malformed, or the key belongs to another certificate.
    pub fn open(certificate: &Path, key: &Path) -> Result<Self, FileError> {
        let (sender, receiver) = watch::channel(LoadedCertificate::read(certificate, key)?);
        tokio::spawn(reload_loop(certificate.to_owned(), key.to_owned(), sender));
        Ok(Self(receiver))
    }

    /// Returns when the loaded certificate expires, in Unix seconds.
    pub(crate) fn expires_at(&self) -> u64 {
        self.0.borrow().expires_at
    }

    /// Returns `config` with this certificate added.
    pub(crate) fn add_to_config(&self, config: &ServerConfig) -> Arc<ServerConfig> {
        let mut config = config.clone();
        let public = Arc::clone(&self.0.borrow().key);
        config.cert_resolver = Arc::new(SniResolver { public, node: config.cert_resolver });
        Arc::new(config)
    }
}

impl LoadedCertificate {
    fn read(certificate: &Path, key: &Path) -> Result<Self, FileError> {
        let chain: Vec<CertificateDer<'static>> =
            files::pem_items(certificate, &files::read(certificate)?)?;
        let invalid = |reason| FileProblem::InvalidCertificate(reason).in_file(certificate);
        let first = chain.first().ok_or_else(|| FileProblem::InvalidPem.in_file(certificate))?;
        let leaf = EndEntityCert::try_from(first).map_err(|error| invalid(error.into()))?;
        if leaf.valid_dns_names().next().is_none() {
            let texts = t!("auth-certificate-lacks-dns-name");
            return Err(FileProblem::InvalidRequest(texts.into()).in_file(certificate));
        }
        let expires_at = expires_at(&leaf).map_err(invalid)?;
        let keys: Vec<PrivateKeyDer<'static>> = files::pem_items(key, &files::read_secret(key)?)?;
        let private =
            keys.into_iter().next().ok_or_else(|| FileProblem::InvalidPem.in_file(key))?;
        let paired = CertifiedKey::from_der(chain, private, &crypto_provider());
        Ok(Self {
            key: Arc::new(paired.map_err(|_| FileProblem::KeyMismatch.in_file(key))?),
            expires_at,
        })
    }

    /// Checks the certificate's validity period and key usage. The issuer is not checked, because
    /// each client decides which CAs it trusts.
    fn check_validity(&self, file: &Path) -> Result<(), FileError> {
        let now = UnixTime::now();
        let usage = KeyUsage::server_auth();
        let verified = EndEntityCert::try_from(&self.key.cert[0]).and_then(|leaf| {
            leaf.verify_for_usage(&[], &[], &[], now, usage, None, None).map(drop)
        });
        match verified {
            // Accept a certificate that is marked as a CA, because self-signed certificates usually
            // are.
            Ok(()) | Err(Error::UnknownIssuer | Error::CaUsedAsEndEntity) => Ok(()),
            Err(error) => {
                Err(FileProblem::InvalidCertificate(CertificateRejection::from(error))
                    .in_file(file))
            }
        }
    }

    fn days_left(&self) -> u64 {
        self.expires_at.saturating_sub(UnixTime::now().as_secs()) / DAY_SECONDS
    }
}

/// Chooses the certificate by the host name that the client requests.
#[derive(Debug)]
struct SniResolver {
    public: Arc<CertifiedKey>,
    node: Arc<dyn ResolvesServerCert>,
}

impl ResolvesServerCert for SniResolver {
    fn resolve(&self, hello: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        let name = hello.server_name().and_then(|name| ServerName::try_from(name).ok());
        let leaf = EndEntityCert::try_from(&self.public.cert[0]).ok();
        let is_public = name
            .zip(leaf)
            .is_some_and(|(name, leaf)| leaf.verify_is_valid_for_subject_name(&name).is_ok());
        if is_public { Some(Arc::clone(&self.public)) } else { self.node.resolve(hello) }
    }
}

/// Polls the files for as long as the certificate is in use. Each problem is logged once.
async fn reload_loop(
    certificate: PathBuf,
    key: PathBuf,
    current: watch::Sender<LoadedCertificate>,
) {
    let mut logged = String::new();
    let mut warned_days = EXPIRY_WARNING_DAYS;
    while !current.is_closed() {
        let read = LoadedCertificate::read(&certificate, &key);
        match read.and_then(|loaded| loaded.check_validity(&certificate).map(|()| loaded)) {
            Ok(loaded) => {
                logged.clear();
                if loaded.key.cert != current.borrow().key.cert {
                    tracing::info!(days = loaded.days_left(), "public certificate reloaded");
                    current.send_replace(loaded);
                    warned_days = EXPIRY_WARNING_DAYS;
                }
            }
            Err(error) if error.to_string() == logged => {}
            Err(error) => {
                logged = error.to_string();
                tracing::warn!(%error, "public certificate is invalid; keeping the loaded one");
            }
        }
        let days = current.borrow().days_left();
        if days < warned_days {
            tracing::warn!(days, "public certificate expires soon; renew it");
            warned_days = days;
        }
        tokio::time::sleep(RELOAD_INTERVAL).await;
    }
}
