//! Certificate parsing, and the reasons for rejecting a certificate.

use crate::tls::files::{self, FileError, Problem};
use crate::{Certificate, Certified};
use i18n::{Message, t};
use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::{AlertDescription, CertificateError};
use sha2::{Digest, Sha256};
use std::path::Path;
use std::time::Duration;
use webpki::{EndEntityCert, Error, KeyUsage};

/// The reason why a certificate is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Void {
    /// It cannot be parsed, or its signature is invalid.
    Malformed,
    /// It has expired.
    Expired,
    /// It is not yet valid.
    Early,
    /// It was revoked.
    Revoked,
    /// It was not issued by a trusted CA.
    UnknownAuthority,
    /// Its key usage does not allow this purpose.
    OtherUse,
    /// It is not valid for the address that was called.
    OtherAddress,
    /// Its subject does not belong to this cluster.
    OtherCluster,
    /// A certificate is required, but none was presented.
    Missing,
}

impl Void {
    pub(crate) const ALL: [Self; 9] = [
        Self::Malformed,
        Self::Expired,
        Self::Early,
        Self::Revoked,
        Self::UnknownAuthority,
        Self::OtherUse,
        Self::OtherAddress,
        Self::OtherCluster,
        Self::Missing,
    ];

    /// Returns the reason in Spanish and English, worded to follow "the certificate is rejected: ".
    #[must_use]
    pub const fn texts(self) -> Message {
        match self {
            Self::Malformed => t!("auth-damaged"),
            Self::Expired => t!("auth-expired"),
            Self::Early => t!("auth-not-valid-yet"),
            Self::Revoked => t!("auth-revoked"),
            Self::UnknownAuthority => {
                t!("auth-unknown-authority-issued")
            }
            Self::OtherUse => t!("auth-not-use"),
            Self::OtherAddress => t!("auth-another-address"),
            Self::OtherCluster => {
                t!("auth-names-nobody-cluster")
            }
            Self::Missing => t!("auth-none"),
        }
    }

    /// Converts the TLS alert with which the peer rejected a certificate.
    pub(crate) const fn of_alert(alert: AlertDescription) -> Option<Self> {
        Some(match alert {
            AlertDescription::BadCertificate | AlertDescription::DecryptError => Self::Malformed,
            AlertDescription::CertificateExpired => Self::Expired,
            AlertDescription::CertificateRevoked => Self::Revoked,
            AlertDescription::UnknownCA => Self::UnknownAuthority,
            AlertDescription::UnsupportedCertificate => Self::OtherUse,
            AlertDescription::AccessDenied => Self::OtherCluster,
            AlertDescription::CertificateRequired => Self::Missing,
            _ => return None,
        })
    }

    /// Converts the error with which this side rejected a certificate.
    pub(crate) const fn of(error: &CertificateError) -> Self {
        match error {
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => Self::Expired,
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => {
                Self::Early
            }
            CertificateError::Revoked => Self::Revoked,
            // A different CA with the same name yields a bad signature.
            CertificateError::UnknownIssuer | CertificateError::BadSignature => {
                Self::UnknownAuthority
            }
            CertificateError::InvalidPurpose | CertificateError::InvalidPurposeContext { .. } => {
                Self::OtherUse
            }
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                Self::OtherAddress
            }
            CertificateError::ApplicationVerificationFailure => Self::OtherCluster,
            _ => Self::Malformed,
        }
    }
}

impl From<Void> for rustls::Error {
    fn from(void: Void) -> Self {
        Self::InvalidCertificate(match void {
            Void::Malformed => CertificateError::BadEncoding,
            Void::Expired => CertificateError::Expired,
            Void::Early => CertificateError::NotValidYet,
            Void::Revoked => CertificateError::Revoked,
            Void::UnknownAuthority => CertificateError::UnknownIssuer,
            Void::OtherUse => CertificateError::InvalidPurpose,
            Void::OtherAddress => CertificateError::NotValidForName,
            Void::OtherCluster => CertificateError::ApplicationVerificationFailure,
            Void::Missing => return Self::NoCertificatesPresented,
        })
    }
}

impl From<Error> for Void {
    fn from(error: Error) -> Self {
        match error {
            Error::CertExpired { .. } => Self::Expired,
            Error::CertNotValidYet { .. } => Self::Early,
            Error::CertRevoked => Self::Revoked,
            Error::UnknownIssuer | Error::InvalidSignatureForPublicKey => Self::UnknownAuthority,
            Error::RequiredEkuNotFoundContext(_) | Error::CaUsedAsEndEntity => Self::OtherUse,
            _ => Self::Malformed,
        }
    }
}

impl Certified {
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

impl Certificate {
    /// Reads the first certificate in a file.
    ///
    /// # Errors
    /// If there is none, or it has no cupo subject.
    pub fn read(file: &Path) -> Result<Self, FileError> {
        let found: Vec<CertificateDer<'_>> = files::items(file, &files::read(file)?)?;
        let first = found.first().ok_or_else(|| Problem::Empty.of(file))?;
        Self::from_der(first).map_err(|void| Problem::Void(void).of(file))
    }

    /// Parses a certificate without verifying it.
    ///
    /// # Errors
    /// If it cannot be parsed, or has no cupo subject.
    pub fn from_der(der: &CertificateDer<'_>) -> Result<Self, Void> {
        let read = EndEntityCert::try_from(der)?;
        let certified = read.valid_uri_names().find_map(|name| name.parse().ok());
        let certified = certified.ok_or(Void::OtherCluster)?;
        Ok(Self { certified, thumbprint: Sha256::digest(der).into(), until: until(&read)? })
    }
}

/// Returns the expiry in Unix seconds. webpki reveals it only in an expiry error, so this verifies
/// the certificate at the maximum time.
pub(crate) fn until(read: &EndEntityCert<'_>) -> Result<u64, Void> {
    let end = UnixTime::since_unix_epoch(Duration::from_secs(u64::MAX));
    let usage = KeyUsage::client_auth();
    match read.verify_for_usage(&[], &[], &[], end, usage, None, None) {
        Err(Error::CertExpired { not_after, .. }) => Ok(not_after.as_secs()),
        _ => Err(Void::Malformed),
    }
}
