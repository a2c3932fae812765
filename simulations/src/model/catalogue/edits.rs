//! The changes that staff make to their facility and to its numbers of beds.

use crate::model::{Model, Ward};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::{EditedFields, Level, Registered, Role, ServiceId, StatedBeds};
use ledger::operations::{EditFacility, SetBeds};
use ledger::{Done, Limit, Rejection};

const fn confirmed(ward: &Ward) -> u32 {
    if let Registered::Confirmed(beds) = ward.registered { beds } else { 0 }
}

fn approved(ward: &Ward) -> u32 {
    ward.stated.map_or(confirmed(ward), |stated| stated.approved)
}

impl Model {
    pub(crate) fn edit_facility(&mut self, operation: &EditFacility) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        let old = self.require_open_facility(operation.facility)?;
        let edit = operation.edit.clone();
        let mut new = old.clone();
        if edit.follow_catalogue {
            new.edited = EditedFields::NONE;
        }

        let telephone = edit.telephone.or(new.profile.telephone.take());
        new.profile.telephone = telephone.filter(|text| !text.is_empty());
        let address = edit.address.or(new.profile.address.take());
        new.profile.address = address.filter(|text| !text.is_empty());
        if edit.capabilities.is_some() {
            new.profile.capabilities = edit.capabilities.filter(|all| !all.declared.is_empty());
        }

        if new.profile.telephone != old.profile.telephone {
            self.check_edit(operation.expected, old.edited.telephone)?;
            new.edited.telephone = Some(self.revision);
        }
        if new.profile.address != old.profile.address {
            self.check_edit(operation.expected, old.edited.address)?;
            new.edited.address = Some(self.revision);
        }
        if new.profile.capabilities != old.profile.capabilities {
            self.check_edit(operation.expected, old.edited.capabilities)?;
            new.edited.capabilities = Some(self.revision);
        }

        if new.edited != old.edited {
            self.change_facility(operation.facility, |facility| *facility = new);
            self.update_escalations_at(operation.facility);
        }
        Ok(Done::Empty)
    }

    pub(crate) fn set_beds(&mut self, operation: &SetBeds) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        let service = self.require_open_service(operation.service)?;
        let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
        if operation.beds == 0 || operation.beds > BEDS_PER_SERVICE_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        let shown = match (ward.stated, ward.registered) {
            (Some(stated), _) => stated.beds,
            (None, Registered::Proposed(beds)) => beds,
            (None, _) => confirmed(ward),
        };
        if operation.expected.is_some_and(|read| ![read, operation.beds].contains(&shown)) {
            return Err(Rejection::EditConflict);
        }

        self.state_beds(operation.service, operation.beds);
        Ok(Done::Empty)
    }

    pub(crate) fn state_beds(&mut self, id: ServiceId, beds: u32) {
        let Some(most) = self.most_plausible_beds(id) else { return };
        self.change_ward(id, |ward| {
            let stated = StatedBeds { beds, approved: approved(ward) };
            if beds <= most.max(confirmed(ward)) {
                ward.confirm(beds);
            } else if confirmed(ward) == 0 {
                ward.registered = Registered::Proposed(beds);
            }
            ward.stated = Some(stated);
        });
    }

    pub(crate) fn review_stated_beds(&mut self, id: ServiceId) {
        let Some(most) = self.most_plausible_beds(id) else { return };
        self.change_ward(id, |ward| {
            ward.registered = match ward.stated.filter(|_| confirmed(ward) > most) {
                Some(StatedBeds { beds, approved: 0 }) => Registered::Proposed(beds),
                Some(stated) => Registered::Confirmed(stated.approved),
                None => ward.registered,
            };
        });
    }

    /// Returns the most beds that staff may give an open ward, or `None` if it is not a ward.
    fn most_plausible_beds(&self, id: ServiceId) -> Option<u32> {
        let own = approved(self.services[&id].ward.as_ref()?);
        let facility = &self.facilities[&self.services[&id].facility];
        let others = facility.services.values().filter(|other| **other != id);
        let open = others.map(|other| &self.services[other]).filter(|other| other.open);
        let wards = open.filter_map(|other| other.ward.as_ref());

        let total = own + wards.clone().map(approved).sum::<u32>();
        let used: u32 = wards.map(|it| confirmed(it).saturating_sub(approved(it))).sum();
        let is_hospital = matches!(facility.profile.level, Level::Second | Level::Third);
        let left = (total / 5).max(if is_hospital { 30 } else { 10 }).saturating_sub(used);
        Some(if own == 0 { left } else { own + left.min((own / 2).max(4)) })
    }
}
