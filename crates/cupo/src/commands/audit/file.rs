//! `cupo audit export` and `verify`: exports part of the journal to a file and verifies it offline.

use crate::commands::{CommandError, Context};
use api::v1::audit_service_client::AuditServiceClient;
use api::v1::{ExportRequest, ExportResponse};
use audit::{Finding, Jurisdiction, Problem, Report, VerifyError};
use clap::Args;
use errors::{Exit, Explain, Explanation, file_problem_message};
use i18n::{Texts, localize, t};
use input::values;
use output::tables;
use std::fs::File;
use std::io;
use std::io::{BufReader, BufWriter, Write};
use std::path::{Path, PathBuf};
use tonic::Streaming;

/// Arguments of `cupo audit export`.
#[derive(Clone, Debug, Args)]
pub struct ExportArgs {
    #[arg(value_name = "FILE", help = localize(t!("help-file")))]
    pub file: PathBuf,
    #[arg(long, default_value_t = 0, hide_default_value = true, value_name = "N",
        help = localize(t!("help-start-revision")))]
    pub from: u64,
    #[arg(long, value_name = "N", help = localize(t!("help-audit-export-until")))]
    pub until: Option<u64>,
    #[arg(long = "jurisdiction", alias = "to",
        default_value_t = Jurisdiction::MEXICO, hide_default_value = true,
        value_parser = values::parse_jurisdiction, value_name = "MX",
        help = localize(t!("help-storage-jurisdiction")))]
    pub to: Jurisdiction,
}

/// An error in writing or verifying an export.
#[derive(Debug, thiserror::Error)]
pub enum ExportError {
    /// The file cannot be read or written.
    #[error("{file}: {error}")]
    FileAccessFailed {
        /// The file's path.
        file: String,
        /// The I/O error.
        error: io::Error,
    },
    /// The export does not match its signature.
    #[error("{file}: {}", corruption.en)]
    Corrupt {
        /// The file's path.
        file: String,
        /// The description and location of the corruption.
        corruption: Texts<String>,
    },
}

/// Writes an export to a temporary file, verifies it, and only then renames it.
///
/// # Errors
/// Fails if the call, the write or the verification fails.
pub(crate) async fn export(context: &Context, args: &ExportArgs) -> Result<Exit, CommandError> {
    let request = ExportRequest {
        first: args.from,
        last: args.until.unwrap_or_default(),
        jurisdiction: args.to.to_string(),
    };
    let open = client::stream!(AuditServiceClient::export, request);
    let mut stream: Streaming<ExportResponse> = context.session.open_stream(open).await?;
    let mut partial = args.file.clone().into_os_string();
    partial.push(".part");
    let partial = Path::new(&partial);
    let to_error = |error| file_error(partial, error);
    let mut out = BufWriter::new(File::create(partial).map_err(to_error)?);
    loop {
        let message = stream.message().await;
        let Some(chunk) = message.map_err(|status| context.session.stream_error(status))? else {
            break;
        };
        out.write_all(&chunk.content).map_err(to_error)?;
    }
    let file = out.into_inner().map_err(|error| to_error(error.into_error()))?;
    file.sync_all().map_err(to_error)?;
    let report = verify_file(partial, &[])?;
    std::fs::rename(partial, &args.file).map_err(|error| file_error(&args.file, error))?;
    print_report(context, &report)
}

/// Verifies an export.
///
/// # Errors
/// Fails if the file is unreadable or corrupt, with the location of the corruption.
pub(crate) fn verify(
    context: &Context,
    file: &Path,
    keys: &[[u8; 32]],
) -> Result<Exit, CommandError> {
    let report = verify_file(file, keys)?;
    print_report(context, &report)?;
    let notice = if keys.is_empty() {
        t!("notice-file-intact-signer-unchecked")
    } else {
        t!("notice-file-intact")
    };
    context.print_notice(notice.into());
    Ok(Exit::Success)
}

/// Prints the verification report. If the export does not start at the beginning of the journal,
/// also prints its first revision and the node whose signature vouches for the earlier revisions.
fn print_report(context: &Context, report: &Report) -> Result<Exit, CommandError> {
    context.print_record(&tables::EXPORT, &tables::export(report))?;
    let header = &report.header;
    if header.base.revision > 0 {
        let first = header.base.revision + 1;
        let key = hex::encode(header.public_key);
        context.print_notice(t!("notice-verified-from-revision", first, node = header.node, key));
    }
    Ok(Exit::Success)
}

fn verify_file(file: &Path, keys: &[[u8; 32]]) -> Result<Report, ExportError> {
    let input = File::open(file).map_err(|error| file_error(file, error))?;
    audit::verify(BufReader::with_capacity(1 << 20, input), keys).map_err(|error| match error {
        VerifyError::Read(error) => file_error(file, error),
        VerifyError::Invalid(finding) => ExportError::Corrupt {
            file: file.display().to_string(),
            corruption: describe_corruption(&finding),
        },
    })
}

/// Describes the corruption in an export and its location.
fn describe_corruption(finding: &Finding) -> Texts<String> {
    let name = match finding.problem {
        Problem::UnknownFormat => "export.Foreign",
        Problem::Truncated => "export.Short",
        Problem::TrailingData => "export.Long",
        Problem::ChecksumMismatch => "export.Checksum",
        Problem::InvalidFrame => "export.Frame",
        Problem::MalformedText(_) => "export.Text",
        Problem::RevisionGap => "export.Gap",
        Problem::ChainMismatch => "export.Chain",
        Problem::InconsistentEvents(_) => "export.Events",
        Problem::InvalidSignature => "export.Signature",
        Problem::UntrustedKey => "export.Stranger",
        Problem::HeadMismatch => "export.Head",
        Problem::TrailerMismatch => "export.End",
    };
    let summary = file_problem_message(name, &[("said", &finding.problem.to_string())]);
    let offset = finding.offset.to_string();
    let first = finding.first_revision.to_string();
    let location = file_problem_message("export.where", &[("offset", &offset), ("first", &first)]);
    t!("cli-place", what = summary, place = location)
}

fn file_error(file: &Path, error: io::Error) -> ExportError {
    ExportError::FileAccessFailed { file: file.display().to_string(), error }
}

impl Explain for ExportError {
    fn explain(&self) -> Explanation {
        match self {
            Self::FileAccessFailed { file, error } => Explanation::new(
                if error.kind() == io::ErrorKind::NotFound { Exit::NotFound } else { Exit::Other },
                "EXPORT_FILE",
                t!("cli-cannot-use", file),
                i18n::error_chain(error),
                t!("cli-cannot-use-remedy"),
            ),
            Self::Corrupt { file, corruption } => Explanation::new(
                Exit::Other,
                "EXPORT_DAMAGED",
                t!("cli-signature-mismatch", file),
                corruption.clone(),
                t!("cli-signature-mismatch-remedy"),
            ),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn corruption_is_described_in_both_languages() {
        for (problem, es, en) in [
            (Problem::UnknownFormat, "no es una exportación", "not a journal export"),
            (Problem::Truncated, "está truncado", "is truncated"),
            (Problem::TrailingData, "datos después del fin", "data after the end"),
            (Problem::ChecksumMismatch, "suma de verificación", "checksum does not match"),
            (Problem::InvalidFrame, "bloque inesperado", "unexpected block"),
            (Problem::RevisionGap, "faltan revisiones", "revisions are missing"),
            (Problem::ChainMismatch, "no coincide con su hash", "does not match its hash"),
            (
                Problem::InconsistentEvents("a detail"),
                "los eventos no coinciden",
                "batch: a detail",
            ),
            (Problem::InvalidSignature, "la firma no corresponde", "signature does not match"),
            (Problem::UntrustedKey, "no es de confianza", "untrusted key"),
            (Problem::HeadMismatch, "cabecera firmada", "signed head"),
            (Problem::TrailerMismatch, "registro final", "end record"),
        ] {
            let finding =
                Finding { problem, offset: 9, batch: None, first_revision: 1, last_revision: None };
            let text = describe_corruption(&finding);
            assert!(text.es.contains(es) && text.es.contains("byte 9"), "{text:?}");
            assert!(text.en.contains(en) && text.en.contains("byte 9"), "{text:?}");
        }
    }
}
