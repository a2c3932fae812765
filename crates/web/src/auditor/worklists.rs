//! The emergencies that await justification, and the consents that patients dispute.

use super::view::{self, author_link, booking_link};
use crate::components::{consent, events, layout, page::Page};
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Facts, Item, TabLink};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::NO_FACILITY;

/// Creates a worklist's page, with the links to the others.
pub fn page<'a>(context: &RequestContext<'_>, title: &'a str) -> Page<'a> {
    let link = |label, page: &str| TabLink::new(label, page, context.page == page);
    let links = [
        link(t!(context, "web-auditor-tab-findings"), "findings"),
        link(t!(context, "web-auditor-tab-emergencies"), "owed"),
        link(t!(context, "web-auditor-tab-disputes"), "disputes"),
    ];
    Page::new(title).actions(ui::view_switch(t!(context, "web-auditor-open"), links))
}

fn render(context: &RequestContext<'_>, title: &str, rows: Html, token: &str) -> PageResult {
    let empty = ui::optional(ui::is_empty(&rows).then(|| view::no_results(context)));
    let more = ui::next_page(t!(context, "web-auditor-see-more"), Fields::default(), token);
    let card = Card::default().list([rows]).part(empty).foot(more);
    page(context, title).layout("worklist").render(context, card)
}

pub async fn unjustified_page(context: &RequestContext<'_>) -> PageResult {
    let page_token = context.fields.text("from").to_owned();
    let page =
        rpc!(context, Policies.list_justifications(ListJustificationsRequest { page_token }))?;
    let names = events::fetch_names(context, page.justifications.iter().map(|it| it.author)).await;

    let rows = html! { @for it in &page.justifications {
        (Item::new(booking_link(context, it.commitment_id))
            .line(author_link(context, it.author, &names))
            .end(context.deadline(it.due_time.required("due_time")?, NO_FACILITY)))
    } };
    render(context, t!(context, "web-auditor-emergencies-awaiting"), rows, &page.next_page_token)
}

/// Lists the consents that patients report they did not give.
pub async fn disputes(context: &RequestContext<'_>) -> PageResult {
    let page_token = context.fields.text("from").to_owned();
    let page =
        rpc!(context, Consents.list_consent_disputes(ListConsentDisputesRequest { page_token }))?;
    let facilities = page.consents.iter().map(|item| &item.recorded_at).collect();
    let directory = context.fetch_directory(facilities).await?;
    let authors = page.consents.iter().flat_map(|item| [item.recorded_by, item.countersigned_by]);
    let names = events::fetch_names(context, authors).await;

    let staff = |author: Option<_>| author.map(|_| author_link(context, author, &names));
    let rows = html! { @for (index, it) in page.consents.iter().enumerate() {
        @let witness = it.given.and_then(|given| given.witness);
        @let witness = witness.map(|witness| t!(context, "web-auditor-witness", witness).to_html());
        @let recorded = t!(context, "web-auditor-consent-recorded", id = it.id);
        @let review = Button::submit(t!(context, "web-auditor-mark-reviewed")).main_if(index == 0);
        li.stack {
            div { (consent::summary(context, it, &directory)) }
            (Facts::default().with_some(recorded, staff(it.recorded_by).or(witness))
                .with_some(t!(context, "web-auditor-countersigned"), staff(it.countersigned_by)))
            (ui::action_bar(html! {
                (review.post("disputes", with("id", it.id)))
                (view::person_button(context, &it.person))
            }))
        }
    } };
    render(context, t!(context, "web-auditor-disputed-consents"), rows, &page.next_page_token)
}

pub async fn close_dispute(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field("id")?;
    rpc_write!(context, Consents.close_consent_dispute(CloseConsentDisputeRequest { id }))?;
    layout::redirect("disputes")
}
