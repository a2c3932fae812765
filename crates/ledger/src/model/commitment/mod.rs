//! Commitments: holds and bookings, both of which use capacity.

mod packed;

pub use packed::PackedExtras;

use super::catalogue::institution::InstitutionCode;
use super::catalogue::service::AgeGroup;
use super::catalogue::teleconsultation::Modality;
use super::cluster::author::Author;
use super::consent::basis::{Basis, BasisKind};
use super::ids::{CommitmentId, FacilityId, ReferralId, ServiceId, SlotId};
use super::messages::{CancelledVisit, Delivery};
use super::moment::{Moment, Revision};
use super::numbered::numbered;
use super::people::person::PersonId;
use super::schedules::visit::{Consultation, VisitFlags};
use super::text::Text;
use crate::limits::REASON_BYTES_MAX;
use alloc::borrow::Cow;
use alloc::sync::Arc;
use core::ops::DerefMut;
use packed::ExtrasGuard;

/// The bed or slot that a commitment occupies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub enum Place {
    /// A bed of this service.
    Bed(ServiceId),
    /// A place in this slot.
    Slot(SlotId),
}

/// The lifecycle status of a commitment. Booked, arrived, fulfilled, no-show and cancelled match
/// FHIR appointment statuses; the other names are specific to cupo.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Status {
    /// A temporary hold with a deadline (FHIR: pending).
    Held = 1,
    /// A confirmed booking; for a bed, the bed is assigned.
    Booked = 2,
    /// The patient has arrived.
    Arrived = 3,
    /// The commitment has ended.
    Ended(Ending) = 4,
}

impl Status {
    /// Whether a commitment with this status still uses capacity.
    #[must_use]
    pub const fn is_live(self) -> bool {
        !matches!(self, Self::Ended(_))
    }
}

/// How a commitment ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Ending {
    /// The holder released the hold.
    Released = 1,
    /// The hold's deadline passed.
    Expired = 2,
    /// The booking was cancelled.
    Cancelled = 3,
    /// The visit took place, or the patient was discharged.
    Fulfilled = 4,
    /// The patient did not come.
    NoShow = 5,
    /// The patient was moved to another place, and a new booking replaced this one.
    Transferred = 6,
    /// The appointment is long past, and nobody reported whether it took place.
    Unreported = 7,
    /// The commitment depended on a consent that the patient declined or revoked.
    Withdrawn = 8,
}

numbered!(Ending:
    Released, Expired, Cancelled, Fulfilled, NoShow, Transferred, Unreported, Withdrawn,
);

/// A commitment's position in the group granted by one command. The members have consecutive IDs
/// and are confirmed, released and cancelled together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct GroupPosition {
    /// Zero-based index in the group.
    pub index: u8,
    /// Size of the group, at least 1.
    pub count: u8,
}

/// A hold or booking.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Commitment {
    /// The bed or slot that it occupies.
    pub place: Place,
    /// Its sequence number among the ward's commitments; 0 for a slot.
    pub number: u64,
    /// Its lifecycle status.
    pub status: Status,
    /// Its position in the group that was granted together.
    pub group: GroupPosition,
    /// Whether this is a bed booking whose patient missed the arrival deadline. The booking still
    /// occupies the bed.
    pub overdue: bool,
    /// The fencing token: the revision of the last grant or extension. A confirmation must present
    /// this token, so that a caller who is unaware that their hold expired cannot act on it.
    pub fencing: Revision,
    /// The time of the next automatic transition: a hold expires, or a bed booking becomes overdue
    /// and later ends if the policy requires it. [`Moment::MAX`] means never; a slot booking ends
    /// with its agenda. For an ended commitment, the time at which it ended.
    pub deadline: Moment,
    /// The time at which it was granted.
    pub granted: Moment,
    /// How many seconds the patient has to arrive once the bed is booked; 0 for a slot.
    pub arrival_seconds: u32,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The caller who requested it.
    pub author: Option<Author>,
    /// Rarely used fields. They are stored separately to keep the common case small, and shared so
    /// that cloning a tree leaf does not copy them.
    pub extras: Option<PackedExtras>,
}

/// The rarely used fields of a commitment.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct CommitmentExtras {
    /// The legal basis for cross-institution care.
    pub basis: Option<Basis>,
    /// The reason why the place was granted without free capacity, if it was.
    pub overcapacity: Option<Text<REASON_BYTES_MAX>>,
    /// The facility's reason for disputing the commitment, if it did.
    pub dispute: Option<Text<REASON_BYTES_MAX>>,
    /// The earlier commitment that this one replaces, if the patient was transferred.
    pub transferred_from: Option<CommitmentId>,
    /// The deadline for the patient to keep or release the booking. It is set when the booking
    /// loses its legal basis or, for a booking that needed no basis, when the patient's coverage
    /// ends before the day of the visit.
    pub decision_deadline: Option<Moment>,
    /// The referral that this commitment was made for.
    pub referral: Option<ReferralId>,
    /// The time at which the patient arrived. A bed count made before this time does not include
    /// the patient.
    #[added]
    pub arrived: Option<Moment>,
    /// The time at which recording the patient's arrival closed their referrals. It is stored so
    /// that those referrals can be reopened if the arrival is undone.
    #[added]
    pub referrals_closed_at: Option<Moment>,
    /// The time at which the patient confirmed attendance.
    #[added]
    pub attendance_confirmed_at: Option<Moment>,
    /// The latest message to the patient.
    #[added]
    pub delivery: Option<Delivery>,
    /// The time at which staff last reached the patient by telephone.
    #[added]
    pub called: Option<Moment>,
    /// Set while the appointment is cancelled, unless the patient asked for that.
    #[added]
    pub cancelled_visit: Option<CancelledVisit>,
    /// How the teleconsultation is held (video, telephone or in person), if that was changed after
    /// booking.
    #[added]
    pub modality: Option<Modality>,
    /// The series of visits that it belongs to, identified by the ID that the first visit had when
    /// the series was booked.
    #[added]
    pub series: Option<CommitmentId>,
    /// The booking that replaced this one when the patient was moved.
    #[added]
    pub successor: Option<CommitmentId>,
    /// The facility whose desk took this bed without a referral.
    #[added]
    pub sender: Option<FacilityId>,
    /// When staff agreed the transfer, if they entered it afterwards.
    #[added]
    pub agreed: Option<Moment>,
    /// The patient's age group, if staff corrected it after taking this bed without a referral.
    #[added]
    pub corrected_age: Option<AgeGroup>,
    /// The institution with which the patient was affiliated on arrival.
    #[added]
    pub insurer: Option<InstitutionCode>,
    /// The time at which the appointment's cancellation was last undone.
    #[added]
    pub restored: Option<Moment>,
    /// What the facility recorded when it booked the visit.
    #[added]
    pub visit: Option<Arc<VisitFlags>>,
    /// Who last called the patient in.
    #[added]
    pub consultation: Option<Consultation>,
}

impl Commitment {
    /// Returns the IDs of all commitments in this one's group, including itself.
    pub fn group_ids(&self, id: CommitmentId) -> impl Iterator<Item = CommitmentId> + use<> {
        let first = id.0.saturating_sub(u64::from(self.group.index));
        (first..first + u64::from(self.group.count)).map(CommitmentId)
    }

    /// Returns the rarely used fields.
    #[inline]
    #[must_use]
    pub fn extras(&self) -> Cow<'_, CommitmentExtras> {
        self.extras.as_ref().map_or_else(Cow::default, PackedExtras::unpack)
    }

    /// Returns the rarely used fields for modification, creating them if needed.
    pub fn extras_mut(&mut self) -> impl DerefMut<Target = CommitmentExtras> {
        ExtrasGuard { extras: self.extras().into_owned(), packed: &mut self.extras }
    }

    /// A faster [`Self::extras`] for the fields other than `basis`, `delivery` and `visit`.
    fn rare(&self) -> Option<&CommitmentExtras> {
        self.extras.as_ref()?.rare()
    }

    /// Whether the patient has yet to decide to keep or release it.
    #[must_use]
    pub fn is_undecided(&self) -> bool {
        self.rare().is_some_and(|extras| extras.decision_deadline.is_some())
    }

    /// Returns the facility whose desk took this bed without a referral.
    #[must_use]
    pub fn sender(&self) -> Option<FacilityId> {
        self.rare()?.sender
    }

    /// Returns when staff agreed the transfer, if they entered it afterwards.
    #[must_use]
    pub fn agreed(&self) -> Option<Moment> {
        self.rare()?.agreed
    }

    /// Returns the patient's age group, if staff corrected it after taking this bed.
    #[must_use]
    pub fn corrected_age(&self) -> Option<AgeGroup> {
        self.rare()?.corrected_age
    }

    /// Returns what the facility recorded when it booked the visit.
    #[must_use]
    pub fn visit_flags(&self) -> VisitFlags {
        match self.extras().visit.as_deref() {
            Some(flags) => *flags,
            None => VisitFlags::default(),
        }
    }

    /// Returns its legal basis, if any.
    #[must_use]
    pub fn basis(&self) -> Option<&Basis> {
        self.extras.as_ref()?.basis()
    }

    /// Returns its legal basis if that is still in force. A booking that awaits the patient's
    /// decision has lost its basis.
    #[must_use]
    pub fn effective_basis(&self) -> Option<&Basis> {
        self.basis().filter(|_| !self.is_undecided())
    }

    /// Returns the legal basis that carries over to the new booking when this one is moved. Only an
    /// emergency or a consent carries over, and the move does not count as a second use of the
    /// consent. The scope of the basis is checked again for the new place.
    #[must_use]
    pub fn basis_for_move(&self) -> Option<Basis> {
        let moves = |basis: &Basis| matches!(basis.kind, BasisKind::Emergency | BasisKind::Consent);
        self.effective_basis().copied().filter(moves)
    }

    /// Returns the latest message to the patient, if any.
    #[must_use]
    pub fn delivery(&self) -> Option<Delivery> {
        self.extras.as_ref()?.unpack().delivery
    }

    /// Returns the appointment, if it was cancelled in its patient's absence.
    #[must_use]
    pub fn cancelled_visit(&self) -> Option<CancelledVisit> {
        self.rare().and_then(|extras| extras.cancelled_visit)
    }

    /// Whether it was granted over capacity.
    #[must_use]
    pub fn is_overcapacity(&self) -> bool {
        self.rare().is_some_and(|extras| extras.overcapacity.is_some())
    }

    /// Returns when the patient arrived.
    #[must_use]
    pub fn arrived(&self) -> Option<Moment> {
        self.rare()?.arrived
    }

    /// Returns who is seeing the patient. A call from before an undone arrival does not count.
    #[must_use]
    pub fn consultation(&self) -> Option<Consultation> {
        let call = self.rare()?.consultation?;
        self.had_arrived_by(call.since).then_some(call)
    }

    /// Whether the patient is known to have arrived by `moment`.
    #[must_use]
    pub fn had_arrived_by(&self, moment: Moment) -> bool {
        self.status == Status::Arrived && self.arrived().is_none_or(|arrived| arrived <= moment)
    }

    /// Returns the ward of a bed that was moved, cancelled or withdrawn before its patient arrived.
    pub(crate) fn called_off_ward(&self) -> Option<ServiceId> {
        let Place::Bed(ward) = self.place else { return None };
        let Status::Ended(Ending::Transferred | Ending::Cancelled | Ending::Withdrawn) =
            self.status
        else {
            return None;
        };
        self.arrived().is_none().then_some(ward)
    }

    /// Returns how the teleconsultation is held (video, telephone or in person), if that was
    /// changed after booking.
    #[must_use]
    pub fn modality(&self) -> Option<Modality> {
        self.rare().and_then(|extras| extras.modality)
    }

    /// Returns the ID of the series of visits that this booking belongs to, if any.
    #[must_use]
    pub fn series(&self) -> Option<CommitmentId> {
        self.rare().and_then(|extras| extras.series)
    }

    /// Returns the referral that this commitment was made for, if any.
    #[must_use]
    pub fn referral(&self) -> Option<ReferralId> {
        self.rare().and_then(|extras| extras.referral)
    }
}
