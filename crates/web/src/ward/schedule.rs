//! A clinic's schedule, closures and extra sessions.

use super::shifts::{self, CLOSURE, EXTRA, SHIFT};
use super::stranded;
use crate::components::{forms, frame, places, when};
use crate::request::calls;
use crate::request::calls::newest;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::with;
use crate::request::visit::Visit;
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use calendar::{DAY_MINUTES, LocalDate};
use i18n::t;
use input::shifts::{minute, number};
use maud::{Markup, html};
use output::tables::schedules;
use output::{Cell, Column};
use prost::Message;
use wire::time::timestamp;
use wire::v1::{self, service_kind::Kind};

/// The columns that apply to the whole service, not to one shift.
const OF_SERVICE: [&str; 5] = ["service", "open_date", "time_zone", "zone_data", "outdated"];

/// Lists the facility's appointment services.
pub async fn services(visit: &Visit<'_>) -> Answer {
    let mut all = visit.facility(&visit.caller.facility).await?.services;
    all.retain(|one| !matches!(one.kind.and_then(|kind| kind.kind), Some(Kind::Bed(_))));
    all.retain(|one| one.status() != v1::ServiceStatus::Closed);
    let choice = |one: &v1::Service| {
        (title(visit, one.kind, &one.name), with("service", &one.name).to("schedule"))
    };
    let all = all.iter().map(choice);
    visit.page(t!(visit, "web-ward-opening-hours"), forms::choices(all))
}

/// Returns a service's title, with its code, since a facility may have several of one kind.
fn title(visit: &Visit<'_>, kind: Option<v1::ServiceKind>, service: &str) -> String {
    format!("{} ({})", visit.kind(kind), wire::names::code(service))
}

/// Fetches the schedule of `service`, or an empty one if it has none yet.
async fn published(visit: &Visit<'_>) -> Result<v1::Schedule, Failure> {
    let service: String = visit.needs("service")?;
    let (parent, consistency) = (calls::facility_of(&service).to_owned(), newest());
    let all = ask!(visit, Capacities.get_schedules(GetSchedulesRequest { parent, consistency }))?;
    let found = all.schedules.into_iter().find(|one| one.service == service);
    Ok(found.unwrap_or(v1::Schedule { service, ..Default::default() }))
}

/// Returns a key that identifies a shift or exception in a form by its content, regardless of its
/// position in the list.
fn key(of: &impl Message) -> String {
    BASE64.encode(of.encode_to_vec())
}

/// Returns the URL of the schedule page of the request's service.
pub fn address(visit: &Visit<'_>) -> String {
    visit.fields.only(&["service"]).to("schedule")
}

/// Renders the schedule of one service.
pub async fn page(visit: &Visit<'_>) -> Answer {
    shown(visit, None).await
}

async fn shown(visit: &Visit<'_>, wrong: Option<&str>) -> Answer {
    let hours = published(visit).await?;
    let here = visit.facility(&hours.service).await?;
    let stranded = stranded::list(visit, &here).await?;
    let named = with("service", &hours.service);
    let remove = |field: &str, key: &str| {
        forms::button("schedule", named.clone().with(field, key), t!(visit, "web-ward-remove"))
    };
    let row = |columns: &[Column], cells: &[Cell]| row(visit, columns, cells);
    let shifts = hours.shifts.iter().map(|one| {
        html! {
            div {
                (row(schedules::SHIFT.columns(), &schedules::shift(&hours, one)))
                (shifts::change(visit, &hours, one, &key(one)))
            }
            // The last shift cannot be removed: a schedule is ended by setting a last day.
            @if hours.shifts.len() > 1 { (remove("shift", &key(one))) }
        }
    });
    let exceptions = hours.exceptions.iter().map(|one| {
        let cells = schedules::exception(&hours, one, "");
        html! { (row(schedules::EXCEPTION.columns(), &cells)) (remove("exception", &key(one))) }
    });
    let blocked = hours.blocked_times.iter().map(|one| {
        let cells = schedules::exception(&hours, one, "");
        let time = named.clone().with("blocked", key(one));
        let reopen = forms::button("reopen", time, t!(visit, "web-ward-open-again"));
        html! { (row(schedules::EXCEPTION.columns(), &cells)) (reopen) }
    });
    let exceptions = exceptions.chain(blocked).collect::<Vec<_>>().into_iter();
    let body = html! {
        @if let Some(wrong) = wrong { (forms::alarm(wrong)) }
        p { (here.display_name) ", " (visit.clocks(&here.time_zone)) }
        @if hours.outdated { p.alarm { (t!(visit, "web-ward-time-zone-rules-system")) } }
        (stranded)
        (forms::counted(t!(visit, "web-ward-shifts"), shifts))
        @if hours.shifts.is_empty() { p { (t!(visit, "web-ward-first-shift-replaces-all")) } }
        (SHIFT.shown(visit, &hours.service))
        (forms::counted(t!(visit, "web-ward-closures-extra-sessions"), exceptions))
        (CLOSURE.shown(visit, &hours.service))
        (shifts::extra(visit, &hours.service))
        (holidays(visit, &hours))
        @if !hours.shifts.is_empty() {
            p { a href=(named.to("recompute")) { (t!(visit, "web-ward-compute-hours-again")) } }
            (settings(visit, &hours, &here))
        }
        p { a href=(named.to("subscription")) { (t!(visit, "web-appointments-calendar")) } }
    };
    visit.page(&title(visit, places::kind_at(&here, &hours.service), &hours.service), body)
}

fn row(visit: &Visit<'_>, columns: &[Column], cells: &[Cell]) -> Markup {
    let said = columns.iter().zip(cells).filter(|(of, _)| !OF_SERVICE.contains(&of.key));
    html! {
        @let said = said.filter(|(_, cell)| **cell != Cell::Nothing);
        p { @for (nth, (column, cell)) in said.enumerate() {
            @if nth > 0 { " · " }
            (visit.say(column.titles)) " " strong { (cell.human(visit.language)) }
        } }
    }
}

/// Reopens the `blocked` time, if it is still closed.
pub async fn reopen(visit: &Visit<'_>) -> Answer {
    let hours = published(visit).await?;
    let found = hours.blocked_times.iter().find(|one| key(*one) == visit.fields.text("blocked"));
    if let Some(closed) = found {
        let (zone, day) = (when::zone(&hours.time_zone), LocalDate::parse(&closed.first_date).ok());
        let at = |minute: u32| {
            timestamp(calendar::schedule::at(zone, day?.day(), minute.try_into().ok()?).ok()?)
        };
        let (from, until) = (closed.from_minute, closed.until_minute);
        let until = if until > from { until } else { until + u32::from(DAY_MINUTES) };
        let (service, start_time, end_time) = (hours.service.clone(), at(from), at(until));
        let window = Some(v1::SlotWindow { service, start_time, end_time, blocked: false });
        change!(visit, Capacities.block_slots(BlockSlotsRequest { window }))?;
    }
    frame::see(&address(visit))
}

fn holidays(visit: &Visit<'_>, hours: &v1::Schedule) -> Markup {
    html! { @if !hours.holidays.is_empty() { details {
        summary { (t!(visit, "web-ward-days-rest")) }
        ul { @for one in &hours.holidays { li { (one.date) ": " (one.display_name) } } }
    } } }
}

/// Renders one form each for the booking horizon, overbooking and teleconsultation contacts.
fn settings(visit: &Visit<'_>, hours: &v1::Schedule, here: &v1::Facility) -> Markup {
    let line = |name: &str, label: i18n::Message, value: &str, is_known: bool| {
        let is_sent = visit.fields.text("set") == name;
        let inside = html! {
            label for=(name) { (visit.say(label)) }
            @if is_known { p.hint { (t!(visit, "web-ward-shown-only-time-each")) } }
            div.line {
                @let value = if is_sent { visit.fields.text(name) } else { value };
                input id=(name) name=(name) value=(value) autocomplete="off";
                button { (t!(visit, "web-ward-save")) }
            }
        };
        forms::form("schedule", with("service", &hours.service).with("set", name), inside)
    };
    let v1::Schedule { fulfilled, no_shows, overbooking_percent, .. } = hours;
    let release = format!("{:02}:{:02}", hours.release_minute / 60, hours.release_minute % 60);
    html! {
        h2 { (t!(visit, "web-ward-when-slots-booked")) }
        p { (t!(visit, "web-ward-slots-open-until", open_date = hours.open_date)) }
        (line("horizon", t!("web-ward-how-many-days-ahead"), &hours.horizon_days.to_string(),
            false))
        (line("release", t!("web-ward-time-more-day-opens"), &release, false))
        h2 { (t!(visit, "web-ward-overbooking")) }
        p { (t!(visit, "web-ward-seen-no-shows", fulfilled, no_shows, overbooking_percent)) }
        (line("overbooking", t!("web-ward-most-overbooking-0-20"),
            &hours.overbooking_max_percent.to_string(), false))
        @if places::is_remote(places::kind_at(here, &hours.service)) {
            h2 { (t!(visit, "web-ward-teleconsultation")) }
            (line("link", t!("web-ward-link-https-video-example"), "", hours.has_video_link))
            (line("telephone", t!("web-ward-number-patients-call"), "", hours.has_telephone))
        }
    }
}

/// Applies one of the schedule forms. If bookings would be stranded, asks for confirmation first.
pub async fn change(visit: &Visit<'_>) -> Answer {
    match Box::pin(changed(visit, false)).await {
        Ok(_) => frame::see(&address(visit)),
        Err(failure) if failure.reason() == Some(v1::ErrorReason::WouldStrand) => {
            let agreed = visit.fields.clone().with("strand", 1);
            let tried = Box::pin(changed(visit, true)).await?;
            let body = html! {
                p {
                    (t!(visit, "web-ward-not-cancelled")) " "
                    (t!(visit, "web-ward-every-change-also-applies"))
                }
                (stranded::affected(visit, &tried).await?)
                div.actions {
                    (forms::main_button("schedule", agreed, t!(visit, "web-ward-yes-make-change")))
                    a.button href=(address(visit)) { (t!(visit, "web-ward-change-nothing-2")) }
                }
            };
            visit.page(t!(visit, "web-ward-appointments-lose-hour"), body)
        }
        Err(failure) => shown(visit, Some(&told(visit, &failure))).await,
    }
}

/// Returns the error message, with the rejected API field replaced by its label on this page.
fn told(visit: &Visit<'_>, failure: &Failure) -> String {
    let told = failure.told(visit);
    let Some(field) = failure.field() else { return told };
    let label = match field.rsplit('.').next().unwrap_or_default() {
        "shifts" => Some(t!(visit, "web-ward-shifts")),
        "exception" => Some(t!(visit, "web-ward-closures-extra-sessions")),
        "horizon_days" => Some(t!(visit, "web-ward-how-many-days-ahead")),
        "release_minute" => Some(t!(visit, "web-ward-time-more-day-opens")),
        "overbooking_max_percent" => Some(t!(visit, "web-ward-overbooking")),
        "video_link" => Some(t!(visit, "web-ward-link-https-video-example")),
        "telephone" => Some(t!(visit, "web-ward-number-patients-call")),
        other => shifts::label(visit, other),
    };
    label.map_or_else(|| told.clone(), |label| told.replacen(&field, &format!("«{label}»"), 1))
}

async fn changed(visit: &Visit<'_>, preview: bool) -> Result<v1::ScheduleResponse, Failure> {
    let v1::Schedule { service, mut shifts, exceptions, .. } = published(visit).await?;
    let (fields, strand) = (&visit.fields, visit.fields.has("strand"));
    let (form, remove) =
        ([CLOSURE, EXTRA].into_iter().find(|one| one.is_sent(visit)), fields.has("exception"));
    if form.is_some() || remove {
        let exception = match form {
            Some(form) => Some(form.read(visit, |cells| cells.exception())?),
            None => exceptions.into_iter().find(|one| key(one) == fields.text("exception")),
        };
        if exception.is_none() {
            return Ok(v1::ScheduleResponse::default());
        }
        return change!(
            visit,
            Capacities.except_schedule(ExceptScheduleRequest {
                service,
                exception,
                remove,
                strand,
                preview
            })
        );
    }
    let new = SHIFT.is_sent(visit).then(|| SHIFT.read(visit, |cells| cells.shift())).transpose()?;
    match shifts.iter().position(|one| key(one) == fields.text("shift")) {
        Some(at) => drop(shifts.splice(at..=at, new)),
        None if new.is_some() && fields.has("shift") => {
            return Err(Failure::Wrong(t!(visit, "web-ward-list-changed-nothing-done").to_owned()));
        }
        None => shifts.extend(new),
    }
    let set = |name| (fields.text("set") == name).then(|| fields.text(name).trim());
    let read = |name, read: fn(&str) -> _| {
        set(name).map(read).transpose().map_err(|error| visit.unread(&error))
    };
    change!(
        visit,
        Capacities.publish_schedule(PublishScheduleRequest {
            service,
            shifts,
            strand,
            preview,
            horizon_days: read("horizon", number::<1>)?,
            release_minute: read("release", minute)?,
            overbooking_max_percent: read("overbooking", number::<0>)?,
            video_link: set("link").map(str::to_owned),
            telephone: set("telephone").map(str::to_owned)
        })
    )
}
