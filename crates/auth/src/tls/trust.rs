//! Certificate verification, shared by clients and servers and repeated while a connection is open.

use crate::tls::files::{self, Problem};
use crate::{Certificate, FileError, TlsFiles, Void};
use rustls::client::danger::{HandshakeSignatureValid, ServerCertVerified, ServerCertVerifier};
use rustls::crypto::{WebPkiSupportedAlgorithms, verify_tls12_signature, verify_tls13_signature};
use rustls::pki_types::{CertificateDer, CertificateRevocationListDer, ServerName, UnixTime};
use rustls::server::danger::{ClientCertVerified, ClientCertVerifier};
use rustls::{DigitallySignedStruct, DistinguishedName, Error, RootCertStore, SignatureScheme};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, PoisonError};
use webpki::{
    CertRevocationList, EndEntityCert, KeyUsage, OwnedCertRevocationList, RevocationCheckDepth,
    RevocationOptionsBuilder, UnknownStatusPolicy,
};

/// The trusted CAs, their revocation lists and the cluster name.
#[derive(Debug)]
pub(crate) struct Trust {
    cluster: String,
    authorities: RootCertStore,
    hints: Vec<DistinguishedName>,
    revoked: Vec<CertRevocationList<'static>>,
    algorithms: WebPkiSupportedAlgorithms,
    /// Rejections already logged, because rejected clients retry repeatedly.
    refused: Mutex<BTreeSet<String>>,
}

/// The maximum distinct rejections logged until the files change.
const REFUSED_MAX: usize = 1_024;

/// The purpose for which a certificate is presented.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Usage {
    /// Client authentication.
    Calling,
    /// Server authentication.
    Serving,
}

/// Parses the CA certificates in a file.
pub(crate) fn authorities(file: &std::path::Path, pem: &[u8]) -> Result<RootCertStore, FileError> {
    let mut store = RootCertStore::empty();
    for certificate in files::items::<CertificateDer<'_>>(file, pem)? {
        store.add(certificate).map_err(|_| Problem::Void(Void::Malformed).of(file))?;
    }
    if store.is_empty() { Err(Problem::Empty.of(file)) } else { Ok(store) }
}

impl Trust {
    /// Builds the trust store from the contents of the TLS files.
    pub fn new(
        files: &TlsFiles,
        authorities_pem: &[u8],
        revoked_pem: &[u8],
        algorithms: WebPkiSupportedAlgorithms,
        cluster: &str,
    ) -> Result<Self, FileError> {
        let authorities = authorities(&files.authorities, authorities_pem)?;
        let lists = files::items::<CertificateRevocationListDer<'_>>(&files.revoked, revoked_pem)?;
        if lists.is_empty() && !files.revoked.as_os_str().is_empty() {
            return Err(Problem::Empty.of(&files.revoked));
        }
        let read = |list: &CertificateRevocationListDer<'_>| {
            let list = OwnedCertRevocationList::from_der(list);
            list.map(Into::into).map_err(|_| Problem::Empty.of(&files.revoked))
        };
        let revoked = lists.iter().map(read).collect::<Result<_, _>>()?;
        let (cluster, hints) = (cluster.to_owned(), authorities.subjects());
        let refused = Mutex::default();
        Ok(Self { cluster, authorities, hints, revoked, algorithms, refused })
    }

    /// Verifies a certificate chain, leaf first, at time `now`.
    pub fn judge(
        &self,
        chain: &[CertificateDer<'_>],
        usage: Usage,
        now: UnixTime,
    ) -> Result<Certificate, Void> {
        let [own, between @ ..] = chain else {
            return Err(Void::Missing);
        };
        let read = EndEntityCert::try_from(own)?;
        let revoked: Vec<&CertRevocationList<'_>> = self.revoked.iter().collect();
        // A CA without a revocation list has revoked nothing, and a list stays valid until it is
        // replaced.
        let revocation = RevocationOptionsBuilder::new(&revoked).ok().map(|options| {
            options
                .with_depth(RevocationCheckDepth::Chain)
                .with_status_policy(UnknownStatusPolicy::Allow)
                .build()
        });
        let usage = match usage {
            Usage::Calling => KeyUsage::client_auth(),
            Usage::Serving => KeyUsage::server_auth(),
        };
        let (algorithms, authorities) = (self.algorithms.all, &self.authorities.roots);
        read.verify_for_usage(algorithms, authorities, between, now, usage, revocation, None)?;
        let certificate = Certificate::from_der(own)?;
        if certificate.certified.cluster() == self.cluster {
            Ok(certificate)
        } else {
            Err(Void::OtherCluster)
        }
    }
}

/// The rustls verifier used during handshakes.
#[derive(Debug)]
pub(crate) struct Verifier {
    /// The trust store.
    pub trust: Arc<Trust>,
    /// Whether clients must present a certificate.
    pub must: bool,
}

impl Verifier {
    fn judge(
        &self,
        own: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        usage: Usage,
        now: UnixTime,
    ) -> Result<(), Error> {
        let chain: Vec<CertificateDer<'_>> =
            std::iter::once(own).chain(between).map(|one| CertificateDer::from(&**one)).collect();
        self.trust.judge(&chain, usage, now).map(drop).map_err(|void| {
            let named = Certificate::from_der(own).ok();
            let named = named.map(|certificate| certificate.certified.to_string());
            let (named, why) =
                (named.unwrap_or_default(), void.texts().into_language(i18n::Language::En));
            let mut refused = self.trust.refused.lock().unwrap_or_else(PoisonError::into_inner);
            if refused.len() < REFUSED_MAX && refused.insert(format!("{named} {why}")) {
                tracing::warn!(named, why, "certificate rejected");
            }
            void.into()
        })
    }
}

/// The signature verification methods common to the client and server verifiers.
macro_rules! signatures {
    () => {
        fn verify_tls12_signature(
            &self,
            message: &[u8],
            certificate: &CertificateDer<'_>,
            signed: &DigitallySignedStruct,
        ) -> Result<HandshakeSignatureValid, Error> {
            verify_tls12_signature(message, certificate, signed, &self.trust.algorithms)
        }

        fn verify_tls13_signature(
            &self,
            message: &[u8],
            certificate: &CertificateDer<'_>,
            signed: &DigitallySignedStruct,
        ) -> Result<HandshakeSignatureValid, Error> {
            verify_tls13_signature(message, certificate, signed, &self.trust.algorithms)
        }

        fn supported_verify_schemes(&self) -> Vec<SignatureScheme> {
            self.trust.algorithms.supported_schemes()
        }
    };
}

impl ClientCertVerifier for Verifier {
    fn client_auth_mandatory(&self) -> bool {
        self.must
    }

    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &self.trust.hints
    }

    fn verify_client_cert(
        &self,
        own: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        self.judge(own, between, Usage::Calling, now).map(|()| ClientCertVerified::assertion())
    }

    signatures!();
}

/// A peer is identified by its node id, not its address, which may change.
impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        own: &CertificateDer<'_>,
        between: &[CertificateDer<'_>],
        _name: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.judge(own, between, Usage::Serving, now).map(|()| ServerCertVerified::assertion())
    }

    signatures!();
}
