//! Tells an identified patient's care and death from those of the person whose identity they got,
//! because that identity may be wrong.

use crate::events::EventKind;
use crate::model::{
    AgeGroup, Author, CloseReason, DetailField, FacilityId, Feature, Identification, NeedKind,
    Person, PersonId, PersonStatus, ReferralId, Role, Stage, Status,
};
use crate::state::{ApplyContext, State};
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Iterates over the records of the patients who were identified as this person.
    pub fn identifications_of(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = (PersonId, &Identification)> {
        self.ids_of(person).filter_map(|id| Some((id, self.people.record(id)?.identification()?)))
    }

    /// Returns those of them who were reported dead, in ID order.
    pub fn dead_patients_of(&self, person: PersonId) -> Vec<PersonId> {
        let mut ids: Vec<_> = self.identifications_of(person).map(|(id, _)| id).collect();
        ids.retain(|id| self.people.record(*id).is_some_and(Person::has_died));
        ids.sort_unstable();
        ids
    }

    /// Whether a person is recorded as dead only because a patient with their identity died.
    pub fn has_inherited_death(&self, person: PersonId) -> bool {
        let dead = self.dead_patients_of(person);
        self.identifications_of(person).any(|(id, it)| dead.contains(&id) && !it.person_had_died)
    }

    /// Returns the own record of an incident's patient, if their identification can be undone.
    pub fn identified_casualty(&self, id: ReferralId) -> Option<PersonId> {
        let referral = self.referrals.records.get(id.0)?;
        referral.incident()?;
        let person = referral.person?;
        self.identifications_of(person)
            .find(|(record, it)| *record == person || it.referrals.contains(&id))
            .map(|(record, _)| record)
    }

    /// Returns the ID under which a person's place is booked. A casualty's places stay under their
    /// own record, so that they and their history leave with it.
    pub fn booking_person(
        &self,
        referral: Option<ReferralId>,
        person: Option<PersonId>,
    ) -> Option<PersonId> {
        referral.and_then(|id| self.identified_casualty(id)).or(person)
    }

    /// Returns the casualty whom a facility means by this ID of a person: the one whose own ID it
    /// is, or whom it has received, even if it has since discharged them.
    pub fn casualty_treated_at(&self, person: PersonId, facility: FacilityId) -> Option<PersonId> {
        let was_received = |id: ReferralId| {
            self.referrals.records.get(id.0).is_some_and(|referral| {
                let destination = match referral.stage {
                    Stage::Closed(CloseReason::Discharged) => referral
                        .acceptance()
                        .and_then(|offer| self.services.get(offer.service.0.into()))
                        .map(|ward| ward.facility),
                    _ => self.booked_facility_of(referral),
                };
                referral.stage >= Stage::Arrived
                    && destination.map(|id| self.surviving_facility(id)) == Some(facility)
            })
        };

        let referrals = self.identifications_of(person).flat_map(|(_, it)| &it.referrals);
        let meant = referrals.filter_map(|id| {
            self.identified_casualty(*id).filter(|own| *own == person || was_received(*id))
        });
        meant.min()
    }

    /// Whether merging `patient` into `person` is an identification that can be undone.
    pub fn is_reversible_merge(&self, patient: PersonId, person: PersonId) -> bool {
        let (Ok((_, patient)), Ok((_, person))) =
            (self.people.person(patient), self.people.person(person))
        else {
            return false;
        };
        self.level.supports(Feature::IdentificationUndo)
            && patient.status == PersonStatus::Unidentified
            && person.status != PersonStatus::Unidentified
            && patient.merged_from().is_empty()
            && patient.affiliations().next().is_none()
    }

    /// Changes a patient's identification, if they have one.
    pub fn update_identification(
        &mut self,
        id: PersonId,
        change: impl FnOnce(&mut Identification),
    ) {
        if self.people.record(id).and_then(Person::identification).is_some() {
            self.people.update(id, |record| {
                if let Some(identification) = &mut record.extras_mut().identification {
                    change(Arc::make_mut(identification));
                }
            });
        }
    }

    /// Replaces the age group of a casualty's bed, and returns the former one.
    pub fn replace_casualty_age(&mut self, id: ReferralId, new: AgeGroup) -> Option<AgeGroup> {
        self.referrals.records.get(id.0)?.incident()?;
        self.update_referral(id, |referral| {
            let NeedKind::Bed { age, .. } = &mut referral.need.kind else { return None };
            // Offers that were planned for the former age must be rejected.
            referral.round += 1;
            Some(core::mem::replace(age, new))
        })
    }

    /// Makes a person's identifications and merges final, which destroys the tokens and details
    /// that they list, and forgets whom the person resembles.
    pub fn erase_identifications(&mut self, person: PersonId) {
        for id in self.ids_of(person).collect::<Vec<_>>() {
            self.people.update(id, |record| {
                let Some(extras) = record.extras.as_mut().map(Arc::make_mut) else { return };
                extras.identification = None;
                extras.merge = None;
                extras.different_people = None;
            });
        }
    }

    /// Clears the death of a person, and of the patients who were identified as them.
    pub fn clear_death(&mut self, person: PersonId) {
        let patients: Vec<_> = self.identifications_of(person).map(|(id, _)| id).collect();
        for id in patients.into_iter().chain([person]) {
            self.people.update(id, |record| record.set_death(None));
            self.update_identification(id, |it| it.person_had_died = false);
        }
    }
}

impl ApplyContext<'_> {
    /// Describes a merge that is about to happen, if it can be undone.
    pub fn describe_identification(
        &self,
        patient: PersonId,
        person: PersonId,
    ) -> Option<Identification> {
        let state = &*self.state;
        if !state.is_reversible_merge(patient, person) {
            return None;
        }

        let open = state.referrals.open_referrals_of(patient).map(|(id, _)| id);
        let ended = state.referrals_ended_by_death(patient).map(|ended| ended.id);
        let has = |id, field| state.details.get(id).is_some_and(|record| record.has(field));
        let is_new = |field: &DetailField| has(patient, *field) && !has(person, *field);
        Some(Identification {
            referrals: open.chain(ended).collect(),
            links: state.people.record(patient)?.links().copied().collect(),
            consents: state.legal_bases.consents_of(patient).map(|(id, _)| id).collect(),
            orders: state.legal_bases.orders_of(patient).map(|(id, _)| id).collect(),
            fields: DetailField::ALL.into_iter().filter(is_new).collect(),
            person_had_died: state.people.record(person)?.has_died()
                && !state.has_inherited_death(person),
            outsider: self.outsider_to(person),
            stated_age: None,
        })
    }

    /// Returns the caller, unless they are an operator or their institution covers the person.
    pub fn outsider_to(&self, person: PersonId) -> Option<Author> {
        let author = self.author.filter(|author| author.role != Role::Operator)?;
        let own = self.caller.facility.and_then(|id| self.state.institution_of(id).ok());
        let patient = self.state.patient(Some(person), self.moment).ok().flatten();
        let is_covered = patient.is_some_and(|patient| {
            patient.covering_institutions().any(|(code, _)| Some(code) == own)
        });
        (!is_covered).then_some(author)
    }

    /// Returns the casualty whom the caller means by this ID of a person: the one whose own ID it
    /// is, or who has arrived at the caller's facility.
    pub fn casualty_meant_by(&self, person: PersonId) -> Option<PersonId> {
        let state = &*self.state;
        let is_here = |casualty| {
            state.live_commitments_of_person(person).any(|id| {
                let stay = state.commitments.get(id.0);
                stay.is_some_and(|it| it.person == Some(casualty) && it.status == Status::Arrived)
                    && self.facility_of(id) == self.caller.facility
            })
        };
        let referrals = state.identifications_of(person).flat_map(|(_, it)| &it.referrals);
        let casualties = referrals.filter_map(|id| state.identified_casualty(*id));
        casualties.filter(|id| *id == person || is_here(*id)).min()
    }

    /// Notes that the death that is about to be recorded is this casualty's.
    pub fn note_casualty_death(&mut self, casualty: PersonId) {
        let now = self.moment;
        self.state.people.update(casualty, |record| record.set_death(Some(now)));
        self.emit(None, EventKind::PersonDied { person: casualty, mistake: None });
    }
}
