//! The booking wizard's results: the facilities with free slots, and their next days.

use super::book::{self, Answers, link};
use crate::components::booking::BookingView;
use crate::components::page::Page;
use crate::components::{datetime, hours, places};
use crate::limits::{NEARER_PLACES_SHOWN, PLACES_SHOWN};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::Order as _;
use api::v1::{self, BasisKind};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;

struct Results {
    found: v1::SearchPlacesResponse,
    /// Whether the preferred hours had no slot, so that the search ignored them.
    is_other_hour: bool,
    /// The nearer places that need a consent which this search cannot ask for.
    nearer: Vec<(v1::Facility, v1::Candidate)>,
    /// If nothing was found, the nearest facility that has the service.
    nearest: Option<v1::Facility>,
}

/// Searches with the user's answers.
pub async fn page(context: &RequestContext<'_>, answers: &Answers) -> PageResult {
    if let Some(ended) = BookingView::from_move_field(context).await?.filter(hours::has_ended) {
        return hours::redirect_to_outcome(context, &ended).await;
    }

    let need = answers.need(context)?;
    let search = async |hours, ask| {
        rpc!(
            context,
            Bookings.search_places(SearchPlacesRequest {
                need: Some(need.clone()),
                hours,
                ask,
                same_day: answers.also.into_iter().collect(),
                limit: PLACES_SHOWN,
                days: 3,
            })
        )
    };

    // Consent cannot be requested when moving an appointment or booking two on the same day.
    let can_ask = context.caller.verified && !answers.moves.is_set() && answers.also.is_none();
    let hours = hours::preferred_hours(answers.part);
    let mut found = search(hours.clone(), can_ask).await?;
    let is_other_hour = found.candidates.is_empty() && hours.is_some();
    if is_other_hour {
        found = search(None, can_ask).await?;
    }

    let remedies = found.remedies.as_ref().required("remedies")?;
    let mut others = if can_ask { Vec::new() } else { search(None, true).await?.candidates };
    others.retain(|place| place.basis() == BasisKind::ConsentRequest);
    others.extend(remedies.permitted.clone());
    others.retain(|it| found.candidates.iter().all(|own| it.distance_metres < own.distance_metres));
    others.order_by_key(|place| place.distance_metres);
    others.dedup_by_key(|place| place.facility_display_name.clone());
    let mut nearer = Vec::new();
    for place in others.into_iter().take(NEARER_PLACES_SHOWN).filter(|_| !answers.remote.is_set()) {
        nearer.push((context.facility(&place.service).await?, place));
    }

    let nearest = match remedies.waiting_list.as_str() {
        "" => None,
        service => Some(context.facility(service).await?),
    };
    render(context, answers, &Results { found, is_other_hour, nearer, nearest })
}

fn render(context: &RequestContext<'_>, answers: &Answers, results: &Results) -> PageResult {
    let Results { found, is_other_hour, nearer, nearest } = results;
    let remedies = found.remedies.as_ref().required("remedies")?;
    let later =
        remedies.later.iter().filter(|_| answers.before.is_none() && answers.also.is_none());
    let warning = match (found.candidates.is_empty(), answers.before) {
        (true, Some(_)) => Some(t!("web-citizen-no-earlier-slot-right")),
        (true, None) => nearer.is_empty().then_some(t!("web-citizen-no-appointments-available")),
        (false, _) => is_other_hour.then_some(t!("web-citizen-no-appointments-available-time")),
    };
    let consent_advice = if context.caller.verified {
        t!(context, "web-citizen-nearer-book-separately")
    } else {
        t!(context, "web-citizen-nearer-ask-patient")
    };
    let nearer_rows = nearer.iter().map(|(facility, place)| {
        let call = ui::optional(Button::call(&facility.telephone));
        Item::new(&facility.display_name).detail(place_facts(context, place)).end(call)
    });

    let body = html! {
        @if let Some(text) = warning { (Notice::warning(context.translate(text))) }
        @if !nearer.is_empty() {
            (Card::new(t!(context, "web-citizen-nearer-places")).id("nearer")
                .body(html! { small { (consent_advice) } }).list(nearer_rows))
        }
        @for place in found.candidates.iter().chain(later) {
            (place_card(context, place, answers.part.filter(|_| !is_other_hour))?)
        }
        @if let Some(facility) = nearest {
            (Card::new(t!(context, "web-citizen-nearest-facility-offers"))
                .list([hours::facility_row(facility, false)]))
        }
        @if found.exclusions.iter().any(|it| it.reason() == v1::ExclusionReason::OrderRequired) {
            small { (t!(context, "web-citizen-more-with-order")) }
        }
        h2 { (t!(context, "web-citizen-none-work")) }
        (Card::default().list(alternatives(context, answers, *is_other_hour, remedies.nowhere)))
    };
    let subtitle = html! {
        (context.need_label(Some(&answers.need(context)?)))
        @if let Some(also) = answers.also { " + " (context.cell_title(labels::specialty(also))) }
    };
    Page::new(t!(context, "web-citizen-where-day")).subtitle(subtitle).render(context, body)
}

/// Returns links to other searches, for when none of the places shown suits the user.
fn alternatives(
    context: &RequestContext<'_>,
    answers: &Answers,
    is_other_hour: bool,
    is_nowhere: bool,
) -> Vec<Item> {
    let mut links = vec![link(context, t!("web-citizen-search-near-another-town"), "near", "")];
    if !is_other_hour && hours::preferred_hours(answers.part).is_some() {
        links.push(link(context, t!("web-citizen-search-time"), "part", 0));
    }
    if !is_nowhere {
        let url = book::query(context).to_url("wait");
        links.push(Item::link(t!(context, "web-citizen-join-waiting-list"), url));
    }

    if answers.also.is_some() {
        links.push(link(context, t!("web-citizen-search-first-only"), "also", ""));
    } else if !answers.moves.is_set() {
        links.push(answers.remote_link(context));
        if !answers.remote.is_set() {
            links.push(link(context, t!("web-citizen-i-need-another-visit"), "more", 1));
        }
    }
    links
}

fn place_facts(context: &RequestContext<'_>, place: &v1::Candidate) -> Html {
    ui::meta(&[&places::institution_label(&place.institution), &context.travel_label(place)])
}

fn place_card(
    context: &RequestContext<'_>,
    place: &v1::Candidate,
    part: Option<usize>,
) -> Result<Html, PageError> {
    let ask = (place.basis() == BasisKind::ConsentRequest).then_some(1);
    let query = context
        .fields
        .only(&["move"])
        .with("service", &place.service)
        .with_some("part", part)
        .with_some("ask", ask);
    let start = |visit: &v1::Candidate| visit.start_time.required("start_time");
    let slot = |visit: &v1::Candidate| -> Result<_, PageError> {
        Ok(with("service", &visit.service).with("start", datetime::moment(start(visit)?).micros()))
    };

    Ok(ui::panel(html! {
        div { h2 { (place.facility_display_name) } (place_facts(context, place)) }
        @if ask.is_some() {
            (Tag::plain(t!(context, "web-citizen-belongs-another")).icon(Icon::Shield))
        }
        @if let Some(other) = place.same_day.first() {
            @for visit in [place, other] { p {
                small { (context.kind_label(visit.kind)) }
                b { (context.date_time(start(visit)?, &visit.time_zone)) }
            } }
            (Button::link(t!(context, "web-citizen-choose-two"),
                slot(place)?.with("then", slot(other)?).to_url("check")))
        } @else {
            (hours::day_picker(context, &query, &place.days, None)?)
            a href=(query.to_url("hours")) { (t!(context, "web-citizen-more-days-facility")) }
        }
    }))
}
