//! Certificate verification, shared by clients and servers and repeated while a connection is open.

use crate::tls::files::{self, FileProblem};
use crate::{Certificate, CertificateRejection, FileError, TlsFiles};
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
pub(crate) struct TrustStore {
    cluster: String,
    authorities: RootCertStore,
    root_hints: Vec<DistinguishedName>,
    revoked: Vec<CertRevocationList<'static>>,
    algorithms: WebPkiSupportedAlgorithms,
    /// The rejections that were already logged. Each is logged only once, because rejected clients
    /// retry repeatedly.
    logged_rejections: Mutex<BTreeSet<String>>,
}

/// The maximum number of distinct certificate rejections to log. The count restarts when the TLS
/// files are reloaded.
const LOGGED_REJECTIONS_MAX: usize = 1_024;

/// The purpose for which a certificate is presented.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CertificateUsage {
    /// Client authentication.
    ClientAuth,
    /// Server authentication.
    ServerAuth,
}

/// Parses the CA certificates in a file.
pub(crate) fn parse_authorities(
    file: &std::path::Path,
    pem: &[u8],
) -> Result<RootCertStore, FileError> {
    let mut store = RootCertStore::empty();
    for certificate in files::pem_items::<CertificateDer<'_>>(file, pem)? {
        store.add(certificate).map_err(|_| {
            FileProblem::InvalidCertificate(CertificateRejection::Malformed).in_file(file)
        })?;
    }
    if store.is_empty() { Err(FileProblem::InvalidPem.in_file(file)) } else { Ok(store) }
}

impl TrustStore {
    /// Builds the trust store from the contents of the TLS files.
    pub fn new(
        files: &TlsFiles,
        authorities_pem: &[u8],
        revoked_pem: &[u8],
        algorithms: WebPkiSupportedAlgorithms,
        cluster: &str,
    ) -> Result<Self, FileError> {
        let authorities = parse_authorities(&files.authorities, authorities_pem)?;
        let lists =
            files::pem_items::<CertificateRevocationListDer<'_>>(&files.revoked, revoked_pem)?;
        if lists.is_empty() && !files.revoked.as_os_str().is_empty() {
            return Err(FileProblem::InvalidPem.in_file(&files.revoked));
        }
        let parse = |list: &CertificateRevocationListDer<'_>| {
            let list = OwnedCertRevocationList::from_der(list);
            list.map(Into::into).map_err(|_| FileProblem::InvalidPem.in_file(&files.revoked))
        };
        let revoked = lists.iter().map(parse).collect::<Result<_, _>>()?;
        let cluster = cluster.to_owned();
        let root_hints = authorities.subjects();
        let logged_rejections = Mutex::default();
        Ok(Self { cluster, authorities, root_hints, revoked, algorithms, logged_rejections })
    }

    /// Verifies a certificate chain, leaf first, at time `now`.
    pub fn verify(
        &self,
        chain: &[CertificateDer<'_>],
        usage: CertificateUsage,
        now: UnixTime,
    ) -> Result<Certificate, CertificateRejection> {
        let [leaf, intermediates @ ..] = chain else {
            return Err(CertificateRejection::Missing);
        };
        let end_entity = EndEntityCert::try_from(leaf)?;
        let revoked: Vec<&CertRevocationList<'_>> = self.revoked.iter().collect();
        // Accept a certificate whose CA has no revocation list. A list's expiry date is not
        // enforced, so the list applies until it is replaced.
        let revocation = RevocationOptionsBuilder::new(&revoked).ok().map(|options| {
            options
                .with_depth(RevocationCheckDepth::Chain)
                .with_status_policy(UnknownStatusPolicy::Allow)
                .build()
        });
        let usage = match usage {
            CertificateUsage::ClientAuth => KeyUsage::client_auth(),
            CertificateUsage::ServerAuth => KeyUsage::server_auth(),
        };
        let algorithms = self.algorithms.all;
        let authorities = &self.authorities.roots;
        end_entity.verify_for_usage(
            algorithms,
            authorities,
            intermediates,
            now,
            usage,
            revocation,
            None,
        )?;
        let certificate = Certificate::from_der(leaf)?;
        if certificate.subject.cluster() == self.cluster {
            Ok(certificate)
        } else {
            Err(CertificateRejection::WrongCluster)
        }
    }
}

/// The rustls verifier used during handshakes.
#[derive(Debug)]
pub(crate) struct Verifier {
    /// The trust store.
    pub trust: Arc<TrustStore>,
    /// Whether clients must present a certificate.
    pub requires_client_cert: bool,
}

impl Verifier {
    fn verify(
        &self,
        leaf: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        usage: CertificateUsage,
        now: UnixTime,
    ) -> Result<(), Error> {
        let chain: Vec<CertificateDer<'_>> = std::iter::once(leaf)
            .chain(intermediates)
            .map(|certificate| CertificateDer::from(&**certificate))
            .collect();
        self.trust.verify(&chain, usage, now).map(drop).map_err(|rejection| {
            let subject = Certificate::from_der(leaf)
                .ok()
                .map(|certificate| certificate.subject.to_string())
                .unwrap_or_default();
            let reason = rejection.texts().into_language(i18n::Language::En);
            let mut logged_rejections =
                self.trust.logged_rejections.lock().unwrap_or_else(PoisonError::into_inner);
            if logged_rejections.len() < LOGGED_REJECTIONS_MAX
                && logged_rejections.insert(format!("{subject} {reason}"))
            {
                tracing::warn!(subject, reason, "certificate rejected");
            }
            rejection.into()
        })
    }
}

/// The signature verification methods common to the client and server verifiers.
macro_rules! signature_methods {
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
        self.requires_client_cert
    }

    fn root_hint_subjects(&self) -> &[DistinguishedName] {
        &self.trust.root_hints
    }

    fn verify_client_cert(
        &self,
        leaf: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        now: UnixTime,
    ) -> Result<ClientCertVerified, Error> {
        self.verify(leaf, intermediates, CertificateUsage::ClientAuth, now)
            .map(|()| ClientCertVerified::assertion())
    }

    signature_methods!();
}

/// The server name is not checked here, because a peer is identified by its node ID, not by its
/// address, which may change.
impl ServerCertVerifier for Verifier {
    fn verify_server_cert(
        &self,
        leaf: &CertificateDer<'_>,
        intermediates: &[CertificateDer<'_>],
        _name: &ServerName<'_>,
        _ocsp: &[u8],
        now: UnixTime,
    ) -> Result<ServerCertVerified, Error> {
        self.verify(leaf, intermediates, CertificateUsage::ServerAuth, now)
            .map(|()| ServerCertVerified::assertion())
    }

    signature_methods!();
}
