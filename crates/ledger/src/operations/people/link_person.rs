//! Let one more identifier lead to a person.

use crate::events::Happening;
use crate::model::{Link, PersonId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{People, Step};

/// Lets a link lead to a person as well: the same identifier under a newer key, or another
/// identifier of somebody who is known for the time being.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct LinkPerson {
    /// To whom.
    pub person: PersonId,
    /// The link.
    pub link: Link,
}

impl LinkPerson {
    /// Refusals, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::PersonTaken`] when the link leads to somebody else, [`Refusal::OutOfBounds`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (id, person) = step.state.people.person(self.person)?;
        match step.state.people.find(&self.link) {
            Some(known) if known == id => {
                step.number_told(id);
                return Ok(Done::Person(id));
            }
            Some(_) => return Err(Refusal::PersonTaken),
            None => People::room_for_links(person, 1)?,
        }

        step.state.people.link(id, self.link);
        let version = self.link.version.get();
        step.happened(None, Happening::PersonLinked { person: id, version });
        Ok(Done::Person(id))
    }
}
