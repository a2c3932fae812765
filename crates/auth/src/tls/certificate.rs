//! Certificate parsing, and the reasons for rejecting a certificate.

use crate::tls::DAY_SECONDS;
use crate::tls::files::{self, FileError, FileProblem};
use crate::{Certificate, Subject};
use i18n::{Message, t};
use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::{AlertDescription, CertificateError};
use sha2::{Digest, Sha256};
use std::path::Path;
use std::time::Duration;
use webpki::{EndEntityCert, Error, KeyUsage};

/// The reason why a certificate is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CertificateRejection {
    /// The certificate cannot be parsed, or its signature is invalid.
    Malformed,
    /// The certificate has expired.
    Expired,
    /// The certificate is not yet valid.
    NotYetValid,
    /// The certificate was revoked.
    Revoked,
    /// The certificate was not issued by a trusted CA.
    UnknownAuthority,
    /// The certificate's key usage does not allow what it was presented for (client or server
    /// authentication).
    WrongUsage,
    /// The certificate is not valid for the host name or IP address that the client connected to.
    WrongAddress,
    /// The certificate's subject does not belong to this cluster.
    WrongCluster,
    /// A certificate is required, but none was presented.
    Missing,
}

impl CertificateRejection {
    pub(crate) const ALL: [Self; 9] = [
        Self::Malformed,
        Self::Expired,
        Self::NotYetValid,
        Self::Revoked,
        Self::UnknownAuthority,
        Self::WrongUsage,
        Self::WrongAddress,
        Self::WrongCluster,
        Self::Missing,
    ];

    /// Returns the reason in Spanish and English, worded to follow "the certificate is rejected: ".
    #[must_use]
    pub const fn texts(self) -> Message {
        match self {
            Self::Malformed => t!("auth-malformed"),
            Self::Expired => t!("auth-expired"),
            Self::NotYetValid => t!("auth-certificate-not-yet-valid"),
            Self::Revoked => t!("auth-revoked"),
            Self::UnknownAuthority => {
                t!("auth-certificate-unknown-authority")
            }
            Self::WrongUsage => t!("auth-certificate-wrong-use"),
            Self::WrongAddress => t!("auth-certificate-wrong-address"),
            Self::WrongCluster => {
                t!("auth-certificate-of-other-cluster")
            }
            Self::Missing => t!("auth-certificate-missing"),
        }
    }

    /// Returns the rejection reason that corresponds to a TLS alert from the peer.
    pub(crate) const fn from_alert(alert: AlertDescription) -> Option<Self> {
        Some(match alert {
            AlertDescription::BadCertificate | AlertDescription::DecryptError => Self::Malformed,
            AlertDescription::CertificateExpired => Self::Expired,
            AlertDescription::CertificateRevoked => Self::Revoked,
            AlertDescription::UnknownCA => Self::UnknownAuthority,
            AlertDescription::UnsupportedCertificate => Self::WrongUsage,
            AlertDescription::AccessDenied => Self::WrongCluster,
            AlertDescription::CertificateRequired => Self::Missing,
            _ => return None,
        })
    }

    /// Returns the rejection reason that corresponds to a local certificate verification error.
    pub(crate) const fn from_error(error: &CertificateError) -> Self {
        match error {
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => Self::Expired,
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => {
                Self::NotYetValid
            }
            CertificateError::Revoked => Self::Revoked,
            // A certificate from another CA with the same name as a trusted CA fails with
            // `BadSignature`, so report that error as an unknown authority too.
            CertificateError::UnknownIssuer | CertificateError::BadSignature => {
                Self::UnknownAuthority
            }
            CertificateError::InvalidPurpose | CertificateError::InvalidPurposeContext { .. } => {
                Self::WrongUsage
            }
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                Self::WrongAddress
            }
            CertificateError::ApplicationVerificationFailure => Self::WrongCluster,
            _ => Self::Malformed,
        }
    }
}

impl From<CertificateRejection> for rustls::Error {
    fn from(reason: CertificateRejection) -> Self {
        Self::InvalidCertificate(match reason {
            CertificateRejection::Malformed => CertificateError::BadEncoding,
            CertificateRejection::Expired => CertificateError::Expired,
            CertificateRejection::NotYetValid => CertificateError::NotValidYet,
            CertificateRejection::Revoked => CertificateError::Revoked,
            CertificateRejection::UnknownAuthority => CertificateError::UnknownIssuer,
            CertificateRejection::WrongUsage => CertificateError::InvalidPurpose,
            CertificateRejection::WrongAddress => CertificateError::NotValidForName,
            CertificateRejection::WrongCluster => CertificateError::ApplicationVerificationFailure,
            CertificateRejection::Missing => return Self::NoCertificatesPresented,
        })
    }
}

impl From<Error> for CertificateRejection {
    fn from(error: Error) -> Self {
        match error {
            Error::CertExpired { .. } => Self::Expired,
            Error::CertNotValidYet { .. } => Self::NotYetValid,
            Error::CertRevoked => Self::Revoked,
            Error::UnknownIssuer | Error::InvalidSignatureForPublicKey => Self::UnknownAuthority,
            Error::RequiredEkuNotFoundContext(_) | Error::CaUsedAsEndEntity => Self::WrongUsage,
            _ => Self::Malformed,
        }
    }
}

impl Subject {
    /// Returns the name of the subject's cluster.
    #[must_use]
    pub fn cluster(&self) -> &str {
        match self {
            Self::Node { cluster, .. }
            | Self::Facility { cluster, .. }
            | Self::Author { cluster, .. } => cluster,
        }
    }
}

/// How many days before a caller's certificate expires the caller and the operator are warned. A
/// hospital needs longer than a node, because its new file passes through several hands.
const RENEWAL_DAYS: u64 = 30;

impl Certificate {
    /// Returns whether a caller should have renewed this certificate by `now`, in Unix seconds.
    #[must_use]
    pub const fn is_due_for_renewal(&self, now: u64) -> bool {
        self.expires_at.saturating_sub(now) < RENEWAL_DAYS * DAY_SECONDS
    }

    /// Reads the first certificate in a file.
    ///
    /// # Errors
    /// If the file has no certificate, or the certificate has no `cupo://` subject.
    pub fn read(file: &Path) -> Result<Self, FileError> {
        let chain: Vec<CertificateDer<'_>> = files::pem_items(file, &files::read(file)?)?;
        let first = chain.first().ok_or_else(|| FileProblem::InvalidPem.in_file(file))?;
        Self::from_der(first)
            .map_err(|reason| FileProblem::InvalidCertificate(reason).in_file(file))
    }

    /// Parses a certificate without verifying it.
    ///
    /// # Errors
    /// If the certificate cannot be parsed, or has no `cupo://` subject.
    pub fn from_der(der: &CertificateDer<'_>) -> Result<Self, CertificateRejection> {
        let leaf = EndEntityCert::try_from(der)?;
        let subject = leaf
            .valid_uri_names()
            .find_map(|name| name.parse().ok())
            .ok_or(CertificateRejection::WrongCluster)?;
        Ok(Self { subject, thumbprint: Sha256::digest(der).into(), expires_at: expires_at(&leaf)? })
    }
}

/// Returns a certificate's expiry in Unix seconds. webpki exposes the expiry only inside its
/// "expired" error, so this function provokes that error by verifying the certificate at the latest
/// possible time.
pub(crate) fn expires_at(leaf: &EndEntityCert<'_>) -> Result<u64, CertificateRejection> {
    let end = UnixTime::since_unix_epoch(Duration::from_secs(u64::MAX));
    let usage = KeyUsage::client_auth();
    match leaf.verify_for_usage(&[], &[], &[], end, usage, None, None) {
        Err(Error::CertExpired { not_after, .. }) => Ok(not_after.as_secs()),
        _ => Err(CertificateRejection::Malformed),
    }
}
