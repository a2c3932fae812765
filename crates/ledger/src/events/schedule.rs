//! Scheduling events of appointment services.

use super::subject::Subject;
use crate::model::{
    AgendaId, Assignment, CommitmentId, HandledReply, Horizon, Modality, PendingSeries, PersonId,
    ServiceId, Sessions, Timetable, WaitingEntry,
};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A scheduling event at an appointment service.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum ScheduleEvent {
    /// The service's schedule was set.
    Put {
        /// The service.
        service: ServiceId,
        /// The new schedule.
        timetable: Arc<Timetable>,
    },
    /// The period that is open for booking was extended, so later slots can now be booked.
    Rolled {
        /// The service.
        service: ServiceId,
        /// How far ahead slots are now open for booking.
        horizon: Horizon,
    },
    /// Slots were removed from the schedule, or restored to it.
    SlotsDropped {
        /// The agenda.
        agenda: AgendaId,
        /// The index of the first slot.
        first: u16,
        /// The number of slots.
        count: u16,
        /// `true` if the slots were removed from the schedule, `false` if they were restored to it.
        dropped: bool,
    },
    /// A patient confirmed attendance.
    Attending {
        /// The appointment.
        commitment: CommitmentId,
    },
    /// A patient joined the waiting list or changed their entry.
    Waiting {
        /// The service.
        service: ServiceId,
        /// The entry.
        entry: WaitingEntry,
        /// Set if the patient already has a visit, which an accepted offer would replace.
        #[added]
        has_visit: Option<bool>,
    },
    /// A place was held for a waiting patient.
    PlaceOffered {
        /// The service.
        service: ServiceId,
        /// The patient's waiting-list entry, which includes the ID of the new hold.
        entry: WaitingEntry,
    },
    /// A patient left the waiting list.
    Left {
        /// The service.
        service: ServiceId,
        /// The patient.
        person: PersonId,
    },
    /// An agenda's quotas or overbooking changed.
    QuotasSet {
        /// The agenda.
        agenda: AgendaId,
        /// The agenda's sessions (shifts with their quotas); `None` if no slot has a quota or
        /// overbooking.
        sessions: Option<Arc<Sessions>>,
    },
    /// An agenda's list of manually blocked slots that were later removed from the schedule has
    /// changed. These slots stay blocked if a later schedule includes them again.
    KeptClosed {
        /// The agenda.
        agenda: AgendaId,
        /// The sorted indexes of all slots that were blocked manually and then removed from the
        /// schedule.
        slots: Vec<u16>,
    },
    /// A teleconsultation's modality changed.
    ModalitySet {
        /// The specialist's booking.
        commitment: CommitmentId,
        /// The new modality.
        modality: Modality,
    },
    /// Slots were assigned to practitioners.
    PractitionersSet {
        /// The agenda.
        agenda: AgendaId,
        /// The practitioners of all the agenda's slots, as runs of consecutive slots.
        runs: Vec<Assignment>,
    },
    /// Bookings with consecutive IDs were linked as a series.
    SeriesBooked {
        /// The service.
        service: ServiceId,
        /// The first booking.
        first: CommitmentId,
        /// The number of bookings.
        count: u32,
    },
    /// A booking was moved to another place, which replaces it with a new booking. If the old
    /// booking was part of a series, the new one joins that series.
    Replaced {
        /// The old booking.
        commitment: CommitmentId,
        /// The new booking.
        successor: CommitmentId,
    },
    /// Staff telephoned a patient.
    Called {
        /// The appointment.
        commitment: CommitmentId,
        /// Whether staff reached the patient.
        reached: bool,
    },
    /// A patient confirmed or declined through the link in a message, or by text. The events caused
    /// by that answer follow this one.
    LinkAnswered {
        /// The appointment or offered slot.
        commitment: CommitmentId,
        /// The patient's text, if that is the cause.
        #[added]
        reply: Option<HandledReply>,
    },
    /// Slots were blocked or reopened with their building.
    SlotsSuspended {
        /// The agenda.
        agenda: AgendaId,
        /// The index of the first slot.
        first: u16,
        /// The number of slots.
        count: u16,
        /// `true` if the building closed, `false` if it reopened.
        suspended: bool,
    },
    /// The visits of a series that have no slot changed.
    SeriesPending {
        /// All such visits; none if the record was removed.
        series: Arc<PendingSeries>,
    },
    /// A pending visit of a series was booked.
    SeriesContinued {
        /// The new booking.
        commitment: CommitmentId,
        /// The series.
        series: CommitmentId,
    },
    /// The event's author called a patient in, or returned them to the waiting room.
    ConsultationSet {
        /// The appointment.
        commitment: CommitmentId,
        /// Whether the patient was called in.
        started: bool,
    },
    /// The messages about an appointment were turned on or off.
    MessagesSet {
        /// The appointment.
        commitment: CommitmentId,
        /// Whether the patient gets messages.
        enabled: bool,
    },
}

impl Subject for ScheduleEvent {
    fn commitment(&self) -> Option<CommitmentId> {
        match self {
            Self::Attending { commitment }
            | Self::Called { commitment, .. }
            | Self::LinkAnswered { commitment, .. }
            | Self::ModalitySet { commitment, .. }
            | Self::SeriesContinued { commitment, .. }
            | Self::ConsultationSet { commitment, .. }
            | Self::MessagesSet { commitment, .. }
            | Self::Replaced { commitment, .. } => Some(*commitment),
            Self::PlaceOffered { entry, .. } => entry.hold,
            Self::Put { .. }
            | Self::Rolled { .. }
            | Self::SlotsDropped { .. }
            | Self::SlotsSuspended { .. }
            | Self::Waiting { .. }
            | Self::Left { .. }
            | Self::QuotasSet { .. }
            | Self::KeptClosed { .. }
            | Self::PractitionersSet { .. }
            | Self::SeriesPending { .. }
            | Self::SeriesBooked { .. } => None,
        }
    }

    fn person(&self) -> Option<PersonId> {
        match self {
            Self::Waiting { entry, .. } | Self::PlaceOffered { entry, .. } => Some(entry.person),
            Self::Left { person, .. } => Some(*person),
            Self::SeriesPending { series } => Some(series.person),
            Self::Put { .. }
            | Self::Rolled { .. }
            | Self::SlotsDropped { .. }
            | Self::SlotsSuspended { .. }
            | Self::Attending { .. }
            | Self::Called { .. }
            | Self::LinkAnswered { .. }
            | Self::QuotasSet { .. }
            | Self::KeptClosed { .. }
            | Self::ModalitySet { .. }
            | Self::SeriesContinued { .. }
            | Self::ConsultationSet { .. }
            | Self::MessagesSet { .. }
            | Self::PractitionersSet { .. }
            | Self::SeriesBooked { .. }
            | Self::Replaced { .. } => None,
        }
    }
}
