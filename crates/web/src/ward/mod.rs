//! The ward's portal: offers and arrivals first, then beds. It shows booking numbers, never patient
//! names.

mod beds;
mod clinic;
mod count;
mod patients;

use crate::components::{datetime, forms, layout, live, places, teleconsultation};
use crate::request::calls::FacilityDirectory;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::request::portal::HOME;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::v1::{self, CommitmentStatus as Status};

routes! {
    GET "" => home;
    GET "refuse" => decline_form;
    POST "offer" => answer_offer;
    POST "tap" => beds::move_bed;
    POST "same" => beds::report_unchanged;
    GET "count" => beds::form;
    POST "count" => beds::submit_count;
    GET "patients" => patients::admitted;
    POST "record" => patients::record;
    GET "booking" => clinic::appointments::page;
    GET "cancel" => crate::components::booking::confirm_cancellation;
    POST "cancel" => crate::components::booking::cancel;
    POST "modality" => teleconsultation::set_modality;
    GET "exchange" => clinic::appointments::confirm_exchange;
    POST "exchange" => clinic::appointments::exchange;
    GET "services" => clinic::services::list;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::create_or_revoke;
    GET "schedule" => clinic::schedule::page;
    POST "schedule" => clinic::schedule::change;
    POST "reopen" => clinic::schedule::reopen;
    POST "move" => clinic::stranded::move_one;
    POST "move-all" => clinic::stranded::move_all;
    GET "recompute" => clinic::stranded::confirm_recompute;
    POST "recompute" => clinic::stranded::recompute;
    GET "week" => clinic::week::page;
    GET "day" => clinic::day::page;
    POST "day" => clinic::day::filter;
    GET "practitioner" => clinic::day::of_practitioner;
    POST "visit" => clinic::visits::record;
    GET "check-in" => clinic::check_in::page;
    POST "check-in" => clinic::check_in::submit;
    GET "details" => clinic::details::page;
    POST "details" => clinic::details::save;
    GET "calls" => clinic::calls::page;
    POST "calls" => clinic::calls::record;
    GET "practitioners" => clinic::practitioners::page;
    POST "practitioners" => clinic::practitioners::save;
    GET "add-service" => clinic::services::form;
    POST "add-service" => clinic::services::add;
    GET "live" => stream;
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::resource_stream(context, context.caller.facility.clone())
}

/// Fetches this facility's active holds and bookings.
async fn fetch_active_bookings(
    context: &RequestContext<'_>,
    consistency: Option<v1::Consistency>,
) -> Result<Vec<v1::Commitment>, PageError> {
    Ok(rpc_list!(
        context,
        Bookings
            .list_bookings(ListBookingsRequest {
                parent: context.caller.facility.clone(),
                consistency,
            })
            .commitments
    ))
}

async fn home(context: &RequestContext<'_>) -> PageResult {
    let (facility, consistency) =
        (context.facility(&context.caller.facility).await?, context.read_consistency());
    let mut offers = rpc_list!(
        context,
        Referrals
            .list_offers(ListOffersRequest { parent: facility.name.clone(), consistency })
            .offers
    );
    offers.sort_by_key(|item| (item.urgency, datetime::moment(item.request_time)));
    let sent = rpc_list!(
        context,
        Referrals
            .list_referrals(ListReferralsRequest {
                asked: facility.name.clone(),
                without_people: true
            })
            .referrals
    );
    let origins =
        offers.iter().map(|item| &item.origin).chain(sent.iter().map(|item| &item.origin));
    let origins = origins.collect();
    let directory = context.fetch_directory(origins).await?;
    let sent = |item: &v1::Commitment| {
        let referral = sent.iter().find(|sent| sent.name == item.referral)?;
        Some((referral.urgency, directory.get(&referral.origin)))
    };
    let wards = rpc_list!(
        context,
        Capacities
            .list_capacities(ListCapacitiesRequest { parent: facility.name.clone(), consistency })
            .capacities
    );
    let commitments = fetch_active_bookings(context, consistency).await?;
    let is_coming = |item: &&v1::Commitment| {
        let is_offer = offers.iter().any(|offer| offer.referral == item.referral);
        item.number > 0 && item.status() != Status::Arrived && !is_offer
    };
    let mut coming: Vec<_> = commitments.iter().filter(is_coming).collect();
    coming.sort_by_key(|item| item.id);
    let body = html! {
        div.columns {
            div id="offers" data-live {
                @let rows =
                    offers.iter().map(|item| render_offer(context, item, &facility, &directory));
                (forms::counted_list(t!(context, "web-ward-requests-place"), rows))
            }
            div id="coming" data-live {
                @let rows = coming.iter()
                    .map(|item| patients::incoming_patient(context, item, &facility, sent(item)));
                (forms::counted_list(t!(context, "web-ward-way"), rows))
            }
        }
        div.actions {
            a.button href="patients" { (t!(context, "web-ward-patients-booking-2")) }
            a.button href="day" { (t!(context, "web-ward-today-appointments")) }
            a.button href="services" { (t!(context, "web-ward-consultation-schedule")) }
        }
        div id="beds" data-live {
            // A sticky link, so that a user who has scrolled to the beds notices a new offer.
            div.calling { @if !offers.is_empty() && !wards.is_empty() {
                a.late href="#offers" {
                    (t!(context, "web-ward-see-requests-place", offers_count = offers.len()))
                }
            } }
            (beds::render_ward_board(context, &wards, &commitments))
        }
    };
    context.live_page(&facility.display_name, "live", body)
}

fn render_offer(
    context: &RequestContext<'_>,
    item: &v1::AskedOffer,
    facility: &v1::Facility,
    directory: &FacilityDirectory,
) -> Markup {
    let (offer, id) =
        (item.offer.clone().unwrap_or_default(), wire::names::last_segment(&item.referral));
    let fields = with("id", id).with("offer", offer.number);
    html! {
        p {
            (context.triage_label(item.urgency)) " " strong {
                (t!(context, "web-ward-referral-id", id)) " · "
                (context.need_label(item.need.as_ref()))
            }
            @let ward = context.kind_label(places::service_kind(facility, &offer.service));
            @if ward != context.need_label(item.need.as_ref()) {
                br; (t!(context, "web-ward-ward", ward))
            }
            br;
            (context.render_elapsed(
                |age| t!(context, "web-ward-waiting-age", age), item.request_time
            ))
            " · "
            strong {
                (t!(context, "web-ward-answer-hour",
                    hour = datetime::format_hour(offer.deadline_time, &offer.time_zone)))
            }
            (referring_facility_line(context, directory.get(&item.origin)))
        }
        div.actions {
            a.button href=(fields.to_url("refuse")) { (t!(context, "web-ward-decline")) }
            (forms::main_button("offer", fields, t!(context, "web-ward-accept")))
        }
    }
}

fn referring_facility_line(context: &RequestContext<'_>, origin: &v1::Facility) -> Markup {
    html! {
        @if !origin.name.is_empty() {
            br; (t!(context, "web-ward-referred")) " " (places::facility_label(origin))
        }
    }
}

async fn decline_form(context: &RequestContext<'_>) -> PageResult {
    let reasons = (1..).take_while(|item| v1::OfferRefusal::try_from(*item).is_ok());
    let reasons = reasons.map(|item| (item, context.cell_title(labels::offer_refusal(item))));
    let body =
        forms::button_per_value("offer", context.fields.only(&["id", "offer"]), "refusal", reasons);
    context.page(
        &t!(
            context,
            "web-ward-referral-reason-declining",
            id = context.required_field::<u64>("id")?
        ),
        body,
    )
}

async fn answer_offer(context: &RequestContext<'_>) -> PageResult {
    let response = rpc_write!(
        context,
        Referrals.answer_offer(AnswerOfferRequest {
            name: format!("referrals/{}", context.required_field::<u64>("id")?),
            offer: context.required_field("offer")?,
            accepted: !context.fields.has("refusal"),
            refusal: context.fields.parsed("refusal").unwrap_or_default(),
        })
    )?;
    layout::redirect(&with("at", response.revision).to_url(HOME))
}
