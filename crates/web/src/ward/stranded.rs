//! Bookings stranded by a closure, a new schedule or a time zone change, and their rescheduling.

use super::patients::named;
use super::schedule::address;
use crate::components::{forms, frame};
use crate::request::calls;
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use i18n::t;
use maud::{Markup, html};
use wire::v1;

/// The prefix of the form field, followed by a booking ID, that holds the booking's destination.
const TO: &str = "to-";

/// Renders a facility's stranded bookings, each with its best alternative.
pub async fn list(visit: &Visit<'_>, here: &v1::Facility) -> Result<Markup, Failure> {
    let parent = here.name.clone();
    let all = ask!(visit, Bookings.get_stranded_bookings(GetStrandedBookingsRequest { parent }))?;
    let best = all.bookings.iter().filter_map(|one| Some(&one.places.first()?.service)).collect();
    let directory = visit.directory(best).await?;
    let service = visit.fields.only(&["service"]);
    let rows = all.bookings.iter().map(|one| {
        let it = one.booking.clone().unwrap_or_default();
        html! {
            p { (named(visit, &it, here)) " · " (visit.when(it.slot_start_time, &it.time_zone)) }
            @if let Some(to) = one.places.first() {
                @let at = &directory.of(&to.service).display_name;
                @let there = format!("{} · {at}", visit.when(to.start_time, &to.time_zone));
                @let fields = service.clone().with("id", it.id).with("place", &to.name);
                (forms::button("move", fields, &t!(visit, "web-ward-move", time = there)))
            }
        }
    });
    // Move in bulk only within this facility. Another may be hours away, so each patient must agree
    // first.
    let near = all.bookings.iter().filter_map(|one| {
        let to = one.places.first().filter(|to| calls::facility_of(&to.service) == here.name)?;
        Some((one.booking.as_ref()?.id, &to.name))
    });
    let count = near.clone().count();
    let moves = near.fold(service.clone(), |all, (id, to)| all.with(&format!("{TO}{id}"), to));
    Ok(html! {
        @if all.total > 0 { (forms::counted(t!(visit, "web-ward-without-hour"), rows)) }
        @if count > 1 {
            (forms::button("move-all", moves, &t!(visit, "web-ward-move-place-facility", count)))
        }
        @if all.total as usize > all.bookings.len() {
            p { (t!(visit, "web-ward-all-left", total = all.total)) }
        }
    })
}

/// Moves the booking `id` to `place`, if it is still stranded.
pub async fn move_one(visit: &Visit<'_>) -> Answer {
    let id: u64 = visit.needs("id")?;
    moved(visit, &id.to_string(), visit.fields.text("place"), 0).await?;
    frame::see(&address(visit))
}

/// Moves each booking to the slot that the list showed, and reports each outcome.
pub async fn move_all(visit: &Visit<'_>) -> Answer {
    let moves = visit.fields.iter().filter_map(|(name, to)| Some((name.strip_prefix(TO)?, to)));
    let mut rows = Vec::new();
    for (step, (id, to)) in (0..).zip(moves.collect::<Vec<_>>()) {
        let moved = moved(visit, id, to, step).await;
        rows.push(html! { p {
            strong { (t!(visit, "web-booking-number")) " " (id) } " · "
            @match moved {
                Ok(None) => (t!(visit, "web-ward-keeps-hour-open-again")),
                Ok(Some(new)) => {
                    @let when = visit.when(new.slot_start_time, &new.time_zone);
                    (t!(visit, "web-ward-now-number", id = new.id, when))
                }
                Err(failure) => span.late { (failure.told(visit)) },
            }
        } });
    }
    let body = html! {
        ul.rows { @for row in rows { li { (row) } } }
        p { a href=(address(visit)) { (t!(visit, "web-ward-back-hours")) } }
    };
    visit.page(t!(visit, "web-ward-appointments-moved"), body)
}

/// Moves a booking and returns the new one, or `None` if it is no longer stranded.
async fn moved(
    visit: &Visit<'_>,
    id: &str,
    to: &str,
    step: u32,
) -> Result<Option<v1::Commitment>, Failure> {
    let (name, candidates) = (format!("bookings/{id}"), calls::only(to));
    let (own, consistency) = (name.clone(), calls::newest());
    let found = ask!(visit, Bookings.get_booking(GetBookingRequest { name: own, consistency }))?;
    let was = found.commitment.unwrap_or_default();
    if was.status() == v1::CommitmentStatus::Booked && !was.stranded {
        return Ok(None);
    }
    let request_id = visit.request_id(step)?;
    let done = ask!(
        visit,
        Bookings.transfer_booking(TransferBookingRequest { name, candidates, request_id })
    )?;
    let name = done.grants.into_iter().next().unwrap_or_default().name;
    let consistency = calls::at_least(done.revision);
    let found = ask!(visit, Bookings.get_booking(GetBookingRequest { name, consistency }))?;
    Ok(found.commitment)
}

/// Previews a recomputation of the schedule.
async fn preview(visit: &Visit<'_>) -> Result<v1::ScheduleResponse, Failure> {
    let service = visit.needs("service")?;
    ask!(visit, Capacities.recompute_schedule(RecomputeScheduleRequest { service, preview: true }))
}

/// Returns a token that detects changes in the list of affected bookings: their count and the
/// newest ID.
fn listed(tried: &v1::ScheduleResponse) -> String {
    let newest = tried.affected.iter().filter_map(|one| Some(one.booking.as_ref()?.id)).max();
    format!("{}-{}", tried.affected_total, newest.unwrap_or_default())
}

/// Renders the preview of a recomputation for confirmation.
pub async fn ask_to_recompute(visit: &Visit<'_>) -> Answer {
    asking(visit, preview(visit).await?).await
}

/// Renders the patients to notify after a previewed change.
pub async fn affected(visit: &Visit<'_>, tried: &v1::ScheduleResponse) -> Result<Markup, Failure> {
    let here = visit.facility(visit.fields.text("service")).await?;
    let rows = tried.affected.iter().map(|one| {
        let it = one.booking.clone().unwrap_or_default();
        html! { p {
            (named(visit, &it, &here)) " · " (visit.when(it.slot_start_time, &it.time_zone))
            @if one.same_clock_time.is_some() {
                " · "
                (t!(visit, "web-ward-hour-told-now",
                    when = visit.when(one.same_clock_time, &it.time_zone)))
            }
        } }
    });
    Ok(html! {
        @if tried.affected_total > 0 { (forms::counted(t!(visit, "web-ward-must-told"), rows)) }
    })
}

async fn asking(visit: &Visit<'_>, tried: v1::ScheduleResponse) -> Answer {
    let agreed = visit.fields.only(&["service"]).with("listed", listed(&tried));
    let body = html! {
        @if visit.posts() { (forms::alarm(t!(visit, "web-ward-list-changed-nothing-done"))) }
        p {
            (t!(visit, "web-ward-applies-today-days-rest")) " "
            (t!(visit, "web-ward-slots-open", opened = tried.opened, removed = tried.removed))
        }
        (affected(visit, &tried).await?)
        div.actions {
            (forms::main_button("recompute", agreed, t!(visit, "web-ward-yes-make-change")))
            a.button href=(address(visit)) { (t!(visit, "web-ward-change-nothing-2")) }
        }
    };
    visit.page(t!(visit, "web-ward-compute-hours-again"), body)
}

/// Recomputes the schedule, unless the affected bookings differ from those previewed.
pub async fn recompute(visit: &Visit<'_>) -> Answer {
    let tried = preview(visit).await?;
    if listed(&tried) != visit.fields.text("listed") {
        return Box::pin(asking(visit, tried)).await;
    }
    let (service, strand) = (visit.needs("service")?, tried.affected_total > 0);
    change!(visit, Capacities.recompute_schedule(RecomputeScheduleRequest { service, strand }))?;
    frame::see(&address(visit))
}
