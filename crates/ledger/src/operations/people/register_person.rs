//! Enter a person in the register.

use crate::events::Happening;
use crate::model::{Link, Person, PersonId, Standing};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Enters a person in the register, or finds the one to whom the link leads already: the same
/// question asked twice, or at two counters at once, makes one person.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RegisterPerson {
    /// The random number they get, unless the link leads to somebody.
    pub person: PersonId,
    /// How they stand: registered, or known for the time being.
    pub standing: Standing,
    /// What leads to them; somebody known for the time being may do without.
    pub link: Option<Link>,
}

impl RegisterPerson {
    /// Answers with the person's number. Refusals, in order: [`Refusal::PersonErased`] for a
    /// standing that nobody is entered with, [`Refusal::PersonTaken`], [`Refusal::CatalogueFull`].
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

    /// Somebody who was known for the time being, and to whom what they are registered by leads by
    /// now, is registered: a newborn whose national identifier was linked.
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
    /// Enters somebody whose link leads to nobody.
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
