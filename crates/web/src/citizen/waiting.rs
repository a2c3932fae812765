//! The patient's waiting lists. A slot offered from a waiting list is held for the patient, and
//! appears on the home page like any other hold.

use super::{book, credential};
use crate::components::{booking, forms, layout, places};
use crate::limits::PLACES_SHOWN;
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use calendar::LocalDate;
use geography::STATES;
use i18n::t;
use maud::{Markup, html};
use wire::v1;

/// Returns an approximate distance for sorting, accurate enough within a state.
fn approximate_distance(from: v1::Position, latitude: f64, longitude: f64) -> u64 {
    let east = (longitude - from.longitude) * from.latitude.to_radians().cos();
    (((latitude - from.latitude).powi(2) + east.powi(2)).sqrt() * 1e4) as u64
}

/// Lists the nearest facilities of the user's institution that offer the service, whether or not
/// they have free slots.
pub async fn nearby_facilities(context: &RequestContext<'_>) -> PageResult {
    let need = book::need_from_answers(context)?;
    let (need_label, from) = (context.need_label(Some(&need)), need.near.unwrap_or_default());
    let town = |item: &geography::Town| {
        approximate_distance(
            from,
            f64::from(item.north_centidegrees) / 100.0,
            f64::from(-item.west_centidegrees) / 100.0,
        )
    };
    let state = STATES.iter().min_by_key(|state| state.towns.iter().map(town).min());
    let state = state.ok_or(PageError::NotFound)?;
    let institutions = credential::fetch_own_person(context).await?.institution_codes;
    let mut all = rpc_list!(
        context,
        Catalogue
            .list_facilities(ListFacilitiesRequest { state: state.clues_prefix.to_owned() })
            .facilities
    );
    all.retain(|item| {
        institutions.is_empty()
            || institutions.contains(&wire::names::last_segment(&item.institution).to_owned())
    });
    all.sort_by_key(|item| {
        item.position
            .map(|location| approximate_distance(from, location.latitude, location.longitude))
    });
    let offers = |item: &&v1::Service| {
        item.status() == v1::ServiceStatus::Open && context.kind_label(item.kind) == need_label
    };
    let matches =
        all.iter().filter_map(|location| Some((location, location.services.iter().find(offers)?)));
    let matches: Vec<_> = matches.take(PLACES_SHOWN as usize).collect();
    let body = html! {
        @if matches.is_empty() {
            p { (t!(context, "web-citizen-no-facility-institution", state = state.name)) }
            p { a href="book" { (t!(context, "web-citizen-book-another-appointment")) } }
        } @else { p { (t!(context, "web-citizen-when-slot-frees-up")) } }
        @for (location, service) in matches {
            @let join = with("service", &service.name).with("join", 1);
            (card(context, location, &service.name,
                forms::button("wait", join, t!(context, "web-citizen-join-list"))))
        }
    };
    context.page(t!(context, "web-citizen-waiting-list-want-join"), body)
}

fn card(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    service: &str,
    content: Markup,
) -> Markup {
    let kind = context.kind_label(places::service_kind(facility, service));
    html! { div.card { h2 { (kind) } p { (places::facility_label(facility)) } (content) } }
}

/// Lists the waiting lists that the user is on.
pub async fn my_lists(context: &RequestContext<'_>) -> PageResult {
    let mut cards = Vec::new();
    for name in super::own_permissions(context).await?.waiting_services {
        let (service, consistency) = (name.clone(), linearizable());
        let list = rpc!(
            context,
            Bookings.get_waiting_list(GetWaitingListRequest { service, consistency })
        )?;
        let Some(entry) = list.waiters.first() else { continue };
        let last_date = LocalDate::parse(&entry.last_date)
            .map_or_else(|_| entry.last_date.clone(), |date| context.format_day(date));
        let content = html! {
            p { strong { (t!(context, "web-citizen-position", position = entry.position)) } }
            p { (t!(context, "web-citizen-we-offer-slots-up", last_date)) }
            @if let Some(hold) = &entry.offer {
                p {
                    a.button.main href=(booking::url(hold.id)) {
                        (t!(context, "web-citizen-see-slot-available"))
                    }
                }
            }
            (forms::button("wait", with("service", &name),
                t!(context, "web-citizen-leave-list")))
        };
        cards.push(card(context, &context.facility(&name).await?, &name, content));
    }
    let about = if cards.is_empty() {
        t!("web-citizen-not-waiting-list")
    } else {
        t!("web-citizen-when-slot-frees-up")
    };
    let body = html! { p { (context.translate(about)) } @for card in cards { (card) } };
    context.page(t!(context, "web-citizen-my-waiting-lists"), body)
}

/// Joins or leaves the waiting list of `service`.
pub async fn join_or_leave(context: &RequestContext<'_>) -> PageResult {
    let service = context.required_field("service")?;
    if context.fields.has("join") {
        rpc_write!(context, Bookings.join_waiting_list(JoinWaitingListRequest { service }))?;
    } else {
        rpc_write!(context, Bookings.leave_waiting_list(LeaveWaitingListRequest { service }))?;
    }
    layout::redirect("waiting")
}
