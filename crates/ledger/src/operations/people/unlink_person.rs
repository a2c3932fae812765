//! Let an identifier no longer lead to a person.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::LINKS_PER_PERSON_MAX;
use crate::model::{Link, PersonId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Takes links of a person away: an identifier was linked to the wrong one, or goes by a newer
/// key's token by now, and the older one's would be worth something to whoever has that key. What
/// was done for the person stands, under their number.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct UnlinkPerson {
    /// To whom they lead.
    pub person: PersonId,
    /// The links: one identifier's, under every key. Those that lead to nobody change nothing.
    pub links: Vec<Link>,
}

impl UnlinkPerson {
    /// Refusals, in order: [`Refusal::OutOfBounds`] for more links than anybody has,
    /// [`Refusal::UnknownPerson`], [`Refusal::PersonErased`], [`Refusal::PersonTaken`] when one
    /// leads to somebody else.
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
