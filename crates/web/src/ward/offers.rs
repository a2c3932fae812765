//! Incoming requests for a place. Each patient gets one card, even if the referral was offered to
//! several of the facility's services.

use super::cases::{self, CaseDetails, Cases};
use super::notice;
use super::wards::Ward;
use crate::components::tabs::Tab;
use crate::components::{datetime, forms, layout, pathway, places};
use crate::request::calls::{facility_prefix, linearizable};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use crate::translation::capitalize;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::convert::need::ward_excludes_age;
use wire::names::last_segment;
use wire::v1;

/// Renders a link to the requests for appointments, which could expire unseen while a clinic's
/// staff work on another page.
pub async fn render_appointment_alert(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
) -> Markup {
    let parent = facility.name.clone();
    let pending = rpc!(context, Referrals.list_offers(ListOffersRequest { parent }));
    let mut offers = pending.unwrap_or_default().offers;
    offers.retain(|it| {
        let kind = it.need.as_ref().and_then(|need| need.kind.as_ref());
        !matches!(kind, Some(v1::need::Kind::Bed(_)))
    });
    let offers_count = offers.chunk_by(|one, other| one.referral == other.referral).count();
    let (_, board) = Tab::Requests.link(context);
    html! { div id="requests" data-live { @if offers_count > 0 { p.alarm {
        a href=(board) { (t!(context, "web-ward-see-requests-place", offers_count)) }
    } } } }
}

/// Renders the requests.
pub fn render_all(
    context: &RequestContext<'_>,
    cases: &Cases,
    details: &CaseDetails,
    wards: &[Ward],
) -> Markup {
    let requests = cases.offers_by_patient();
    let cards = requests.iter().map(|asked| {
        let offers: Vec<_> = asked.iter().filter_map(|asked| asked.offer.as_ref()).collect();
        html! {
            (render_patient(context, &asked[0], &offers, &cases.facility, details))
            (render_answers(context, &asked[0].referral, &offers, &cases.facility, wards))
        }
    });
    html! {
        (forms::list_with_count(t!(context, "web-ward-requests-place"), cards))
        @if requests.is_empty() { (notice::empty_state(t!(context, "web-ward-no-requests"))) }
    }
}

fn render_patient(
    context: &RequestContext<'_>,
    asked: &v1::AskedOffer,
    offers: &[&v1::Offer],
    facility: &v1::Facility,
    details: &CaseDetails,
) -> Markup {
    let summary = details.patients.summary(&asked.referral).cloned().unwrap_or_default();
    let patient = context.age_and_sex(&summary);
    let need = context.need_label(asked.need.as_ref());
    let has_age_mismatch = offers.iter().any(|offer| {
        ward_excludes_age(places::service_kind(facility, &offer.service), summary.age_years)
    });
    let first_due = offers.iter().min_by_key(|offer| datetime::moment(offer.deadline_time));
    html! {
        div.request {
            p {
                (context.triage_label(asked.urgency)) " "
                (cases::case_link(context, &asked.referral, 0))
                (pathway::render(context, asked.need.as_ref(), None))
            }
            h3 { @if patient.is_empty() { (need) } @else { (capitalize(&patient)) } }
        }
        @if let Some(offer) = first_due { p.timer {
            small { (t!(context, "web-ward-time-left")) } " "
            strong.large { (context.render_countdown(offer.deadline_time)) }
        } }
        p.whole {
            @if !summary.reason.is_empty() { strong { (summary.reason) } br; }
            @if !patient.is_empty() { (need) }
            @if has_age_mismatch { br; span.late { (t!(context, "web-ward-age-mismatch")) } }
        }
        p.whole { small {
            (context.render_elapsed(
                |age| capitalize(&t!(context, "web-ward-waiting-age", age)), asked.request_time
            ))
            @if let Some(offer) = first_due {
                " · " (t!(context, "web-ward-answer-hour",
                    hour = datetime::format_hour(offer.deadline_time, &offer.time_zone)))
            }
            " " (details.render_sender(context, &asked.referral, None))
        } }
    }
}

/// Renders an accept button for each service that received an offer, and one link that declines all
/// the offers.
pub fn render_answers(
    context: &RequestContext<'_>,
    referral: &str,
    offers: &[&v1::Offer],
    facility: &v1::Facility,
    wards: &[Ward],
) -> Markup {
    let id = last_segment(referral);
    html! { div.actions.answers.whole {
        @for (index, offer) in offers.iter().enumerate() {
            @let ward = context.service_label(facility, &offer.service);
            @let beds = wards.iter().find(|ward| ward.capacity.name == offer.service);
            (forms::form("offer", with("id", id).with("offer", offer.number), html! {
                button.main[index == 0] {
                    (t!(context, "web-ward-accept")) " "
                    small {
                        (t!(context, "web-ward-ward", ward))
                        @if offer.kind() == v1::OfferKind::Held {
                            " · " (t!(context, "web-ward-place-held"))
                        } @else if let Some(beds) = beds {
                            " · " (t!(context, "web-ward-available-offered", offered = beds.free()))
                        }
                    }
                }
            }))
        }
        a.button href=(with("id", id).to_url("refuse")) { (t!(context, "web-ward-decline")) }
    } }
}

/// Asks for the reason for declining.
pub async fn decline_form(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field::<u64>("id")?;
    let reasons = (1..).take_while(|item| v1::OfferRefusal::try_from(*item).is_ok());
    let reasons = reasons.map(|item| (item, context.cell_title(labels::offer_refusal(item))));
    let fields = context.fields.only(&["id", "offer"]);
    let body = html! {
        p { (t!(context, "web-ward-decline-is-final")) }
        (forms::button_per_value("offer", fields, "refusal", reasons))
        p { a href=(HOME) { (t!(context, "web-ward-change-nothing")) } }
    };
    context.page(&t!(context, "web-ward-referral-reason-declining", id), body)
}

/// Accepts the offer in the `offer` field, or declines it with the reason in `refusal`. Declining
/// without an `offer` declines all of the referral's offers to this facility.
///
/// Only offers that are still open are answered. Otherwise a resubmitted form would get the
/// original response to its request ID, even if the offer has changed since.
pub async fn answer(context: &RequestContext<'_>) -> PageResult {
    let id = context.required_field::<u64>("id")?;
    let accepted = !context.fields.has("refusal");
    let chosen = match accepted || context.fields.has("offer") {
        true => Some(context.required_field::<u32>("offer")?),
        false => None,
    };
    let facility = context.own_facility().await?.name;
    let referrals = cases::fetch_referrals(context, linearizable()).await?;
    let referral = referrals.into_iter().find(|referral| referral.id == id).unwrap_or_default();
    let is_wanted = |offer: &&v1::Offer| {
        facility_prefix(&offer.service) == facility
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
                refusal: context.fields.parsed("refusal").unwrap_or_default(),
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
    match commitment.strip_prefix("bookings/") {
        Some(id) => with("answer", "accepted").with("id", id),
        None => with("answer", "agreed"),
    }
}

/// Describes the answer that the user has just given, and how to take it back.
pub async fn render_notice(context: &RequestContext<'_>) -> Result<Markup, PageError> {
    let fields = &context.fields;
    let Some(id) = fields.parsed::<u64>("referral") else { return Ok(html! {}) };
    let case = t!(context, "web-ward-referral-id", id);
    let undo = |to: String| html! { a.button href=(to) { (t!(context, "web-ward-undo")) } };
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
        "over" => return Ok(forms::alert(&t!(context, "web-ward-offer-over", case))),
        _ => return Ok(html! {}),
    };
    Ok(notice::render(context, &text, remedy))
}
