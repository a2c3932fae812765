//! Sends and receives sealed documents, one at a time or, with `cupo document sync`, through a
//! folder beside the hospital's own system.

use super::{LATEST, facility_name};
use crate::commands::credential::files::random_bytes;
use crate::commands::envelope::read_secret_key;
use crate::commands::{CommandError, Context};
use clap::Args;
use errors::{Exit, Explain, LocalError};
use i18n::{localize, t};
use identity::FacilityKey;
use identity::limits::ENVELOPE_PLAINTEXT_BYTES_MAX;
use input::{files, values};
use ledger::model::Clues;
use output::documents::sealed;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Duration;
use uuid::Uuid;
use wire::names::last_segment;
use wire::v1::document_service_client::DocumentServiceClient as Documents;
use wire::v1::{self, DocumentRequestStatus as Status};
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
    #[arg(long, value_parser = values::parse_duration, value_name = "1m",
        help = localize(t!("care-help-every")))]
    every: Option<Duration>,
}

/// Reads a document that is to be published or sent.
pub(super) fn read_document(file: &Path) -> Result<Zeroizing<Vec<u8>>, LocalError> {
    let problem = match files::read_bytes(file, ENVELOPE_PLAINTEXT_BYTES_MAX) {
        Ok(document) if document.is_empty() => t!("care-document-empty").into(),
        Err(LocalError::TooLong { bytes_max, .. }) => {
            t!("care-document-too-large", max = bytes_max)
        }
        result => return result.map(Zeroizing::new),
    };
    Err(files::invalid_file_error(file, problem))
}

/// Seals a file to a request's reader, and sends it.
pub(super) async fn seal_and_send(
    context: &Context,
    request: &v1::DocumentRequest,
    file: &Path,
    request_id: String,
) -> Result<Option<v1::DocumentRequest>, CommandError> {
    let document = read_document(file)?;
    let sealed =
        sealed::seal(request, &document, random_bytes()?).map_err(LocalError::impossible)?;
    let (name, author) = (request.name.clone(), context.session.author());
    let send = v1::SendDocumentRequest {
        name,
        sealed: sealed.into(),
        policy_version: None,
        author,
        request_id,
    };
    Ok(request!(context, send, Documents::send_document, send)?.request)
}

/// Fetches the answer to a request, and writes its plaintext to an owner-only file.
pub(super) async fn fetch_and_open(
    context: &Context,
    request: &v1::DocumentRequest,
    key: &FacilityKey,
    to: &Path,
) -> Result<Option<v1::DocumentRequest>, CommandError> {
    // Check the key first, because a fetch marks the document as received.
    let (name, sealed_to) = (request.name.clone(), &request.sealed_to);
    let held = key.public().fingerprint().to_string();
    if !sealed_to.is_empty() && *sealed_to != held {
        return Err(LocalError::impossible(t!("care-document-other-key", sealed_to, held)).into());
    }
    let (author, request_id) = (context.session.author(), Uuid::now_v7().to_string());
    let fetch = v1::FetchDocumentRequest { name, policy_version: None, author, request_id };
    let response = request!(context, send, Documents::fetch_document, fetch)?;
    let request = response.request.unwrap_or_default();
    let document = sealed::open(&request, &response.sealed, key).map_err(LocalError::impossible)?;
    files::write_private(to, &document)?;
    Ok(Some(request))
}

/// Runs `cupo document sync`. With `--every`, a failure is printed and retried in the next round.
pub(super) async fn run(context: &Context, args: &SyncArgs) -> Result<Exit, CommandError> {
    let key = args.key.as_deref().map(read_secret_key).transpose()?;
    loop {
        let result = sync(context, args, key.as_ref()).await;
        let Some(interval) = args.every else { return result.map(|()| Exit::Success) };
        result.unwrap_or_else(|error| context.print_notice(error.explain().description));
        tokio::time::sleep(interval.max(Duration::from_secs(1))).await;
    }
}

/// Handles every open request once, and returns the first failure.
async fn sync(
    context: &Context,
    args: &SyncArgs,
    key: Option<&FacilityKey>,
) -> Result<(), CommandError> {
    let (own, mut failure) = (facility_name(args.facility), None);
    let is_own =
        |party: &Option<v1::FacilitySummary>| party.as_ref().is_some_and(|it| it.name == own);
    let requests = open_requests(context, &own).await?;
    let is_owed = |it: &v1::DocumentRequest| {
        is_own(&it.custodian) && matches!(it.status(), Status::Owed | Status::Overdue)
    };
    let available =
        index_folder(&args.folder, requests.iter().any(|it| is_owed(it) && it.document.is_some()))?;
    for request in &requests {
        let (name, study) = (&request.name[..], last_segment(&request.study));
        let wanted = request
            .document
            .as_ref()
            .map_or_else(|| format!("study-{study}"), |it| audit::to_hex(&it.sha256));
        let received = args.folder.join("received").join(format!("request-{}", last_segment(name)));
        let is_new = request.status() == Status::Sent
            || request.status() == Status::Fetched && !received.exists();
        let result = match (available.get(&wanted), key) {
            (Some(file), _) if is_owed(request) => {
                let sent = seal_and_send(context, request, file, Uuid::now_v7().to_string()).await;
                sent.map(|_| t!("care-sync-sent", name))
            }
            (_, Some(key)) if is_own(&request.reader) && is_new => {
                let folder = args.folder.join("received");
                std::fs::create_dir_all(&folder)
                    .map_err(|error| files::unreadable_error(&folder, error))?;
                let fetched = fetch_and_open(context, request, key, &received).await;
                fetched.map(|_| t!("care-sync-received", name, file = received.display()))
            }
            _ => continue,
        };
        match result {
            Ok(texts) => context.print_notice(texts),
            Err(error) => failure = failure.or(Some(error)),
        }
    }
    failure.map_or(Ok(()), Err)
}

/// Returns a facility's requests that have a legal basis.
async fn open_requests(
    context: &Context,
    facility: &str,
) -> Result<Vec<v1::DocumentRequest>, CommandError> {
    let (facility, author) = (facility.to_owned(), context.session.author());
    let mut list = v1::ListDocumentRequestsRequest {
        facility,
        consistency: LATEST,
        author,
        ..Default::default()
    };
    let mut all = Vec::new();
    loop {
        let page = request!(context, read, Documents::list_document_requests, list)?;
        all.extend(page.requests.into_iter().filter(|request| request.permitted));
        list.page_token = page.next_page_token;
        if list.page_token.is_empty() {
            return Ok(all);
        }
    }
}

/// Returns a folder's files by their name without extension and, if `by_hash`, by their hash.
fn index_folder(folder: &Path, by_hash: bool) -> Result<BTreeMap<String, PathBuf>, LocalError> {
    let entries =
        std::fs::read_dir(folder).map_err(|error| files::unreadable_error(folder, error))?;
    let mut index = BTreeMap::new();
    for file in entries.flatten().map(|entry| entry.path()).filter(|path| path.is_file()) {
        let document = by_hash.then(|| files::read_bytes(&file, ENVELOPE_PLAINTEXT_BYTES_MAX).ok());
        let hash = document.flatten().map(|document| audit::to_hex(&sealed::hash(&document)));
        let stem = file.file_stem().map(|stem| stem.to_string_lossy().into_owned());
        index.extend([stem, hash].into_iter().flatten().map(|key| (key, file.clone())));
    }
    Ok(index)
}
