//! Close a facility.

use crate::events::EventKind;
use crate::model::{FacilityId, FacilityStatus};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// Closes a facility and its services. Rejected while it has live commitments.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CloseFacility {
    /// The facility.
    pub facility: FacilityId,
}

impl CloseFacility {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`],
    /// [`Rejection::HasCommitments`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let facility = context.state.require_open_facility(self.facility)?;
        let clues = facility.clues;
        let services: Vec<_> = facility.services.iter().map(|(_, id)| *id).collect();
        context.state.check_no_commitments(services.iter().copied())?;

        services.into_iter().for_each(|service| context.close_service(service));
        context.state.facilities.update(u64::from(self.facility.0), |facility| {
            facility.status = FacilityStatus::Closed;
        });
        context.state.catalogue_revision = context.revision;
        context.emit(Some(self.facility), EventKind::FacilityClosed { clues });
        Ok(Done::Plain)
    }
}
