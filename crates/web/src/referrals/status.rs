//! A referral's one status, its one deadline, and its hospitals.

use super::page::ReferralView;
use crate::components::offers::best_per_facility;
use crate::components::{booking, datetime, pathway, places};
use crate::request::context::RequestContext;
use crate::ui::{self, Card, Countdown, Facts, Item, Tag};
use api::names::NameField;
use api::v1::{self, BedAlert, OfferAnswer, ReferralStage as Stage, TreatmentTier};
use i18n::t;
use ledger::model::Moment;
use maud::{Html, html};
use output::tables::labels;

/// Returns the nearest deadline that the patient's care depends on.
pub fn deadline(context: &RequestContext<'_>, view: &ReferralView) -> Option<Countdown<'static>> {
    let item = &view.item;
    let open = item.offers.iter().filter(|offer| offer.answer() == OfferAnswer::Open);
    let of_stage = match item.stage() {
        Stage::Offered => {
            let times = open.filter_map(|offer| offer.deadline_time);
            (times.min_by_key(|time| time.seconds), t!("web-referral-due-answer"))
        }
        Stage::Requested | Stage::Searching | Stage::ReturnOwed => {
            (item.escalate_time.or(item.deadline_time), t!("web-referral-due"))
        }
        _ if view.is_due() && view.is_for_bed() => (item.expected_time, t!("web-booking-arrive")),
        _ => return None,
    };

    // A missed treatment limit is a warning on the status, and must not hide when the bed is lost.
    let limit = treatment_limit(view).filter(|it| *it > context.now).and_then(api::time::timestamp);
    let all = [of_stage, (limit, t!("web-referral-due-treatment"))]
        .into_iter()
        .filter_map(|(time, label)| Some((time?, context.translate(label))));
    let (time, label) = all.min_by_key(|(time, _)| time.seconds)?;

    // A full date would wrap on a phone, and push the next action off the first screen.
    let clock = format!("{label}: {}", context.format_near_time(time, &item.time_zone));
    Some(Countdown { clock, ..context.deadline(time, &item.time_zone) })
}

/// Returns the limit of the preferred treatment, while the patient is on the way to it.
fn treatment_limit(view: &ReferralView) -> Option<Moment> {
    let item = &view.item;
    let treatment = item.treatment.as_ref().filter(|it| it.tier() == TreatmentTier::Primary)?;
    let start = item.need.as_ref()?.onset_time.or(item.request_time)?;
    view.is_due().then(|| datetime::moment(start).plus_seconds(treatment.limit_seconds.into()))
}

/// Names a referral's stage and, if it is closed, the reason.
pub fn stage_label(context: &RequestContext<'_>, item: &v1::Referral) -> String {
    let stage = context.cell_title(labels::referral_stage(item.stage));
    match item.close_reason {
        0 => stage,
        reason => format!("{stage}: {}", context.cell_text(labels::close_reason(reason))),
    }
}

/// Renders the status and the hospitals. `notes` are a portal's own remarks about them.
pub fn card(context: &RequestContext<'_>, view: &ReferralView, notes: &Html) -> Card {
    let item = &view.item;
    let title = match (item.stage(), item.alert()) {
        (Stage::Accepted, BedAlert::OutOfService | BedAlert::NoBed) => {
            t!(context, "web-referral-bed-lost")
        }
        // An emergency's bed is booked unasked, so "accepted" would mislead.
        (Stage::Accepted, _) if view.is_for_bed() => t!(context, "web-booking-bed-booked"),
        (Stage::Offered, _) => t!(context, "web-referral-no-place-yet"),
        _ => &stage_label(context, item),
    };
    let warning = if treatment_limit(view).is_some_and(|limit| limit <= context.now) {
        Some(t!(context, "web-referral-treatment-late"))
    } else {
        (item.escalate_time.is_some() && item.alert == 0).then(|| t!(context, "web-desk-overdue-3"))
    };

    let is_open = |it: &&v1::Offer| matches!(it.answer(), OfferAnswer::Open | OfferAnswer::Agreed);
    let proposed = item
        .offers
        .iter()
        .find(is_open)
        .filter(|_| item.routine)
        .and_then(|it| Some(context.date_time(it.start_time?, &it.time_zone)));
    let facts = facts(context, view, &context.caller.facility)
        .with_some(t!(context, "web-inbox-proposed"), proposed);

    Card::new(title)
        .live("status")
        .aside(ui::optional(warning.map(Tag::warning)))
        .body(facts)
        .part(html! { @if !ui::is_empty(notes) { div.foot.chips { (notes) } } })
}

/// Returns the hospitals and the booked place. It leaves out a sender that is the `reader`.
pub fn facts(context: &RequestContext<'_>, view: &ReferralView, reader: &str) -> Facts {
    let item = &view.item;
    let describe =
        |name: &str| booking::facility_lines(context, view.directory.get(name), view.is_due());
    let is_return = item.stage() == Stage::Returned;
    let receiver = Some(view.receiver()).filter(|name| !name.is_empty());
    let origin = Some(&*item.origin).filter(|it| !it.is_empty() && (is_return || *it != reader));
    let role = if is_return { t!("web-referral-returns-to") } else { t!("web-referral-sender") };
    let mut facts = Facts::default()
        .with_some(t!(context, "web-referral-receiver"), receiver.map(describe))
        .with_some(context.translate(role), origin.map(describe));

    let offer = view.accepted_offer().filter(|_| item.stage() < Stage::ReturnOwed);
    let service = view.booking.as_ref().map(|it| &it.service).or(offer.map(|it| &it.service));
    let place = html! { @if let Some(service) = service {
        @let facility = view.directory.get(service);
        b { (context.service_label(facility, service)) } " "
        @if let Some(booking) = &view.booking {
            @if let Some(time) = booking.slot_start_time.or(booking.deadline_time) { p {
                @if booking.slot_start_time.is_none() { (t!(context, "web-booking-arrive")) ": " }
                (context.date_time(time, &facility.time_zone))
            } }
            " " small { (t!(context, "web-desk-booking-id", id = booking.id)) }
        }
        @if is_return && item.origin != context.caller.facility {
            small.screen { (t!(context, "web-referral-change-return")) }
        }
    } };
    let treatment = item.treatment.as_ref().map(|it| pathway::treatment_label(context, it));
    let place = html! { (place) @if let Some(treatment) = treatment { p { (treatment) } } };
    facts = facts.with(t!(context, "web-referral-place"), place);
    booking::with_basis(
        context,
        facts,
        offer.and_then(|offer| offer.basis),
        item.consent_due_time.is_some(),
    )
}

/// Renders the other hospitals: those that were asked, and the nearest that can stabilise.
pub fn other_hospitals(context: &RequestContext<'_>, view: &ReferralView) -> Html {
    let item = &view.item;
    let is_other = |ward: &str| !ward.is_empty() && ward.facility_name() != view.receiver();
    let row = |ward: &str| {
        let v1::Facility { display_name, institution, telephone, .. } = view.directory.get(ward);
        let institution = places::institution_label(institution);
        Item::new(display_name).meta(&[&institution, &ui::telephone(telephone)])
    };
    let mut offers = best_per_facility(&item.offers);
    offers.retain(|offer| is_other(&offer.service) && item.replying_facility.is_empty());
    let asked = offers.iter().map(|offer| {
        row(&offer.service).detail(Tag::plain(html! {
            @if offer.answer() == OfferAnswer::Ended { (t!(context, "web-referral-offer-ended")) }
            @else { (context.cell_title(labels::offer_answer(offer.answer))) }
            @if offer.refusal > 0 { ": " (context.cell_text(labels::offer_refusal(offer.refusal))) }
        }))
    });

    html! {
        @if is_other(&item.stabilising_ward) {
            @let card = Card::new(t!(context, "pathway-stabilising-title"));
            (card.list([row(&item.stabilising_ward)]))
        }
        @if !offers.is_empty() {
            (Card::new(t!(context, "web-desk-facilities-contacted")).counted_list(asked))
        }
    }
}
