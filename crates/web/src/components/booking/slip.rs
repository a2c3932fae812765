//! The slip of a hold or booking: a summary of its patient, place, time and practitioner.

use super::{BookingView, url};
use crate::components::places;
use crate::request::context::RequestContext;
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Facts, Notice};
use api::convert::ward_table::ward_excludes_age;
use api::names::NameField;
use api::v1::{self, BasisKind, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;
use prost_types::Timestamp;

impl BookingView {
    /// Renders the slip for staff, under its warnings.
    pub fn slip(&self, context: &RequestContext<'_>) -> Html {
        let card = Card::new(t!(context, "web-booking-slip"));
        html! { (self.alerts(context)) (self.fill_slip(context, card, &self.facts(context))) }
    }

    /// Adds facts to a card, with a button that prints a booking, restores a cancelled one, or
    /// opens the one that replaced it.
    pub fn fill_slip(&self, context: &RequestContext<'_>, card: Card, facts: &Facts) -> Card {
        let commitment = &self.commitment;
        let successor = commitment.transferred_to.id();
        let action = html! {
            @if !successor.is_empty() {
                @let label = match commitment.slot_start_time {
                    Some(_) => t!(context, "web-booking-see-new-appointment-number", successor),
                    None => t!(context, "web-booking-see-new-bed").to_owned(),
                };
                (Button::link(label, url(successor)))
            } @else if commitment.status() == Status::Cancelled {
                (Button::submit(t!(context, "web-booking-cancelled-mistake"))
                    .post("cancel", with("id", commitment.id).with("undo", 1)))
            } @else if matches!(commitment.status(), Status::Booked | Status::Arrived) {
                (Button::print(t!(context, "web-booking-print")))
            }
        };
        card.aside(action).part(facts.rows())
    }

    /// Returns the booking's number, patient and visit.
    pub(super) fn facts(&self, context: &RequestContext<'_>) -> Facts {
        let patient = html! {
            @if let Some(name) = self.patients.name(&self.commitment.name) { b { (name) } " " }
            @if let Some(summary) = self.patients.summary(&self.commitment.name) {
                small { (context.age_and_sex(summary)) }
            }
        };
        let facts = Facts::default()
            .with(t!(context, "web-booking-number"), html! { span.big { (self.commitment.id) } })
            .with(t!(context, "web-booking-patient"), patient);
        self.with_visit(context, facts)
    }

    /// Adds the service, times, place, practitioner and legal basis.
    pub fn with_visit(&self, context: &RequestContext<'_>, facts: Facts) -> Facts {
        let commitment = &self.commitment;
        let zone = self.zone();
        let time = |time: Option<Timestamp>| time.map(|time| render_time(context, time, zone));
        let is_on_site = !self.is_from_home();
        let place = if is_on_site { t!("web-booking-where") } else { t!("web-booking-attending") };

        let practitioner = self.practitioner.as_ref();
        // In a teleconsultation, the practitioner's room can be in another facility.
        let room =
            practitioner.filter(|_| is_on_site && self.destination().name == self.facility.name);
        let has_number = commitment.practitioner > 0 && context.portal != Some(Portal::Citizen);
        let number = has_number.then_some(commitment.practitioner);

        let deadline = |status| commitment.deadline_time.filter(|_| commitment.status() == status);
        let arrival_limit =
            deadline(Status::Booked).filter(|_| commitment.slot_start_time.is_none());

        let facts = facts
            .with(t!(context, "web-booking-what"), context.kind_label(self.kind()))
            .with_some(t!(context, "web-booking-when"), time(commitment.slot_start_time))
            .with(t!(context, "care-column-preparation"), self.preparation())
            .with(context.translate(place), facility_lines(context, self.destination(), is_on_site))
            .with_some(t!(context, "web-booking-seen-by"), practitioner.map(|it| &it.text))
            .with_some(t!(context, "web-booking-room"), room.map(|it| &it.room))
            .with_some(t!(context, "web-booking-practitioner"), number)
            .with_some(t!(context, "web-booking-agreed"), time(commitment.agreed_time))
            .with_some(t!(context, "web-booking-arrival-time"), time(commitment.arrive_time))
            .with_some(t!(context, "web-booking-hold-expires"), time(deadline(Status::Held)))
            .with_some(t!(context, "web-booking-arrive"), time(arrival_limit));
        let basis = commitment.basis.filter(|_| commitment.end_time.is_none());
        with_basis(context, facts, basis, commitment.undecided_time.is_some())
    }

    /// Returns how the patient prepares; empty if they need not, or the booking has ended.
    pub fn preparation(&self) -> &str {
        let service = self.facility.services.iter().find(|it| it.name == self.commitment.service);
        service.filter(|_| self.commitment.end_time.is_none()).map_or("", |it| &it.preparation)
    }

    /// Renders the warnings that go above the slip.
    pub fn alerts(&self, context: &RequestContext<'_>) -> Html {
        let commitment = &self.commitment;
        let age_years = self.patients.age_years(&commitment.name);
        let mismatch = match context.portal {
            Some(Portal::Ward) => t!(context, "web-ward-age-mismatch"),
            _ => t!(context, "web-desk-age-mismatch"),
        };

        let is_staff = matches!(context.portal, Some(Portal::Desk | Portal::Ward));
        let is_elsewhere = is_staff && context.caller.facility != self.facility.name;

        html! {
            @if commitment.end_time.is_none() && ward_excludes_age(self.kind(), age_years) {
                (Notice::error(mismatch))
            }
            @if commitment.unreceived && is_elsewhere {
                (Notice::warning(t!(context, "presence-unreceived"))
                    .action(ui::optional(Button::call(&self.facility.telephone))))
            }
            @if commitment.stranded {
                (Notice::error(t!(context, "web-booking-facility-closed-slot")))
            }
            @if commitment.alert != 0 {
                (Notice::error(context.cell_title(labels::bed_alert(commitment.alert))))
            }
        }
    }
}

/// Renders the service, time and place of a visit that is not booked yet, as a card's rows.
pub fn slip_lines(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    service: &str,
    slot_start_time: Option<Timestamp>,
) -> Html {
    let visit = v1::Commitment { service: service.into(), slot_start_time, ..Default::default() };
    BookingView::list_entry(visit, facility.clone()).with_visit(context, Facts::default()).rows()
}

/// Tells a patient how to prepare, unless `text` is empty.
pub fn preparation_notice(context: &RequestContext<'_>, text: &str) -> Html {
    let notice = Notice::warning(t!(context, "care-column-preparation")).advice(text);
    ui::optional((!text.is_empty()).then_some(notice))
}

fn render_time(context: &RequestContext<'_>, time: Timestamp, zone: &str) -> Html {
    html! {
        b { (capitalize(&context.date_time(time, zone))) } " " small { (context.zone_label(zone)) }
    }
}

/// Renders a facility's name, institution and phone number.
pub fn facility_lines(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    has_address: bool,
) -> Html {
    let institution = places::institution_label(&facility.institution);
    let address = ui::optional(has_address.then_some(&facility.address));
    html! {
        b { (facility.display_name) } (ui::meta(&[&institution, &address]))
        @if !facility.telephone.is_empty() {
            p { (t!(context, "web-booking-telephone")) ": " (ui::telephone(&facility.telephone)) }
        }
    }
}

/// Adds why another institution may treat the patient, if it needs a legal basis. A basis that
/// `has_ended` awaits the patient's consent.
pub fn with_basis(
    context: &RequestContext<'_>,
    facts: Facts,
    basis: Option<v1::Basis>,
    has_ended: bool,
) -> Facts {
    let text = match basis.map(|basis| basis.kind()) {
        _ if has_ended => t!("web-booking-basis-pending"),
        None | Some(BasisKind::Unspecified) => return facts,
        Some(BasisKind::Consent) => t!("web-booking-basis-consent"),
        Some(BasisKind::JudicialOrder) => t!("web-booking-basis-order"),
        Some(BasisKind::Emergency) => t!("web-booking-basis-emergency"),
        Some(BasisKind::ConsentRequest) => t!("web-booking-basis-pending"),
        Some(BasisKind::Kept) => t!("web-booking-basis-kept"),
    };
    facts.with(t!(context, "web-booking-legal-basis"), context.translate(text))
}
