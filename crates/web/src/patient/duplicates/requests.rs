//! The merges and changes of CURP that await a second person.

use super::next_page_link;
use super::{field_value, person_field, tabs};
use crate::components::page::Page;
use crate::components::{layout, patients};
use crate::patient::details::compact_curp;
use crate::request::context::RequestContext;
use crate::request::error::Required;
use crate::request::error::{PageError, PageResult, none_if_rejected};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Field, Icon, Item, Notice};
use api::convert::request::author_text;
use api::v1;
use api::v1::identity_request::Kind;
use i18n::t;
use maud::{Html, html};
use prost_types::Timestamp;

pub const PAGE: &str = "identity-requests";

/// Counts the requests that the user can confirm, without reading their patients.
pub async fn count(context: &RequestContext<'_>) -> Option<u32> {
    let response = rpc!(
        context,
        Duplicates.list_identity_requests(ListIdentityRequestsRequest { count_only: true })
    );
    let response =
        context.optional(t!("web-unavailable-identity-requests"), none_if_rejected(response));
    Some(response??.confirmable_count)
}

/// Tells the user that requests await them, if any do.
pub async fn render_alert(context: &RequestContext<'_>) -> Html {
    let count = count(context).await.filter(|count| *count > 0);
    ui::optional(count.map(|count| {
        Notice::warning(t!(context, "web-duplicates-requests-waiting", count))
            .action(Button::link(t!(context, "web-duplicates-review"), PAGE))
    }))
}

/// Says that the user's own request awaits someone else.
pub fn sent_notice(context: &RequestContext<'_>) -> Notice {
    Notice::warning(t!(context, "web-duplicates-request-sent"))
        .advice(t!(context, "web-duplicates-request-sent-advice"))
}

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

pub async fn answer(context: &RequestContext<'_>) -> PageResult {
    let person = person_field(context, "person")?;
    let seconds = context.required_field("seconds")?;
    let expire_time = Some(Timestamp { seconds, nanos: context.required_field("nanos")? });
    let confirm = context.fields.has("confirm");
    let curp = compact_curp(context.fields.text("curp"));

    match rpc_write!(
        context,
        Duplicates.answer_identity_request(AnswerIdentityRequestRequest {
            person,
            expire_time,
            confirm,
            curp
        })
    ) {
        Ok(_) => {
            layout::redirect(&with(if confirm { "confirmed" } else { "declined" }, 1).to_url(PAGE))
        }
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => render(context, Some(&error)).await,
    }
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let page_token = context.fields.text("page").to_owned();
    let list = rpc!(
        context,
        Duplicates.list_identity_requests(ListIdentityRequestsRequest { page_token })
    )?;
    let mut rows = Vec::new();
    for (position, request) in list.requests.iter().enumerate() {
        rows.push(row(context, position, request).await?);
    }

    let notices = [
        ("confirmed", t!("web-duplicates-request-confirmed")),
        ("declined", t!("web-duplicates-request-declined")),
    ];
    let body = html! {
        (ui::optional(failure.map(|it| Notice::error(it.message(context)))))
        @for (field, text) in notices {
            @if context.fields.has(field) { (Notice::success(context.translate(text))) }
        }
        @if rows.is_empty() {
            (ui::empty_state(Icon::People, t!(context, "web-duplicates-no-requests"), ""))
        }
        @else {
            p.soft { (t!(context, "web-duplicates-requests-advice")) }
            (Card::default().list(rows))
        }
        (next_page_link(context, PAGE, &list.next_page_token))
    };
    let page = Page::new(t!(context, "web-duplicates-requests")).actions(tabs(context, PAGE).await);
    page.render(context, body)
}

async fn row(
    context: &RequestContext<'_>,
    position: usize,
    request: &v1::IdentityRequest,
) -> Result<Item, PageError> {
    let patient = request.patient.as_ref().required("patient")?;
    let expires = request.expire_time.required("expire_time")?;
    let facility = context.facility(&request.facility).await?;
    let describe = |patient: &v1::PatientMatch| {
        let born = patient.details.as_ref().and_then(|it| patients::birth_date(context, it));
        let name = patients::name(context, patient);
        born.map_or_else(|| name.to_owned(), |date| format!("{name}, {date}"))
    };

    let change = match request.kind() {
        Kind::Merge => {
            let other = describe(request.into.as_ref().required("into")?);
            t!(context, "web-duplicates-request-merge", other)
        }
        Kind::ReplaceCurp => t!(context, "web-duplicates-request-replace").to_owned(),
        Kind::RemoveCurp => t!(context, "web-duplicates-request-remove").to_owned(),
        Kind::AddCurp | Kind::Unspecified => t!(context, "web-duplicates-request-add").to_owned(),
    };
    let author = match request.author_name.as_str() {
        "" => author_text(request.author.as_ref().required("author")?),
        name => name.to_owned(),
    };
    let day = context.format_date(expires, &facility.time_zone);
    let asked = t!(context, "web-duplicates-requested-by", author, day);

    let fields = with("person", field_value(&patient.person)?)
        .with("seconds", expires.seconds)
        .with("nanos", expires.nanos);
    let confirm = Button::submit(t!(context, "web-duplicates-confirm")).icon(Icon::Ok);
    let curp = Field::input("text", "curp", t!(context, "web-duplicates-read-curp"));
    let curp = curp.id(format!("curp-{position}")).required();
    let confirmation = html! {
        @if matches!(request.kind(), Kind::AddCurp | Kind::ReplaceCurp) { (curp.button(confirm)) }
        @else { (confirm) }
    };
    let buttons = html! { div.stack.tight {
        @if request.confirmable {
            (ui::form(PAGE, fields.clone().with("confirm", 1), confirmation))
        }
        @else { span.soft { (t!(context, "web-duplicates-needs-another")) } }
        (Button::submit(t!(context, "web-duplicates-decline")).quiet().post(PAGE, fields))
    } };
    let item = Item::new(describe(patient)).line(change);
    Ok(item
        .meta(&[&facility.display_name, &ui::telephone(&facility.telephone), &asked])
        .below(buttons))
}
