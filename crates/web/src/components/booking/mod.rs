//! The page of one hold or booking, shared by the patient and staff portals.

mod changes;
pub mod series;
mod slip;
pub mod waiting;

pub use changes::{
    cancel, confirm, confirm_cancellation, move_to, redirect_to_booking, release,
    report_still_cancelled,
};
pub use slip::{facility_lines, preparation_notice, slip_lines, with_basis};

use crate::components::patients::PatientsByCase;
use crate::components::places;
use crate::components::staff::practitioner_resource;
use crate::request::calls::linearizable;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, Required, none_if_forbidden};
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Notice};
use api::names::{Name, NameField};
use api::v1::{self, BasisKind, CommitmentStatus as Status, Modality};
use i18n::t;
use maud::{Html, ToHtml, html};
use output::tables::schedules;

/// A hold or booking with its facility.
#[derive(Default)]
pub struct BookingView {
    /// The hold or booking.
    pub commitment: v1::Commitment,
    /// The facility at which the place is held or booked.
    pub facility: v1::Facility,
    /// The teleconsultation that the booking belongs to, if any.
    pub teleconsultation: Option<v1::Teleconsultation>,
    /// The patient, for staff.
    pub patients: PatientsByCase,
    /// The name and room of the slot's practitioner, if the facility has recorded them.
    pub practitioner: Option<v1::DisplayName>,
    /// The facility on the patient's end of a teleconsultation. Unset in the ward portal, where
    /// each facility sees its own booking.
    patient_facility: Option<v1::Facility>,
    /// The other holds that were granted together with this one, limited to those that the user may
    /// see.
    group_holds: Vec<Self>,
}

/// Returns the resource name of the booking in the `id` field.
pub fn requested_booking_name(context: &RequestContext<'_>) -> Result<String, PageError> {
    Ok(Name::Booking(context.required_field::<u64>("id")?).to_string())
}

/// Returns the URL of a booking's page.
pub fn url(id: impl std::fmt::Display) -> String {
    with("id", id).to_url("booking")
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

    /// Fetches a hold or booking by ID, with its practitioner and, for staff, its patient. For a
    /// hold, also fetches the other holds that were granted together with it.
    pub async fn fetch_with_group(
        context: &RequestContext<'_>,
        id: u64,
    ) -> Result<Self, PageError> {
        let mut fetched = Self::fetch(context, id).await?;
        let first = id - u64::from(fetched.commitment.joint_index);
        let is_held = fetched.commitment.status() == Status::Held;
        let all = first..first + u64::from(fetched.commitment.joint_count);
        for other in all.filter(|other| is_held && *other != id) {
            fetched.group_holds.extend(none_if_forbidden(Self::fetch(context, other).await)?);
        }
        Self::load_practitioner_names(context, std::slice::from_mut(&mut fetched)).await;
        if matches!(context.portal, Some(Portal::Desk | Portal::Ward)) {
            fetched.patients = context.fetch_patients(vec![&fetched.commitment.name]).await;
        }
        Ok(fetched)
    }

    async fn load_practitioner_names(context: &RequestContext<'_>, all: &mut [Self]) {
        let resource = |Self { commitment, .. }: &Self| match commitment.practitioner {
            0 => String::new(),
            number => practitioner_resource(&commitment.service, number),
        };
        let names = context.fetch_staff_names(all.iter().map(resource).collect()).await;
        for booking in all {
            booking.practitioner = names.get(&resource(booking)).cloned();
        }
    }

    /// Creates a view for use in a list, without teleconsultation details or related holds.
    fn list_entry(commitment: v1::Commitment, facility: v1::Facility) -> Self {
        Self { commitment, facility, ..Self::default() }
    }

    async fn fetch(context: &RequestContext<'_>, id: u64) -> Result<Self, PageError> {
        let fetched = context.fetch_booking(&Name::Booking(id).to_string(), linearizable()).await?;
        let mut commitment = fetched.commitment.required("commitment")?;
        let facility = context.facility(&commitment.service).await?;
        let teleconsultation = fetched.teleconsultation;
        let patient_facility = teleconsultation
            .as_ref()
            .and_then(|teleconsultation| schedules::patient_slot(&commitment, teleconsultation));
        let patient_facility = match patient_facility {
            Some(slot) if context.portal != Some(Portal::Ward) => {
                Some(context.facility(&slot.service).await?)
            }
            _ => None,
        };
        if let Some(teleconsultation) = &teleconsultation
            && patient_facility.is_some()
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
        let ids: Vec<_> = all.iter().map(|entry| entry.id).collect();
        let mut fetched = Vec::new();
        for commitment in all {
            let facility = directory.get(&commitment.service).clone();
            let entry = match commitment.modality() {
                Modality::Unspecified => Self::list_entry(commitment, facility),
                _ => none_if_forbidden(Self::fetch(context, commitment.id).await)?
                    .unwrap_or_else(|| Self::list_entry(commitment, facility)),
            };
            let first = entry.teleconsultation.as_ref().and_then(schedules::first_booking_id);
            if first.is_none_or(|first| first == entry.commitment.id || !ids.contains(&first)) {
                fetched.push(entry);
            }
        }
        Self::load_practitioner_names(context, &mut fetched).await;
        Ok(fetched)
    }

    /// Returns the facility that the patient goes to or, for a visit from home, the booked
    /// facility.
    pub fn destination(&self) -> &v1::Facility {
        match &self.patient_facility {
            Some(facility) if !self.is_from_home() => facility,
            _ => &self.facility,
        }
    }

    /// Returns the time zone in which the booking's times are displayed.
    pub fn zone(&self) -> &str {
        match (&self.patient_facility, &self.teleconsultation) {
            (Some(_), Some(visit)) if !visit.patient_time_zone.is_empty() => {
                &visit.patient_time_zone
            }
            (Some(facility), _) => &facility.time_zone,
            (None, _) => &self.facility.time_zone,
        }
    }

    /// Returns the patient's own facility in a teleconsultation, which stays the same when the
    /// specialist's slot changes.
    pub fn home_facility(&self) -> Option<&v1::Facility> {
        let is_remote = self.commitment.modality() != Modality::InPerson;
        self.patient_facility.as_ref().filter(|_| self.has_own_room() && is_remote)
    }

    fn has_own_room(&self) -> bool {
        self.teleconsultation.as_ref().is_some_and(|visit| visit.sides.len() > 1)
    }

    /// Returns the kind of service; for a teleconsultation, the specialist's.
    pub fn kind(&self) -> Option<v1::ServiceKind> {
        let specialist =
            if self.patient_facility.is_some() { self.teleconsultation.as_ref() } else { None };
        let kind = specialist.and_then(|teleconsultation| teleconsultation.sides.first()?.kind);
        kind.or_else(|| places::service_kind(&self.facility, &self.commitment.service))
    }

    /// Returns whether the patient attends from home, and so may be in any time zone.
    pub fn is_from_home(&self) -> bool {
        match self.commitment.modality() {
            Modality::Unspecified => places::is_remote(self.kind()),
            Modality::Video => !self.has_own_room(),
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
            Status::Arrived => t!("web-booking-status-arrived"),
            Status::Released => t!("web-booking-status-released"),
            Status::Expired => t!("web-booking-status-expired"),
            Status::Fulfilled => t!("web-booking-status-fulfilled"),
            Status::NoShow => t!("web-booking-status-no-show"),
            Status::Transferred => t!("web-booking-status-moved"),
            Status::Withdrawn => t!("web-booking-status-withdrawn"),
            Status::Unreported | Status::Unspecified => t!("web-booking-status-unreported"),
        };
        context.translate(text).to_owned()
    }

    /// Returns the ID of the consent request that the patient has not yet answered.
    pub fn pending_consent_request(&self) -> Option<u64> {
        Some(self.holds_awaiting_consent().next()?.commitment.basis?.reference)
    }

    /// Returns the holds of this booking's group that await the patient's answer to a consent
    /// request. One request covers the whole group.
    pub fn holds_awaiting_consent(&self) -> impl Iterator<Item = &Self> {
        [self].into_iter().chain(&self.group_holds).filter(|Self { commitment, .. }| {
            commitment.status() == Status::Held
                && commitment.basis.is_some_and(|basis| basis.kind() == BasisKind::ConsentRequest)
        })
    }

    /// Returns whether to offer to confirm or release this hold. The ledger lets a desk change
    /// another user's hold only if its facility is the sender, or if it has identified the patient
    /// and its institution covers them.
    pub fn offers_hold_changes(&self, context: &RequestContext<'_>) -> bool {
        let Some(caller) = context.caller.author else { return false };
        let is_owner = self.commitment.author.is_none_or(|it| it.principal == caller.principal);
        let sender = &self.commitment.sender;
        let is_colleague = !sender.is_empty() && *sender == context.caller.facility;
        if is_owner || is_colleague || caller.role() != v1::Role::Desk {
            return true;
        }
        Case::all(context)
            .into_iter()
            .any(|case| case.0.text("case") == context.subject_key && case.0.has("covered"))
    }

    /// Renders the buttons of a hold, or says who can confirm it.
    pub fn hold_buttons(&self, context: &RequestContext<'_>) -> Html {
        let has_consent = self.pending_consent_request().is_none();
        if !self.commitment.referral.is_empty() {
            let notice = Notice::warning(t!(context, "web-booking-hospital-yet-accept"));
            return ui::optional(has_consent.then_some(notice));
        }
        if !self.offers_hold_changes(context) {
            return Notice::warning(t!(context, "web-booking-held-by-other-user")).to_html();
        }

        let hold = with("id", self.commitment.id).with("fencing", self.commitment.fencing);
        let number = self.commitment.replaces.id();
        let confirm = Button::submit(t!(context, "web-booking-confirm")).main().autofocus(true);
        ui::action_bar(html! {
            @if !number.is_empty() {
                p { (t!(context, "web-booking-confirming-replaces-appointment", number)) }
            }
            @if has_consent && !self.commitment.stranded { (confirm.post("confirm", hold.clone())) }
            (Button::submit(t!(context, "web-booking-release-place")).post("release", hold))
        })
    }
}
