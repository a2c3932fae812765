//! Applies a facility's capabilities and suspensions to one of its wards.

use crate::ranking::exclusion::Exclusion;
use ledger::model::{CapabilitySet, Facility, Moment, ServiceId};

/// The drawbacks that a search accepts only if it finds no alternative near enough.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Caveats {
    /// Whether the facility is diverting patients because it is saturated.
    pub saturated: bool,
    /// Whether the facility has not declared one of the required capabilities.
    pub capability_unknown: bool,
}

/// A patient's trip to a ward.
#[derive(Clone, Copy)]
pub(crate) struct Arrival<'a> {
    pub facility: &'a Facility,
    pub ward: ServiceId,
    /// The time of departure.
    pub now: Moment,
    pub travel_seconds: u32,
}

impl Arrival<'_> {
    /// Returns the caveats for a patient who requires these capabilities, or the reason why the
    /// ward cannot provide them.
    pub fn caveats(&self, required: CapabilitySet) -> Result<Caveats, Exclusion> {
        let mut caveats = Caveats::default();
        for suspension in self.facility.suspensions_at(self.now) {
            if suspension.affects(self.ward, required) {
                if suspension.is_absolute() {
                    return Err(Exclusion::Suspended);
                }
                caveats.saturated = true;
            }
        }

        if required.is_empty() {
            return Ok(caveats);
        }
        let Some(all) = &self.facility.profile.capabilities else {
            return Ok(Caveats { capability_unknown: true, ..caveats });
        };

        let arrival = self.now.plus_seconds(self.travel_seconds.into());
        for capability in required.iter() {
            match all.get(capability) {
                None => caveats.capability_unknown = true,
                Some(declared) if declared.is_absent => return Err(Exclusion::LacksCapability),
                Some(declared) if all.is_within_hours(declared, arrival) => {}
                Some(_) => return Err(Exclusion::OutsideHours),
            }
        }
        Ok(caveats)
    }

    /// Whether the hospital has declared these capabilities, and can provide them on arrival.
    pub fn provides(&self, capabilities: CapabilitySet) -> bool {
        self.caveats(capabilities).is_ok_and(|caveats| !caveats.capability_unknown)
    }
}
