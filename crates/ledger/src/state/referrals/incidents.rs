//! The rules for an incident's patients. They end when a patient is identified, so an incident
//! creates no legal basis for a known person.

use crate::events::EventKind;
use crate::model::{
    Action, Basis, BasisKind, Commitment, CommitmentId, Feature, Incident, IncidentId,
    JustificationId, PersonId, PersonStatus, Referral, ReferralId, Stage, Triage,
};
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};

impl State {
    /// Iterates over an incident's referrals, in the order of their wristbands.
    pub fn incident_referrals(
        &self,
        id: IncidentId,
    ) -> impl Iterator<Item = (ReferralId, &Referral)> {
        let keys = self.referrals.by_incident.range((id, ReferralId(0))..);
        keys.take_while(move |(incident, _)| *incident == id)
            .filter_map(|(_, id)| Some((*id, self.referrals.records.get(id.0)?)))
    }

    pub fn incident(&self, id: IncidentId) -> Option<&Incident> {
        self.incident_referrals(id).next()?.1.incident()
    }

    /// Iterates over the incidents, newest first.
    pub fn incidents(&self) -> impl Iterator<Item = &Incident> {
        let index = &self.referrals.by_incident;
        let keys = core::iter::successors(index.get_max(), move |(id, _)| {
            index.get_prev(&(IncidentId(id.0.checked_sub(1)?), ReferralId(u64::MAX)))
        });
        keys.filter_map(|(_, id)| self.referrals.records.get(id.0)?.incident())
    }

    /// Returns the patient of an incident's referral, while only a wristband identifies them.
    pub fn wristband_patient(&self, referral: &Referral) -> Option<PersonId> {
        referral.incident()?;
        let (id, person) = self.people.person(referral.person?).ok()?;
        let is_unknown =
            person.status == PersonStatus::Unidentified && person.links().next().is_none();
        is_unknown.then_some(id)
    }

    /// Rejects a merge that would give two casualties one identity, or record a living one as dead.
    pub fn check_wristband_merge(&self, from: PersonId, into: PersonId) -> Result<(), Rejection> {
        let wristbands = |person: PersonId| {
            self.referrals.open_referrals_of(person).filter(|(_, it)| it.incident().is_some())
        };
        for (person, other) in [(from, into), (into, from)] {
            for (id, earlier) in wristbands(person) {
                self.check_alive(Some(other))?;
                if wristbands(other).any(|(next, later)| next > id && !can_follow(earlier, later)) {
                    return Err(Rejection::IdentityInUse);
                }
            }
        }
        Ok(())
    }

    /// Whether two referrals of one person may be for two patients: one is an identified
    /// casualty's, and the other comes from a sender who has not seen that casualty.
    pub fn may_be_different_patients(&self, one: ReferralId, other: ReferralId) -> bool {
        let (Ok(first), Ok(second)) = (self.referrals.find(one), self.referrals.find(other)) else {
            return false;
        };
        self.identified_casualty(one) != self.identified_casualty(other)
            && !self.has_same_sender(first, second)
    }

    /// Returns the level at which a referral is placed. An incident's unidentified patients cannot
    /// wait for offers or consent, so each counts as an emergency.
    pub fn placement_urgency(&self, referral: &Referral) -> Option<Triage> {
        let urgency = referral.urgency()?;
        if self.wristband_patient(referral).is_some() {
            return Some(urgency.min(self.emergency_threshold()));
        }
        Some(urgency)
    }

    /// Whether a booking's patient counted as an emergency only until they were identified.
    pub fn has_incident_emergency_ended(&self, booking: &Commitment) -> bool {
        let referral = booking.referral().and_then(|id| self.referrals.records.get(id.0));
        referral.is_some_and(|it| it.incident().is_some() && !self.is_emergency_referral(it))
    }

    /// Returns the legal basis that carries over when a booking is moved. An incident's emergency
    /// that has ended covers only the bed that it booked.
    pub fn basis_for_move(&self, booking: &Commitment) -> Option<Basis> {
        booking.basis_for_move().filter(|basis| {
            basis.kind != BasisKind::Emergency || !self.has_incident_emergency_ended(booking)
        })
    }
}

/// Whether the patient of one wristband can have got a later one: in another incident, and either
/// as an evacuated inpatient or after their discharge.
fn can_follow(earlier: &Referral, later: &Referral) -> bool {
    earlier.incident().zip(later.incident()).is_some_and(|(first, second)| {
        let is_evacuee = second.profile.evacuated.is_some() && earlier.stage >= Stage::Arrived;
        first.id != second.id && (is_evacuee || earlier.stage >= Stage::ReturnOwed)
    })
}

impl ApplyContext<'_> {
    /// Returns the legal basis for an arrival. Identifying an incident's patient can end the
    /// coverage under which their bed was booked. Their triage then counts as in any referral: it
    /// may declare an emergency, which the staff member who assigned it must justify. For any other
    /// level, the incident's emergency covers the bed that it booked.
    pub fn basis_for_arrival(&mut self, id: CommitmentId) -> Result<Option<Basis>, Rejection> {
        let rejection = match self.legal_basis_for(id, Action::Receive) {
            Ok(basis) => return Ok(basis),
            Err(rejection) => rejection,
        };
        let booking = self.state.find_commitment(id)?;
        let Some((referral, person)) = booking
            .referral()
            .and_then(|id| self.state.referrals.records.get(id.0))
            .zip(booking.person)
        else {
            return Err(rejection);
        };
        // A basis that was revoked, or declared in error, must not come back as a new emergency.
        let Some(incident) = referral.incident().filter(|_| booking.basis().is_none()) else {
            return Err(rejection);
        };
        let is_covered = self.state.level.supports(Feature::SharedIncidents)
            && !self.state.is_emergency_referral(referral);
        let triage =
            if is_covered { Some(self.state.emergency_threshold()) } else { referral.urgency() };
        let emergency = self.check_basis(id, booking, Action::Receive, None, triage)?;
        let reason = incident.profile.justification;
        let declarer = referral.triaged_by();
        // The booking's own person ID does not tell the declarer who the patient turned out to be.
        let justification = self.require_justification(person, id, declarer);
        if is_covered {
            self.close_justification(justification);
            self.emit(None, EventKind::Justified { justification, person, reason });
        }
        Ok(emergency.map(|basis| Basis { reference: justification.0, ..basis }))
    }

    /// Gives the incident's reason for a new emergency booking of its unidentified patient.
    pub fn justify_by_incident(&mut self, referral: &Referral, booking: CommitmentId) {
        let patient = self.state.wristband_patient(referral);
        let Some((incident, person)) = referral.incident().zip(patient) else { return };
        let Some(basis) = self
            .state
            .commitments
            .get(booking.0)
            .and_then(|it| it.basis().copied())
            .filter(|basis| basis.kind == BasisKind::Emergency)
        else {
            return;
        };
        let justification = JustificationId(basis.reference);
        if self.close_justification(justification).is_some() {
            let reason = incident.profile.justification;
            self.emit(None, EventKind::Justified { justification, person, reason });
        }
    }
}
