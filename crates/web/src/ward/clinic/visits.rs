//! Lists of appointments, with the buttons that record or undo each step of a visit: arrived,
//! attended or missed.

use super::contacts::Contacts;
use super::day::FILTER_FIELDS;
use super::period::{Appointment, Appointments, Clinic};
use crate::components::{datetime, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::translation::capitalize;
use crate::ui::{self, Button, Icon, Item, Notice, Tag};
use crate::ward::cases::case_link;
use i18n::{Message, t};
use ledger::limits::{ARRIVAL_EARLY_SECONDS_MAX, CORRECTION_WINDOW_SECONDS};
use maud::{Markup, html};
use output::tables::{labels, schedules};
use serde::Deserialize;
use wire::v1::CommitmentStatus::{self as Status, Arrived, Booked, Fulfilled, NoShow};
use wire::v1::{self, Modality};

/// The steps that undo a status.
const UNDO_STEPS: [(&str, Status); 3] =
    [("undo-arrived", Arrived), ("undo-seen", Fulfilled), ("undo-absent", NoShow)];

/// The appointments of one page.
pub struct VisitList<'a> {
    pub contacts: Contacts<'a>,
    pub shown: Vec<&'a Appointment>,
    /// The booking whose step was just recorded. A filter may have removed it from `shown`.
    changed: Option<&'a v1::Commitment>,
    lacks_ended: bool,
}

/// How much a row shows.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum RowStyle {
    /// The patient, the practitioner and the next step, for a side column.
    Brief,
    Full,
    /// The date too.
    Dated,
}

/// Names a booking's status as reception does.
pub fn status_label(context: &RequestContext<'_>, status: Status) -> String {
    match status {
        Booked => t!(context, "web-clinic-status-expected").to_owned(),
        Arrived => t!(context, "web-clinic-status-waiting").to_owned(),
        Fulfilled => t!(context, "web-ward-seen").to_owned(),
        NoShow => t!(context, "web-ward-no-show").to_owned(),
        _ => context.cell_title(labels::commitment_status(status.into())),
    }
}

/// Summarises a day as `24 citas, 9 atendidas, 2 en sala`.
pub fn totals(context: &RequestContext<'_>, day: &[&Appointment]) -> String {
    let count = |status| day.iter().filter(|it| it.booking.status() == status).count();
    let attended = count(Fulfilled);
    t!(context, "web-clinic-totals", total = day.len(), attended, waiting = count(Arrived))
}

impl<'a> VisitList<'a> {
    /// Fetches the patients of the appointments `shown`, which are among those `found`.
    pub async fn fetch(
        clinic: &'a Clinic<'a>,
        found: &'a Appointments,
        shown: Vec<&'a Appointment>,
        changed: Option<u64>,
    ) -> Self {
        let changed = found.all.iter().map(|it| &it.booking).find(|it| Some(it.id) == changed);
        let bookings = shown.iter().map(|it| &it.booking).chain(changed).collect();
        let contacts = Contacts::fetch(clinic, bookings).await;
        Self { contacts, shown, changed, lacks_ended: found.lacks_ended }
    }

    /// Warns of an incomplete list, and offers to undo the step that was just recorded.
    pub fn notices(&self) -> Markup {
        let context = self.contacts.clinic.context;
        html! { div.stack id="notice" data-live {
            @if self.lacks_ended { (Notice::warning(t!(context, "web-clinic-ended-unavailable"))) }
            @if let Some(booking) = self.changed {
                @let status = status_label(context, booking.status());
                @let text = format!("{}: {status}", self.contacts.title(&booking.name));
                @match undo_step(context, booking).map(|step| fields(context, booking, step)) {
                    Some(fields) => (ui::undo(context, text, "visit", fields)),
                    None => div.screen { (Notice::success(text)) },
                }
            }
        } }
    }

    /// Returns an appointment's row.
    pub fn row(&self, appointment: &Appointment, style: RowStyle) -> Item {
        let Contacts { clinic, patients, .. } = &self.contacts;
        let context = clinic.context;
        let Appointment { booking, start, date } = appointment;
        let age = ui::optional(patients.summary(&booking.name).map(|it| context.age_and_sex(it)));
        let room = ui::optional(clinic.practitioner(booking.practitioner).map(|name| &name.room));
        let day = html! { @if style == RowStyle::Dated { b { (context.format_day(*date)) } } };
        let number = self.contacts.number(&booking.name);
        let referral = Some(&booking.referral).filter(|name| !name.is_empty());
        let referral = ui::optional(referral.map(|name| case_link(context, name, booking.id)));
        let host = match booking.practitioner {
            0 => clinic.service_label(&booking.service),
            number => clinic.practitioner_label(number),
        };

        let item = self.contacts.item(booking).id(format!("visit-{}", booking.id));
        let item = match style {
            RowStyle::Brief => item.meta(&[&host]),
            _ => item.meta(&[&day, &age, &number, &host, &room, &referral]),
        };
        item.lead(html! { time { (datetime::format_hour(*start, &booking.time_zone)) } })
            .selected(self.changed.is_some_and(|changed| changed.id == booking.id))
            .end(html! { p.chips { (self.tags(appointment, style)) } })
            .end(html! { div.row.end { (self.buttons(appointment, style)) } })
    }

    fn tags(&self, Appointment { booking, start, .. }: &Appointment, style: RowStyle) -> Markup {
        let context = self.contacts.clinic.context;
        let label = status_label(context, booking.status());
        let status = match booking.status() {
            _ if booking.stranded => Tag::warning(t!(context, "web-clinic-status-stranded")),
            _ if booking.patient_waiting => Tag::good(t!(context, "web-video-patient-waiting")),
            Booked if datetime::moment(*start) < context.now => Tag::warning(
                context.render_elapsed(|age| t!(context, "web-clinic-status-late", age), *start),
            ),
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
            @if booking.status() == Booked && style != RowStyle::Brief {
                @if booking.attending_time.is_some() {
                    (Tag::good(capitalize(t!(context, "web-ward-attendance-confirmed"))))
                } @else if let Some(delivery) = self.contacts.delivery(booking) {
                    (context.delivery_tag(delivery.status()))
                }
            }
        }
    }

    fn buttons(&self, appointment: &Appointment, style: RowStyle) -> Markup {
        let Clinic { context, today, .. } = *self.contacts.clinic;
        let Appointment { booking, start, date } = appointment;
        let start = datetime::moment(*start);
        let is_expected = booking.status() == Booked;
        let has_arrived = booking.status() == Arrived;
        let is_video = booking.modality() == Modality::Video && (is_expected || has_arrived);
        let patient = self.contacts.title(&booking.name);
        let label = |text: Message| html! { (context.translate(text)) span.sr { ": " (patient) } };
        let post = |button: Button, step| button.post("visit", fields(context, booking, step));

        html! {
            @if style != RowStyle::Brief {
                @if let Some(step) = undo_step(context, booking) {
                    @let undo = Button::submit(label(t!("web-clinic-undo")));
                    (post(undo.icon(Icon::Undo).quiet(), step))
                } @else if is_expected && start <= context.now {
                    (post(Button::submit(label(t!("web-ward-no-show"))).quiet(), "absent"))
                }
            }
            @if is_video && (*date == today || booking.patient_waiting) {
                @let room = with("id", booking.id).to_url("connect");
                (Button::link(label(t!("web-video-connect")), room).icon(Icon::Video).new_tab())
            }
            @if is_expected && start.seconds_since(context.now) <= ARRIVAL_EARLY_SECONDS_MAX {
                (post(Button::submit(label(t!("web-ward-arrived"))), "arrived"))
            }
            @if has_arrived { (post(Button::submit(label(t!("web-ward-seen"))), "seen")) }
        }
    }
}

fn undo_step(context: &RequestContext<'_>, booking: &v1::Commitment) -> Option<&'static str> {
    let age = booking.end_time.map(|end| context.now.seconds_since(datetime::moment(end)));
    let (step, _) = UNDO_STEPS.iter().find(|(_, status)| *status == booking.status())?;
    age.is_none_or(|age| age < CORRECTION_WINDOW_SECONDS).then_some(step)
}

/// Returns the fields of a [`StepForm`], with the filters of the current page.
fn fields(context: &RequestContext<'_>, booking: &v1::Commitment, step: &str) -> Fields {
    let back = context.fields.only(&FILTER_FIELDS).with("page", &context.page);
    back.with("id", booking.id).with("step", step)
}

#[derive(Deserialize)]
struct StepForm {
    id: u64,
    step: String,
    page: Option<String>,
}

/// Records or undoes a step, and returns to the booking's row on the calling page.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let StepForm { id, step, page } = context.form()?;
    let name = format!("bookings/{id}");
    let undone = UNDO_STEPS.iter().find(|(code, _)| *code == step);
    let response = match step.as_str() {
        "arrived" => rpc_write!(context, Bookings.record_arrival(RecordArrivalRequest { name })),
        "absent" => rpc_write!(context, Bookings.record_no_show(RecordNoShowRequest { name })),
        "seen" => rpc_write!(context, Bookings.record_fulfilment(RecordFulfilmentRequest { name })),
        _ => rpc_write!(
            context,
            Bookings.correct_booking(CorrectBookingRequest {
                name,
                recorded: undone.ok_or(PageError::NotFound)?.1.into(),
                reason: t!(context, "web-clinic-undo-reason").to_owned(),
            })
        ),
    }?;

    let fields = context.fields.only(&FILTER_FIELDS).with("at", response.revision);
    layout::redirect(&match page.as_deref() {
        Some("check-in") => fields.with("id", id).to_url("check-in"),
        Some("week") => fields.with("changed", id).to_url("week"),
        _ => format!("{}#visit-{id}", fields.with("changed", id).to_url("day")),
    })
}
