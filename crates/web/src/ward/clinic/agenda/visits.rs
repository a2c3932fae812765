//! The status of visits, and the buttons that record or undo each step.

use super::query::{Done, FILTER_FIELDS};
use super::{Agenda, fetch_visit, moving};
use crate::components::patients;
use crate::components::{booking, datetime, layout};
use crate::limits::VISIT_SLOTS_MAX;
use crate::request::calls::min_revision;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required, none_if_forbidden};
use crate::request::fields::{Fields, with};
use crate::translation::capitalize;
use crate::ui::{self, Button, Icon, Item, Notice, Tag};
use crate::ward::cases::case_link;
use crate::ward::clinic::contacts::Contacts;
use crate::ward::clinic::period::{Appointment, Appointments, continues};
use api::names::Name;
use api::v1::CommitmentStatus::{self as Status, Arrived, Booked, Cancelled, Fulfilled, NoShow};
use api::v1::{self, Modality};
use i18n::{Message, t};
use ledger::limits::{ARRIVAL_EARLY_SECONDS_MAX, CORRECTION_WINDOW_SECONDS};
use maud::{Html, ToHtml, html};
use output::tables::{labels, schedules};
use serde::Deserialize;

/// The steps that undo a status.
const UNDO_STEPS: [(&str, Status); 4] = [
    ("undo-arrived", Arrived),
    ("undo-seen", Fulfilled),
    ("undo-absent", NoShow),
    ("undo-cancel", Cancelled),
];

/// Renders the visits whose patients it has fetched.
pub(super) struct Visits<'a> {
    agenda: &'a Agenda<'a>,
    pub contacts: Contacts<'a>,
}

/// Names a booking's status as reception does.
pub(super) fn status_label(context: &RequestContext<'_>, status: Status) -> String {
    match status {
        Booked => t!(context, "web-clinic-status-expected").to_owned(),
        Arrived => t!(context, "web-clinic-status-waiting").to_owned(),
        Fulfilled => t!(context, "web-ward-seen").to_owned(),
        NoShow => t!(context, "web-ward-no-show").to_owned(),
        Cancelled => t!(context, "web-agenda-cancelled").to_owned(),
        _ => context.cell_title(labels::commitment_status(status.into())),
    }
}

/// Returns whether the patient is late, or has lost their slot.
pub(super) fn needs_attention(context: &RequestContext<'_>, visit: &Appointment) -> bool {
    let booking = &visit.booking;
    let is_expected = booking.status() == Booked && !booking.patient_waiting;
    booking.stranded || (is_expected && datetime::moment(visit.start) < context.now)
}

/// Describes a visit's status, with how long the patient has been late or waiting.
pub fn describe_status(context: &RequestContext<'_>, visit: &Appointment) -> Html {
    let booking = &visit.booking;
    match booking.arrive_time.filter(|_| booking.status() == Arrived) {
        _ if booking.stranded => t!(context, "web-clinic-status-stranded").to_html(),
        _ if booking.status() == Status::Held && !booking.referral.is_empty() => {
            t!(context, "web-agenda-held-for-referral").to_html()
        }
        _ if let Some(time) = booking.consultation_time => {
            context.render_elapsed(|age| t!(context, "web-consulting-inside-for", age), time)
        }
        _ if booking.patient_waiting => t!(context, "web-video-patient-waiting").to_html(),
        _ if needs_attention(context, visit) => {
            context.render_elapsed(|age| t!(context, "web-clinic-status-late", age), visit.start)
        }
        Some(time) if booking.walk_in => {
            context.render_elapsed(|age| t!(context, "web-agenda-walk-in-for", age), time)
        }
        Some(time) => {
            context.render_elapsed(|age| t!(context, "web-agenda-waiting-for", age), time)
        }
        None => status_label(context, booking.status()).to_html(),
    }
}

/// Warns of an incomplete day, and offers to undo the change that was just made.
pub(super) async fn notice(agenda: &Agenda<'_>, found: &Appointments) -> Result<Html, PageError> {
    let context = agenda.context;
    let mut change = None;
    if let Some(booking) = fetch_visit(&agenda.clinic, agenda.query.changed).await? {
        change = Some(describe_change(agenda, &booking).await?);
    }

    Ok(html! { div.stack id="notice" data-live {
        @if found.lacks_ended { (Notice::warning(t!(context, "web-clinic-ended-unavailable"))) }
        (ui::optional(change))
    } })
}

async fn describe_change(agenda: &Agenda<'_>, booking: &v1::Commitment) -> Result<Html, PageError> {
    let context = agenda.context;
    let name = agenda.fetch_title(booking).await;
    let start = booking.slot_start_time.required("slot_start_time")?;
    let when = context.date_time(start, &booking.time_zone);
    let id = booking.id;
    let is_series_cancelled =
        matches!(agenda.query.done, Some(Done::CancelledSeries)) && booking.status() == Cancelled;
    let done = agenda
        .query
        .done
        .filter(|done| booking.end_time.is_none() && !matches!(done, Done::CancelledSeries));
    let step = |step| ("visit", step_fields(agenda, booking, step));

    let undo = match done {
        Some(Done::Booked) if booking.status() == Booked => Some(step("cancel")),
        Some(Done::Booked) if booking.walk_in => Some(step("undo-walk-in")),
        Some(Done::Moved) => moving::undo_fields(agenda, booking).await.map(|it| ("day", it)),
        Some(Done::MovedSeries) => {
            moving::undo_fields(agenda, booking).await.map(|it| ("day", it.with("following", 1)))
        }
        Some(_) => None,
        None => undo_step(context, booking).map(step),
    };
    let text = match done {
        Some(Done::Booked) => t!(context, "web-agenda-booked", name, when, id),
        Some(_) => t!(context, "web-agenda-moved", name, when, id),
        None if is_series_cancelled => t!(context, "web-series-cancelled", name, when),
        None => format!("{name}: {}", status_label(context, booking.status())),
    };
    let text = html! {
        (text)
        @if matches!(done, Some(Done::MovedSeries)) {
            " " (Box::pin(moving::describe_following(agenda, booking)).await?)
        }
        @if done.is_some() { " " a href=(booking::url(id)) { (t!(context, "web-agenda-slip")) } }
    };

    Ok(match undo {
        Some((action, fields)) => ui::undo(context, text, action, fields),
        None => html! { div.screen { (Notice::success(text)) } },
    })
}

impl<'a> Visits<'a> {
    pub async fn fetch(agenda: &'a Agenda<'a>, bookings: Vec<&v1::Commitment>) -> Self {
        Self { agenda, contacts: Contacts::fetch(&agenda.clinic, bookings).await }
    }

    /// Returns a visit's row.
    pub fn row(&self, visit: &Appointment, has_date: bool) -> Item {
        let Agenda { context, clinic, query, .. } = self.agenda;
        let Appointment { booking, start, date } = visit;
        let summary = self.contacts.patients.summary(&booking.name);
        let age = ui::optional(summary.map(|it| context.age_and_sex(it)));
        let room = ui::optional(clinic.practitioner(booking.practitioner).map(|name| &name.room));
        let day = html! { @if has_date { b { (context.format_day(*date)) } } };
        let number = self.contacts.number(&booking.name);
        let referral = Some(&booking.referral).filter(|name| !name.is_empty());
        let referral = ui::optional(referral.map(|name| case_link(context, name, booking.id)));
        let host = clinic.host_label(booking.practitioner, &booking.service);

        let details = self.contacts.patients.details(&booking.name);
        let chart = ui::optional(details.and_then(|it| patients::chart(context, it)));
        let nss = details.map(|it| &it.nss).filter(|nss| !nss.is_empty());
        let nss = ui::optional(nss.map(|nss| format!("{} {nss}", t!(context, "web-patient-nss"))));

        let url = self.agenda.filters().with("visit", booking.id).to_url("day");
        Item::new(html! { a href=(url) { (self.contacts.title(&booking.name)) } })
            .meta(&[&day, &age, &chart, &nss, &number, &host, &room, &referral])
            .lead(html! { time { (datetime::format_hour(*start, &booking.time_zone)) } })
            .selected([query.changed, query.visit].contains(&Some(booking.id)))
            .end(html! { p.chips { (self.tags(visit)) } })
            .end(html! { div.row.end { (self.buttons(visit, false)) } })
    }

    pub fn tags(&self, visit: &Appointment) -> Html {
        let context = self.agenda.context;
        let booking = &visit.booking;
        let label = describe_status(context, visit);
        let status = match booking.status() {
            _ if needs_attention(context, visit) => Tag::warning(label),
            _ if booking.patient_waiting => Tag::good(label),
            Arrived => Tag::good(label).icon(Icon::Time),
            Fulfilled => Tag::plain(label).icon(Icon::Ok),
            _ => Tag::plain(label),
        };

        html! {
            (status)
            @if booking.modality != 0 {
                (Tag::good(context.cell_title(schedules::modality(booking.modality))))
            }
            @if !booking.overcapacity_reason.is_empty() {
                (Tag::plain(capitalize(t!(context, "web-ward-overbooked"))))
            }
            @if booking.status() == Booked {
                @if booking.attending_time.is_some() {
                    (Tag::good(capitalize(t!(context, "web-ward-attendance-confirmed"))))
                } @else if let Some(delivery) = self.contacts.delivery(booking) {
                    (self.contacts.delivery_tag(booking, delivery))
                } @else if booking.silent {
                    (Tag::plain(t!(context, "web-agenda-silent")))
                }
            }
        }
    }

    /// Renders the steps that can follow a visit's status. `has_main` fills the usual one.
    pub fn buttons(&self, visit: &Appointment, has_main: bool) -> Html {
        let Agenda { context, clinic, .. } = self.agenda;
        let Appointment { booking, start, date } = visit;
        let start = datetime::moment(*start);
        let is_expected = booking.status() == Booked;
        let has_arrived = booking.status() == Arrived;
        let is_video = booking.modality() == Modality::Video && (is_expected || has_arrived);
        let patient = self.contacts.title(&booking.name);
        let label = |text: Message| html! { (context.translate(text)) span.sr { ": " (patient) } };
        let button = |text| Button::submit(label(text)).main_if(has_main);
        let post = |it: Button, step| it.post("visit", step_fields(self.agenda, booking, step));

        html! {
            @if let Some(step) = undo_step(context, booking) {
                (post(button(t!("web-clinic-undo")).icon(Icon::Undo).quiet(), step))
            } @else if is_expected && start <= context.now {
                (post(button(t!("web-ward-no-show")).quiet(), "absent"))
            }
            @if is_video && (*date == clinic.today || booking.patient_waiting) {
                @let room = with("id", booking.id).to_url("connect");
                (Button::link(label(t!("web-video-connect")), room).icon(Icon::Video).new_tab())
            }
            @if is_expected && start.seconds_since(context.now) <= ARRIVAL_EARLY_SECONDS_MAX {
                (post(button(t!("web-ward-arrived")), "arrived"))
            }
            @if has_arrived { (post(button(t!("web-ward-seen")), "seen")) }
        }
    }
}

fn undo_step(context: &RequestContext<'_>, booking: &v1::Commitment) -> Option<&'static str> {
    let age = booking.end_time.map(|end| context.now.seconds_since(datetime::moment(end)));
    let (step, _) = UNDO_STEPS.iter().find(|(_, status)| *status == booking.status())?;
    age.is_none_or(|age| age < CORRECTION_WINDOW_SECONDS).then_some(step)
}

/// Returns the fields of a [`StepForm`], with the filters and the patient of the current page.
pub(super) fn step_fields(agenda: &Agenda<'_>, booking: &v1::Commitment, step: &str) -> Fields {
    let fields = agenda.filters().with("case", agenda.context.fields.text("case"));
    fields.with("page", &agenda.context.page).with("id", booking.id).with("step", step)
}

#[derive(Deserialize)]
struct StepForm {
    id: u64,
    step: String,
    page: Option<String>,
}

/// Records or undoes a step, and returns to the agenda.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let StepForm { id, step, page } = context.form()?;
    let name = Name::Booking(id).to_string();
    match step.as_str() {
        "cancel" => cancel(context, name, 0).await?,
        "cancel-series" => {
            rpc_write!(context, Bookings.cancel_series(CancelSeriesRequest { name }))?;
        }
        "undo-walk-in" => {
            record_part(context, id, "undo-arrived", 1).await?;
            cancel(context, name, 0).await?;
        }
        "undo-cancel" => {
            let left = record_part(context, id, &step, 0).await?.still_cancelled;
            if !left.is_empty() {
                return booking::report_still_cancelled(context, &left);
            }
        }
        _ => record_step(context, id, &step).await?,
    }

    let fields = context
        .fields
        .only(&FILTER_FIELDS)
        .with("case", context.fields.text("case"))
        .with_some("done", (step == "cancel-series").then_some("cancelled-series"));
    let is_list = fields.has("view") || fields.has("status");
    layout::redirect(&match page.as_deref() {
        Some("check-in") => fields.with("id", id).to_url("check-in"),
        _ if is_list => format!("{}#visit-{id}", fields.with("changed", id).to_url("day")),
        _ => fields.with("changed", id).to_url("day"),
    })
}

async fn cancel(context: &RequestContext<'_>, name: String, index: u32) -> Result<(), PageError> {
    let request_id = context.request_id(index)?;
    rpc!(
        context,
        Bookings.cancel_booking(CancelBookingRequest { name, visit_only: true, request_id })
    )?;
    Ok(())
}

/// Cancels the visit of a patient who left unseen, or undoes that. `position` tells it from the
/// form's other visits.
pub async fn record_unseen(
    context: &RequestContext<'_>,
    id: u64,
    position: u32,
    undo: bool,
) -> Result<(), PageError> {
    let index = (position + 1) * (VISIT_SLOTS_MAX as u32 + 1);
    if undo {
        record_part(context, id, "undo-cancel", index).await?;
        record_parts(context, id, "arrived", index + 1).await
    } else {
        record_parts(context, id, "undo-arrived", index + 1).await?;
        cancel(context, Name::Booking(id).to_string(), index).await
    }
}

/// Records a step for a booking and, in a long visit, for the slots that follow it.
pub async fn record_step(
    context: &RequestContext<'_>,
    id: u64,
    step: &str,
) -> Result<(), PageError> {
    record_parts(context, id, step, 0).await
}

/// Like [`record_step`], as the form's writes from number `first` on.
async fn record_parts(
    context: &RequestContext<'_>,
    id: u64,
    step: &str,
    first: u32,
) -> Result<(), PageError> {
    let revision = record_part(context, id, step, first).await?.revision;
    let fetch = move |id: u64| async move {
        let response =
            context.fetch_booking(&Name::Booking(id).to_string(), min_revision(revision)).await?;
        response.commitment.required("commitment")
    };

    let mut last = fetch(id).await?;
    while last.joint_slots.len() > 1 && last.joint_index + 1 < last.joint_count {
        let Some(next) =
            none_if_forbidden(fetch(last.id + 1).await)?.filter(|next| continues(&last, next))
        else {
            break;
        };
        match record_part(context, next.id, step, first + next.joint_index).await {
            Err(error) if error.is_outage() => return Err(error),
            // A part that rejects the step appears in the agenda by itself, with its own status.
            _ => last = next,
        }
    }
    Ok(())
}

/// Records or undoes a step for one booking, as the form's write number `index`.
async fn record_part(
    context: &RequestContext<'_>,
    id: u64,
    step: &str,
    index: u32,
) -> Result<v1::ChangeResponse, PageError> {
    let name = Name::Booking(id).to_string();
    let request_id = context.request_id(index)?;
    let undone = UNDO_STEPS.iter().find(|(code, _)| *code == step);

    match step {
        "arrived" => {
            rpc!(context, Bookings.record_arrival(RecordArrivalRequest { name, request_id }))
        }
        "absent" => {
            rpc!(context, Bookings.record_no_show(RecordNoShowRequest { name, request_id }))
        }
        "seen" => {
            rpc!(context, Bookings.record_fulfilment(RecordFulfilmentRequest { name, request_id }))
        }
        _ => rpc!(
            context,
            Bookings.correct_booking(CorrectBookingRequest {
                name,
                request_id,
                recorded: undone.ok_or(PageError::NotFound)?.1.into(),
                reason: t!(context, "web-clinic-undo-reason").to_owned(),
            })
        ),
    }
}
