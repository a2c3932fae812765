//! The page on which the sender gives the crew their link, as a QR code or by SMS.

use super::{crew, fetch_crew_link, redirect_to_case};
use crate::components::layout;
use crate::referrals::coordination::{self, crew_url};
use crate::referrals::page::ReferralView;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Flag, with};
use crate::ui::{self, Button, Card, Field, Notice};
use api::names::Name;
use api::v1;
use i18n::t;
use ledger::limits::CREW_UNIT_BYTES_MAX;
use maud::{Html, html};
use output::drawing::QrImage;
use serde::Deserialize;

const PAGE: &str = "transfer-crew";

/// The side of one square of the QR code, in micrometres.
const QR_MODULE_UM: u32 = 1_400;

#[derive(Deserialize)]
struct Form {
    id: u64,
    #[serde(default)]
    unit: String,
    #[serde(default)]
    number: String,
    revoke: Flag,
}

/// Shows the link, or the form that issues it.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Issues a link, or revokes it.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let Form { id, unit, number, revoke } = context.form()?;
    let result = rpc_write!(
        context,
        Transfers.put_crew(PutCrewRequest {
            name: Name::Referral(id).to_string(),
            unit: unit.trim().to_owned(),
            number: number.trim().to_owned(),
            revoke: revoke.is_set()
        })
    );

    match result {
        Ok(_) if revoke.is_set() => redirect_to_case(context, id),
        Ok(_) => layout::redirect(&crew_url(id)),
        Err(error) if error.is_retryable() => Err(error),
        Err(error) => render(context, Some(&error)).await,
    }
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let view = ReferralView::from_id_field(context).await?;
    let link = fetch_crew_link(context, &view.item.name).await?;
    let title = t!(context, "web-transfer-crew-link");
    let crew = coordination::crew(&view.item).filter(|_| !link.token.is_empty());
    let form = form(context, &view.item, &link, failure);

    let body = match crew {
        None => {
            let purpose = t!(context, "web-transfer-link-purpose");
            html! { (Card::new(title).body(html! { p { (purpose) } (form) })) }
        }
        Some(crew) => html! {
            (link_card(context, &view.item, crew, &link))
            (ui::disclosure("other-crew", t!(context, "web-transfer-other-crew"), failure.is_some(),
                html! { p { (t!(context, "web-transfer-other-crew-effect")) } (form) }))
        },
    };
    view.form_page(context, title, body)
}

fn link_card(
    context: &RequestContext<'_>,
    referral: &v1::Referral,
    crew: &v1::Crew,
    link: &v1::GetCrewLinkResponse,
) -> Card {
    let path = crew::path(&link.token);
    let url = match link.url.as_str() {
        "" => format!("{}://{}{path}", context.scheme(), context.host()),
        url => url.to_owned(),
    };
    let revoke = Button::submit(t!(context, "web-transfer-revoke"))
        .post(PAGE, with("id", referral.id).with("revoke", 1));

    Card::new(coordination::crew_name(context, crew))
        .aside(ui::optional(Button::call(&link.number)))
        .body(html! {
            p { (t!(context, "web-transfer-scan")) }
            @if let Some(qr) = QrImage::encode_uri(&url) {
                div.row.center role="img" aria-label=(t!(context, "web-transfer-qr")) {
                    (Html::from_already_escaped(qr.drawing(QR_MODULE_UM).svg()))
                }
            }
            p.n { a id="crew-url" href=(path) target="_blank" { code { (url) } } }
            @if link.number.is_empty() { (Notice::warning(t!(context, "web-transfer-no-number"))) }
            @else { p { (t!(context, "web-transfer-texted", number = &link.number)) } }
            @let mut texts = referral.coordination.iter().flat_map(|it| &it.texts);
            @if let Some(text) = texts.rfind(|it| coordination::is_for_crew(it)) {
                p { (coordination::describe_text(context, text, &referral.time_zone)) }
            }
        })
        .foot(html! { (Button::print(t!(context, "web-booking-print"))) (revoke) })
}

fn form(
    context: &RequestContext<'_>,
    referral: &v1::Referral,
    link: &v1::GetCrewLinkResponse,
    failure: Option<&PageError>,
) -> Html {
    let rejected = failure.and_then(PageError::rejected_field);
    let field = |kind, name: &str, label: &str, stored: &str| {
        let failure = failure.filter(|_| rejected.as_deref() == Some(name));
        Field::input(kind, name, label)
            .value(if context.is_post() { context.fields.text(name) } else { stored })
            .error(failure.map(|error| error.message_with_label(context, label)))
    };

    let unit = coordination::crew(referral).map_or("", |crew| &crew.unit);
    let inputs = html! {
        @if let Some(error) = failure.filter(|_| rejected.is_none()) {
            (Notice::error(error.message(context)))
        }
        (field("text", "unit", t!(context, "web-transfer-unit"), unit)
            .hint(t!(context, "web-transfer-unit-hint")).max_length(CREW_UNIT_BYTES_MAX))
        @if link.texts_enabled {
            (field("tel", "number", t!(context, "web-transfer-number"), &link.number)
                .hint(t!(context, "web-transfer-number-hint")))
        }
        p { (Button::submit(t!(context, "web-transfer-issue")).main_if(link.token.is_empty())) }
    };
    ui::form(PAGE, with("id", referral.id), inputs)
}
