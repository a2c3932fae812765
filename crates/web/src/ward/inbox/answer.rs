//! Accepting a routine referral, for the proposed date or another, declining it, and undoing that.

use super::{Entry, PAGE, Query, Tray, filter};
use crate::components::hours::{self, SlotQuery};
use crate::components::layout;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, Flag};
use crate::translation::capitalize;
use crate::ui::{self, Button, Choices, Icon, Notice, Picker};
use crate::ward::notice;
use api::names::Name;
use api::v1::{self, ErrorReason, OfferAnswer, OfferRefusal};
use calendar::LocalDate;
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::labels;
use serde::Deserialize;
use std::collections::BTreeMap;

/// The days that fit above their times, and the most times of one day.
const DAYS_SHOWN: i32 = 8;
const TIMES_SHOWN: i32 = 500;

/// The reasons for declining that apply to an appointment.
const REASONS: [OfferRefusal; 5] = [
    OfferRefusal::DoesNotMeetCriteria,
    OfferRefusal::NeedsHigherLevel,
    OfferRefusal::NoSpecialist,
    OfferRefusal::NoEquipment,
    OfferRefusal::Other,
];

#[derive(Deserialize)]
struct Answer {
    /// The referral's ID.
    id: u64,
    offer: u32,
    /// Absent if the user declines, so that a missing reason never accepts the patient.
    accept: Flag,
    reopen: Flag,
    #[serde(default)]
    refusal: i32,
    #[serde(default)]
    slot: String,
}

/// Records an answer, and returns to the list.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let Answer { id, offer, accept, reopen, refusal, slot } = context.form()?;
    let answered = rpc_write!(
        context,
        Referrals.answer_offer(AnswerOfferRequest {
            name: Name::Referral(id).to_string(),
            offer,
            accepted: accept.is_set(),
            reopen: reopen.is_set(),
            refusal,
            slot,
        })
    );

    let next = match answered {
        Ok(_) if reopen.is_set() => filter(context).with("id", id),
        Ok(_) => filter(context).with("done", id),
        Err(error) => match error.reason() {
            Some(
                ErrorReason::OfferOver | ErrorReason::ReferralClosed | ErrorReason::AwaitingAnswer,
            ) => filter(context).with("done", id).with("late", 1),
            Some(
                ErrorReason::Taken
                | ErrorReason::Blocked
                | ErrorReason::SlotBegun
                | ErrorReason::OtherQuota
                | ErrorReason::PractitionerBusy
                | ErrorReason::UnknownAgenda,
            ) => step(context, id, "date").with("day", context.fields.text("day")).with("taken", 1),
            _ => return Err(error),
        },
    };
    layout::redirect(&next.to_url(PAGE))
}

fn step(context: &RequestContext<'_>, id: u64, name: &str) -> Fields {
    filter(context).with("id", id).with("step", name)
}

fn offer_fields(context: &RequestContext<'_>, id: u64, offer: &v1::Offer) -> Fields {
    filter(context).with("id", id).with("offer", offer.number)
}

/// Renders the link to the other dates, and the button that accepts the proposed one.
pub fn accept_buttons(context: &RequestContext<'_>, id: u64, offer: &v1::Offer) -> Html {
    let dates = step(context, id, "date").to_url(PAGE);
    let accept = Button::submit(t!(context, "web-inbox-accept")).icon(Icon::Ok).main().large();
    html! {
        (Button::link(t!(context, "web-inbox-other-date"), dates).quiet())
        @if offer.answer() == OfferAnswer::Open {
            (accept.post(PAGE, offer_fields(context, id, offer).with("accept", 1)))
        }
    }
}

pub fn decline_link(context: &RequestContext<'_>, id: u64) -> Button {
    let url = step(context, id, "decline").to_url(PAGE);
    Button::link(t!(context, "web-ward-decline"), url).icon(Icon::Close)
}

pub(super) fn undo_button(context: &RequestContext<'_>, entry: &Entry) -> Html {
    let fields = offer_fields(context, entry.id, &entry.offer).with("reopen", 1);
    notice::undo_button(context, PAGE, fields)
}

fn action_bar(context: &RequestContext<'_>, entry: &Entry, submit: Option<&str>) -> Html {
    let back = filter(context).with("id", entry.id).to_url(PAGE);
    ui::action_bar(html! {
        @if let Some(label) = submit { (Button::submit(label).main()) }
        (Button::link(t!(context, "web-referral-back"), back).quiet())
    })
}

pub(super) fn choose_reason(context: &RequestContext<'_>, entry: &Entry) -> Html {
    let reasons =
        REASONS.map(i32::from).map(|it| (it, context.cell_title(labels::offer_refusal(it))));
    let content = html! {
        (Choices::new("refusal", t!(context, "web-inbox-why"), reasons).rows().required())
        p.soft { (t!(context, "web-inbox-decline-effect")) }
        (action_bar(context, entry, Some(t!(context, "web-ward-decline"))))
    };
    html! { div.body { (ui::form(PAGE, offer_fields(context, entry.id, &entry.offer), content)) } }
}

/// Renders the service's free days, and the times of the chosen or the first one.
pub(super) async fn choose_date(
    context: &RequestContext<'_>,
    entry: &Entry,
) -> Result<Html, PageError> {
    let zone = &entry.offer.time_zone;
    let fields = context.fields.only(&["day", "since"]).with("service", &entry.offer.service);
    let query: SlotQuery = fields.deserialize().map_err(PageError::InvalidInput)?;
    let free = query.fetch(context, zone, None, DAYS_SHOWN).await?;
    let dates: Vec<_> = free.days.iter().filter_map(|it| LocalDate::parse(&it.date).ok()).collect();
    let day = query.day.or(dates.first().copied());
    let times = match day {
        Some(day) => fetch_times(context, &query, zone, day).await?,
        None => None,
    };

    let (action, label) = if entry.is_declined() {
        ("reopen", t!(context, "web-ward-undo"))
    } else {
        ("accept", t!(context, "web-inbox-accept"))
    };
    let answer =
        offer_fields(context, entry.id, &entry.offer).with(action, 1).with_some("day", day);
    let bar = action_bar(context, entry, times.is_some().then_some(label));
    let since = |date: Option<LocalDate>| step(context, entry.id, "date").with_some("since", date);
    let later = dates.last().and_then(|last| last.plus_days(1));
    let days =
        Picker::Days.form(PAGE, &since(query.since), hours::day_buttons(context, &free.days, day)?);

    Ok(html! { div.body.stack {
        @if context.fields.has("taken") { (Notice::error(t!(context, "web-inbox-slot-gone"))) }
        div.row.wrap {
            h3.grow { (t!(context, "web-inbox-other-date")) }
            @if query.since.is_some() {
                (Button::link(t!(context, "web-inbox-earliest"), since(None).to_url(PAGE)).quiet())
            }
            @if !free.next_page_token.is_empty() {
                (Button::link(t!(context, "web-later"), since(later).to_url(PAGE)).quiet())
            }
        }
        (days)
        @if times.is_none() { (Notice::warning(t!(context, "web-no-slots-left"))) }
        (ui::form(PAGE, answer, html! { (ui::optional(times)) (bar) }))
    } })
}

/// Fetches a day's free times as one group of choices per doctor, if it has any.
async fn fetch_times(
    context: &RequestContext<'_>,
    query: &SlotQuery,
    zone: &str,
    day: LocalDate,
) -> Result<Option<Html>, PageError> {
    let mut by_doctor: BTreeMap<u32, Vec<(String, String)>> = BTreeMap::new();
    for slot in query.fetch(context, zone, Some(day), TIMES_SHOWN).await?.slots {
        let label = hours::slot_label(context, &slot, zone)?;
        by_doctor.entry(slot.practitioner).or_default().push((slot.name, label));
    }
    if by_doctor.is_empty() {
        return Ok(None);
    }

    let resource = |number: u32| {
        crate::components::staff::practitioner_resource(&context.caller.facility, number)
    };
    let doctors = by_doctor.keys().filter(|it| **it != 0).map(|it| resource(*it)).collect();
    let names = context.fetch_staff_names(doctors).await;
    Ok(Some(html! { @for (practitioner, times) in by_doctor {
        @let label = capitalize(&context.format_day(day));
        @let legend = match names.get(&resource(practitioner)) {
            Some(name) => format!("{label}, {}", name.text),
            None if practitioner == 0 => label,
            None => t!(context, "web-label-practitioner", label, practitioner),
        };
        (Choices::new("slot", legend, times).required())
    } }))
}

/// Says where the referral that the user has just answered stands now, and how to correct that.
pub(super) fn render_notice(
    context: &RequestContext<'_>,
    query: &Query,
    entries: &[Entry],
) -> Html {
    let missing = query.id.filter(|id| entries.iter().all(|it| it.id != *id));
    let Some(id) = query.done.or(missing) else { return html! {} };
    let case = t!(context, "web-ward-referral-id", id);
    if query.sent.is_set() {
        return Notice::success(t!(context, "web-inbox-note-sent", case)).to_html();
    }
    let Some(entry) = entries.iter().find(|it| it.id == id && it.tray() == Tray::Answered) else {
        return Notice::warning(t!(context, "web-ward-offer-over", case)).to_html();
    };

    let offer = &entry.offer;
    let text = match (offer.answer(), offer.start_time) {
        (OfferAnswer::Refused, _) => t!(context, "web-inbox-done-declined", case),
        (OfferAnswer::Accepted, Some(start)) => {
            let time = context.date_time(start, &offer.time_zone);
            t!(context, "web-inbox-done-booked", case, time)
        }
        _ => t!(context, "web-ward-done-agreed", case),
    };
    let notice = if query.late.is_set() {
        Notice::warning(t!(context, "web-inbox-late")).advice(text)
    } else {
        Notice::success(text)
    };

    let correct = filter(context).with("tray", Tray::Answered.code()).with("id", id).to_url(PAGE);
    let remedy = html! {
        @if entry.asked.reopenable { (undo_button(context, entry)) }
        @else { (Button::link(t!(context, "web-inbox-correct"), correct)) }
    };
    notice.action(remedy).to_html()
}
