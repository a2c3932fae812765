//! The page of one hold or booking, shared by the patient and desk portals.

use crate::components::{forms, layout, places, teleconsultation};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, if_permitted};
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::translation::capitalize;
use i18n::t;
use maud::{Markup, html};
use output::tables::{labels, schedules};
use wire::names::last_segment;
use wire::v1::{self, BasisKind, CommitmentStatus as Status, Modality};

/// A hold or booking with its facility.
pub struct BookingView {
    /// The hold or booking.
    pub commitment: v1::Commitment,
    /// The facility at which the place is held or booked.
    pub facility: v1::Facility,
    /// The teleconsultation that the booking belongs to, if any.
    pub teleconsultation: Option<v1::Teleconsultation>,
    /// The facility on the patient's end of a teleconsultation. Unset in the ward portal, where
    /// each facility sees its own booking.
    patient_facility: Option<v1::Facility>,
    /// The other holds that were granted together with this one, limited to those that the user may
    /// see.
    group_holds: Vec<Self>,
}

/// Returns the resource name of the booking in the `id` field.
pub fn requested_booking_name(context: &RequestContext<'_>) -> Result<String, PageError> {
    Ok(format!("bookings/{}", context.required_field::<u64>("id")?))
}

/// Returns the URL of a booking's page.
pub fn url(id: impl std::fmt::Display) -> String {
    with("id", id).to_url("booking")
}

/// Returns the URL of the page of the first hold or booking that a response grants.
pub fn grant_url(response: &v1::GrantResponse) -> String {
    url(response.grants.first().map_or(0, |grant| grant.id))
}

impl BookingView {
    /// Fetches the booking in the `id` field.
    pub async fn from_id_field(context: &RequestContext<'_>) -> Result<Self, PageError> {
        Self::fetch_with_group(context, context.required_field("id")?).await
    }

    /// Fetches the booking in the `move` field, if present.
    pub async fn from_move_field(context: &RequestContext<'_>) -> Result<Option<Self>, PageError> {
        let Some(id) = context.fields.parsed("move") else { return Ok(None) };
        Self::fetch(context, id).await.map(Some)
    }

    /// Fetches a hold or booking by ID. For a hold, also fetches the other holds that were granted
    /// together with it.
    pub async fn fetch_with_group(
        context: &RequestContext<'_>,
        id: u64,
    ) -> Result<Self, PageError> {
        let mut fetched = Self::fetch(context, id).await?;
        let (first, is_held) = (
            id - u64::from(fetched.commitment.joint_index),
            fetched.commitment.status() == Status::Held,
        );
        let all = first..first + u64::from(fetched.commitment.joint_count);
        for other in all.filter(|other| is_held && *other != id) {
            fetched.group_holds.extend(if_permitted(Self::fetch(context, other).await)?);
        }
        Ok(fetched)
    }

    /// Creates a view for use in a list, without teleconsultation details or related holds.
    const fn list_entry(commitment: v1::Commitment, facility: v1::Facility) -> Self {
        Self {
            commitment,
            facility,
            teleconsultation: None,
            patient_facility: None,
            group_holds: Vec::new(),
        }
    }

    async fn fetch(context: &RequestContext<'_>, id: u64) -> Result<Self, PageError> {
        let (name, consistency) = (format!("bookings/{id}"), linearizable());
        let fetched = rpc!(context, Bookings.get_booking(GetBookingRequest { name, consistency }))?;
        let mut commitment = fetched.commitment.unwrap_or_default();
        let facility = context.facility(&commitment.service).await?;
        let teleconsultation = fetched.teleconsultation;
        let patient_facility = teleconsultation
            .as_ref()
            .and_then(|teleconsultation| schedules::patient_slot(&commitment, teleconsultation));
        let patient_facility =
            match patient_facility.filter(|_| context.portal != Some(Portal::Ward)) {
                Some(patient_facility) => Some(context.facility(&patient_facility.service).await?),
                None => None,
            };
        if let Some(teleconsultation) =
            teleconsultation.as_ref().filter(|_| patient_facility.is_some())
        {
            commitment.slot_start_time = schedules::visit_start(&commitment, teleconsultation);
        }
        Ok(Self { teleconsultation, patient_facility, ..Self::list_entry(commitment, facility) })
    }

    /// Converts a patient's commitments to a list in which each teleconsultation is one visit.
    pub async fn group_into_visits(
        context: &RequestContext<'_>,
        all: Vec<v1::Commitment>,
    ) -> Result<Vec<Self>, PageError> {
        let directory =
            context.fetch_directory(all.iter().map(|entry| &entry.service).collect()).await?;
        let (ids, mut fetched): (Vec<_>, _) =
            (all.iter().map(|entry| entry.id).collect(), Vec::new());
        for commitment in all {
            let facility = directory.get(&commitment.service).clone();
            let entry = match commitment.modality() {
                Modality::Unspecified => Self::list_entry(commitment, facility),
                _ => if_permitted(Self::fetch(context, commitment.id).await)?
                    .unwrap_or_else(|| Self::list_entry(commitment, facility)),
            };
            let first = entry.teleconsultation.as_ref().and_then(schedules::first_booking_id);
            if first.is_none_or(|first| first == entry.commitment.id || !ids.contains(&first)) {
                fetched.push(entry);
            }
        }
        Ok(fetched)
    }

    /// Returns the facility that the patient goes to or, for a visit from home, the booked
    /// facility.
    pub fn destination(&self) -> &v1::Facility {
        self.patient_facility.as_ref().filter(|_| !self.is_from_home()).unwrap_or(&self.facility)
    }

    /// Returns the time zone in which the booking's times are displayed.
    pub fn zone(&self) -> &str {
        &self.patient_facility.as_ref().unwrap_or(&self.facility).time_zone
    }

    /// Returns the patient's own facility in a teleconsultation, which stays the same when the
    /// specialist's slot changes.
    pub fn home_facility(&self) -> Option<&v1::Facility> {
        let has_own_unit = self
            .teleconsultation
            .as_ref()
            .is_some_and(|teleconsultation| teleconsultation.sides.len() > 1);
        self.patient_facility
            .as_ref()
            .filter(|_| has_own_unit && self.commitment.modality() != Modality::InPerson)
    }

    /// Renders the slip lines (service, time and place) that the booking would have if it were
    /// moved to `slot`.
    pub fn slip_after_move(
        &self,
        context: &RequestContext<'_>,
        facility: &v1::Facility,
        slot: &v1::Slot,
    ) -> Markup {
        let (unit, is_from_home) = (self.home_facility().unwrap_or(facility), self.is_from_home());
        let (destination, time) = (if is_from_home { facility } else { unit }, slot.start_time);
        render_slip_lines(context, destination, slot.kind, (time, &unit.time_zone), is_from_home)
    }

    /// Returns the kind of service; for a teleconsultation, the specialist's.
    pub fn kind(&self) -> Option<v1::ServiceKind> {
        let specialist = self.teleconsultation.as_ref().filter(|_| self.patient_facility.is_some());
        let kind = specialist.and_then(|teleconsultation| teleconsultation.sides.first()?.kind);
        kind.or_else(|| places::service_kind(&self.facility, &self.commitment.service))
    }

    /// Returns whether the patient attends from home, and so may be in any time zone.
    pub fn is_from_home(&self) -> bool {
        match self.commitment.modality() {
            Modality::Unspecified => places::is_remote(self.kind()),
            Modality::Video => self
                .teleconsultation
                .as_ref()
                .is_none_or(|teleconsultation| teleconsultation.sides.len() < 2),
            Modality::Telephone => true,
            Modality::InPerson => false,
        }
    }

    /// Returns the booking's status as a page title.
    pub fn title(&self, context: &RequestContext<'_>) -> String {
        let text = match self.commitment.status() {
            Status::Held => t!("web-booking-place-held"),
            Status::Booked if self.commitment.stranded => t!("web-booking-appointment-rescheduled"),
            Status::Booked if self.commitment.slot_start_time.is_some() => {
                t!("web-booking-appointment-confirmed")
            }
            Status::Booked => t!("web-booking-bed-booked"),
            Status::Cancelled => t!("web-booking-booking-cancelled"),
            _ => {
                let status = context.cell_text(labels::commitment_status(self.commitment.status));
                return t!(
                    context,
                    "web-booking-number-id-status",
                    id = self.commitment.id,
                    status
                );
            }
        };
        context.translate(text).to_owned()
    }

    /// Returns the ID of the consent request that the patient has not yet answered.
    pub fn pending_consent_request(&self) -> Option<u64> {
        Some(self.awaiting_consent().next()?.commitment.basis?.reference)
    }

    /// Returns the holds of this booking's group that await the patient's answer to a consent
    /// request. One request covers the whole group.
    pub fn awaiting_consent(&self) -> impl Iterator<Item = &Self> {
        [self].into_iter().chain(&self.group_holds).filter(|Self { commitment, .. }| {
            commitment.status() == Status::Held
                && commitment.basis.is_some_and(|basis| basis.kind() == BasisKind::ConsentRequest)
        })
    }

    /// Renders the booking's slip: its number, service, time and place.
    pub fn slip(&self, context: &RequestContext<'_>) -> Markup {
        let commitment = &self.commitment;
        let until = match commitment.status() {
            Status::Held => Some(t!("web-booking-hold-expires")),
            Status::Booked if commitment.slot_start_time.is_none() => {
                Some(t!("web-booking-arrive"))
            }
            _ => None,
        };
        html! {
            @if commitment.stranded {
                (forms::alert(t!(context, "web-booking-facility-closed-slot")))
            }
            dl.slip {
                dt { (t!(context, "web-booking-number")) } dd.large { (commitment.id) }
                @let time = (commitment.slot_start_time, self.zone());
                (render_slip_lines(
                    context, self.destination(), self.kind(), time, self.is_from_home()
                ))
                @if commitment.practitioner > 0 && context.portal != Some(Portal::Citizen) {
                    dt {
                        (t!(context, "web-booking-practitioner"))
                    } dd { (commitment.practitioner) }
                }
                @if let Some(until) = until.filter(|_| commitment.deadline_time.is_some()) {
                    dt { (context.translate(until)) }
                    dd {
                        @let zone = self.zone();
                        (context.date_time(commitment.deadline_time, zone))
                        ", " (context.zone_label(zone))
                    }
                }
                @if let Some(basis) = commitment.basis.filter(|_| commitment.end_time.is_none()) {
                    dt { (t!(context, "web-booking-legal-basis")) }
                    dd { (context.cell_title(labels::basis_kind(basis.kind))) }
                }
            }
            (self.follow_ups(context))
        }
    }

    /// Renders the next steps for an ended booking: a link to the booking that replaced it or, for
    /// staff, a button to undo the cancellation.
    fn follow_ups(&self, context: &RequestContext<'_>) -> Markup {
        let (commitment, successor) =
            (&self.commitment, last_segment(&self.commitment.transferred_to));
        let is_staff = matches!(context.portal, Some(Portal::Desk | Portal::Ward));
        html! {
            @if !successor.is_empty() {
                @let label = t!(context, "web-booking-see-new-appointment-number", successor);
                p { a.button.main href=(url(successor)) { (label) } }
            }
            @if is_staff && commitment.status() == Status::Cancelled {
                (forms::button("cancel", with("id", commitment.id).with("undo", 1),
                    t!(context, "web-booking-cancelled-mistake")))
            }
        }
    }

    /// Renders the buttons of a hold.
    pub fn hold_buttons(&self, context: &RequestContext<'_>) -> Markup {
        if !self.commitment.referral.is_empty() {
            return html! {
                @if self.pending_consent_request().is_none() {
                    p { (t!(context, "web-booking-hospital-yet-accept")) }
                }
            };
        }
        let hold = with("id", self.commitment.id).with("fencing", self.commitment.fencing);
        let confirm = html! { button.main autofocus { (t!(context, "web-booking-confirm")) } };
        html! {
            @if !self.commitment.replaces.is_empty() {
                p {
                    (t!(context, "web-booking-confirming-replaces-appointment",
                        number = last_segment(&self.commitment.replaces)))
                }
            }
            div.actions {
                @if self.pending_consent_request().is_none() && !self.commitment.stranded {
                    (forms::form("confirm", hold.clone(), confirm))
                }
                (forms::button("release", hold, t!(context, "web-booking-release-place")))
            }
        }
    }

    /// Renders the buttons common to all bookings.
    pub fn print_cancel_buttons(&self, context: &RequestContext<'_>) -> Markup {
        html! {
            button type="button" data-print { (t!(context, "web-booking-print")) }
            @if !self.commitment.series.is_empty() {
                @let query =
                    with("service", &self.commitment.service).with("move", self.commitment.id);
                @let to = query.with("following", 1).to_url("hours");
                a.button href=(to) { (t!(context, "web-booking-reschedule-following")) }
            }
            a.button href=(with("id", self.commitment.id).to_url("cancel")) {
                (t!(context, "web-booking-cancel-booking"))
            }
        }
    }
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
                @if is_from_home { (teleconsultation::in_other_zones(context, start, zone)) }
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

fn redirect_to_booking(context: &RequestContext<'_>) -> PageResult {
    layout::redirect(&url(context.fields.text("id")))
}

/// Confirms a hold, turning it into a booking.
pub async fn confirm(context: &RequestContext<'_>) -> PageResult {
    let (name, fencing) = (requested_booking_name(context)?, context.required_field("fencing")?);
    rpc_write!(context, Bookings.confirm_hold(ConfirmHoldRequest { name, fencing }))?;
    redirect_to_booking(context)
}

/// Releases a hold.
pub async fn release(context: &RequestContext<'_>) -> PageResult {
    let (name, fencing) = (requested_booking_name(context)?, context.required_field("fencing")?);
    rpc_write!(context, Bookings.release_hold(ReleaseHoldRequest { name, fencing }))?;
    redirect_to_booking(context)
}

/// Asks for confirmation before cancelling, since someone else may take the place as soon as it is
/// free.
pub async fn confirm_cancellation(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    if booking.commitment.status() != Status::Booked {
        return redirect_to_booking(context);
    }
    let body = html! {
        (booking.slip(context))
        div.actions {
            (forms::main_button("cancel", with("id", booking.commitment.id),
                t!(context, "web-booking-yes-cancel")))
            @if !booking.commitment.series.is_empty() {
                @let all = with("id", booking.commitment.id).with("following", 1);
                (forms::button("cancel", all, t!(context, "web-booking-cancel-following-visits")))
            }
            a.button href=(url(booking.commitment.id)) { (t!(context, "web-booking-no-keep")) }
        }
    };
    context.page(t!(context, "web-booking-cancel-booking-2"), body)
}

/// Cancels a booking, optionally with the `following` visits of its series, or undoes a
/// cancellation if `undo` is set.
pub async fn cancel(context: &RequestContext<'_>) -> PageResult {
    let name = requested_booking_name(context)?;
    if context.fields.has("undo") {
        return undo_cancellation(context, name).await;
    }
    if context.fields.has("following") {
        rpc_write!(context, Bookings.cancel_series(CancelSeriesRequest { name }))?;
    } else {
        rpc_write!(context, Bookings.cancel_booking(CancelBookingRequest { name }))?;
    }
    redirect_to_booking(context)
}

async fn undo_cancellation(context: &RequestContext<'_>, name: String) -> PageResult {
    let (recorded, reason) =
        (Status::Cancelled.into(), t!(context, "web-booking-cancelled-mistake-2").to_owned());
    let response = rpc_write!(
        context,
        Bookings.correct_booking(CorrectBookingRequest { name, recorded, reason })
    )?;
    if response.still_cancelled.is_empty() {
        return redirect_to_booking(context);
    }
    let numbers: Vec<_> = response.still_cancelled.iter().map(|name| last_segment(name)).collect();
    let body = html! {
        (forms::alert(&t!(context, "web-booking-visits-series-remain",
            numbers = numbers.join(", "))))
        p {
            a.button.main href=(url(context.fields.text("id"))) {
                (t!(context, "web-booking-view-appointment"))
            }
        }
    };
    context.page(t!(context, "web-booking-booking-restored"), body)
}

/// Moves the booking in the `move` field to a place, optionally with the `following` visits of its
/// series. Returns the URL of the new booking.
pub async fn move_to(context: &RequestContext<'_>, place: &str) -> Result<String, PageError> {
    let name = format!("bookings/{}", context.required_field::<u64>("move")?);
    if context.fields.has("following") {
        let place = place.to_owned();
        let response =
            rpc_write!(context, Bookings.transfer_series(TransferSeriesRequest { name, place }))?;
        return Ok(url(response.bookings.first().map_or(0, |first| first.id)));
    }
    let candidates = crate::request::calls::single_candidate(place);
    let response = rpc_write!(
        context,
        Bookings.transfer_booking(TransferBookingRequest { name, candidates })
    )?;
    Ok(grant_url(&response))
}
