//! The booking wizard, one question per page. The answers so far are in the URL, so Back and links
//! work.

use crate::components::booking::{self, Booking};
use crate::components::hours::{self, Part};
use crate::components::when::{self, DAY_SECONDS};
use crate::components::{forms, frame, places};
use crate::limits::{AHEAD_DAYS, PLACES_SHOWN};
use crate::request::calls::only;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use i18n::t;
use maud::{Markup, html};
use output::tables::words;
use wire::v1::need::Kind;
use wire::v1::{self, BasisKind, ErrorReason, Specialty};

/// The most common specialties, listed first.
const USUAL: [Specialty; 5] = [
    Specialty::FamilyMedicine,
    Specialty::GeneralPractice,
    Specialty::Paediatrics,
    Specialty::GynaecologyObstetrics,
    Specialty::Dentistry,
];

/// The rejection reasons for which another slot may still work.
const GONE: [ErrorReason; 7] = [
    ErrorReason::PractitionerBusy,
    ErrorReason::Taken,
    ErrorReason::Blocked,
    ErrorReason::SlotBegun,
    ErrorReason::UnknownSlot,
    ErrorReason::UnknownAgenda,
    ErrorReason::SideCannotFollow,
];

fn answers(visit: &Visit<'_>) -> Fields {
    visit.fields.only(&["for", "remote", "near", "part", "move", "before", "also"])
}

/// Returns the URL of the next question, with this answer added.
fn next(visit: &Visit<'_>, name: &str, answer: impl std::fmt::Display) -> String {
    answers(visit).with(name, answer).to("book")
}

/// Renders the first unanswered question.
pub async fn question(visit: &Visit<'_>) -> Answer {
    if !visit.fields.has("for") {
        what(visit, "for")
    } else if visit.fields.has("more") {
        what(visit, "also")
    } else if !visit.fields.has("near") {
        near(visit)
    } else if !visit.fields.has("part") {
        let parts = Part::ALL.iter().zip(0..);
        let parts = parts.map(|(part, number)| (visit.say(*part), next(visit, "part", number)));
        visit.page(t!(visit, "web-citizen-when-come"), forms::choices(parts))
    } else {
        place(visit).await
    }
}

fn other_manner(visit: &Visit<'_>) -> (&'static str, String) {
    match visit.fields.has("remote") {
        true => (t!(visit, "web-citizen-i-prefer-go-person"), next(visit, "remote", "")),
        false => (t!(visit, "web-citizen-i-prefer-remote"), next(visit, "remote", 1)),
    }
}

/// Asks for a specialty, to be stored in this field.
fn what(visit: &Visit<'_>, field: &str) -> Answer {
    let choice = |one: Specialty| {
        (visit.title(words::specialty(one.into())), next(visit, field, i32::from(one)))
    };
    let all = (1..=i32::from(u8::MAX)).filter_map(|number| Specialty::try_from(number).ok());
    let mut others: Vec<_> = all.filter(|one| !USUAL.contains(one)).map(choice).collect();
    others.sort();
    let (manner, to) = other_manner(visit);
    let body = html! {
        (forms::choices(USUAL.map(choice)))
        details {
            summary { (t!(visit, "web-citizen-another-specialty")) } (forms::choices(others))
        }
        @if field == "for" {
            p { a href=(to) { (manner) } }
            p { a href="whom" { (t!(visit, "web-citizen-somebody-else")) } }
        }
    };
    let first = if visit.fields.has("remote") {
        t!("web-citizen-teleconsultation")
    } else {
        t!("web-citizen-appointment")
    };
    let title = if field == "for" { first } else { t!("web-citizen-other-visit") };
    visit.page(visit.say(title), body)
}

fn near(visit: &Visit<'_>) -> Answer {
    let body = html! {
        p { button.wide type="button" data-locate=(t!(visit, "web-citizen-not-located")) {
            (t!(visit, "web-citizen-use-my-location"))
        } }
        form action="book" {
            (forms::hidden(&answers(visit)))
            label for="near" { (t!(visit, "web-citizen-nearest-town")) }
            select id="near" name="near" required {
                option value="" { (t!(visit, "web-citizen-choose")) }
                @for state in &geography::STATES {
                    optgroup label=(state.name) { @for town in state.towns {
                        @let degrees = |hundredths| f64::from(hundredths) / 100.0;
                        @let (north, east) = (degrees(town.north_e2), degrees(-town.west_e2));
                        option value=(format!("{north:.2},{east:.2}")) { (town.name) }
                    } }
                }
            }
            p { button.main.wide { (t!(visit, "web-citizen-continue")) } }
        }
    };
    visit.page(t!(visit, "web-citizen-near-where"), body)
}

/// Builds the care need from the answers so far.
pub fn need(visit: &Visit<'_>) -> Result<v1::Need, Failure> {
    let near = input::location::near(visit.fields.text("near"));
    let near = near.map_err(|error| visit.unread(&error))?;
    let before = visit.fields.parsed("before").map(ledger::model::Moment::from_seconds);
    let latest = before.unwrap_or(visit.now.plus_seconds(AHEAD_DAYS * DAY_SECONDS));
    let latest_time = wire::time::timestamp(latest);
    let slot = v1::SlotNeed { specialty: visit.needs("for")?, latest_time, ..Default::default() };
    let kind = if visit.fields.has("remote") { Kind::Teleconsultation } else { Kind::Outpatient };
    let near = v1::Position { latitude: near.latitude, longitude: near.longitude };
    Ok(v1::Need { kind: Some(kind(slot)), near: Some(near), ..Default::default() })
}

async fn place(visit: &Visit<'_>) -> Answer {
    let (need, moves) = (Some(need(visit)?), visit.fields.has("move"));
    let (wanted, also) = (visit.need(need.as_ref()), visit.fields.parsed::<i32>("also"));
    let search = async |hours| {
        ask!(
            visit,
            Bookings.search_places(SearchPlacesRequest {
                need: need.clone(),
                hours,
                // Consent cannot be requested during a move or between two same-day bookings.
                ask: visit.caller.verified && !moves && also.is_none(),
                same_day: also.into_iter().collect(),
                limit: PLACES_SHOWN,
                days: 3,
            })
        )
    };
    let mut found = search(hours::suiting(visit)).await?;
    let is_other_hour = found.candidates.is_empty() && hours::suiting(visit).is_some();
    if is_other_hour {
        found = search(None).await?;
    }
    let remedies = found.remedies.unwrap_or_default();
    let nearest = match remedies.waiting_list.as_str() {
        "" => None,
        service => Some(visit.facility(service).await?),
    };
    let ways = alternatives(visit, is_other_hour, remedies.nowhere);
    let sooner = visit.fields.has("before");
    let later = remedies.later.filter(|_| !sooner && also.is_none());
    let body = html! {
        p { (wanted) @if let Some(also) = also { " + " (visit.title(words::specialty(also))) } }
        @if is_other_hour && !found.candidates.is_empty() {
            p { strong { (t!(visit, "web-citizen-no-place-time")) } }
        }
        @for one in &found.candidates { (offer(visit, one, !is_other_hour)) }
        @if found.candidates.is_empty() {
            p {
                strong {
                    (visit.say(if sooner {
                        t!("web-citizen-no-earlier-place-now")
                    } else {
                        t!("web-citizen-no-place-next-six")
                    }))
                }
            }
            @if let Some(later) = later { (offer(visit, &later, false)) }
            @if let Some(nearest) = nearest {
                p {
                    (t!(visit, "web-citizen-nearest-facility-offers")) " " (places::named(&nearest))
                }
            }
        } @else {
            h2 { (t!(visit, "web-citizen-nothing-suits")) }
        }
        (forms::choices(ways))
    };
    visit.page(t!(visit, "web-citizen-where-day"), body)
}

/// Links to other searches, for a person whom none of the offered places suits.
fn alternatives(
    visit: &Visit<'_>,
    is_other_hour: bool,
    nowhere: bool,
) -> Vec<(&'static str, String)> {
    let mut ways = vec![(t!(visit, "web-citizen-look-near-another-town"), next(visit, "near", ""))];
    let suiting = hours::suiting(visit).filter(|_| !is_other_hour);
    ways.extend(suiting.map(|_| (t!(visit, "web-citizen-look-time"), next(visit, "part", 0))));
    ways.extend(
        (!nowhere).then(|| (t!(visit, "web-citizen-join-waiting-list"), answers(visit).to("wait"))),
    );
    if visit.fields.parsed::<i32>("also").is_some() {
        ways.push((t!(visit, "web-citizen-look-first-alone"), next(visit, "also", "")));
    } else if !visit.fields.has("move") {
        ways.push(other_manner(visit));
        let in_person = !visit.fields.has("remote");
        ways.extend(
            in_person
                .then(|| (t!(visit, "web-citizen-i-need-another-visit"), next(visit, "more", 1))),
        );
    }
    ways
}

fn offer(visit: &Visit<'_>, place: &v1::Candidate, suits: bool) -> Markup {
    let asks = place.basis() == BasisKind::ConsentRequest;
    let asked = visit.fields.only(if suits { &["part", "move"] } else { &["move"] });
    let asked = asked.with("service", &place.service);
    let asked = if asks { asked.with("ask", 1) } else { asked };
    let slot = |one: &v1::Candidate| {
        with("service", &one.service).with("start", when::moment(one.start_time).micros())
    };
    html! {
        div.card {
            h2 { (place.facility_display_name) }
            p { (places::institution(&place.institution)) " · " (visit.way(place)) }
            @if asks { p.hint { (t!(visit, "web-citizen-belongs-another")) } }
            @if let Some(other) = place.same_day.first() {
                @for one in [place, other] { p {
                    (visit.kind(one.kind)) br;
                    strong { (visit.when(one.start_time, &one.time_zone)) }
                } }
                @let to = slot(place).with("then", slot(other)).to("check");
                p { a.button href=(to) { (t!(visit, "web-citizen-choose-two")) } }
            } @else {
                (hours::days(visit, &asked, &place.days))
                p { a href=(asked.to("hours")) { (t!(visit, "web-citizen-more-days")) } }
            }
        }
    }
}

/// Renders the days and times of one service.
pub async fn hours(visit: &Visit<'_>) -> Answer {
    hours::page(visit, |slot, hour| html! { a.button href=(slot.to("check")) { (hour) } }).await
}

/// Renders the review page. A user who returns here after booking is redirected to the booking.
pub async fn check(visit: &Visit<'_>) -> Answer {
    let (slot, own) = (hours::sought(visit).await?, super::own(visit).await?.commitments);
    if let Some(taken) = own.iter().find(|one| slot.as_ref().is_some_and(|it| it.name == one.place))
    {
        return frame::see(&booking::address(taken.id));
    }
    let at = visit.facility(visit.fields.text("service")).await?;
    let start = ledger::model::Moment::from_micros(visit.needs("start")?);
    let day = when::zone(&at.time_zone).local(start).date;
    let asked = visit.fields.only(&["service", "ask", "move", "following", "then", "second"]);
    let asked = asked.with("day", day);
    let Some(slot) = slot.filter(|slot| !slot.blocked && slot.available > 0) else {
        return others(&asked);
    };
    let replaced = Booking::moving(visit).await?;
    let take = html! { button.main.wide { (t!(visit, "web-citizen-book-appointment")) } };
    let body = html! {
        @if asked.has("second") { (forms::done(t!(visit, "web-first-appointment-booked"))) }
        @if let Some(old) = &replaced {
            dl.slip { (old.moved_to(visit, &at, &slot)) }
            @let was = visit.when(old.it.slot_start_time, old.zone());
            p {
                (t!(visit, "web-citizen-replaces-appointment", was,
                    clocks = visit.clocks(old.zone())))
            }
        } @else {
            dl.slip { (booking::facts(visit, &at, &slot.service, slot.start_time)) }
        }
        @if asked.has("following") { p { (t!(visit, "web-following-visits-series")) } }
        @if asked.has("then") { p { (t!(visit, "web-citizen-confirm-other-appointment")) } }
        @if asked.has("ask") { p { (t!(visit, "web-citizen-belongs-another")) } }
        (forms::form("check", asked.clone().with("place", &slot.name), take))
        p { a href=(asked.to("hours")) { (t!(visit, "web-citizen-choose-another-day-time")) } }
    };
    visit.page(t!(visit, "web-citizen-check-appointment"), body)
}

/// Redirects from a slot that is no longer available to the other slots of its day.
fn others(asked: &Fields) -> Answer {
    let asked = asked.only(&["service", "ask", "move", "following", "day", "second"]);
    frame::see(&asked.with("taken", 1).to("hours"))
}

/// Books or moves an appointment, or holds the slot while consent is requested.
pub async fn take(visit: &Visit<'_>) -> Answer {
    let place = visit.fields.text("place");
    let (legs, person) = (vec![v1::Leg { candidates: only(place) }], visit.caller.person.clone());
    let address = |done: v1::GrantResponse| booking::granted(&done);
    let taken = if visit.fields.has("move") {
        booking::move_to(visit, place).await
    } else if visit.fields.has("ask") {
        change!(visit, Bookings.create_hold(CreateHoldRequest { legs, person, ask_person: true }))
            .map(address)
    } else {
        change!(visit, Bookings.book(BookRequest { legs, person })).map(address)
    };
    let booked = match taken {
        Err(failure) if failure.reason().is_some_and(|reason| GONE.contains(&reason)) => {
            return others(&visit.fields);
        }
        Err(failure) if visit.fields.has("second") => {
            let told =
                format!("{} {}", t!(visit, "web-first-appointment-booked"), failure.told(visit));
            return Err(Failure::Wrong(told));
        }
        taken => taken?,
    };
    let then = Fields::read(visit.fields.text("then").as_bytes()).with("second", 1);
    frame::see(&match (then.has("start"), visit.fields.has("second")) {
        (true, _) => then.to("check"),
        (false, true) => crate::request::workplace::HOME.to_owned(),
        (false, false) => booked,
    })
}

/// Returns the URL for choosing a new slot for an appointment, starting near its current facility.
pub fn moving(booking: &Booking) -> Option<String> {
    use v1::service_kind::Kind;
    let (specialty, remote) = match places::kind_at(&booking.at, &booking.it.service)?.kind? {
        Kind::Bed(_) => return None,
        Kind::Outpatient(specialty) => (specialty, ""),
        Kind::Teleconsultation(specialty) => (specialty, "1"),
    };
    let near = booking.at.position.map(|at| format!("{:.4},{:.4}", at.latitude, at.longitude));
    let asked = Fields::default().with("for", specialty).with("remote", remote);
    Some(asked.with("near", near.unwrap_or_default()).with("move", booking.it.id).to("book"))
}
