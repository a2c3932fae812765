//! A referral's need and status, as lists and its own page show them.

use crate::referrals::coordination;
use crate::referrals::status::stage_label;
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::ui::{self, Tag};
use api::v1::{self, OfferAnswer, ReferralStage as Stage};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;

pub use crate::referrals::{fetch, fetch_referral, url};

/// Returns a referral's number, after its wristband if it has one.
pub fn number(context: &RequestContext<'_>, item: &v1::Referral) -> String {
    let number = t!(context, "web-desk-referral-id", id = item.id);
    crate::referrals::with_wristband(context, number, &item.wristband)
}

/// Returns whether an offer needs the patient's consent.
pub fn needs_consent(offer: &v1::Offer) -> bool {
    offer.basis.is_some_and(|basis| basis.kind() == v1::BasisKind::ConsentRequest)
}

/// Returns the offer whose place is booked for the patient.
pub fn accepted_offer(item: &v1::Referral) -> Option<&v1::Offer> {
    if !(Stage::Accepted..=Stage::ReturnOwed).contains(&item.stage()) {
        return None;
    }
    item.offers.iter().rfind(|offer| offer.answer() == OfferAnswer::Accepted)
}

/// Renders a referral's status for a list, and the other facility that must act next.
pub fn status(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
) -> Html {
    let awaits_consent = |it: &v1::Offer| it.answer() == OfferAnswer::Agreed && needs_consent(it);
    let owner = directory.get(&item.owner_facility);

    html! {
        @if item.alert != 0 { (Tag::warning(context.cell_title(labels::bed_alert(item.alert)))) }
        @if let Some((text, _)) = coordination::refusal(item) {
            (Tag::warning(context.translate(text)))
        } @else if coordination::is_crew_unconfirmed(item) {
            (Tag::warning(t!(context, "web-transfer-alert-unconfirmed")))
        }
        @if item.offers.iter().any(awaits_consent) {
            (Tag::pending(t!(context, "web-desk-hospital-accepts")))
        } @else if item.acknowledgement.is_none() || item.stage() != Stage::Accepted {
            // An emergency's bed is booked unasked, so "accepted" would mislead.
            (Tag::plain(stage_label(context, item)))
        }
        @if let Some(current) = &item.acknowledgement { (super::ward_call::tag(context, current)) }
        @if item.owner_facility != context.caller.facility {
            (ui::meta(&[&owner.display_name, &ui::telephone(&owner.telephone)]))
        }
    }
}
