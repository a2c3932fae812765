//! The patient registry: people, their identifier links, and merges.

pub(crate) mod affiliations;
pub(crate) mod belonging;
pub(crate) mod credentials;
pub(crate) mod envelopes;
pub(crate) mod representations;

use super::catalogue::stranded;
use super::{Mistake, Model};
use ledger::limits::{
    AFFILIATIONS_PER_PERSON_MAX, CONSENTS_PER_PERSON_MAX, LINKS_PER_PERSON_MAX,
    MERGED_PER_PERSON_MAX, ORDERS_KEPT_PER_PERSON_MAX,
};
use ledger::model::{
    Affiliation, Author, BasisKind, CalendarOwner, CloseReason, CommitmentId, Credential, Feature,
    InstitutionCode, Link, Moment, PersonId, Role, Standing,
};
use ledger::operations::{ErasePerson, LinkPerson, MergePersons, RegisterPerson, UnlinkPerson};
use ledger::{Bound, Done, Refusal};
use std::collections::BTreeMap;

/// A registered person.
#[derive(Clone, Debug)]
pub struct Person {
    /// The registration status.
    pub standing: Standing,
    /// The identifier tokens that resolve to this person.
    pub links: Vec<Link>,
    /// The affiliation with each institution.
    pub affiliations: BTreeMap<InstitutionCode, Affiliation>,
    /// The person's newest credential.
    pub credential: Option<Credential>,
    /// The person that this record was merged into.
    pub merged_into: Option<PersonId>,
    /// Whether the person has died.
    pub dead: bool,
}

impl Model {
    /// Resolves a person number through merges. Fails for an unknown or erased person.
    pub(super) fn who(&self, id: PersonId) -> Result<PersonId, Refusal> {
        let person = self.people.get(&id).ok_or(Refusal::UnknownPerson)?;
        match person.merged_into {
            Some(into) => self.who(into),
            None if person.standing == Standing::Erased => Err(Refusal::PersonErased),
            None => Ok(id),
        }
    }

    /// Returns the person that a link resolves to.
    #[must_use]
    pub fn led_to(&self, link: &Link) -> Option<PersonId> {
        let mut people = self.people.iter();
        people.find(|(_, person)| person.links.contains(link)).map(|(id, _)| *id)
    }

    /// Returns all records that were merged into this person.
    #[must_use]
    pub fn merged_into(&self, id: PersonId) -> Vec<PersonId> {
        let people = self.people.iter();
        let found = people.filter(|(one, p)| p.merged_into.is_some() && self.end_of(**one) == id);
        found.map(|(one, _)| *one).collect()
    }

    /// Returns the record at the end of a chain of merges.
    pub(super) fn end_of(&self, id: PersonId) -> PersonId {
        self.people[&id].merged_into.map_or(id, |into| self.end_of(into))
    }

    pub(super) fn change_person(&mut self, id: PersonId, change: impl FnOnce(&mut Person)) {
        if let Some(person) = self.people.get_mut(&id) {
            change(person);
        }
    }

    pub(super) fn enter(
        &mut self,
        id: PersonId,
        standing: Standing,
        link: Option<Link>,
    ) -> Result<(), Refusal> {
        if self.people.contains_key(&id) {
            return Err(Refusal::PersonTaken);
        }
        let person = Person {
            standing,
            links: link.into_iter().collect(),
            affiliations: BTreeMap::new(),
            credential: None,
            merged_into: None,
            dead: false,
        };
        self.people.insert(id, person);
        Ok(())
    }

    pub(super) fn register_person(&mut self, act: &RegisterPerson) -> Result<Done, Refusal> {
        if act.standing == Standing::Merged || act.standing == Standing::Erased {
            return Err(Refusal::PersonErased);
        }
        if let Some(known) = act.link.and_then(|link| self.led_to(&link)) {
            // Registering a temporary person by their link makes them fully registered.
            if act.standing == Standing::Registered && is_temporary(self.people[&known].standing) {
                self.change_person(known, |person| person.standing = act.standing);
            }
            return Ok(Done::Person(known));
        }
        self.enter(act.person, act.standing, act.link)?;
        Ok(Done::Person(act.person))
    }

    pub(super) fn link_person(&mut self, act: &LinkPerson) -> Result<Done, Refusal> {
        let id = self.who(act.person)?;
        match self.led_to(&act.link) {
            Some(known) if known == id => return Ok(Done::Person(id)),
            Some(_) => return Err(Refusal::PersonTaken),
            None => {}
        }
        if self.people[&id].links.len() == LINKS_PER_PERSON_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Links });
        }
        self.change_person(id, |person| person.links.push(act.link));
        Ok(Done::Person(id))
    }

    pub(super) fn unlink_person(&mut self, act: &UnlinkPerson) -> Result<Done, Refusal> {
        if act.links.len() > LINKS_PER_PERSON_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Links });
        }
        let id = self.who(act.person)?;
        let others = self.people.iter().filter(|(other, _)| **other != id);
        if others.flat_map(|(_, person)| &person.links).any(|link| act.links.contains(link)) {
            return Err(Refusal::PersonTaken);
        }
        self.change_person(id, |person| person.links.retain(|link| !act.links.contains(link)));
        Ok(Done::Person(id))
    }

    pub(super) fn merge_persons(&mut self, act: &MergePersons) -> Result<Done, Refusal> {
        let patient = |author: Author| matches!(author.role, Role::Citizen | Role::Auditor);
        if self.level.supports(Feature::OwnershipChecks) && self.author.is_some_and(patient) {
            return Err(Refusal::RoleMissing);
        }
        let (from, into) = (self.who(act.duplicate)?, self.who(act.into)?);
        if from == into {
            return Err(Refusal::SamePerson);
        }
        let (duplicate, person) = (self.people[&from].clone(), self.people[&into].clone());
        if is_temporary(person.standing) && !is_temporary(duplicate.standing) {
            return Err(Refusal::PersonTemporary);
        }
        if let Some(bound) = self.too_much_of_one(from, into) {
            return Err(Refusal::OutOfBounds { bound });
        }

        self.void_credential(from);
        self.change_person(into, |person| {
            person.links.extend(&duplicate.links);
            for (code, affiliation) in &duplicate.affiliations {
                person.affiliations.entry(*code).or_insert(*affiliation);
            }
            person.dead |= duplicate.dead;
        });
        self.change_person(from, |person| {
            person.standing = Standing::Merged;
            person.links.clear();
            person.affiliations.clear();
            person.merged_into = Some(into);
        });
        let papers = !self.errs(Mistake::MergeLosesConsents);
        self.consents.values_mut().filter(|c| c.person == from && papers).for_each(|consent| {
            consent.person = into;
        });
        self.orders.values_mut().filter(|o| o.person == from).for_each(|order| {
            order.person = into;
        });
        self.asked.values_mut().filter(|r| r.person == from).for_each(|request| {
            request.person = into;
        });
        let theirs = if self.errs(Mistake::MergeLosesReferrals) {
            Vec::new()
        } else {
            self.referrals_of(from)
        };
        for referral in theirs {
            self.change_referral(referral, |known| known.person = Some(into));
        }
        Ok(Done::Person(into))
    }

    /// Returns the limit that merging two records would exceed, if any.
    fn too_much_of_one(&self, from: PersonId, into: PersonId) -> Option<Bound> {
        let both = [from, into].map(|id| &self.people[&id]);
        let sum = |count: fn(&Person) -> usize| both.iter().map(|p| count(p)).sum::<usize>();
        let ours = |id: PersonId| id == from || id == into;
        let consents = self.consents.values().filter(|consent| ours(consent.person)).count();
        let orders = self.orders.values().filter(|order| ours(order.person)).count();
        let merged = self.merged_into(from).len() + self.merged_into(into).len();
        if sum(|person| person.links.len()) > LINKS_PER_PERSON_MAX {
            Some(Bound::Links)
        } else if sum(|person| person.affiliations.len()) > AFFILIATIONS_PER_PERSON_MAX {
            Some(Bound::Affiliations)
        } else if merged + 1 > MERGED_PER_PERSON_MAX {
            Some(Bound::Merges)
        } else if consents > CONSENTS_PER_PERSON_MAX {
            Some(Bound::Consents)
        } else if orders > ORDERS_KEPT_PER_PERSON_MAX {
            Some(Bound::Orders)
        } else {
            None
        }
    }

    pub(super) fn erase_person(&mut self, act: &ErasePerson) -> Result<Done, Refusal> {
        let owning = self.level.supports(Feature::OwnershipChecks);
        let role = self.author.map(|author| author.role);
        if owning && !matches!(role, Some(Role::Citizen | Role::Operator)) {
            return Err(Refusal::RoleMissing);
        }
        let id = self.who(act.person)?;
        if owning {
            self.word_of(Some(id), &[])?;
        }
        let theirs = |number: &u64, person: PersonId| (person == id).then_some(*number);
        let consents = self.consents.iter().filter_map(|(number, c)| theirs(&number.0, c.person));
        let orders = self.orders.iter().filter_map(|(number, o)| theirs(&number.0, o.person));
        let asked = self.asked.iter().filter_map(|(number, r)| theirs(&number.0, r.person));
        let rights = consents
            .map(|number| (BasisKind::Consent, number))
            .chain(orders.map(|number| (BasisKind::JudicialOrder, number)))
            .chain(asked.map(|number| (BasisKind::ConsentRequest, number)));
        let resting: Vec<_> =
            rights.flat_map(|(kind, number)| self.resting_on(kind, number)).collect();
        stranded(&resting)?;

        self.calendars.remove(&CalendarOwner::OfPerson { person: id });
        let now = self.moment;
        self.void_credential(id);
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
        self.asked.retain(|_, request| request.person != id);
        let sealed: Vec<CommitmentId> = self.envelopes.keys().copied().collect();
        for one in sealed {
            let whose = self.commitments.get(&one).and_then(|booking| booking.person);
            if whose.is_some_and(|who| self.people.contains_key(&who) && self.end_of(who) == id) {
                self.envelopes.remove(&one);
            }
        }
        for referral in self.referrals_of(id) {
            self.close_referral(referral, CloseReason::Withdrawn);
        }
        self.change_person(id, |person| {
            person.standing = Standing::Erased;
            person.links.clear();
            person.affiliations.clear();
        });
        Ok(Done::Plain)
    }
}

const fn is_temporary(standing: Standing) -> bool {
    matches!(standing, Standing::Newborn | Standing::Foreigner | Standing::Unidentified)
}
