//! The parts that the auditor's pages share: links to staff, and the table of events.

use crate::components::staff::{StaffNames, login_resource};
use crate::components::{booking, datetime, events};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Icon, Table};
use api::convert::request::author_text;
use api::names::NameField;
use api::v1::{self, event::Happening};
use i18n::t;
use maud::{Html, html};
use output::tables::accesses::event_person_id;

pub fn booking_link(context: &RequestContext<'_>, id: u64) -> Button {
    Button::link(t!(context, "web-auditor-booking-id", id), booking::url(id)).quiet()
}

/// Renders the button that opens a person's history, if `person` is an ID.
pub fn person_button(context: &RequestContext<'_>, person: &[u8]) -> Html {
    let button = Button::submit(t!(context, "web-auditor-see-person")).quiet();
    ui::optional(uuid::Uuid::from_slice(person).ok().map(|id| button.post(HOME, with("what", id))))
}

/// Renders a staff member as a link to `url`. The login is always shown, because staff choose
/// their own display names.
pub fn staff_link(context: &RequestContext<'_>, login: v1::Author, name: &str, url: &str) -> Html {
    let login = events::login_label(context, login);
    html! {
        @if name.is_empty() { a href=(url) { (login) } }
        @else { a href=(url) { bdi { (name) } } " " small { (login) } }
    }
}

/// Renders an author. A citizen gets no link, because it would put their ID in the URL.
pub fn author_link(
    context: &RequestContext<'_>,
    author: Option<v1::Author>,
    names: &StaffNames,
) -> Html {
    let Some(staff) = author.filter(|item| item.role() != v1::Role::Citizen) else {
        return html! { (events::role_label(context, author)) };
    };
    let name = names.get(&login_resource(&staff)).map_or("", |name| &name.text);
    staff_link(context, staff, name, &with("author", author_text(&staff)).to_url("journal"))
}

pub fn no_results(context: &RequestContext<'_>) -> Html {
    ui::empty_state(Icon::Find, t!(context, "web-auditor-no-results"), "")
}

/// Creates a card with a table of events. Its link to the older ones keeps `fields`.
pub async fn event_card(
    context: &RequestContext<'_>,
    entries: &[v1::Event],
    fields: Fields,
    next_page_token: &str,
) -> Result<Card, PageError> {
    let older = ui::next_page(t!(context, "web-auditor-see-older-events"), fields, next_page_token);
    if entries.is_empty() {
        return Ok(Card::default().part(no_results(context)).foot(older));
    }
    let directory = events::fetch_facilities(context, entries).await?;
    let names = events::fetch_names(context, entries.iter().map(|item| item.author)).await;

    let place = |name: &str| {
        let url = with("facility", name.clues()).to_url("journal");
        let link = Button::link(&directory.get(name).display_name, url).quiet();
        html! { @if !name.is_empty() { small { (link) } } }
    };
    let headings = [
        t!(context, "web-auditor-when"),
        t!(context, "web-auditor-what"),
        t!(context, "web-auditor-who"),
        t!(context, "web-auditor-legal-basis"),
        t!(context, "web-auditor-proof"),
    ];
    let rows = html! { @for event in entries { tr {
        @let time = datetime::format_exact_time(event.time.required("time")?, &event.time_zone);
        @let receipt = with("revision", event.revision).to_url("receipt");
        td { (time) " " small { (context.zone_label(&event.time_zone)) } }
        th scope="row" { (events::describe(context, event)) div.meta {
            @if let Some(Happening::Commitment(it)) = &event.happening {
                (booking_link(context, it.id))
            }
            @if event.facility != event.author_facility { (place(&event.facility)) }
            @if context.page != "person" { (person_button(context, event_person_id(event))) }
        } }
        td { (author_link(context, event.author, &names)) (place(&event.author_facility)) }
        td { (ui::optional(events::legal_basis(context, event))) }
        td data-label=(headings[4]) {
            (Button::link(event.revision, receipt).icon(Icon::Save).quiet())
        }
    } } };

    let title = t!(context, "web-auditor-newest-first");
    Ok(Card::new(title).part(Table::new(title, &headings, rows).stacked()).foot(older))
}
