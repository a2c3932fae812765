//! Waiting lists. An offered slot is a hold, and appears on the home page like any other.

use super::{book, credential};
use crate::components::{booking, forms, frame, places};
use crate::limits::PLACES_SHOWN;
use crate::request::calls::newest;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use geography::STATES;
use i18n::t;
use maud::{Markup, html};
use wire::v1;

/// Returns an approximate distance for sorting, accurate enough within a state.
fn apart(from: v1::Position, latitude: f64, longitude: f64) -> u64 {
    let east = (longitude - from.longitude) * from.latitude.to_radians().cos();
    (((latitude - from.latitude).powi(2) + east.powi(2)).sqrt() * 1e4) as u64
}

/// Lists the nearest facilities of the user's institution that offer the service, full or not.
pub async fn near(visit: &Visit<'_>) -> Answer {
    let need = book::need(visit)?;
    let (wanted, from) = (visit.need(Some(&need)), need.near.unwrap_or_default());
    let town = |one: &geography::Town| {
        apart(from, f64::from(one.north_e2) / 100.0, f64::from(-one.west_e2) / 100.0)
    };
    let state = STATES.iter().min_by_key(|state| state.towns.iter().map(town).min());
    let state = state.ok_or(Failure::NoPage)?;
    let own = credential::person(visit).await?.institution_codes;
    let mut all = list!(
        visit,
        Catalogue
            .list_facilities(ListFacilitiesRequest { state: state.letters.to_owned() })
            .facilities
    );
    all.retain(|one| {
        own.is_empty() || own.contains(&wire::names::code(&one.institution).to_owned())
    });
    all.sort_by_key(|one| one.position.map(|at| apart(from, at.latitude, at.longitude)));
    let offers = |one: &&v1::Service| {
        one.status() == v1::ServiceStatus::Open && visit.kind(one.kind) == wanted
    };
    let found = all.iter().filter_map(|at| Some((at, at.services.iter().find(offers)?)));
    let found: Vec<_> = found.take(PLACES_SHOWN as usize).collect();
    let body = html! {
        @if found.is_empty() {
            p { (t!(visit, "web-citizen-no-facility-institution", state = state.name)) }
            p { a href="book" { (t!(visit, "web-citizen-book-another-appointment")) } }
        } @else { p { (t!(visit, "web-citizen-when-place-comes-free")) } }
        @for (at, service) in found {
            @let join = with("service", &service.name).with("join", 1);
            (card(visit, at, &service.name,
                forms::button("wait", join, t!(visit, "web-citizen-wait"))))
        }
    };
    visit.page(t!(visit, "web-citizen-where-want-wait"), body)
}

fn card(visit: &Visit<'_>, at: &v1::Facility, service: &str, below: Markup) -> Markup {
    let kind = visit.kind(places::kind_at(at, service));
    html! { div.card { h2 { (kind) } p { (places::named(at)) } (below) } }
}

/// Lists the waiting lists that the user is on.
pub async fn own(visit: &Visit<'_>) -> Answer {
    let mut cards = Vec::new();
    for name in super::own(visit).await?.waiting_services {
        let (service, consistency) = (name.clone(), newest());
        let list =
            ask!(visit, Bookings.get_waiting_list(GetWaitingListRequest { service, consistency }))?;
        let Some(own) = list.waiters.first() else { continue };
        let below = html! {
            p { strong { (t!(visit, "web-citizen-turn-position", position = own.position)) } }
            p { (t!(visit, "web-citizen-we-offer-places-up", last_date = own.last_date)) }
            @if let Some(hold) = &own.offer {
                p {
                    a.button.main href=(booking::address(hold.id)) {
                        (t!(visit, "web-citizen-place-see"))
                    }
                }
            }
            (forms::button("wait", with("service", &name),
                t!(visit, "web-citizen-i-no-longer-need")))
        };
        cards.push(card(visit, &visit.facility(&name).await?, &name, below));
    }
    let about = if cards.is_empty() {
        t!("web-citizen-no-waiting-list")
    } else {
        t!("web-citizen-when-place-comes-free")
    };
    let body = html! { p { (visit.say(about)) } @for card in cards { (card) } };
    visit.page(t!(visit, "web-citizen-my-waiting-lists"), body)
}

/// Joins or leaves the waiting list of `service`.
pub async fn change(visit: &Visit<'_>) -> Answer {
    let service = visit.needs("service")?;
    if visit.fields.has("join") {
        change!(visit, Bookings.join_waiting_list(JoinWaitingListRequest { service }))?;
    } else {
        change!(visit, Bookings.leave_waiting_list(LeaveWaitingListRequest { service }))?;
    }
    frame::see("waiting")
}
