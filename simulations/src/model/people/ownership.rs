//! Ownership checks: whether the caller may act for a person.

use crate::model::Model;
use ledger::Rejection;
use ledger::model::{CommitmentId, Feature, PersonId, Role};

impl Model {
    /// Returns whether the caller acts for someone other than `person`. Returns false if either
    /// person is absent.
    fn acts_for_another(&self, person: Option<PersonId>) -> bool {
        let resolve = |id| self.resolve_person(id).unwrap_or(id);
        let named = self.caller.person.zip(person);
        named.is_some_and(|(named, person)| resolve(named) != resolve(person))
    }

    /// Fails with `OtherPerson` if the caller acts for someone other than `person`.
    pub(crate) fn check_named_person(&self, person: Option<PersonId>) -> Result<(), Rejection> {
        if self.acts_for_another(person) { Err(Rejection::OtherPerson) } else { Ok(()) }
    }

    /// Returns whether the caller is a citizen whose caller context names this person.
    pub(crate) fn is_self_request(&self, person: Option<PersonId>) -> bool {
        let citizen = self.author.is_some_and(|author| author.role == Role::Citizen);
        let names_person = self.caller.person.is_some() && person.is_some();
        citizen && names_person && !self.acts_for_another(person)
    }

    /// Returns whether the caller is a desk clerk who is currently serving this person, at a
    /// facility whose institution covers the person. Always false if no policy is installed.
    pub(crate) fn is_desk_attending(&self, person: Option<PersonId>) -> bool {
        let desk = self.author.is_some_and(|author| author.role == Role::Desk);
        let is_present = self.caller.person.is_some() && !self.acts_for_another(person);
        let caller_facility = self.caller.facility.and_then(|id| self.facilities.get(&id));
        let pair = caller_facility.zip(self.patient_to_check(person).ok().flatten());
        let is_covered = pair.is_some_and(|(at, id)| {
            self.covering_institutions(id).contains(&at.profile.institution)
        });
        self.level.supports(Feature::Representatives) && desk && is_present && is_covered
    }

    /// Checks that the caller may record a person's decision about these commitments.
    pub(crate) fn check_acts_for(
        &self,
        person: Option<PersonId>,
        commitments: &[CommitmentId],
    ) -> Result<(), Rejection> {
        self.check_named_person(person)?;
        let caller = self.author.ok_or(Rejection::RoleMissing)?;
        let names_person = self.caller.person.is_some() && person.is_some();
        let is_author = commitments.iter().any(|id| {
            let owner = self.commitments.get(id).and_then(|commitment| commitment.author);
            owner.is_some_and(|owner| owner.principal == caller.principal)
        });
        let unchecked = !self.level.supports(Feature::OwnershipChecks);
        if unchecked || names_person || is_author || caller.role == Role::Operator {
            return Ok(());
        }
        Err(Rejection::OtherPerson)
    }
}
