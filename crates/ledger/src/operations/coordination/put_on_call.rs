//! Replace a facility's on-call phones and ambulance entrance.

use crate::limits::ON_CALL_PHONES_MAX;
use crate::model::{ExpectedRevision, FacilityId, OnCall, StoredOnCall};
use crate::state::ApplyContext;
use crate::{Done, EventKind, Limit, Rejection, StaffEvent};
use alloc::sync::Arc;

/// Replaces a facility's on-call phones and ambulance entrance. cupo texts a new phone about the
/// patients who are still unacknowledged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutOnCall {
    /// The facility.
    pub facility: FacilityId,
    /// The phones and the entrance.
    pub on_call: OnCall,
    /// The revision that the change is based on.
    #[added(ExpectedRevisions)]
    pub expected: Option<ExpectedRevision>,
}

impl PutOnCall {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::FacilityClosed`],
    /// [`Rejection::OutOfBounds`], [`Rejection::UnknownService`] for another facility's ward,
    /// [`Rejection::EditConflict`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let facility = self.facility;
        let record = context.state.require_open_facility(facility)?;
        if self.on_call.phones.len() > ON_CALL_PHONES_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::OnCallPhones });
        }
        let mut wards = self.on_call.phones.iter().filter_map(|phone| phone.ward);
        if wards.any(|ward| context.facility_of_service(ward) != Some(facility)) {
            return Err(Rejection::UnknownService);
        }
        if record.on_call() == Some(&self.on_call) {
            return Ok(Done::Empty);
        }
        let changed = record.on_call.as_ref().map(|stored| stored.changed);
        context.check_unchanged(self.expected, changed)?;

        let stored = StoredOnCall { current: self.on_call.clone(), changed: context.revision };
        context.state.facilities.update(facility.0.into(), |record| {
            record.on_call = Some(Arc::new(stored));
        });
        let event = StaffEvent::OnCallPut { facility, on_call: self.on_call.clone() };
        context.emit(Some(facility), EventKind::Staff(event));
        Ok(Done::Empty)
    }
}
