//! A cluster's built-in certificate authority (CA): a directory with its key, issued certificates
//! and revocation list.

use crate::tls::files::{self, FileProblem};
use crate::{Certificate, CertificateRejection, FileError, Subject};
use i18n::{Texts, t};
use rcgen::{
    BasicConstraints, CertificateParams, CertificateRevocationListParams, DnType, DnValue,
    ExtendedKeyUsagePurpose, IsCa, Issuer, KeyIdMethod, KeyPair, KeyUsagePurpose,
    PKCS_ECDSA_P256_SHA256, RevokedCertParams, SanType, SerialNumber, date_time_ymd,
};
use rustls::pki_types::{CertificateDer, CertificateRevocationListDer, UnixTime};
use std::io;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;
use webpki::{BorrowedCertRevocationList, EndEntityCert};

/// The CA certificate, needed by every node and client.
const CA_CERTIFICATE_FILE: &str = "authority.pem";
/// The CA's private key.
const CA_KEY_FILE: &str = "authority.key";
/// The revocation list, needed by every node.
const REVOCATION_LIST_FILE: &str = "revoked.pem";
/// The directory with a copy of every issued certificate. The copy is needed to revoke the
/// certificate later.
const ISSUED_DIRECTORY: &str = "issued";

const DAY: Duration = Duration::from_secs(86_400);
/// The validity of the CA certificate, in days.
const CA_VALIDITY_DAYS: u32 = 3_653;
/// Certificates are backdated by this much, so that hosts with slow clocks accept them.
const CERTIFICATE_BACKDATE: Duration = Duration::from_secs(3_600);

/// The loopback names added to every node certificate.
const LOOPBACK_NAMES: [&str; 3] = ["localhost", "127.0.0.1", "::1"];

/// A cluster's certificate authority (CA), loaded from its directory. It issues and revokes
/// certificates.
#[derive(Debug)]
pub struct Authority {
    directory: PathBuf,
    cluster: String,
    issuer: Issuer<'static, KeyPair>,
}

/// A certificate that the CA issued.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IssuedCertificate {
    /// The certificate's identity and validity.
    pub certificate: Certificate,
    /// Whether the certificate has been revoked.
    pub is_revoked: bool,
    /// The certificate's path. Its key is next to it, with the extension `.key`.
    pub file: PathBuf,
}

impl Authority {
    /// The allowed validity of a certificate, in days.
    pub const VALIDITY_DAYS: RangeInclusive<u16> = 7..=365;

    /// Creates a cluster's CA in a directory.
    ///
    /// # Errors
    /// If the directory already has a CA or cannot be written.
    pub fn create(directory: &Path, cluster: &str) -> Result<Self, FileError> {
        let file = directory.join(CA_KEY_FILE);
        if file.exists() {
            let exists = io::Error::from(io::ErrorKind::AlreadyExists);
            return Err(FileProblem::Io(exists).in_file(&file));
        }
        std::fs::create_dir_all(directory.join(ISSUED_DIRECTORY))
            .map_err(|error| FileProblem::Io(error).in_file(directory))?;
        let key = new_key().map_err(|error| generation_error(&file, &error))?;
        let params = ca_params(cluster).map_err(|error| generation_error(&file, &error))?;
        let certificate =
            params.self_signed(&key).map_err(|error| generation_error(&file, &error))?;
        files::write(&directory.join(CA_CERTIFICATE_FILE), certificate.pem().as_bytes(), 0o644)?;
        files::write(&file, key.serialize_pem().as_bytes(), 0o600)?;
        let directory = directory.to_path_buf();
        let cluster = cluster.to_owned();
        let created = Self { directory, cluster, issuer: Issuer::new(params, key) };
        created.write_revocations(Vec::new())?;
        Ok(created)
    }

    /// Opens the CA in a directory.
    ///
    /// # Errors
    /// If the directory has no CA, or the CA's key is readable by other users.
    pub fn open(directory: &Path) -> Result<Self, FileError> {
        let file = directory.join(CA_KEY_FILE);
        let certificate = directory.join(CA_CERTIFICATE_FILE);
        let key = read_key(&file)?;
        let ca_certificate: Vec<CertificateDer<'_>> =
            files::pem_items(&certificate, &files::read(&certificate)?)?;
        let cluster = ca_certificate
            .first()
            .and_then(|der| {
                let parsed = EndEntityCert::try_from(der).ok()?;
                let cluster_name = |name: &str| {
                    Some(name.strip_prefix("cupo://")?.strip_suffix("/authority")?.to_owned())
                };
                parsed.valid_uri_names().find_map(cluster_name)
            })
            .ok_or_else(|| {
                FileProblem::InvalidCertificate(CertificateRejection::WrongUsage)
                    .in_file(&certificate)
            })?;
        let params = ca_params(&cluster).map_err(|error| generation_error(&certificate, &error))?;
        let issuer = Issuer::new(params, key);
        Ok(Self { directory: directory.to_path_buf(), cluster, issuer })
    }

    /// Returns the name of the CA's cluster.
    #[must_use]
    pub fn cluster(&self) -> &str {
        &self.cluster
    }

    /// Returns the path of the CA certificate.
    #[must_use]
    pub fn certificate_file(&self) -> PathBuf {
        self.directory.join(CA_CERTIFICATE_FILE)
    }

    /// Returns the path of the revocation list.
    #[must_use]
    pub fn revocation_file(&self) -> PathBuf {
        self.directory.join(REVOCATION_LIST_FILE)
    }

    /// Issues a certificate valid for `days` days. A node's certificate also lists its IP addresses
    /// and host names. An existing key is reused, so that a renewal changes only one file.
    ///
    /// # Errors
    /// If an address is invalid, `days` is out of range, or a file cannot be written.
    pub fn issue(
        &self,
        certified: Subject,
        addresses: &[String],
        days: u16,
    ) -> Result<IssuedCertificate, FileError> {
        let file = self.certificate_path(&certified);
        if !Self::VALIDITY_DAYS.contains(&days) {
            let min = Self::VALIDITY_DAYS.start();
            let max = Self::VALIDITY_DAYS.end();
            let bounds = t!("auth-validity-out-of-range", least = min, most = max, days);
            return Err(FileProblem::InvalidRequest(bounds).in_file(&file));
        }
        let key_file = file.with_extension("key");
        let key = if key_file.exists() {
            read_key(&key_file)?
        } else {
            let created = new_key().map_err(|error| generation_error(&key_file, &error))?;
            files::write(&key_file, created.serialize_pem().as_bytes(), 0o600)?;
            created
        };
        let serial = Uuid::now_v7();
        let issued = self
            .sign(&certified, &key, serial, addresses, days)
            .map_err(|error| generation_error(&file, &error))?;
        let archive_name = format!("{}.{}.pem", subject_file_stem(&certified), serial.simple());
        files::write(
            &self.directory.join(ISSUED_DIRECTORY).join(archive_name),
            issued.pem().as_bytes(),
            0o644,
        )?;
        files::write(&file, issued.pem().as_bytes(), 0o644)?;
        let certificate = Certificate::from_der(issued.der())
            .map_err(|reason| FileProblem::InvalidCertificate(reason).in_file(&file))?;
        Ok(IssuedCertificate { certificate, is_revoked: false, file })
    }

    /// Revokes all certificates of a subject and deletes its key. Returns the number revoked.
    ///
    /// # Errors
    /// If the subject has no certificate to revoke, or a file cannot be written.
    pub fn revoke(&self, certified: &Subject) -> Result<usize, FileError> {
        let mut revoked = self.read_revocations()?;
        let before = revoked.len();
        for der in self.certificates_with_prefix(&format!("{}.", subject_file_stem(certified)))? {
            if let Ok(parsed) = EndEntityCert::try_from(&der)
                && !revoked.iter().any(|record| record.serial_number.as_ref() == parsed.serial())
            {
                revoked.push(revocation_entry(parsed.serial(), UnixTime::now()));
            }
        }
        let count = revoked.len() - before;
        if count == 0 {
            let message = t!("auth-nothing-to-revoke", certified);
            return Err(FileProblem::InvalidRequest(message).in_file(&self.directory));
        }
        self.write_revocations(revoked)?;
        let key = self.certificate_path(certified).with_extension("key");
        match std::fs::remove_file(&key) {
            Err(error) if error.kind() != io::ErrorKind::NotFound => {
                Err(FileProblem::Io(error).in_file(&key))
            }
            _ => Ok(count),
        }
    }

    /// Returns all unexpired certificates that the CA issued, sorted by name and age.
    ///
    /// # Errors
    /// If a file cannot be read.
    pub fn list_issued(&self) -> Result<Vec<IssuedCertificate>, FileError> {
        let revoked = self.read_revocations()?;
        let now = UnixTime::now().as_secs();
        let parsed = self.certificates_with_prefix("")?.into_iter().filter_map(|der| {
            let certificate = Certificate::from_der(&der).ok()?;
            let serial = EndEntityCert::try_from(&der).ok()?.serial().to_vec();
            let is_revoked = revoked.iter().any(|record| record.serial_number.as_ref() == serial);
            let file = self.certificate_path(&certificate.subject);
            (certificate.expires_at >= now).then_some(IssuedCertificate {
                certificate,
                is_revoked,
                file,
            })
        });
        Ok(parsed.collect())
    }

    fn certificate_path(&self, certified: &Subject) -> PathBuf {
        self.directory.join(format!("{}.pem", subject_file_stem(certified)))
    }

    /// Returns the certificates whose file names have this prefix, sorted by name and age.
    fn certificates_with_prefix(
        &self,
        prefix: &str,
    ) -> Result<Vec<CertificateDer<'static>>, FileError> {
        let directory = self.directory.join(ISSUED_DIRECTORY);
        let unreadable = |error| FileProblem::Io(error).in_file(&directory);
        let mut paths = Vec::new();
        for entry in std::fs::read_dir(&directory).map_err(unreadable)? {
            let path = entry.map_err(unreadable)?.path();
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            if name.starts_with(prefix) && name.ends_with(".pem") {
                paths.push(path);
            }
        }
        paths.sort_unstable();
        let parsed: Vec<Vec<_>> = paths
            .iter()
            .map(|file| files::pem_items(file, &files::read(file)?))
            .collect::<Result<_, _>>()?;
        Ok(parsed.into_iter().flatten().collect())
    }

    fn sign(
        &self,
        certified: &Subject,
        key: &KeyPair,
        serial: Uuid,
        addresses: &[String],
        days: u16,
    ) -> Result<rcgen::Certificate, rcgen::Error> {
        let is_node = matches!(certified, Subject::Node { .. });
        let mut names = addresses.to_vec();
        if is_node {
            names.extend(LOOPBACK_NAMES.iter().map(|&name| name.to_owned()));
        }
        let mut params = CertificateParams::new(names)?;
        let name = certified.to_string();
        params.subject_alt_names.push(SanType::URI(name.as_str().try_into()?));
        params.distinguished_name = common_name(&name);
        params.serial_number = Some(SerialNumber::from_slice(serial.as_bytes()));
        params.key_usages = vec![KeyUsagePurpose::DigitalSignature];
        params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ClientAuth];
        if is_node {
            params.extended_key_usages.push(ExtendedKeyUsagePurpose::ServerAuth);
        }
        params.use_authority_key_identifier_extension = true;
        set_validity(&mut params, u32::from(days));
        params.signed_by(key, &self.issuer)
    }

    fn read_revocations(&self) -> Result<Vec<RevokedCertParams>, FileError> {
        let file = self.revocation_file();
        let lists: Vec<CertificateRevocationListDer<'_>> =
            files::pem_items(&file, &files::read(&file)?)?;
        let mut revoked = Vec::new();
        for list in &lists {
            let malformed =
                |_| FileProblem::InvalidCertificate(CertificateRejection::Malformed).in_file(&file);
            for record in &BorrowedCertRevocationList::from_der(list).map_err(malformed)? {
                let record = record.map_err(malformed)?;
                revoked.push(revocation_entry(record.serial_number, record.revocation_date));
            }
        }
        Ok(revoked)
    }

    fn write_revocations(&self, revoked_certs: Vec<RevokedCertParams>) -> Result<(), FileError> {
        let file = self.revocation_file();
        let now = UnixTime::now().as_secs();
        let epoch = date_time_ymd(1970, 1, 1);
        let list = CertificateRevocationListParams {
            this_update: epoch + Duration::from_secs(now),
            next_update: epoch + Duration::from_secs(now) + DAY * CA_VALIDITY_DAYS,
            crl_number: SerialNumber::from(now),
            issuing_distribution_point: None,
            revoked_certs,
            key_identifier_method: KeyIdMethod::Sha256,
        };
        let list = list
            .signed_by(&self.issuer)
            .and_then(|list| list.pem())
            .map_err(|error| generation_error(&file, &error))?;
        files::write(&file, list.as_bytes(), 0o644)
    }
}

/// Returns the file name, without extension, for a subject's certificate and key: for example
/// `node-1`, `facility-OCIMB000011` or `operator-1`.
fn subject_file_stem(certified: &Subject) -> String {
    let name = certified.to_string();
    let parts: Vec<&str> = name.rsplitn(3, '/').take(2).collect();
    format!("{}-{}", parts[1], parts[0])
}

/// Returns the parameters of the CA certificate. They depend only on the cluster name (apart from
/// the validity period), so the CA has the same issuer name each time it is opened.
fn ca_params(cluster: &str) -> Result<CertificateParams, rcgen::Error> {
    let mut params = CertificateParams::default();
    let name = format!("cupo://{cluster}/authority");
    params.subject_alt_names = vec![SanType::URI(name.as_str().try_into()?)];
    params.distinguished_name = common_name(&name);
    params.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    params.key_usages = vec![KeyUsagePurpose::KeyCertSign, KeyUsagePurpose::CrlSign];
    set_validity(&mut params, CA_VALIDITY_DAYS);
    Ok(params)
}

fn common_name(name: &str) -> rcgen::DistinguishedName {
    let mut named = rcgen::DistinguishedName::new();
    named.push(DnType::CommonName, DnValue::Utf8String(name.to_owned()));
    named
}

fn set_validity(params: &mut CertificateParams, days: u32) {
    let now = date_time_ymd(1970, 1, 1) + Duration::from_secs(UnixTime::now().as_secs());
    params.not_before = now - CERTIFICATE_BACKDATE;
    params.not_after = now + DAY * days;
}

fn revocation_entry(serial: &[u8], revoked_at: UnixTime) -> RevokedCertParams {
    RevokedCertParams {
        serial_number: SerialNumber::from_slice(serial),
        revocation_time: date_time_ymd(1970, 1, 1) + Duration::from_secs(revoked_at.as_secs()),
        reason_code: None,
        invalidity_date: None,
    }
}

/// Generates a P-256 key. All clients support this key type, and it costs nodes the least CPU time.
fn new_key() -> Result<KeyPair, rcgen::Error> {
    KeyPair::generate_for(&PKCS_ECDSA_P256_SHA256)
}

fn read_key(file: &Path) -> Result<KeyPair, FileError> {
    let pem = files::read_secret(file)?;
    let text = std::str::from_utf8(&pem).map_err(|_| FileProblem::InvalidPem.in_file(file))?;
    KeyPair::from_pem(text).map_err(|_| FileProblem::InvalidPem.in_file(file))
}

fn generation_error(file: &Path, error: &rcgen::Error) -> FileError {
    FileProblem::InvalidRequest(Texts::untranslated(error)).in_file(file)
}
