//! A referral's page, with the receiving ward's next action.

use super::record::{self, BookingAction};
use super::{cases, incoming, offers};
use crate::components::forms;
use crate::components::layout::Layout;
use crate::referrals;
use crate::referrals::page::{PortalParts, ReferralView};
use crate::request::calls::facility_prefix;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::convert::acknowledgement::awaited;
use wire::names::last_segment;
use wire::v1::{OfferAnswer, ReferralStage as Stage};

/// Renders the referral in the `id` field. After an action on its booking, `id` is the booking's,
/// and `number` is the referral's.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let id: u64 = context.required_field("number").or_else(|_| context.required_field("id"))?;
    let item = referrals::fetch(context, id).await?;
    let view = Box::pin(ReferralView::fetch(context, item)).await?;
    let parts = PortalParts {
        header: view.render_patient(context),
        alerts: html! { @if view.item.alert != 0 {
            (forms::alert(&context.cell_title(labels::bed_alert(view.item.alert))))
        } },
        next_action: next_action(context, &view),
        ..PortalParts::default()
    };
    let body = Box::pin(view.render(context, parts)).await;
    let stream = with("id", id).to_url("referral-live");
    let layout = Layout { stream: Some(&stream), hides_title: true, ..Layout::default() };
    Ok(context.render_layout(&cases::case_number(context, &view.item.name, 0), &layout, &body))
}

fn next_action(context: &RequestContext<'_>, view: &ReferralView) -> Option<Markup> {
    let item = &view.item;
    let here = context.caller.facility.as_str();
    let mut open: Vec<_> = item.offers.iter().collect();
    open.retain(|it| it.answer() == OfferAnswer::Open && facility_prefix(&it.service) == here);
    if !open.is_empty() {
        let facility = view.directory.get(here);
        return Some(offers::render_answers(context, &item.name, &open, facility, &[]));
    }
    if view.receiver() != here {
        return None;
    }
    if awaited(item).is_some() {
        return Some(incoming::acknowledge_button(context, item));
    }
    let action = match (item.stage(), view.is_for_bed()) {
        (Stage::Accepted | Stage::TransportArranged | Stage::Departed, true) => {
            BookingAction::Arrival
        }
        (Stage::Arrived, true) => {
            let label = t!(context, "web-referral-admit");
            return Some(forms::main_button("referral-admit", with("id", item.id), label));
        }
        (Stage::Admitted, true) => BookingAction::Discharge,
        (Stage::Arrived | Stage::Admitted, false) => BookingAction::Seen,
        // Reception records the arrival for an appointment, on its day.
        _ => return None,
    };
    let back = with("number", item.id).to_url("referral");
    let booking = last_segment(&item.commitment);
    Some(html! {
        (record::main_button(context, booking, action, &back))
        @if action == BookingAction::Arrival {
            (record::earlier_arrival_form(context, booking, &back))
        }
    })
}
