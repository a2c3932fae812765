//! Returns a discharged patient to their own facility: to an appointment, to a bed, or to neither.

use super::page::ReferralView;
use crate::components::{datetime, forms, hours, layout, places};
use crate::limits::{DAYS_SHOWN, SLOTS_FETCHED};
use crate::request::calls::single_candidate;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::translation::capitalize;
use calendar::LocalDate;
use i18n::{Message, t};
use maud::{Markup, html};
use wire::convert::need::ward_excludes_age;
use wire::time::timestamp;
use wire::v1::{self, Quota, ReturnReason};

const PAGE: &str = "referral-return";

/// The reasons for booking nothing. A death has its own page, where it can be undone.
const REASONS: [(ReturnReason, Message); 5] = [
    (ReturnReason::NotNeeded, t!("web-referral-not-needed")),
    (ReturnReason::FollowedHere, t!("web-referral-followed-here")),
    (ReturnReason::Declined, t!("web-referral-declined")),
    (ReturnReason::OriginUnable, t!("web-referral-origin-unable")),
    (ReturnReason::Other, t!("web-referral-other-reason")),
];

/// Renders the origin's services or, for a `service`, its days or the times of its `day`.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let view = ReferralView::from_id_field(context).await?;
    if view.item.stage() != v1::ReferralStage::ReturnOwed {
        return layout::redirect(&super::url(view.item.id));
    }
    let origin = view.directory.get(&view.item.origin);
    let choices = if context.fields.has("service") {
        Box::pin(render_slots(context, origin)).await?
    } else {
        Box::pin(render_services(context, &view, origin)).await?
    };
    let body = html! {
        div.card { (view.render_patient(context)) }
        p { (t!(context, "web-referral-returns-to")) " " (places::facility_label(origin)) }
        (choices)
        div.actions { (view.back_link(context)) }
    };
    context.page(t!(context, "web-referral-arrange-return"), body)
}

async fn render_services(
    context: &RequestContext<'_>,
    view: &ReferralView,
    origin: &v1::Facility,
) -> Result<Markup, PageError> {
    let id = with("id", view.item.id);
    let mut wards: Vec<v1::Capacity> = rpc_list!(
        context,
        Capacities
            .list_capacities(ListCapacitiesRequest { parent: origin.name.clone() })
            .capacities
    );
    let age_years = view.patients.age_years(&view.item.name);
    wards.retain(|ward| ward.available > 0 && !ward_excludes_age(ward.kind, age_years));
    let mut clinics = Vec::new();
    for service in &origin.services {
        if let Some(v1::service_kind::Kind::Outpatient(_)) = service.kind.and_then(|it| it.kind) {
            let to = id.clone().with("service", &service.name).to_url(PAGE);
            clinics.push((context.service_label(origin, &service.name), to));
        }
    }
    let reasons = REASONS.map(|(reason, text)| (reason as i32, context.translate(text).to_owned()));
    Ok(html! {
        h2 { (t!(context, "web-referral-follow-up")) }
        @if clinics.is_empty() { p { (t!(context, "web-referral-no-clinics")) } }
        (forms::link_list(clinics))
        h2 { (t!(context, "web-referral-bed-back")) }
        @if wards.is_empty() { p { (t!(context, "web-referral-no-beds")) } }
        ul.choices { @for ward in &wards { li {
            @let name = context.service_label(origin, &ward.name);
            (forms::button(PAGE, id.clone().with("place", &ward.name),
                &t!(context, "web-referral-book-bed", name)))
        } } }
        details id="waive" {
            summary { (t!(context, "web-referral-waive")) }
            p.hint { (t!(context, "web-referral-hint-waive")) }
            (forms::button_per_value(PAGE, id, "reason", reasons))
        }
    })
}

async fn render_slots(
    context: &RequestContext<'_>,
    origin: &v1::Facility,
) -> Result<Markup, PageError> {
    let service = context.fields.text("service");
    let zone = &origin.time_zone;
    let day = LocalDate::parse(context.fields.text("day")).ok();
    let midnight = |day| datetime::zone(zone).midnight(day);
    let mut response = rpc!(
        context,
        Capacities.list_slots(ListSlotsRequest {
            parent: service.to_owned(),
            earliest_time: day
                .and_then(midnight)
                .filter(|from| *from > context.now)
                .and_then(timestamp),
            latest_time: day.and_then(|day| timestamp(midnight(day.plus_days(1)?)?)),
            by_day: day.is_none(),
            page_size: if day.is_some() { SLOTS_FETCHED } else { DAYS_SHOWN },
            page_token: context.fields.text("from").to_owned(),
        })
    )?;
    response.slots.retain(|slot| !matches!(slot.quota(), Quota::App | Quota::WalkIn));
    response.slots.dedup_by_key(|slot| (slot.start_time, slot.quota));
    let id = context.fields.only(&["id"]);
    let query = context.fields.only(&["id", "service", "day"]);
    let days = response.days.iter().map(|day| {
        let label = capitalize(&context.format_date(day.start_time, zone));
        (label, query.clone().with("day", &day.date).to_url(PAGE))
    });
    Ok(html! {
        h2 { (context.service_label(origin, service)) }
        @if let Some(day) = day {
            p { (capitalize(&context.format_day(day))) ", " (context.zone_label(zone)) }
            ul.hours { @for slot in &response.slots { li {
                @let hour = datetime::format_hour(slot.start_time, zone);
                @let label = hour + &hours::quota_suffix(context, slot.quota);
                (forms::button(PAGE, id.clone().with("place", &slot.name), &label))
            } } }
        } @else { (forms::link_list(days)) }
        @if !response.next_page_token.is_empty() {
            @let to = query.clone().with("from", &response.next_page_token).to_url(PAGE);
            p { a href=(to) { (t!(context, "web-later")) } }
        } @else if response.days.is_empty() && response.slots.is_empty() {
            p { (t!(context, "web-no-slots-left")) }
        }
        p { a href=(id.to_url(PAGE)) { (t!(context, "web-referral-other-options")) } }
    })
}

/// Books the `place`, or records the `reason` for booking none.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let name = super::requested_name(context)?;
    let (candidates, reason) = match context.fields.text("place") {
        "" => (Vec::new(), context.required_field("reason")?),
        place => (single_candidate(place), 0),
    };
    let changed = rpc_write!(
        context,
        Referrals.return_referral(ReturnReferralRequest { name, candidates, reason })
    );
    let changed = changed.map_err(|failure| match failure.reason() {
        Some(v1::ErrorReason::NeedsPermission) => {
            context.input_error(t!("web-referral-return-needs-consent"))
        }
        _ => failure,
    })?;
    layout::redirect(&super::url(changed.id))
}
