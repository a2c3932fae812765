//! The slip of a hold or booking: a summary of its patient, place, time and practitioner.

use super::{BookingView, url};
use crate::components::{forms, places};
use crate::request::context::RequestContext;
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::translation::capitalize;
use i18n::t;
use maud::{Markup, html};
use output::tables::labels;
use wire::convert::need::ward_excludes_age;
use wire::names::last_segment;
use wire::v1::{self, CommitmentStatus as Status};

impl BookingView {
    /// Renders the slip lines (service, time and place) that the booking would have if it were
    /// moved to `slot`.
    pub fn slip_after_move(
        &self,
        context: &RequestContext<'_>,
        facility: &v1::Facility,
        slot: &v1::Slot,
    ) -> Markup {
        let unit = self.home_facility().unwrap_or(facility);
        let is_from_home = self.is_from_home();
        let destination = if is_from_home { facility } else { unit };
        let time = slot.start_time;
        render_slip_lines(context, destination, slot.kind, (time, &unit.time_zone), is_from_home)
    }

    /// Renders the booking's slip: its number, patient, service, time, place and practitioner.
    pub fn slip(&self, context: &RequestContext<'_>) -> Markup {
        self.slip_with_number(context, &html! { dd.large { (self.commitment.id) } })
    }

    /// Renders the slip with `number`, a `dd` element, in place of the plain booking number.
    pub fn slip_with_number(&self, context: &RequestContext<'_>, number: &Markup) -> Markup {
        let commitment = &self.commitment;
        let until = match commitment.status() {
            Status::Held => Some(t!("web-booking-hold-expires")),
            Status::Booked if commitment.slot_start_time.is_none() => {
                Some(t!("web-booking-arrive"))
            }
            _ => None,
        };
        html! {
            (self.alerts(context))
            dl.slip {
                dt { (t!(context, "web-booking-number")) } (number)
                (self.patient_lines(context))
                @let time = (commitment.slot_start_time, self.zone());
                (render_slip_lines(
                    context, self.destination(), self.kind(), time, self.is_from_home()
                ))
                (practitioner_lines(context, self.practitioner.as_ref(), self.shows_room()))
                @if commitment.practitioner > 0 && context.portal != Some(Portal::Citizen) {
                    dt { (t!(context, "web-booking-practitioner")) }
                    dd { (commitment.practitioner) }
                }
                @if commitment.agreed_time.is_some() {
                    dt { (t!(context, "web-booking-agreed")) }
                    dd { (context.date_time(commitment.agreed_time, self.zone())) }
                }
                @if commitment.arrive_time.is_some() {
                    dt { (t!(context, "web-booking-arrival-time")) }
                    dd { (context.date_time(commitment.arrive_time, self.zone())) }
                }
                @if commitment.deadline_time.is_some() {
                    @if let Some(until) = until {
                        dt { (context.translate(until)) }
                        dd {
                            @let zone = self.zone();
                            (context.date_time(commitment.deadline_time, zone))
                            ", " (context.zone_label(zone))
                        }
                    }
                }
                @if commitment.end_time.is_none() { (basis_lines(context, commitment.basis)) }
            }
            (self.render_next_steps(context))
        }
    }

    /// Renders the warnings that go above the slip.
    pub fn alerts(&self, context: &RequestContext<'_>) -> Markup {
        let commitment = &self.commitment;
        let age_years = self.patient_summary.as_ref().and_then(|summary| summary.age_years);
        html! {
            @if commitment.end_time.is_none() && ward_excludes_age(self.kind(), age_years) {
                @if context.portal == Some(Portal::Ward) {
                    (forms::alert(t!(context, "web-ward-age-mismatch")))
                } @else {
                    (forms::alert(t!(context, "web-desk-age-mismatch")))
                }
            }
            @if commitment.stranded {
                (forms::alert(t!(context, "web-booking-facility-closed-slot")))
            }
            @if commitment.alert != 0 {
                (forms::alert(&context.cell_title(labels::bed_alert(commitment.alert))))
            }
        }
    }

    fn patient_lines(&self, context: &RequestContext<'_>) -> Markup {
        let summary = self.patient_summary.as_ref().map(|summary| context.age_and_sex(summary));
        let name = &self.patient_name;
        let summary = summary.unwrap_or_default();
        html! { @if !name.is_empty() || !summary.is_empty() {
            dt { (t!(context, "web-booking-patient")) }
            dd {
                @if !name.is_empty() { strong { (name) } }
                @if !name.is_empty() && !summary.is_empty() { br; }
                (summary)
            }
        } }
    }

    /// Returns whether the patient goes to the practitioner's room. In a teleconsultation, that
    /// room can be in another facility.
    fn shows_room(&self) -> bool {
        !self.is_from_home() && self.destination().name == self.facility.name
    }

    /// Renders the next steps for an ended booking: a link to the booking that replaced it or, for
    /// staff, a button to undo the cancellation.
    fn render_next_steps(&self, context: &RequestContext<'_>) -> Markup {
        let commitment = &self.commitment;
        let successor = last_segment(&self.commitment.transferred_to);
        let is_staff = matches!(context.portal, Some(Portal::Desk | Portal::Ward));
        html! {
            @if !successor.is_empty() {
                @let label = match commitment.slot_start_time {
                    Some(_) => t!(context, "web-booking-see-new-appointment-number", successor),
                    None => t!(context, "web-booking-see-new-bed").to_owned(),
                };
                p { a.button.main href=(url(successor)) { (label) } }
            }
            @if is_staff && commitment.status() == Status::Cancelled {
                (forms::button("cancel", with("id", commitment.id).with("undo", 1),
                    t!(context, "web-booking-cancelled-mistake")))
            }
        }
    }
}

/// Renders a practitioner's name and, if the patient goes there, their room, as slip lines.
pub fn practitioner_lines(
    context: &RequestContext<'_>,
    practitioner: Option<&v1::DisplayName>,
    shows_room: bool,
) -> Markup {
    html! { @if let Some(v1::DisplayName { text, room, .. }) = practitioner {
        @if !text.is_empty() {
            dt { (t!(context, "web-booking-seen-by")) } dd { strong { (text) } }
        }
        @if shows_room && !room.is_empty() {
            dt { (t!(context, "web-booking-room")) } dd { (room) }
        }
    } }
}

/// Renders the service, time and place as slip lines.
pub fn slip_lines(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    service: &str,
    start: Option<prost_types::Timestamp>,
) -> Markup {
    let kind = places::service_kind(facility, service);
    render_slip_lines(
        context,
        facility,
        kind,
        (start, &facility.time_zone),
        places::is_remote(kind),
    )
}

fn render_slip_lines(
    context: &RequestContext<'_>,
    facility: &v1::Facility,
    kind: Option<v1::ServiceKind>,
    (start, zone): (Option<prost_types::Timestamp>, &str),
    is_from_home: bool,
) -> Markup {
    html! {
        dt { (t!(context, "web-booking-what")) } dd { (context.kind_label(kind)) }
        @if start.is_some() {
            dt { (t!(context, "web-booking-when")) }
            dd {
                strong { (capitalize(&context.date_time(start, zone))) }
                br; (context.zone_label(zone))
            }
        }
        dt {
            (context.translate(if is_from_home {
                t!("web-booking-attending")
            } else {
                t!("web-booking-where")
            }))
        }
        dd {
            strong { (facility.display_name) } br;
            (places::institution_label(&facility.institution))
            @if !facility.address.is_empty() && !is_from_home { br; (facility.address) }
        }
        @if !facility.telephone.is_empty() {
            dt { (t!(context, "web-booking-telephone")) } dd {
                (forms::telephone_link(&facility.telephone))
            }
        }
    }
}

/// Renders the slip's lines for the legal basis, if there is one.
pub fn basis_lines(context: &RequestContext<'_>, basis: Option<v1::Basis>) -> Markup {
    html! { @if let Some(basis) = basis {
        dt { (t!(context, "web-booking-legal-basis")) }
        dd { (context.cell_title(labels::basis_kind(basis.kind))) }
    } }
}
