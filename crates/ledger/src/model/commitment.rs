//! Commitments: holds and bookings, the two that take room.

use super::added::Added;
use super::catalogue::remote::Modality;
use super::cluster::author::Author;
use super::consent::basis::{Basis, BasisKind};
use super::ids::{CommitmentId, ReferralId, ServiceId, SlotId};
use super::moment::{Moment, Revision};
use super::numbered::numbered;
use super::people::person::PersonId;
use super::text::Text;
use crate::limits::REASON_BYTES_MAX;
use alloc::sync::Arc;

/// Where a commitment takes room.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub enum Place {
    /// A bed of this service.
    Bed(ServiceId),
    /// A place in this slot.
    Slot(SlotId),
}

/// Where a commitment stands in its life. Booked, arrived, fulfilled, no-show and cancelled are
/// appointment statuses of FHIR too; the other names are cupo's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Status {
    /// A hold: kept for a moment, with a deadline (FHIR: pending).
    Held = 1,
    /// A booking: confirmed; for a bed, assigned.
    Booked = 2,
    /// The patient is there.
    Arrived = 3,
    /// It is over.
    Ended(Ending) = 4,
}

impl Status {
    /// Whether it takes room.
    #[must_use]
    pub const fn is_live(self) -> bool {
        !matches!(self, Self::Ended(_))
    }
}

/// How a commitment ended. Each ends exactly once.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible)]
#[repr(u8)]
pub enum Ending {
    /// The holder gave the hold back.
    Released = 1,
    /// The hold's deadline passed.
    Expired = 2,
    /// The booking was cancelled.
    Cancelled = 3,
    /// The visit took place, or the patient was discharged.
    Fulfilled = 4,
    /// The patient did not come.
    NoShow = 5,
    /// The patient was moved to another place in the same commit.
    Transferred = 6,
    /// The agenda is long past and nobody said what became of it.
    Unreported = 7,
    /// The person refused or withdrew the permission it rested on.
    Withdrawn = 8,
}

numbered!(Ending:
    Released, Expired, Cancelled, Fulfilled, NoShow, Transferred, Unreported, Withdrawn,
);

/// Which of the commitments granted by one command this is: they have consecutive numbers and are
/// confirmed, released and cancelled together.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Joint {
    /// Its place among them, from 0.
    pub index: u8,
    /// How many there are, at least 1.
    pub count: u8,
}

/// A hold or booking as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Commitment {
    /// Where it takes room.
    pub place: Place,
    /// Its number among its ward's commitments; 0 for a slot.
    pub number: u64,
    /// Where it stands.
    pub status: Status,
    /// Those granted with it.
    pub joint: Joint,
    /// Whether it is a bed booking whose patient should have arrived by now; it still counts.
    pub overdue: bool,
    /// The fencing number: the revision of its last grant or extension. Whoever confirms must name
    /// it, so that a holder who slept through an expiry cannot act on what is no longer theirs.
    pub fencing: Revision,
    /// When something happens by itself: a hold expires, a bed booking is overdue, and at last
    /// ends where policy says so.
    /// [`Moment::MAX`] for never; a slot's booking ends with its agenda. Of an ended one it says
    /// when it ended.
    pub deadline: Moment,
    /// When it was granted.
    pub granted: Moment,
    /// How long a bed is kept for its patient once booked, in seconds; 0 for a slot.
    pub arrival_seconds: u32,
    /// For whom.
    pub person: Option<PersonId>,
    /// Who asked.
    pub author: Option<Author>,
    /// What few commitments have, kept apart so that the many stay small, and shared so that
    /// copying a leaf of them copies none of it.
    pub rare: Option<Arc<Rare>>,
}

/// What few commitments have.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Rare {
    /// By what right it crosses institutions.
    pub basis: Option<Basis>,
    /// Why it was granted beyond the room there was.
    pub overcapacity: Option<Text<REASON_BYTES_MAX>>,
    /// What the facility says against it.
    pub dispute: Option<Text<REASON_BYTES_MAX>>,
    /// The commitment it was transferred from.
    pub transferred_from: Option<CommitmentId>,
    /// Until when its person may say what becomes of it, since the right it names is gone; or,
    /// where it names none, since their institution will answer for them no longer on its day.
    pub undecided: Option<Moment>,
    /// The referral that lives from it.
    pub referral: Option<ReferralId>,
    /// When its patient came to the bed: who counts the beds of an earlier moment did not see them.
    pub arrived: Added<Moment>,
    /// When its patient's arrival closed referrals, so that they can be opened again.
    pub settled: Added<Moment>,
    /// When its patient said that they will come.
    pub attending: Added<Moment>,
    /// How its teleconsultation is held, where that was changed.
    pub modality: Added<Modality>,
    /// The series it belongs to, identified by the original number of the first visit.
    pub series: Added<CommitmentId>,
    /// The booking that replaced it when it was moved.
    pub successor: Added<CommitmentId>,
}

impl Commitment {
    /// The numbers of all commitments granted with this one, itself included.
    pub fn joined(&self, id: CommitmentId) -> impl Iterator<Item = CommitmentId> + use<> {
        let first = id.0.saturating_sub(u64::from(self.joint.index));
        (first..first + u64::from(self.joint.count)).map(CommitmentId)
    }

    /// What few commitments have, to be changed.
    pub fn rare_mut(&mut self) -> &mut Rare {
        Arc::make_mut(self.rare.get_or_insert_default())
    }

    /// The basis it rests on, if it has one.
    #[must_use]
    pub fn basis(&self) -> Option<&Basis> {
        self.rare.as_deref().and_then(|rare| rare.basis.as_ref())
    }

    /// The basis that still carries it: what waits for its person's word has lost the one it names.
    #[must_use]
    pub fn carried_by(&self) -> Option<&Basis> {
        let rare = self.rare.as_deref().filter(|rare| rare.undecided.is_none());
        rare.and_then(|rare| rare.basis.as_ref())
    }

    /// The legal basis that a booking takes along when it moves: an emergency continues, and a
    /// consent counts as used by the same booking. Its scope is checked again.
    #[must_use]
    pub fn basis_for_move(&self) -> Option<Basis> {
        let moves = |basis: &Basis| matches!(basis.kind, BasisKind::Emergency | BasisKind::Consent);
        self.carried_by().copied().filter(moves)
    }

    /// Whether it was granted beyond the room there was.
    #[must_use]
    pub fn is_beyond_room(&self) -> bool {
        self.rare.as_deref().is_some_and(|rare| rare.overcapacity.is_some())
    }

    /// Whether its patient was there at this moment, as far as is known.
    #[must_use]
    pub fn was_there(&self, moment: Moment) -> bool {
        let arrived = self.rare.as_deref().and_then(|rare| rare.arrived.0);
        self.status == Status::Arrived && arrived.is_none_or(|arrived| arrived <= moment)
    }

    /// How its teleconsultation is held, where that was changed.
    #[must_use]
    pub fn modality(&self) -> Option<Modality> {
        self.rare.as_deref().and_then(|rare| rare.modality.0)
    }

    /// The series it belongs to.
    #[must_use]
    pub fn series(&self) -> Option<CommitmentId> {
        self.rare.as_deref().and_then(|rare| rare.series.0)
    }

    /// The referral that lives from it, if one does.
    #[must_use]
    pub fn referral(&self) -> Option<ReferralId> {
        self.rare.as_deref().and_then(|rare| rare.referral)
    }
}
