//! One referral: its status, its offers, and the desk's next actions.

use crate::components::{booking, datetime, forms, layout, places};
use crate::request::calls::{FacilityDirectory, linearizable};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::v1::{self, CloseReason, ReferralStage as Stage};

/// The choices offered for the patient's remaining travel time, in minutes.
const TRAVEL_MINUTES: [u16; 6] = [15, 30, 60, 120, 240, 480];

/// Fetches the referral in the `id` field.
pub async fn fetch_referral(context: &RequestContext<'_>) -> Result<v1::Referral, PageError> {
    let (name, consistency) =
        (format!("referrals/{}", context.required_field::<u64>("id")?), linearizable());
    let response = rpc!(context, Referrals.get_referral(GetReferralRequest { name, consistency }))?;
    Ok(response.referral.unwrap_or_default())
}

/// Returns whether an offer needs the patient's consent.
fn needs_consent(offer: &v1::Offer) -> bool {
    offer.basis.unwrap_or_default().kind() == v1::BasisKind::ConsentRequest
}

/// Renders a referral as a list row: its need, its age, and the party that must act next.
pub fn row(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
    to: Option<&str>,
) -> Markup {
    let label = format!(
        "{} · {}",
        t!(context, "web-desk-referral-id", id = item.id),
        context.need_label(item.need.as_ref())
    );
    html! { p {
        (context.triage_label(item.urgency)) " "
        strong { @if let Some(to) = to { a href=(to) { (label) } } @else { (label) } }
        " · " (context.render_elapsed(|age| t!(context, "web-desk-age", age), item.request_time))
        @if item.escalate_time.is_some() { " " span.late { (t!(context, "web-desk-overdue-3")) } }
        br; (context.cell_title(labels::referral_stage(item.stage)))
        @if item.close_reason != 0 {
            ": " (context.cell_text(labels::close_reason(item.close_reason)))
        }
        @if item.offers.iter()
            .any(|item| item.answer() == v1::OfferAnswer::Agreed && needs_consent(item))
        {
            "; " strong { (t!(context, "web-desk-hospital-accepts")) }
        } @else if item.owner != 0 {
            "; "
            (t!(context, "web-desk-next-step",
                referral_owner = context.cell_text(labels::referral_owner(item.owner))))
        }
        @if !item.owner_facility.is_empty() {
            ": " (places::facility_label(directory.get(&item.owner_facility)))
        }
    } }
}

/// Renders the referral in the `id` field.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let referral = fetch_referral(context).await?;
    let names = referral
        .offers
        .iter()
        .map(|offer| &offer.service)
        .chain([&referral.owner_facility])
        .collect();
    let directory = context.fetch_directory(names).await?;
    let offers = referral.offers.iter().rev().map(|offer| {
        html! { p {
            (places::facility_label(directory.get(&offer.service))) br;
            strong { (context.cell_title(labels::offer_answer(offer.answer))) }
            @if offer.refusal != 0 {
                ": " (context.cell_text(labels::offer_refusal(offer.refusal)))
            }
            @if offer.answer() == v1::OfferAnswer::Open {
                ", "
                (t!(context, "web-desk-deadline-time",
                    time = context.short_time(offer.deadline_time, &referral.time_zone)))
            }
        } }
    });
    let patient = super::reservation::patient_label(context, &referral.person);
    let body = html! { (patient) div id="referral" data-live {
        (row(context, &referral, &directory, None))
        @if !referral.waits_for.is_empty() {
            @let other = wire::names::last_segment(&referral.waits_for);
            @let to = with("id", other).to_url("referral");
            p.alarm { a href=(to) { (t!(context, "web-desk-search-paused", other)) } }
        }
        @for other in referral.in_the_way.iter().map(|name| wire::names::last_segment(name)) {
            p.alarm {
                a href=(booking::url(other)) {
                    (t!(context, "web-desk-patient-already-another", other))
                }
            }
        }
        @if referral.announced_time.is_some() {
            p {
                (t!(context, "web-desk-expected-arrival",
                    time = context.short_time(referral.announced_time, &referral.time_zone)))
            }
        }
        @if referral.stage() == Stage::Searching && referral.waits_for.is_empty() {
            (search_status(context, &referral))
        }
        (actions(context, &referral))
        (forms::counted_list(t!(context, "web-desk-facilities-contacted"), offers))
    } p.hint.screen { (t!(context, "web-desk-hand-over-colleague-give")) } };
    let stream = with("of", "referral").with("id", referral.id).to_url("live");
    context.live_page(&t!(context, "web-desk-referral-id", id = referral.id), &stream, body)
}

/// Explains why a referral that is still searching has no open offer, with a link to alternative
/// places.
fn search_status(context: &RequestContext<'_>, referral: &v1::Referral) -> Markup {
    let case = Case::all(context).into_iter().find(|case| case.person() == referral.person);
    html! {
        p {
            (t!(context, "web-desk-no-place-type-available-within"))
            @if let Some(before) = referral.queue_position {
                " " (t!(context, "web-desk-referrals-ahead-nationwide", before))
            }
        }
        @if let Some(case) = case {
            p {
                a href=(case.0.only(&["case", "need"]).to_url("case")) {
                    (t!(context, "web-desk-see-nearby-excluded-places"))
                }
            }
        }
    }
}

fn actions(context: &RequestContext<'_>, referral: &v1::Referral) -> Markup {
    use CloseReason::{Died, Improved, TakenElsewhere, Withdrawn};
    let (id, stage, place) = (
        with("id", referral.id),
        referral.stage(),
        wire::names::last_segment(&referral.commitment),
    );
    let next_stages = [
        (Stage::TransportArranged, t!("web-desk-transport-arranged")),
        (Stage::Departed, t!("web-desk-patient-left")),
    ];
    let levels =
        (1..=v1::Triage::Blue.into()).map(|item| (item, context.cell_title(labels::triage(item))));
    let reasons = [Withdrawn, Improved, TakenElsewhere, Died].map(i32::from);
    let reasons = reasons.map(|item| (item, context.cell_title(labels::close_reason(item))));
    let awaits_consent = referral
        .offers
        .iter()
        .any(|item| item.commitment == referral.commitment && needs_consent(item));
    html! {
        div.actions {
            @if !place.is_empty() { a.button href=(booking::url(place)) {
                @if awaits_consent && stage == Stage::Offered {
                    (t!(context, "web-desk-ask-patient-consent"))
                }
                @else { (t!(context, "web-desk-see-place-number", place)) }
            } }
        }
        @for (next, text) in next_stages { @if (Stage::Accepted..=next).contains(&stage) {
            details id={ "stage-" (next as i32) } {
                summary { (context.translate(text)) }
                @let arrivals = TRAVEL_MINUTES.map(|minutes| {
                    (minutes.into(), t!(context, "web-desk-arrives-duration",
                        duration = datetime::format_duration(minutes.into())))
                });
                (forms::button_per_value(
                    "referral", id.clone().with("stage", next as i32), "minutes", arrivals
                ))
            }
        } }
        @if stage < Stage::Arrived {
            details id="triage" open[stage == Stage::Requested] {
                summary { (t!(context, "web-desk-set-triage-level")) }
                (forms::button_per_value("referral", id.clone(), "triage", levels))
            }
            details id="close" {
                summary { (t!(context, "web-desk-close-referral")) }
                (forms::button_per_value("referral", id, "close", reasons))
            }
        }
    }
}

/// Sets the referral's `triage`, advances it to a `stage`, or closes it.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    let name = format!("referrals/{}", context.required_field::<u64>("id")?);
    let changed = if let Some(triage) = context.fields.parsed("triage") {
        rpc_write!(context, Referrals.triage_referral(TriageReferralRequest { name, triage }))
    } else if let Some(stage) = context.fields.parsed("stage") {
        let travel_seconds = u64::from(context.required_field::<u16>("minutes")?) * 60;
        let expected_time = wire::time::timestamp(context.now.plus_seconds(travel_seconds));
        rpc_write!(
            context,
            Referrals.advance_referral(AdvanceReferralRequest { name, stage, expected_time })
        )
    } else {
        let reason = context.required_field("close")?;
        rpc_write!(context, Referrals.close_referral(CloseReferralRequest { name, reason }))
    };
    layout::redirect(&with("id", changed?.id).to_url("referral"))
}
