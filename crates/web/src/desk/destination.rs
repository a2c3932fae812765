//! The alerts about a referral's destination, and the buttons that change it.

use super::referral;
use crate::components::{forms, pathway, places, suspensions};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::with;
use i18n::t;
use maud::{Markup, html};
use output::tables::{diversion, labels};
use wire::names::last_segment;
use wire::v1::{self, BedAlert, ReferralStage as Stage};

/// Books `ward` for a referral, in place of its current bed.
pub async fn redirect(
    context: &RequestContext<'_>,
    id: u64,
    ward: &str,
) -> Result<v1::ReferralChangeResponse, PageError> {
    let name = format!("referrals/{id}");
    let ward = ward.to_owned();
    let expected_tier = pathway::expected_tier(context)?;
    rpc_write!(
        context,
        Referrals.redirect_referral(RedirectReferralRequest { name, ward, expected_tier })
    )
}

/// Renders the referral's alert and the wards to which the desk can redirect it. The `chosen` field
/// names a ward that the clerk chose without knowing that the patient already had a bed.
/// `preferred` lists the capabilities of the pathway's preferred treatment.
pub fn render(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
    preferred: &[String],
    chosen_tier: i32,
) -> Markup {
    let button = |ward: &str, tier: i32, label: &str| {
        forms::button("referral", with("id", item.id).with("ward", ward).with("tier", tier), label)
    };
    let redirect_button = |ward: &str, tier: i32| {
        let name = &directory.get(ward).display_name;
        button(ward, tier, &t!(context, "web-desk-redirect-to", name))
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
    let has_treatment = tier != 0
        && referral::accepted_offer(item).is_some()
        && !has_no_bed(item)
        && !suspensions::concerns_treatment(item.alert());
    html! {
        @if let Some(advice) = advice { div.card {
            (forms::alert(&context.cell_title(labels::bed_alert(item.alert))))
            p { (context.translate(advice)) }
            @if let Some(ward) = &item.alternative {
                @let facility = directory.get(&ward.service);
                @let duration = context.travel_time(ward.way_seconds, ward.travel_measured);
                p {
                    (t!(context, "web-desk-alternative-travel", duration)) " "
                    (places::facility_label(facility)) " "
                    (context.wait_on_arrival(ward.wait_seconds))
                }
                (pathway::render_alternative(context, ward, facility))
                (redirect_button(&ward.service, pathway::alternative_tier(ward)))
            } @else if has_no_bed(item) {
                p { (t!(context, "web-desk-no-alternative")) }
            }
        } }
        @if let Some(offer) = referral::accepted_offer(item) {
            @let facility = directory.get(&offer.service);
            (render_limitations(context, item, facility, &offer.service, preferred))
        }
        @if offers_chosen && tier != 0 && chosen_tier > tier {
            (forms::alert(t!(context, "pathway-chosen-is-worse")))
        }
        @if offers_chosen { div.actions { (redirect_button(chosen, chosen_tier)) } }
        @if !item.own_ward.is_empty() { div.card.row.screen {
            @if has_treatment { (forms::alert(t!(context, "pathway-transfer-gains-nothing"))) }
            @else { p { (t!(context, "web-desk-own-ward-has-bed")) } }
            (button(&item.own_ward, tier, t!(context, "web-desk-use-own-ward")))
        } }
    }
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
) -> Markup {
    let Some(need) = &item.need else { return html! {} };
    if item.stage() >= Stage::Arrived || !matches!(need.kind, Some(v1::need::Kind::Bed(_))) {
        return html! {};
    }
    let mut required = need.capabilities.clone();
    required.extend(item.treatment.iter().flat_map(|it| it.capabilities.clone()));
    required.sort_unstable();
    required.dedup();
    let mut relevant = facility.suspensions.clone();
    relevant.retain(|it| it.ward.is_empty() || it.ward == last_segment(ward));
    relevant.retain(|it| {
        it.capability.is_empty()
            || required.contains(&it.capability)
            || preferred.contains(&it.capability)
    });
    let is_declared =
        |code: &str| facility.capabilities.iter().any(|it| it.code == code && !it.absent);
    html! {
        (suspensions::render_all(context, &relevant))
        @for code in required.iter().filter(|code| !is_declared(code)) {
            @let name = context.cell_title(diversion::capability(code));
            @let status = context.cell_text(diversion::capability_status(facility, code));
            p.late { (t!(context, "diversion-confirm-by-telephone", name, status)) }
        }
    }
}
