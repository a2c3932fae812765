//! Register a person.

use crate::events::Happening;
use crate::model::{Link, Person, PersonId, Standing};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Registers a person, or returns the existing one if the identifier token is already linked.
/// Repeated or concurrent requests therefore create only one person.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RegisterPerson {
    /// The random ID to use if the person is new.
    pub person: PersonId,
    /// The registration status: registered or temporary.
    pub standing: Standing,
    /// The identifier token; optional for a temporary record.
    pub link: Option<Link>,
}

impl RegisterPerson {
    /// Returns the person's ID. Rejections, in order: [`Refusal::PersonErased`] for the status
    /// merged or erased, [`Refusal::PersonTaken`], [`Refusal::CatalogueFull`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if matches!(self.standing, Standing::Merged | Standing::Erased) {
            return Err(Refusal::PersonErased);
        }
        if let Some(known) = self.link.and_then(|link| step.state.people.find(&link)) {
            self.settle(step, known);
            step.number_told(known);
            return Ok(Done::Person(known));
        }
        step.register(self.person, self.standing, self.link)?;
        Ok(Done::Person(self.person))
    }

    /// Upgrades a temporary record to registered, for example a newborn whose national identifier
    /// has been linked.
    fn settle(&self, step: &mut Step<'_>, known: PersonId) {
        let before = step.state.people.record(known).map(|person| person.standing);
        if self.standing != Standing::Registered || !before.is_some_and(Standing::is_temporary) {
            return;
        }
        let standing = self.standing;
        step.state.people.update(known, |person| person.standing = standing);
        step.happened(None, Happening::PersonRegistered { person: known, standing });
    }
}

impl Step<'_> {
    /// Inserts a new person. The identifier token must not be linked yet.
    pub(crate) fn register(
        &mut self,
        id: PersonId,
        standing: Standing,
        link: Option<Link>,
    ) -> Result<(), Refusal> {
        if self.state.people.record(id).is_some() {
            return Err(Refusal::PersonTaken);
        }
        self.state.people.room()?;

        self.state.people.insert(id, Person { link, ..Person::new(standing) });
        self.happened(None, Happening::PersonRegistered { person: id, standing });
        if let Some(link) = link {
            let version = link.version.get();
            self.happened(None, Happening::PersonLinked { person: id, version });
        }
        Ok(())
    }
}
