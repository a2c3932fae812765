//! Several places at once: a teleconsultation with a room and a station here, or a series.

use super::{case, kept};
use crate::failure::{Answer, Failure};
use crate::visit::{Visit, capital};
use crate::workplace::HOME;
use crate::{booking, forms, hours, places, when};
use client::records;
use ledger::limits::SERIES_VISITS_MAX;
use ledger::model::Moment;
use maud::{Markup, html};
use terminal::catalogue;
use wire::time::timestamp;
use wire::v1::{self, service_kind::Kind};
use written::shifts;

catalogue! {
    Text {
        Title: "Reservar varios lugares" | "Book several places";
        Here: "Desde esta unidad, a las {}, {}" | "From this facility, at {}, {}";
        Room: "Consultorio" | "Consulting room";
        Station: "Estación de telemedicina" | "Telemedicine station";
        None: "No hace falta" | "Not needed";
        Full: "Aquí no hay nada libre durante esa consulta. Elige otra hora."
            | "Nothing here is free for the length of that consultation. Choose another time.";
        Keep: "Apartar todo junto" | "Keep all together";
        Series: "Serie de citas a esa hora" | "A series of visits at that hour";
        Count: "Cuántas citas" | "How many visits";
        Days: "Días (lun, jue)" | "Days (mon, thu)";
        Weeks: "Cada cuántas semanas" | "Every how many weeks";
        Hint: "Si solo dices cuántas, serán cada semana en el mismo día."
            | "If you only say how many, they are on the same day of every week.";
        All: "Reservar todas o ninguna" | "Book all or none";
        Some: "Reservar las que tengan lugar" | "Book those that have room";
        Booked: "Citas reservadas: {} de {}" | "Visits booked: {} of {}";
    }
}

/// How long before a teleconsultation a slot here may begin that covers it.
const EARLIER_SECONDS: u64 = 3_600;

/// What can be booked with the slot that `service` and `start` name.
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
        h2 { (visit.say(Text::Series)) }
        p.hint { (visit.say(Text::Hint)) }
        div.numbers {
            (number("count", Text::Count, SERIES_VISITS_MAX))
            label { (visit.say(Text::Days)) input name="days" value=(visit.fields.text("days")); }
            (number("weeks", Text::Weeks, wire::convert::schedule::YEAR_WEEKS.into()))
        }
        div.actions {
            button { (visit.say(Text::All)) }
            button name="some" value="1" { (visit.say(Text::Some)) }
        }
    };
    let body = html! {
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        p { strong { (case.0.text("mark")) } }
        dl.slip { (booking::facts(visit, &at, &slot.service, slot.start_time)) }
        @if let Some(sides) = sides { (sides) }
        (forms::form("series", asked, series))
    };
    visit.page(visit.say(Text::Title), body)
}

/// The choice among what is free here for the whole of a teleconsultation.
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
        @for (name, label) in [("room", Text::Room), ("station", Text::Station)] {
            label for=(name) { (visit.say(label)) }
            select id=(name) name=(name) {
                option value="" { (visit.say(Text::None)) }
                @for own in &free { option value=(own.name) {
                    (visit.kind(own.kind)) " (" (records::code(&own.service)) ")"
                } }
            }
        }
        p { button.main { (visit.say(Text::Keep)) } }
    };
    let asked = visit.fields.only(&["case", "need"]).with("place", &slot.name);
    let hour = when::hour(slot.start_time, &here.time_zone);
    Ok(html! {
        h2 { (visit.fill(Text::Here, &[&hour, &visit.clocks(&here.time_zone)])) }
        @if free.is_empty() { p { (visit.say(Text::Full)) } }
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
            @match records::code(&one.booking) {
                "" => { span.late { (visit.word(records::schedules::visit_problem(one.problem))) } }
                id => {
                    a href=(booking::address(id)) { (visit.say(booking::Text::Folio)) " " (id) }
                }
            }
        } } }
        div.actions {
            a.button.main href=(HOME) { (visit.say(kept::Text::Next)) }
            button type="button" data-print { (visit.say(booking::Text::Print)) }
        }
    };
    let booked = done.visits.iter().filter(|one| !one.booking.is_empty()).count();
    visit.page(&visit.fill(Text::Booked, &[&booked, &done.visits.len()]), body)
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
