//! `cupo certificate`: a minimal offline certificate authority (CA) for the cluster.

use super::Failure;
use super::context::Common;
use auth::{Authority, Certificate, Certified, Issued, Problem};
use clap::{Args, Subcommand};
use client::ClientError;
use errors::Exit;
use i18n::t;
use i18n::{process, say};
use input::values;
use ledger::model::Clues;
use output::sheet;
use output::tables;
use output::{Cell, Printer};
use prost_types::Timestamp;
use std::io;
use std::path::{Path, PathBuf};
use wire::v1::Author;

/// Subcommands for the certificates that authenticate nodes, hospital systems and API clients.
#[derive(Clone, Debug, Subcommand)]
pub enum Certificates {
    #[command(about = say(t!("help-certificate-authority")))]
    Authority {
        #[arg(value_name = "CLUSTER", value_parser = cluster_name,
            help = say(t!("help-certificate-authority-cluster")))]
        cluster: String,
        /// The CA directory.
        #[command(flatten)]
        place: Place,
    },
    #[command(about = say(t!("help-certificate-node")))]
    Node {
        #[arg(value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
            help = say(t!("help-certificate-node-node")))]
        node: u64,
        #[arg(long, value_name = "IP|HOST,…", value_delimiter = ',', required = true,
            help = say(t!("help-certificate-node-address")))]
        address: Vec<String>,
        /// The validity period and CA directory.
        #[command(flatten)]
        term: Term,
    },
    #[command(about = say(t!("help-certificate-facility")))]
    Facility {
        #[arg(value_name = "CLUES", value_parser = values::clues,
            help = say(t!("help-certificate-facility-clues")))]
        clues: Clues,
        /// The validity period and CA directory.
        #[command(flatten)]
        term: Term,
    },
    #[command(about = say(t!("help-certificate-author")))]
    Author {
        #[arg(value_name = "ROLE:N", value_parser = values::author,
            help = say(t!("help-certificate-author-author")))]
        author: Author,
        /// The validity period and CA directory.
        #[command(flatten)]
        term: Term,
    },
    #[command(about = say(t!("help-certificate-revoke")))]
    Revoke {
        #[arg(value_name = "WHO",
            help = say(t!("help-certificate-revoke-whose")))]
        whose: String,
        /// The CA directory.
        #[command(flatten)]
        place: Place,
    },
    #[command(about = say(t!("help-certificate-show")))]
    Show {
        #[arg(value_name = "FILE",
            help = say(t!("help-certificate-show-file")))]
        file: Option<PathBuf>,
        /// The CA directory.
        #[command(flatten)]
        place: Place,
    },
}

/// The location of the CA's files.
#[derive(Clone, Debug, Args)]
pub struct Place {
    #[arg(long = "in", value_name = "DIR", default_value = "certificates",
        help = say(t!("help-certificate-place-directory")))]
    pub directory: PathBuf,
}

/// Options for issuing a certificate.
#[derive(Clone, Debug, Args)]
pub struct Term {
    #[arg(long, value_name = "N", default_value_t = *Authority::DAYS.end(),
        value_parser = clap::value_parser!(u16).range(bounds()),
        help = say(t!("help-certificate-term-days")))]
    pub days: u16,
    /// The CA directory.
    #[command(flatten)]
    pub place: Place,
}

fn cluster_name(text: &str) -> Result<String, &'static str> {
    let said = say(t!("cli-cluster-name-1-32"));
    configuration::is_cluster_name(text).then(|| text.to_owned()).ok_or(said)
}

fn bounds() -> std::ops::RangeInclusive<i64> {
    i64::from(*Authority::DAYS.start())..=i64::from(*Authority::DAYS.end())
}

sheet! {
    /// The files of a CA.
    AUTHORITY authority(made: &Authority) {
        "cluster" t!("column-authority-cluster") => Cell::text(made.cluster());
        "authorities" t!("column-authority-authorities") => Cell::text(shown(&made.file()));
        "revoked" t!("column-authority-revoked") => Cell::text(shown(&made.revoked_file()));
    }
}

sheet! {
    /// A certificate.
    CERTIFICATE certificate(proven: &Certificate, is_revoked: bool, file: &Path) {
        "name" t!("column-certificate-name") => Cell::text(proven.certified.to_string());
        "until_time" t!("column-certificate-until-time") => until(proven.until);
        "state" t!("column-certificate-state") => state(proven, is_revoked);
        "file" t!("column-certificate-file") => Cell::text(shown(file));
    }
}

/// Runs `cupo certificate`.
///
/// # Errors
/// Fails if the CA's files cannot be read or written, or an argument is invalid.
pub(super) fn run(common: &Common, about: Certificates) -> Result<Exit, Failure> {
    let open = |place: &Place| Authority::open(&place.directory).map_err(ClientError::from);
    let printer = || Printer::new(io::stdout(), common.output, process::spoken());
    let issue = |name: String, reached_by: &[String], term: &Term| {
        let authority = open(&term.place)?;
        let certified = named(&authority, &name, &term.place.directory)?;
        let issued = authority.issue(certified, reached_by, term.days)?;
        Ok::<_, ClientError>(vec![issued])
    };
    let issued: Vec<Issued> = match about {
        Certificates::Authority { cluster, place } => {
            let made = Authority::make(&place.directory, &cluster).map_err(ClientError::from)?;
            printer().thing(&AUTHORITY, &authority(&made))?;
            return Ok(Exit::Done);
        }
        Certificates::Node { node, address, term } => {
            issue(format!("node:{node}"), &address, &term)?
        }
        Certificates::Facility { clues, term } => issue(format!("facility:{clues}"), &[], &term)?,
        Certificates::Author { author, term } => {
            issue(wire::convert::request::author_text(&author), &[], &term)?
        }
        Certificates::Revoke { whose, place } => {
            let authority = open(&place)?;
            let certified = named(&authority, &whose, &place.directory)?;
            authority.revoke(&certified).map_err(ClientError::from)?;
            let all = authority.issued().map_err(ClientError::from)?;
            all.into_iter().filter(|one| one.certificate.certified == certified).collect()
        }
        Certificates::Show { file: Some(file), .. } => {
            let certificate = Certificate::read(&file).map_err(ClientError::from)?;
            vec![Issued { certificate, is_revoked: false, file }]
        }
        Certificates::Show { file: None, place } => {
            open(&place)?.issued().map_err(ClientError::from)?
        }
    };
    let row = |one: &Issued| certificate(&one.certificate, one.is_revoked, &one.file);
    printer().records(&CERTIFICATE, &issued.iter().map(row).collect::<Vec<_>>())?;
    Ok(Exit::Done)
}

/// Parses a subject such as `node:3`, `facility:OCIMB000011` or `operator:1` within the CA's
/// cluster.
fn named(authority: &Authority, who: &str, directory: &Path) -> Result<Certified, ClientError> {
    let name = format!("cupo://{}/{}", authority.cluster(), who.replacen(':', "/", 1));
    name.parse().map_err(|()| {
        let problem = Problem::Impossible(t!("cli-not-node-3-facility", who));
        ClientError::from(problem.of(directory))
    })
}

fn shown(file: &Path) -> String {
    file.display().to_string()
}

fn until(seconds: u64) -> Cell {
    let seconds = i64::try_from(seconds).unwrap_or(i64::MAX);
    tables::moment(Some(&Timestamp { seconds, nanos: 0 }), tables::NO_PLACE)
}

fn state(proven: &Certificate, is_revoked: bool) -> Cell {
    let (code, names) = if is_revoked {
        ("revoked", t!("cli-revoked"))
    } else if proven.until < tables::now().seconds() {
        ("expired", t!("cli-expired"))
    } else {
        ("valid", t!("cli-valid"))
    };
    Cell::Word { code, names }
}
