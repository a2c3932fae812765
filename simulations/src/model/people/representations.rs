//! Representatives: who may act for a person, and what they may do.

use crate::model::Model;
use ledger::limits::{REPRESENTATION_DAYS_MAX, REPRESENTATIVES_MAX, REPRESENTED_MAX};
use ledger::model::{Day, PersonId, Representation, RepresentationKind, Role};
use ledger::operations::{Answer, EndRepresentation};
use ledger::{Act, Bound, Done, Refusal};

impl Model {
    /// Returns all valid representations, with person numbers resolved through merges.
    #[must_use]
    pub fn in_force(&self) -> Vec<Representation> {
        self.representations.iter().filter_map(|one| self.as_today(one)).collect()
    }

    fn as_today(&self, one: &Representation) -> Option<Representation> {
        let both = [self.who(one.person).ok()?, self.who(one.representative).ok()?];
        let live = both.iter().all(|id| !self.people[id].dead);
        let holds = live && both[0] != both[1] && Day::of(self.moment) < one.until;
        holds.then_some(Representation { person: both[0], representative: both[1], ..*one })
    }

    /// Removes a pair's representation, and any of these people's that are no longer valid.
    fn forget(&mut self, pair: [PersonId; 2], of: &[PersonId]) {
        let mut all = self.representations.clone();
        let is_of = |id| self.who(id).is_ok_and(|id| of.contains(&id));
        all.retain(|one| match self.as_today(one) {
            Some(one) => [one.person, one.representative] != pair,
            None => !is_of(one.person) && !is_of(one.representative),
        });
        self.representations = all;
    }

    pub(crate) fn represent(&mut self, act: &Representation) -> Result<Done, Refusal> {
        let role = self.author.map(|author| author.role);
        if !matches!(role, Some(Role::Desk | Role::Facility | Role::Operator)) {
            return Err(Refusal::RoleMissing);
        }
        let pair = [self.who(act.person)?, self.who(act.representative)?];
        let today = Day::of(self.moment);
        let mut others = self.in_force();
        others.retain(|one| [one.person, one.representative] != pair);
        if pair[0] == pair[1] {
            return Err(Refusal::SamePerson);
        } else if pair.iter().any(|id| self.people[id].dead) {
            return Err(Refusal::PersonDied);
        } else if act.until <= today || act.until.0 - today.0 > REPRESENTATION_DAYS_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::RepresentationDays });
        } else if others.iter().filter(|one| one.person == pair[0]).count() >= REPRESENTATIVES_MAX
            || others.iter().filter(|one| one.representative == pair[1]).count() >= REPRESENTED_MAX
        {
            return Err(Refusal::OutOfBounds { bound: Bound::Representatives });
        }
        self.forget(pair, &pair);
        self.representations.push(Representation {
            person: pair[0],
            representative: pair[1],
            ..*act
        });
        Ok(Done::Person(pair[0]))
    }

    pub(crate) fn end_representation(&mut self, act: &EndRepresentation) -> Result<Done, Refusal> {
        let role = self.author.map(|author| author.role).filter(|role| *role != Role::Auditor);
        let role = role.ok_or(Refusal::RoleMissing)?;
        let pair = [self.who(act.person)?, self.who(act.representative)?];
        if role == Role::Citizen && !pair.iter().any(|one| self.is_own(Some(*one))) {
            return Err(Refusal::OtherPerson);
        } else if !self.in_force().iter().any(|one| [one.person, one.representative] == pair) {
            return Err(Refusal::NotRepresented);
        }
        self.forget(pair, &pair[..1]);
        Ok(Done::Person(pair[0]))
    }

    /// Checks that a representative may perform this operation. A missing role is left for the
    /// operation itself to reject.
    pub(crate) fn may_represent(&self, act: &Act) -> Result<(), Refusal> {
        let has_role = act.roles(self.level).cover(self.author);
        let Some(who) = self.presence.representative.0.filter(|_| has_role) else { return Ok(()) };
        let pair = [self.presence.person.0, Some(who)].map(|id| self.who(id?).ok());
        let mut theirs = self.in_force();
        theirs.retain(|one| [Some(one.person), Some(one.representative)] == pair);
        theirs.sort_by_key(|one| (one.kind as u8, u16::MAX - one.until.0));
        let known = theirs.first().ok_or(Refusal::NotRepresented)?;
        let (is_legal, ends) = (known.kind != RepresentationKind::Helper, known.until.begins());
        let may = match act {
            Act::ErasePerson(_) | Act::EndRepresentation(_) | Act::PutCalendar(_) => false,
            Act::GrantConsent(act) => is_legal && act.scope.until <= ends,
            Act::AnswerConsentRequest(act) => {
                is_legal && !matches!(act.answer, Answer::Yes { until } if until > ends)
            }
            Act::RevokeConsent(_) | Act::DisputeConsent(_) | Act::DecideBooking(_) => is_legal,
            _ => true,
        };
        if may { Ok(()) } else { Err(Refusal::OnlyThePerson) }
    }
}
