//! What somebody is to whom they ask about: the person, who serves them, or nobody to them.

use crate::model::{CommitmentId, Feature, PersonId, Role};
use crate::refusal::Refusal;
use crate::state::Step;

impl Step<'_> {
    /// Whether somebody asks in this person's name.
    pub fn asks_for(&self, person: Option<PersonId>) -> bool {
        self.presence.person.0.zip(person).is_some_and(|(named, person)| {
            let now = |id| self.state.people.person(id).map_or(id, |(now, _)| now);
            now(named) == now(person)
        })
    }

    /// Whether a citizen asks about what is their own, whoever arranged it for them.
    pub fn is_their_own(&self, person: Option<PersonId>) -> bool {
        let citizen = self.author.is_some_and(|author| author.role == Role::Citizen);
        citizen && self.asks_for(person)
    }

    /// Whether the person is with a desk of an institution that covers them: shifts change, and
    /// people bring to a counter what they booked elsewhere.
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

    /// Refuses whoever names one person and asks about another: a mistyped number would put one's
    /// papers with the other's.
    pub fn judge_named(&self, person: Option<PersonId>) -> Result<(), Refusal> {
        let other = self.presence.person.0.is_some() && person.is_some() && !self.asks_for(person);
        if other { Err(Refusal::OtherPerson) } else { Ok(()) }
    }

    /// Whether who asks can bring this person's word about what is asked for by a bare number.
    /// Anybody can guess one, so they name the person, took one of the places that it is about, or
    /// answer for the register.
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
