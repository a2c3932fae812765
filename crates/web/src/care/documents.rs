//! A patient's index of documents, and the requests that a facility has made or must answer.

use super::frame::{self, Frame};
use super::parts::{self, is_own, time_at};
use super::{confirm, consent, requests};
use crate::components::{attachments, datetime, layout};
use crate::request::calls::{linearizable, reference_by_id};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice};
use api::Order as _;
use api::v1::{self, DocumentKind, DocumentRequestStatus as Status};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;
use prost::bytes::Bytes;
use sha2::{Digest, Sha256};

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let patient = frame::patient(context)?;
    let frame = Frame::load(context, "documents").await?;
    let title = t!("web-care-documents");
    let Some(person) = patient else {
        let [to_send, to_receive] = worklists(context, None).await?;
        return frame.render(title, to_send, to_receive);
    };

    let [first, second] = if frame::is_citizen(context) {
        [attachments::own_results(context, "").await?, html! {}]
    } else {
        worklists(context, Some(&person)).await?
    };
    let person = reference_by_id(&person);
    let found = rpc!(context, Documents.get_documents(GetDocumentsRequest { person }));
    let is_complete = found.as_ref().is_ok_and(|index| index.complete);
    let consent = consent::form(context, "documents", !is_complete).await?;

    let publish = (found.is_ok() && !frame::is_citizen(context)).then(|| publish_form(context));
    let main = html! { (first) (second) @match found {
        Err(error) if parts::is_denial(&error) => (Notice::error(error.message(context))),
        found => (index(context, &found?)?),
    } };
    frame.render(title, main, html! { (ui::optional(publish)) (consent) })
}

/// Lists what the facility must send and what it awaits, for all patients or for one. Warnings of
/// its outdated copies of results come first.
async fn worklists(
    context: &RequestContext<'_>,
    patient: Option<&Bytes>,
) -> Result<[Html; 2], PageError> {
    let consistency = linearizable();
    let mut all = rpc_list!(
        context,
        Documents.list_document_requests(ListDocumentRequestsRequest { consistency }).requests
    );
    let mut outdated = rpc_list!(
        context,
        Documents
            .list_document_requests(ListDocumentRequestsRequest { consistency })
            .outdated_results
    );

    outdated.retain(|it| patient.is_none_or(|person| it.person == person));
    all.retain(|it| patient.is_none_or(|person| it.person == person));
    all.order_by_key(|it| {
        (it.status() == Status::Fetched, it.correction == 0, it.status() != Status::Overdue)
    });
    let names = all.iter().map(|it| &it.name).chain(outdated.iter().map(|it| &it.request));
    let patients = frame::fetch_patients(context, names.collect()).await;

    let list = |title, is_custodian| -> Result<Html, PageError> {
        let listed = all.iter().filter(|it| is_own(context, &it.custodian) == is_custodian);
        let is_shown = patient.is_none() || listed.clone().next().is_some();
        let rows = listed.map(|it| requests::row(context, it, patients.name(&it.name)));
        let card = parts::list(context, title, t!("web-care-no-requests"), rows)?;
        Ok(ui::optional(is_shown.then_some(card)))
    };
    let first = html! {
        @for it in &outdated {
            @let time = time_at(context, it.answer_time, &it.custodian)?;
            @let row = requests::item(context, &it.request, it.kind, patients.name(&it.request))
                .detail(Notice::warning(t!(context, "web-care-result-outdated", time)))
                .line(parts::facility(&it.custodian)?)
                .line(frame::patient_button(context, &it.person, "documents"));
            (Card::default().list([row]))
        }
        (list(t!("web-care-to-send"), true)?)
    };
    Ok([first, list(t!("web-care-to-receive"), false)?])
}

fn index(
    context: &RequestContext<'_>,
    index: &v1::GetDocumentsResponse,
) -> Result<Card, PageError> {
    let rows = index.documents.iter().map(|it| row(context, it));
    Ok(parts::list(context, t!("web-care-index"), t!("web-care-no-documents"), rows)?.foot(html! {
        @if !index.complete { small { (t!(context, "care-documents-incomplete")) } }
        @if frame::is_citizen(context) { small { (t!(context, "web-care-index-hint")) } }
    }))
}

fn row(context: &RequestContext<'_>, document: &v1::Document) -> Result<Item, PageError> {
    let kind = context.cell_title(labels::document_kind(document.kind));
    let title = format!("{kind}, {}", context.format_iso_day(&document.date).required("date")?);
    let fields = |action| frame::query_for(context, &document.name).with("do", action);
    let action = if frame::is_citizen(context) || is_own(context, &document.custodian) {
        let label = t!(context, "web-care-remove");
        let remove = confirm::button(label, "documents", fields("remove"), &title);
        ui::action_menu(context, &document.name, remove)
    } else {
        Button::submit(t!(context, "web-care-request")).post("documents", fields("request"))
    };

    let readers = html! { @for it in &document.readers { small {
        (t!(context, "web-care-fetched-by", time = time_at(context, it.time, &it.facility)?))
        " " (parts::facility(&it.facility)?)
    } } };
    let item = Item::new(title).lead(ui::disc(Icon::Document));
    Ok(item.line(parts::facility(&document.custodian)?).detail(readers).end(action))
}

fn publish_form(context: &RequestContext<'_>) -> Html {
    use DocumentKind::{Discharge, Laboratory, StudyReport, Summary};
    let kinds = [Summary, Laboratory, StudyReport, Discharge]
        .map(i32::from)
        .map(|kind| (kind, context.cell_title(labels::document_kind(kind))));
    let today = datetime::zone("").to_local(context.now).date;

    let fields = html! {
        small { (t!(context, "web-care-publish-hint")) }
        (Field::select("kind", t!(context, "care-column-kind"), kinds))
        (Field::input("date", "date", t!(context, "care-column-date")).value(today).max(today)
            .required())
        (attachments::file_input(context))
        (ui::action_bar(Button::submit(t!(context, "web-care-publish-button"))))
    };
    let form = ui::upload_form("documents", frame::query(context).with("do", "publish"), fields);
    ui::disclosure("publish", t!(context, "web-care-publish"), false, form)
}

/// Publishes, requests or removes a document of the chosen patient.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    let person = reference_by_id(&frame::patient(context)?.ok_or(PageError::NotFound)?);
    let name = frame::requested_name(context, "documents");
    match context.fields.text("do") {
        "publish" => {
            let mut hasher = Sha256::new();
            while let Some(chunk) = context.next_file_chunk().await? {
                hasher.update(&chunk);
            }
            let sha256 = hasher.finalize().to_vec().into();
            let kind = context.required_field("kind")?;
            let date = context.required_field("date")?;
            rpc_write!(
                context,
                Documents.publish_document(PublishDocumentRequest { person, kind, date, sha256 })
            )?;
        }
        "request" => drop(rpc_write!(
            context,
            Documents.request_document(RequestDocumentRequest { name: name?, person })
        )?),
        "remove" => drop(rpc_write!(
            context,
            Documents.remove_document(RemoveDocumentRequest { name: name? })
        )?),
        _ => return Err(PageError::NotFound),
    }
    layout::redirect(&frame::query(context).to_url("documents"))
}
