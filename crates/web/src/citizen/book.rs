//! The booking wizard, one question per page. The answers so far are in the URL, so Back and links
//! work.

use crate::components::booking::{self, BookingView};
use crate::components::datetime::{self, DAY_SECONDS};
use crate::components::hours::{self, TimePreference};
use crate::components::{forms, layout, places};
use crate::limits::{PLACES_SHOWN, SEARCH_AHEAD_DAYS};
use crate::request::calls::single_candidate;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::v1::need::Kind;
use wire::v1::{self, BasisKind, ErrorReason, Specialty};

/// The most common specialties, listed first.
const COMMON_SPECIALTIES: [Specialty; 5] = [
    Specialty::FamilyMedicine,
    Specialty::GeneralPractice,
    Specialty::Paediatrics,
    Specialty::GynaecologyObstetrics,
    Specialty::Dentistry,
];

/// The rejection reasons that concern only the chosen slot, so that the user can try another.
const SLOT_UNAVAILABLE: [ErrorReason; 7] = [
    ErrorReason::PractitionerBusy,
    ErrorReason::Taken,
    ErrorReason::Blocked,
    ErrorReason::SlotBegun,
    ErrorReason::UnknownSlot,
    ErrorReason::UnknownAgenda,
    ErrorReason::SideCannotFollow,
];

fn answers(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["for", "remote", "near", "part", "move", "before", "also"])
}

/// Returns the URL of the next question, with this answer added.
fn next_url(context: &RequestContext<'_>, name: &str, answer: impl std::fmt::Display) -> String {
    answers(context).with(name, answer).to_url("book")
}

/// Renders the booking wizard's first unanswered question.
pub async fn next_question(context: &RequestContext<'_>) -> PageResult {
    if !context.fields.has("for") {
        specialty_page(context, "for")
    } else if context.fields.has("more") {
        specialty_page(context, "also")
    } else if !context.fields.has("near") {
        location_page(context)
    } else if !context.fields.has("part") {
        let parts = TimePreference::ALL.iter().zip(0..);
        let parts = parts
            .map(|(part, number)| (context.translate(*part), next_url(context, "part", number)));
        context.page(t!(context, "web-citizen-when-come"), forms::link_list(parts))
    } else {
        places_page(context).await
    }
}

fn toggle_remote_link(context: &RequestContext<'_>) -> (&'static str, String) {
    match context.fields.has("remote") {
        true => (t!(context, "web-citizen-i-prefer-go-person"), next_url(context, "remote", "")),
        false => (t!(context, "web-citizen-i-prefer-remote"), next_url(context, "remote", 1)),
    }
}

/// Asks the user for a specialty. The answer is stored in the URL parameter named `field`.
fn specialty_page(context: &RequestContext<'_>, field: &str) -> PageResult {
    let choice = |specialty: Specialty| {
        (
            context.cell_title(labels::specialty(specialty.into())),
            next_url(context, field, i32::from(specialty)),
        )
    };
    let all = (1..=i32::from(u8::MAX)).filter_map(|number| Specialty::try_from(number).ok());
    let mut others: Vec<_> =
        all.filter(|specialty| !COMMON_SPECIALTIES.contains(specialty)).map(choice).collect();
    others.sort();
    let (label, to) = toggle_remote_link(context);
    let body = html! {
        (forms::link_list(COMMON_SPECIALTIES.map(choice)))
        details {
            summary { (t!(context, "web-citizen-another-specialty")) } (forms::link_list(others))
        }
        @if field == "for" {
            p { a href=(to) { (label) } }
            p { a href="whom" { (t!(context, "web-citizen-another-person")) } }
        }
    };
    let first = if context.fields.has("remote") {
        t!("web-citizen-teleconsultation")
    } else {
        t!("web-citizen-appointment")
    };
    let title = if field == "for" { first } else { t!("web-citizen-other-visit") };
    context.page(context.translate(title), body)
}

fn location_page(context: &RequestContext<'_>) -> PageResult {
    let body = html! {
        p { button.wide type="button" data-locate=(t!(context, "web-citizen-we-could-not-get")) {
            (t!(context, "web-citizen-use-my-location"))
        } }
        form action="book" {
            (forms::hidden(&answers(context)))
            label for="near" { (t!(context, "web-citizen-nearest-town")) }
            select id="near" name="near" required {
                option value="" { (t!(context, "web-citizen-choose")) }
                @for state in &geography::STATES {
                    optgroup label=(state.name) { @for town in state.towns {
                        @let degrees = |hundredths| f64::from(hundredths) / 100.0;
                        @let (north, east) =
                            (degrees(town.north_centidegrees), degrees(-town.west_centidegrees));
                        option value=(format!("{north:.2},{east:.2}")) { (town.name) }
                    } }
                }
            }
            p { button.main.wide { (t!(context, "web-citizen-continue")) } }
        }
    };
    context.page(t!(context, "web-citizen-where-should-we-search"), body)
}

/// Builds the care need from the answers so far.
pub fn need_from_answers(context: &RequestContext<'_>) -> Result<v1::Need, PageError> {
    let position = input::location::parse_position(context.fields.text("near"));
    let position = position.map_err(|error| context.invalid_input(&error))?;
    let before = context.fields.parsed("before").map(ledger::model::Moment::from_seconds);
    let latest = before.unwrap_or(context.now.plus_seconds(SEARCH_AHEAD_DAYS * DAY_SECONDS));
    let latest_time = wire::time::timestamp(latest);
    let slot = v1::SlotNeed {
        specialty: context.required_field("for")?,
        latest_time,
        ..Default::default()
    };
    let kind = if context.fields.has("remote") { Kind::Teleconsultation } else { Kind::Outpatient };
    let position = v1::Position { latitude: position.latitude, longitude: position.longitude };
    Ok(v1::Need { kind: Some(kind(slot)), near: Some(position), ..Default::default() })
}

async fn places_page(context: &RequestContext<'_>) -> PageResult {
    let (need, moves) = (Some(need_from_answers(context)?), context.fields.has("move"));
    let (need_label, also) =
        (context.need_label(need.as_ref()), context.fields.parsed::<i32>("also"));
    let search = async |hours| {
        rpc!(
            context,
            Bookings.search_places(SearchPlacesRequest {
                need: need.clone(),
                hours,
                // Include places that need the patient's consent only for a verified account and a
                // single new booking. Consent cannot be requested when moving an appointment or
                // booking two on the same day.
                ask: context.caller.verified && !moves && also.is_none(),
                same_day: also.into_iter().collect(),
                limit: PLACES_SHOWN,
                days: 3,
            })
        )
    };
    let mut response = search(hours::preferred_hours(context)).await?;
    let is_other_hour = response.candidates.is_empty() && hours::preferred_hours(context).is_some();
    if is_other_hour {
        response = search(None).await?;
    }
    let remedies = response.remedies.unwrap_or_default();
    let nearest = match remedies.waiting_list.as_str() {
        "" => None,
        service => Some(context.facility(service).await?),
    };
    let options = alternative_links(context, is_other_hour, remedies.nowhere);
    let sooner = context.fields.has("before");
    let later = remedies.later.filter(|_| !sooner && also.is_none());
    let body = html! {
        p {
            (need_label)
            @if let Some(also) = also { " + " (context.cell_title(labels::specialty(also))) }
        }
        @if is_other_hour && !response.candidates.is_empty() {
            p { strong { (t!(context, "web-citizen-no-appointments-available-time")) } }
        }
        @for candidate in &response.candidates {
            (candidate_card(context, candidate, !is_other_hour))
        }
        @if response.candidates.is_empty() {
            p {
                strong {
                    (context.translate(if sooner {
                        t!("web-citizen-no-earlier-slot-right")
                    } else {
                        t!("web-citizen-no-appointments-available")
                    }))
                }
            }
            @if let Some(later) = later { (candidate_card(context, &later, false)) }
            @if let Some(nearest) = nearest {
                p {
                    (t!(context, "web-citizen-nearest-facility-offers")) " "
                    (places::facility_label(&nearest))
                }
            }
        } @else {
            h2 { (t!(context, "web-citizen-none-work")) }
        }
        (forms::link_list(options))
    };
    context.page(t!(context, "web-citizen-where-day"), body)
}

/// Returns links to other searches, for when none of the places shown suits the user.
fn alternative_links(
    context: &RequestContext<'_>,
    is_other_hour: bool,
    nowhere: bool,
) -> Vec<(&'static str, String)> {
    let mut options =
        vec![(t!(context, "web-citizen-search-near-another-town"), next_url(context, "near", ""))];
    let hours_filter = hours::preferred_hours(context).filter(|_| !is_other_hour);
    options.extend(
        hours_filter
            .map(|_| (t!(context, "web-citizen-search-time"), next_url(context, "part", 0))),
    );
    options.extend(
        (!nowhere).then(|| {
            (t!(context, "web-citizen-join-waiting-list"), answers(context).to_url("wait"))
        }),
    );
    if context.fields.parsed::<i32>("also").is_some() {
        options.push((t!(context, "web-citizen-search-first-only"), next_url(context, "also", "")));
    } else if !context.fields.has("move") {
        options.push(toggle_remote_link(context));
        let in_person = !context.fields.has("remote");
        options.extend(in_person.then(|| {
            (t!(context, "web-citizen-i-need-another-visit"), next_url(context, "more", 1))
        }));
    }
    options
}

fn candidate_card(
    context: &RequestContext<'_>,
    place: &v1::Candidate,
    matches_hours: bool,
) -> Markup {
    let needs_consent = place.basis() == BasisKind::ConsentRequest;
    let query = context.fields.only(if matches_hours { &["part", "move"] } else { &["move"] });
    let query = query.with("service", &place.service);
    let query = if needs_consent { query.with("ask", 1) } else { query };
    let slot = |candidate: &v1::Candidate| {
        with("service", &candidate.service)
            .with("start", datetime::moment(candidate.start_time).micros())
    };
    html! {
        div.card {
            h2 { (place.facility_display_name) }
            p {
                (places::institution_label(&place.institution)) " · " (context.travel_label(place))
            }
            @if needs_consent { p.hint { (t!(context, "web-citizen-belongs-another")) } }
            @if let Some(other) = place.same_day.first() {
                @for candidate in [place, other] { p {
                    (context.kind_label(candidate.kind)) br;
                    strong { (context.date_time(candidate.start_time, &candidate.time_zone)) }
                } }
                @let to = slot(place).with("then", slot(other)).to_url("check");
                p { a.button href=(to) { (t!(context, "web-citizen-choose-two")) } }
            } @else {
                (hours::render_free_days(context, &query, &place.days))
                p {
                    a href=(query.to_url("hours")) {
                        (t!(context, "web-citizen-more-days-facility"))
                    }
                }
            }
        }
    }
}

/// Renders the days and times of one service.
pub async fn hours(context: &RequestContext<'_>) -> PageResult {
    hours::page(context, |slot, hour| html! { a.button href=(slot.to_url("check")) { (hour) } })
        .await
}

/// Renders the page on which the user reviews the chosen slot before booking it. A user who returns
/// here after booking is redirected to the booking.
pub async fn check(context: &RequestContext<'_>) -> PageResult {
    let (slot, own) =
        (hours::find_slot(context).await?, super::own_permissions(context).await?.commitments);
    if let Some(taken) = own.iter().find(|candidate| {
        slot.as_ref().is_some_and(|slot_found| slot_found.name == candidate.place)
    }) {
        return layout::redirect(&booking::url(taken.id));
    }
    let facility = context.facility(context.fields.text("service")).await?;
    let start = ledger::model::Moment::from_micros(context.required_field("start")?);
    let day = datetime::zone(&facility.time_zone).to_local(start).date;
    let query = context.fields.only(&["service", "ask", "move", "following", "then", "second"]);
    let query = query.with("day", day);
    let Some(slot) = slot.filter(|slot| !slot.blocked && slot.available > 0) else {
        return redirect_to_other_slots(&query);
    };
    let replaced = BookingView::from_move_field(context).await?;
    let submit_button =
        html! { button.main.wide { (t!(context, "web-citizen-book-appointment")) } };
    let body = html! {
        @if query.has("second") { (forms::success(t!(context, "web-first-appointment-booked"))) }
        @if let Some(old) = &replaced {
            dl.slip { (old.slip_after_move(context, &facility, &slot)) }
            @let was = context.date_time(old.commitment.slot_start_time, old.zone());
            p {
                (t!(context, "web-citizen-replaces-appointment", was,
                    clocks = context.zone_label(old.zone())))
            }
        } @else {
            dl.slip { (booking::slip_lines(context, &facility, &slot.service, slot.start_time)) }
        }
        @if query.has("following") { p { (t!(context, "web-following-visits-series")) } }
        @if query.has("then") { p { (t!(context, "web-citizen-confirm-other-appointment")) } }
        @if query.has("ask") { p { (t!(context, "web-citizen-belongs-another")) } }
        (forms::form("check", query.clone().with("place", &slot.name), submit_button))
        p {
            a href=(query.to_url("hours")) { (t!(context, "web-citizen-choose-another-day-time")) }
        }
    };
    context.page(t!(context, "web-citizen-check-appointment"), body)
}

/// Redirects from a slot that is no longer available to the other slots of its day.
fn redirect_to_other_slots(query: &Fields) -> PageResult {
    let query = query.only(&["service", "ask", "move", "following", "day", "second"]);
    layout::redirect(&query.with("taken", 1).to_url("hours"))
}

/// Books or moves an appointment, or holds the slot while consent is requested.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let place = context.fields.text("place");
    let (legs, person) =
        (vec![v1::Leg { candidates: single_candidate(place) }], context.caller.person.clone());
    let grant_url = |granted: v1::GrantResponse| booking::grant_url(&granted);
    let result = if context.fields.has("move") {
        booking::move_to(context, place).await
    } else if context.fields.has("ask") {
        rpc_write!(
            context,
            Bookings.create_hold(CreateHoldRequest { legs, person, ask_person: true })
        )
        .map(grant_url)
    } else {
        rpc_write!(context, Bookings.book(BookRequest { legs, person })).map(grant_url)
    };
    let booked = match result {
        Err(failure)
            if failure.reason().is_some_and(|reason| SLOT_UNAVAILABLE.contains(&reason)) =>
        {
            return redirect_to_other_slots(&context.fields);
        }
        Err(failure) if context.fields.has("second") => {
            let message = format!(
                "{} {}",
                t!(context, "web-first-appointment-booked"),
                failure.message(context)
            );
            return Err(PageError::InvalidInput(message));
        }
        result => result?,
    };
    let then = Fields::read(context.fields.text("then").as_bytes()).with("second", 1);
    layout::redirect(&match (then.has("start"), context.fields.has("second")) {
        (true, _) => then.to_url("check"),
        (false, true) => crate::request::portal::HOME.to_owned(),
        (false, false) => booked,
    })
}

/// Returns the URL for choosing a new slot for an appointment, starting near its current facility.
pub fn reschedule_url(booking: &BookingView) -> Option<String> {
    use v1::service_kind::Kind;
    let (specialty, remote) =
        match places::service_kind(&booking.facility, &booking.commitment.service)?.kind? {
            Kind::Bed(_) => return None,
            Kind::Outpatient(specialty) => (specialty, ""),
            Kind::Teleconsultation(specialty) => (specialty, "1"),
        };
    let position = booking
        .facility
        .position
        .map(|position| format!("{:.4},{:.4}", position.latitude, position.longitude));
    let query = Fields::default().with("for", specialty).with("remote", remote);
    Some(
        query
            .with("near", position.unwrap_or_default())
            .with("move", booking.commitment.id)
            .to_url("book"),
    )
}
