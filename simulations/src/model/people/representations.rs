//! Representatives: who may act for a person, and what they may do.

use crate::model::Model;
use ledger::limits::{REPRESENTATION_DAYS_MAX, REPRESENTATIVES_MAX, REPRESENTED_PEOPLE_MAX};
use ledger::model::{
    CitizenSession, Day, Moment, PersonId, Representation, RepresentationKind, Role,
};
use ledger::operations::{ConsentAnswer, EndRepresentation};
use ledger::{Done, Limit, Operation, Rejection};

impl Model {
    /// Returns all valid representations, with person numbers resolved through merges.
    #[must_use]
    pub fn valid_representations(&self) -> Vec<Representation> {
        self.representations.iter().filter_map(|item| self.resolve_representation(item)).collect()
    }

    /// Returns the valid representation with the most authority between two people.
    pub(super) fn representation(
        &self,
        person: PersonId,
        representative: PersonId,
    ) -> Option<Representation> {
        let pair = [self.resolve_person(person).ok()?, self.resolve_person(representative).ok()?];
        let mut matching = self.valid_representations();
        matching.retain(|item| [item.person, item.representative] == pair);
        matching.into_iter().min_by_key(|item| {
            (!item.is_confirmed(), item.kind as u8, u16::MAX - item.until.0, item.witnesses)
        })
    }

    fn resolve_representation(&self, item: &Representation) -> Option<Representation> {
        let both = [
            self.resolve_person(item.person).ok()?,
            self.resolve_person(item.representative).ok()?,
        ];
        let live = both.iter().all(|id| !self.people[id].dead);
        let is_valid = live && both[0] != both[1] && Day::from_moment(self.moment) < item.until;
        is_valid.then_some(Representation { person: both[0], representative: both[1], ..*item })
    }

    /// Removes the representation of `pair` (person, representative), and any representation that
    /// is no longer valid and involves one of `people`.
    pub(super) fn remove_representation(&mut self, pair: [PersonId; 2], people: &[PersonId]) {
        let mut all = self.representations.clone();
        let is_of = |id| self.resolve_person(id).is_ok_and(|id| people.contains(&id));
        all.retain(|item| match self.resolve_representation(item) {
            Some(item) => [item.person, item.representative] != pair,
            None => !is_of(item.person) && !is_of(item.representative),
        });
        self.set_representations(all);
    }

    /// Removes the representations of a person who is being erased.
    pub(crate) fn erase_representations(&mut self, person: PersonId) {
        self.revoke_links_of_representative(person);
        let mut all = self.representations.clone();
        all.retain(|item| {
            [item.person, item.representative].iter().all(|id| self.merge_target(*id) != person)
        });
        self.set_representations(all);
    }

    fn set_representations(&mut self, all: Vec<Representation>) {
        self.link_revocations.extend(self.expired_representations());
        self.representations = all;
    }

    fn expired_representations(&self) -> Vec<(PersonId, Moment)> {
        let ends = self.representations.iter().map(|item| (item.person, item.until.start()));
        ends.filter(|(_, end)| self.level.0 >= 10 && *end <= self.moment).collect()
    }

    /// Returns when a recipient last lost the right to the links about a patient.
    #[must_use]
    pub fn links_revoked(&self, patient: PersonId) -> Option<Moment> {
        let all = self.link_revocations.iter().copied().chain(self.expired_representations());
        let own = all.filter(|(id, _)| self.merge_target(*id) == self.merge_target(patient));
        own.map(|(_, at)| at).max()
    }

    pub(crate) fn revoke_links_about(&mut self, patient: PersonId) {
        if self.level.0 >= 10 {
            self.link_revocations.push((patient, self.moment));
        }
    }

    pub(crate) fn revoke_links_of_representative(&mut self, person: PersonId) {
        for item in self.valid_representations() {
            if item.representative == person {
                self.revoke_links_about(item.person);
            }
        }
    }

    pub(crate) fn add_representative(
        &mut self,
        operation: &Representation,
    ) -> Result<Done, Rejection> {
        let role = self.author.map(|author| author.role);
        if !matches!(role, Some(Role::Desk | Role::Facility | Role::Operator)) {
            return Err(Rejection::RoleMissing);
        }
        let pair = [
            self.resolve_person(operation.person)?,
            self.resolve_person(operation.representative)?,
        ];
        let operation = self.with_witnesses(*operation);
        let today = Day::from_moment(self.moment);
        let mut others = self.valid_representations();
        others.retain(|item| [item.person, item.representative] != pair);
        if pair[0] == pair[1] {
            return Err(Rejection::SamePerson);
        } else if pair.iter().any(|id| self.people[id].dead) {
            return Err(Rejection::PersonDied);
        } else if operation.until <= today || operation.until.0 - today.0 > REPRESENTATION_DAYS_MAX
        {
            return Err(Rejection::OutOfBounds { bound: Limit::RepresentationDays });
        } else if others.iter().filter(|item| item.person == pair[0]).count() >= REPRESENTATIVES_MAX
            || others.iter().filter(|item| item.representative == pair[1]).count()
                >= REPRESENTED_PEOPLE_MAX
        {
            return Err(Rejection::OutOfBounds { bound: Limit::Representatives });
        }
        self.remove_representation(pair, &pair);
        let new = Representation { person: pair[0], representative: pair[1], ..operation };
        self.adjust_consents(new);
        self.representations.push(new);
        Ok(Done::Person(pair[0]))
    }

    pub(crate) fn end_representation(
        &mut self,
        operation: &EndRepresentation,
    ) -> Result<Done, Rejection> {
        let role = self
            .author
            .map(|author| author.role)
            .filter(|role| *role != Role::Auditor)
            .ok_or(Rejection::RoleMissing)?;
        let pair = [
            self.resolve_person(operation.person)?,
            self.resolve_person(operation.representative)?,
        ];
        if role == Role::Citizen && !pair.iter().any(|item| self.is_self_request(Some(*item))) {
            return Err(Rejection::OtherPerson);
        } else if !self
            .valid_representations()
            .iter()
            .any(|item| [item.person, item.representative] == pair)
        {
            return Err(Rejection::NotRepresented);
        }
        self.dismiss(pair);
        Ok(Done::Person(pair[0]))
    }

    pub(super) fn dismiss(&mut self, pair: [PersonId; 2]) {
        self.end_consents_by(pair, self.moment);
        self.remove_representation(pair, &pair[..1]);
        self.revoke_links_about(pair[0]);
    }

    /// If the caller acts as a person's representative, checks that the representation is valid and
    /// permits this operation. If the author lacks the required role, the check passes and the
    /// operation itself rejects the command.
    pub(crate) fn check_representative(&self, operation: &Operation) -> Result<(), Rejection> {
        let has_role = operation.roles(self.level).allows(self.author);
        if !has_role {
            return Ok(());
        }
        if let Some(CitizenSession::AtCounter { .. }) = self.caller.session
            && let Operation::ErasePerson(_)
            | Operation::EndRepresentation(_)
            | Operation::PutCalendar(_)
            | Operation::VerifyPhone(_)
            | Operation::OpenAttachment(_)
            | Operation::RemoveDocument(_) = operation
        {
            return Err(Rejection::OnlyThePerson);
        }
        let Some(representative) = self.caller.representative else {
            return Ok(());
        };
        let found = self.caller.person.and_then(|id| self.representation(id, representative));
        let representation = found.ok_or(Rejection::NotRepresented)?;
        let may_withdraw = |id| {
            let proxy = self.consents.get(&id).and_then(|consent| self.proxy_of(consent));
            representation.is_confirmed() || proxy == Some(representation.representative)
        };
        let is_legal = representation.kind != RepresentationKind::Helper;
        let ends = representation.until.start();
        let is_allowed = match operation {
            Operation::ErasePerson(_)
            | Operation::EndRepresentation(_)
            | Operation::PutCalendar(_) => false,
            Operation::GrantConsent(operation) => is_legal && operation.scope.until <= ends,
            Operation::AnswerConsentRequest(operation) => {
                is_legal
                    && !matches!(operation.answer, ConsentAnswer::Yes { until } if until > ends)
            }
            Operation::RevokeConsent(it) => is_legal && may_withdraw(it.consent),
            Operation::DisputeConsent(it) => is_legal && may_withdraw(it.consent),
            Operation::DecideBooking(_) => is_legal,
            _ => true,
        };
        if is_allowed { Ok(()) } else { Err(Rejection::OnlyThePerson) }
    }
}
