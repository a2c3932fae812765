//! `cupo audit export` and `verify`: exports part of the journal to a file and verifies it offline.

use crate::commands::{Context, Failure};
use crate::messages::Notice;
use audit::{Finding, Jurisdiction, Report, VerifyError};
use clap::Args;
use client::call;
use errors::Exit;
use errors::problem;
use errors::{Explain, Explanation};
use i18n::Texts;
use i18n::say;
use i18n::t;
use input::values;
use output::tables;
use std::fs::File;
use std::io;
use std::io::{BufReader, BufWriter, Write};
use std::path::{Path, PathBuf};
use tonic::Streaming;
use wire::v1::audit_service_client::AuditServiceClient;
use wire::v1::{ExportRequest, ExportResponse};

/// Arguments of `cupo audit export`.
#[derive(Clone, Debug, Args)]
pub struct AuditExport {
    #[arg(value_name = "FILE", help = say(t!("help-file")))]
    pub file: PathBuf,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        help = say(t!("help-revision-default")))]
    pub from: u64,
    #[arg(long, value_name = "N", help = say(t!("help-audit-export-until")))]
    pub until: Option<u64>,
    #[arg(long, default_value_t = Jurisdiction::MEXICO, hide_default_value = true,
        value_parser = values::jurisdiction, value_name = "MX",
        help = say(t!("help-country-where-kept")))]
    pub to: Jurisdiction,
}

/// An error in writing or verifying an export.
#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    /// The file cannot be read or written.
    #[error("{file}: {error}")]
    File {
        /// The file's path.
        file: String,
        /// The I/O error.
        error: io::Error,
    },
    /// The export does not match its signature.
    #[error("{file}: {}", damage.en)]
    Damaged {
        /// The file's path.
        file: String,
        /// The description and location of the corruption.
        damage: Texts<String>,
    },
}

/// Writes an export to a temporary file, verifies it, and only then renames it.
///
/// # Errors
/// Fails if the call, the write or the verification fails.
pub(crate) async fn export(context: &Context, wanted: &AuditExport) -> Result<Exit, Failure> {
    let request = ExportRequest {
        first: wanted.from,
        last: wanted.until.unwrap_or_default(),
        jurisdiction: wanted.to.to_string(),
    };
    let open = call!(AuditServiceClient::export, request, endless);
    let mut stream: Streaming<ExportResponse> = context.session.read(open).await?;
    let mut unfinished = wanted.file.clone().into_os_string();
    unfinished.push(".part");
    let unfinished = Path::new(&unfinished);
    let failed = |error| unusable(unfinished, error);
    let mut out = BufWriter::new(File::create(unfinished).map_err(failed)?);
    loop {
        let message = stream.message().await;
        let Some(piece) = message.map_err(|status| context.session.cut(status))? else { break };
        out.write_all(&piece.content).map_err(failed)?;
    }
    let file = out.into_inner().map_err(|error| failed(error.into_error()))?;
    file.sync_all().map_err(failed)?;
    let report = judge(unfinished, &[])?;
    std::fs::rename(unfinished, &wanted.file).map_err(|error| unusable(&wanted.file, error))?;
    told(context, &report)
}

/// Verifies an export.
///
/// # Errors
/// Fails if the file is unreadable or corrupt, with the location of the corruption.
pub(crate) fn verify(context: &Context, file: &Path, keys: &[[u8; 32]]) -> Result<Exit, Failure> {
    let report = judge(file, keys)?;
    told(context, &report)?;
    Notice::Unchanged { signer_known: !keys.is_empty() }.tell(context.language);
    Ok(Exit::Done)
}

/// Prints the verification report. For a partial export, also prints its first revision and the
/// node that vouches for the earlier ones.
fn told(context: &Context, report: &Report) -> Result<Exit, Failure> {
    context.thing(&tables::EXPORT, &tables::export(report))?;
    let header = &report.header;
    if header.base.revision > 0 {
        let (first, key) = (header.base.revision + 1, audit::hexadecimal(&header.key));
        Notice::VerifiedFrom { first, node: header.node, key }.tell(context.language);
    }
    Ok(Exit::Done)
}

fn judge(file: &Path, keys: &[[u8; 32]]) -> Result<Report, ExportError> {
    let input = File::open(file).map_err(|error| unusable(file, error))?;
    audit::verify(BufReader::with_capacity(1 << 20, input), keys).map_err(|error| match error {
        VerifyError::Read(error) => unusable(file, error),
        VerifyError::Found(found) => {
            ExportError::Damaged { file: file.display().to_string(), damage: damage(&found) }
        }
    })
}

/// Describes the corruption in an export and its location.
fn damage(found: &Finding) -> Texts<String> {
    let kind = format!("{:?}", found.problem);
    let kind = kind.split('(').next().unwrap_or_default();
    let what = problem(&format!("export.{kind}"), &[("said", &found.problem.to_string())]);
    let (offset, first) = (found.offset.to_string(), found.first.to_string());
    let place = problem("export.where", &[("offset", &offset), ("first", &first)]);
    t!("cli-place", what, place)
}

fn unusable(file: &Path, error: io::Error) -> ExportError {
    ExportError::File { file: file.display().to_string(), error }
}

impl Explain for ExportError {
    fn explain(&self) -> Explanation {
        match self {
            Self::File { file, error } => Explanation::new(
                if error.kind() == io::ErrorKind::NotFound { Exit::NotFound } else { Exit::Other },
                "EXPORT_FILE",
                t!("cli-cannot-use", file),
                i18n::error_chain(error),
                t!("cli-check-path-permissions"),
            ),
            Self::Damaged { file, damage } => Explanation::new(
                Exit::Other,
                "EXPORT_DAMAGED",
                t!("cli-not-signed", file),
                damage.clone(),
                t!("cli-not-trust-names"),
            ),
        }
    }
}
