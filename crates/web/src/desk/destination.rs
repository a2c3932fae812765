//! The alerts about a referral's destination, and the buttons that change it.

use super::comparison::{Comparison, Hospital, SendForm};
use super::{onset, referral};
use crate::components::pathway::{is_declared, own_ward_notice};
use crate::components::{places, suspensions};
use crate::referrals::{redirect_fields, ward_fit};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::ui::{self, Button, Card, Item, Notice, Tag};
use api::names::NameField;
use api::v1::{self, BedAlert, ReferralStage as Stage};
use i18n::t;
use maud::{Html, html};
use output::tables::{diversion, labels};

/// Renders the referral's alert and the wards to which the desk can redirect it. The `chosen` field
/// names a ward that the clerk chose without knowing that the patient already had a bed.
/// `preferred` lists the capabilities of the pathway's preferred treatment.
pub fn render(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
    preferred: &[String],
    chosen_tier: i32,
) -> Html {
    let button = |ward: &str, tier: i32, label: &str| {
        let fields = redirect_fields(item, ward).with("tier", tier);
        Button::submit(label).post("referral", fields)
    };
    let advice = match item.alert() {
        BedAlert::Unspecified => None,
        _ if item.stage() == Stage::Arrived => Some(t!("diversion-advice-arrived")),
        BedAlert::OutOfService | BedAlert::NoBed => Some(t!("web-desk-decide-destination")),
        BedAlert::Suspended
        | BedAlert::LacksCapability
        | BedAlert::OutsideHours
        | BedAlert::Unsuitable => Some(t!("diversion-advice")),
        BedAlert::PastTimeLimit => Some(t!("pathway-past-limit-advice")),
        BedAlert::DestinationChanged => Some(t!("web-desk-tell-ambulance")),
        BedAlert::ReferredAgain | BedAlert::AlreadySent => Some(t!("web-desk-confirm-whereabouts")),
    };
    let chosen = context.fields.text("chosen");
    let offers_chosen = !chosen.is_empty()
        && item.stage() < Stage::Arrived
        && referral::accepted_offer(item).is_some_and(|offer| offer.service != chosen);
    let tier = item.treatment.as_ref().map_or(0, |it| it.tier);
    let treated = item.treatment.iter().flat_map(|it| &it.capabilities);

    let current = referral::accepted_offer(item)
        .map(|offer| {
            let facility = directory.get(&offer.service);
            (facility, render_limitations(context, item, facility, &offer.service, preferred))
        })
        .filter(|(_, limitations)| advice.is_some() || !ui::is_empty(limitations))
        .map(|(facility, limitations)| {
            Item::new(t!(context, "web-desk-current-destination"))
                .meta(&[&ui::optional(advice.map(|_| &facility.display_name))])
                .detail(html! { div.chips { (limitations) } })
                .end(ui::optional(Button::call(&facility.telephone)))
        });
    let card = match &item.alternative {
        Some(ward) => Some(alternative_card(context, item, ward, directory, preferred)),
        None if has_no_bed(item) => Some(Card::new(t!(context, "web-desk-no-alternative"))),
        None => current.is_some().then(Card::default),
    };

    html! {
        @if let Some(advice) = advice {
            (Notice::error(context.cell_title(labels::bed_alert(item.alert)))
                .advice(context.translate(advice)))
        }
        (render_ward_fit(context, item, directory))
        @if let Some(card) = card { (card.id("destinations").list(current)) }
        @if offers_chosen {
            @let name = &directory.get(chosen).display_name;
            (Notice::warning(if tier != 0 && chosen_tier > tier {
                t!(context, "pathway-chosen-is-worse")
            } else {
                t!(context, "web-desk-destination-unchanged")
            }).action(button(chosen, chosen_tier, &t!(context, "web-desk-redirect-to", name))))
        }
        @if !item.own_ward.is_empty() { div.screen {
            @let origin = directory.get(&item.own_ward);
            (own_ward_notice(context, origin, &item.own_ward, treated)
                .action(button(&item.own_ward, tier, t!(context, "web-desk-use-own-ward"))))
        } }
    }
}

/// Warns if the booked ward is not one that is meant for the patient.
fn render_ward_fit(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
) -> Html {
    let Some((need, offer)) = item.need.as_ref().zip(referral::accepted_offer(item)) else {
        return html! {};
    };
    let kind = places::service_kind(directory.get(&offer.service), &offer.service);
    let drawbacks = ward_fit::drawbacks(context, need, kind, item.ward_fit());

    html! { @if !drawbacks.is_empty() {
        (Notice::warning(html! { @for drawback in &drawbacks { (drawback) " " } }))
    } }
}

fn alternative_card(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    ward: &v1::DecisionRow,
    directory: &FacilityDirectory,
    preferred: &[String],
) -> Card {
    let need = item.need.as_ref();
    let hospital = Hospital {
        facility: directory.get(&ward.service),
        travel_seconds: ward.way_seconds,
        has_road: true,
        wait_seconds: ward.wait_seconds,
        treatment: ward.treatment.as_ref(),
        in_time: None,
        checked: need.map_or(&[], |need| &need.capabilities),
        caveats: Vec::new(),
    };

    // Travel is measured from the start, so after the departure it gives no time of arrival.
    let has_left = item.journey.is_some_and(|it| it.state() != v1::journey::State::NotLeft);
    let start = need.and_then(|need| need.onset_time).or(item.request_time);
    let has_limit = ward.treatment.is_some() && !has_left;
    let elapsed_seconds = has_limit.then(|| onset::elapsed_seconds(context, start));
    let mut comparison = Comparison {
        context,
        preferred,
        elapsed_seconds,
        scale_seconds: 0,
        has_preparation: false,
        zone: &item.time_zone,
    };
    comparison.fit(&hospital);

    let form = SendForm {
        id: format!("divert-{}", ward.service_number),
        action: "referral",
        fields: redirect_fields(item, &ward.service),
        label: t!(context, "web-desk-divert-here"),
        is_recommended: true,
    };
    let mut row = comparison.row(&hospital);
    row.is_recommended = true;
    row.action = comparison.confirm_button(&hospital, &form);
    if has_left {
        row.time = format!("{} min", hospital.seconds_to_treatment().div_ceil(60));
        row.caption = html! { (t!(context, "web-desk-from-start")) };
    }

    Card::new(t!(context, "web-desk-best-alternative")).aside(comparison.legend()).list([row])
}

/// Whether the booked ward has no bed for the patient.
pub fn has_no_bed(item: &v1::Referral) -> bool {
    matches!(item.alert(), BedAlert::OutOfService | BedAlert::NoBed)
}

/// Renders the suspensions that concern a patient on the way to a bed, and the required
/// capabilities that the destination has not declared.
fn render_limitations(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    facility: &v1::Facility,
    ward: &str,
    preferred: &[String],
) -> Html {
    let Some(need) = &item.need else { return html! {} };
    if item.stage() >= Stage::Arrived || !matches!(need.kind, Some(v1::need::Kind::Bed(_))) {
        return html! {};
    }
    let mut required = need.capabilities.clone();
    required.extend(item.treatment.iter().flat_map(|it| it.capabilities.clone()));
    required.sort_unstable();
    required.dedup();
    let mut relevant = facility.suspensions.clone();
    relevant.retain(|it| it.ward.is_empty() || it.ward == ward.code());
    relevant.retain(|it| {
        it.capability.is_empty()
            || required.contains(&it.capability)
            || preferred.contains(&it.capability)
    });

    html! {
        (suspensions::render_all(context, &relevant))
        @for code in required.iter().filter(|code| !is_declared(facility, code)) {
            @let name = context.cell_title(diversion::capability(code));
            @let status = context.cell_text(diversion::capability_status(facility, code));
            (Tag::warning(t!(context, "diversion-confirm-by-telephone", name, status)))
        }
    }
}
