//! Unlink an identifier from a person.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::LINKS_PER_PERSON_MAX;
use crate::model::{Link, PersonId};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec::Vec;

/// Removes identifier tokens from a person, because they were linked by mistake, or because they
/// were computed with a retired gateway key that could be misused. The person's sessions end,
/// because the identifier may have opened them. Their other records are unchanged.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct UnlinkPerson {
    /// The person.
    pub person: PersonId,
    /// The tokens to remove: those of one identifier, computed with each gateway key. Tokens that
    /// are not linked are ignored.
    pub links: Vec<Link>,
}

impl UnlinkPerson {
    /// Rejections, in order: [`Rejection::OutOfBounds`] for too many tokens,
    /// [`Rejection::UnknownPerson`], [`Rejection::PersonErased`], [`Rejection::PersonTaken`] if a
    /// token belongs to another person.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if self.links.len() > LINKS_PER_PERSON_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Links });
        }
        let (id, _) = context.state.people.person(self.person)?;
        let owner_of = |link: &Link| context.state.people.find(link);
        if self.links.iter().filter_map(owner_of).any(|owner| owner != id) {
            return Err(Rejection::PersonTaken);
        }

        for link in &self.links {
            if context.state.people.remove_link(id, link) {
                let version = link.version.get();
                context.state.device_sessions.remove_of_person(id);
                context.emit(None, EventKind::PersonUnlinked { person: id, version });
            }
        }
        Ok(Done::Person(id))
    }
}
