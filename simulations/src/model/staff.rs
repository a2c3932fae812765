//! Models the operations that set a staff member's display name, add a service to a facility, and
//! review an audit finding.

use super::Model;
use ledger::limits::{
    BEDS_PER_SERVICE_MAX, PRACTITIONER_NAMES_PER_FACILITY_MAX, SERVICES_PER_FACILITY_MAX,
};
use ledger::model::{Role, StaffMember};
use ledger::operations::{AddService, PutDisplayName, PutService, ReviewFinding};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(super) fn put_display_name(&mut self, put: &PutDisplayName) -> Result<Done, Rejection> {
        let caller = self.author.ok_or(Rejection::RoleMissing)?;
        match put.member {
            StaffMember::Login { author } if author.role == Role::Citizen => {
                return Err(Rejection::RoleMissing);
            }
            _ if caller.role == Role::Operator => {}
            StaffMember::Login { author } if author == caller => {}
            StaffMember::Practitioner { .. } if caller.role == Role::Facility => {}
            _ => return Err(Rejection::RoleMissing),
        }
        let mut names = self.display_names.clone();
        let existed = names.remove(&put.member).is_some();
        names.extend(put.name.clone().map(|name| (put.member, name)));
        if let (StaffMember::Practitioner { facility, .. }, Some(_)) = (put.member, &put.name) {
            self.require_open_facility(facility)?;
            let colleagues = names.keys().filter(|other| other.facility() == Some(facility));
            if colleagues.count() > PRACTITIONER_NAMES_PER_FACILITY_MAX {
                return Err(Rejection::CatalogueFull { bound: Limit::DisplayNames });
            }
        }
        if !(existed && put.keep_existing) {
            self.display_names = names;
        }
        Ok(Done::Empty)
    }

    pub(super) fn add_service(&mut self, add: &AddService) -> Result<Done, Rejection> {
        let put = &add.service;
        let fits = |beds| put.profile.kind.is_bed() && (1..=BEDS_PER_SERVICE_MAX).contains(&beds);
        if !put.beds.is_none_or(fits) {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        let services = &self.require_open_facility(add.facility)?.services;
        if services.contains_key(&put.code) {
            return Err(Rejection::ServiceExists);
        }
        if services.len() == SERVICES_PER_FACILITY_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Services });
        }
        let may_confirm = matches!(self.author.map(|by| by.role), None | Some(Role::Operator));
        let confirmed = put.confirmed && may_confirm;
        self.put_service(add.facility, &PutService { confirmed, ..put.clone() });
        if let Some(beds) = put.beds.filter(|_| put.confirmed && !may_confirm && self.level.0 >= 11)
        {
            self.state_beds(self.facilities[&add.facility].services[&put.code], beds);
        }
        self.catalogue_revision = self.revision;
        Ok(Done::Empty)
    }

    pub(super) fn review_finding(&self, review: &ReviewFinding) -> Result<Done, Rejection> {
        let login = review.finding.login;
        let is_own = |by| by == login || self.level.0 >= 11 && self.may_be_same_person(login, by);
        match self.author {
            Some(by) if by.role == Role::Auditor && !is_own(by) => Ok(Done::Empty),
            _ => Err(Rejection::RoleMissing),
        }
    }
}
