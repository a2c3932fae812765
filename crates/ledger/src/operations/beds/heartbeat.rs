//! Confirm that a facility's last reports are still accurate.

use crate::model::FacilityId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Records that a facility checked its last reports and they are still accurate. It refreshes every
/// ward that has a valid report.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Heartbeat {
    /// The facility.
    pub facility: FacilityId,
    /// The cluster incarnation that the sender expects.
    pub incarnation: u64,
}

impl Heartbeat {
    /// Rejections, in order: [`Refusal::UnknownFacility`], [`Refusal::FacilityClosed`],
    /// [`Refusal::OtherIncarnation`], [`Refusal::NeverReported`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let facility = step.state.open_facility(self.facility)?;
        if self.incarnation != step.state.incarnation {
            return Err(Refusal::OtherIncarnation { incarnation: step.state.incarnation });
        }
        let reported: Vec<_> = facility
            .services
            .iter()
            .map(|(_, id)| u64::from(id.0))
            .filter(|id| {
                let service = step.state.services.get(*id);
                service.and_then(|s| s.ward.as_ref()).is_some_and(|ward| ward.word().is_some())
            })
            .collect();
        if reported.is_empty() {
            return Err(Refusal::NeverReported);
        }

        let heard = step.moment;
        for service in reported {
            step.state.services.update(service, |service| {
                if let Some(ward) = &mut service.ward {
                    ward.heard = heard;
                }
            });
        }
        Ok(Done::Plain)
    }
}
