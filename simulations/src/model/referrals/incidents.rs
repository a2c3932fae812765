//! Incidents and evacuations.

use super::STAFF_ROLES;
use crate::model::Model;
use crate::model::consent::legal_basis::AccessRequest;
use ledger::limits::{INCIDENT_PATIENTS_MAX, SUSPENSION_SECONDS_MAX};
use ledger::model::{
    Action, Author, Basis, CloseReason, CommitmentId, Incident, IncidentId, IncidentMember,
    IncidentProfile, Need, NeedKind, PersonId, PersonStatus, Referral, ReferralId, Role, Stage,
    SuspensionReason, SuspensionTarget, Triage,
};
use ledger::operations::{
    AddIncidentPatients, IdentifyPatient, IncidentTarget, LinkPerson, MergePersons,
    PatientIdentity, RegisterPerson, RequestReferral, Suspend, UndoIdentification,
    UndoReferralDeath,
};
use ledger::{Done, Limit, Rejection};
use std::sync::Arc;

impl Model {
    pub(super) fn wristband_patient(&self, referral: &Referral) -> Option<PersonId> {
        referral.incident()?;
        let id = self.resolve_person(referral.person?).ok()?;
        let person = &self.people[&id];
        (person.status == PersonStatus::Unidentified && person.links.is_empty()).then_some(id)
    }

    pub(crate) fn placement_urgency(&self, referral: &Referral) -> Option<Triage> {
        match self.wristband_patient(referral) {
            Some(_) => self.urgency(referral).min(Some(self.emergency_threshold())),
            None => self.urgency(referral),
        }
    }

    /// Returns the legal basis for an arrival. An incident's patient whose bed needed none, and who
    /// now lacks one, is received as a new emergency if their triage and the policy allow it.
    pub(crate) fn basis_for_arrival(
        &mut self,
        id: CommitmentId,
    ) -> Result<Option<Basis>, Rejection> {
        let ordinary = self.recheck_basis(id, Action::Receive);
        let booking = &self.commitments[&id];
        if ordinary.is_ok() || booking.extras.basis.is_some() {
            return ordinary;
        }
        let Some(referral) = booking
            .extras
            .referral
            .and_then(|id| self.referrals.get(&id))
            .filter(|it| it.incident().is_some())
        else {
            return ordinary;
        };
        let Some(person) = self.patient_to_check(booking.person)? else { return ordinary };
        let is_mild = self.level.0 >= 13 && !self.is_emergency_referral(referral);
        let triage = if is_mild { Some(Triage::Red) } else { self.urgency(referral) };
        let access = self.commitment_access_request(id, Action::Receive);
        let emergency = self.authorise(person, &AccessRequest { triage, ..access })?;
        let booked_as = booking.person.unwrap_or(person);
        let declarer = referral.triaged_by();
        let justification = self.require_justification(booked_as, id, declarer);
        if is_mild {
            self.justifications.remove(&justification);
        }
        Ok(emergency.map(|basis| Basis { reference: justification.0, ..basis }))
    }

    /// Whether the rules for duplicates apply to two referrals of one person.
    pub(crate) fn may_be_duplicate(&self, referral: &Referral, other: ReferralId) -> bool {
        referral.incident().is_none() && self.referrals[&other].incident().is_none()
    }

    pub(crate) fn check_wristband_merge(
        &self,
        from: PersonId,
        into: PersonId,
    ) -> Result<(), Rejection> {
        let mut ids = [self.referrals_of(from), self.referrals_of(into)].concat();
        ids.sort_unstable();
        let referrals = ids.iter().map(|id| &self.referrals[id]);
        let wristbands: Vec<_> = referrals.filter_map(|it| Some((it, it.incident()?))).collect();
        for (index, (earlier, first)) in wristbands.iter().enumerate() {
            self.check_alive(Some(if earlier.person == Some(from) { into } else { from }))?;
            for (later, second) in &wristbands[index + 1..] {
                let is_elsewhere = match earlier.stage {
                    Stage::Arrived | Stage::Admitted => second.profile.evacuated.is_none(),
                    stage => stage < Stage::Arrived,
                };
                if earlier.person != later.person && (first.id == second.id || is_elsewhere) {
                    return Err(Rejection::IdentityInUse);
                }
            }
        }
        Ok(())
    }

    /// Yields an incident once for each of its patients.
    fn memberships(&self, id: IncidentId) -> impl Iterator<Item = &Incident> {
        self.referrals.values().filter_map(Referral::incident).filter(move |it| it.id == id)
    }

    fn ongoing_incident(&self, id: IncidentId, author: Author) -> Result<Incident, Rejection> {
        let incident = self.memberships(id).next().ok_or(Rejection::UnknownIncident)?;
        let is_office = |id| Some(self.responsible_facility(id)) == self.caller.facility;
        let is_allowed = author.role != Role::Desk
            || author == incident.coordinator
            || incident.facility.is_some_and(is_office);
        if is_allowed { Ok(incident.clone()) } else { Err(Rejection::NotYours) }
    }

    fn new_incident(
        &self,
        profile: &IncidentProfile,
        coordinator: Author,
    ) -> Result<Incident, Rejection> {
        if profile.evacuated.is_some() {
            self.require_role(&[Role::Facility, Role::Operator])?;
            let is_evacuee = |referral: &Referral| {
                let is_same = |it: &Incident| {
                    it.profile.evacuated == profile.evacuated && it.is_open(self.moment)
                };
                referral.stage != Stage::Closed(CloseReason::Withdrawn)
                    && referral.incident().is_some_and(is_same)
            };
            if self.referrals.values().any(is_evacuee) {
                return Err(Rejection::AlreadyEvacuating);
            }
        }
        Ok(Incident {
            id: IncidentId(self.next_referral),
            profile: profile.clone(),
            coordinator,
            facility: profile.evacuated.or(self.caller.facility),
            opened: self.moment,
        })
    }

    pub(crate) fn add_incident_patients(
        &mut self,
        operation: &AddIncidentPatients,
    ) -> Result<Done, Rejection> {
        let author = self.require_role(&STAFF_ROLES)?;
        let incident = match &operation.target {
            IncidentTarget::Ongoing(id) => self.ongoing_incident(*id, author)?,
            IncidentTarget::Opening(profile) => self.new_incident(profile, author)?,
        };
        let patients = &operation.patients;
        let earlier = self.memberships(incident.id).count();
        let room = usize::from(INCIDENT_PATIENTS_MAX) - earlier;
        if !(1..=room).contains(&patients.len()) || !incident.is_open(self.moment) {
            return Err(Rejection::IncidentLimit);
        }
        let near = Some(incident.profile.site);
        for (index, patient) in patients.iter().enumerate() {
            let need = Need { near, ..patient.need };
            if matches!(need.kind, NeedKind::Slot { .. }) || !need.is_valid() {
                return Err(Rejection::OutOfBounds { bound: Limit::Need });
            }
            let is_repeated = patients[..index].iter().any(|it| it.person == patient.person);
            if is_repeated || self.people.contains_key(&patient.person) {
                return Err(Rejection::PersonTaken);
            }
        }
        if let Some(facility) = incident.profile.evacuated
            && earlier == 0
        {
            let target = SuspensionTarget::AllIntake;
            let reason = SuspensionReason::Building;
            self.suspend(&Suspend { facility, target, reason, seconds: SUSPENSION_SECONDS_MAX })?;
        }

        let first = ReferralId(self.next_referral);
        for patient in patients {
            self.insert_person(patient.person, PersonStatus::Unidentified, None)?;
            let request = RequestReferral {
                origin: incident.profile.evacuated,
                person: Some(patient.person),
                need: Need { near, ..patient.need },
                triage: Some(patient.triage),
                suggested: None,
                known_at: None,
                initial_offering: patient.initial_offering.clone(),
                summary: None,
                allow_conflict: None,
            };
            let number = self.memberships(incident.id).count() as u16 + 1;
            let member = Arc::new(IncidentMember { incident: incident.clone(), number });
            let id = ReferralId(self.next_referral);
            self.next_referral += 1;
            let referral = self.new_referral(&request, author, request.person);
            self.referrals.insert(id, referral);
            self.change_referral(id, |referral| referral.member = Some(member));
            if patient.deceased == Some(true) {
                self.note_death_effects(patient.person);
                self.close_referral(id, CloseReason::Died);
                self.on_death(patient.person);
            } else {
                self.apply_initial_offering(id, &request.initial_offering);
            }
        }
        Ok(self.referral_result(first))
    }

    /// Returns an open or closed referral to a staff member.
    pub(super) fn referral_for_staff(&self, id: ReferralId) -> Result<&Referral, Rejection> {
        self.require_role(&STAFF_ROLES)?;
        match self.referrals.get(&id) {
            Some(referral) => Ok(referral),
            None if id.0 < self.next_referral => Err(Rejection::Forgotten),
            None => Err(Rejection::UnknownReferral),
        }
    }

    pub(crate) fn identify_patient(
        &mut self,
        operation: &IdentifyPatient,
    ) -> Result<Done, Rejection> {
        let referral = self.referral_for_staff(operation.referral)?;
        let person = self.wristband_patient(referral).ok_or(Rejection::AlreadyIdentified)?;
        let done = self.give_identity(person, operation)?;

        let stated_age = self.replace_casualty_age(operation.referral, operation.age);
        if stated_age.is_some() {
            self.update_escalation(operation.referral);
        }
        self.change_identification(person, |it| {
            it.stated_age = stated_age;
            it.referrals.retain(|id| *id != operation.referral);
            it.referrals.push(operation.referral);
        });
        Ok(done)
    }

    fn give_identity(
        &mut self,
        person: PersonId,
        operation: &IdentifyPatient,
    ) -> Result<Done, Rejection> {
        let status = PersonStatus::Registered;
        let mut after = self.clone();
        let into = match (operation.identity, operation.register_as) {
            (PatientIdentity::Known(into), _) => into,
            (PatientIdentity::Unregistered(link), Some(into)) => {
                after.insert_person(into, status, None)?;
                after.link_person(&LinkPerson::new(into, link))?;
                into
            }
            (PatientIdentity::Unregistered(link), None) => {
                self.link_person(&LinkPerson::new(person, link))?;
                return self.register_person(&RegisterPerson { person, status, link: Some(link) });
            }
        };

        let done = after.merge_persons(&MergePersons { duplicate: person, into })?;
        *self = after;
        Ok(done)
    }

    pub(crate) fn undo_identification(
        &mut self,
        operation: &UndoIdentification,
    ) -> Result<Done, Rejection> {
        self.referral_for_staff(operation.referral)?;
        let patient =
            self.identified_casualty(operation.referral).ok_or(Rejection::NothingToCorrect)?;
        let person = self.resolve_person(patient)?;
        let was_inherited = self.has_inherited_death(person);
        let patient_died = self.people[&patient].dead;

        self.separate(patient);
        Ok(if self.people[&person].dead && !patient_died {
            self.undo_death(patient)
        } else if was_inherited && self.dead_patients_of(person).is_empty() {
            self.undo_death(person)
        } else {
            Done::Person(patient)
        })
    }

    pub(crate) fn undo_referral_death(
        &mut self,
        operation: &UndoReferralDeath,
    ) -> Result<Done, Rejection> {
        let id = operation.referral;
        let referral = self.referral_for_staff(id)?;
        let has_died = referral.stage == Stage::Closed(CloseReason::Died);
        let person = referral
            .person
            .and_then(|it| self.resolve_person(it).ok())
            .filter(|it| has_died && self.referrals_ended_by_death(*it).contains(&id))
            .ok_or(Rejection::NothingToCorrect)?;
        if operation.mistake.is_empty() {
            return Err(Rejection::ReasonMissing);
        }

        let is_own = referral.person == Some(person) && self.identified_casualty(id).is_none();
        Ok(if is_own { self.undo_own_death(person) } else { self.undo_death(person) })
    }
}
