//! The patient registry: people, their identifier links, and merges.

pub(crate) mod affiliations;
mod authority;
pub(crate) mod credentials;
pub(crate) mod deaths;
pub(crate) mod details;
pub(crate) mod envelopes;
mod identifications;
pub(crate) mod ownership;
mod registrations;
pub(crate) mod representations;
mod sign_in_codes;

use super::catalogue::reject_if_live;
use super::{Model, ModelMutant};
use ledger::limits::{
    AFFILIATIONS_PER_PERSON_MAX, CONSENTS_PER_PERSON_MAX, DUPLICATES_PER_PERSON_MAX,
    LINKS_PER_PERSON_MAX, ORDERS_RETAINED_PER_PERSON_MAX,
};
use ledger::model::{
    Affiliation, Author, BasisKind, CalendarOwner, CloseReason, CommitmentId, Credential,
    DeathEffects, Feature, Identification, IdentityChange, IdentityProposal, InstitutionCode, Link,
    Moment, PersonId, PersonStatus, Role,
};
use ledger::operations::{ErasePerson, LinkPerson, MergePersons, RegisterPerson, UnlinkPerson};
use ledger::{Done, Limit, Rejection};
use std::collections::BTreeMap;

/// A registered person.
#[derive(Clone, Debug)]
pub struct Person {
    /// The registration status.
    pub status: PersonStatus,
    /// The identifier tokens that resolve to this person.
    pub links: Vec<Link>,
    /// The affiliation with each institution.
    pub affiliations: BTreeMap<InstitutionCode, Affiliation>,
    /// The person's newest credential (health card).
    pub credential: Option<Credential>,
    /// The person that this record was merged into.
    pub merged_into: Option<PersonId>,
    /// Whether the person has died.
    pub dead: bool,
    /// What their death ended.
    pub death_effects: Option<DeathEffects>,
    /// For a merged unidentified patient, what their record had.
    pub identification: Option<Identification>,
    /// The change of identity that waits for a second staff member.
    pub proposal: Option<IdentityProposal>,
}

impl Model {
    /// Resolves a person number through merges. Fails for an unknown or erased person.
    pub(super) fn resolve_person(&self, id: PersonId) -> Result<PersonId, Rejection> {
        let person = self.people.get(&id).ok_or(Rejection::UnknownPerson)?;
        match person.merged_into {
            Some(into) => self.resolve_person(into),
            None if person.status == PersonStatus::Erased => Err(Rejection::PersonErased),
            None => Ok(id),
        }
    }

    /// Returns the person who has this `link`, the keyed token of a personal identifier such as a
    /// CURP.
    #[must_use]
    pub fn person_by_link(&self, link: &Link) -> Option<PersonId> {
        let mut people = self.people.iter();
        people.find(|(_, person)| person.links.contains(link)).map(|(id, _)| *id)
    }

    /// Returns all records that were merged into this person.
    #[must_use]
    pub fn merged_from(&self, id: PersonId) -> Vec<PersonId> {
        let people = self.people.iter();
        let found =
            people.filter(|(entry, p)| p.merged_into.is_some() && self.merge_target(**entry) == id);
        found.map(|(entry, _)| *entry).collect()
    }

    /// Returns the record at the end of a chain of merges.
    pub(super) fn merge_target(&self, id: PersonId) -> PersonId {
        self.people[&id].merged_into.map_or(id, |into| self.merge_target(into))
    }

    pub(crate) fn change_person(&mut self, id: PersonId, change: impl FnOnce(&mut Person)) {
        if let Some(person) = self.people.get_mut(&id) {
            change(person);
        }
    }

    pub(super) fn insert_person(
        &mut self,
        id: PersonId,
        status: PersonStatus,
        link: Option<Link>,
    ) -> Result<(), Rejection> {
        if self.people.contains_key(&id) {
            return Err(Rejection::PersonTaken);
        }
        let person = Person {
            status,
            links: link.into_iter().collect(),
            affiliations: BTreeMap::new(),
            credential: None,
            merged_into: None,
            dead: false,
            death_effects: None,
            identification: None,
            proposal: None,
        };
        self.people.insert(id, person);
        Ok(())
    }

    pub(super) fn register_person(
        &mut self,
        operation: &RegisterPerson,
    ) -> Result<Done, Rejection> {
        if operation.status == PersonStatus::Merged || operation.status == PersonStatus::Erased {
            return Err(Rejection::PersonErased);
        }
        if let Some(existing) = operation.link.and_then(|link| self.person_by_link(&link)) {
            // If the identifier token already belongs to a temporary record (newborn, foreigner or
            // unidentified), that record becomes fully registered.
            if operation.status == PersonStatus::Registered
                && is_temporary(self.people[&existing].status)
            {
                self.change_person(existing, |person| person.status = operation.status);
            }
            return Ok(Done::Person(existing));
        }
        self.insert_person(operation.person, operation.status, operation.link)?;
        Ok(Done::Person(operation.person))
    }

    pub(super) fn link_person(&mut self, operation: &LinkPerson) -> Result<Done, Rejection> {
        let id = self.resolve_person(operation.person)?;
        match self.person_by_link(&operation.link) {
            Some(existing) if existing == id => return Ok(Done::Person(id)),
            Some(_) => return Err(Rejection::PersonTaken),
            None => {}
        }
        if self.people[&id].links.len() == LINKS_PER_PERSON_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Links });
        }
        if operation.grants_sign_in == Some(true) {
            if self.awaits_colleague(id, IdentityChange::AddCurp { link: operation.link }) {
                return Ok(Done::Empty);
            }
            self.change_person(id, |person| person.proposal = None);
            if self.end_provisional_authority(id) {
                self.change_person(id, |person| person.status = PersonStatus::Registered);
            }
        }
        self.change_person(id, |person| person.links.push(operation.link));
        Ok(Done::Person(id))
    }

    pub(super) fn unlink_person(&mut self, operation: &UnlinkPerson) -> Result<Done, Rejection> {
        if operation.links.len() > LINKS_PER_PERSON_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Links });
        }
        let id = self.resolve_person(operation.person)?;
        let others = self.people.iter().filter(|(other, _)| **other != id);
        if others.flat_map(|(_, person)| &person.links).any(|link| operation.links.contains(link)) {
            return Err(Rejection::PersonTaken);
        }
        self.change_person(id, |person| {
            person.links.retain(|link| !operation.links.contains(link))
        });
        Ok(Done::Person(id))
    }

    pub(super) fn merge_persons(&mut self, operation: &MergePersons) -> Result<Done, Rejection> {
        let patient = |author: Author| matches!(author.role, Role::Citizen | Role::Auditor);
        if self.level.supports(Feature::OwnershipChecks) && self.author.is_some_and(patient) {
            return Err(Rejection::RoleMissing);
        }
        let from = self.resolve_person(operation.duplicate)?;
        let into = self.resolve_person(operation.into)?;
        if from == into {
            return Err(Rejection::SamePerson);
        }
        self.check_wristband_merge(from, into)?;
        let duplicate = self.people[&from].clone();
        let person = self.people[&into].clone();
        if is_temporary(person.status) && !is_temporary(duplicate.status) {
            return Err(Rejection::PersonTemporary);
        }
        if let Some(limit) = self.merge_limit_exceeded(from, into) {
            return Err(Rejection::OutOfBounds { bound: limit });
        }

        if duplicate.status != PersonStatus::Unidentified
            && self.awaits_colleague(from, IdentityChange::MergeInto { into })
        {
            return Ok(Done::Empty);
        }

        self.end_provisional_authority(from);
        let identification = self.describe_identification(from, into);
        if self.level.0 >= 10 {
            if duplicate.dead == person.dead {
                self.combine_waiting_entries(from, into);
            } else {
                self.on_death(if person.dead { from } else { into });
            }
        }
        self.revoke_credential(from);
        self.merge_details(from, into);
        self.change_person(into, |person| {
            person.links.extend(&duplicate.links);
            for (code, affiliation) in &duplicate.affiliations {
                person.affiliations.entry(*code).or_insert(*affiliation);
            }
            person.dead |= duplicate.dead;
        });
        self.change_person(from, |person| {
            person.status = PersonStatus::Merged;
            person.links.clear();
            person.affiliations.clear();
            person.merged_into = Some(into);
            person.dead = duplicate.dead;
            person.identification = identification;
            person.proposal = None;
        });
        let moves_consents = !self.has_mutant(ModelMutant::MergeLosesConsents);
        self.consents.values_mut().filter(|c| c.person == from && moves_consents).for_each(
            |consent| {
                consent.person = into;
            },
        );
        self.orders.values_mut().filter(|o| o.person == from).for_each(|order| {
            order.person = into;
        });
        self.consent_requests.values_mut().filter(|r| r.person == from).for_each(|request| {
            request.person = into;
        });
        let own = if self.has_mutant(ModelMutant::MergeLosesReferrals) {
            Vec::new()
        } else {
            self.referrals_of(from)
        };
        for referral in own {
            self.change_referral(referral, |existing| existing.person = Some(into));
        }
        self.withdraw_duplicates(into);
        self.cancel_duplicate_lines(into);
        Ok(Done::Person(into))
    }

    /// Returns the limit that merging two records would exceed, if any.
    fn merge_limit_exceeded(&self, from: PersonId, into: PersonId) -> Option<Limit> {
        let both = [from, into].map(|id| &self.people[&id]);
        let sum = |count: fn(&Person) -> usize| both.iter().map(|p| count(p)).sum::<usize>();
        let ours = |id: PersonId| id == from || id == into;
        let consents = self.consents.values().filter(|consent| ours(consent.person)).count();
        let orders = self.orders.values().filter(|order| ours(order.person)).count();
        let merged = self.merged_from(from).len() + self.merged_from(into).len();
        if sum(|person| person.links.len()) > LINKS_PER_PERSON_MAX {
            Some(Limit::Links)
        } else if sum(|person| person.affiliations.len()) > AFFILIATIONS_PER_PERSON_MAX {
            Some(Limit::Affiliations)
        } else if merged + 1 > DUPLICATES_PER_PERSON_MAX {
            Some(Limit::Merges)
        } else if consents > CONSENTS_PER_PERSON_MAX {
            Some(Limit::Consents)
        } else if orders > ORDERS_RETAINED_PER_PERSON_MAX {
            Some(Limit::Orders)
        } else {
            None
        }
    }

    pub(super) fn erase_person(&mut self, operation: &ErasePerson) -> Result<Done, Rejection> {
        let checks_ownership = self.level.supports(Feature::OwnershipChecks);
        let role = self.author.map(|author| author.role);
        if checks_ownership && !matches!(role, Some(Role::Citizen | Role::Operator)) {
            return Err(Rejection::RoleMissing);
        }
        let id = self.resolve_person(operation.person)?;
        if checks_ownership {
            self.check_acts_for(Some(id), &[])?;
        }
        let own = |number: &u64, person: PersonId| (person == id).then_some(*number);
        let consents = self.consents.iter().filter_map(|(number, c)| own(&number.0, c.person));
        let orders = self.orders.iter().filter_map(|(number, o)| own(&number.0, o.person));
        let requests =
            self.consent_requests.iter().filter_map(|(number, r)| own(&number.0, r.person));
        let bases = consents
            .map(|number| (BasisKind::Consent, number))
            .chain(orders.map(|number| (BasisKind::JudicialOrder, number)))
            .chain(requests.map(|number| (BasisKind::ConsentRequest, number)));
        let dependants: Vec<_> =
            bases.flat_map(|(kind, number)| self.commitments_on_basis(kind, number)).collect();
        reject_if_live(&dependants)?;

        for item in self.valid_representations().iter().filter(|it| it.representative == id) {
            self.end_consents_by([item.person, id], self.moment);
        }
        self.calendars.remove(&CalendarOwner::OfPerson { person: id });
        for merged in self.merged_from(id) {
            self.change_person(merged, |record| record.identification = None);
        }
        self.erase_care(id);
        self.leave_waiting_lists(id);
        self.erase_details(id);
        self.erase_representations(id);
        let now = self.moment;
        self.revoke_credential(id);
        for consent in self.consents.values_mut().filter(|consent| consent.person == id) {
            if consent.revoked == Moment::ZERO {
                consent.revoked = now;
            }
        }
        for order in self.orders.values_mut().filter(|order| order.person == id) {
            if order.ended != Moment::ZERO || order.scope.until <= now {
                (order.issuer, order.case) = Default::default();
            }
        }
        self.consent_requests.retain(|_, request| request.person != id);
        let sealed: Vec<CommitmentId> = self.envelopes.keys().copied().collect();
        for entry in sealed {
            let owner = self.commitments.get(&entry).and_then(|booking| booking.person);
            if owner.is_some_and(|patient| {
                self.people.contains_key(&patient) && self.merge_target(patient) == id
            }) {
                self.envelopes.remove(&entry);
            }
        }
        for referral in self.referrals_of(id) {
            self.close_referral(referral, CloseReason::Withdrawn);
        }
        self.change_person(id, |person| {
            person.status = PersonStatus::Erased;
            person.links.clear();
            person.affiliations.clear();
        });
        Ok(Done::Empty)
    }
}

const fn is_temporary(status: PersonStatus) -> bool {
    matches!(status, PersonStatus::Newborn | PersonStatus::Foreigner | PersonStatus::Unidentified)
}
