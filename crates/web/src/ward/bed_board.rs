//! A ward's beds by number, as the hospital's own system reports them.

use super::wards::Ward;
use super::{beds, cases};
use crate::components::live;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::HOME;
use crate::ui::{self, Facts, Icon, Notice};
use api::v1::BedState;
use i18n::t;
use maud::{Html, html};
use output::tables;

/// The CSS class of each state, in the order of the page's summary.
const STATE_CLASSES: [(BedState, &str); 7] = [
    (BedState::Free, "vacant"),
    (BedState::Occupied, "o5"),
    (BedState::Dirty, "o2"),
    (BedState::Cleaning, "o2"),
    (BedState::Blocked, "off"),
    (BedState::Closed, "off"),
    (BedState::Unknown, ""),
];

/// Streams the changes to the beds of the ward in the `ward` field.
pub async fn stream(context: &RequestContext<'_>) -> PageResult {
    let ward = beds::read_ward(context, context.fields.text("ward"), None).await?;
    live::resource_stream(context, ward.capacity.name)
}

/// Renders the board of the ward in the `ward` field.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let ward = beds::read_ward(context, context.fields.text("ward"), None).await?;
    let content = if ward.capacity.board.is_empty() {
        ui::empty_state(Icon::Bed, t!(context, "web-ward-board-empty"), "")
    } else {
        render(context, &ward)
    };

    let title = t!(context, "web-ward-board-link", ward = ward.label);
    let stream = with("ward", &ward.capacity.name).to_url("beds-live");
    let page = Page::new(&title).wide().back(format!("{HOME}#beds")).live(&stream);
    page.render(context, ui::Card::default().live("bed-board").body(content))
}

fn render(context: &RequestContext<'_>, ward: &Ward) -> Html {
    let board = &ward.capacity.board;
    let label = |state: BedState| context.cell_title(tables::bed_state(state.into()));
    let totals = STATE_CLASSES.iter().fold(Facts::default(), |facts, (state, _)| {
        let count = board.iter().filter(|bed| bed.state() == *state).count();
        facts.with_some(label(*state), (count > 0).then_some(count))
    });

    html! {
        (totals.with(t!(context, "web-ward-last-report"), ward.report_age(context)))
        @if ward.is_reporting() {
            p { (t!(context, "web-ward-board-bookable", beds = ward.free())) }
        } @else { (Notice::warning(t!(context, "web-ward-not-bookable"))) }
        ul.bed-board aria-label=(t!(context, "web-ward-board-beds")) { @for bed in board {
            @let class = STATE_CLASSES.iter().find(|(state, _)| *state == bed.state());
            li.cell.(class.map_or("", |(_, class)| class)) {
                b { (bed.label) } " " small { (label(bed.state())) } " "
                @if let Some(booking) = ward.bookings.iter().find(|it| it.number == bed.number) {
                    small { (cases::case_number(context, &booking.referral, booking.id)) }
                }
            }
        } }
    }
}
