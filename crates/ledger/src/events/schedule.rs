//! What happens at a service with appointments.

use crate::model::{
    AgendaId, Assignment, CommitmentId, Horizon, Modality, PersonId, ServiceId, Sessions,
    Timetable, Waiter,
};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What happened at a service with appointments.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum Scheduled {
    /// It said its hours.
    Put {
        /// Which service.
        service: ServiceId,
        /// What they are now.
        timetable: Arc<Timetable>,
    },
    /// More of its days were opened.
    Rolled {
        /// Which service.
        service: ServiceId,
        /// How far.
        horizon: Horizon,
    },
    /// Its hours no longer have some slots, or have them again.
    SlotsDropped {
        /// Of which agenda.
        agenda: AgendaId,
        /// The first.
        first: u16,
        /// How many.
        count: u16,
        /// No longer, or again.
        dropped: bool,
    },
    /// A patient said that they will come.
    Attending {
        /// To which appointment.
        commitment: CommitmentId,
    },
    /// Somebody entered its waiting list, or changed what they wait for.
    Waiting {
        /// Which service.
        service: ServiceId,
        /// Who, and for what.
        waiter: Waiter,
    },
    /// A place is held for somebody who waits.
    PlaceOffered {
        /// Which service.
        service: ServiceId,
        /// Who, and by which hold.
        waiter: Waiter,
    },
    /// Somebody is on its waiting list no longer.
    Left {
        /// Which service.
        service: ServiceId,
        /// Who.
        person: PersonId,
    },
    /// Slots have other quotas, or are overbooked by another share.
    QuotasSet {
        /// Of which agenda.
        agenda: AgendaId,
        /// Its sessions; none where all slots are plain.
        sessions: Option<Arc<Sessions>>,
    },
    /// Of the slots that its hours no longer have, these are closed by hand.
    KeptClosed {
        /// Of which agenda.
        agenda: AgendaId,
        /// All of them, in order.
        slots: Vec<u16>,
    },
    /// A teleconsultation is held in another way.
    ModalitySet {
        /// The specialist's booking.
        commitment: CommitmentId,
        /// In which.
        modality: Modality,
    },
    /// Slots were assigned to practitioners.
    PractitionersSet {
        /// The agenda.
        agenda: AgendaId,
        /// The assignments of all its slots.
        runs: Vec<Assignment>,
    },
    /// Bookings with consecutive numbers form a series.
    SeriesBooked {
        /// The service.
        service: ServiceId,
        /// The first booking.
        first: CommitmentId,
        /// The number of bookings.
        count: u32,
    },
    /// A booking was moved. Its successor takes its place in its series.
    Replaced {
        /// The old booking.
        commitment: CommitmentId,
        /// The new booking.
        successor: CommitmentId,
    },
}

impl Scheduled {
    /// The commitment it is about.
    pub(crate) const fn commitment(&self) -> Option<CommitmentId> {
        match self {
            Self::Attending { commitment }
            | Self::ModalitySet { commitment, .. }
            | Self::Replaced { commitment, .. } => Some(*commitment),
            Self::PlaceOffered { waiter, .. } => waiter.hold,
            Self::Put { .. }
            | Self::Rolled { .. }
            | Self::SlotsDropped { .. }
            | Self::Waiting { .. }
            | Self::Left { .. }
            | Self::QuotasSet { .. }
            | Self::KeptClosed { .. }
            | Self::PractitionersSet { .. }
            | Self::SeriesBooked { .. } => None,
        }
    }

    /// The person it names.
    pub(crate) const fn person(&self) -> Option<PersonId> {
        match self {
            Self::Waiting { waiter, .. } | Self::PlaceOffered { waiter, .. } => Some(waiter.person),
            Self::Left { person, .. } => Some(*person),
            Self::Put { .. }
            | Self::Rolled { .. }
            | Self::SlotsDropped { .. }
            | Self::Attending { .. }
            | Self::QuotasSet { .. }
            | Self::KeptClosed { .. }
            | Self::ModalitySet { .. }
            | Self::PractitionersSet { .. }
            | Self::SeriesBooked { .. }
            | Self::Replaced { .. } => None,
        }
    }
}
