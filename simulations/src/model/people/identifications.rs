//! Identifications of unidentified patients, and how a wrong one is undone.

use crate::model::Model;
use ledger::Done;
use ledger::model::{
    Action, AgeGroup, AttachmentParent, BasisKind, Case, CloseReason, FacilityId, Identification,
    NeedKind, PersonId, PersonStatus, ReferralId, Stage, Status,
};
use std::sync::Arc;

impl Model {
    fn identifications_of(&self, person: PersonId) -> Vec<(PersonId, &Identification)> {
        let all =
            self.people.iter().filter_map(|(id, it)| Some((*id, it.identification.as_ref()?)));
        all.filter(|(id, _)| self.resolve_person(*id) == self.resolve_person(person)).collect()
    }

    pub(crate) fn change_identification(
        &mut self,
        id: PersonId,
        change: impl FnOnce(&mut Identification),
    ) {
        if let Some(it) = self.people.get_mut(&id).and_then(|it| it.identification.as_mut()) {
            change(it);
        }
    }

    pub(crate) fn identified_casualty(&self, id: ReferralId) -> Option<PersonId> {
        let person = self.referrals.get(&id).filter(|it| it.incident().is_some())?.person?;
        let mut all = self.identifications_of(person).into_iter();
        all.find(|(own, it)| *own == person || it.referrals.contains(&id)).map(|(own, _)| own)
    }

    pub(crate) fn may_be_different_patients(&self, one: ReferralId, other: ReferralId) -> bool {
        self.identified_casualty(one) != self.identified_casualty(other)
            && !self.same_sender(&self.referrals[&one], &self.referrals[&other])
    }

    pub(crate) fn dead_patients_of(&self, person: PersonId) -> Vec<PersonId> {
        let ids = self.identifications_of(person).into_iter().map(|(id, _)| id);
        ids.filter(|id| self.people[id].dead).collect()
    }

    pub(crate) fn has_inherited_death(&self, person: PersonId) -> bool {
        let all = self.identifications_of(person);
        all.iter().any(|(id, it)| self.people[id].dead && !it.person_had_died)
    }

    pub(crate) fn referrals_ended_by_death(&self, person: PersonId) -> Vec<ReferralId> {
        let ids = self.merged_from(person).into_iter().chain([person]);
        let effects = ids.filter_map(|id| self.people[&id].death_effects.as_ref());
        effects.flat_map(|it| &it.referrals).map(|ended| ended.id).collect()
    }

    pub(crate) fn casualty_meant_by(&self, person: PersonId) -> Option<PersonId> {
        let is_here = |casualty| {
            let own = self.commitments.values().filter(|it| it.person == Some(casualty));
            own.filter(|it| it.status == Status::Arrived)
                .filter_map(|it| self.service_of(it.place))
                .any(|ward| Some(self.services[&ward].facility) == self.caller.facility)
        };
        let referrals =
            self.identifications_of(person).into_iter().flat_map(|(_, it)| &it.referrals);
        let casualties = referrals.filter_map(|id| self.identified_casualty(*id));
        casualties.filter(|id| *id == person || is_here(*id)).min()
    }

    pub(crate) fn casualty_treated_at(&self, person: PersonId, at: FacilityId) -> Option<PersonId> {
        let mut casualties = Vec::new();
        for &referral in self.identifications_of(person).iter().flat_map(|(_, it)| &it.referrals) {
            let Some(casualty) = self.identified_casualty(referral) else { continue };
            let parties = self.attachment_parties(AttachmentParent::ToReferral { referral });
            let was_received = self.referrals[&referral].stage >= Stage::Arrived
                && parties.is_ok_and(|(_, [_, receiver])| receiver == Some(at));
            let record = &self.referrals[&referral];
            let was_discharged = record.stage == Stage::Closed(CloseReason::Discharged)
                && record.acceptance().is_some_and(|offer| {
                    self.surviving_facility(self.services[&offer.service].facility) == at
                });
            if casualty == person || was_received || was_discharged {
                casualties.push(casualty);
            }
        }
        casualties.into_iter().min()
    }

    pub(crate) fn replace_casualty_age(
        &mut self,
        id: ReferralId,
        new: Option<AgeGroup>,
    ) -> Option<AgeGroup> {
        let mut kind = self.referrals.get(&id).filter(|it| it.incident().is_some())?.need.kind;
        let NeedKind::Bed { age, .. } = &mut kind else { return None };
        let former = std::mem::replace(age, new?);
        self.change_referral(id, |referral| {
            referral.need.kind = kind;
            referral.round += 1;
        });
        Some(former)
    }

    pub(crate) fn mark_dead(&mut self, casualty: Option<PersonId>) {
        if let Some(casualty) = casualty {
            self.change_person(casualty, |record| record.dead = true);
        }
    }

    pub(super) fn describe_identification(
        &self,
        from: PersonId,
        into: PersonId,
    ) -> Option<Identification> {
        let patient = &self.people[&from];
        let is_reversible = self.level.0 >= 11
            && patient.status == PersonStatus::Unidentified
            && self.people[&into].status != PersonStatus::Unidentified
            && patient.affiliations.is_empty()
            && self.merged_from(from).is_empty();
        let consents = self.consents.iter().filter(|(_, it)| it.person == from);
        let orders = self.orders.iter().filter(|(_, it)| it.person == from);
        let known = self.stored_fields(into);
        let fields = self.stored_fields(from).into_keys().filter(|it| !known.contains_key(it));
        is_reversible.then(|| Identification {
            referrals: [self.referrals_of(from), self.referrals_ended_by_death(from)].concat(),
            links: patient.links.clone(),
            consents: consents.map(|(id, _)| *id).collect(),
            orders: orders.map(|(id, _)| *id).collect(),
            fields: fields.collect(),
            person_had_died: self.people[&into].dead && !self.has_inherited_death(into),
            // Only the gateway reads this.
            outsider: None,
            stated_age: None,
        })
    }

    /// Undoes a person's death, but not that of the patients who were identified as them.
    pub(crate) fn undo_own_death(&mut self, person: PersonId) -> Done {
        let patients = self.dead_patients_of(person);
        patients.iter().for_each(|patient| self.separate(*patient));
        let mut done = self.undo_death(person);
        if let Done::DeathUndone(undone) = &mut done {
            let closed = patients.into_iter().flat_map(|id| self.referrals_ended_by_death(id));
            Arc::make_mut(undone).lost_referrals.extend(closed);
        }
        done
    }

    pub(crate) fn separate(&mut self, patient: PersonId) {
        let Some(note) = self.people[&patient].identification.clone() else { return };
        let person = self.merge_target(patient);
        let dead = self.people[&person].dead;
        let (own, rest) = self.people[&person].links.iter().partition(|it| note.links.contains(it));
        self.change_person(person, |record| record.links = rest);
        self.change_person(patient, |record| {
            record.status = PersonStatus::Unidentified;
            record.merged_into = None;
            record.identification = None;
            record.links = own;
            record.dead = dead;
        });

        self.return_records(patient, &note);
        self.return_death_effects(person, patient, &note);
        self.remove_details(person, &note.fields);
        self.recheck_reservations(patient, |_| true);
        self.recheck_reservations(person, |it| it.basis.is_some());
        self.review_bases(patient, &note);
        for id in [patient, person] {
            self.revoke_links_about(id);
            self.withdraw_duplicates(id);
        }
    }

    fn return_records(&mut self, patient: PersonId, note: &Identification) {
        for id in &note.consents {
            self.consents.entry(*id).and_modify(|it| it.person = patient);
        }
        for id in &note.orders {
            self.orders.entry(*id).and_modify(|it| it.person = patient);
        }
        for &referral in &note.referrals {
            self.replace_casualty_age(referral, note.stated_age);
            self.change_referral(referral, |it| it.person = Some(patient));
            for file in self.care.attachments.values_mut() {
                if file.parent == (AttachmentParent::ToReferral { referral }) {
                    file.person = patient;
                }
            }
        }
        for (case, summary) in &mut self.summaries {
            let owner = match case {
                Case::OfCommitment { commitment } => self.commitments[commitment].person,
                Case::OfReferral { referral } => self.referrals[referral].person,
            };
            if owner == Some(patient) {
                summary.person = owner;
            }
        }
    }

    fn return_death_effects(&mut self, person: PersonId, patient: PersonId, note: &Identification) {
        for id in [vec![person], self.merged_from(person)].concat() {
            let Some(mut rest) = self.people[&id].death_effects.clone() else { continue };
            let mut own = self.people[&patient].death_effects.clone().unwrap_or_default();
            own.referrals
                .extend(rest.referrals.extract_if(.., |it| note.referrals.contains(&it.id)));
            own.bookings.extend(rest.bookings.extract_if(.., |ended| {
                self.commitments.get(&ended.group).is_some_and(|it| it.person == Some(patient))
                    || own.referrals.iter().any(|it| it.commitment == Some(ended.group))
            }));
            own.waiting.extend(rest.waiting.extract_if(.., |it| it.entry.person == patient));
            own.lines.extend(rest.lines.extract_if(.., |ended| {
                self.care.lines.get(&ended.id).is_some_and(|line| line.person == patient)
            }));
            self.change_person(id, |record| record.death_effects = Some(rest));
            self.change_person(patient, |record| record.death_effects = Some(own));
        }
    }

    fn review_bases(&mut self, patient: PersonId, note: &Identification) {
        let own = self.commitments.iter().filter(|(_, it)| it.person == Some(patient));
        for id in own.map(|(id, _)| *id).collect::<Vec<_>>() {
            let action = match self.commitments.get(&id).map(|it| it.status) {
                Some(Status::Held) => Action::Book,
                Some(Status::Booked | Status::Arrived) => Action::Receive,
                Some(Status::Ended(_)) | None => continue,
            };
            match self.recheck_basis(id, action) {
                Ok(basis) => self.set_basis(id, basis),
                Err(_) if action == Action::Receive => self.keep_booking(id),
                Err(_) => {
                    self.withdraw_group(id);
                }
            }
        }
        for id in &note.consents {
            self.on_basis_ended(BasisKind::Consent, id.0, None);
        }
        for id in &note.orders {
            self.on_basis_ended(BasisKind::JudicialOrder, id.0, None);
        }
    }
}
