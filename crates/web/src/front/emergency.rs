//! The nearest emergency rooms, without sign-in. They are listed by travel time, because a full
//! emergency room still treats a patient in danger. Those that are out of service come last.

use crate::components::{near, places, suspensions};
use crate::request::calls::allow_stale;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::v1;
use i18n::t;
use maud::html;
use output::Cell;

/// Renders the location picker, and the rooms near the `near` field if there is one.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let location = near::name(context);
    let rooms = if location.is_some() { Some(fetch_rooms(context).await) } else { None };

    let call = Button::link(t!(context, "web-front-call", number = "911"), "tel:911").danger();
    let body = html! {
        (Notice::warning(t!(context, "web-front-life-at-risk")).action(call.icon(Icon::Phone)))
        @match location.zip(rooms) {
            None => {},
            Some((_, Err(failure))) => (Notice::error(failure.message(context))),
            Some((_, Ok(rooms))) if rooms.is_empty() => p { (t!(context, "web-front-no-rooms")) },
            Some((name, Ok(rooms))) => {
                (ui::optional(closure_notice(context, &rooms)))
                (Card::new(t!(context, "web-near-from", name)).id("rooms")
                    .body(t!(context, "web-front-go-nearest"))
                    .list(rooms.iter().map(|room| room_row(context, room))))
                h2 { (t!(context, "web-front-elsewhere")) }
            },
        }
        (ui::panel(html! {
            (near::locate_button(context))
            (near::form(context, "emergency", &Fields::default(), t!(context, "web-front-search")))
        }))
    };
    context.page(t!(context, "web-front-emergency"), body)
}

async fn fetch_rooms(context: &RequestContext<'_>) -> Result<Vec<v1::RegionOccupancy>, PageError> {
    let area = v1::BedArea::Emergency.into();
    let near = Some(near::position(context)?);
    let consistency = allow_stale();
    let found =
        rpc!(context, Occupancy.get_occupancy(GetOccupancyRequest { area, near, consistency }))?;
    Ok(found.hospitals)
}

const fn is_closed(room: &v1::RegionOccupancy) -> bool {
    room.out_of_service || room.intake_closed
}

/// Names the closed rooms above the list, because few people scroll to their cards at its end.
fn closure_notice(context: &RequestContext<'_>, rooms: &[v1::RegionOccupancy]) -> Option<Notice> {
    let closed = rooms.iter().filter(|room| is_closed(room));
    let names: Vec<_> = closed.map(|room| room.display_name.as_str()).collect();
    let closed = names.join("; ");
    let text = match rooms.iter().find(|room| !is_closed(room)) {
        Some(room) => t!(context, "web-front-closed", closed, open = room.display_name.as_str()),
        None => t!(context, "web-front-all-closed", closed),
    };
    (!names.is_empty()).then(|| Notice::error(text))
}

fn room_row(context: &RequestContext<'_>, room: &v1::RegionOccupancy) -> Item {
    let distance = room.distance_metres.map(|metres| {
        let distance = context.cell_text(Cell::Distance { metres: metres.into() });
        t!(context, "web-front-distance", distance)
    });
    let status = match room.beds.filter(|beds| beds.reporting > 0).map(|beds| beds.free) {
        _ if is_closed(room) => Tag::warning(t!(context, "web-front-out-of-service")),
        None => Tag::plain(t!(context, "web-front-unreported")),
        Some(0) => Tag::warning(t!(context, "web-front-full")),
        Some(free) => Tag::good(t!(context, "web-front-free", free)),
    };
    // The external map gets only the hospital's position, and only if the user follows the link.
    let map = room.position.map(|position| {
        let at = with("mlat", position.latitude).with("mlon", position.longitude).with("zoom", 16);
        Button::link(t!(context, "web-front-see-map"), at.to_url("https://www.openstreetmap.org/"))
    });

    let institution = places::institution_label(&room.institution);
    let call = ui::optional(Button::call(&room.telephone));
    Item::new(&room.display_name)
        .meta(&[&ui::optional(distance), &institution, &room.address])
        .detail(
            html! { div.chips { (status) (suspensions::render_all(context, &room.suspensions)) } },
        )
        .end(html! { p.chips { (call) (ui::optional(map)) } })
}
