//! The agenda of one day, with a side panel for the task at hand.
//!
//! Live updates replace the day but never a form, so they lose nothing that the user has typed.

mod absence;
mod book;
pub mod check_in;
mod columns;
mod grid;
mod list;
mod moving;
mod query;
mod series;
mod toolbar;
pub mod visit;
pub mod visits;

pub use absence::ClosedHours;
pub use columns::join_long_visits;
pub use query::search_fields;
pub use toolbar::view_switch;

use super::contacts::Contacts;
use super::period::{Clinic, add_days};
use crate::components::page::Page;
use crate::components::{datetime, layout, places};
use crate::referrals::worklist;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::Fields;
use crate::translation::capitalize;
use crate::ui::{self, Card, Drawer, Facts, Notice};
use crate::ward::{disputes, offers, offline};
use api::v1;
use calendar::LocalDate;
use i18n::t;
use maud::{Html, ToHtml, html};
use query::{FILTER_FIELDS, PanelName, Query};
use std::collections::BTreeSet;

/// The day that a request is about.
struct Agenda<'a> {
    context: &'a RequestContext<'a>,
    clinic: Clinic<'a>,
    query: Query,
    date: LocalDate,
    schedules: Vec<v1::Schedule>,
    /// The day's open slots that pass the filters, sorted by time.
    slots: Vec<v1::Slot>,
    /// The booking in the `visit` field, unless the cluster no longer has it.
    visit: Option<v1::Commitment>,
    /// The booking in the `move` field.
    moving: Option<v1::Commitment>,
}

/// What a request puts beside the day.
enum Panel {
    Closed,
    /// A panel that leaves the focus in the scanner's box.
    Details(Html),
    /// A panel that takes the focus.
    Form(Html),
    /// The reason why a scan found no appointment.
    ScanError(String),
    /// The task is done, and continues at this URL.
    Redirect(String),
}

/// Redirects to the agenda with the request's filters.
pub async fn redirect(context: &RequestContext<'_>) -> PageResult {
    layout::redirect(&context.fields.only(&FILTER_FIELDS).to_url("day"))
}

/// Renders the agenda, and handles the forms of its panels.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let agenda = Box::pin(Agenda::fetch(context)).await?;
    match Box::pin(agenda.panel()).await? {
        Panel::Redirect(url) => layout::redirect(&url),
        panel => Box::pin(agenda.render(&panel)).await,
    }
}

/// Fetches one of the facility's appointments. Returns `None` if it ended too long ago.
async fn fetch_visit(
    clinic: &Clinic<'_>,
    id: Option<u64>,
) -> Result<Option<v1::Commitment>, PageError> {
    let Some(id) = id else { return Ok(None) };
    match check_in::find_by_number(clinic, id, clinic.context.read_consistency()).await {
        Err(error) if error.reason() == Some(v1::ErrorReason::Forgotten) => Ok(None),
        found => found.map(Some),
    }
}

impl<'a> Agenda<'a> {
    async fn fetch(context: &'a RequestContext<'a>) -> Result<Self, PageError> {
        let mut query: Query = context.form()?;
        query.name = query.name.filter(|name| context.is_post() && !name.trim().is_empty());
        let clinic = Clinic::fetch(context).await?;
        let schedules = clinic.schedules().await?;
        // A panel's own form may have an `id` too.
        query.visit = query.visit.filter(|_| query.panel.is_none());
        let visit = fetch_visit(&clinic, query.visit).await?;
        let moving = fetch_visit(&clinic, query.moves).await?;

        let date = match visit.as_ref().or(moving.as_ref()).filter(|_| query.date.is_none()) {
            Some(booking) => clinic.date_of(booking.slot_start_time.required("slot_start_time")?),
            None => clinic.parse_date(query.date.as_deref())?,
        };
        let agenda =
            Self { context, clinic, query, date, schedules, slots: Vec::new(), visit, moving };

        let mut slots = agenda.clinic.slots(agenda.services(), &(date..=date)).await?;
        slots.retain(|slot| agenda.includes(slot.practitioner, &slot.service));
        let closed = ClosedHours::new(&agenda);
        slots.retain(|it| {
            !it.blocked && !closed.is_unattended(it.practitioner, &it.service, it.start_time)
        });
        Ok(Self { slots, ..agenda })
    }

    /// Returns the names of the open services to show.
    fn services(&self) -> BTreeSet<&String> {
        let all = self.clinic.services().map(|service| &service.name);
        all.filter(|name| self.query.includes_service(name) && self.can_move_to(name)).collect()
    }

    /// Returns whether to show a slot, shift or booking.
    fn includes(&self, practitioner: u32, service: &str) -> bool {
        self.query.includes(practitioner, service) && self.can_move_to(service)
    }

    fn can_move_to(&self, service: &str) -> bool {
        let kind = |name: &str| places::service_kind(&self.clinic.facility, name);
        self.moving.as_ref().is_none_or(|booking| kind(&booking.service) == kind(service))
    }

    /// Returns the slot in the `slot` field, unless the schedule no longer has it.
    fn slot(&self) -> Option<&v1::Slot> {
        self.slots.iter().find(|slot| Some(slot.number) == self.query.slot)
    }

    fn has_ended(&self, slot: &v1::Slot) -> bool {
        slot.end_time.is_some_and(|end| datetime::moment(end) <= self.context.now)
    }

    /// Returns a booking's slot, if another patient could get it only by overbooking.
    fn full_slot_of(&self, booking: &v1::Commitment) -> Option<&v1::Slot> {
        let slot = self.slots.iter().find(|slot| slot.name == booking.place)?;
        (slot.available == 0 && !self.has_ended(slot)).then_some(slot)
    }

    /// Fetches the name of a booking's patient or, without one, returns its number.
    async fn fetch_title(&self, booking: &v1::Commitment) -> String {
        Contacts::fetch_names(&self.clinic, vec![&booking.name]).await.title(&booking.name)
    }

    /// Returns the fields of this view. Today has no date, so that an open page follows the clock.
    fn filters(&self) -> Fields {
        let date = Some(self.date).filter(|it| *it != self.clinic.today || self.moving.is_some());
        self.context.fields.only(&FILTER_FIELDS).with("date", "").with_some("date", date)
    }

    /// Returns the [`filters`](Self::filters) and the [`search_fields`].
    fn fields(&self) -> Fields {
        let search = search_fields(self.context);
        search.iter().fold(self.filters(), |all, (name, value)| all.with(name, value))
    }

    fn panel_url(&self, name: &str) -> String {
        self.fields().with("move", "").with("panel", name).to_url("day")
    }

    /// Returns the URL that shows a booking's day and asks for its new slot.
    fn move_url(&self, booking: &v1::Commitment) -> String {
        let date = booking
            .slot_start_time
            .map(|start| self.clinic.date_of(start))
            .max(Some(self.clinic.today));
        Fields::default().with("move", booking.id).with_some("date", date).to_url("day")
    }

    fn drawer(&self, title: &str, facts: Facts, content: impl ToHtml) -> Html {
        let close_url = &self.fields().to_url("day");
        Drawer { title, close_url, facts, content: content.to_html() }.render(self.context)
    }

    /// Returns a panel that only says why its task cannot go on.
    fn dead_end(&self, title: &str, reason: &str) -> Panel {
        Panel::Details(self.drawer(title, Facts::default(), Notice::warning(reason)))
    }

    async fn panel(&self) -> Result<Panel, PageError> {
        let Self { context, query, .. } = self;
        match query.panel {
            Some(PanelName::WalkIn) => Box::pin(book::walk_in_panel(self)).await,
            Some(PanelName::Absence) => Box::pin(absence::panel(self)).await,
            Some(PanelName::Stranded) => Box::pin(absence::stranded_panel(self)).await,
            Some(PanelName::Filter) => Ok(toolbar::filter_panel(self)),
            None if query.next_free.is_set() => Box::pin(self.find_free_day()).await,
            None if query.moves.is_some() => Box::pin(moving::panel(self)).await,
            None if query.slot.is_some() => Box::pin(book::slot_panel(self)).await,
            None if query.visit.is_some() => Box::pin(visit::panel(self)).await,
            None if !context.is_post() || query.name.is_some() => Ok(Panel::Closed),
            None if context.fields.has("card") => Box::pin(check_in::panel(self)).await,
            None => Ok(Panel::Redirect(self.fields().to_url("day"))),
        }
    }

    /// Goes to the first later day that has a free slot.
    async fn find_free_day(&self) -> Result<Panel, PageError> {
        let Self { context, clinic, .. } = self;
        let first = add_days(self.date, 1).max(clinic.today);
        let mut dates = BTreeSet::new();
        for service in self.services() {
            let free = rpc!(
                *context,
                Capacities.list_slots(ListSlotsRequest {
                    parent: service.clone(),
                    earliest_time: clinic.time_at(first, 0),
                    practitioner: self.query.practitioner.unwrap_or(0),
                    by_day: true,
                    page_size: 1,
                })
            )?;
            dates.extend(free.days.into_iter().map(|day| day.date));
        }

        let title = t!(context, "web-agenda-next-free");
        Ok(match dates.first() {
            Some(date) => Panel::Redirect(self.fields().with("date", date).to_url("day")),
            None => self.dead_end(title, t!(context, "web-agenda-no-free-day")),
        })
    }

    async fn render(&self, panel: &Panel) -> PageResult {
        let Self { context, clinic, query, date, .. } = self;
        let active = clinic.bookings_on(*date).await?;
        let disputes = disputes::render_alert(context, &active);
        let mut found = clinic.with_ended(active, *date..=*date).await?;
        found.all.retain(|it| self.includes(it.booking.practitioner, &it.booking.service));
        join_long_visits(&mut found.all);

        let requests = Box::pin(offers::render_appointment_alert(context, &clinic.facility)).await;
        let follow_ups = Box::pin(worklist::render_links(context)).await;
        let conflicts = Box::pin(offline::conflicts::render_alert(context)).await;
        let unbooked = Box::pin(super::unbooked::render_alert(context)).await;
        let notice = Box::pin(visits::notice(self, &found)).await?;
        let search = Box::pin(moving::search_bar(self)).await?;
        let day = if query.is_list() {
            Box::pin(list::render(self, &found.all)).await
        } else {
            Box::pin(grid::render(self, &found.all)).await?
        };

        let card = Card::default().id("agenda").part(toolbar::render(self, panel, &found.all));
        let body = html! {
            (toolbar::heading(self, &capitalize(&context.format_day(*date)), &found.all))
            div.reminders.screen { (disputes) (requests) (follow_ups) (conflicts) (unbooked) }
            (notice)
            (search)
            div.split {
                @if let Panel::Details(drawer) | Panel::Form(drawer) = panel { (drawer) }
                (card.part(html! { div id="day" data-live { (day) } }))
            }
        };
        let page = Page::new(t!(context, "web-agenda-title"))
            .layout("reception agenda")
            .own_heading()
            .script("agenda.js");
        // A live update refetches the URL, which lacks the fields that a form posts to plain `day`.
        let is_live =
            !context.is_post() || context.page != "day" || context.head.uri.query().is_some();
        if is_live { page.live("live") } else { page }.render(context, body)
    }
}

/// Renders a panel's form. Its fields are in the URL too, because live updates refetch that.
fn panel_form(fields: Fields, content: impl ToHtml) -> Html {
    ui::form(&fields.to_url("day"), fields, content)
}
