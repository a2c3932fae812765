//! A simulated patient.

use ledger::model::{AgeGroup, BedArea, InstitutionCode, Moment, NeedKind, Specialty, Triage};

/// A patient who needs a place. All random attributes are fixed here, so they are the same in every
/// exchange mode.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Patient {
    /// When the place is requested.
    pub requested_at: Moment,
    /// Index of the requesting facility in the scenario. Travel starts there.
    pub origin: u32,
    /// The institution that covers the patient.
    pub home: InstitutionCode,
    /// The kind of place needed.
    pub need: PatientNeed,
    /// The triage level.
    pub triage: Triage,
    /// A random number from 1 to 1,000 that decides whether the patient consents to care at another
    /// institution. The patient consents if the simulated consent rate, per thousand, is at least
    /// this number.
    pub consent_threshold: u16,
    /// Length of stay in a bed, in seconds.
    pub stay_seconds: u32,
    /// How long the patient waits for a place before giving up, in seconds.
    pub max_wait_seconds: u32,
    /// Seed for the patient's other random events.
    pub seed: u64,
}

/// A kind of place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PatientNeed {
    /// A bed.
    Bed {
        /// The bed area.
        area: BedArea,
        /// The age group.
        age: AgeGroup,
        /// Whether a ventilator is needed.
        ventilator: bool,
    },
    /// A visit to a specialist.
    Visit(Specialty),
}

/// Minimum time from request to visit, in seconds.
const VISIT_EARLIEST_SECONDS: u64 = 86_400;

/// Maximum time from request to visit, in seconds. Agendas are published this far ahead.
pub const VISIT_LATEST_SECONDS: u64 = 28 * 86_400;

/// A category of patients that is counted separately, because different rules apply to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Category {
    /// An emergency patient, who may be treated by another institution without consent.
    Emergency,
    /// A non-emergency admission.
    Bed,
    /// A specialist visit.
    Visit,
}

impl Category {
    /// All categories.
    pub const ALL: [Self; 3] = [Self::Emergency, Self::Bed, Self::Visit];

    /// Returns a short name for CSV output.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::Emergency => "emergency",
            Self::Bed => "bed",
            Self::Visit => "visit",
        }
    }

    /// Returns the category for a need and a triage level.
    #[must_use]
    pub fn from_need(kind: NeedKind, triage: Triage) -> Self {
        match kind {
            _ if triage <= Triage::Orange => Self::Emergency,
            NeedKind::Bed { .. } => Self::Bed,
            NeedKind::Slot { .. } => Self::Visit,
        }
    }
}

impl Patient {
    /// Returns the kind of place that the patient needs, as the `NeedKind` that a referral request
    /// takes.
    #[must_use]
    pub const fn need_kind(&self) -> NeedKind {
        match self.need {
            PatientNeed::Bed { area, age, ventilator } => {
                NeedKind::Bed { area, age, isolation: false, ventilator }
            }
            PatientNeed::Visit(specialty) => NeedKind::Slot {
                specialty,
                remote: false,
                earliest: self.requested_at.plus_seconds(VISIT_EARLIEST_SECONDS),
                latest: self.requested_at.plus_seconds(VISIT_LATEST_SECONDS),
            },
        }
    }
}
