//! Register a person.

use crate::events::EventKind;
use crate::model::{FacilityId, Link, Person, PersonId, PersonStatus};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Registers a person, or returns the existing one if the identifier token is already linked.
/// Repeated or concurrent requests therefore create only one person.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RegisterPerson {
    /// The random ID to use if the person is new.
    pub person: PersonId,
    /// The registration status: registered or temporary.
    pub status: PersonStatus,
    /// The identifier token, if the person has an identifier.
    pub link: Option<Link>,
}

impl RegisterPerson {
    /// Returns the person's ID. Rejections, in order: [`Rejection::PersonErased`] if `status` is
    /// `Merged` or `Erased`, [`Rejection::PersonTaken`], [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if matches!(self.status, PersonStatus::Merged | PersonStatus::Erased) {
            return Err(Rejection::PersonErased);
        }
        if let Some(existing) = self.link.and_then(|link| context.state.people.find(&link)) {
            self.upgrade_temporary(context, existing);
            context.record_id_disclosure(existing);
            return Ok(Done::Person(existing));
        }
        context.register_person(self.person, self.status, self.link)?;
        Ok(Done::Person(self.person))
    }

    /// Upgrades a temporary record to registered, for example a newborn whose national identifier
    /// has been linked.
    fn upgrade_temporary(&self, context: &mut ApplyContext<'_>, existing: PersonId) {
        let before = context.state.people.record(existing).map(|person| person.status);
        if self.status != PersonStatus::Registered
            || !before.is_some_and(PersonStatus::is_temporary)
        {
            return;
        }
        let status = self.status;
        context.state.people.update(existing, |person| person.status = status);
        context.emit(None, EventKind::PersonRegistered { person: existing, status });
    }
}

/// Registers a facility's patient by name. Its institution covers them until they have an
/// identifier, because nobody knows which other one might.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RegisterOwnPatient {
    /// An unused ID.
    pub person: PersonId,
    /// The facility.
    pub facility: FacilityId,
}

impl RegisterOwnPatient {
    /// Returns the person. Rejections, in order: [`Rejection::UnknownFacility`],
    /// [`Rejection::PersonTaken`], [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let registrar = Some(context.state.institution_of(self.facility)?);

        context.register_person(self.person, PersonStatus::Registered, None)?;
        context.state.people.update(self.person, |it| it.extras_mut().registrar = registrar);
        Ok(Done::Person(self.person))
    }
}

impl ApplyContext<'_> {
    /// Inserts a new person. The identifier token must not be linked yet.
    pub(crate) fn register_person(
        &mut self,
        id: PersonId,
        status: PersonStatus,
        link: Option<Link>,
    ) -> Result<(), Rejection> {
        if self.state.people.record(id).is_some() {
            return Err(Rejection::PersonTaken);
        }
        self.state.people.check_capacity()?;

        self.state.people.insert(id, Person { link, ..Person::new(status) });
        self.emit(None, EventKind::PersonRegistered { person: id, status });
        if let Some(link) = link {
            let version = link.version.get();
            self.emit(None, EventKind::PersonLinked { person: id, version });
        }
        Ok(())
    }
}
