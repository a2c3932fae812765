//! Sends and receives sealed documents, one at a time or, with `cupo document sync`, through a
//! folder beside the hospital's own system.

use super::facility_name;
use super::inbox::Inbox;
use super::outbox::{Outbox, Step};
use crate::commands::credential::files::random_bytes;
use crate::commands::envelope::read_secret_key;
use crate::commands::{CommandError, Context};
use api::v1::document_service_client::DocumentServiceClient as Documents;
use api::v1::{self, DocumentRequestStatus as Status};
use clap::Args;
use client::{ClientError, LATEST, Session, attachments};
use errors::{Exit, Explain, LocalError};
use i18n::{Texts, localize, t};
use identity::FacilityKey;
use identity::limits::ENVELOPE_PLAINTEXT_BYTES_MAX;
use input::{files, values};
use ledger::limits::FILE_BYTES_MAX;
use ledger::model::Clues;
use output::documents::sealed;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;
use zeroize::Zeroizing;

/// Arguments of `cupo document sync`.
#[derive(Debug, Args)]
pub struct SyncArgs {
    #[arg(value_name = "FOLDER", help = localize(t!("care-help-folder")))]
    folder: PathBuf,
    #[arg(long, value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("care-help-sync-facility")))]
    facility: Clues,
    #[arg(long, value_name = "FILE", help = localize(t!("care-help-sync-key")))]
    key: Option<PathBuf>,
    #[arg(long, help = localize(t!("attachment-help-receive")))]
    receive: bool,
    #[arg(long, value_parser = values::parse_duration, value_name = "1m",
        help = localize(t!("care-help-every")))]
    every: Option<Duration>,
}

/// Reads a document that is to be published or sent.
pub(super) fn read_document(file: &Path) -> Result<Zeroizing<Vec<u8>>, LocalError> {
    let problem = match files::read_bytes(file, FILE_BYTES_MAX) {
        Ok(document) if document.is_empty() => t!("care-document-empty").into(),
        Err(LocalError::TooLong { .. }) => api::convert::care::attachment::too_large(),
        result => return result.map(Zeroizing::new),
    };
    Err(files::invalid_file_error(file, problem))
}

/// Answers a request with a document, which is sealed if its reader has a key.
pub(super) async fn send_answer(
    context: &Context,
    request: &v1::DocumentRequest,
    document: &[u8],
    request_id: String,
) -> Result<Option<v1::DocumentRequest>, CommandError> {
    let name = request.name.clone();
    let session: &Session = &context.session;
    let author = session.author();
    let is_sealed = request.reader_key.is_some() || !request.accepts_upload;
    let bytes = if is_sealed {
        sealed::seal(request, document, random_bytes()?).map_err(LocalError::impossible)?
    } else {
        document.to_vec()
    };
    if !is_sealed || document.len() > ENVELOPE_PLAINTEXT_BYTES_MAX {
        attachments::upload(session, attachments::answer_to(request, author), &bytes, request_id)
            .await?;
        let get = v1::GetDocumentRequestRequest { name, consistency: LATEST, author };
        return Ok(request!(context, read, Documents::get_document_request, get)?.request);
    }
    let send = v1::SendDocumentRequest {
        name,
        sealed: bytes.into(),
        policy_version: None,
        author,
        request_id,
    };
    Ok(request!(context, send, Documents::send_document, send)?.request)
}

/// Fetches the answer to a request, and returns the request as it then was and the plaintext.
pub(super) async fn fetch_and_open(
    context: &Context,
    request: &v1::DocumentRequest,
    key: Option<&FacilityKey>,
) -> Result<(v1::DocumentRequest, Zeroizing<Vec<u8>>), CommandError> {
    if request.sealed_to.is_empty() && (request.attachment.is_some() || key.is_none()) {
        let (request, document) = fetch(context, request).await?;
        // An envelope may have arrived in the meantime.
        if !request.sealed_to.is_empty() {
            return Err(key_missing().into());
        }
        return Ok((request, Zeroizing::new(document)));
    }
    // Check the key first, because a fetch marks the document as received.
    let key = key.ok_or_else(key_missing)?;
    let sealed_to = &request.sealed_to;
    let held = key.public().fingerprint().to_string();
    if !sealed_to.is_empty() && *sealed_to != held {
        return Err(LocalError::impossible(t!("care-document-other-key", sealed_to, held)).into());
    }
    let (request, sealed) = fetch(context, request).await?;
    let document = sealed::open(&request, &sealed, key).map_err(LocalError::impossible)?;
    Ok((request, document))
}

fn require(request: Option<v1::DocumentRequest>) -> Result<v1::DocumentRequest, ClientError> {
    request.ok_or(ClientError::IncompleteResponse { what: "request" })
}

pub(super) fn key_missing() -> LocalError {
    LocalError::impossible(t!("attachment-needs-key"))
}

/// Fetches an answer as it was sent, from the document store or from the ledger.
async fn fetch(
    context: &Context,
    request: &v1::DocumentRequest,
) -> Result<(v1::DocumentRequest, Vec<u8>), CommandError> {
    if let (Some(file), Some(reader)) = (&request.attachment, &request.reader) {
        let (_, bytes) =
            attachments::download(&context.session, file.name.clone(), reader.name.clone()).await?;
        let fetched = v1::DocumentRequest { status: Status::Fetched.into(), ..request.clone() };
        return Ok((fetched, bytes));
    }
    let name = request.name.clone();
    let author = context.session.author();
    let request_id = Uuid::now_v7().to_string();
    let fetch = v1::FetchDocumentRequest { name, policy_version: None, author, request_id };
    let response = request!(context, send, Documents::fetch_document, fetch)?;
    Ok((require(response.request)?, response.sealed.to_vec()))
}

/// Runs `cupo document sync`. With `--every`, a failure is printed and retried in the next round.
pub(super) async fn run(context: &Context, args: &SyncArgs) -> Result<Exit, CommandError> {
    let key = args.key.as_deref().map(read_secret_key).transpose()?;
    let mut printed = Vec::new();
    loop {
        let mut warnings = Vec::new();
        let result = sync(context, args, key.as_ref(), &mut warnings).await;
        for warning in warnings.iter().filter(|it| !printed.contains(*it)) {
            context.print_notice(warning.clone());
        }
        printed = warnings;
        let Some(interval) = args.every else { return result.map(|()| Exit::Success) };
        result.unwrap_or_else(|error| context.print_notice(error.explain().description));
        tokio::time::sleep(interval.max(Duration::from_secs(1))).await;
    }
}

/// Handles every request once, and returns the first failure. `warnings` gets the other failures,
/// and the files that were not sent.
async fn sync(
    context: &Context,
    args: &SyncArgs,
    key: Option<&FacilityKey>,
    warnings: &mut Vec<Texts<String>>,
) -> Result<(), CommandError> {
    let own = facility_name(args.facility);
    let is_own =
        |party: &Option<v1::FacilitySummary>| party.as_ref().is_some_and(|it| it.name == own);
    let requests = all_requests(context, &own).await?;
    let outgoing: Vec<_> = requests.iter().filter(|it| is_own(&it.custodian)).collect();
    let outbox = Outbox::open(&args.folder, &outgoing, warnings)?;
    let mut failures = Vec::new();
    for request in outgoing {
        failures.extend(answer(context, args, &outbox, request, warnings).await.err());
    }
    if args.receive || key.is_some() {
        // An answer that was just sent may be for this facility too.
        let requests = all_requests(context, &own).await?;
        let incoming: Vec<_> = requests.iter().filter(|it| is_own(&it.reader)).collect();
        let inbox = Inbox::open(&args.folder, args.facility, &incoming);
        for request in incoming {
            failures.extend(receive(context, &inbox, request, key).await.err());
        }
    }
    warnings.extend(failures.iter().skip(1).map(|error| error.explain().description));
    failures.into_iter().next().map_or(Ok(()), Err)
}

/// Sends a request's file, if it is owed or has changed.
async fn answer(
    context: &Context,
    args: &SyncArgs,
    outbox: &Outbox,
    request: &v1::DocumentRequest,
    warnings: &mut Vec<Texts<String>>,
) -> Result<(), CommandError> {
    let Some(file) = outbox.file_for(request)? else { return Ok(()) };
    let document = read_document(file)?;
    let name = &request.name;
    // A document of the index is complete, because it has the published hash.
    let is_result = request.document.is_none();

    match outbox.next_step(request, file, &document) {
        Step::Nothing => {}
        Step::Outdated => warnings.push(t!("care-sync-outdated", name, file = file.display())),
        Step::Send if !request.permitted => warnings.push(t!("care-sync-needs-consent", name)),
        Step::Send if is_result && args.every.is_some() && outbox.may_grow(file, &document) => {}
        Step::Send if is_result && !outbox.is_finished(file, &document).await => {
            warnings.push(t!("care-sync-unfinished", name, file = file.display()));
        }
        Step::Send => {
            let sent = send_answer(context, request, &document, Uuid::now_v7().to_string())
                .await
                .inspect_err(|_| {
                    warnings.push(t!("care-sync-not-sent", name, file = file.display()));
                });
            let sent = require(sent?)?;
            context.print_notice(match sent.correction {
                0 => t!("care-sync-sent", name),
                number => t!("care-sync-sent-correction", name, number),
            });
            if let Err(error) = outbox.record(&sent, &document) {
                warnings.push(t!("care-sync-not-recorded", name, error = i18n::io_error(&error)));
            }
        }
    }
    Ok(())
}

/// Sets aside the version of a document that is no longer valid, and saves the current one.
async fn receive(
    context: &Context,
    inbox: &Inbox,
    request: &v1::DocumentRequest,
    key: Option<&FacilityKey>,
) -> Result<(), CommandError> {
    let name = &request.name;
    inbox.adopt_unrecorded(request)?;
    if let Some(file) = inbox.set_aside_superseded(request)? {
        context.print_notice(t!("care-sync-superseded", name, file = file.display()));
    }
    if request.permitted && inbox.lacks(request) {
        let (fetched, document) = fetch_and_open(context, request, key).await?;
        let file = inbox.save(&fetched, &document)?;
        context.print_notice(match fetched.correction {
            0 => t!("care-sync-received", name, file = file.display()),
            number => t!("care-sync-received-correction", name, number, file = file.display()),
        });
    }
    Ok(())
}

/// Returns a facility's requests, including the closed ones that a correction can reopen.
async fn all_requests(
    context: &Context,
    facility: &str,
) -> Result<Vec<v1::DocumentRequest>, CommandError> {
    let facility = facility.to_owned();
    let author = context.session.author();
    let list = v1::ListDocumentRequestsRequest {
        facility,
        statuses: (Status::Owed.into()..=Status::Closed.into()).collect(),
        consistency: LATEST,
        author,
        ..Default::default()
    };
    let pages = client::pages!(Documents::list_document_requests, list);
    Ok(pages.collect(&context.session, |page| page.requests).await?)
}
