//! A visit: an appointment as its patient sees it. Several bookings can form one visit, namely
//! those of a teleconsultation's participants, or adjacent slots that were booked together.

use api::convert::commitment::modality_and_contact;
use ledger::View;
use ledger::model::{
    Commitment, CommitmentId, FacilityId, FacilityProfile, Modality, Moment, PersonId, Place,
    Status,
};
use notifications::visit::AttendanceMode;

/// One appointment of a known patient.
pub struct Visit<'a> {
    /// The ID of the visit's first booking, which stores the delivery state of its messages.
    pub id: CommitmentId,
    /// The visit's first booking.
    pub booking: &'a Commitment,
    /// The patient, by the ID that they had when they booked.
    pub person: PersonId,
    /// The start; for a teleconsultation, that of the specialist's slot.
    pub start: Moment,
    /// The facility that the patient goes to or calls.
    pub facility: FacilityId,
    /// The catalogue data of `facility`.
    pub profile: &'a FacilityProfile,
    /// How the patient attends.
    pub mode: AttendanceMode,
}

impl<'a> Visit<'a> {
    /// Returns the visit that a commitment belongs to; `None` for a bed or an anonymous booking.
    pub fn for_commitment(view: &'a View, id: CommitmentId) -> Option<Self> {
        let member = view.commitment(id).filter(|member| matches!(member.place, Place::Slot(_)))?;
        let person = member.person?;
        let id = if member.group.count == 1 { id } else { first_booking(view, id) };
        let booking = view.commitment(id)?;
        let specialist_id = view.specialist_commitment(id).unwrap_or(id);
        let specialist = view.commitment(specialist_id)?;
        let own_clinic = view.participants(id).find(|(other, _)| *other != specialist_id);
        let (mode, attended) = match (modality_and_contact(view, id), own_clinic) {
            (None, _) => (AttendanceMode::Clinic, booking),
            (Some((Modality::InPerson, _)), _) => (AttendanceMode::AtSpecialist, specialist),
            (Some((Modality::Video, _)), Some((_, own))) => (AttendanceMode::VideoAtUnit, own),
            (Some((Modality::Video, _)), None) => (AttendanceMode::Video, specialist),
            (Some((Modality::Telephone, _)), own) => {
                (AttendanceMode::Telephone, own.map_or(specialist, |(_, own)| own))
            }
        };
        let facility = view.service_of_commitment(attended)?.1.facility;
        let profile = &view.facility(facility)?.profile;
        let start = match specialist.cancelled_visit() {
            Some(cancelled) => specialist.visit_flags().promised.unwrap_or(cancelled.start),
            None => view.visit_start(specialist),
        };
        Some(Self { id, booking, person, start, facility, profile, mode })
    }

    /// Returns a hash of the time, place and modality.
    pub fn facts_hash(&self) -> u32 {
        ledger::record_hash(0, &(self.start, self.facility, self.mode as u8)) as u32
    }

    /// Whether the patient has neither died nor been erased.
    pub fn has_patient(&self, view: &View) -> bool {
        view.person(self.person).is_ok_and(|(_, person)| !person.has_died())
    }

    /// Returns when this visit's links were last revoked.
    pub fn links_revoked(&self, view: &View, now: Moment) -> Option<Moment> {
        view.links_revoked(self.person, now).filter(|at| *at >= self.booking.granted)
    }

    /// Whether this visit is only an offer of a slot to a patient on a waiting list.
    pub fn is_offer(&self, view: &View) -> bool {
        let service = view.service_of(self.booking.place);
        let mut entries = service.into_iter().flat_map(|(_, service)| service.waiting_entries());
        self.booking.status == Status::Held && entries.any(|entry| entry.hold == Some(self.id))
    }

    /// Returns the booking that this visit replaced, if the appointment was moved.
    pub fn replaced_booking(&self) -> Option<CommitmentId> {
        self.booking.extras().transferred_from
    }
}

/// Whether any slot is closed of the visit that booking `id` belongs to.
pub fn is_stranded(view: &View, id: CommitmentId) -> bool {
    view.visit_bookings(id).into_iter().any(|member| view.is_stranded(member))
}

/// Returns the first booking of the visit that booking `id` belongs to.
fn first_booking(view: &View, id: CommitmentId) -> CommitmentId {
    let first = view.visit_bookings(id)[0];
    view.participants(first).map(|(participant, _)| participant).min().unwrap_or(first)
}
