//! Suspensions: a facility diverts patients who need a bed, for a limited time.

use super::capability::{Capability, CapabilitySet};
use crate::limits::{SATURATION_SECONDS_MAX, SUSPENSION_SECONDS_MAX};
use crate::model::ids::ServiceId;
use crate::model::moment::{Moment, Revision};
use crate::model::numbered::numbered;
use alloc::vec::Vec;

/// What a facility suspends.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum SuspensionTarget {
    /// Admissions to all its wards.
    AllIntake,
    /// Admissions to one ward.
    Ward(ServiceId),
    /// Admissions of patients who require this capability.
    Capability(Capability),
}

/// The reason for a suspension. The numbers match the public `SuspensionReason`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum SuspensionReason {
    /// Too many patients. It is the only reason that gives way when there is no alternative.
    Saturation = 1,
    /// Equipment has failed.
    Equipment = 2,
    /// A specialist or other staff are missing.
    Staff = 3,
    /// Supplies have run out.
    Supplies = 4,
    /// The building is closed or is being evacuated.
    Building = 5,
    /// Any other reason.
    Other = 6,
    /// It can receive the patients whom it expects, but no others. Their senders get no alert.
    #[level(FullSuspensions)]
    Full = 7,
}

numbered!(SuspensionReason: Saturation, Equipment, Staff, Supplies, Building, Other, Full);

impl SuspensionReason {
    /// Returns the maximum length of a suspension for this reason, in seconds.
    #[must_use]
    pub const fn seconds_max(self) -> u32 {
        if matches!(self, Self::Saturation) {
            SATURATION_SECONDS_MAX
        } else {
            SUSPENSION_SECONDS_MAX
        }
    }
}

/// A suspension. It has no free text, because it is public.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Suspension {
    /// What is suspended.
    pub target: SuspensionTarget,
    /// The reason.
    pub reason: SuspensionReason,
    /// The revision that stored it. Searches of earlier revisions did not see it.
    pub revision: Revision,
    /// Its start time.
    pub since: Moment,
    /// Its end time (exclusive).
    pub until: Moment,
}

impl Suspension {
    /// Whether the facility cannot treat the patient, even if no other facility can.
    #[must_use]
    pub fn is_absolute(&self) -> bool {
        self.reason != SuspensionReason::Saturation
    }

    /// Whether the patients who already have a bed are received as planned.
    #[must_use]
    pub fn spares_booked(&self) -> bool {
        self.reason == SuspensionReason::Full
    }

    /// Whether it closes the whole building, as an evacuation does.
    #[must_use]
    pub fn closes_building(&self) -> bool {
        self.target == SuspensionTarget::AllIntake && self.reason == SuspensionReason::Building
    }

    /// Whether it would replace an absolute suspension with one that gives way, ends sooner or
    /// ends its alerts.
    pub(crate) fn weakens(&self, current: &Self) -> bool {
        self.target == current.target
            && current.is_absolute()
            && (!self.is_absolute()
                || self.until < current.until
                || self.spares_booked() && !current.spares_booked())
    }

    /// Whether it applies to a patient with these requirements, in a ward of its facility.
    #[must_use]
    pub fn affects(&self, ward: ServiceId, required: CapabilitySet) -> bool {
        match self.target {
            SuspensionTarget::AllIntake => true,
            SuspensionTarget::Ward(suspended) => suspended == ward,
            SuspensionTarget::Capability(capability) => required.contains(capability),
        }
    }
}

/// A facility's suspensions.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Suspensions {
    /// One for each suspended target, oldest first.
    pub current: Vec<Suspension>,
}
