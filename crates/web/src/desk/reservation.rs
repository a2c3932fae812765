//! The desk's pages for a hold or booking, and for justifying an emergency.

use crate::components::booking::{self, BookingView};
use crate::components::layout::Layout;
use crate::components::{consent, datetime, forms, hours, layout, teleconsultation};
use crate::request::calls::{facility_of, reference_by_id};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, if_permitted};
use crate::request::fields::{Fields, with};
use crate::request::portal::HOME;
use i18n::t;
use maud::{Markup, html};
use wire::v1::{self, CommitmentStatus as Status, JustificationReason as Reason};

/// Renders the booking in the `id` field. The page updates live when the patient answers on their
/// phone.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    let status = booking.commitment.status();
    let case =
        Case::all(context).into_iter().find(|case| case.person() == booking.commitment.person);
    let referral = wire::names::last_segment(&booking.commitment.referral);
    let remote = teleconsultation::details(context, &booking).await?;
    let body = html! {
        (patient_label(context, &booking.commitment.person))
        @if let Some(other) = context.fields.parsed::<u64>("other") {
            p.alarm {
                a href=(booking::url(other)) {
                    (t!(context, "web-desk-patient-also-booking", other))
                }
            }
        }
        div id="booking" data-live {
            @if booking.commitment.undecided_time.is_some() {
                @let deadline =
                    context.date_time(booking.commitment.undecided_time, booking.zone());
                (forms::alert(&t!(context, "web-desk-consent-booking-ended", deadline)))
            }
            (booking.slip(context))
            (consent::request_card(context, &booking))
            @if status == Status::Held { (booking.hold_buttons(context)) } @else { div.actions {
                a.button.main href=(HOME) autofocus { (t!(context, "web-desk-next-patient")) }
                @if status == Status::Booked && booking.commitment.slot_start_time.is_some() {
                    @let query = with("service", &booking.commitment.service)
                        .with("move", booking.commitment.id);
                    a.button href=(query.to_url("hours")) {
                        (t!(context, "web-desk-change-day-time"))
                    }
                }
                @if status == Status::Booked { (booking.print_cancel_buttons(context)) }
            } }
        }
        (remote)
        (teleconsultation::modality_buttons(context, &booking))
        p.screen { @if !referral.is_empty() {
            a href=(with("id", referral).to_url("referral")) {
                (t!(context, "web-desk-back-referral"))
            }
        } @else if let Some(case) = case {
            a href=(case.0.only(&["case", "need"]).to_url("case")) {
                (t!(context, "web-desk-find-another-place-patient"))
            }
        } }
        // Let the clerk scan the next credential right away.
        @if status != Status::Held { div.screen {
            (forms::form(
                HOME, Fields::default(),
                super::credential_input(context, None).render_with_focus(false)
            ))
        } }
    };
    let stream = with("of", "booking").with("id", booking.commitment.id).to_url("live");
    // Refresh the page live only while a consent request is pending, because each refresh is a read
    // that goes into the patient's access log.
    let stream = booking.pending_consent_request().map(|_| stream);
    let layout = Layout { stream: stream.as_deref(), ..Layout::default() };
    Ok(context.render_layout(&booking.title(context), &layout, &body))
}

/// Renders a short label for the patient: the one saved in this browser when they came to the desk,
/// or else the last digits of their ID.
pub fn patient_label(context: &RequestContext<'_>, person: &[u8]) -> Markup {
    let case = Case::all(context).into_iter().find(|case| case.person() == person);
    html! { @if !person.is_empty() { p { strong {
        @if let Some(case) = case { (case.0.text("mark")) }
        @else {
            (t!(context, "web-desk-patient-mark", mark = crate::components::card::short_id(person)))
        }
    } } } }
}

/// Moves the appointment in the `move` field to the chosen slot.
pub async fn move_to(context: &RequestContext<'_>) -> PageResult {
    let slot = hours::require_slot(context).await?;
    layout::redirect(&booking::move_to(context, &slot.name).await?)
}

/// Lists the bookings of the patient who is at the desk. The clerk can open these bookings while
/// the patient is present.
pub async fn patient_bookings(context: &RequestContext<'_>) -> PageResult {
    let case = Case::from_request(context).ok_or(PageError::NotFound)?;
    let person = reference_by_id(&case.person());
    let response = rpc!(context, Consents.get_permissions(GetPermissionsRequest { person }));
    let Some(response) = if_permitted(response)? else {
        return super::consents::form(
            context,
            &case,
            Some(t!(context, "web-desk-see-bookings-need-consent")),
        );
    };
    let mut all = response.commitments;
    all.sort_by_key(|entry| datetime::moment(entry.slot_start_time));
    let rows = BookingView::group_into_visits(context, all).await?.into_iter().map(|entry| {
        html! { div {
            @let to = format!("for-{}/{}", case.0.text("case"), booking::url(entry.commitment.id));
            @let is_here = facility_of(&entry.commitment.service) == context.caller.facility;
            @if case.0.has("covered") || is_here
                || entry.commitment.author == context.caller.author
            {
                a href=(to) { (entry.title(context)) }
            } @else { strong { (entry.title(context)) } }
            (entry.slip(context))
        } }
    });
    let mut recorded = response.consents;
    recorded.retain(|entry| case.0.has("covered") && consent::is_staff_recorded(entry));
    let links = recorded.iter().rev().map(|entry| super::consents::link(context, entry.id));
    let body = html! {
        (forms::counted_list(t!(context, "web-desk-bookings"), rows))
        @if !recorded.is_empty() {
            (forms::counted_list(t!(context, "web-desk-consents-staff-recorded"), links))
        }
    };
    context.page(case.0.text("mark"), body)
}

/// Renders a pending justification as a row.
pub fn justification_row(
    context: &RequestContext<'_>,
    entry: &v1::Justification,
    zone: &str,
) -> Markup {
    let to = with("id", entry.id).with("booking", entry.commitment_id).to_url("justify");
    html! {
        a href=(to) {
            (t!(context, "web-desk-booking-justify", id = entry.commitment_id,
                deadline = context.date_time(entry.due_time, zone)))
        }
        @if entry.overdue { span.late { (t!(context, "web-desk-overdue")) } }
    }
}

/// Renders the choice of justification reasons.
pub async fn justification_form(context: &RequestContext<'_>) -> PageResult {
    let reasons = [
        (Reason::LifeInDanger, t!("web-desk-patient-life-danger")),
        (Reason::UnableToConsent, t!("web-desk-patient-unable-consent")),
        (Reason::NoneNearer, t!("web-desk-no-nearer-place")),
        (Reason::OwnInstitutionFull, t!("web-desk-own-institution-full")),
        (Reason::DeclaredInError, t!("web-desk-declared-emergency-error")),
    ];
    let reasons = reasons.map(|(reason, text)| (reason.into(), context.translate(text).to_owned()));
    let body = forms::button_per_value("justify", context.fields.only(&["id"]), "reason", reasons);
    context.page(
        &t!(
            context,
            "web-desk-booking-why-consent",
            id = context.required_field::<u64>("booking")?
        ),
        body,
    )
}

/// Records the justification.
pub async fn justify(context: &RequestContext<'_>) -> PageResult {
    let (id, reason) = (context.required_field("id")?, context.required_field("reason")?);
    rpc_write!(context, Policies.justify(JustifyRequest { id, reason }))?;
    layout::redirect(HOME)
}
