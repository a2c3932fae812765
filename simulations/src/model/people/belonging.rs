//! Ownership checks: whether the caller may act for a person.

use crate::model::Model;
use ledger::Refusal;
use ledger::model::{CommitmentId, Feature, PersonId, Role};

impl Model {
    /// Returns whether the caller context names a different person.
    fn names_another(&self, person: Option<PersonId>) -> bool {
        let now = |id| self.who(id).unwrap_or(id);
        let named = self.presence.person.0.zip(person);
        named.is_some_and(|(named, person)| now(named) != now(person))
    }

    /// Rejects the request if the caller context names a different person.
    pub(crate) fn judge_named(&self, person: Option<PersonId>) -> Result<(), Refusal> {
        if self.names_another(person) { Err(Refusal::OtherPerson) } else { Ok(()) }
    }

    /// Returns whether the caller is a citizen whose caller context names this person.
    pub(crate) fn is_own(&self, person: Option<PersonId>) -> bool {
        let citizen = self.author.is_some_and(|author| author.role == Role::Citizen);
        let said = self.presence.person.0.is_some() && person.is_some();
        citizen && said && !self.names_another(person)
    }

    /// Returns whether the person is at a desk of an institution that covers them under a policy.
    pub(crate) fn is_at_own_desk(&self, person: Option<PersonId>) -> bool {
        let desk = self.author.is_some_and(|author| author.role == Role::Desk);
        let there = self.presence.person.0.is_some() && !self.names_another(person);
        let office = self.presence.facility.0.and_then(|id| self.facilities.get(&id));
        let known = office.zip(self.patient(person).ok().flatten());
        let own =
            known.is_some_and(|(at, id)| self.answering(id).contains(&at.profile.institution));
        self.level.supports(Feature::Representatives) && desk && there && own
    }

    /// Checks that the caller may record a person's decision about these commitments.
    pub(crate) fn word_of(
        &self,
        person: Option<PersonId>,
        about: &[CommitmentId],
    ) -> Result<(), Refusal> {
        self.judge_named(person)?;
        let asker = self.author.ok_or(Refusal::RoleMissing)?;
        let said = self.presence.person.0.is_some() && person.is_some();
        let took = about.iter().any(|id| {
            let owner = self.commitments.get(id).and_then(|taken| taken.author);
            owner.is_some_and(|owner| owner.principal == asker.principal)
        });
        let before = !self.level.supports(Feature::OwnershipChecks);
        if before || said || took || asker.role == Role::Operator {
            return Ok(());
        }
        Err(Refusal::OtherPerson)
    }
}
