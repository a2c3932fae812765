//! The subcommands of `cupo document` for attached files.

use super::OwnFacility;
use super::document_sync::read_document;
use crate::commands::credential::files::random_bytes;
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1;
use api::v1::document_service_client::DocumentServiceClient as Documents;
use api::v1::study_service_client::StudyServiceClient as Studies;
use clap::{Args, Subcommand};
use client::attachments::{self, Upload};
use client::{LATEST, Session};
use errors::{Exit, LocalError};
use i18n::{localize, t};
use input::{files, values};
use ledger::model::AttachmentId;
use output::documents::sealed;
use output::tables::care;
use std::path::PathBuf;

/// Subcommands for attached files.
#[derive(Debug, Subcommand)]
pub enum AttachmentCommand {
    #[command(about = localize(t!("attachment-help-attach")))]
    Attach {
        #[arg(value_name = "PARENT", help = localize(t!("attachment-help-parent")))]
        parent: String,
        #[arg(value_name = "FILE", help = localize(t!("care-help-document-file")))]
        file: PathBuf,
        #[arg(long, help = localize(t!("attachment-help-release")))]
        release: bool,
        /// The facility.
        #[command(flatten)]
        facility: OwnFacility,
    },
    #[command(about = localize(t!("attachment-help-list")))]
    Attachments {
        #[arg(value_name = "PARENT", help = localize(t!("attachment-help-parent")))]
        parent: String,
        /// The facility.
        #[command(flatten)]
        facility: OwnFacility,
    },
    #[command(about = localize(t!("attachment-help-download")))]
    Download {
        /// The attachment.
        #[command(flatten)]
        attachment: AttachmentName,
        #[arg(long, value_name = "FILE", help = localize(t!("help-output-file")))]
        to: PathBuf,
        /// The facility.
        #[command(flatten)]
        facility: OwnFacility,
    },
    #[command(about = localize(t!("attachment-help-release")))]
    Release(AttachmentName),
    #[command(about = localize(t!("attachment-help-detach")))]
    Detach(AttachmentName),
}

/// The number of an attachment.
#[derive(Debug, Args)]
pub struct AttachmentName {
    #[arg(value_parser = values::parse_numbered::<AttachmentId>, value_name = "ATTACHMENT",
        help = localize(t!("attachment-help-number")))]
    name: String,
}

pub(super) async fn run(
    context: &Context,
    command: AttachmentCommand,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let session: &Session = &context.session;
    let attachment = match command {
        AttachmentCommand::Attach { parent, file, release, facility } => {
            let start = v1::StartUploadRequest {
                parent,
                facility: facility.name(),
                release,
                sealed_to: String::new(),
                author,
            };
            attach(context, start, &read_document(&file)?, request_id).await?
        }
        AttachmentCommand::Download { attachment, to, facility } => {
            let (attachment, file) =
                attachments::download(session, attachment.name, facility.name()).await?;
            files::write_private(&to, &file)?;
            attachment
        }
        AttachmentCommand::Attachments { parent, facility } => {
            let facility = facility.name();
            let request =
                v1::GetAttachmentsRequest { parent, facility, consistency: LATEST, author };
            let list = request!(context, read, Documents::get_attachments, request)?;
            let rows = list.attachments.iter().map(care::attachment);
            return context.print_page(&care::ATTACHMENT, rows, String::new());
        }
        AttachmentCommand::Release(AttachmentName { name }) => {
            let request = v1::ReleaseAttachmentRequest { name, policy_version, author, request_id };
            let response = request!(context, send, Documents::release_attachment, request)?;
            return context.print_changed(&request.name, response.revision);
        }
        AttachmentCommand::Detach(AttachmentName { name }) => {
            let request = v1::RemoveAttachmentRequest { name, policy_version, author, request_id };
            let response = request!(context, send, Documents::remove_attachment, request)?;
            return context.print_changed(&request.name, response.revision);
        }
    };
    context.print_record(&care::ATTACHMENT, &care::attachment(&attachment))?;
    Ok(Exit::Success)
}

/// Uploads a file, sealed if it answers a request whose reader has published a key.
async fn attach(
    context: &Context,
    start: v1::StartUploadRequest,
    document: &[u8],
    request_id: String,
) -> Result<v1::Attachment, CommandError> {
    let session: &Session = &context.session;
    match Upload::start(session, start.clone()).await {
        Ok(mut upload) => {
            upload.write(document).await?;
            return Ok(upload.finish(request_id).await?);
        }
        Err(error) if error.reason() == Some(v1::ErrorReason::WrongEnvelopeKey) => {}
        Err(error) => return Err(error.into()),
    }

    let author = start.author;
    let unknown = || LocalError::impossible(t!("care-reason-unknown-document-request"));
    let mut name = start.parent.clone();
    if let Some(Name::Study(_)) = name.resource() {
        let get = v1::GetStudyRequest { name, consistency: LATEST, author };
        name = request!(context, read, Studies::get_study, get)?.study.ok_or_else(unknown)?.result;
    }
    let get = v1::GetDocumentRequestRequest { name, consistency: LATEST, author };
    let found = request!(context, read, Documents::get_document_request, get)?;
    let request = found.request.ok_or_else(unknown)?;

    let bytes =
        sealed::seal(&request, document, random_bytes()?).map_err(LocalError::impossible)?;
    let sealed_to = attachments::answer_to(&request, author).sealed_to;
    let start = v1::StartUploadRequest { sealed_to, ..start };
    Ok(attachments::upload(session, start, &bytes, request_id).await?)
}
