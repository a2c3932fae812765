//! Somebody who needs a place.

use ledger::model::{AgeGroup, BedArea, InstitutionCode, Moment, NeedKind, Specialty, Triage};

/// Somebody who needs a place, with everything about them that chance decides: they are the same
/// under every exchange.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Patient {
    /// When a place is asked for.
    pub asked: Moment,
    /// The establishment that asks, by its place in the scenario; the way begins there.
    pub origin: u32,
    /// The institution that answers for them.
    pub home: InstitutionCode,
    /// What they need.
    pub wants: Wants,
    /// How urgent it is.
    pub triage: Triage,
    /// They permit an exchange where at least so many in a thousand do: 1 to 1,000.
    pub permits_from: u16,
    /// How long they stay in a bed, in seconds.
    pub stay_seconds: u32,
    /// How long they wait for a place before the search is given up, in seconds.
    pub patience_seconds: u32,
    /// What else chance decides about them.
    pub chance: u64,
}

/// A kind of place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wants {
    /// A bed.
    Bed {
        /// In this area.
        area: BedArea,
        /// For this age group.
        age: AgeGroup,
        /// With a ventilator.
        ventilator: bool,
    },
    /// A visit to a specialist.
    Visit(Specialty),
}

/// How early a visit may begin after it was asked for, in seconds.
const VISIT_EARLIEST_SECONDS: u64 = 86_400;

/// How late a visit may begin after it was asked for, in seconds: agendas reach so far.
pub const VISIT_LATEST_SECONDS: u64 = 28 * 86_400;

/// Patients who are told apart in every count, because other rules hold for them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lane {
    /// An emergency: it crosses institutions without permission.
    Emergency,
    /// A bed that is no emergency.
    Bed,
    /// A visit.
    Visit,
}

impl Lane {
    /// Every lane.
    pub const ALL: [Self; 3] = [Self::Emergency, Self::Bed, Self::Visit];

    /// What it is called where data have columns.
    #[must_use]
    pub const fn code(self) -> &'static str {
        match self {
            Self::Emergency => "emergency",
            Self::Bed => "bed",
            Self::Visit => "visit",
        }
    }

    /// The lane of a need of this urgency.
    #[must_use]
    pub fn of(kind: NeedKind, triage: Triage) -> Self {
        match kind {
            _ if triage <= Triage::Orange => Self::Emergency,
            NeedKind::Bed { .. } => Self::Bed,
            NeedKind::Slot { .. } => Self::Visit,
        }
    }
}

impl Patient {
    /// What is asked for, as a referral says it.
    #[must_use]
    pub const fn need_kind(&self) -> NeedKind {
        match self.wants {
            Wants::Bed { area, age, ventilator } => {
                NeedKind::Bed { area, age, isolation: false, ventilator }
            }
            Wants::Visit(specialty) => NeedKind::Slot {
                specialty,
                remote: false,
                earliest: self.asked.plus_seconds(VISIT_EARLIEST_SECONDS),
                latest: self.asked.plus_seconds(VISIT_LATEST_SECONDS),
            },
        }
    }
}
