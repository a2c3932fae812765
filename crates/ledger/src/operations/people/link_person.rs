//! Link another identifier to a person.

use crate::events::Happening;
use crate::model::{Link, PersonId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{People, Step};

/// Adds an identifier token to a person: the same identifier under a newer key, or another
/// identifier for a temporary record.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct LinkPerson {
    /// The person.
    pub person: PersonId,
    /// The identifier token.
    pub link: Link,
}

impl LinkPerson {
    /// Rejections, in order: [`Refusal::UnknownPerson`], [`Refusal::PersonErased`],
    /// [`Refusal::PersonTaken`] if the token belongs to another person, [`Refusal::OutOfBounds`].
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
