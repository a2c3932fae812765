//! The suspensions of a region's hospitals.

use super::selection::Selection;
use crate::limits::LISTED_SUSPENSIONS_MAX;
use api::Order as _;
use api::convert::diversion::suspension_message;
use api::v1;
use ledger::model::{
    Facility, FacilityId, ServiceId, ServiceKind, ServiceStatus, Suspension, SuspensionTarget,
};
use std::cmp::Reverse;
use std::slice;

impl Selection {
    /// Returns the region's suspensions, newest first.
    pub fn suspensions(&self) -> Vec<v1::Suspension> {
        // A hospital's own page shows its suspension at once, even if the snapshot lacks it.
        let hospitals =
            self.facility.as_ref().map_or(&self.snapshot.suspended[..], slice::from_ref);
        let is_selected = |id: &FacilityId| {
            self.snapshot.wards_of(*id).first().is_some_and(|ward| self.is_in_region(ward))
        };

        let mut all = Vec::new();
        for id in hospitals.iter().copied().filter(is_selected) {
            all.extend(self.stored_suspensions(id).iter().map(|suspension| (id, suspension)));
        }
        all.order_by_key(|(_, suspension)| Reverse(suspension.revision));
        all.truncate(LISTED_SUSPENSIONS_MAX);
        all.into_iter().map(|(id, it)| suspension_message(&self.view, id, it)).collect()
    }

    /// Returns a hospital's suspensions, except those of wards in other areas.
    pub fn suspensions_of(&self, id: FacilityId) -> Vec<v1::Suspension> {
        let relevant = self.stored_suspensions(id).iter().filter(|it| match it.target {
            SuspensionTarget::Ward(ward) => self.is_selected_ward(ward),
            SuspensionTarget::AllIntake | SuspensionTarget::Capability(_) => true,
        });
        relevant.map(|it| suspension_message(&self.view, id, it)).collect()
    }

    /// Whether each of a hospital's wards in the area is under an absolute suspension.
    pub fn is_intake_closed(&self, id: FacilityId) -> bool {
        let Some(facility) = self.view.facility(id) else { return false };
        let services = facility.services.iter().map(|(_, id)| *id);
        let mut wards = services.filter(|id| self.is_selected_ward(*id)).peekable();
        !facility.suspensions().is_empty()
            && wards.peek().is_some()
            && wards.all(|ward| facility.is_ward_suspended(ward))
    }

    fn stored_suspensions(&self, id: FacilityId) -> &[Suspension] {
        self.view.facility(id).map(Facility::suspensions).unwrap_or_default()
    }

    fn is_selected_ward(&self, id: ServiceId) -> bool {
        let Some(service) = self.view.service(id) else { return false };
        let ServiceKind::Bed(bed) = service.profile.kind else { return false };
        service.status == ServiceStatus::Open && [0, bed.area as u8].contains(&self.area)
    }
}
