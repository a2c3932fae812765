//! Incoming requests for a place. Each patient gets one card, even if the referral was offered to
//! several of the facility's services.

use super::cases::{self, Cases};
use super::patient::{self, Patient};
use super::wards::Ward;
use super::{inbox, notice};
use crate::components::patients::boxed_reason;
use crate::components::tabs::{self, Tab};
use crate::components::{datetime, layout, pathway, places};
use crate::referrals::{self, ward_fit};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Icon, Notice, Tag};
use api::names::{Name, NameField};
use api::v1;
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::labels;
use serde::Deserialize;

/// Renders links to the urgent requests for appointments and to the routine ones, which could
/// expire unseen while a clinic's staff work on another page.
pub async fn render_appointment_alert(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
) -> Html {
    let offers = fetch_open(context, facility).await;
    let Some(mut offers) = context.optional(t!("web-unavailable-requests"), offers) else {
        return html! { div id="requests" data-live {} };
    };

    let count = offers.iter().filter(|it| it.routine).count();
    let is_due = offers.iter().any(|it| it.routine && it.working_days_left == 0);
    let inbox = html! { a href=(inbox::PAGE) { (t!(context, "web-inbox-pending", count)) } };
    offers.retain(|it| {
        let kind = it.need.as_ref().and_then(|need| need.kind.as_ref());
        !it.routine && !matches!(kind, Some(v1::need::Kind::Bed(_)))
    });
    let offers_count = offers.chunk_by(|one, other| one.referral == other.referral).count();
    let (_, board) = Tab::Requests.link(context);
    let link =
        html! { a href=(board) { (t!(context, "web-ward-see-requests-place", offers_count)) } };

    // Reception hears of routine referrals only on their last day.
    let has_inbox = tabs::for_user(context).contains(&Tab::Inbox);
    html! { div id="requests" data-live {
        @if offers_count > 0 { (Notice::warning(link)) }
        @if is_due { (Notice::warning(inbox).advice(t!(context, "web-inbox-last-day"))) }
        @else if count > 0 && has_inbox { p { (inbox) } }
    } }
}

async fn fetch_open(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
) -> Result<Vec<v1::AskedOffer>, PageError> {
    Ok(rpc_list!(
        context,
        Referrals.list_offers(ListOffersRequest { parent: facility.name.clone() }).offers
    ))
}

/// Fetches the patients, in the order of [`Cases::offers_by_patient`].
pub async fn fetch_patients(
    context: &RequestContext<'_>,
    cases: &Cases,
) -> Result<Vec<Patient>, PageError> {
    let requests = cases.offers_by_patient();
    let records = requests.iter().map(|all| (cases.referral(&all[0].referral), None)).collect();
    patient::fetch_all(context, records).await
}

/// Renders the requests.
pub fn render_all(
    context: &RequestContext<'_>,
    cases: &Cases,
    patients: &[Patient],
    wards: &[Ward],
) -> Html {
    let card = |(all, patient): (&[v1::AskedOffer], &Patient)| {
        let asked = &all[0];
        let offers: Vec<_> = all.iter().filter_map(|asked| asked.offer.as_ref()).collect();
        let deadlines = offers.iter().filter_map(|offer| offer.deadline_time);
        let due = deadlines.min_by_key(|time| datetime::moment(*time));
        let number = cases::case_link(context, &asked.referral, 0);
        let waited = asked.request_time.map(|time| context.render_age(time));
        let reason = patient.summary.as_ref().map(|summary| boxed_reason(&summary.reason));
        let phone = patient.origin.as_ref().map(|origin| ui::telephone(&origin.telephone));

        html! { li.card.pad.column {
            div.row {
                div.grow.stack.tight {
                    div.chips {
                        (ui::triage(context, asked.urgency))
                        (pathway::render(context, asked.need.as_ref(), None))
                        (ward_fit::patient_tags(context, asked.need.as_ref()))
                        (Tag::plain(context.need_label(asked.need.as_ref())))
                    }
                    h3.big { (patient.headline(context)) }
                }
                (ui::optional(due.map(|time| context.deadline(time, &cases.facility.time_zone))))
            }
            @if offers.iter().any(|offer| patient.is_wrong_age(&cases.facility, &offer.service)) {
                (Notice::warning(t!(context, "web-ward-age-mismatch")))
            }
            (ui::Facts::default().with_some(t!(context, "web-ward-reason"), reason))
            div.grow {
                (patient.sent_by(context))
                (ui::meta(&[&number, &ui::optional(waited), &ui::optional(phone)]))
            }
            (render_answers(context, &asked.referral, &offers, &cases.facility, wards))
        } }
    };

    let requests = cases.offers_by_patient().into_iter().zip(patients);
    html! { div.column id="offers" data-live {
        h2 { (t!(context, "web-ward-requests-place")) (ui::badge(patients.len(), false)) }
        @if patients.is_empty() { (ui::panel(t!(context, "web-ward-no-requests"))) }
        @else { ul.tiles { @for request in requests { (card(request)) } } }
    } }
}

/// Renders an accept button for each service that received an offer, all but the first in a menu,
/// and one link that declines all the offers.
pub fn render_answers(
    context: &RequestContext<'_>,
    referral: &str,
    offers: &[&v1::Offer],
    facility: &v1::Facility,
    wards: &[Ward],
) -> Html {
    let id = referral.id();
    let mut buttons = offers.iter().enumerate().map(|(index, offer)| {
        let ward = wards.iter().find(|ward| ward.capacity.name == offer.service);
        let label = html! { span {
            (t!(context, "web-ward-accept")) " "
            small {
                (context.service_label(facility, &offer.service))
                @if let Some(start) = offer.start_time {
                    ", " (context.date_time(start, &offer.time_zone))
                } @else if offer.kind() == v1::OfferKind::Held {
                    " (" (t!(context, "web-ward-place-held")) ")"
                } @else if let Some(ward) = ward {
                    " (" (t!(context, "web-ward-available-offered", offered = ward.free())) ")"
                }
            }
        } };
        let button = Button::submit(label).icon(Icon::Ok).main_if(index == 0);
        button.post("offer", with("id", id).with("offer", offer.number))
    });

    html! { div.answers {
        (ui::optional(buttons.next()))
        (Button::link(t!(context, "web-ward-decline"), with("id", id).to_url("refuse")))
        (ui::action_menu(context, &format!("offers-{id}"), html! { @for it in buttons { (it) } }))
    } }
}

#[derive(Deserialize)]
struct Answer {
    /// The referral's ID.
    id: u64,
    offer: Option<u32>,
    refusal: Option<i32>,
}

/// Asks for the reason for declining.
pub async fn decline_form(context: &RequestContext<'_>) -> PageResult {
    let Answer { id, .. } = context.form()?;
    let reasons = super::options::<v1::OfferRefusal>(context, labels::offer_refusal);

    let inputs = html! {
        (Notice::warning(t!(context, "web-ward-decline-is-final")))
        @for (reason, label) in reasons { (Button::submit(label).large().value("refusal", reason)) }
        (Button::link(t!(context, "web-ward-change-nothing"), HOME).quiet())
    };
    let form = ui::form("offer", context.fields.only(&["id", "offer"]), inputs);
    context.page(&t!(context, "web-ward-referral-reason-declining", id), ui::panel(form))
}

/// Accepts the offer in the `offer` field, or declines it with the reason in `refusal`. Declining
/// without an `offer` declines all of the referral's offers to this facility.
///
/// Only offers that are still open are answered. Otherwise a resubmitted form would get the
/// original response to its request ID, even if the offer has changed since.
pub async fn answer(context: &RequestContext<'_>) -> PageResult {
    let Answer { id, offer: chosen, refusal } = context.form()?;
    let accepted = refusal.is_none();
    if accepted && chosen.is_none() {
        return Err(PageError::NotFound);
    }

    let facility = context.own_facility().await?.name;
    let referrals = referrals::fetch_incoming(context, linearizable()).await?;
    let Some(referral) = referrals.into_iter().find(|referral| referral.id == id) else {
        return layout::redirect(&with("answer", "over").with("referral", id).to_url(HOME));
    };

    let is_wanted = |offer: &&v1::Offer| {
        offer.service.facility_name() == facility
            && chosen.is_none_or(|number| number == offer.number)
            && (offer.answer() == v1::OfferAnswer::Open
                || !accepted && offer.answer() == v1::OfferAnswer::Agreed)
    };
    let mut last = None;
    for offer in referral.offers.iter().filter(is_wanted) {
        last = Some(rpc!(
            context,
            Referrals.answer_offer(AnswerOfferRequest {
                name: referral.name.clone(),
                offer: offer.number,
                accepted,
                refusal: refusal.unwrap_or(v1::OfferRefusal::Unspecified.into()),
                request_id: context.request_id(offer.number)?,
            })
        )?);
    }
    let is_unanswered = |offer: &v1::Offer| offer.answer() == v1::OfferAnswer::Open;
    let is_placed = !referral.commitment.is_empty() && !referral.offers.iter().any(is_unanswered);
    let notice = match last {
        Some(done) if accepted => acceptance_fields(&done.commitment).with("at", done.revision),
        Some(done) => {
            with("answer", "declined").with("origin", &referral.origin).with("at", done.revision)
        }
        None if is_placed => acceptance_fields(&referral.commitment).with("again", 1),
        None => with("answer", "over"),
    };
    layout::redirect(&notice.with("referral", id).to_url(HOME))
}

fn acceptance_fields(commitment: &str) -> Fields {
    match commitment.resource() {
        Some(Name::Booking(id)) => with("answer", "accepted").with("id", id),
        _ => with("answer", "agreed"),
    }
}

/// Describes the answer that the user has just given, and how to take it back.
pub async fn fetch_notice(context: &RequestContext<'_>) -> Result<Html, PageError> {
    let fields = &context.fields;
    let Some(id) = fields.parsed::<u64>("referral") else { return Ok(html! {}) };
    let case = t!(context, "web-ward-referral-id", id);
    let undo =
        |to: String| Button::link(t!(context, "web-ward-undo"), to).icon(Icon::Undo).to_html();
    let (text, remedy) = match fields.text("answer") {
        "accepted" => (
            t!(context, "web-ward-done-accepted", case),
            undo(fields.only(&["id"]).to_url("withdraw")),
        ),
        "agreed" => {
            (t!(context, "web-ward-done-agreed", case), undo(with("id", id).to_url("refuse")))
        }
        "declined" => {
            let origin = fields.text("origin").to_owned();
            let directory = context.fetch_directory(vec![&origin]).await?;
            let sender = places::facility_label(directory.get(&origin));
            let remedy = html! { @if !origin.is_empty() { span { (sender) } } };
            (t!(context, "web-ward-done-declined", case), remedy)
        }
        "over" => return Ok(Notice::error(t!(context, "web-ward-offer-over", case)).to_html()),
        _ => return Ok(html! {}),
    };
    Ok(notice::render(context, &text, remedy))
}
