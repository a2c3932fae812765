//! Close a facility.

use crate::events::EventKind;
use crate::model::{ChangeKind, FacilityId, FacilityStatus};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use crate::state::changes::Steps;
use alloc::vec::Vec;

/// Closes a facility with its services and its pharmacy, and declines the documents that it owes.
/// Rejected while it has live commitments or waiting patients.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CloseFacility {
    /// The facility.
    pub facility: FacilityId,
}

impl CloseFacility {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`],
    /// [`Rejection::HasCommitments`],
    /// [`Rejection::HasWaitingPatients`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let steps = self.close(context)?;
        context.record_change(ChangeKind::FacilityClosure { facility: self.facility }, steps);
        Ok(Done::Empty)
    }

    /// Closes the facility, and returns the steps that undo it.
    pub(crate) fn close(&self, context: &mut ApplyContext<'_>) -> Result<Steps, Rejection> {
        let facility = context.state.require_open_facility(self.facility)?;
        let clues = facility.clues;
        let services: Vec<_> = facility.services.iter().map(|(_, id)| *id).collect();
        context.state.check_closable(&services)?;

        let steps = context.state.steps_to_reopen_facility(self.facility, &services, None);
        services.into_iter().for_each(|service| context.close_service(service));
        context.state.facilities.update(u64::from(self.facility.0), |facility| {
            facility.status = FacilityStatus::Closed;
        });
        context.close_care_at(self.facility);
        context.state.catalogue_revision = context.revision;
        context.emit(Some(self.facility), EventKind::FacilityClosed { clues });
        Ok(steps)
    }
}
