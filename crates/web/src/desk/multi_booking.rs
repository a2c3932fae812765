//! Books several places at once: a teleconsultation together with a consulting room and a
//! telemedicine station at the desk's facility, or a series of visits.

use super::{case, consents, patient, series_consent};
use crate::components::booking::series;
use crate::components::page::Page;
use crate::components::{booking, datetime, hours, layout, places};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Field, Notice};
use crate::ward::is_ward;
use api::time::timestamp;
use api::v1::{self, ErrorReason};
use i18n::t;
use ledger::model::Moment;
use maud::html;

/// The slot of the local consulting room or telemedicine station may start up to this many seconds
/// before the teleconsultation.
const ROOM_LEAD_SECONDS_MAX: u64 = 3_600;

/// Renders the forms for booking the slot in the `service` and `start` fields as a series or, for a
/// teleconsultation, together with a local room and station.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

async fn render(context: &RequestContext<'_>, failure: Option<&PageError>) -> PageResult {
    let case = case::require_case(context)?;
    let slot = hours::require_slot(context).await?;
    let facility = context.facility(&slot.service).await?;
    let patient = patient::case_card(context, &case).await;
    let needs_consent = context.fields.has("ask")
        || matches!(
            failure.and_then(PageError::reason),
            Some(ErrorReason::NeedsPermission | ErrorReason::PermissionTooShort)
        );
    let mut rooms = None;
    if places::is_remote(slot.kind) {
        let own = context.own_facility().await?;
        rooms = Some(rooms_card(context, &slot, &own, &free_rooms(context, &slot, &own).await?)?);
    }

    let slip = booking::slip_lines(context, &facility, &slot.service, slot.start_time);
    let body = html! {
        (patient)
        @if let Some(failure) = failure { (Notice::error(failure.message(context))) }
        @if let Some(id) = context.fields.parsed::<u64>("permit") {
            (Notice::success(t!(context, "web-care-consent-recorded", id))
                .action(consents::link(context, id)))
        }
        div.split.halves {
            div.column {
                @if needs_consent { (series_consent::card(context, &facility)?) }
                (ui::optional(rooms.as_ref()))
                (series_card(context, &slot, !needs_consent && rooms.is_none()))
            }
            (Card::default().part(slip))
        }
    };
    let page = Page::new(t!(context, "web-desk-book-several-places"));
    page.wide().own_heading().render(context, body)
}

fn series_card(context: &RequestContext<'_>, slot: &v1::Slot, is_main: bool) -> Card {
    let query = context.fields.only(&["case", "need", "service", "start", "by"]);
    let content = html! {
        p.soft { (t!(context, "web-desk-enter-only-number-visits")) }
        (series::inputs(context, true))
        div.chips {
            (Button::submit(t!(context, "web-desk-book-all-none")).main_if(is_main))
            (Button::submit(t!(context, "web-desk-book-available")).value("some", 1))
        }
    };

    Card::new(t!(context, "web-desk-series-visits-time")).body(ui::form(
        "series",
        query.with("place", &slot.name),
        content,
    ))
}

/// Fetches the desk's own rooms and stations that are free for a whole teleconsultation.
async fn free_rooms(
    context: &RequestContext<'_>,
    slot: &v1::Slot,
    own: &v1::Facility,
) -> Result<Vec<v1::Slot>, PageError> {
    let start = datetime::moment(slot.start_time.required("start_time")?);
    let end = datetime::moment(slot.end_time.required("end_time")?);
    let earliest_time = timestamp(Moment::from_seconds(start.seconds() - ROOM_LEAD_SECONDS_MAX));
    let latest_time = timestamp(start.plus_seconds(1));
    let lasts = |room: &v1::Slot| room.end_time.is_some_and(|it| datetime::moment(it) >= end);

    let mut free = Vec::new();
    for item in own.services.iter().filter(|it| it.name != slot.service && !is_ward(it)) {
        let parent = item.name.clone();
        let response = rpc!(
            context,
            Capacities.list_slots(ListSlotsRequest { parent, earliest_time, latest_time })
        )?;
        free.extend(response.slots.into_iter().find(lasts));
    }
    Ok(free)
}

fn rooms_card(
    context: &RequestContext<'_>,
    slot: &v1::Slot,
    own: &v1::Facility,
    free: &[v1::Slot],
) -> Result<Card, PageError> {
    let hour = datetime::format_hour(slot.start_time.required("start_time")?, &own.time_zone);
    let clocks = context.zone_label(&own.time_zone);
    let card = Card::new(t!(context, "web-desk-facility-hour-clocks", hour, clocks));
    if free.is_empty() {
        return Ok(card.body(t!(context, "web-desk-nothing-facility-free")));
    }

    let rooms = free.iter().map(|room| (&*room.name, context.service_label(own, &room.service)));
    let options = [("", t!(context, "web-desk-not-needed").to_owned())].into_iter().chain(rooms);
    let content = html! {
        (Field::select("room", t!(context, "web-desk-consulting-room"), options.clone()))
        (Field::select("station", t!(context, "web-desk-telemedicine-station"), options))
        (ui::action_bar(Button::submit(t!(context, "web-desk-hold-all-together")).main()))
    };
    let query = context.fields.only(&["case", "need"]).with("place", &slot.name);
    Ok(card.body(ui::form("keep", query, content)))
}

/// Records the consent that a series needs, and returns to its form.
pub async fn submit_consent(context: &RequestContext<'_>) -> PageResult {
    match series_consent::grant(context).await {
        Ok(id) => {
            let query = series_consent::query(context).with("ask", "").with("permit", id);
            layout::redirect(&query.to_url("several"))
        }
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => Box::pin(render(context, Some(&failure))).await,
    }
}

/// Books a series, and lists its visits.
pub async fn submit_series(context: &RequestContext<'_>) -> PageResult {
    let response = match book(context).await {
        Ok(response) => response,
        Err(failure) => return Box::pin(render(context, Some(&failure))).await,
    };
    let facility = context.facility(context.fields.text("place")).await?;

    let rows = response.visits.iter().map(|it| series::row(context, it, &response.time_zone));
    let rows = rows.collect::<Result<Vec<_>, _>>()?;
    let title = series::title(context, &response.visits);
    let slip = booking::slip_lines(context, &facility, context.fields.text("service"), None);
    let actions = ui::action_bar(html! {
        (Button::link(t!(context, "web-desk-next-patient"), HOME).main())
        (Button::print(t!(context, "web-booking-print")))
    });
    context.page(&title, html! { (Card::default().part(slip).list(rows)) (actions) })
}

async fn book(context: &RequestContext<'_>) -> Result<v1::BookSeriesResponse, PageError> {
    let person = case::require_case(context)?.person();
    series::book(context, context.required_field("place")?, person, v1::VisitOptions::default())
        .await
}
