//! Add and end representatives, and authorise their requests.

use crate::limits::{REPRESENTATION_DAYS_MAX, REPRESENTATIVES_MAX, REPRESENTED_MAX};
use crate::model::{Day, Moment, PersonId, Representation, RepresentationKind, Role};
use crate::operations::{Answer, AnswerConsentRequest};
use crate::state::Step;
use crate::{Act, Bound, Done, Happening, Refusal};

impl Representation {
    /// Replaces any existing representation of the same pair. Rejections, in order:
    /// [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], [`Refusal::SamePerson`],
    /// [`Refusal::PersonDied`], [`Refusal::OutOfBounds`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (people, today) = (&step.state.people, Day::of(step.moment));
        let (person, one) = people.person(self.person)?;
        let (representative, other) = people.person(self.representative)?;
        if person == representative {
            return Err(Refusal::SamePerson);
        } else if one.has_died() || other.has_died() {
            return Err(Refusal::PersonDied);
        } else if !(1..=REPRESENTATION_DAYS_MAX).contains(&self.until.0.saturating_sub(today.0)) {
            return Err(Refusal::OutOfBounds { bound: Bound::RepresentationDays });
        }
        let is_other =
            |one: &Representation| (one.person, one.representative) != (person, representative);
        if people.representatives(person, today).filter(is_other).count() >= REPRESENTATIVES_MAX
            || people.represented(representative, today).filter(is_other).count() >= REPRESENTED_MAX
        {
            return Err(Refusal::OutOfBounds { bound: Bound::Representatives });
        }

        for one in [person, representative] {
            step.state.people.retain_representations(one, today, is_other);
        }
        let recorded = Self { person, representative, ..*self };
        step.state.people.represent(recorded);
        step.happened(None, Happening::Represented(recorded));
        Ok(Done::Person(person))
    }
}

/// Ends a representation. The bookings and consents made under it stay.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct EndRepresentation {
    /// The represented person.
    pub person: PersonId,
    /// The representative.
    pub representative: PersonId,
}

impl EndRepresentation {
    /// Rejections, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::OtherPerson`] for a citizen who is neither of the two,
    /// [`Refusal::NotRepresented`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (people, today) = (&step.state.people, Day::of(step.moment));
        let both = [people.person(self.person)?.0, people.person(self.representative)?.0];
        let is_citizen = step.author.is_some_and(|author| author.role == Role::Citizen);
        if is_citizen && !both.iter().any(|one| step.asks_for(Some(*one))) {
            return Err(Refusal::OtherPerson);
        }
        let ended = people.representation(both[0], both[1], today);
        let ended = ended.ok_or(Refusal::NotRepresented)?;

        let is_other = |one: &Representation| [one.person, one.representative] != both;
        step.state.people.retain_representations(ended.person, today, is_other);
        step.happened(None, Happening::RepresentationEnded(ended));
        Ok(Done::Person(ended.person))
    }
}

impl Step<'_> {
    /// Checks that a representative may request this operation. Rejections:
    /// [`Refusal::NotRepresented`], [`Refusal::OnlyThePerson`].
    pub(crate) fn judge_representative(&self, act: &Act) -> Result<(), Refusal> {
        let Some(representative) = self.presence.representative.0 else { return Ok(()) };
        let (people, today) = (&self.state.people, Day::of(self.moment));
        let known = |person| people.representation(person, representative, today);
        let known = self.presence.person.0.and_then(known).ok_or(Refusal::NotRepresented)?;
        let binds_until = match act {
            // A calendar feed's URL would outlast the representation.
            Act::ErasePerson(_) | Act::EndRepresentation(_) | Act::PutCalendar(_) => Moment::MAX,
            Act::GrantConsent(act) => act.scope.until,
            Act::AnswerConsentRequest(AnswerConsentRequest {
                answer: Answer::Yes { until },
                ..
            }) => *until,
            Act::AnswerConsentRequest(_)
            | Act::RevokeConsent(_)
            | Act::DisputeConsent(_)
            | Act::DecideBooking(_) => self.moment,
            _ => return Ok(()),
        };
        // A parent's consent must not extend into the child's adulthood.
        let may = known.kind != RepresentationKind::Helper && binds_until <= known.until.begins();
        if may { Ok(()) } else { Err(Refusal::OnlyThePerson) }
    }
}
