//! Register a patient at a facility.

use crate::events::EventKind;
use crate::events::details::DetailsEvent;
use crate::model::{Encrypted, FacilityId, PersonDetails, PersonId, Purpose, Registration};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Adds, replaces or removes a person's registration at a facility. Without a copy, it is stored
/// only if the person has other details.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct PutRegistration {
    /// The person.
    pub person: PersonId,
    /// The facility.
    pub facility: FacilityId,
    /// The facility's own copy of the person's details.
    pub copy: Option<Encrypted>,
    /// Whether to remove the registration instead.
    pub remove: bool,
    /// Whether the change discards a phone that has been receiving the patient's links.
    pub revoke_links: bool,
}

impl PutRegistration {
    /// Returns the person. Rejections, in order: [`Rejection::DetailsDisabled`],
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::UnknownFacility`],
    /// [`Rejection::NeedsPermission`] for a facility's first copy.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.state.details_retention()?;
        let (person, _) = context.state.people.person(self.person)?;
        let facility = context.state.facilities.get(self.facility.0.into());
        let institution = facility.ok_or(Rejection::UnknownFacility)?.profile.institution;
        let stored = context.state.details.registration(person, self.facility);
        let is_first_copy =
            !self.remove && self.copy.is_some() && stored.is_none_or(|it| it.copy.is_none());
        if is_first_copy && !context.may_copy_details(person, institution) {
            return Err(Rejection::NeedsPermission { institution, purpose: Purpose::Booking });
        }

        if self.revoke_links {
            context.revoke_links_about(person);
        }
        if self.remove {
            context.remove_registration(person, self.facility);
        } else {
            self.store(context, person);
        }
        Ok(Done::Person(person))
    }

    /// The table needs no limit here: at this feature level, it holds as many as the register.
    fn store(&self, context: &mut ApplyContext<'_>, person: PersonId) {
        let facility = self.facility;
        let register = |details: &mut PersonDetails| {
            details.last_used = context.moment;
            details.register(Registration { facility, copy: self.copy.clone() });
        };
        if context.state.details.get(person).is_some() {
            context.state.details.update_record(person, register);
        } else {
            let mut details = PersonDetails::default();
            register(&mut details);
            context.state.details.put(person, details);
        }

        let event = DetailsEvent::RegistrationChanged { person, facility, removed: false };
        context.emit(None, EventKind::Details(event));
    }
}

/// Destroys what a facility keeps of a person's details, at that person's request. Their bookings
/// and consents stay.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RemoveCopy {
    /// The person.
    pub person: PersonId,
    /// The facility, which includes those that were merged into it.
    pub facility: FacilityId,
}

impl RemoveCopy {
    /// Returns the person. Repeating it changes nothing. Rejections, in order:
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::OtherPerson`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let (person, _) = context.state.people.person(self.person)?;
        context.check_may_answer_for(Some(person), core::iter::empty())?;

        for facility in context.state.facility_and_duplicates(self.facility) {
            context.remove_registration(person, facility);
        }
        Ok(Done::Person(person))
    }
}
