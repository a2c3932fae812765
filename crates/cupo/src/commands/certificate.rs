//! `cupo certificate`: a minimal offline certificate authority (CA) for the cluster.

use super::CommandError;
use super::context::GlobalOptions;
use api::v1::Author;
use auth::{Authority, Certificate, FileProblem, IssuedCertificate, Subject};
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use i18n::{localize, t};
use input::values;
use ledger::model::Clues;
use output::{Cell, sheet, tables};
use prost_types::Timestamp;
use std::path::{Path, PathBuf};

/// Subcommands for the certificates that authenticate nodes, hospital systems and API clients.
#[derive(Clone, Debug, Subcommand)]
pub enum CertificateCommand {
    #[command(about = localize(t!("help-certificate-authority")))]
    Authority {
        #[arg(value_name = "CLUSTER", value_parser = parse_cluster_name,
            help = localize(t!("help-certificate-authority-cluster")))]
        cluster: String,
        /// The CA directory.
        #[command(flatten)]
        place: CaDirectory,
    },
    #[command(about = localize(t!("help-certificate-node")))]
    Node {
        #[arg(value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
            help = localize(t!("help-certificate-node-node")))]
        node: u64,
        #[arg(long, value_name = "IP|HOST,…", value_delimiter = ',', required = true,
            help = localize(t!("help-certificate-node-address")))]
        address: Vec<String>,
        /// The validity period and CA directory.
        #[command(flatten)]
        term: IssueOptions,
    },
    #[command(about = localize(t!("help-certificate-facility")))]
    Facility {
        #[arg(value_name = "CLUES", value_parser = values::parse_clues,
            help = localize(t!("help-certificate-facility-clues")))]
        clues: Clues,
        /// The validity period and CA directory.
        #[command(flatten)]
        term: IssueOptions,
    },
    #[command(about = localize(t!("help-certificate-author")))]
    Author {
        #[arg(value_name = "ROLE:N", value_parser = values::author,
            help = localize(t!("help-certificate-author-author")))]
        author: Author,
        /// The validity period and CA directory.
        #[command(flatten)]
        term: IssueOptions,
    },
    #[command(about = localize(t!("help-certificate-revoke")))]
    Revoke {
        #[arg(value_name = "WHO",
            help = localize(t!("help-certificate-revoke-whose")))]
        whose: String,
        /// The CA directory.
        #[command(flatten)]
        place: CaDirectory,
    },
    #[command(about = localize(t!("help-certificate-show")))]
    Show {
        #[arg(value_name = "FILE",
            help = localize(t!("help-certificate-show-file")))]
        file: Option<PathBuf>,
        /// The CA directory.
        #[command(flatten)]
        place: CaDirectory,
    },
}

/// The default directory of the CA.
const DEFAULT_DIRECTORY: &str = "certificates";

/// The location of the CA's files.
#[derive(Clone, Debug, Args)]
pub struct CaDirectory {
    #[arg(long = "in", value_name = "DIR", default_value = DEFAULT_DIRECTORY,
        help = localize(t!("help-certificate-place-directory")))]
    pub directory: PathBuf,
}

impl CaDirectory {
    /// Opens the CA. If the default directory does not exist, uses the directory of the
    /// `--authority` file, which the `operator/env` script of `cupo setup` sets.
    fn open(&self, common: &GlobalOptions) -> Result<Authority, ClientError> {
        let is_unset = self.directory == Path::new(DEFAULT_DIRECTORY) && !self.directory.exists();
        let trusted =
            if is_unset { common.authority.as_deref().and_then(Path::parent) } else { None };
        Ok(Authority::open(trusted.unwrap_or(&self.directory))?)
    }
}

/// Options for issuing a certificate.
#[derive(Clone, Debug, Args)]
pub struct IssueOptions {
    #[arg(long, value_name = "N", default_value_t = *Authority::VALIDITY_DAYS.end(),
        value_parser = clap::value_parser!(u16).range(days_range()),
        help = localize(t!("help-certificate-term-days")))]
    pub days: u16,
    /// The CA directory.
    #[command(flatten)]
    pub place: CaDirectory,
}

pub(super) fn parse_cluster_name(text: &str) -> Result<String, &'static str> {
    let message = localize(t!("cli-invalid-cluster-name"));
    configuration::is_cluster_name(text).then(|| text.to_owned()).ok_or(message)
}

fn days_range() -> std::ops::RangeInclusive<i64> {
    i64::from(*Authority::VALIDITY_DAYS.start())..=i64::from(*Authority::VALIDITY_DAYS.end())
}

sheet! {
    /// The files of a CA.
    AUTHORITY authority(ca: &Authority) {
        "cluster" t!("column-authority-cluster") => Cell::text(ca.cluster());
        "authorities" t!("column-authority-authorities") =>
            Cell::text(path_text(&ca.certificate_file()));
        "revoked" t!("column-authority-revoked") => Cell::text(path_text(&ca.revocation_file()));
    }
}

sheet! {
    /// A certificate.
    CERTIFICATE certificate(cert: &Certificate, is_revoked: bool, file: &Path) {
        "name" t!("column-certificate-name") => Cell::text(cert.subject.to_string());
        "until_time" t!("column-certificate-until-time") => expiry_cell(cert.expires_at);
        "state" t!("column-certificate-state") => state_cell(cert, is_revoked);
        "file" t!("column-certificate-file") => Cell::text(path_text(file));
    }
}

/// Runs `cupo certificate`.
///
/// # Errors
/// Fails if the CA's files cannot be read or written, or an argument is invalid.
pub(super) fn run(
    common: &GlobalOptions,
    command: CertificateCommand,
) -> Result<Exit, CommandError> {
    let issue = |name: String, addresses: &[String], term: &IssueOptions| {
        let authority = term.place.open(common)?;
        let certified = parse_subject(&authority, &name, &term.place.directory)?;
        let issued = authority.issue(certified, addresses, term.days)?;
        Ok::<_, ClientError>(vec![issued])
    };
    let issued: Vec<IssuedCertificate> = match command {
        CertificateCommand::Authority { cluster, place } => {
            let ca = Authority::create(&place.directory, &cluster).map_err(ClientError::from)?;
            common.printer().print_record(&AUTHORITY, &authority(&ca))?;
            return Ok(Exit::Success);
        }
        CertificateCommand::Node { node, address, term } => {
            issue(format!("node:{node}"), &address, &term)?
        }
        CertificateCommand::Facility { clues, term } => {
            issue(format!("facility:{clues}"), &[], &term)?
        }
        CertificateCommand::Author { author, term } => {
            issue(api::convert::request::author_text(&author), &[], &term)?
        }
        CertificateCommand::Revoke { whose, place } => {
            let authority = place.open(common)?;
            let certified = parse_subject(&authority, &whose, &place.directory)?;
            authority.revoke(&certified).map_err(ClientError::from)?;
            let all = authority.list_issued().map_err(ClientError::from)?;
            all.into_iter().filter(|entry| entry.certificate.subject == certified).collect()
        }
        CertificateCommand::Show { file: Some(file), .. } => {
            let certificate = Certificate::read(&file).map_err(ClientError::from)?;
            vec![IssuedCertificate { certificate, is_revoked: false, file }]
        }
        CertificateCommand::Show { file: None, place } => {
            place.open(common)?.list_issued().map_err(ClientError::from)?
        }
    };
    let row =
        |entry: &IssuedCertificate| certificate(&entry.certificate, entry.is_revoked, &entry.file);
    common.printer().print_table(&CERTIFICATE, &issued.iter().map(row).collect::<Vec<_>>())?;
    Ok(Exit::Success)
}

/// Parses a subject such as `node:3`, `facility:OCIMB000011` or `operator:1` within the CA's
/// cluster.
pub(super) fn parse_subject(
    authority: &Authority,
    subject: &str,
    directory: &Path,
) -> Result<Subject, ClientError> {
    let name = format!("cupo://{}/{}", authority.cluster(), subject.replacen(':', "/", 1));
    name.parse().map_err(|()| {
        let problem =
            FileProblem::InvalidRequest(t!("cli-invalid-certificate-subject", who = subject));
        ClientError::from(problem.in_file(directory))
    })
}

fn path_text(file: &Path) -> String {
    file.display().to_string()
}

pub(super) fn expiry_cell(seconds: u64) -> Cell {
    let seconds = i64::try_from(seconds).unwrap_or(i64::MAX);
    tables::moment(Some(&Timestamp { seconds, nanos: 0 }), tables::NO_FACILITY)
}

fn state_cell(cert: &Certificate, is_revoked: bool) -> Cell {
    let (code, names) = if is_revoked {
        ("revoked", t!("cli-revoked"))
    } else if cert.expires_at < tables::now().seconds() {
        ("expired", t!("cli-expired"))
    } else {
        ("valid", t!("cli-valid"))
    };
    Cell::Label { code, names }
}
