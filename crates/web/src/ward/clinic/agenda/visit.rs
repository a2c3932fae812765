//! The panel of one visit, and the answers to a hold's questions.

use super::visits::{self, Visits};
use super::{Agenda, Panel};
use crate::components::booking::{self, BookingView};
use crate::components::{consent, layout};
use crate::patient::PatientPicker;
use crate::request::calls::linearizable;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Facts, Icon, Notice};
use crate::ward::cases::case_link;
use crate::ward::clinic::period::Appointment;
use crate::ward::clinic::{details, messages};
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, html};
use uuid::Uuid;

/// Shows a visit with its next step, and the other things that reception can do with it.
pub(super) async fn panel(agenda: &Agenda<'_>) -> Result<Panel, PageError> {
    let Agenda { context, clinic, query, date, .. } = agenda;
    let found = match &agenda.visit {
        Some(booking) => clinic.appointments([booking.clone()]),
        None => clinic.with_ended(Vec::new(), *date..=*date).await?,
    };
    let Some(visit) = found.all.iter().find(|it| Some(it.booking.id) == query.visit) else {
        let reason = t!(context, "web-ended-time-ago-no");
        return Ok(agenda.dead_end(t!(context, "web-agenda-found"), reason));
    };

    let booking = &visit.booking;
    let visits = Visits::fetch(agenda, vec![booking]).await;
    let title = visits.contacts.title(&booking.name);
    let when = capitalize(&context.format_short_time(visit.start, &booking.time_zone));
    let host = clinic.host_label(booking.practitioner, &booking.service);
    let facts = Facts::default()
        .with(t!(context, "web-agenda-time"), when)
        .with(t!(context, "web-agenda-with"), host)
        .with(t!(context, "web-booking-number"), booking.id);

    if booking.status() == Status::Held
        && booking.referral.is_empty()
        && booking.author == context.caller.author
    {
        let deadline =
            booking.deadline_time.map(|it| context.format_short_time(it, &booking.time_zone));
        let facts = facts
            .with(t!(context, "web-desk-mobile"), visits.contacts.phone(&booking.name))
            .with_some(t!(context, "web-booking-hold-expires"), deadline);
        let hold = Box::pin(BookingView::fetch_with_group(context, booking.id)).await?;
        let content =
            html! { (consent::request_card(context, &hold)) (hold.hold_buttons(context)) };
        return Ok(Panel::Form(agenda.drawer(&title, facts, content)));
    }
    Ok(Panel::Details(agenda.drawer(&title, facts, content(agenda, &visits, visit))))
}

fn content(agenda: &Agenda<'_>, visits: &Visits<'_>, visit: &Appointment) -> Html {
    let context = agenda.context;
    let booking = &visit.booking;
    let patients = &visits.contacts.patients;
    let phone = patients.details(&booking.name).map(|_| visits.contacts.phone(&booking.name));
    let facts = patients.add_facts(context, Facts::default(), &booking.name);
    let successor = with("visit", booking.transferred_to.id());

    html! { div.stack id="visit" data-live {
        @if context.page == "check-in" && booking.status() == Status::Arrived {
            (Notice::success(t!(context, "web-clinic-checked-in")))
        }
        p.chips { (visits.tags(visit)) }
        div.chips { (visits.buttons(visit, true)) }
        @if successor.has("visit") {
            (Button::link(t!(context, "web-booking-view-appointment"), successor.to_url("day")))
        }
        (facts.with_some(t!(context, "web-desk-mobile"), phone))
        @if patients.is_withheld(&booking.name) {
            (Notice::warning(t!(context, "web-patient-name-withheld"))
                .advice(t!(context, "web-clinic-details-withheld")))
        }
        @if !booking.referral.is_empty() {
            p { (case_link(context, &booking.referral, booking.id)) }
        }
        div.commands { (commands(agenda, booking)) }
        @if booking.status() == Status::Booked { (cancellation(agenda, booking)) }
    } }
}

fn commands(agenda: &Agenda<'_>, booking: &v1::Commitment) -> Html {
    let context = agenda.context;
    let link = |label, url: String, icon| Button::link(label, url).icon(icon).quiet();
    // A visit of several slots moves only after its arrival is undone.
    let is_waiting = booking.status() == Status::Arrived && booking.joint_count == 1;

    html! {
        @if booking.status() == Status::Booked || is_waiting {
            (link(t!(context, "web-desk-change-day-time"), agenda.move_url(booking), Icon::Swap))
        }
        @if !booking.study.is_empty() {
            @let url = with("id", booking.study.id()).to_url("study");
            (link(t!(context, "web-care-see-study"), url, Icon::Flask))
        }
        @if booking.status() == Status::Held && !booking.referral.is_empty() {
            @let url = with("id", booking.referral.id()).to_url("inbox");
            (link(t!(context, "web-agenda-answer-referral"), url, Icon::Document))
        }
        @if !booking.person.is_empty() && booking.status() != Status::Held {
            (patient_buttons(context, &booking.person))
        }
        @if context.caller.details_enabled && details::is_editable(booking) {
            (details::edit_link(context, booking).icon(Icon::Pen).quiet())
        }
        @if booking.status() == Status::Booked && !booking.person.is_empty() {
            (messages::toggle(context, booking, agenda.filters()))
        }
        @if agenda.visit.is_some() {
            (link(t!(context, "web-agenda-slip"), booking::url(booking.id), Icon::Print))
        }
        @if let Some(slot) = agenda.full_slot_of(booking) {
            @let fields = agenda.filters().with("slot", slot.number).with("instead", slot.number);
            (link(t!(context, "web-agenda-overbook-here"), fields.to_url("day"), Icon::People))
        }
    }
}

/// Renders the buttons that book a patient and open their page.
pub(super) fn patient_buttons(context: &RequestContext<'_>, person: &[u8]) -> Html {
    let again = Button::submit(t!(context, "web-agenda-book-again")).icon(Icon::Plus).quiet();
    let record = Button::submit(t!(context, "web-agenda-open-patient")).icon(Icon::User).quiet();

    html! { @if let Ok(id) = Uuid::from_slice(person) {
        (again.post("book-again", with("person", id)))
        (crate::patient::open_button(record, person))
    } }
}

/// Asks before cancelling, because the waiting list may take the slot at once.
fn cancellation(agenda: &Agenda<'_>, booking: &v1::Commitment) -> Html {
    let context = agenda.context;
    let post = |label, step| {
        Button::submit(label).danger().post("visit", visits::step_fields(agenda, booking, step))
    };

    let content = html! {
        p { (t!(context, "web-booking-cancel-frees-place")) }
        (post(t!(context, "web-booking-yes-cancel"), "cancel"))
        @if !booking.series.is_empty() {
            (post(t!(context, "web-booking-cancel-following-visits"), "cancel-series"))
        }
    };
    ui::disclosure("cancel", t!(context, "web-agenda-cancel"), false, content)
}

/// Opens the agenda with a patient chosen.
pub async fn book_again(context: &RequestContext<'_>) -> PageResult {
    let case = Case::new(context, &PatientPicker::chosen(context)?);
    case.save(context);
    let fields = context.fields.only(&["date", "service"]).with("case", case.query().text("case"));
    layout::redirect(&fields.to_url("day"))
}

/// Records the patient's answer to a hold's consent request.
pub async fn answer_consent(context: &RequestContext<'_>) -> PageResult {
    Box::pin(consent::answer(context)).await?;
    return_from_hold(context).await
}

pub async fn confirm_hold(context: &RequestContext<'_>) -> PageResult {
    booking::confirm(context).await?;
    return_from_hold(context).await
}

pub async fn release_hold(context: &RequestContext<'_>) -> PageResult {
    booking::release(context).await?;
    return_from_hold(context).await
}

/// Shows what became of a hold. A walk-in patient is at the counter, and so has arrived.
async fn return_from_hold(context: &RequestContext<'_>) -> PageResult {
    let name = booking::requested_booking_name(context)?;
    let response = context.fetch_booking(&name, linearizable()).await?;
    let booking = response.commitment.required("commitment")?;
    if booking.slot_start_time.is_none()
        || booking.service.facility_name() != context.caller.facility
    {
        return booking::redirect_to_booking(context);
    }

    if booking.walk_in && booking.status() == Status::Booked {
        let name = booking.name.clone();
        let request_id = context.request_id(2)?;
        rpc!(context, Bookings.record_arrival(RecordArrivalRequest { name, request_id }))?;
    }
    layout::redirect(&with("visit", booking.id).to_url("day"))
}
