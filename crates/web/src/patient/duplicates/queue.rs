//! The queue of possible duplicates, and the answers to it.

use super::{field_value, merges, pair, person_field, tabs};
use crate::components::page::Page;
use crate::components::{datetime, hours, patients};
use crate::request::context::RequestContext;
use crate::request::error::Required;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::limits::PATIENT_MATCHES_MAX;
use api::v1::{self, ErrorReason};
use i18n::t;
use maud::{Html, ToHtml, html};

pub const PAGE: &str = "duplicates";

pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, html! {}).await
}

/// Applies an answer, and shows the next pair. It does not redirect, because the button that undoes
/// the answer needs the patients' IDs. Repeating an answer changes nothing.
pub async fn answer(context: &RequestContext<'_>) -> PageResult {
    let result = match context.fields.text("answer") {
        "same" => merge(context).await,
        "different" => mark_different(context, false).await,
        "undo" => mark_different(context, true).await,
        _ => return Err(PageError::NotFound),
    };

    let outcome = match result {
        Ok(outcome) => outcome,
        Err(error) if error.is_retryable() => return Err(error),
        Err(error) if error.reason() == Some(ErrorReason::ColleagueNeeded) => {
            super::requests::sent_notice(context).to_html()
        }
        Err(error) if error.reason() == Some(ErrorReason::SamePerson) => {
            let review = Button::link(t!(context, "web-duplicates-review"), merges::PAGE);
            Notice::warning(t!(context, "web-duplicates-already-merged")).action(review).to_html()
        }
        Err(error) => Notice::error(error.message(context)).to_html(),
    };
    render(context, outcome).await
}

async fn merge(context: &RequestContext<'_>) -> Result<Html, PageError> {
    let duplicate = person_field(context, "duplicate")?;
    let into = person_field(context, "into")?;
    let fields = with("duplicate", field_value(&duplicate)?).with("confirm", 1);
    let override_different = context.fields.has("marked");

    let merged = rpc_write!(
        context,
        Duplicates.merge_patients(MergePatientsRequest { duplicate, into, override_different })
    )?;
    let patient = context.fetch_patient(&merged.number).await?.required("patient")?;
    let text = t!(context, "web-duplicates-merged", name = patients::name(context, &patient));
    Ok(ui::undo(context, text, merges::UNDO_PAGE, fields))
}

async fn mark_different(context: &RequestContext<'_>, undo: bool) -> Result<Html, PageError> {
    let person = person_field(context, "duplicate")?;
    let other = person_field(context, "into")?;
    rpc_write!(context, Duplicates.mark_different(MarkDifferentRequest { person, other, undo }))?;

    if undo {
        return Ok(Notice::success(t!(context, "web-duplicates-listed-again")).to_html());
    }
    let fields = context.fields.only(&["duplicate", "into", "at"]).with("answer", "undo");
    Ok(ui::undo(context, t!(context, "web-duplicates-kept-apart"), PAGE, fields))
}

async fn render(context: &RequestContext<'_>, outcome: Html) -> PageResult {
    let mut at: usize = context.fields.parsed("at").unwrap_or(0);
    let mut list = fetch(context, at).await?;
    if at > 0 && at >= list.total_size as usize {
        at = 0;
        list = fetch(context, at).await?;
    }

    let total = list.total_size as usize;
    let title = t!(context, "web-duplicates-title", count = total);
    let content = match list.pairs.get(at % PATIENT_MATCHES_MAX) {
        None => ui::empty_state(
            Icon::People,
            t!(context, "web-duplicates-none"),
            t!(context, "web-duplicates-none-advice"),
        ),
        Some(selected) => {
            let later = Button::link(t!(context, "web-duplicates-later"), url((at + 1) % total));
            let position = html! {
                small { (t!(context, "web-duplicates-position", position = at + 1, total)) }
                @if total > 1 { (later.icon(Icon::Next)) }
            };
            let detail =
                Box::pin(pair::render(context, selected, with("at", at), position)).await?;
            html! { div.split { (render_list(context, &list, at).await?) (detail) } }
        }
    };

    let page = Page::new(&title).layout("duplicates").actions(tabs(context, PAGE).await);
    page.render(context, html! { (outcome) (content) })
}

/// Fetches the page of the queue that has this position.
async fn fetch(
    context: &RequestContext<'_>,
    at: usize,
) -> Result<v1::ListDuplicatesResponse, PageError> {
    let skip = u32::try_from(at - at % PATIENT_MATCHES_MAX).map_err(|_| PageError::NotFound)?;
    rpc!(context, Duplicates.list_duplicates(ListDuplicatesRequest { skip }))
}

fn url(at: usize) -> String {
    with("at", at).to_url(PAGE)
}

async fn render_list(
    context: &RequestContext<'_>,
    list: &v1::ListDuplicatesResponse,
    selected: usize,
) -> Result<Card, PageError> {
    let zone = context.facility(&context.caller.facility).await?.time_zone;
    let today = datetime::zone(&zone).to_local(context.now).date;
    let first = selected - selected % PATIENT_MATCHES_MAX;

    let mut rows = Vec::new();
    for (at, pair) in (first..).zip(&list.pairs) {
        let name = patients::name(context, pair.survivor.as_ref().required("survivor")?);
        let reason = pair::reason_label(context, pair.comparison.required("comparison")?.reason());
        let day = pair.next_visit_time.map(|time| hours::local_date(time, &zone));
        let later = day.filter(|day| *day != today).map(|day| context.format_day(day));
        let tag =
            (day == Some(today)).then(|| Tag::plain(t!(context, "web-duplicates-visit-today")));
        let row = Item::link(name, url(at)).meta(&[&ui::optional(reason), &ui::optional(later)]);
        rows.push(row.status(ui::optional(tag)).selected(at == selected));
    }

    let next = first + PATIENT_MATCHES_MAX;
    let has_next = next < list.total_size as usize;
    let mut card = Card::new(t!(context, "web-duplicates-order")).id("queue").list(rows);
    if first > 0 || has_next {
        card = card.foot(html! {
            @if let Some(previous) = first.checked_sub(PATIENT_MATCHES_MAX) {
                (Button::link(t!(context, "web-clinic-rows-previous"), url(previous)))
            }
            @if has_next { (Button::link(t!(context, "web-clinic-rows-next"), url(next))) }
        });
    }
    Ok(card)
}
