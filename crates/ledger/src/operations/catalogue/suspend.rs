//! Suspend and resume a facility's intake, a ward or a capability.

use crate::limits::SUSPENSIONS_MAX;
use crate::model::{FacilityId, Feature, Suspension, SuspensionReason, SuspensionTarget};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Starts a suspension, or replaces the one with the same target. Booked patients keep their beds.
/// Only [`Resume`] can weaken an absolute suspension, or reopen a closed building.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Suspend {
    /// The facility.
    pub facility: FacilityId,
    /// What it suspends.
    pub target: SuspensionTarget,
    /// The reason.
    pub reason: SuspensionReason,
    /// The length, in seconds from now.
    pub seconds: u32,
}

impl Suspend {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`], [`Rejection::UnknownService`] for another facility's ward,
    /// [`Rejection::ServiceClosed`], [`Rejection::WrongKind`], [`Rejection::SuspensionLimit`],
    /// [`Rejection::AlreadySuspended`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let facility = context.state.require_open_facility(self.facility)?;
        if let SuspensionTarget::Ward(ward) = self.target {
            if facility.services.iter().all(|(_, service)| *service != ward) {
                return Err(Rejection::UnknownService);
            }
            if context.state.require_open_service(ward)?.ward.is_none() {
                return Err(Rejection::WrongKind);
            }
        }
        let others = facility.suspensions().iter().filter(|other| other.target != self.target);
        if others.count() >= SUSPENSIONS_MAX
            || !(1..=self.reason.seconds_max()).contains(&self.seconds)
        {
            return Err(Rejection::SuspensionLimit);
        }
        let suspension = Suspension {
            target: self.target,
            reason: self.reason,
            revision: context.revision,
            since: context.moment,
            until: context.moment.plus_seconds(self.seconds.into()),
        };
        let reopens_building = context.state.building_closure(self.facility).is_some_and(|it| {
            it.target == self.target && it.reason != self.reason && context.moment < it.until
        });
        if reopens_building
            || facility.suspensions_at(context.moment).any(|current| suspension.weakens(current))
        {
            return Err(Rejection::AlreadySuspended);
        }

        context.suspend(self.facility, suspension);
        Ok(Done::Empty)
    }
}

/// Ends a suspension early. It changes nothing if the target is not suspended.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Resume {
    /// The facility.
    pub facility: FacilityId,
    /// What it resumes.
    pub target: SuspensionTarget,
}

impl Resume {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.state.require_open_facility(self.facility)?;
        context.end_suspensions(self.facility, |suspension| suspension.target == self.target);
        if context.state.level.supports(Feature::BuildingClosures) {
            context.offer_due_stock();
        }
        Ok(Done::Empty)
    }
}
