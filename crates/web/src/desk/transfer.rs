//! A referral's page: its progress, its place, its offers, and the desk's next actions.

use super::{destination, pathways, patient, referral, summary, ward_call, worklists};
use crate::components::layout::{self, Layout};
use crate::components::offers::best_per_facility;
use crate::components::pathway::expected_tier;
use crate::components::patients::PatientsByCase;
use crate::components::{booking, datetime, forms, places, staff};
use crate::referrals::closing;
use crate::referrals::page::{PortalParts, ReferralView};
use crate::request::calls::{FacilityDirectory, facility_prefix, linearizable};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::HOME;
use i18n::t;
use input::values::need::ParsedNeed;
use maud::{Markup, html};
use output::tables::labels;
use wire::convert::need::is_outside_age_group;
use wire::names::last_segment;
use wire::v1::{self, OfferAnswer, ReferralStage as Stage};

/// The choices offered for the patient's remaining travel time, in minutes.
const TRAVEL_MINUTES: [u16; 6] = [15, 30, 60, 120, 240, 480];

/// Renders the referral in the `id` field.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let mut item = referral::fetch_referral(context).await?;
    update_basis(context, &mut item).await;
    let view = Box::pin(ReferralView::fetch(context, item)).await?;
    if is_receiving_desk(context, &view.item) {
        return Box::pin(receiver_page(context, &view)).await;
    }
    let ReferralView { item, patients, directory, .. } = &view;
    let author = item.author.as_ref().map(staff::login_resource).unwrap_or_default();
    let staff = context.fetch_staff_names(vec![author.clone()]).await;
    let number = referral::number(context, item);
    let header =
        patient::PatientHeader::from_item(context, patients, &item.name, &item.person, &number);
    let ward_call = Box::pin(ward_call::render(context, item, directory)).await;
    let preferred =
        Box::pin(pathways::preferred_capabilities(context, item)).await.unwrap_or_default();
    let chosen_tier = expected_tier(context)?;
    let alerts = html! {
        @if context.fields.has("missed") {
            (forms::alert(t!(context, "web-desk-chosen-bed-taken")))
        }
        @if context.fields.has("outdated") {
            (forms::alert(t!(context, "pathway-choice-outdated")))
        }
        @if context.fields.has("kept") { (forms::alert(t!(context, "web-desk-bed-kept"))) }
        (summary::send_failure_alert(context))
        (closing::render_undone(context))
        (destination::render(context, item, directory, &preferred, chosen_tier))
        (ward_call)
        (pathways::render_referral(context, item, directory))
        (render_warnings(context, item))
        @if summary::has_age_mismatch(item, patients, directory) {
            (forms::alert(t!(context, "web-desk-age-mismatch")))
        }
    };
    let controls = render_controls(context, item, directory);
    let header = header.render(&reopen_button(context, item, patients));
    let parts = PortalParts { header, alerts, controls, next_action: None };
    let shared = Box::pin(view.render(context, parts)).await;
    let body = html! {
        (shared)
        @if item.stage() != Stage::Closed { (summary::form(context, patients, &item.name)) }
        p.hint.screen {
            @if let Some(name) = staff.get(&author) {
                (t!(context, "web-desk-requested-by", name = name.text)) " "
            }
            @if item.stage() != Stage::Closed { (t!(context, "web-desk-hand-over-colleague-give")) }
        }
    };
    live_page(context, item, body).await
}

/// Renders the place, the status and the sender's actions. Once the receiver has replied, the notes
/// matter most, so the place and the offers are left out.
fn render_controls(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
) -> Markup {
    let status = referral::row(context, item, directory, None);
    if item.stage() >= Stage::Returned && !item.replying_facility.is_empty() {
        return html! { div.card.row.screen { (status) (actions(context, item)) } };
    }
    html! { div.columns {
        div { (render_place(context, item, directory)) }
        div.screen {
            div.card { (status) }
            (actions(context, item))
            (render_offers(context, item, directory))
        }
    } }
}

/// Whether another facility sent the referral, and the clerk neither made it nor attends its
/// patient.
fn is_receiving_desk(context: &RequestContext<'_>, item: &v1::Referral) -> bool {
    let own = context.caller.facility.as_str();
    let is_from_elsewhere = !item.origin.is_empty() && item.origin != own;
    let was_asked = item.offers.iter().any(|offer| facility_prefix(&offer.service) == own);
    is_from_elsewhere
        && was_asked
        && item.author != context.caller.author
        && context.subject_key.is_empty()
}

/// Renders the referral without the sender's actions.
async fn receiver_page(context: &RequestContext<'_>, view: &ReferralView) -> PageResult {
    let item = &view.item;
    let is_booked_here = referral::accepted_offer(item).is_some()
        && view.receiver() == context.caller.facility
        && !item.commitment.is_empty();
    let controls = html! { div.card.screen {
        (referral::row(context, item, &view.directory, None))
        @if is_booked_here {
            a.button href=(booking::url(last_segment(&item.commitment))) {
                (t!(context, "web-desk-see-booking"))
            }
        }
    } };
    let header = view.render_patient(context);
    let parts = PortalParts { header, controls, ..PortalParts::default() };
    let body = Box::pin(view.render(context, parts)).await;
    live_page(context, item, body).await
}

async fn live_page(context: &RequestContext<'_>, item: &v1::Referral, body: Markup) -> PageResult {
    let number = referral::number(context, item);
    let stream = with("of", "referral").with("id", item.id).to_url("live");
    let layout = Layout { stream: Some(&stream), ..Layout::default() };
    worklists::page_with_counts(context, &number, layout, body).await
}

/// Copies the current legal basis of the hold or booking to the offer that it came from. The
/// offer's own basis may be outdated, since the patient may have consented later.
async fn update_basis(context: &RequestContext<'_>, item: &mut v1::Referral) {
    let id = last_segment(&item.commitment);
    let has_place =
        |offer: &&mut v1::Offer| !id.is_empty() && last_segment(&offer.commitment) == id;
    let Some(offer) = item.offers.iter_mut().rfind(has_place) else { return };
    let response = context.fetch_booking(&item.commitment, linearizable()).await;
    if let Some(commitment) = response.ok().and_then(|response| response.commitment) {
        offer.basis = commitment.basis;
    }
}

/// Renders a button that opens a case for the referral's patient, with the same need. A colleague
/// who takes over can thus correct the patient's details or choose another place.
fn reopen_button(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    patients: &PatientsByCase,
) -> Markup {
    let stored = item.need.clone().unwrap_or_default();
    let mut need = ParsedNeed::from_need(&stored, item.urgency);
    need.summary = patients.summary(&item.name).cloned().unwrap_or_default();
    // A corrected age selects the age group of the next search.
    if is_outside_age_group(need.bed.age_group(), need.summary.age_years) {
        need.bed.age_group = v1::AgeGroup::Unspecified.into();
    }
    let text = need.to_text(context.language);
    html! { @if context.subject_key.is_empty() && item.stage() != Stage::Closed {
        (patient::open_case_button(&item.person, with("need", text).with("referral", item.id),
            t!(context, "web-desk-open-patient-places")))
    } }
}

fn render_warnings(context: &RequestContext<'_>, item: &v1::Referral) -> Markup {
    html! {
        @if !item.waits_for.is_empty() {
            @let other = last_segment(&item.waits_for);
            p.alarm {
                a href=(referral::url(other)) { (t!(context, "web-desk-search-paused", other)) }
            }
        }
        @for other in item.in_the_way.iter().map(|name| last_segment(name)) {
            p.alarm {
                a href=(booking::url(other)) {
                    (t!(context, "web-desk-patient-already-another", other))
                }
            }
        }
    }
}

/// Renders where the patient goes, or why there is no place yet.
fn render_place(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
) -> Markup {
    let Some(offer) = referral::accepted_offer(item) else {
        return html! { div.card {
            h2 { (context.cell_title(labels::referral_stage(item.stage))) }
            @if item.stage() == Stage::Searching && item.waits_for.is_empty() { p {
                (t!(context, "web-desk-no-place-type-available-within"))
                @if let Some(before) = item.queue_position {
                    " " (t!(context, "web-desk-referrals-ahead-nationwide", before))
                }
            } } @else { p { (referral::status(context, item, directory)) } }
        } };
    };
    let is_bed = offer.place == offer.service;
    let is_due = item.stage() < Stage::Arrived;
    html! {
        @if is_bed && is_due && !destination::has_no_bed(item) {
            p.done { (t!(context, "web-booking-bed-booked")) }
        }
        dl.slip {
            (booking::slip_lines(context, directory.get(&offer.service), &offer.service, None))
            @if item.announced_time.is_some() && is_due {
                dt { (t!(context, "web-desk-announced-arrival")) }
                dd {
                    span.large { (context.format_short_time(item.announced_time, &item.time_zone)) }
                    " "
                    small { (t!(context, "web-desk-time-left")) " "
                        (context.render_countdown(item.announced_time)) }
                }
            }
            @if item.expected_time.is_some() && is_due && is_bed {
                dt { (t!(context, "web-booking-arrive")) }
                dd { (context.date_time(item.expected_time, &item.time_zone)) }
            }
            (booking::basis_lines(context, offer.basis))
        }
        @if is_due { div.actions {
            a.button.main href=(HOME) autofocus { (t!(context, "web-desk-next-patient")) }
            @if is_bed { button type="button" data-print { (t!(context, "web-booking-print")) } }
        } }
    }
}

fn render_offers(
    context: &RequestContext<'_>,
    item: &v1::Referral,
    directory: &FacilityDirectory,
) -> Markup {
    let offers = best_per_facility(&item.offers).into_iter().map(|offer| {
        html! { p {
            (places::facility_label(directory.get(&offer.service))) br;
            strong { (context.cell_title(match &item.acknowledgement {
                Some(receipt) if offer.answer() == OfferAnswer::Accepted => {
                    labels::acknowledgement(receipt.status)
                }
                _ => labels::offer_answer(offer.answer),
            })) }
            @if offer.refusal != 0 {
                ": " (context.cell_text(labels::offer_refusal(offer.refusal)))
            }
            @if offer.answer() == OfferAnswer::Open {
                ", "
                (t!(context, "web-desk-deadline-time",
                    time = context.format_short_time(offer.deadline_time, &item.time_zone)))
            }
        } }
    });
    forms::list_with_count(t!(context, "web-desk-facilities-contacted"), offers)
}

/// Returns the estimated travel time to the booked bed, in minutes.
fn travel_minutes(item: &v1::Referral) -> Option<u32> {
    let offer = referral::accepted_offer(item).filter(|offer| offer.place == offer.service)?;
    let row = item.decision.as_ref()?.rows.iter().find(|row| row.service == offer.service)?;
    Some(row.way_seconds.div_ceil(60).max(1))
}

fn actions(context: &RequestContext<'_>, item: &v1::Referral) -> Markup {
    let id = with("id", item.id);
    let stage = item.stage();
    let place = last_segment(&item.commitment);
    let next_stages = [
        (Stage::TransportArranged, t!("web-desk-transport-arranged")),
        (Stage::Departed, t!("web-desk-patient-left")),
    ];
    let levels =
        (1..=v1::Triage::Blue.into()).map(|item| (item, context.cell_title(labels::triage(item))));
    let awaits_consent = (item.offers.iter())
        .any(|offer| offer.commitment == item.commitment && referral::needs_consent(offer));
    html! {
        div.actions {
            @if stage < Stage::Departed {
                @if let Some(minutes) = travel_minutes(item) {
                    @let fields =
                        id.clone().with("stage", Stage::Departed as i32).with("minutes", minutes);
                    (forms::button("referral", fields, &t!(context, "web-desk-leaves-now",
                        duration = datetime::format_duration(minutes))))
                }
            }
            @if !place.is_empty() { a.button href=(booking::url(place)) {
                @if awaits_consent && stage == Stage::Offered {
                    (t!(context, "web-desk-ask-patient-consent"))
                }
                @else { (t!(context, "web-desk-see-booking")) }
            } }
        }
        @for (next, text) in next_stages { @if (Stage::Accepted..=next).contains(&stage) {
            details id={ "stage-" (next as i32) } {
                summary {
                    @if stage == Stage::Departed { (t!(context, "web-desk-correct-arrival")) }
                    @else { (context.translate(text)) }
                }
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
                (closing::render(context, "referral", id))
            }
        } @else if item.close_reason() == v1::CloseReason::Died && !item.person.is_empty() {
            (closing::render_undo_death(context, "referral", id))
        }
    }
}

/// Sets the referral's `triage`, advances it to a `stage`, redirects it to a `ward`, or closes it.
/// With `alive`, undoes the death that closed it.
pub async fn change(context: &RequestContext<'_>) -> PageResult {
    let id: u64 = context.required_field("id")?;
    let name = format!("referrals/{id}");
    if context.fields.has("alive") {
        let undone = closing::undo_death(context, name).await?;
        return layout::redirect(&closing::with_undone(with("id", id), &undone).to_url("referral"));
    }

    let changed = if context.fields.has("ward") {
        destination::redirect(context, id, context.fields.text("ward")).await
    } else if let Some(triage) = context.fields.parsed("triage") {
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
        let death_confirmed = Some(closing::is_death_confirmed(context));
        rpc_write!(
            context,
            Referrals.close_referral(CloseReferralRequest { name, reason, death_confirmed })
        )
    };
    layout::redirect(&referral::url(changed?.id))
}
