//! Who is a regulator, and which states and regulator a case has.

use crate::events::staff::StaffEvent;
use crate::model::{
    Author, CaseAssignment, Facility, FacilityId, FacilityStatus, Feature, Incident, IncidentId,
    Job, Referral, Role,
};
use crate::state::{ApplyContext, State};
use crate::{EventKind, Rejection};
use alloc::sync::Arc;

impl State {
    fn open_centre(&self, id: FacilityId) -> Option<&Facility> {
        let facility = self.facilities.get(id.0.into())?;
        let is_centre = facility.regulation.is_some() && facility.status == FacilityStatus::Open;
        is_centre.then_some(facility)
    }

    /// Iterates over the open regulation centres.
    pub fn open_centres(&self) -> impl Iterator<Item = (FacilityId, &Facility)> {
        self.regulation_centres.iter().filter_map(|id| Some((*id, self.open_centre(*id)?)))
    }

    /// Returns the centre at which a login that works at a facility is a regulator. A login without
    /// an account has no job, so its identity provider decides who gets the centre's desk role.
    pub fn regulator_centre(&self, login: Author, works_at: FacilityId) -> Option<&Facility> {
        let has_job = self
            .accounts
            .by_login(login)
            .is_none_or(|account| account.profile.job == Some(Job::Regulator) && !account.revoked);
        self.open_centre(works_at).filter(|_| login.role == Role::Desk && has_job)
    }

    /// Whether a login is a regulator of the state that coordinates an incident: that of its
    /// facility or, without one, of any hospital that its patients go to.
    pub fn regulates_incident(&self, login: Author, works_at: FacilityId, id: IncidentId) -> bool {
        let Some((centre, incident)) =
            self.regulator_centre(login, works_at).zip(self.incident(id))
        else {
            return false;
        };
        let is_in_state = |facility: &Facility| facility.clues.state() == centre.clues.state();

        self.level.supports(Feature::SharedIncidents)
            && match incident.facility {
                Some(facility) => self.facilities.get(facility.0.into()).is_some_and(is_in_state),
                None => self
                    .incident_referrals(id)
                    .filter_map(|(_, referral)| {
                        self.facility_of_ward(referral.acceptance()?.service)
                    })
                    .any(|(_, hospital)| is_in_state(hospital)),
            }
    }

    /// Returns who has a case. It is nobody once that login has ceased to be a regulator.
    pub fn case_assignment(&self, referral: &Referral) -> Option<CaseAssignment> {
        let assignment = referral.coordination.as_ref()?.assignment?;
        self.regulator_centre(assignment.regulator, assignment.centre)?;
        referral.is_regulated().then_some(assignment)
    }

    /// Returns the regulator who has taken a case.
    pub fn case_regulator(&self, referral: &Referral) -> Option<Author> {
        self.case_assignment(referral).filter(|it| it.accepted).map(|it| it.regulator)
    }

    /// Iterates over the facilities whose states answer for a case: the sender, the hospitals that
    /// were asked or have the bed, and the centre that has the case.
    pub fn case_facilities<'a>(
        &'a self,
        referral: &'a Referral,
    ) -> impl Iterator<Item = &'a Facility> {
        let asked = referral.open_offers().map(|offer| offer.service);
        let hospitals = asked
            .chain(referral.expected_bed().map(|bed| bed.ward))
            .filter_map(|ward| Some(self.services.get(ward.0.into())?.facility));
        let centre = self.case_assignment(referral).map(|assignment| assignment.centre);

        referral
            .managing_facility()
            .into_iter()
            .chain(hospitals)
            .chain(centre)
            .filter_map(|id| self.facilities.get(id.0.into()))
    }
}

impl ApplyContext<'_> {
    /// Returns the caller and their centre, if they are a regulator.
    pub fn require_regulator(&self) -> Result<(Author, FacilityId), Rejection> {
        self.author
            .zip(self.caller.facility)
            .filter(|(login, centre)| self.state.regulator_centre(*login, *centre).is_some())
            .ok_or(Rejection::NotRegulator)
    }

    /// Whether the caller is a regulator of the state that coordinates an incident.
    pub fn caller_regulates(&self, incident: &Incident) -> bool {
        self.author.zip(self.caller.facility).is_some_and(|(login, centre)| {
            self.state.regulates_incident(login, centre, incident.id)
        })
    }

    /// Makes a facility a regulation centre, or ends that. Returns whether the facility exists.
    pub fn set_regulation_centre(&mut self, facility: FacilityId, enabled: bool) -> bool {
        let Some(record) = self.state.facilities.get(facility.0.into()) else { return false };
        if record.regulation.is_some() == enabled {
            return true;
        }

        self.state.facilities.update(facility.0.into(), |record| {
            record.regulation = enabled.then(Arc::default);
        });
        if enabled {
            self.state.regulation_centres.insert(facility);
        } else {
            self.state.regulation_centres.remove(&facility);
        }

        let event = StaffEvent::RegulationCentreSet { facility, enabled };
        self.emit(Some(facility), EventKind::Staff(event));
        true
    }
}
