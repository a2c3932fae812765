//! The counter-referrals that a facility owes, the replies to it, and its incoming referrals.

use super::status;
use crate::components::page::Page;
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Button, Card, Icon, Item, Tag};
use api::Order as _;
use api::v1;
use i18n::t;
use maud::{Html, html};
use std::cmp::Reverse;

/// Returns the returns that the facility owes, oldest first, and the replies to it, newest first.
async fn fetch_follow_ups(
    context: &RequestContext<'_>,
) -> Result<(Vec<v1::Referral>, Vec<v1::Referral>), PageError> {
    let facility = context.own_facility().await?.name;
    let all: Vec<v1::Referral> = rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                follow_up_facility: facility.clone(),
                without_people: true,
                consistency: context.read_consistency(),
            })
            .referrals
    );
    let (mut owed, mut replies): (Vec<_>, Vec<_>) =
        all.into_iter().partition(|item| item.replying_facility == facility);
    owed.order_by_key(|item| item.since_time.map(|time| time.seconds));
    replies.order_by_key(|item| Reverse(item.since_time.map(|time| time.seconds)));
    Ok((owed, replies))
}

/// Renders links to the lists and to corrected results. It names no patient, so it records
/// no access.
pub async fn render_links(context: &RequestContext<'_>) -> Html {
    let follow_ups = Box::pin(fetch_follow_ups(context)).await;
    let documents = rpc!(
        context,
        Documents.list_document_requests(ListDocumentRequestsRequest { count_only: true })
    );
    let follow_ups = context.optional(t!("web-unavailable-follow-ups"), follow_ups);
    let documents = context.optional(t!("web-unavailable-corrections"), documents);
    let link = |title: &str, url: &str, count: usize| {
        html! { @if count > 0 { (Button::link(html! { (title) (ui::badge(count, false)) }, url)) } }
    };

    html! { div.chips id="follow-ups" data-live {
        @if let Some(count @ 1..) = documents.map(|list| list.unread_corrections) {
            @let title = t!(context, "web-care-corrected-results");
            @let label = html! { (title) ":" (ui::badge(count, true)) };
            (Button::link(label, "documents").icon(Icon::Warning))
        }
        @if let Some((owed, replies)) = follow_ups {
            (link(t!(context, "web-referral-owed"), "referrals#owed", owed.len()))
            (link(t!(context, "web-referral-replies"), "referrals#replies", replies.len()))
        }
    } }
}

/// Renders the lists.
pub(super) async fn page(context: &RequestContext<'_>) -> PageResult {
    let (owed, replies) = Box::pin(fetch_follow_ups(context)).await?;
    let mut incoming: Vec<v1::Referral> = rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                asked: context.caller.facility.clone(),
                without_people: true,
            })
            .referrals
    );
    incoming.retain(|item| replies.iter().all(|reply| reply.id != item.id));
    incoming.order_by_key(|item| (item.stage, item.urgency));
    let lists = [
        ("owed", t!("web-referral-owed"), owed),
        ("incoming", t!("web-referral-incoming"), incoming),
        ("replies", t!("web-referral-replies"), replies),
    ];
    let mut names = Vec::new();
    for (.., list) in &lists {
        names.extend(list.iter().take(ROWS_MAX).map(|item| &item.name));
    }
    let patients = context.fetch_patients(names).await;
    let body = html! { @for (anchor, title, list) in &lists {
        @let rows = list.iter().map(|item| row(context, item, patients.name(&item.name)));
        (Card::new(context.translate(*title)).live(anchor).counted_list(rows))
    } };
    Page::new(t!(context, "web-referral-all")).live("live").render(context, body)
}

fn row(context: &RequestContext<'_>, item: &v1::Referral, patient: Option<&str>) -> Item {
    let number = t!(context, "web-ward-referral-id", id = item.id);
    let age = ui::optional(item.since_time.map(|time| context.render_age(time)));
    let tags = html! { p.chips {
        (ui::triage(context, item.urgency))
        (Tag::plain(status::stage_label(context, item)))
        @if item.escalate_time.is_some() { (Tag::warning(t!(context, "web-desk-overdue-3"))) }
        @if item.question_open { (Tag::pending(t!(context, "web-referral-question-open"))) }
    } };

    Item::link(patient.unwrap_or(t!(context, "web-referral-patient")), super::url(item.id))
        .meta(&[&number, &context.need_label(item.need.as_ref()), &age])
        .detail(tags)
}
