//! Checks whether the caller is the patient, acts for the patient, or is unrelated to them.

use crate::model::{Author, CitizenSession, CommitmentId, FacilityId, Feature, PersonId, Role};
use crate::rejection::Rejection;
use crate::state::ApplyContext;

impl ApplyContext<'_> {
    /// Returns the login that is accountable for the command, and its facility. In a counter
    /// session, that is the clerk.
    pub fn accountable_caller(&self) -> (Option<Author>, Option<FacilityId>) {
        match self.caller.session {
            Some(CitizenSession::AtCounter { clerk, facility }) => (Some(clerk), facility),
            _ => (self.author, self.caller.facility),
        }
    }

    /// Whether the command is made on this person's behalf.
    pub fn caller_acts_for(&self, person: Option<PersonId>) -> bool {
        self.caller.person.zip(person).is_some_and(|(named, person)| {
            let current_id =
                |id| self.state.people.person(id).map_or(id, |(current_id, _)| current_id);
            current_id(named) == current_id(person)
        })
    }

    /// Whether the caller is a citizen acting for this person, regardless of who created the
    /// record.
    pub fn is_own_record(&self, person: Option<PersonId>) -> bool {
        let citizen = self.author.is_some_and(|author| author.role == Role::Citizen);
        citizen && self.caller_acts_for(person)
    }

    /// Whether the caller is a desk that acts for this person and belongs to an institution that
    /// covers them. Any such desk may change the person's bookings, because staff change shifts and
    /// patients bring bookings made elsewhere.
    pub fn is_covering_desk_for(&self, person: Option<PersonId>) -> bool {
        let covers = || {
            let caller_facility = self.state.facilities.get(self.caller.facility?.0.into())?;
            let patient = self.state.patient(person, self.moment).ok()??;
            patient
                .covering_institutions()
                .find(|(code, _)| *code == caller_facility.profile.institution)
        };
        self.state.level.supports(Feature::Representatives)
            && self.author.is_some_and(|author| author.role == Role::Desk)
            && self.caller_acts_for(person)
            && covers().is_some()
    }

    /// Rejects a command made on behalf of one person about another's record, so that a mistyped ID
    /// cannot mix up two patients.
    pub fn check_on_behalf_matches(&self, person: Option<PersonId>) -> Result<(), Rejection> {
        let mismatch =
            self.caller.person.is_some() && person.is_some() && !self.caller_acts_for(person);
        if mismatch { Err(Rejection::OtherPerson) } else { Ok(()) }
    }

    /// Checks that the caller may submit this person's decision about a record that the command
    /// identifies only by its ID. Record IDs can be guessed, so the caller must also name the
    /// person, be the author of one of the `affected` commitments, or be an operator.
    pub fn check_may_answer_for(
        &self,
        person: Option<PersonId>,
        mut affected: impl Iterator<Item = CommitmentId>,
    ) -> Result<(), Rejection> {
        self.check_on_behalf_matches(person)?;
        let Some(caller) = self.author else { return Err(Rejection::RoleMissing) };
        let is_owner = |id: CommitmentId| {
            let commitment =
                self.state.commitments.get(id.0).and_then(|commitment| commitment.author);
            commitment.is_some_and(|owner| owner.principal == caller.principal)
        };
        let allowed = !self.state.level.supports(Feature::OwnershipChecks)
            || caller.role == Role::Operator
            || self.caller_acts_for(person)
            || affected.any(is_owner);
        if allowed { Ok(()) } else { Err(Rejection::OtherPerson) }
    }
}
