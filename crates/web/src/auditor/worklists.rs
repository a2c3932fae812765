//! The emergencies that await justification, and the consents that patients dispute.

use super::view::{self, author_link, booking_link};
use crate::components::{consent, events, forms, layout};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::HOME;
use i18n::t;
use maud::html;
use output::tables::NO_FACILITY;

pub async fn unjustified_page(context: &RequestContext<'_>) -> PageResult {
    let page = rpc!(
        context,
        Policies.list_justifications(ListJustificationsRequest {
            page_token: context.fields.text("from").to_owned(),
        })
    )?;
    let names = events::fetch_names(context, page.justifications.iter().map(|it| it.author)).await;
    let body = html! {
        @if page.justifications.is_empty() { p { (t!(context, "web-auditor-no-results")) } }
        ul.rows { @for item in &page.justifications { li { p {
            (booking_link(context, item.commitment_id)) " · "
            (author_link(context, item.author, &names)) " · "
            (t!(context, "web-auditor-due-when",
                when = context.date_time(item.due_time, NO_FACILITY)))
            @if item.overdue { " " span.late { (t!(context, "web-auditor-overdue")) } }
        } } } }
        @if !page.next_page_token.is_empty() {
            p {
                a href=(with("from",
                    &page.next_page_token).to_url("owed")) { (t!(context, "web-auditor-see-more")) }
            }
        }
    };
    view::page(context, t!(context, "web-auditor-emergencies-awaiting"), &body)
}

/// Lists the consents that patients report they did not give.
pub async fn disputes(context: &RequestContext<'_>) -> PageResult {
    let page_token = context.fields.text("from").to_owned();
    let page =
        rpc!(context, Consents.list_consent_disputes(ListConsentDisputesRequest { page_token }))?;
    let directory = context
        .fetch_directory(page.consents.iter().map(|item| &item.recorded_at).collect())
        .await?;
    let authors = page.consents.iter().flat_map(|item| [item.recorded_by, item.countersigned_by]);
    let names = events::fetch_names(context, authors).await;
    let body = html! {
        @if page.consents.is_empty() { p { (t!(context, "web-auditor-no-results")) } }
        @for item in &page.consents { div.card {
            (consent::summary(context, item, &directory))
            p {
                (t!(context, "web-auditor-consent-recorded", id = item.id)) " "
                @if item.recorded_by.is_some() {
                    (author_link(context, item.recorded_by, &names))
                } @else if let Some(witness) = item.given.and_then(|given| given.witness) {
                    (t!(context, "web-auditor-witness", witness))
                }
                @if item.countersigned_by.is_some() {
                    br; (t!(context, "web-auditor-countersigned")) " "
                    (author_link(context, item.countersigned_by, &names))
                }
            }
            div.actions {
                @let person = uuid::Uuid::from_slice(&item.person).unwrap_or_default();
                (forms::button(HOME, with("what", person), t!(context, "web-auditor-see-person")))
                (forms::button("disputes", with("id", item.id),
                    t!(context, "web-auditor-mark-reviewed")))
            }
        } }
        @if !page.next_page_token.is_empty() {
            @let to = with("from", &page.next_page_token).to_url("disputes");
            p { a href=(to) { (t!(context, "web-auditor-see-more")) } }
        }
    };
    view::page(context, t!(context, "web-auditor-disputed-consents"), &body)
}

pub async fn close_dispute(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    rpc_write!(context, Consents.close_consent_dispute(CloseConsentDisputeRequest { id }))?;
    layout::redirect("disputes")
}
