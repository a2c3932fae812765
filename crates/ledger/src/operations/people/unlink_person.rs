//! Unlink an identifier from a person.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::LINKS_PER_PERSON_MAX;
use crate::model::{Link, PersonId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Removes identifier tokens from a person: because they were linked by mistake, or because their
/// key was rotated and could be misused. The person's other records are unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct UnlinkPerson {
    /// The person.
    pub person: PersonId,
    /// The tokens of one identifier, under every key. Tokens that are not linked are ignored.
    pub links: Vec<Link>,
}

impl UnlinkPerson {
    /// Rejections, in order: [`Refusal::OutOfBounds`] for too many tokens,
    /// [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], [`Refusal::PersonTaken`] if a token
    /// belongs to another person.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if self.links.len() > LINKS_PER_PERSON_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Links });
        }
        let (id, _) = step.state.people.person(self.person)?;
        let leads_to = |link: &Link| step.state.people.find(link);
        if self.links.iter().filter_map(leads_to).any(|known| known != id) {
            return Err(Refusal::PersonTaken);
        }

        for link in &self.links {
            if step.state.people.unlink_one(id, link) {
                let version = link.version.get();
                step.happened(None, Happening::PersonUnlinked { person: id, version });
            }
        }
        Ok(Done::Person(id))
    }
}
