//! The day as a grid, with a column for each practitioner.

use super::columns::{Cell, Column, Entry, Span};
use super::{Agenda, absence, toolbar, visits};
use crate::components::{datetime, hours};
use crate::limits::AGENDA_COLUMNS_MAX;
use crate::request::error::{PageError, Required};
use crate::ui::{self, Button, Icon, Slot, SlotState};
use crate::ward::clinic::contacts::Contacts;
use crate::ward::clinic::load::RowKey;
use crate::ward::clinic::period::Appointment;
use api::Order as _;
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::schedules;
use prost_types::Timestamp;
use std::collections::{BTreeMap, BTreeSet};

/// How long before and after their hours a practitioner counts as on duty.
const DUTY_MARGIN_SECONDS: i64 = 3_600;

/// A day with a slot or visit that is shorter than this shows each on one line.
const DENSE_BELOW_SECONDS: i64 = 20 * 60;

type Columns<'a> = BTreeMap<RowKey, Column<'a>>;

struct Grid<'a> {
    agenda: &'a Agenda<'a>,
    contacts: Contacts<'a>,
}

/// Fetches the patients of the day's visits, and renders the grid.
pub(super) async fn render(agenda: &Agenda<'_>, all: &[Appointment]) -> Result<Html, PageError> {
    let Agenda { context, clinic, query, .. } = agenda;
    let columns = build_columns(agenda, all)?;
    if columns.is_empty() {
        let title = t!(context, "web-agenda-empty");
        return Ok(ui::empty_state(Icon::Calendar, title, toolbar::next_free_link(agenda)));
    }

    let skip = query.skip.filter(|skip| *skip < columns.len()).unwrap_or(0);
    let end = columns.len().min(skip + AGENDA_COLUMNS_MAX);
    let shown = &columns[skip..end];
    let mut names = Vec::new();
    for (_, entry) in shown.iter().flat_map(|(_, column)| &column.entries) {
        if let Entry::Visit(visit) = entry {
            names.push(&visit.booking.name);
        }
    }
    let grid = Grid { agenda, contacts: Contacts::fetch_names(clinic, names).await };

    let others = agenda.fields().with("skip", end % columns.len()).to_url("day");
    Ok(html! {
        (grid.table(shown))
        @if shown.len() < columns.len() {
            div.foot { (Button::link(t!(context, "web-agenda-other-columns"), others).quiet()) }
        }
    })
}

fn span_of(slot: &v1::Slot) -> Result<Span, PageError> {
    Ok(slot.start_time.required("start_time")?.seconds..slot.end_time.required("end_time")?.seconds)
}

fn column_for<'a, 'b>(
    columns: &'b mut Columns<'a>,
    practitioner: u32,
    service: &'a str,
) -> &'b mut Column<'a> {
    let column = columns.entry(RowKey::new(practitioner, service)).or_default();
    column.services.insert(service);
    column
}

/// Returns the columns that have anything to show. Those of practitioners on duty come first.
fn build_columns<'a>(
    agenda: &'a Agenda<'_>,
    all: &'a [Appointment],
) -> Result<Vec<(RowKey, Column<'a>)>, PageError> {
    let now = agenda.context.now.seconds() as i64;
    let mut columns = Columns::new();
    let mut taken = BTreeSet::new();
    for visit in all.iter().filter(|it| it.date == agenda.date) {
        let booking = &visit.booking;
        // The history does not say when a visit ended whose slot no longer exists.
        let mut span = visit.start.seconds..booking.slot_end_time.unwrap_or(visit.start).seconds;
        if let Some(slot) =
            agenda.slots.iter().find(|it| booking.off_grid && it.name == booking.place)
        {
            span = span_of(slot)?;
        }
        let column = column_for(&mut columns, booking.practitioner, &booking.service);
        column.entries.push((span, Entry::Visit(visit)));
        taken.insert(&booking.place);
        taken.extend(booking.joint_slots.iter().map(|slot| &slot.name));
    }

    for slot in &agenda.slots {
        let span = span_of(slot)?;
        if span.end <= now || slot.practitioner_busy {
            continue;
        }
        let entry = match slot.available {
            0 if slot.quota == 0 || taken.contains(&slot.name) => continue,
            0 => Entry::Reserved(slot),
            _ => Entry::Free(slot),
        };
        column_for(&mut columns, slot.practitioner, &slot.service).entries.push((span, entry));
    }

    for (practitioner, service, span) in absence::ClosedHours::new(agenda).spans {
        column_for(&mut columns, practitioner, service).closures.push(span);
    }

    let mut columns: Vec<_> = columns.into_iter().collect();
    if agenda.date == agenda.clinic.today {
        columns.order_by_key(|(_, column)| {
            let has_left = column.spans().all(|span| span.end + DUTY_MARGIN_SECONDS < now);
            (has_left, column.spans().all(|span| span.start > now + DUTY_MARGIN_SECONDS))
        });
    }
    Ok(columns)
}

impl Grid<'_> {
    fn table(&self, columns: &[(RowKey, Column<'_>)]) -> Html {
        let Agenda { context, clinic, date, .. } = self.agenda;
        let spans: Vec<&Span> = columns.iter().flat_map(|(_, column)| column.spans()).collect();
        let rows: BTreeSet<_> = spans.iter().map(|span| span.start).collect();
        let cells: Vec<_> = columns.iter().map(|(_, column)| column.cells(&rows)).collect();

        let now = context.now.seconds() as i64;
        let is_open = *date == clinic.today && spans.iter().any(|span| span.end > now);
        let current = rows.range(..=now).next_back().filter(|_| is_open);

        let headings = html! {
            th scope="col" { span.sr { (t!(context, "web-agenda-time")) } }
            @for (key, column) in columns { (self.heading(key, column)) }
        };
        let body = html! { @for row in &rows { tr.current[current == Some(row)] {
            @let start = Timestamp { seconds: *row, nanos: 0 };
            @let time = datetime::format_hour(start, &clinic.facility.time_zone);
            th scope="row" {
                (time) @if current == Some(row) { " " small { (t!(context, "web-agenda-now")) } }
            }
            @for ((_, column), cells) in columns.iter().zip(&cells) {
                @if let Some(cell) = cells.get(row) { (self.cell(column, cell, &time)) }
            }
        } } };
        let mut entries = columns.iter().flat_map(|(_, column)| &column.entries);
        let is_dense =
            entries.any(|(span, _)| (1..DENSE_BELOW_SECONDS).contains(&(span.end - span.start)));
        ui::day_grid(t!(context, "web-agenda-grid"), is_dense, headings, body)
    }

    /// Renders a column's heading, which is a link to that column alone.
    fn heading(&self, key: &RowKey, column: &Column<'_>) -> Html {
        let clinic = &self.agenda.clinic;
        let fields = self.agenda.fields().with("skip", "");
        let services: Vec<_> = column.services.iter().map(|it| clinic.service_label(it)).collect();

        html! { th scope="col" { @match key {
            RowKey::Service(name) if name.is_empty() => {
                (t!(clinic.context, "web-clinic-past-appointments"))
            }
            RowKey::Service(name) => {
                @let url = fields.with("service", name.code()).to_url("day");
                a href=(url) { (clinic.service_label(name)) }
            }
            RowKey::Practitioner(number) => {
                @let url = fields.with("practitioner", number).to_url("day");
                @let room = ui::optional(clinic.practitioner(*number).map(|name| &name.room));
                a href=(url) { (clinic.practitioner_label(*number)) }
                (ui::meta(&[&services.join(", "), &room]))
            }
        } } }
    }

    fn cell(&self, column: &Column<'_>, cell: &Cell<'_>, time: &str) -> Html {
        let context = self.agenda.context;
        // An entry may then stand beside the time of a later row.
        let is_ambiguous = cell.rows > 1 && cell.entries.len() > 1;

        html! { td rowspan=[(cell.rows > 1).then_some(cell.rows)] { div.slots {
            @if cell.is_closed {
                @let url = self.agenda.panel_url("stranded");
                (Slot::new(SlotState::Closed, t!(context, "web-ward-closed")).link(url))
            }
            @for entry in &cell.entries { @match entry {
                Entry::Visit(visit) => { (self.visit(visit, is_ambiguous)) }
                Entry::Free(slot) => { (self.free_slot(column, slot, time)) }
                Entry::Reserved(slot) => {
                    (Slot::new(SlotState::Ended, t!(context, "web-agenda-reserved"))
                        .note(None, context.cell_title(schedules::quota(slot.quota))))
                }
            } }
        } } }
    }

    fn free_slot(&self, column: &Column<'_>, slot: &v1::Slot, time: &str) -> Slot {
        let Agenda { context, clinic, query, .. } = self.agenda;
        let is_selected = query.slot == Some(slot.number);
        let title = html! {
            @if is_selected { (Icon::Pen) (t!(context, "web-agenda-booking")) }
            @else if slot.available == 1 { (Icon::Plus) (t!(context, "web-agenda-free")) }
            @else { (Icon::Plus) (t!(context, "web-clinic-free", free = slot.available)) }
            span.sr { ": " (time) ", " (clinic.host_label(slot.practitioner, &slot.service)) }
        };
        let note = html! {
            @if column.services.len() > 1 { (clinic.service_label(&slot.service)) }
            (hours::quota_suffix(context, slot.quota))
        };

        let url = self.agenda.fields().with("slot", slot.number).to_url("day");
        Slot::new(SlotState::Free, title).note(None, note).link(url).selected(is_selected)
    }

    fn visit(&self, visit: &Appointment, has_time: bool) -> Slot {
        let Agenda { context, query, .. } = self.agenda;
        let booking = &visit.booking;
        let (state, icon, status) = self.status(visit);
        let note = html! {
            @if has_time || booking.off_grid {
                (datetime::format_hour(visit.start, &booking.time_zone)) ", "
            }
            (status)
            @if !booking.overcapacity_reason.is_empty() && !booking.walk_in {
                ", " (t!(context, "web-ward-overbooked"))
            }
        };
        // While another visit is being moved, this one stands for its slot.
        let moving = self.agenda.moving.as_ref().filter(|other| other.place != booking.place);
        let fields = match moving.and_then(|_| self.agenda.full_slot_of(booking)) {
            Some(slot) => self.agenda.fields().with("slot", slot.number),
            None => self.agenda.filters().with("visit", booking.id),
        };

        Slot::new(state, self.contacts.title(&booking.name))
            .note(icon, note)
            .id(format!("visit-{}", booking.id))
            .link(fields.to_url("day"))
            .selected([query.visit, query.moves, query.changed].contains(&Some(booking.id)))
    }

    /// Returns what a receptionist most needs to know about a visit.
    fn status(&self, visit: &Appointment) -> (SlotState, Option<Icon>, Html) {
        let context = self.agenda.context;
        let booking = &visit.booking;
        let status = visits::describe_status(context, visit);
        let summary = self.contacts.patients.summary(&booking.name);
        // Patients at the counter may see the grid, so free text appears only in the panel.
        let reason = summary.and_then(|it| context.visit_type_label(visit_type(it)));

        match booking.status() {
            _ if visits::needs_attention(context, visit) => {
                (SlotState::Late, Some(Icon::Warning), status)
            }
            _ if booking.patient_waiting => (SlotState::Arrived, Some(Icon::Video), status),
            Status::Arrived => (SlotState::Arrived, Some(Icon::Time), status),
            Status::Fulfilled => (SlotState::Ended, Some(Icon::Ok), status),
            Status::Held => (SlotState::Booked, Some(Icon::Pause), status),
            Status::Booked if booking.modality != 0 => {
                let modality = context.cell_title(schedules::modality(booking.modality));
                (SlotState::Booked, Some(Icon::Video), modality.to_html())
            }
            Status::Booked => (SlotState::Booked, None, reason.map_or(status, |it| it.to_html())),
            _ => (SlotState::Ended, Some(Icon::Close), status),
        }
    }
}

/// Returns a visit's type. Release 1.1.0 stored it as the start of the reason.
fn visit_type(summary: &v1::CaseSummary) -> v1::VisitType {
    match summary.visit_type() {
        v1::VisitType::Unspecified => input::appointments::split_visit_type(&summary.reason).0,
        stored => stored,
    }
}
