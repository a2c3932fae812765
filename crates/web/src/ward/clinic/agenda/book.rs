//! Booking a slot, and taking in a patient who has no appointment.

use super::{Agenda, Panel, panel_form, series};
use crate::components::datetime;
use crate::limits::{OTHER_SLOTS_SHOWN, VISIT_SLOTS_MAX};
use crate::patient::PatientPicker;
use crate::request::calls::{linearizable, single_candidate};
use crate::request::cases::Case;
use crate::request::error::{PageError, Required};
use crate::request::fields::{Fields, Flag};
use crate::ui::{self, Button, Choices, Facts, Field, Icon, Notice};
use api::Order as _;
use api::names::{Name, NameField};
use api::v1::{self, ErrorReason, VisitType};
use i18n::t;
use ledger::limits::CANDIDATES_MAX;
use maud::{Html, html};
use output::tables::schedules;
use serde::Deserialize;
use std::collections::BTreeMap;

const VISIT_TYPES: [VisitType; 3] =
    [VisitType::FirstVisit, VisitType::FollowUp, VisitType::Results];

/// The fields that wait, hidden, while the user registers a patient.
const KEPT_FIELDS: [&str; 9] =
    ["visit_type", "note", "sms", "length", "instead", "host", "count", "days", "weeks"];

#[derive(Deserialize)]
struct BookingForm {
    #[serde(default)]
    visit_type: i32,
    #[serde(default)]
    note: String,
    sms: Flag,
    /// The number of consecutive slots.
    length: Option<usize>,
    /// If the slot is full: the number of another slot, or its own to overbook it.
    instead: Option<u64>,
    /// For a walk-in: a key of [`walk_in_slots`].
    host: Option<String>,
    /// Whether the user has seen the warning about a second visit.
    second: Flag,
}

impl BookingForm {
    /// Adds the check for a second visit, until the user has seen its warning.
    fn guarded(&self, visit: v1::VisitOptions) -> v1::VisitOptions {
        v1::VisitOptions { reject_second_visit: !self.second.is_set(), ..visit }
    }

    fn summary(&self) -> Option<v1::CaseSummary> {
        let reason = self.note.trim().to_owned();
        let summary = v1::CaseSummary { reason, visit_type: self.visit_type, ..Default::default() };
        Some(summary).filter(|summary| *summary != v1::CaseSummary::default())
    }
}

/// The parts in which the panels of a slot and of a walk-in differ.
struct Layout {
    title: &'static str,
    facts: Facts,
    fields: Fields,
    /// The choice of a slot or practitioner.
    place: Html,
    /// A field beside the note.
    length: Html,
    /// The fields of a series.
    repeat: Html,
    has_message: bool,
    confirm: &'static str,
}

fn is_confirmed(agenda: &Agenda<'_>) -> bool {
    agenda.context.is_post() && !PatientPicker::is_step(agenda.context)
}

fn hour(slot: &v1::Slot) -> Html {
    ui::optional(slot.start_time.map(|start| datetime::format_hour(start, &slot.time_zone)))
}

/// Asks for the patient of the chosen slot, and books it.
pub(super) async fn slot_panel(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    let title = t!(context, "web-agenda-new-visit");
    let Some(slot) = agenda.slot() else {
        return Ok(agenda.dead_end(title, t!(context, "web-agenda-slot-gone")));
    };
    let mut failure = None;
    if is_confirmed(agenda) {
        match Box::pin(book_slot(agenda, slot)).await {
            Err(error) if !error.is_retryable() => failure = Some(error),
            result => return result,
        }
    }

    let layout = Layout {
        title,
        facts: Facts::default()
            .with(t!(context, "web-agenda-time"), hour(slot))
            .with(
                t!(context, "web-agenda-with"),
                clinic.host_label(slot.practitioner, &slot.service),
            )
            .with(t!(context, "web-agenda-length"), duration(slot, slot)?),
        fields: agenda.fields().with("slot", slot.number),
        place: ui::optional((slot.available == 0).then(|| alternatives(agenda, slot))),
        length: length_field(agenda, slot)?,
        repeat: series::fold(agenda),
        has_message: true,
        confirm: t!(context, "web-agenda-confirm"),
    };
    Box::pin(render(agenda, layout, failure)).await
}

fn duration(first: &v1::Slot, last: &v1::Slot) -> Result<String, PageError> {
    let start = datetime::moment(first.start_time.required("start_time")?);
    let end = datetime::moment(last.end_time.required("end_time")?);
    Ok(datetime::format_duration((end.seconds_since(start) / 60) as u32))
}

/// Returns a slot and those of its practitioner that follow it without a gap.
fn consecutive<'a>(agenda: &'a Agenda<'_>, first: &'a v1::Slot) -> Vec<&'a v1::Slot> {
    let all = std::iter::successors(Some(first), |last| {
        agenda.slots.iter().find(|slot| {
            slot.start_time == last.end_time
                && slot.service == last.service
                && slot.practitioner == last.practitioner
        })
    });
    all.take(VISIT_SLOTS_MAX).collect()
}

/// Offers a longer visit, if the following slots are free.
fn length_field(agenda: &Agenda<'_>, first: &v1::Slot) -> Result<Html, PageError> {
    let context = agenda.context;
    let mut options = Vec::new();
    for last in consecutive(agenda, first).into_iter().take_while(|slot| slot.available > 0) {
        options.push((options.len() + 1, duration(first, last)?));
    }

    Ok(html! { @if options.len() > 1 {
        (Field::select("length", t!(context, "web-agenda-length"), options)
            .value(context.fields.text("length")))
    } })
}

/// Offers the next free slots in place of a full one, or to overbook it.
fn alternatives(agenda: &Agenda<'_>, full: &v1::Slot) -> Choices {
    let Agenda { context, clinic, .. } = agenda;
    let later = agenda.slots.iter().skip_while(|slot| slot.start_time != full.start_time);
    let free = later
        .filter(|slot| slot.service == full.service && slot.available > 0)
        .take(OTHER_SLOTS_SHOWN)
        .map(|slot| {
            let host = clinic.host_label(slot.practitioner, &slot.service);
            (slot.number, html! { b { (hour(slot)) } " " (host) })
        });

    let overbook = html! { b { (hour(full)) } " " (t!(context, "web-agenda-overbook")) };
    let options = free.chain([(full.number, overbook)]);
    let choices = Choices::new("instead", t!(context, "web-agenda-slot-full"), options);
    choices.value(context.fields.text("instead")).rows()
}

async fn book_slot(agenda: &Agenda<'_>, slot: &v1::Slot) -> Result<Panel, PageError> {
    let context = agenda.context;
    let form: BookingForm = context.form()?;
    let gone = || context.input_error(t!("web-agenda-slot-gone"));
    let number = form.instead.unwrap_or(slot.number);
    let first = agenda.slots.iter().find(|slot| slot.number == number).ok_or_else(gone)?;
    let slots = consecutive(agenda, first);
    let slots = slots.get(..form.length.unwrap_or(1)).ok_or_else(gone)?;
    let visit = v1::VisitOptions { silent: !form.sms.is_set(), ..Default::default() };
    if series::is_requested(agenda) {
        if slots.len() > 1 {
            return Err(context.input_error(t!("web-series-single-slot")));
        }
        return Box::pin(series::book(agenda, first, form.summary(), form.guarded(visit))).await;
    }

    let legs = slots.iter().map(|it| v1::Leg { candidates: single_candidate(&it.name) }).collect();
    let grant = book(agenda, &form, legs, visit, form.instead == Some(slot.number)).await?;
    Ok(show_grant(agenda, &grant))
}

async fn book(
    agenda: &Agenda<'_>,
    form: &BookingForm,
    legs: Vec<v1::Leg>,
    visit: v1::VisitOptions,
    overbook: bool,
) -> Result<v1::Grant, PageError> {
    let context = agenda.context;
    let person = PatientPicker::chosen(context)?;
    let summary = form.summary();
    let excess = if overbook { t!(context, "web-agenda-overbook-reason") } else { "" };

    let response = rpc!(
        context,
        Bookings.book(BookRequest {
            legs,
            person,
            summary: summary.clone(),
            visit: Some(form.guarded(visit)),
            overcapacity_reason: excess.to_owned(),
            ask_person: true,
            // A walk-in may be tried twice.
            request_id: context.request_id(visit.walk_in.into())?,
        })
    )?;
    let grant = response.grants.into_iter().next().required("grants")?;
    if response.summary_omitted {
        let name = grant.name.clone();
        let request_id = context.request_id(2)?;
        rpc!(
            context,
            Details.put_case_summary(PutCaseSummaryRequest { name, summary, request_id })
        )?;
    }
    Ok(grant)
}

fn awaits_consent(grant: &v1::Grant) -> bool {
    matches!(grant.name.resource(), Some(Name::Hold(_)))
}

fn show_grant(agenda: &Agenda<'_>, grant: &v1::Grant) -> Panel {
    let context = agenda.context;
    let case = Case::from_request(context)
        .filter(|case| PatientPicker::chosen(context).is_ok_and(|it| it == case.person()));
    let fields = if awaits_consent(grant) {
        agenda.filters().with("visit", grant.id)
    } else if let Some(url) = case.and_then(|case| case.consultation_url()) {
        return Panel::Redirect(url);
    } else {
        agenda.filters().with("changed", grant.id).with("done", "booked")
    };
    Panel::Redirect(fields.to_url("day"))
}

/// Returns, for each practitioner and service, the slots from the current one on, or else the last.
fn walk_in_slots<'a>(agenda: &'a Agenda<'_>) -> BTreeMap<String, Vec<&'a v1::Slot>> {
    let mut hosts = BTreeMap::<_, Vec<&v1::Slot>>::new();
    for slot in &agenda.slots {
        let key = format!("{}/{}", slot.service.code(), slot.practitioner);
        let slots = hosts.entry(key).or_default();
        slots.retain(|slot| !agenda.has_ended(slot));
        if slots.len() < CANDIDATES_MAX {
            slots.push(slot);
        }
    }
    hosts
}

/// Asks for the patient and the practitioner, and puts the patient in the waiting room.
pub(super) async fn walk_in_panel(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let context = agenda.context;
    let title = t!(context, "web-agenda-walk-in");
    let hosts = walk_in_slots(agenda);
    if hosts.is_empty() || agenda.date != agenda.clinic.today {
        return Ok(agenda.dead_end(title, t!(context, "web-agenda-no-session")));
    }
    let mut failure = None;
    if is_confirmed(agenda) {
        match Box::pin(book_walk_in(agenda, &hosts)).await {
            Err(error) if !error.is_retryable() => failure = Some(error),
            result => return result,
        }
    }

    let layout = Layout {
        title,
        facts: Facts::default(),
        fields: agenda.fields().with("panel", "walk-in"),
        place: host_field(agenda, &hosts),
        length: html! {},
        repeat: html! {},
        has_message: false,
        confirm: t!(context, "web-agenda-admit"),
    };
    Box::pin(render(agenda, layout, failure)).await
}

/// Lists the practitioners by their first free slot. The first is preselected unless the facility
/// has several services, because then only the clerk knows which one the patient needs.
fn host_field(agenda: &Agenda<'_>, hosts: &BTreeMap<String, Vec<&v1::Slot>>) -> Html {
    let Agenda { context, clinic, .. } = agenda;
    let is_one_service = agenda.slots.windows(2).all(|pair| pair[0].service == pair[1].service);
    let mut options = Vec::new();
    for (key, slots) in hosts {
        let v1::Slot { practitioner, service, .. } = slots[0];
        let free = slots.iter().find(|slot| slot.available > 0 && !agenda.has_ended(slot));
        let label = html! {
            (clinic.host_label(*practitioner, service))
            @if *practitioner > 0 && !is_one_service { ", " (clinic.service_label(service)) }
            ": "
            @if let Some(slot) = free { (hour(slot)) }
            @else if agenda.has_ended(slots[0]) { (t!(context, "web-agenda-shift-over")) }
            @else { (t!(context, "web-ward-overbooked")) }
        };
        let start = free.and_then(|slot| slot.start_time).map_or(i64::MAX, |start| start.seconds);
        options.push(((start, agenda.has_ended(slots[0])), key.as_str(), label));
    }
    options.order_by_key(|(order, ..)| *order);

    let prompt = ("", html! { (t!(context, "web-clinic-absences-choose")) });
    let options = options.into_iter().map(|(_, key, label)| (key, label));
    let options = (!is_one_service).then_some(prompt).into_iter().chain(options);
    let field = Field::select("host", t!(context, "web-agenda-with"), options);
    html! { (field.value(context.fields.text("host"))) }
}

async fn book_walk_in(
    agenda: &Agenda<'_>,
    hosts: &BTreeMap<String, Vec<&v1::Slot>>,
) -> Result<Panel, PageError> {
    let context = agenda.context;
    let form: BookingForm = context.form()?;
    let slots = form
        .host
        .as_ref()
        .and_then(|key| hosts.get(key))
        .ok_or_else(|| context.input_error(t!("web-agenda-choose-host")))?;
    let candidates = slots.iter().flat_map(|slot| single_candidate(&slot.name)).collect();
    let legs = vec![v1::Leg { candidates }];

    let visit = v1::VisitOptions { walk_in: true, ..Default::default() };
    let grant = book(agenda, &form, legs, visit, false).await?;
    Ok(show_grant(agenda, &grant))
}

/// Says why the booking was rejected. If the patient has another visit, offers to use that one.
async fn explain(agenda: &Agenda<'_>, failure: &PageError) -> Result<Notice, PageError> {
    let Agenda { context, clinic, .. } = agenda;
    if failure.reason() == Some(ErrorReason::TooManyVisits) {
        return Ok(Notice::error(t!(context, "web-agenda-third-visit")));
    }
    if failure.reason() != Some(ErrorReason::SecondVisit) {
        let label = t!(context, "web-agenda-note");
        return Ok(Notice::error(failure.message_with_label(context, label)));
    }

    let numbers = failure.metadata("booking").required("booking")?;
    let first = numbers.split(',').next().and_then(|number| number.parse().ok());
    let name = Name::Booking(first.required("booking")?).to_string();
    let other =
        context.fetch_booking(&name, linearizable()).await?.commitment.required("commitment")?;
    let start = other.slot_start_time.required("slot_start_time")?;
    let when = context.date_time(start, &other.time_zone);
    let host = clinic.host_label(other.practitioner, &other.service);

    let can_move = other.status() == v1::CommitmentStatus::Booked && !series::is_requested(agenda);
    let link = match agenda.query.slot.filter(|_| can_move) {
        Some(slot) => {
            let fields = agenda.filters().with("date", agenda.date).with("slot", slot);
            let url = fields.with("move", other.id).to_url("day");
            Button::link(t!(context, "web-agenda-move-here"), url)
        }
        None => {
            let url = agenda.filters().with("visit", other.id).to_url("day");
            Button::link(t!(context, "web-booking-view-appointment"), url)
        }
    };
    Ok(Notice::warning(t!(context, "web-agenda-second-visit", when, host)).action(link.quiet()))
}

async fn render(
    agenda: &Agenda<'_>,
    layout: Layout,
    failure: Option<PageError>,
) -> Result<Panel, PageError> {
    let context = agenda.context;
    let picker = PatientPicker::load(context).await?;
    let mut notice = None;
    let mut answered = html! {};
    let mut confirm = Button::submit(layout.confirm).icon(Icon::Ok);
    if let Some(failure) = &failure {
        notice = Some(explain(agenda, failure).await?);
        if failure.reason() == Some(ErrorReason::SecondVisit) {
            confirm = Button::submit(t!(context, "web-agenda-book-anyway")).value("second", 1);
        } else if failure.reason() == Some(ErrorReason::SeriesBroken) {
            confirm = Button::submit(t!(context, "web-desk-book-available")).value("some", 1);
            answered = ui::hidden_inputs(&context.fields.only(&["second"]));
        }
    }

    let typed = &context.fields;
    let types = VISIT_TYPES
        .map(i32::from)
        .map(|number| (number, context.cell_title(schedules::visit_type(number))));
    let types = Choices::new("visit_type", t!(context, "web-patient-reason-label"), types);
    let note = Field::text("note", t!(context, "web-agenda-note")).value(typed.text("note"));
    let sends_message = typed.has("sms") || !context.is_post();
    let message = ui::checkbox("sms", t!(context, "web-agenda-send-message"), sends_message);

    let content = html! {
        (ui::optional(notice))
        (answered)
        @if !picker.is_registering() { (layout.place) }
        (picker.render(context))
        @if picker.is_registering() { (ui::hidden_inputs(&typed.only(&KEPT_FIELDS))) }
        @else {
            (types.value(typed.text("visit_type")))
            (ui::field_grid(html! { (note) (layout.length) }))
            (layout.repeat)
            (ui::action_bar(html! {
                @if layout.has_message { (message) }
                (confirm.main().large())
            }))
        }
    };
    Ok(Panel::Form(agenda.drawer(layout.title, layout.facts, panel_form(layout.fields, content))))
}
