//! The caller's relationship to the patient: self, care provider, or none.

use crate::model::{CommitmentId, Feature, PersonId, Role};
use crate::refusal::Refusal;
use crate::state::Step;

impl Step<'_> {
    /// Whether the command is made on this person's behalf.
    pub fn asks_for(&self, person: Option<PersonId>) -> bool {
        self.presence.person.0.zip(person).is_some_and(|(named, person)| {
            let now = |id| self.state.people.person(id).map_or(id, |(now, _)| now);
            now(named) == now(person)
        })
    }

    /// Whether the caller is a citizen acting for this person, regardless of who created the
    /// record.
    pub fn is_their_own(&self, person: Option<PersonId>) -> bool {
        let citizen = self.author.is_some_and(|author| author.role == Role::Citizen);
        citizen && self.asks_for(person)
    }

    /// Whether the person is present at a desk of an institution that covers them. Any such desk
    /// may act, because shifts change and patients bring bookings made elsewhere.
    pub fn is_at_own_desk(&self, person: Option<PersonId>) -> bool {
        let covers = || {
            let office = self.state.facilities.get(self.presence.facility.0?.0.into())?;
            let patient = self.state.patient(person, self.moment).ok()??;
            patient.institutions().find(|(code, _)| *code == office.profile.institution)
        };
        self.state.level.supports(Feature::Representatives)
            && self.author.is_some_and(|author| author.role == Role::Desk)
            && self.asks_for(person)
            && covers().is_some()
    }

    /// Rejects a command made on behalf of one person about another's record, so that a mistyped ID
    /// cannot mix up two patients.
    pub fn judge_named(&self, person: Option<PersonId>) -> Result<(), Refusal> {
        let other = self.presence.person.0.is_some() && person.is_some() && !self.asks_for(person);
        if other { Err(Refusal::OtherPerson) } else { Ok(()) }
    }

    /// Checks that the caller may relay this person's decision about a record identified only by
    /// its ID. IDs are guessable, so the caller must name the person, own one of the affected
    /// commitments, or be an operator.
    pub fn judge_word(
        &self,
        person: Option<PersonId>,
        mut about: impl Iterator<Item = CommitmentId>,
    ) -> Result<(), Refusal> {
        self.judge_named(person)?;
        let Some(mine) = self.author else { return Err(Refusal::RoleMissing) };
        let took = |id: CommitmentId| {
            let taken = self.state.commitments.get(id.0).and_then(|taken| taken.author);
            taken.is_some_and(|theirs| theirs.principal == mine.principal)
        };
        let may = !self.state.level.supports(Feature::OwnershipChecks)
            || mine.role == Role::Operator
            || self.asks_for(person)
            || about.any(took);
        if may { Ok(()) } else { Err(Refusal::OtherPerson) }
    }
}
