//! The desk's pages for a hold or booking, and for justifying an emergency.

use super::{codes, patient, referral, summary, worklists};
use crate::components::booking::{self, BookingView};
use crate::components::page::Page;
use crate::components::{consent, layout, teleconsultation};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, none_if_forbidden};
use crate::request::fields::with;
use crate::request::portal::HOME;
use crate::ui::{self, Button, Card, Facts, Icon, Item, Notice, PatientBanner, Tag};
use api::Order as _;
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status, JustificationReason as Reason};
use i18n::t;
use maud::{Html, ToHtml, html};
use serde::Deserialize;

/// Renders the booking in the `id` field. The page updates live when the patient answers on their
/// phone.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    let remote = teleconsultation::details(context, &booking).await?;

    let commitment = &booking.commitment;
    let card = Card::new(booking.title(context)).id("slip");
    let next_patient = Button::link(t!(context, "web-desk-next-patient"), HOME).main();
    let body = html! {
        div id="patient" data-live { (banner(context, &booking)) }
        (summary::send_failure_alert(context))
        @if let Some(other) = context.fields.parsed::<u64>("other") {
            @let text = t!(context, "web-desk-patient-also-booking", other);
            (Notice::warning(html! { a href=(booking::url(other)) { (text) } }))
        }
        div.stack id="booking" data-live {
            (alerts(context, &booking))
            (consent::request_card(context, &booking))
            (booking.fill_slip(context, card, &booking.with_visit(context, Facts::default())))
            @if commitment.status() == Status::Held { (booking.hold_buttons(context)) }
            @else { (ui::action_bar(next_patient.autofocus(true))) }
        }
        (codes::request_form(context, &booking))
        (remote)
        @if commitment.referral.is_empty() && commitment.end_time.is_none() {
            (summary::form(context, &booking.patients, &commitment.name))
        }
    };

    let title = case_number(context, &commitment.referral, commitment.id);
    let stream = with("of", "booking").with("id", commitment.id).to_url("live");
    let page = Page::new(&title).own_heading();
    // Each refresh is a read that goes into the patient's access log.
    let page = if booking.pending_consent_request().is_some() { page.live(&stream) } else { page };
    worklists::page_with_alerts(context, page, &commitment.referral, body).await
}

/// Returns the number that staff use for a case: the referral's ID or, without a referral, the
/// booking's ID.
pub fn case_number(context: &RequestContext<'_>, referral: &str, booking: u64) -> String {
    match referral.id() {
        "" => t!(context, "web-desk-booking-id", id = booking),
        id => t!(context, "web-desk-referral-id", id),
    }
}

fn banner(context: &RequestContext<'_>, booking: &BookingView) -> Html {
    let BookingView { commitment, patients, .. } = booking;
    let alias = patient::fallback_name(context, &commitment.person);
    let name = patients.name(&commitment.name).unwrap_or(&alias);
    let chips = html! { b { (case_number(context, &commitment.referral, commitment.id)) } };
    let facts = patients.add_facts(context, Facts::default(), &commitment.name);
    let end = ui::action_menu(context, "more", actions(context, booking));

    PatientBanner { name, chips, facts, end }.to_html()
}

fn alerts(context: &RequestContext<'_>, booking: &BookingView) -> Html {
    let commitment = &booking.commitment;
    html! {
        @if let Some(time) = commitment.undecided_time {
            @let deadline = context.date_time(time, booking.zone());
            (Notice::warning(t!(context, "web-desk-consent-booking-ended", deadline)))
        }
        @if commitment.status() == Status::Booked && !commitment.dispute_reason.is_empty() {
            (Notice::error(t!(context, "web-desk-booking-disputed"))
                .action(ui::optional(Button::call(&booking.facility.telephone))))
        }
        (booking.alerts(context))
    }
}

fn actions(context: &RequestContext<'_>, booking: &BookingView) -> Html {
    let commitment = &booking.commitment;
    let change = with("service", &commitment.service).with("move", commitment.id);
    html! {
        @if !commitment.referral.is_empty() {
            @let url = referral::url(commitment.referral.id());
            (Button::link(t!(context, "web-desk-back-referral"), url))
        } @else if let Some(case) = Case::find_by_person(context, &commitment.person) {
            (Button::link(t!(context, "web-desk-find-another-place-patient"), case.url()))
        }
        (teleconsultation::modality_buttons(context, booking))
        @if commitment.status() == Status::Booked {
            @if commitment.slot_start_time.is_some() {
                (Button::link(t!(context, "web-desk-change-day-time"), change.to_url("hours")))
            }
            @if !commitment.series.is_empty() {
                @let url = change.with("following", 1).to_url("hours");
                (Button::link(t!(context, "web-booking-reschedule-following"), url))
            }
            @if !commitment.study.is_empty() {
                @let url = with("id", commitment.study.id()).to_url("study");
                (Button::link(t!(context, "web-care-see-study"), url))
            }
            hr;
            @let url = with("id", commitment.id).to_url("cancel");
            (Button::link(t!(context, "web-booking-cancel-booking"), url).icon(Icon::Close))
        }
    }
}

/// Lists the bookings of the patient who is at the desk. The clerk can open these bookings while
/// the patient is present.
pub async fn patient_bookings(context: &RequestContext<'_>) -> PageResult {
    let case = Case::from_request(context).ok_or(PageError::NotFound)?;
    let response = context.fetch_permissions(&case.person()).await;
    let Some(response) = none_if_forbidden(response)? else {
        let reason = Some(t!(context, "web-desk-see-bookings-need-consent"));
        return Box::pin(super::consents::form(context, &case, reason)).await;
    };
    let mut all = response.commitments;
    all.order_by_key(|entry| entry.slot_start_time.map(|time| time.seconds));
    let visits = BookingView::group_into_visits(context, all).await?;
    let banner = patient::case_card(context, &case).await;

    let title = t!(context, "web-desk-bookings");
    let mut recorded = response.consents;
    recorded.retain(|entry| case.0.has("covered") && consent::is_staff_recorded(entry));
    let links = recorded.iter().rev().map(|it| Item::new(super::consents::link(context, it.id)));
    let body = html! {
        (banner)
        (Card::new(title).counted_list(visits.iter().map(|it| booking_row(context, &case, it))))
        @if !recorded.is_empty() {
            (Card::new(t!(context, "web-desk-consents-staff-recorded")).counted_list(links))
        }
    };
    Page::new(title).own_heading().render(context, body)
}

fn booking_row(context: &RequestContext<'_>, case: &Case, booking: &BookingView) -> Item {
    let commitment = &booking.commitment;
    let url = format!("for-{}/{}", case.0.text("case"), booking::url(commitment.id));
    let may_open = case.0.has("covered")
        || commitment.service.facility_name() == context.caller.facility
        || commitment.author == context.caller.author;
    let title = booking.title(context);

    Item::new(html! { @if may_open { a href=(url) { (title) } } @else { (title) } })
        .meta(&[&case_number(context, &commitment.referral, commitment.id)])
        .detail(alerts(context, booking))
        .detail(booking.with_visit(context, Facts::default()))
}

/// Renders a pending justification as a row. `referral` is empty if its booking has none.
pub fn justification_row(
    context: &RequestContext<'_>,
    entry: &v1::Justification,
    referral: &str,
    zone: &str,
) -> Html {
    let to = with("id", entry.id)
        .with("booking", entry.commitment_id)
        .with("referral", referral.id())
        .to_url("justify");
    let mut text = case_number(context, referral, entry.commitment_id);
    if let Some(deadline) = entry.due_time.map(|time| context.date_time(time, zone)) {
        text = t!(context, "web-desk-case-justify", number = text, deadline);
    }

    let overdue = entry.overdue.then(|| Tag::warning(t!(context, "web-desk-overdue")));
    Item::link(text, to).end(ui::optional(overdue)).to_html()
}

#[derive(Deserialize)]
struct Justification {
    id: u64,
    booking: u64,
    referral: Option<u64>,
}

/// Renders the choice of justification reasons.
pub async fn justification_form(context: &RequestContext<'_>) -> PageResult {
    let reasons = [
        (Reason::LifeInDanger, t!("web-desk-patient-life-danger")),
        (Reason::UnableToConsent, t!("web-desk-patient-unable-consent")),
        (Reason::NoneNearer, t!("web-desk-no-nearer-place")),
        (Reason::OwnInstitutionFull, t!("web-desk-own-institution-full")),
        (Reason::DeclaredInError, t!("web-desk-declared-emergency-error")),
    ]
    .map(|(reason, text)| (reason as i32, context.translate(text)));

    let Justification { id, booking, referral } = context.form()?;
    let number = match referral {
        Some(id) => t!(context, "web-desk-referral-id", id),
        None => t!(context, "web-desk-booking-id", id = booking),
    };
    let body = ui::panel(ui::answer_form("justify", with("id", id), "reason", reasons));
    context.page(&t!(context, "web-desk-case-why-consent", number), body)
}

#[derive(Deserialize)]
struct Answer {
    id: u64,
    reason: i32,
}

/// Records the justification.
pub async fn justify(context: &RequestContext<'_>) -> PageResult {
    let Answer { id, reason } = context.form()?;
    rpc_write!(context, Policies.justify(JustifyRequest { id, reason }))?;
    layout::redirect(HOME)
}
