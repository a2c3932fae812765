//! Whose certificates count: one judgement, for both ends and again while a connection lasts.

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

/// The authorities whose word counts, what they revoked, and the cluster that it is about.
#[derive(Debug)]
pub(crate) struct Trust {
    cluster: String,
    authorities: RootCertStore,
    hints: Vec<DistinguishedName>,
    revoked: Vec<CertRevocationList<'static>>,
    algorithms: WebPkiSupportedAlgorithms,
    /// Whose refusal was logged: they come again and again.
    refused: Mutex<BTreeSet<String>>,
}

/// Refusals that are logged until the files change.
const REFUSED_MAX: usize = 1_024;

/// For what somebody presents a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Usage {
    /// To call.
    Calling,
    /// To be called.
    Serving,
}

/// The authorities in a file.
pub(crate) fn authorities(file: &std::path::Path, pem: &[u8]) -> Result<RootCertStore, FileError> {
    let mut store = RootCertStore::empty();
    for certificate in files::items::<CertificateDer<'_>>(file, pem)? {
        store.add(certificate).map_err(|_| Problem::Void(Void::Malformed).of(file))?;
    }
    if store.is_empty() { Err(Problem::Empty.of(file)) } else { Ok(store) }
}

impl Trust {
    /// What the files say that were read.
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

    /// What somebody proves now by these certificates, their own first.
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
        // An authority without a list has revoked nobody, and a list counts until there is a newer.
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

/// This trust at the moment when somebody connects.
#[derive(Debug)]
pub(crate) struct Verifier {
    /// Whose certificates count.
    pub trust: Arc<Trust>,
    /// Whether whoever calls must present one.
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
                tracing::warn!(named, why, "a certificate is refused");
            }
            void.into()
        })
    }
}

/// How signatures are judged, whoever made them: what both ends' rules ask for alike.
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

/// A node that is called is known by its number, not by its address: it may move.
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
