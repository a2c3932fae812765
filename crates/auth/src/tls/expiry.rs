//! Reads when the certificates in a file expire.

use crate::tls::certificate::expires_at;
use crate::tls::files::{self, FileError, FileProblem};
use ledger::model::Moment;
use rustls::pki_types::CertificateDer;
use std::path::Path;
use webpki::EndEntityCert;

/// Returns the expiry of every certificate in a PEM file, or an empty list if the path is empty.
///
/// # Errors
/// If the file cannot be read, or a certificate cannot be parsed.
pub fn expiry_times(file: &Path) -> Result<Vec<Moment>, FileError> {
    let certificates: Vec<CertificateDer<'_>> = files::pem_items(file, &files::read(file)?)?;
    let expiry = |certificate| {
        let seconds = expires_at(&EndEntityCert::try_from(certificate)?)?;
        Ok(Moment::from_micros(seconds.saturating_mul(1_000_000)))
    };
    let times: Result<_, _> = certificates.iter().map(expiry).collect();
    times.map_err(|reason| FileProblem::InvalidCertificate(reason).in_file(file))
}
