//! Who a facility's patients are, and what its staff see of them.

use super::comparison::has_curp;
use super::scan;
use super::scan::{Extent, Probe, Scanned};
use crate::access::{Grant, Resource, Viewer};
use crate::bookings::live::live_commitments;
use crate::details::encryption::age_years;
use crate::details::registration::{is_covered, known_patient};
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::request;
use api::{FieldError, Problem, names, v1};
use ledger::model::{Case, CommitmentId, FacilityId, PersonId, Referral};
use ledger::{Rejection, View};
use matching::Depth;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The people whom a facility has registered, booked or is referring.
#[derive(Clone)]
pub(crate) struct Roster {
    pub facility: FacilityId,
    /// Bookings at other facilities whose patients count too.
    pub elsewhere: BTreeSet<CommitmentId>,
}

/// A patient, with the read to journal before they are returned.
pub(crate) struct Found {
    pub access: Grant,
    pub patient: v1::PatientMatch,
}

impl Roster {
    pub const fn new(facility: FacilityId) -> Self {
        Self { facility, elsewhere: BTreeSet::new() }
    }

    /// Returns the roster of the caller's facility.
    pub fn of(viewer: &Viewer<'_>) -> Result<Self, ApiError> {
        let clues = viewer
            .caller
            .facility
            .ok_or_else(|| FieldError::new("x-cupo-facility", Problem::Missing))?;
        Ok(Self::new(viewer.view.resolve_clues(&clues).ok_or(Rejection::UnknownFacility)?))
    }

    /// Returns the current IDs of everyone who may be on the roster.
    pub fn candidates(&self, view: &View) -> Vec<PersonId> {
        let mut bookings = live_commitments(view, self.facility);
        bookings.extend(&self.elsewhere);
        let booked = bookings.into_iter().filter_map(|id| view.commitment(id)?.person);
        let referrals = view.referrals_sent_by(self.facility).filter(|(_, it)| it.stage.is_open());
        let active = booked.chain(referrals.filter_map(|(_, referral)| referral.person));

        let mut people: Vec<_> = view.registered_patients(self.facility).collect();
        people.extend(active.filter_map(|id| Some(view.person(id).ok()?.0)));
        people.sort();
        people.dedup();
        people
    }

    /// Returns the candidates who may match one of the probes. It checks no access.
    pub async fn scan(
        &self,
        gateway: &GatewayState,
        view: &Arc<View>,
        probes: Vec<Probe>,
        limit: Depth,
    ) -> Scanned {
        if probes.is_empty() {
            return Scanned::default();
        }

        let roster = self.clone();
        let people = move |view: &View| roster.candidates(view);
        scan::run(gateway, view, self.facility, Extent::Roster, probes, limit, people).await
    }

    /// Returns a person if they are on the roster, and the caller may see them.
    pub fn get(
        &self,
        gateway: &GatewayState,
        viewer: &Viewer<'_>,
        person: PersonId,
    ) -> Option<Found> {
        self.describe(gateway, viewer, person).ok().filter(|found| {
            !found.patient.names.is_empty()
                || viewer.decide(&Resource::Registration(person)).is_ok()
        })
    }

    /// Returns what the caller may see of any person.
    pub fn describe(
        &self,
        gateway: &GatewayState,
        viewer: &Viewer<'_>,
        person: PersonId,
    ) -> Result<Found, ApiError> {
        let (person, record) = viewer.view.person(person)?;
        let known = known_patient(gateway, viewer, person);
        let access = match &known {
            Some((access, _)) => *access,
            None => viewer.decide(&Resource::Details(person))?,
        };

        let details = known.map(|(_, details)| details);
        let patient = v1::PatientMatch {
            person: request::person_bytes(Some(person)),
            names: self.case_names(viewer, person),
            age_years: details.as_ref().and_then(|it| age_years(&it.birth_date, viewer.now)),
            has_curp: has_curp(record),
            deceased: record.has_died(),
            covered: is_covered(viewer, person),
            details,
            comparison: None,
            has_identity_request: record
                .proposal()
                .is_some_and(|it| it.facility == Some(self.facility) && viewer.now < it.expires),
        };
        Ok(Found { access, patient })
    }

    /// Returns the open referrals and live bookings that put a person on the roster.
    fn case_names(&self, viewer: &Viewer<'_>, person: PersonId) -> Vec<String> {
        let view = viewer.view;
        let referrals = view.referrals_of(person).filter(|(_, it)| self.sends(view, it));
        let ids: BTreeSet<_> = view.live_commitments_of_person(person).collect();
        let bookings = ids.into_iter().filter_map(|commitment| {
            let booking = view.commitment(commitment)?;
            let (_, service) = view.service_of_commitment(booking)?;
            let counts = service.facility == self.facility || self.elsewhere.contains(&commitment);
            (counts && viewer.treats_patient_of(Case::OfCommitment { commitment }))
                .then(|| names::commitment_name(booking.status, commitment))
        });
        referrals.map(|(id, _)| names::referral_name(id)).chain(bookings).collect()
    }

    fn sends(&self, view: &View, referral: &Referral) -> bool {
        referral.stage.is_open()
            && referral.origin.is_some_and(|at| view.surviving_facility(at) == self.facility)
    }
}
