//! The numbers of beds that a facility's staff set, and which of them are plausible.

use super::{ApplyContext, State};
use crate::limits::{
    CLINIC_GROWTH_BEDS, FACILITY_GROWTH_PERCENT, HOSPITAL_GROWTH_BEDS, WARD_GROWTH_BEDS,
    WARD_GROWTH_PERCENT,
};
use crate::model::{FacilityId, Level, Registered, ServiceId, StatedBeds, Ward};
use crate::{EventKind, StaffEvent};

impl State {
    fn open_ward(&self, id: ServiceId) -> Option<(FacilityId, &Ward)> {
        let service = self.require_open_service(id).ok()?;
        Some((service.facility, service.ward.as_ref()?))
    }

    /// Whether an open ward with this many beds keeps itself and its facility within their limits
    /// of growth. Beds that another ward gave up do not count, because they may be of another type.
    fn is_plausible(&self, id: ServiceId, beds: u32) -> bool {
        let Some((facility, ward)) = self.open_ward(id) else { return false };
        let Ok(facility) = self.require_open_facility(facility) else { return false };
        let mut approved = ward.approved_beds();
        let mut added = beds.saturating_sub(approved);
        if added == 0 {
            return true;
        }
        if approved > 0 && added > WARD_GROWTH_BEDS.max(approved * WARD_GROWTH_PERCENT / 100) {
            return false;
        }

        let others = facility.services.iter().filter(|(_, other)| *other != id);
        for (_, other) in others.filter_map(|(_, other)| self.open_ward(*other)) {
            approved += other.approved_beds();
            added += other.confirmed_beds().saturating_sub(other.approved_beds());
        }
        let minimum = match facility.profile.level {
            Level::Second | Level::Third => HOSPITAL_GROWTH_BEDS,
            Level::First | Level::NotApplicable => CLINIC_GROWTH_BEDS,
        };
        added <= minimum.max(approved * FACILITY_GROWTH_PERCENT / 100)
    }

    /// Takes back the beds that staff had added to a reopened ward, if other wards have used up the
    /// facility's limit meanwhile. The staff's number then awaits confirmation.
    pub(super) fn review_stated_beds(&mut self, id: ServiceId) {
        let Some((_, ward)) = self.open_ward(id) else { return };
        let Some(StatedBeds { beds, approved }) = ward.stated else { return };
        if self.is_plausible(id, ward.confirmed_beds()) {
            return;
        }

        self.services.update(u64::from(id.0), |service| {
            if let Some(ward) = &mut service.ward {
                ward.registered = match approved {
                    0 => Registered::Proposed(beds),
                    _ => Registered::Confirmed(approved),
                };
            }
        });
    }
}

impl ApplyContext<'_> {
    /// Applies the staff's number of beds to an open ward, or else records it as a request.
    pub fn state_beds(&mut self, service: ServiceId, beds: u32) {
        let Some((_, ward)) = self.state.open_ward(service) else { return };
        let is_plausible = beds <= ward.confirmed_beds() || self.state.is_plausible(service, beds);
        self.record_stated_beds(service, beds, is_plausible);
    }

    /// Stores and journals the staff's number of beds. Returns whether the ward is open.
    pub fn record_stated_beds(
        &mut self,
        service: ServiceId,
        beds: u32,
        is_plausible: bool,
    ) -> bool {
        let Some((facility, _)) = self.state.open_ward(service) else { return false };
        self.state.services.update(u64::from(service.0), |service| {
            if let Some(ward) = &mut service.ward {
                ward.state_beds(beds, is_plausible);
            }
        });
        self.state.refresh_availability(service);

        let event = StaffEvent::BedsStated { service, beds, is_plausible };
        self.emit(Some(facility), EventKind::Staff(event));
        true
    }
}
