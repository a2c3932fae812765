//! `cupo document`.

use super::attachment::{self, AttachmentCommand};
use super::document_sync::{self, SyncArgs, fetch_and_open, read_document, send_answer};
use super::{OwnFacility, optional_person};
use crate::commands::context::PageArgs;
use crate::commands::envelope::read_secret_key;
use crate::commands::options::person_args::PersonArgs;
use crate::commands::{CommandError, Context};
use api::v1;
use api::v1::document_service_client::DocumentServiceClient as Documents;
use calendar::LocalDate;
use clap::{Args, Subcommand};
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use identity::limits::SEALED_FILE_BYTES_MAX;
use input::files;
use input::values::{self, choices};
use ledger::model::{DocumentId, DocumentRequestId};
use output::documents::sealed;
use output::tables::care;
use std::path::PathBuf;

/// Subcommands for the document index.
#[derive(Debug, Subcommand)]
pub enum DocumentCommand {
    #[command(about = localize(t!("care-help-document-publish")))]
    Publish(PublishArgs),
    #[command(about = localize(t!("care-help-document-list")),
        mut_group("named", |group| group.required(false)))]
    List(Reader),
    #[command(about = localize(t!("care-help-document-remove")))]
    Remove(DocumentName),
    #[command(about = localize(t!("care-help-document-request")))]
    Request {
        /// The document.
        #[command(flatten)]
        document: DocumentName,
        /// The patient and the facility.
        #[command(flatten)]
        reader: Reader,
    },
    #[command(about = localize(t!("care-help-document-requests")))]
    Requests {
        /// The facility.
        #[command(flatten)]
        facility: OwnFacility,
        #[arg(long, value_parser = choices::request_status, value_delimiter = ',',
            value_name = "overdue,…", help = localize(t!("care-help-status")))]
        status: Vec<i32>,
        /// The page.
        #[command(flatten)]
        page: PageArgs,
    },
    /// The commands for one request.
    #[command(flatten)]
    Answer(RequestCommand),
    #[command(about = localize(t!("care-help-document-sync")))]
    Sync(SyncArgs),
    /// The commands for attached files.
    #[command(flatten)]
    Attachment(AttachmentCommand),
}

/// Subcommands for one request.
#[derive(Debug, Subcommand)]
pub enum RequestCommand {
    #[command(about = localize(t!("care-help-document-send")))]
    Send {
        /// The request.
        #[command(flatten)]
        request: RequestName,
        #[arg(value_name = "FILE", help = localize(t!("care-help-document-file")))]
        file: PathBuf,
    },
    #[command(about = localize(t!("care-help-document-fetch")))]
    Fetch {
        /// The request.
        #[command(flatten)]
        request: RequestName,
        #[arg(long, value_name = "FILE", help = localize(t!("help-facility-secret-key")))]
        key: Option<PathBuf>,
        #[arg(long, value_name = "FILE", help = localize(t!("help-output-file")))]
        to: PathBuf,
        #[arg(long, value_name = "FILE", help = localize(t!("care-help-sealed")))]
        sealed: Option<PathBuf>,
    },
    #[command(about = localize(t!("care-help-document-decline")))]
    Decline(RequestName),
    #[command(about = localize(t!("care-help-document-close")))]
    Close(RequestName),
}

/// The number of a pointer.
#[derive(Debug, Args)]
pub struct DocumentName {
    #[arg(value_parser = values::parse_numbered::<DocumentId>, value_name = "DOCUMENT",
        help = localize(t!("care-help-document-number")))]
    name: String,
}

/// The number of a request.
#[derive(Debug, Args)]
pub struct RequestName {
    #[arg(value_parser = values::parse_numbered::<DocumentRequestId>, value_name = "REQUEST",
        help = localize(t!("care-help-request-number")))]
    name: String,
}

/// A patient, and the facility that acts.
#[derive(Debug, Args)]
pub struct Reader {
    /// The patient.
    #[command(flatten)]
    person: PersonArgs,
    /// The facility.
    #[command(flatten)]
    facility: OwnFacility,
}

/// Arguments of `cupo document publish`.
#[derive(Debug, Args)]
pub struct PublishArgs {
    #[arg(value_name = "FILE", help = localize(t!("care-help-document-file")))]
    file: PathBuf,
    #[arg(long, value_parser = choices::document_kind,
        value_name = "summary|laboratory|study-report|discharge",
        help = localize(t!("care-help-document-kind")))]
    kind: i32,
    #[arg(long = "day", alias = "date",
        value_parser = values::parse_relative_day, value_name = "DATE",
        help = localize(t!("care-help-document-date")))]
    date: LocalDate,
    /// The patient and the custodian.
    #[command(flatten)]
    custodian: Reader,
}

/// Runs `cupo document`.
pub async fn run(context: &Context, command: DocumentCommand) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    match command {
        DocumentCommand::Publish(args) => publish(context, args).await,
        DocumentCommand::Answer(command) => run_request_command(context, command).await,
        DocumentCommand::Attachment(command) => attachment::run(context, command).await,
        DocumentCommand::Sync(args) => document_sync::run(context, &args).await,
        DocumentCommand::List(Reader { person, facility }) => {
            let person = optional_person(&person)?;
            let facility = facility.name();
            let request = v1::GetDocumentsRequest { person, facility, consistency: None, author };
            let index = request!(context, read, Documents::get_documents, request)?;
            if !index.complete {
                context.print_notice(t!("care-documents-incomplete").into());
            }
            let rows = index.documents.iter().map(care::document);
            context.print_page(&care::DOCUMENT, rows, String::new())
        }
        DocumentCommand::Remove(DocumentName { name }) => {
            let request = v1::RemoveDocumentRequest { name, policy_version, author, request_id };
            let response = request!(context, send, Documents::remove_document, request)?;
            context.print_changed(&request.name, response.revision)
        }
        DocumentCommand::Request { document: DocumentName { name }, reader } => {
            let person = optional_person(&reader.person)?;
            let facility = reader.facility.name();
            let request = v1::RequestDocumentRequest {
                name,
                person,
                facility,
                policy_version,
                author,
                request_id,
            };
            print_request(
                context,
                request!(context, send, Documents::request_document, request)?.request,
            )
        }
        DocumentCommand::Requests { facility, status, page } => {
            let request = v1::ListDocumentRequestsRequest {
                facility: facility.name(),
                statuses: status,
                page_size: page.page_size,
                page_token: page.page_token,
                consistency: LATEST,
                count_only: false,
                author,
            };
            let page = request!(context, read, Documents::list_document_requests, request)?;
            let rows = page.requests.iter().map(care::document_request);
            context.print_page(&care::DOCUMENT_REQUEST, rows, page.next_page_token)
        }
    }
}

async fn publish(context: &Context, args: PublishArgs) -> Result<Exit, CommandError> {
    let document = read_document(&args.file)?;
    let (author, request_id) = context.author_and_request_id();
    let request = v1::PublishDocumentRequest {
        person: optional_person(&args.custodian.person)?,
        facility: args.custodian.facility.name(),
        kind: args.kind,
        date: args.date.to_string(),
        sha256: sealed::hash(&document).to_vec().into(),
        policy_version: None,
        author,
        request_id,
    };
    let response = request!(context, send, Documents::publish_document, request)?;
    context
        .print_record(&care::DOCUMENT, &care::document(&response.document.unwrap_or_default()))?;
    Ok(Exit::Success)
}

async fn run_request_command(
    context: &Context,
    command: RequestCommand,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let policy_version = None;
    let get = async |name| {
        let request = v1::GetDocumentRequestRequest { name, consistency: LATEST, author };
        request!(context, read, Documents::get_document_request, request)
            .map(|it| it.request.unwrap_or_default())
    };
    let answered = match command {
        RequestCommand::Send { request, file } => {
            send_answer(context, &get(request.name).await?, &read_document(&file)?, request_id)
                .await?
        }
        RequestCommand::Fetch { request, key, to, sealed: None } => {
            let key = key.as_deref().map(read_secret_key).transpose()?;
            let (request, document) =
                fetch_and_open(context, &get(request.name).await?, key.as_ref()).await?;
            files::write_private(&to, &document)?;
            Some(request)
        }
        RequestCommand::Fetch { request, key, to, sealed: Some(file) } => {
            let key = read_secret_key(&key.ok_or_else(document_sync::key_missing)?)?;
            let bytes = files::read_bytes(&file, SEALED_FILE_BYTES_MAX)?;
            let request = get(request.name).await?;
            if sealed::is_superseded(&request, &bytes) {
                let problem = t!("care-document-superseded").into();
                return Err(files::invalid_file_error(&file, problem).into());
            }
            let document = sealed::open(&request, &bytes, &key);
            files::write_private(
                &to,
                &document.map_err(|it| files::invalid_file_error(&file, it))?,
            )?;
            Some(request)
        }
        RequestCommand::Decline(RequestName { name }) => {
            let request = v1::DeclineDocumentRequest { name, policy_version, author, request_id };
            request!(context, send, Documents::decline_document, request)?.request
        }
        RequestCommand::Close(RequestName { name }) => {
            let request =
                v1::CloseDocumentRequestRequest { name, policy_version, author, request_id };
            let response = request!(context, send, Documents::close_document_request, request)?;
            return context.print_changed(&request.name, response.revision);
        }
    };
    print_request(context, answered)
}

fn print_request(
    context: &Context,
    request: Option<v1::DocumentRequest>,
) -> Result<Exit, CommandError> {
    let request = request.unwrap_or_default();
    if request.retracted {
        context.print_notice(t!("care-result-retracted").into());
    } else if request.correction > 0 {
        context.print_notice(t!("care-result-corrected", number = request.correction));
    }
    let row = care::document_request(&request);
    context.print_record(&care::DOCUMENT_REQUEST, &row)?;
    Ok(Exit::Success)
}
