//! What a certificate proves, read from its bytes; and why one proves nothing.

use crate::tls::files::{self, FileError, Problem};
use crate::{Certificate, Certified};
use i18n::{Message, t};
use rustls::pki_types::{CertificateDer, UnixTime};
use rustls::{AlertDescription, CertificateError};
use sha2::{Digest, Sha256};
use std::path::Path;
use std::time::Duration;
use webpki::{EndEntityCert, Error, KeyUsage};

/// Why a certificate proves nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Void {
    /// It cannot be read, or its signature is wrong.
    Malformed,
    /// Its time is over.
    Expired,
    /// Its time has not come.
    Early,
    /// It was revoked.
    Revoked,
    /// No authority that counts here issued it.
    UnknownAuthority,
    /// It is not for this use.
    OtherUse,
    /// It is not for the address that was called.
    OtherAddress,
    /// It names nobody of this cluster.
    OtherCluster,
    /// There is none, and one is needed.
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

    /// In Spanish and in English, to follow "the certificate is refused: ".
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

    /// What the other end said when it refused a certificate.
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

    /// Why this end refused one.
    pub(crate) const fn of(error: &CertificateError) -> Self {
        match error {
            CertificateError::Expired | CertificateError::ExpiredContext { .. } => Self::Expired,
            CertificateError::NotValidYet | CertificateError::NotValidYetContext { .. } => {
                Self::Early
            }
            CertificateError::Revoked => Self::Revoked,
            // Another authority of the same name signs otherwise.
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
    /// The name of the cluster in which it says something.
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
    /// The first certificate in a file.
    ///
    /// # Errors
    /// When there is none, or it names nobody whom cupo knows.
    pub fn read(file: &Path) -> Result<Self, FileError> {
        let found: Vec<CertificateDer<'_>> = files::items(file, &files::read(file)?)?;
        let first = found.first().ok_or_else(|| Problem::Empty.of(file))?;
        Self::from_der(first).map_err(|void| Problem::Void(void).of(file))
    }

    /// What a certificate says. Whether that is so, its authority has to prove.
    ///
    /// # Errors
    /// When it cannot be read, or names nobody whom cupo knows.
    pub fn from_der(der: &CertificateDer<'_>) -> Result<Self, Void> {
        let read = EndEntityCert::try_from(der)?;
        let certified = read.valid_uri_names().find_map(|name| name.parse().ok());
        let certified = certified.ok_or(Void::OtherCluster)?;
        Ok(Self { certified, thumbprint: Sha256::digest(der).into(), until: until(&read)? })
    }
}

/// The last second at which it holds. What reads certificates says so of one that has expired, as
/// every one has at the end of time.
pub(crate) fn until(read: &EndEntityCert<'_>) -> Result<u64, Void> {
    let end = UnixTime::since_unix_epoch(Duration::from_secs(u64::MAX));
    let usage = KeyUsage::client_auth();
    match read.verify_for_usage(&[], &[], &[], end, usage, None, None) {
        Err(Error::CertExpired { not_after, .. }) => Ok(not_after.as_secs()),
        _ => Err(Void::Malformed),
    }
}
