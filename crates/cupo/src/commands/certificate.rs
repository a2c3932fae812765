//! `cupo certificate`: the cluster's own small authority, without a server.

use super::Failure;
use super::context::Common;
use access::{Authority, Certificate, Certified, Issued, Problem};
use clap::{Args, Subcommand};
use client::{ClientError, records};
use ledger::model::Clues;
use prost_types::Timestamp;
use std::io;
use std::path::{Path, PathBuf};
use terminal::language::Texts;
use terminal::output::{Cell, Printer};
use terminal::{Exit, language, say, sheet};
use wire::v1::Author;
use written::values;

/// Certificates by which nodes, hospitals' systems and programs prove who they are.
#[derive(Clone, Debug, Subcommand)]
pub enum Certificates {
    #[command(about = say([
        "Crea la autoridad que expide los certificados de un clúster, una sola vez",
        "Make the authority that issues a cluster's certificates, once",
    ]))]
    Authority {
        #[arg(value_name = "CLUSTER", value_parser = cluster_name,
            help = say(["Nombre del clúster (cluster.toml)", "The cluster's name (cluster.toml)"]))]
        cluster: String,
        /// Where.
        #[command(flatten)]
        place: Place,
    },
    #[command(about = say([
        "Expide o renueva el certificado de un nodo",
        "Issue or renew a node's certificate",
    ]))]
    Node {
        #[arg(value_name = "N", value_parser = clap::value_parser!(u64).range(1..),
            help = say(["Número del nodo", "Number of the node"]))]
        node: u64,
        #[arg(long, value_name = "IP|HOST,…", value_delimiter = ',', required = true,
            help = say([
                "Direcciones IP y nombres con que se le llama",
                "IP addresses and names by which it is called",
            ]))]
        address: Vec<String>,
        /// For how long.
        #[command(flatten)]
        term: Term,
    },
    #[command(about = say([
        "Expide o renueva el certificado de los sistemas de un establecimiento",
        "Issue or renew the certificate of a facility's systems",
    ]))]
    Facility {
        #[arg(value_name = "CLUES", value_parser = values::clues,
            help = say(["CLUES del establecimiento", "The facility's CLUES"]))]
        clues: Clues,
        /// For how long.
        #[command(flatten)]
        term: Term,
    },
    #[command(about = say([
        "Expide o renueva el certificado de una persona o un programa, como desk:17",
        "Issue or renew the certificate of a person or a program, like desk:17",
    ]))]
    Author {
        #[arg(value_name = "ROLE:N", value_parser = values::author,
            help = say([
                "Su papel y número: desk, citizen, operator o auditor",
                "Their role and number: desk, citizen, operator or auditor",
            ]))]
        author: Author,
        /// For how long.
        #[command(flatten)]
        term: Term,
    },
    #[command(about = say([
        "Revoca los certificados de alguien; los nodos lo ven con el nuevo revoked.pem",
        "Revoke somebody's certificates; nodes see it by the new revoked.pem",
    ]))]
    Revoke {
        #[arg(value_name = "WHO",
            help = say([
                "De quién: node:3, facility:OCIMB000011 u operator:1",
                "Whose: node:3, facility:OCIMB000011 or operator:1",
            ]))]
        whose: String,
        /// Where.
        #[command(flatten)]
        place: Place,
    },
    #[command(about = say([
        "Muestra un certificado, o todos los vigentes de la autoridad",
        "Show a certificate, or all that the authority issued and that have not expired",
    ]))]
    Show {
        #[arg(value_name = "FILE",
            help = say(["Archivo del certificado", "The certificate's file"]))]
        file: Option<PathBuf>,
        /// Where.
        #[command(flatten)]
        place: Place,
    },
}

/// Where the authority is.
#[derive(Clone, Debug, Args)]
pub struct Place {
    #[arg(long = "in", value_name = "DIR", default_value = "certificates",
        help = say([
            "Directorio de la autoridad; guárdalo fuera de los nodos",
            "The authority's directory; keep it away from the nodes",
        ]))]
    pub directory: PathBuf,
}

/// For how long a certificate is issued, and where.
#[derive(Clone, Debug, Args)]
pub struct Term {
    #[arg(long, value_name = "N", default_value_t = *Authority::DAYS.end(),
        value_parser = clap::value_parser!(u16).range(bounds()),
        help = say(["Días que vale, de 7 a 365", "For how many days, from 7 to 365"]))]
    pub days: u16,
    /// Where.
    #[command(flatten)]
    pub place: Place,
}

fn cluster_name(text: &str) -> Result<String, &'static str> {
    let said = say([
        "un nombre de clúster lleva de 1 a 32 letras minúsculas, dígitos y guiones",
        "a cluster's name has 1 to 32 lower-case letters, digits and hyphens",
    ]);
    configuration::is_cluster_name(text).then(|| text.to_owned()).ok_or(said)
}

fn bounds() -> std::ops::RangeInclusive<i64> {
    i64::from(*Authority::DAYS.start())..=i64::from(*Authority::DAYS.end())
}

sheet! {
    /// An authority, by its files.
    AUTHORITY authority(made: &Authority) {
        "cluster" "clúster" | "cluster" => Cell::text(made.cluster());
        "authorities" "para todos" | "for everybody" => Cell::text(shown(&made.file()));
        "revoked" "para los nodos" | "for nodes" => Cell::text(shown(&made.revoked_file()));
    }
}

sheet! {
    /// A certificate.
    CERTIFICATE certificate(proven: &Certificate, is_revoked: bool, file: &Path) {
        "name" "nombre" | "name" => Cell::text(proven.certified.to_string());
        "until_time" "vale hasta" | "valid until" => until(proven.until);
        "state" "estado" | "state" => state(proven, is_revoked);
        "file" "archivo" | "file" => Cell::text(shown(file));
    }
}

/// Makes, issues, revokes or shows.
///
/// # Errors
/// Why it was not done.
pub(super) fn run(common: &Common, about: Certificates) -> Result<Exit, Failure> {
    let open = |place: &Place| Authority::open(&place.directory).map_err(ClientError::from);
    let printer = || Printer::new(io::stdout(), common.output, language::spoken());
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

/// Whom `node:3`, `facility:OCIMB000011` or `operator:1` is in the authority's cluster.
fn named(authority: &Authority, who: &str, directory: &Path) -> Result<Certified, ClientError> {
    let name = format!("cupo://{}/{}", authority.cluster(), who.replacen(':', "/", 1));
    name.parse().map_err(|()| {
        let problem = Problem::Impossible([
            format!("{who} no es node:3, facility:OCIMB000011 ni operator:1"),
            format!("{who} is not node:3, facility:OCIMB000011 or operator:1"),
        ]);
        ClientError::from(problem.of(directory))
    })
}

fn shown(file: &Path) -> String {
    file.display().to_string()
}

fn until(seconds: u64) -> Cell {
    let seconds = i64::try_from(seconds).unwrap_or(i64::MAX);
    records::moment(Some(&Timestamp { seconds, nanos: 0 }), records::NO_PLACE)
}

fn state(proven: &Certificate, is_revoked: bool) -> Cell {
    let (code, es, en) = if is_revoked {
        ("revoked", "revocado", "revoked")
    } else if proven.until < records::now().seconds() {
        ("expired", "vencido", "expired")
    } else {
        ("valid", "vigente", "valid")
    };
    Cell::Word { code, names: Texts { es, en } }
}
