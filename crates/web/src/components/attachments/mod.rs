//! Lists of attached files, and the form that adds one.

pub(crate) mod transfer;

use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, none_if_forbidden};
use crate::request::fields::with;
use crate::ui::{self, Attachment, Button, Card, Field, Item, Notice, Tag};
use api::names::NameField;
use api::v1;
use api::v1::ErrorReason;
use i18n::{Message, t};
use maud::{Html, ToHtml, html};
use output::tables::labels;

const PAGE: &str = "attachment";

/// Fetches a list of files, unless the user may not see it or its patient is gone.
async fn fetch(
    context: &RequestContext<'_>,
    parent: &str,
) -> Result<Option<v1::GetAttachmentsResponse>, PageError> {
    use ErrorReason::{PersonErased, PersonMissing, UnknownReferral};
    let parent = parent.to_owned();
    let consistency = linearizable();
    let list =
        rpc!(context, Documents.get_attachments(GetAttachmentsRequest { parent, consistency }));
    none_if_forbidden(list).or_else(|error| match error.reason() {
        Some(PersonErased | PersonMissing | UnknownReferral) => Ok(None),
        _ => Err(error),
    })
}

/// A referral's files, or why they could not be listed.
pub struct ReferralFiles(Result<Vec<v1::Attachment>, PageError>);

impl ReferralFiles {
    /// Fetches the files, if the user's facility sends or receives the patient.
    pub async fn fetch(context: &RequestContext<'_>, parent: &str) -> Option<Self> {
        if context.caller.facility.is_empty() {
            return None;
        }
        match fetch(context, parent).await.transpose()? {
            Ok(list) if !list.accepts_upload => None,
            list => Some(Self(list.map(|list| list.attachments))),
        }
    }

    /// Renders the files and the form that adds one, which returns to the page `back`.
    pub fn render(&self, context: &RequestContext<'_>, parent: &str, back: &str) -> Html {
        let files = match &self.0 {
            Ok(files) => files,
            Err(error) => return Notice::error(error.message(context)).to_html(),
        };
        let fields = with("do", "add").with("back", back).with("parent", parent);
        let input = file_input(context).button(Button::submit(t!(context, "web-care-attach")));

        let card = Card::new(t!(context, "web-care-attachments")).id("attachments").body(html! {
            div.tiles id="files" data-live { @for file in files { (tile(context, file, back)) } }
            (ui::upload_form(PAGE, fields, input))
        });
        card.to_html()
    }
}

fn tile(context: &RequestContext<'_>, file: &v1::Attachment, back: &str) -> Html {
    let id = file.name.id();
    let is_own = file.custodian.as_ref().is_some_and(|it| it.name == context.caller.facility);
    let source = if is_own { t!("web-care-file-own") } else { t!("web-care-file-received") };
    let meta = ui::meta(&[&size(file), &date(context, file), &context.translate(source)]);
    if let Some(warning) = warning(context, file).filter(|_| file.withdrawn) {
        return Notice::warning(warning).advice(meta).to_html();
    }

    let title = context.translate(format_texts(file).0);
    let url = &with("id", id).to_url(PAGE);
    let remove = Button::submit(t!(context, "web-care-detach"))
        .post(PAGE, with("do", "remove").with("back", back).with("id", id));
    html! { div.row.tight {
        div.grow { (Attachment { title, url, meta, preview: None }.render(context)) }
        @if is_own { (ui::action_menu(context, &format!("file-{id}"), remove)) }
    } }
}

/// Renders the results that were released to the citizen: all, or those of one request.
pub async fn own_results(context: &RequestContext<'_>, parent: &str) -> Result<Html, PageError> {
    let list = fetch(context, parent).await?.filter(|list| !list.attachments.is_empty());
    let Some(list) = list else { return Ok(html! {}) };
    let studies = rpc!(context, Studies.list_studies(ListStudiesRequest {}));
    let studies = context.optional(t!("web-unavailable-results"), studies);

    let rows = list.attachments.iter().map(|file| {
        // A result outlives its study, and is then shown without the study's kind.
        let study = studies.iter().flat_map(|it| &it.studies).find(|it| it.result == file.parent);
        let kind = study.map(|study| context.cell_title(labels::specialty(study.specialty)));
        let custodian = file.custodian.as_ref().map(|it| &it.display_name);
        Item::new(kind.as_deref().unwrap_or(context.translate(format_texts(file).0)))
            .meta(&[&date(context, file), &ui::optional(custodian)])
            .detail(ui::optional(warning(context, file).map(Tag::warning)))
            .end(html! { @if !file.withdrawn { (open_link(context, file)) } })
    });
    Ok(Card::new(t!(context, "web-care-own-results")).counted_list(rows).to_html())
}

fn warning(context: &RequestContext<'_>, file: &v1::Attachment) -> Option<&'static str> {
    match (file.withdrawn, file.released) {
        (true, true) => Some(t!(context, "web-care-own-result-withdrawn")),
        (true, false) => Some(t!(context, "web-care-file-withdrawn")),
        _ => file.correction.then(|| t!(context, "web-care-own-result-corrected")),
    }
}

fn date(context: &RequestContext<'_>, file: &v1::Attachment) -> Html {
    let stored = file.create_time.zip(file.custodian.as_ref());
    ui::optional(stored.map(|(time, custodian)| context.date_time(time, &custodian.time_zone)))
}

fn size(file: &v1::Attachment) -> String {
    match file.size_bytes.div_ceil(1_024) {
        kilobytes @ ..1_000 => format!("{kilobytes} KB"),
        kilobytes => format!("{:.1} MB", f64::from(kilobytes) / 1_024.0),
    }
}

/// Returns the name of a file's format, and the label of a button that opens it.
fn format_texts(file: &v1::Attachment) -> (Message, Message) {
    match file.media_type.split('/').next() {
        Some("image") => (t!("web-care-format-picture"), t!("web-care-open-picture")),
        Some("text") => (t!("web-care-format-text"), t!("web-care-open-text")),
        _ => (t!("web-care-format-pdf"), t!("web-care-open-pdf")),
    }
}

/// Renders the link that opens a file, with its size.
pub fn open_link(context: &RequestContext<'_>, file: &v1::Attachment) -> Html {
    let label = format!("{} ({})", context.translate(format_texts(file).1), size(file));
    Button::link(label, with("id", file.name.id()).to_url(PAGE)).to_html()
}

/// Returns the field for a document. It must be the last field of its form.
pub fn file_input(context: &RequestContext<'_>) -> Field {
    let types = "application/pdf,image/png,image/jpeg,image/webp,text/plain";
    Field::file("file", t!(context, "care-help-document-file"), types).required()
}
