//! The facts that events do not carry, and the selection of facilities.

use geography::STATES;
use ledger::View;
use ledger::model::{
    FacilityId, InstitutionCode, Need, Revision, ServiceId, ServiceKind, Specialty, Triage,
};
use std::collections::BTreeSet;

/// The groups that a facility belongs to.
#[derive(Clone, Copy, Debug)]
pub struct Site {
    /// Its state's index in [`STATES`].
    pub state: Option<usize>,
    /// Its institution.
    pub institution: InstitutionCode,
}

/// Looks up facts in a state that is at least as new as the recorded events.
pub trait Catalogue {
    /// Returns a facility's state and institution.
    fn site(&self, facility: FacilityId) -> Option<Site>;
    /// Returns a service's facility and, unless it is a ward, its specialty.
    fn locate(&self, service: ServiceId) -> Option<(FacilityId, Option<Specialty>)>;
    /// Returns a facility's services.
    fn services_of(&self, facility: FacilityId) -> Vec<ServiceId>;
    /// Returns whether a service gives teleconsultations.
    fn is_remote(&self, service: ServiceId) -> bool;
    /// Returns the time limit of a need's pathway, in seconds.
    fn pathway_limit(&self, need: &Need) -> Option<u32>;
    /// Returns whether a triage level counts as an emergency.
    fn is_emergency(&self, triage: Triage) -> bool;
    /// Returns whether a restore undid this revision.
    fn is_undone(&self, revision: Revision) -> bool;
}

impl Catalogue for View {
    fn site(&self, facility: FacilityId) -> Option<Site> {
        let facility = self.facility(facility)?;
        let prefix = facility.clues.state();
        let state = STATES.iter().position(|state| state.clues_prefix == prefix);
        Some(Site { state, institution: facility.profile.institution })
    }

    fn locate(&self, service: ServiceId) -> Option<(FacilityId, Option<Specialty>)> {
        let service = self.service(service)?;
        let specialty = match service.profile.kind {
            ServiceKind::Bed(_) => None,
            ServiceKind::Outpatient(it) | ServiceKind::Teleconsultation(it) => Some(it),
        };
        Some((service.facility, specialty))
    }

    fn services_of(&self, facility: FacilityId) -> Vec<ServiceId> {
        let services = self.facility(facility).into_iter().flat_map(|it| &it.services);
        services.map(|(_, id)| *id).collect()
    }

    fn is_remote(&self, service: ServiceId) -> bool {
        let kind = self.service(service).map(|service| service.profile.kind);
        matches!(kind, Some(ServiceKind::Teleconsultation(_)))
    }

    fn pathway_limit(&self, need: &Need) -> Option<u32> {
        self.pathway_rule(need).map(|rule| rule.limit_seconds)
    }

    fn is_emergency(&self, triage: Triage) -> bool {
        Self::is_emergency(self, triage)
    }

    fn is_undone(&self, revision: Revision) -> bool {
        self.restorations().iter().any(|restoration| restoration.is_lost(revision))
    }
}

/// The facilities that a report covers.
#[derive(Clone, Debug)]
pub enum Scope {
    /// The country or a part of it.
    Region {
        /// An index in [`STATES`]; `None` for all states.
        state: Option<usize>,
        /// An institution; `None` for all.
        institution: Option<InstitutionCode>,
    },
    /// Some facilities, such as one and the duplicates that were merged into it.
    Facilities(BTreeSet<FacilityId>),
}

impl Scope {
    /// Whether it covers a facility.
    pub fn contains(&self, catalogue: &dyn Catalogue, facility: FacilityId) -> bool {
        match self {
            Self::Facilities(ids) => ids.contains(&facility),
            Self::Region { state: None, institution: None } => true,
            Self::Region { state, institution } => catalogue.site(facility).is_some_and(|site| {
                (state.is_none() || *state == site.state)
                    && institution.is_none_or(|code| code == site.institution)
            }),
        }
    }
}
