//! Returns a discharged patient to their own facility: to an appointment, to a bed, or to neither.

use super::page::ReferralView;
use super::receiver_consent;
use crate::components::{booking, datetime, hours, layout};
use crate::limits::{DAYS_SHOWN, SLOTS_FETCHED};
use crate::request::calls::single_candidate;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Facts, Item, Notice};
use api::convert::consent_term;
use api::time::timestamp;
use api::v1::ErrorReason::{NeedsPermission, PermissionTooShort};
use api::v1::{self, Quota, ReturnReason};
use calendar::LocalDate;
use i18n::{Message, t};
use ledger::model::Moment;
use maud::{Html, html};
use serde::Deserialize;

const PAGE: &str = "referral-return";

/// The reasons for booking nothing. A death has its own page, where it can be undone.
const REASONS: [(ReturnReason, Message); 5] = [
    (ReturnReason::NotNeeded, t!("web-referral-not-needed")),
    (ReturnReason::FollowedHere, t!("web-referral-followed-here")),
    (ReturnReason::Declined, t!("web-referral-declined")),
    (ReturnReason::OriginUnable, t!("web-referral-origin-unable")),
    (ReturnReason::Other, t!("web-referral-other-reason")),
];

#[derive(Deserialize)]
struct Query {
    service: Option<String>,
    day: Option<String>,
    #[serde(default)]
    from: String,
}

#[derive(Deserialize)]
struct Choice {
    place: Option<String>,
    /// The day of the `place`, if it is an appointment.
    day: Option<String>,
    reason: Option<i32>,
    /// The end of the consent that the patient has just given, in seconds.
    until: Option<u64>,
}

/// Renders the origin's services or, for a `service`, its days or the times of its `day`.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let query: Query = context.form()?;
    let view = ReferralView::from_id_field(context).await?;
    if view.item.stage() != v1::ReferralStage::ReturnOwed {
        return layout::redirect(&super::url(view.item.id));
    }

    let origin = view.directory.get(&view.item.origin);
    let choices = if let Some(service) = &query.service {
        let day = query.day.and_then(|day| LocalDate::parse(&day).ok());
        let midnight = |day| datetime::zone(&origin.time_zone).midnight(day);
        let start = day.and_then(midnight).filter(|start| *start > context.now);
        let slots = rpc!(
            context,
            Capacities.list_slots(ListSlotsRequest {
                parent: service.clone(),
                earliest_time: start.and_then(timestamp),
                latest_time: day.and_then(|day| timestamp(midnight(day.plus_days(1)?)?)),
                by_day: day.is_none(),
                page_size: if day.is_some() { SLOTS_FETCHED } else { DAYS_SHOWN },
                page_token: query.from,
            })
        )?;
        let card = Card::new(context.service_label(origin, service));
        html! { (add_slots(context, card, &origin.time_zone, day, slots)?) }
    } else {
        let wards = rpc_list!(
            context,
            Capacities
                .list_capacities(ListCapacitiesRequest { parent: origin.name.clone() })
                .capacities
        );
        render_services(context, &view, wards)
    };

    let label = t!(context, "web-referral-returns-to");
    let place = Facts::default().with(label, booking::facility_lines(context, origin, false));
    let body = html! { (Card::default().part(place.rows())) (choices) };
    view.form_page(context, t!(context, "web-referral-arrange-return"), body)
}

fn render_services(
    context: &RequestContext<'_>,
    view: &ReferralView,
    mut wards: Vec<v1::Capacity>,
) -> Html {
    let id = with("id", view.item.id);
    let origin = view.directory.get(&view.item.origin);
    let mut clinics = Vec::new();
    for service in &origin.services {
        if let Some(v1::service_kind::Kind::Outpatient(_)) = service.kind.and_then(|it| it.kind) {
            let url = id.clone().with("service", &service.name).to_url(PAGE);
            clinics.push(Item::link(context.service_label(origin, &service.name), url));
        }
    }

    wards.retain(|ward| ward.available > 0 && view.item.return_wards.contains(&ward.name));
    let beds = wards.iter().map(|ward| {
        let name = context.service_label(origin, &ward.name);
        (&ward.name, t!(context, "web-referral-book-bed", name))
    });

    let reasons = REASONS.map(|(reason, text)| (reason as i32, context.translate(text)));
    html! {
        @let card = Card::new(t!(context, "web-referral-follow-up"));
        @if clinics.is_empty() { (card.body(t!(context, "web-referral-no-clinics"))) }
        @else { (card.list(clinics)) }
        @let card = Card::new(t!(context, "web-referral-bed-back"));
        @if wards.is_empty() { (card.body(t!(context, "web-referral-no-beds"))) }
        @else { (card.body(ui::answer_form(PAGE, id.clone(), "place", beds))) }
        (ui::disclosure("waive", t!(context, "web-referral-waive"), false, html! {
            p { (t!(context, "web-referral-hint-waive")) }
            (ui::answer_form(PAGE, id, "reason", reasons))
        }))
    }
}

fn add_slots(
    context: &RequestContext<'_>,
    mut card: Card,
    zone: &str,
    day: Option<LocalDate>,
    mut response: v1::ListSlotsResponse,
) -> Result<Card, PageError> {
    let id = context.fields.only(&["id"]);
    let query = context.fields.only(&["id", "service", "day"]);
    let days = response.days.iter().filter_map(|day| {
        let label = capitalize(&context.format_iso_day(&day.date)?);
        Some(Item::link(label, query.clone().with("day", &day.date).to_url(PAGE)))
    });

    response.slots.retain(|slot| !matches!(slot.quota(), Quota::App | Quota::WalkIn));
    response.slots.dedup_by_key(|slot| (slot.start_time, slot.quota));
    let mut times = Vec::new();
    for slot in &response.slots {
        let hour = datetime::format_hour(slot.start_time.required("start_time")?, zone);
        times.push((&slot.name, hour + &hours::quota_suffix(context, slot.quota)));
    }
    if let Some(day) = day {
        let date = ui::meta(&[&capitalize(&context.format_day(day)), &context.zone_label(zone)]);
        let fields = context.fields.only(&["id", "day"]);
        card = card.aside(date).body(ui::answer_form(PAGE, fields, "place", times));
    }

    Ok(card.id("slots").list(days).foot(html! {
        @if !response.next_page_token.is_empty() {
            @let url = query.with("from", &response.next_page_token).to_url(PAGE);
            (Button::link(t!(context, "web-later"), url))
        } @else if response.days.is_empty() && response.slots.is_empty() {
            p { (t!(context, "web-no-slots-left")) }
        }
        (Button::link(t!(context, "web-referral-other-options"), id.to_url(PAGE)))
    }))
}

/// Books the `place`, or records the `reason` for booking none. If the booking needs the patient's
/// consent, it asks for that first.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let name = super::requested_name(context)?;
    let choice: Choice = context.form()?;
    let (candidates, reason) = match &choice.place {
        Some(place) => (single_candidate(place), 0),
        None => (Vec::new(), choice.reason.ok_or(PageError::NotFound)?),
    };
    if let Some(until) = choice.until {
        let item = super::fetch_referral(context).await?;
        let until = Moment::from_seconds(until);
        match Box::pin(receiver_consent::grant(context, &item, &item.origin, until)).await {
            Ok(()) => {}
            Err(failure) if failure.is_outage() => return Err(failure),
            Err(failure) => return ask_consent(context, &choice, Some(failure)).await,
        }
    }

    let result = rpc_write!(
        context,
        Referrals.return_referral(ReturnReferralRequest { name, candidates, reason })
    );
    match result {
        Ok(changed) => layout::redirect(&super::url(changed.id)),
        Err(failure) if matches!(failure.reason(), Some(NeedsPermission | PermissionTooShort)) => {
            // A policy may demand more evidence than the consent that was just recorded has.
            ask_consent(context, &choice, choice.until.map(|_| failure)).await
        }
        Err(failure) => Err(failure),
    }
}

/// Asks whether the origin's institution may book the chosen place. The emergency that allowed the
/// transfer ended with the discharge.
async fn ask_consent(
    context: &RequestContext<'_>,
    choice: &Choice,
    failure: Option<PageError>,
) -> PageResult {
    let view = ReferralView::from_id_field(context).await?;
    let origin = view.directory.get(&view.item.origin);
    let zone = datetime::zone(&origin.time_zone);
    let visit = match &choice.day {
        Some(day) => LocalDate::parse(day).ok().and_then(|day| zone.midnight(day)),
        None => Some(context.now),
    };
    let until = consent_term::after_visit(visit.ok_or(PageError::NotFound)?);

    let id = context.fields.only(&["id"]);
    let content = html! {
        (ui::optional(failure.map(|it| Notice::error(it.message(context)))))
        (receiver_consent::question(context, origin, until))
        (ui::action_bar(html! {
            (Button::submit(t!(context, "web-consent-patient-consents")).main())
            (Button::link(t!(context, "web-consent-patient-declines"), id.to_url(PAGE)))
        }))
    };
    let fields = context.fields.only(&["id", "place", "day"]).with("until", until.seconds());
    let title = t!(context, "web-consent-ask-patient");
    view.form_page(context, title, Card::new(title).body(ui::form(PAGE, fields, content)))
}
