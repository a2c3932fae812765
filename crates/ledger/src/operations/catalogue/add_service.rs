//! Add one service to a facility.

use super::put_facility::PutService;
use crate::limits::SERVICES_PER_FACILITY_MAX;
use crate::model::{FacilityId, Feature, Role};
use crate::state::ApplyContext;
use crate::{Done, EventKind, Limit, Rejection, StaffEvent};

/// Adds a service to a facility. It is then treated like an imported service, so a later import
/// that omits it does not close it. A number of beds that staff send as confirmed is treated as
/// in `SetBeds`.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AddService {
    /// The facility.
    pub facility: FacilityId,
    /// The new service.
    pub service: PutService,
}

impl AddService {
    /// Rejections, in order: [`Rejection::OutOfBounds`], [`Rejection::UnknownFacility`],
    /// [`Rejection::FacilityClosed`], [`Rejection::ServiceExists`], [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if !self.service.has_valid_beds() {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        let record = context.state.require_open_facility(self.facility)?;
        if record.service(&self.service.code).is_some() {
            return Err(Rejection::ServiceExists);
        }
        if record.services.len() >= SERVICES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Services });
        }

        let facility = self.facility;
        let mut put = self.service.clone();
        put.confirmed &= context.author.is_none_or(|author| author.role == Role::Operator);
        let is_stated = self.service.confirmed
            && !put.confirmed
            && context.state.level.supports(Feature::FacilityEdits);
        let stated = put.beds.take_if(|_| is_stated);

        let service = put.insert(context.state, facility);
        context.state.catalogue_revision = context.revision;
        let code = put.code.clone();
        let profile = put.profile.clone();
        let added = StaffEvent::ServiceAdded { facility, service, code, profile };
        context.emit(Some(facility), EventKind::Staff(added));
        put.write(context, facility);
        if let Some(beds) = stated {
            context.state_beds(service, beds);
        }
        Ok(Done::Empty)
    }
}
