//! A request for a document or for a study's result: sending it, and fetching it.

use super::parts::{self, is_own, time_at};
use super::{confirm, frame};
use crate::components::attachments::{self, transfer};
use crate::components::layout;
use crate::limits::SEALINGS_MAX;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::ui::{self, Button, Facts, Item, Notice, Tag};
use api::names::NameField;
use api::v1::{DocumentRequest, DocumentRequestStatus as Status};
use i18n::t;
use identity::RandomBytes;
use identity::limits::ENVELOPE_PLAINTEXT_BYTES_MAX;
use maud::{Html, html};
use output::documents::sealed;
use output::tables::labels;
use tokio::sync::Semaphore;
use uuid::Uuid;

const PAGE: &str = "document-request";

/// Renders the warning that a result was corrected or retracted, if it was.
pub fn correction_notice(context: &RequestContext<'_>, number: u32, retracted: bool) -> Html {
    html! {
        @if retracted { (Notice::warning(t!(context, "care-result-retracted"))) }
        @else if number > 0 { (Notice::warning(t!(context, "care-result-corrected", number))) }
    }
}

fn is_sealed(request: &DocumentRequest) -> bool {
    matches!(request.status(), Status::Sent | Status::Fetched) && !request.sealed_to.is_empty()
}

/// Returns the name of the downloaded file. Each correction has its own.
fn file_name(request: &DocumentRequest) -> String {
    format!("{}.sealed", sealed::file_stem(request, request.correction))
}

fn title(context: &RequestContext<'_>, name: &str, kind: i32) -> String {
    let kind = context.cell_title(labels::document_kind(kind));
    t!(context, "web-care-request-number", kind, number = name.id())
}

/// Creates a row that names a request and its patient.
pub fn item(context: &RequestContext<'_>, name: &str, kind: i32, patient: Option<&str>) -> Item {
    let title = title(context, name, kind);
    patient.map_or_else(|| Item::new(&title), |patient| Item::new(patient).line(&title))
}

/// Creates a request's row, with the actions of its custodian or its reader.
pub fn row(
    context: &RequestContext<'_>,
    request: &DocumentRequest,
    patient: Option<&str>,
) -> Result<Item, PageError> {
    let label = context.cell_title(labels::document_request_status(request.status));
    let due = || time_at(context, request.due_time, &request.custodian).map(Some);
    let (status, due) = match request.status() {
        Status::Overdue => (Tag::warning(label), due()?),
        Status::Owed => (Tag::pending(label), due()?),
        Status::Sent => (Tag::good(label), None),
        _ => (Tag::plain(label), None),
    };
    let (role, other) = if is_own(context, &request.custodian) {
        (t!(context, "care-column-reader"), &request.reader)
    } else {
        (t!(context, "care-column-custodian"), &request.custodian)
    };
    let date = request.document.as_ref().and_then(|it| context.format_iso_day(&it.date));

    let content = html! {
        @if context.page != "study" {
            (correction_notice(context, request.correction, request.retracted))
        }
        (upload(context, request))
        (Facts::default().with_some(t!(context, "care-column-date"), date)
            .with_some(t!(context, "care-column-due"), due).with(role, parts::facility(other)?))
        div.chips { (actions(context, request)) }
        @if is_sealed(request) && is_own(context, &request.reader) { small {
            (t!(context, "web-care-open-hint")) " "
            code {
                "cupo document fetch " (request.name.id()) " --sealed "
                (file_name(request)) " --key KEY --to FILE"
            }
        } }
    };
    Ok(item(context, &request.name, request.kind, patient).end(status).below(content))
}

/// Renders the form with which the custodian sends or corrects the document, or why it cannot.
fn upload(context: &RequestContext<'_>, request: &DocumentRequest) -> Html {
    let is_result = !request.study.is_empty();
    let is_released = request.attachment.as_ref().is_some_and(|it| it.released);
    let send = Button::submit(t!(context, "web-care-send")).main_if(context.page == "study");
    let inputs = html! {
        @if is_result && request.reader_key.is_none() {
            (ui::checkbox("release", t!(context, "web-care-release-too"), is_released))
        }
        (attachments::file_input(context).id(format!("{}/file", request.name)))
        (ui::action_bar(send))
    };
    let fields = frame::query_for(context, &request.name).with("do", "send");
    let form = ui::upload_form(PAGE, fields, inputs);

    html! {
        @if !request.permitted { (Notice::warning(t!(context, "web-care-request-needs-consent"))) }
        @else if request.reader_key.is_none() && !request.accepts_upload {
            (Notice::warning(t!(context, "web-care-reader-has-no-key")))
        } @else if is_own(context, &request.custodian) {
            @if request.sealed_sha256.is_empty() { (form) } @else if is_result {
                @let id = format!("{}/correct", request.name);
                (ui::disclosure(&id, t!(context, "web-care-correct"), false, form))
            }
        }
    }
}

fn actions(context: &RequestContext<'_>, request: &DocumentRequest) -> Html {
    let is_custodian = is_own(context, &request.custodian);
    let is_reader = is_own(context, &request.reader) && request.status() != Status::Closed;
    let is_result = !request.study.is_empty();
    let title = title(context, &request.name, request.kind);
    let fields = |action| frame::query_for(context, &request.name).with("do", action);
    let ask = |action, label| confirm::button(label, PAGE, fields(action), &title);

    let rare = html! {
        @if context.page != "study" {
            @let study = frame::query_for(context, &request.study).to_url("study");
            @if is_result { (Button::link(t!(context, "web-care-see-study"), study)) }
            (frame::patient_button(context, &request.person, "documents"))
        }
        @if is_custodian && matches!(request.status(), Status::Owed | Status::Overdue) {
            (Button::submit(t!(context, "web-care-decline")).post(PAGE, fields("decline")))
        }
        @if is_custodian && !request.sealed_sha256.is_empty() {
            (ask("decline", t!(context, "web-care-take-back")))
        }
        @if is_reader { (ask("close", t!(context, "web-care-close"))) }
    };
    html! {
        @if let Some(file) = request.attachment.as_ref().filter(|it| it.sealed_to.is_empty()) {
            @if request.permitted || is_custodian { (attachments::open_link(context, file)) }
            @if file.released { (Tag::good(t!(context, "web-care-result-released"))) }
            @else if is_custodian && is_result {
                (Button::submit(t!(context, "web-care-release-result"))
                    .post(PAGE, fields("release").with("attachment", &file.name)))
            }
        }
        @if is_reader && is_sealed(request) && request.permitted {
            (Button::submit(t!(context, "web-care-fetch")).post(PAGE, fields("fetch")))
        }
        (ui::action_menu(context, &request.name, rare))
    }
}

pub async fn fetch(
    context: &RequestContext<'_>,
    name: String,
) -> Result<DocumentRequest, PageError> {
    let consistency = linearizable();
    let found = rpc!(
        context,
        Documents.get_document_request(GetDocumentRequestRequest { name, consistency })
    )?;
    found.request.required("request")
}

/// Seals the form's document to the reader's key, and sends it.
async fn send_sealed(
    context: &RequestContext<'_>,
    request: DocumentRequest,
) -> Result<(), PageError> {
    static SEALINGS: Semaphore = Semaphore::const_new(SEALINGS_MAX);
    let mut permit = None;
    let mut document = Vec::new();
    while let Some(chunk) = context.next_file_chunk().await? {
        document.extend_from_slice(&chunk);
        if permit.is_none() && document.len() > ENVELOPE_PLAINTEXT_BYTES_MAX {
            permit = SEALINGS.acquire().await.ok();
        }
    }
    let bytes = document.len();
    let max = ENVELOPE_PLAINTEXT_BYTES_MAX;
    if bytes > max && !request.accepts_upload {
        let problem = t!(context, "web-care-document-too-large", bytes, max);
        return Err(PageError::FormTooLarge(problem));
    }
    let start = client::attachments::answer_to(&request, None);
    let seal = move || sealed::seal(&request, &document, RandomBytes::new(rand::random()));
    let sealed = tokio::task::spawn_blocking(seal)
        .await
        .map_err(|_| context.input_error(t!("attachment-interrupted")))?
        .map_err(|it| PageError::InvalidInput(it.into_language(context.language)))?;
    // Each attempt has a new envelope, so it needs a new request ID. Sending twice only replaces
    // the envelope.
    let request_id = Uuid::now_v7().to_string();
    if bytes > max {
        let transport = transfer::transport(context);
        let sent = client::attachments::upload(&transport, start, &sealed, request_id).await;
        return sent.map(drop).map_err(PageError::Rpc);
    }
    let name = start.parent;
    let sealed = sealed.into();
    rpc!(context, Documents.send_document(SendDocumentRequest { name, sealed, request_id }))?;
    Ok(())
}

/// Makes the change that the `do` field names, or downloads the sealed document.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    frame::patient(context)?;
    let name = frame::requested_name(context, "documentRequests")?;
    match context.fields.text("do") {
        "send" => {
            let request = fetch(context, name).await?;
            if request.reader_key.is_some() {
                send_sealed(context, request).await?;
            } else {
                transfer::upload(context, request.name).await?;
            }
        }
        "release" => {
            let name = context.required_field("attachment")?;
            rpc_write!(context, Documents.release_attachment(ReleaseAttachmentRequest { name }))?;
        }
        "fetch" => {
            let request = fetch(context, name.clone()).await?;
            if let Some(file) = &request.attachment {
                let opened = transfer::transport(context).open(file.name.clone()).await;
                let body = axum::body::Body::from_stream(opened.map_err(PageError::Rpc)?.1);
                return layout::download("application/octet-stream", &file_name(&request), body);
            }
            let fetched =
                rpc_write!(context, Documents.fetch_document(FetchDocumentRequest { name }))?;
            let file = file_name(&fetched.request.required("request")?);
            return layout::download("application/octet-stream", &file, fetched.sealed);
        }
        "decline" => {
            drop(rpc_write!(context, Documents.decline_document(DeclineDocumentRequest { name }))?)
        }
        "close" => drop(rpc_write!(
            context,
            Documents.close_document_request(CloseDocumentRequestRequest { name })
        )?),
        _ => return Err(PageError::NotFound),
    }
    layout::redirect(&frame::query(context).to_url("documents"))
}
