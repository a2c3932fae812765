//! Add and end representatives, and authorise their requests.

use crate::limits::{REPRESENTATION_DAYS_MAX, REPRESENTATIVES_MAX, REPRESENTED_PEOPLE_MAX};
use crate::model::{
    ConsentId, Day, Feature, Moment, PersonId, Representation, RepresentationKind, Role, Witnesses,
};
use crate::operations::{AnswerConsentRequest, ConsentAnswer};
use crate::state::ApplyContext;
use crate::{Done, EventKind, Limit, Operation, Rejection};

impl Representation {
    /// Authorises the representative to act for the person, replacing any existing representation
    /// between the two. Rejections, in order: [`Rejection::UnknownPerson`],
    /// [`Rejection::PersonErased`], [`Rejection::SamePerson`], [`Rejection::PersonDied`],
    /// [`Rejection::OutOfBounds`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        self.witnessed(context).record(context)
    }

    /// Adds the caller as a witness. A confirmation covers only what both witnesses stated, so
    /// another kind or a later end needs two witnesses again.
    fn witnessed(&self, context: &ApplyContext<'_>) -> Self {
        let state = &*context.state;
        let author = context.author.filter(|_| state.level.supports(Feature::WitnessedAuthority));
        let Some(author) = author else { return *self };
        let signed = |recorded_by, confirmed_by| Self {
            witnesses: Some(Witnesses { recorded_by, confirmed_by }),
            ..*self
        };
        if author.role == Role::Operator {
            return signed(author, Some(author));
        }

        let today = Day::from_moment(context.moment);
        let Some(earlier) = state
            .people
            .representation(self.person, self.representative, today)
            .filter(|earlier| earlier.kind == self.kind)
        else {
            return signed(author, None);
        };
        match earlier.sole_witness() {
            None if self.until <= earlier.until => Self { witnesses: earlier.witnesses, ..*self },
            Some(first) if !state.may_be_same_person(first, author) => {
                Self { until: self.until.min(earlier.until), ..signed(first, Some(author)) }
            }
            _ => signed(author, None),
        }
    }

    /// Stores the representation with the witnesses that it names.
    pub(crate) fn record(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let people = &context.state.people;
        let today = Day::from_moment(context.moment);
        let (person, one) = people.person(self.person)?;
        let (representative, other) = people.person(self.representative)?;
        if person == representative {
            return Err(Rejection::SamePerson);
        } else if one.has_died() || other.has_died() {
            return Err(Rejection::PersonDied);
        } else if !(1..=REPRESENTATION_DAYS_MAX).contains(&self.until.0.saturating_sub(today.0)) {
            return Err(Rejection::OutOfBounds { bound: Limit::RepresentationDays });
        }
        let is_other =
            |one: &Representation| (one.person, one.representative) != (person, representative);
        if people.representatives(person, today).filter(is_other).count() >= REPRESENTATIVES_MAX
            || people.people_represented_by(representative, today).filter(is_other).count()
                >= REPRESENTED_PEOPLE_MAX
        {
            return Err(Rejection::OutOfBounds { bound: Limit::Representatives });
        }

        for one in [person, representative] {
            context.retain_representations(one, is_other);
        }
        let recorded = Self { person, representative, ..*self };
        let is_helper = self.kind == RepresentationKind::Helper;
        let consents_end = if is_helper { context.moment } else { self.until.start() };
        context.revoke_consents_beyond(&recorded, consents_end);
        if recorded.is_confirmed() {
            context.confirm_consents_of(&recorded);
        }

        context.state.people.add_representation(recorded);
        context.emit(None, EventKind::Represented(recorded));
        Ok(Done::Person(person))
    }
}

/// Ends one person's authority to act for another, and revokes the consents that they gave. The
/// person keeps their bookings.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct EndRepresentation {
    /// The represented person.
    pub person: PersonId,
    /// The representative.
    pub representative: PersonId,
}

impl EndRepresentation {
    /// Rejections, in order: [`Rejection::UnknownPerson`], [`Rejection::PersonErased`],
    /// [`Rejection::OtherPerson`] for a citizen who is neither of the two,
    /// [`Rejection::NotRepresented`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let people = &context.state.people;
        let today = Day::from_moment(context.moment);
        let both = [people.person(self.person)?.0, people.person(self.representative)?.0];
        let is_citizen = context.author.is_some_and(|author| author.role == Role::Citizen);
        if is_citizen && !both.iter().any(|one| context.caller_acts_for(Some(*one))) {
            return Err(Rejection::OtherPerson);
        }
        let ended =
            people.representation(both[0], both[1], today).ok_or(Rejection::NotRepresented)?;

        context.end_representation(ended);
        Ok(Done::Person(ended.person))
    }
}

impl ApplyContext<'_> {
    /// Checks that a representative may request this operation. Rejections:
    /// [`Rejection::NotRepresented`], [`Rejection::OnlyThePerson`].
    pub(crate) fn check_representative(&self, operation: &Operation) -> Result<(), Rejection> {
        let Some(representative) = self.caller.representative else { return Ok(()) };
        let representation = self.caller_representation().ok_or(Rejection::NotRepresented)?;
        let may_withdraw = |id: ConsentId| {
            let consent = self.state.legal_bases.consents.get(id.0);
            representation.is_confirmed()
                || consent.is_some_and(|consent| self.state.was_given_by(&consent, representative))
        };
        let binds_until = match operation {
            // A representative may never request these operations, because their effect would
            // outlast the representation. For example, a calendar feed's URL would keep working.
            Operation::ErasePerson(_)
            | Operation::EndRepresentation(_)
            | Operation::PutCalendar(_) => Moment::MAX,
            Operation::RevokeConsent(it) if !may_withdraw(it.consent) => Moment::MAX,
            Operation::DisputeConsent(it) if !may_withdraw(it.consent) => Moment::MAX,
            Operation::GrantConsent(operation) => operation.scope.until,
            Operation::AnswerConsentRequest(AnswerConsentRequest {
                answer: ConsentAnswer::Yes { until },
                ..
            }) => *until,
            Operation::AnswerConsentRequest(_)
            | Operation::RevokeConsent(_)
            | Operation::DisputeConsent(_)
            | Operation::DecideBooking(_) => self.moment,
            _ => return Ok(()),
        };
        // A representative's decision must not remain in effect after the representation ends, so
        // that, for example, a parent's consent does not extend into the child's adulthood. A
        // helper may not make any of these decisions.
        let allowed = representation.kind != RepresentationKind::Helper
            && binds_until <= representation.until.start();
        if allowed { Ok(()) } else { Err(Rejection::OnlyThePerson) }
    }
}
