//! The inbox's trays and their rows.

use super::{Entry, PAGE, Tray, filter};
use crate::components::datetime;
use crate::components::patients::{headline, reason_start};
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::translation::capitalize;
use crate::ui::{self, Button, Field, Icon, Item, TabLink, Tag};
use api::names::NameField;
use api::v1::{self, OfferAnswer};
use i18n::t;
use maud::{Html, html};
use std::collections::BTreeSet;

pub(super) struct List<'a> {
    pub facility: &'a v1::Facility,
    pub entries: &'a [Entry],
    pub tray: Tray,
    pub selected: Option<&'a Entry>,
    /// The form that selects one service.
    pub services: Html,
}

impl List<'_> {
    pub async fn render(&self, context: &RequestContext<'_>) -> Result<Html, PageError> {
        let mut shown: Vec<_> = self.entries.iter().filter(|it| it.tray() == self.tray).collect();
        let count = shown.len().saturating_sub(ROWS_MAX);
        shown.truncate(ROWS_MAX);
        let cases =
            shown.iter().filter(|it| !it.is_declined()).map(|it| &it.asked.referral).collect();
        let patients = context.fetch_patients(cases).await;
        let origins = shown.iter().map(|it| &it.asked.origin).collect();
        let origins = context.fetch_directory(origins).await?;

        let label = |entry: &Entry| context.service_label(self.facility, &entry.offer.service);
        let is_mixed = self.entries.windows(2).any(|it| it[0].offer.service != it[1].offer.service);
        let mut rows = Vec::new();
        for entry in shown {
            let summary = patients.summary(&entry.asked.referral);
            let person = ui::optional(summary.map(|it| headline(context, Some(it))));
            let service = ui::optional(is_mixed.then(|| label(entry)));
            let url = filter(context).with("tray", self.tray.code()).with("id", entry.id);
            let row = Item::link(title(context, entry, summary), url.to_url(PAGE))
                .selected(self.selected.is_some_and(|it| it.id == entry.id))
                .meta(&[&person, &service, &origins.get(&entry.asked.origin).display_name]);
            rows.push(row.end(status_tag(context, entry)?));
        }

        Ok(html! { div.card id="trays" {
            div.head.row id="inbox-title" data-live {
                h1.grow { @match self.entries.first().filter(|_| !is_mixed) {
                    Some(entry) => (label(entry)),
                    None => (t!(context, "web-inbox-title")),
                } }
                @if self.tray != Tray::Answered { small { (t!(context, "web-inbox-order")) } }
            }
            (self.services)
            div id="tray-tabs" data-live { (self.tabs(context)) }
            div id="tray" data-live {
                @if rows.is_empty() {
                    @let advice = t!(context, "web-inbox-empty-advice");
                    (ui::empty_state(Icon::Ok, t!(context, "web-inbox-empty"), advice))
                } @else { ul.list { @for row in &rows { (row) } } }
                @if count > 0 { p.foot { (t!(context, "web-inbox-more", count)) } }
            }
        } })
    }

    fn tabs(&self, context: &RequestContext<'_>) -> Html {
        let links = Tray::ALL.map(|tray| {
            let label = match tray {
                Tray::Open => t!(context, "web-inbox-tray-open"),
                Tray::Waiting => t!(context, "web-inbox-tray-waiting"),
                Tray::Answered => t!(context, "web-inbox-tray-answered"),
            };
            let url = filter(context).with("tray", tray.code()).to_url(PAGE);
            let link = TabLink::new(label, url, tray == self.tray);
            let count = self.entries.iter().filter(|it| it.tray() == tray).count();
            if count == 0 || tray == Tray::Answered { link } else { link.count(count, false) }
        });
        ui::tabs(t!(context, "web-inbox-title"), links)
    }
}

/// Renders the choice of a service, if several have referrals or one is chosen.
pub(super) fn service_filter(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    entries: &[Entry],
) -> Html {
    let chosen = context.fields.text("clinic");
    let mut names: BTreeSet<_> = entries.iter().map(|it| &it.offer.service).collect();
    names.extend(facility.services.iter().map(|it| &it.name).filter(|it| it.code() == chosen));
    if names.len() < 2 && chosen.is_empty() {
        return html! {};
    }

    let mut options = vec![("", t!(context, "web-inbox-all-services").to_owned())];
    options.extend(names.into_iter().map(|it| (it.code(), context.service_label(facility, it))));
    let select = Field::select("clinic", t!(context, "web-inbox-service"), options)
        .value(chosen)
        .hide_label()
        .button(Button::submit(t!(context, "web-inbox-show")));
    ui::filter_form(PAGE, &context.fields.only(&["tray"]), select)
}

/// Returns the start of the reason for a referral or, without one, its number.
pub(super) fn title(
    context: &RequestContext<'_>,
    entry: &Entry,
    summary: Option<&v1::CaseSummary>,
) -> String {
    match summary {
        Some(summary) if !summary.reason.is_empty() => capitalize(&reason_start(&summary.reason)),
        _ => t!(context, "web-ward-referral-id", id = entry.id),
    }
}

/// Returns the time left to answer, or the answer.
fn status_tag(context: &RequestContext<'_>, entry: &Entry) -> Result<Tag, PageError> {
    let deadline = entry.offer.deadline_time.required("deadline_time")?;
    let zone = datetime::zone(&entry.offer.time_zone);
    let last_day = zone.to_local(datetime::moment(deadline)).date;
    let is_whole_day = zone.to_local(datetime::moment(deadline).plus_seconds(1)).date > last_day;

    Ok(match (entry.offer.answer(), entry.asked.working_days_left) {
        // An early slot, or a policy without working days, ends the offer during a day.
        (OfferAnswer::Open, _) if !is_whole_day => {
            let time = context.format_short_time(deadline, &entry.offer.time_zone);
            Tag::warning(t!(context, "web-inbox-due-at", time)).icon(Icon::Time)
        }
        (OfferAnswer::Open, 0) => Tag::warning(t!(context, "web-inbox-due-today")).icon(Icon::Time),
        (OfferAnswer::Open, days) => Tag::plain(t!(context, "web-inbox-working-days", days)),
        (OfferAnswer::Agreed, _) => Tag::pending(t!(context, "web-inbox-agreed")),
        (OfferAnswer::Refused, _) => Tag::plain(t!(context, "web-inbox-declined")),
        _ => Tag::good(t!(context, "web-inbox-booked")),
    })
}
