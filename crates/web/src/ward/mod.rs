//! The ward's portal: offers and arrivals first, then beds. It shows booking numbers, never patient
//! names.

mod appointments;
mod beds;
mod count;
mod patients;
mod practitioner;
mod schedule;
mod shifts;
mod stranded;

use crate::components::{forms, frame, live, places, remote, when};
use crate::request::calls::Directory;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use i18n::t;
use maud::{Markup, html};
use output::tables::words;
use wire::v1::{self, CommitmentStatus as Status};

routes! {
    GET "" => home;
    GET "refuse" => ask_why;
    POST "offer" => answer;
    POST "tap" => beds::tap;
    POST "same" => beds::as_before;
    GET "count" => beds::form;
    POST "count" => beds::counted;
    GET "patients" => patients::in_beds;
    GET "day" => patients::of_today;
    GET "practitioner" => practitioner::day;
    POST "record" => patients::record;
    GET "booking" => appointments::page;
    GET "cancel" => crate::components::booking::ask_to_cancel;
    POST "cancel" => crate::components::booking::cancel;
    POST "modality" => remote::change;
    GET "exchange" => appointments::ask_to_exchange;
    POST "exchange" => appointments::exchange;
    GET "services" => schedule::services;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::change;
    GET "schedule" => schedule::page;
    POST "schedule" => schedule::change;
    POST "reopen" => schedule::reopen;
    POST "move" => stranded::move_one;
    POST "move-all" => stranded::move_all;
    GET "recompute" => stranded::ask_to_recompute;
    POST "recompute" => stranded::recompute;
    GET "live" => stream;
}

async fn stream(visit: &Visit<'_>) -> Answer {
    live::of(visit, visit.caller.facility.clone())
}

/// Fetches this facility's active holds and bookings.
async fn bookings(
    visit: &Visit<'_>,
    consistency: Option<v1::Consistency>,
) -> Result<Vec<v1::Commitment>, Failure> {
    Ok(list!(
        visit,
        Bookings
            .list_bookings(ListBookingsRequest {
                parent: visit.caller.facility.clone(),
                consistency,
            })
            .commitments
    ))
}

async fn home(visit: &Visit<'_>) -> Answer {
    let (here, consistency) = (visit.facility(&visit.caller.facility).await?, visit.fresh());
    let mut offers = list!(
        visit,
        Referrals.list_offers(ListOffersRequest { parent: here.name.clone(), consistency }).offers
    );
    offers.sort_by_key(|one| (one.urgency, when::moment(one.request_time)));
    let sent = list!(
        visit,
        Referrals
            .list_referrals(ListReferralsRequest { asked: here.name.clone(), without_people: true })
            .referrals
    );
    let origins = offers.iter().map(|one| &one.origin).chain(sent.iter().map(|one| &one.origin));
    let origins = origins.collect();
    let directory = visit.directory(origins).await?;
    let sent = |one: &v1::Commitment| {
        let found = sent.iter().find(|sent| sent.name == one.referral)?;
        Some((found.urgency, directory.of(&found.origin)))
    };
    let wards = list!(
        visit,
        Capacities
            .list_capacities(ListCapacitiesRequest { parent: here.name.clone(), consistency })
            .capacities
    );
    let all = bookings(visit, consistency).await?;
    let is_coming = |one: &&v1::Commitment| {
        let is_offer = offers.iter().any(|offer| offer.referral == one.referral);
        one.number > 0 && one.status() != Status::Arrived && !is_offer
    };
    let mut coming: Vec<_> = all.iter().filter(is_coming).collect();
    coming.sort_by_key(|one| one.id);
    let body = html! {
        div.columns {
            div id="offers" data-live {
                @let rows = offers.iter().map(|one| offer(visit, one, &here, &directory));
                (forms::counted(t!(visit, "web-ward-asking-place"), rows))
            }
            div id="coming" data-live {
                @let rows = coming.iter().map(|one| patients::coming(visit, one, &here, sent(one)));
                (forms::counted(t!(visit, "web-ward-way"), rows))
            }
        }
        div.actions {
            a.button href="patients" { (t!(visit, "web-ward-patients-booking-2")) }
            a.button href="day" { (t!(visit, "web-ward-today-appointments")) }
            a.button href="services" { (t!(visit, "web-ward-opening-hours")) }
        }
        div id="beds" data-live {
            // A sticky link, so that a user who has scrolled to the beds notices a new offer.
            div.calling { @if !offers.is_empty() && !wards.is_empty() {
                a.late href="#offers" {
                    (t!(visit, "web-ward-asking-place-see", offers_count = offers.len()))
                }
            } }
            (beds::board(visit, &wards, &all))
        }
    };
    visit.live_page(&here.display_name, "live", body)
}

fn offer(
    visit: &Visit<'_>,
    one: &v1::AskedOffer,
    here: &v1::Facility,
    directory: &Directory,
) -> Markup {
    let (offer, id) = (one.offer.clone().unwrap_or_default(), wire::names::code(&one.referral));
    let named = with("id", id).with("offer", offer.number);
    html! {
        p {
            (visit.triage(one.urgency)) " " strong {
                (t!(visit, "web-ward-referral-id", id)) " · " (visit.need(one.need.as_ref()))
            }
            @let ward = visit.kind(places::kind_at(here, &offer.service));
            @if ward != visit.need(one.need.as_ref()) { br; (t!(visit, "web-ward-ward", ward)) }
            br; (visit.since(|age| t!(visit, "web-ward-waited-age", age), one.request_time)) " · "
            strong {
                (t!(visit, "web-ward-answer-hour",
                    hour = when::hour(offer.deadline_time, &offer.time_zone)))
            }
            (sender(visit, directory.of(&one.origin)))
        }
        div.actions {
            a.button href=(named.to("refuse")) { (t!(visit, "web-ward-refuse")) }
            (forms::main_button("offer", named, t!(visit, "web-ward-accept")))
        }
    }
}

fn sender(visit: &Visit<'_>, of: &v1::Facility) -> Markup {
    html! { @if !of.name.is_empty() { br; (t!(visit, "web-ward-sent")) " " (places::named(of)) } }
}

async fn ask_why(visit: &Visit<'_>) -> Answer {
    let reasons = (1..).take_while(|one| v1::OfferRefusal::try_from(*one).is_ok());
    let reasons = reasons.map(|one| (one, visit.title(words::offer_refusal(one))));
    let body = forms::one_of("offer", visit.fields.only(&["id", "offer"]), "refusal", reasons);
    visit.page(&t!(visit, "web-ward-referral-why-not", id = visit.needs::<u64>("id")?), body)
}

async fn answer(visit: &Visit<'_>) -> Answer {
    let done = change!(
        visit,
        Referrals.answer_offer(AnswerOfferRequest {
            name: format!("referrals/{}", visit.needs::<u64>("id")?),
            offer: visit.needs("offer")?,
            accepted: !visit.fields.has("refusal"),
            refusal: visit.fields.parsed("refusal").unwrap_or_default(),
        })
    )?;
    frame::see(&with("at", done.revision).to(HOME))
}
