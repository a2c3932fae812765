//! Books several places at once: a teleconsultation with a local room and station, or a series.

use super::case;
use crate::components::{booking, forms, hours, places, when};
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use crate::translation::capital;
use i18n::t;
use input::shifts;
use ledger::limits::SERIES_VISITS_MAX;
use ledger::model::Moment;
use maud::{Markup, html};
use output::tables;
use wire::time::timestamp;
use wire::v1::{self, service_kind::Kind};

/// How long before a teleconsultation a local slot that covers it may start, in seconds.
const EARLIER_SECONDS: u64 = 3_600;

/// Renders what can be booked together with the slot in `service` and `start`.
pub async fn page(visit: &Visit<'_>) -> Answer {
    shown(visit, None).await
}

async fn shown(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let (case, slot) = (case::remembered(visit)?, hours::chosen(visit).await?);
    let at = visit.facility(&slot.service).await?;
    let sides = if places::is_remote(slot.kind) { Some(sides(visit, &slot).await?) } else { None };
    let asked = visit.fields.only(&["case", "need", "service", "start", "by"]);
    let asked = asked.with("place", &slot.name);
    let number = |name: &str, label, max: usize| {
        html! { label {
            (visit.say(label))
            input type="number" name=(name) min="1" max=(max)
                value=(visit.fields.text(name)) required[name == "count"];
        } }
    };
    let series = html! {
        h2 { (t!(visit, "web-desk-series-visits-hour")) }
        p.hint { (t!(visit, "web-desk-only-say-how-many")) }
        div.numbers {
            (number("count", t!("web-desk-how-many-visits"), SERIES_VISITS_MAX))
            label {
                (t!(visit,
                    "web-desk-days-mon-thu")) input name="days" value=(visit.fields.text("days"));
            }
            (number("weeks", t!("web-desk-every-how-many-weeks"),
                wire::convert::schedule::YEAR_WEEKS.into()))
        }
        div.actions {
            button { (t!(visit, "web-desk-book-all-none")) }
            button name="some" value="1" { (t!(visit, "web-desk-book-room")) }
        }
    };
    let body = html! {
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        p { strong { (case.0.text("mark")) } }
        dl.slip { (booking::facts(visit, &at, &slot.service, slot.start_time)) }
        @if let Some(sides) = sides { (sides) }
        (forms::form("series", asked, series))
    };
    visit.page(t!(visit, "web-desk-book-several-places"), body)
}

/// Renders the choice of local rooms and stations that are free for the whole teleconsultation.
async fn sides(visit: &Visit<'_>, slot: &v1::Slot) -> Result<Markup, Failure> {
    let here = visit.facility(&visit.caller.facility).await?;
    let [start, end] = [slot.start_time, slot.end_time].map(when::moment);
    let earliest_time = timestamp(Moment::from_seconds(start.seconds() - EARLIER_SECONDS));
    let (latest_time, mut free) = (timestamp(start.plus_seconds(1)), Vec::new());
    for one in here.services.iter().filter(|one| one.name != slot.service) {
        if matches!(one.kind.and_then(|kind| kind.kind), Some(Kind::Bed(_))) {
            continue;
        }
        let parent = one.name.clone();
        let found = ask!(
            visit,
            Capacities.list_slots(ListSlotsRequest { parent, earliest_time, latest_time })
        )?;
        free.extend(found.slots.into_iter().find(|own| when::moment(own.end_time) >= end));
    }
    let choice = html! {
        @for (name, label) in [
            ("room", t!("web-desk-consulting-room")),
                ("station", t!("web-desk-telemedicine-station"))
        ] {
            label for=(name) { (visit.say(label)) }
            select id=(name) name=(name) {
                option value="" { (t!(visit, "web-desk-not-needed")) }
                @for own in &free { option value=(own.name) {
                    (visit.kind(own.kind)) " (" (wire::names::code(&own.service)) ")"
                } }
            }
        }
        p { button.main { (t!(visit, "web-desk-keep-all-together")) } }
    };
    let asked = visit.fields.only(&["case", "need"]).with("place", &slot.name);
    let hour = when::hour(slot.start_time, &here.time_zone);
    Ok(html! {
        h2 {
            (t!(visit, "web-desk-facility-hour-clocks", hour,
                clocks = visit.clocks(&here.time_zone)))
        }
        @if free.is_empty() { p { (t!(visit, "web-desk-nothing-free-length")) } }
        @else { (forms::form("keep", asked, choice)) }
    })
}

/// Books a series, and lists its visits.
pub async fn series(visit: &Visit<'_>) -> Answer {
    let done = match book(visit).await {
        Ok(done) => done,
        Err(failure) => return Box::pin(shown(visit, Some(&failure.told(visit)))).await,
    };
    let at = visit.facility(visit.fields.text("place")).await?;
    let body = html! {
        dl.slip { (booking::facts(visit, &at, visit.fields.text("service"), None)) }
        ul.rows { @for one in &done.visits { li {
            p { (capital(&visit.when(one.start_time, &done.time_zone))) }
            @match wire::names::code(&one.booking) {
                "" => { span.late { (visit.word(tables::schedules::visit_problem(one.problem))) } }
                id => {
                    a href=(booking::address(id)) { (t!(visit, "web-booking-number")) " " (id) }
                }
            }
        } } }
        div.actions {
            a.button.main href=(HOME) { (t!(visit, "web-desk-next-person")) }
            button type="button" data-print { (t!(visit, "web-booking-print")) }
        }
    };
    let booked = done.visits.iter().filter(|one| !one.booking.is_empty()).count();
    visit.page(&t!(visit, "web-desk-visits-booked", booked, visits_count = done.visits.len()), body)
}

async fn book(visit: &Visit<'_>) -> Result<v1::BookSeriesResponse, Failure> {
    let (fields, unread) = (&visit.fields, |error| visit.unread(&error));
    let days = fields.has("days").then(|| shifts::days(fields.text("days")));
    change!(
        visit,
        Bookings.book_series(BookSeriesRequest {
            place: visit.needs("place")?,
            person: case::remembered(visit)?.person(),
            count: shifts::number::<1>(fields.text("count")).map_err(unread)?,
            weekdays: days.transpose().map_err(unread)?.unwrap_or_default(),
            every_weeks: shifts::number::<1>(fields.text("weeks")).map_err(unread)?,
            best_effort: fields.has("some"),
        })
    )
}
