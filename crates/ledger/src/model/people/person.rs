//! People. Identity never enters here: a person is a random number, and what links it to anybody
//! is a keyed token made at the edge, which can be taken away.

use super::representation::{Representation, Representatives};
use crate::model::added::Added;
use crate::model::catalogue::institution::InstitutionCode;
use crate::model::day::Day;
use crate::model::moment::Moment;
use crate::model::numbered::numbered;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::num::{NonZeroU8, NonZeroU128};

/// A person: a random 128-bit number, never zero. What links it to anybody is kept apart and is
/// erasable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Digestible)]
pub struct PersonId(pub NonZeroU128);

impl PersonId {
    /// The number under which it is filed.
    #[must_use]
    pub const fn key(self) -> u128 {
        self.0.get()
    }
}

/// What leads from an identifier (a CURP, a wristband) to a person: HMAC-SHA-256 of it, cut to 128
/// bits, under a key that only the edge has.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Link {
    /// Which of the edge's keys made it: keys are rotated.
    pub version: NonZeroU8,
    /// The token.
    pub token: [u8; 16],
}

/// How a person stands in the register.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Standing {
    /// Known by a national identifier.
    Registered = 1,
    /// Known for the time being: a newborn.
    Newborn = 2,
    /// Known for the time being: a foreigner without CURP.
    Foreigner = 3,
    /// Known for the time being: nobody could say who it is.
    Unidentified = 4,
    /// Found to be the same as another, to whom everything about it now leads.
    Merged = 5,
    /// Nothing leads here any more.
    Erased = 6,
}

numbered!(Standing: Registered, Newborn, Foreigner, Unidentified, Merged, Erased);

impl Standing {
    /// Whether it is known for the time being only.
    #[must_use]
    pub const fn is_temporary(self) -> bool {
        matches!(self, Self::Newborn | Self::Foreigner | Self::Unidentified)
    }
}

/// That an institution answers for a person's care, from one day to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Affiliation {
    /// Which institution.
    pub institution: InstitutionCode,
    /// Whether it answers for them now.
    pub coverage: Coverage,
    /// Its first day.
    pub from: Day,
    /// The day on which it no longer holds; [`Day::MAX`] for no end known.
    pub until: Day,
}

impl Affiliation {
    /// Whether it holds on this day.
    #[must_use]
    pub fn holds_on(&self, day: Day) -> bool {
        let open = self.until == Day::MAX || day < self.until;
        self.coverage == Coverage::Active && self.from <= day && open
    }
}

/// Whether an institution answers for somebody.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum Coverage {
    /// It does.
    Active = 1,
    /// Not for now (contributions are owed, a post is vacant).
    Suspended = 2,
}

numbered!(Coverage: Active, Suspended);

/// The credential somebody holds: the newest one, all before it are void.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Credential {
    /// Its number among the person's: a renewal or a replacement is the next one.
    pub generation: u16,
    /// Its first day without validity.
    pub until: Day,
    /// Whether it is good.
    pub status: CredentialStatus,
}

/// Whether a credential is good.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum CredentialStatus {
    /// It is.
    Active = 1,
    /// Not for now.
    Suspended = 2,
    /// No more.
    Revoked = 3,
}

numbered!(CredentialStatus: Active, Suspended, Revoked);

/// A person as the ledger keeps it: 40 bytes for nearly everybody, since there are 120 million.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Person {
    /// How they stand in the register.
    pub standing: Standing,
    /// What leads to them; the newest where there are several.
    pub link: Option<Link>,
    /// The institution that answers for them; one of them where there are several.
    pub affiliation: Option<Affiliation>,
    /// Their credential.
    pub credential: Option<Credential>,
    /// What few people have, kept apart so that the many stay small.
    pub rare: Option<Arc<RarePerson>>,
}

/// What few people have.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct RarePerson {
    /// Further affiliations.
    pub affiliations: Vec<Affiliation>,
    /// Further links, made by older keys or of temporary identifiers.
    pub links: Vec<Link>,
    /// Whom they were found to be the same as.
    pub merged_into: Option<PersonId>,
    /// Those who were found to be the same as they.
    pub merged_from: Vec<PersonId>,
    /// When it was recorded that they have died.
    pub died: Added<Moment>,
    /// Who acts for them.
    pub representatives: Added<Representatives>,
}

impl Person {
    /// Somebody of whom nothing more is known.
    #[must_use]
    pub const fn new(standing: Standing) -> Self {
        Self { standing, link: None, affiliation: None, credential: None, rare: None }
    }

    /// Everything that leads to them.
    pub fn links(&self) -> impl Iterator<Item = &Link> {
        self.link.iter().chain(self.rare.iter().flat_map(|rare| &rare.links))
    }

    /// All their affiliations, past and future ones included.
    pub fn affiliations(&self) -> impl Iterator<Item = &Affiliation> {
        let further = self.rare.iter().flat_map(|rare| &rare.affiliations);
        self.affiliation.iter().chain(further)
    }

    /// Whom they were found to be the same as.
    #[must_use]
    pub fn merged_into(&self) -> Option<PersonId> {
        self.rare.as_ref().and_then(|rare| rare.merged_into)
    }

    /// Those who were found to be the same as they.
    #[must_use]
    pub fn merged_from(&self) -> &[PersonId] {
        self.rare.as_ref().map_or(&[], |rare| &rare.merged_from)
    }

    /// Whether they have died.
    #[must_use]
    pub fn has_died(&self) -> bool {
        self.rare.as_ref().is_some_and(|rare| rare.died.0.is_some())
    }

    /// Records when they died, or that they live.
    pub fn put_death(&mut self, died: Option<Moment>) {
        self.rare_mut().died = Added(died);
        self.rare = self.rare.take().filter(|rare| **rare != RarePerson::default());
    }

    /// Who was recorded to act for them under this number, whether or not that still holds.
    #[must_use]
    pub fn representatives(&self) -> &[Representation] {
        let known = self.rare.as_ref().and_then(|rare| rare.representatives.0.as_ref());
        known.map_or(&[], |known| &known.all)
    }

    /// Replaces them.
    pub(crate) fn put_representatives(&mut self, all: Vec<Representation>) {
        self.rare_mut().representatives =
            Added((!all.is_empty()).then_some(Representatives { all }));
        self.rare = self.rare.take().filter(|rare| **rare != RarePerson::default());
    }

    /// What few people have, to be changed.
    pub fn rare_mut(&mut self) -> &mut RarePerson {
        Arc::make_mut(self.rare.get_or_insert_default())
    }

    /// One more way to them, which becomes the first.
    pub fn add_link(&mut self, link: Link) {
        if let Some(before) = self.link.replace(link) {
            self.rare_mut().links.insert(0, before);
        }
    }

    /// One way to them less.
    pub fn remove_link(&mut self, link: &Link) {
        if self.link.as_ref() == Some(link) {
            let further = self.rare.as_ref().is_some_and(|rare| !rare.links.is_empty());
            self.link = further.then(|| self.rare_mut().links.remove(0));
        } else if self.rare.is_some() {
            self.rare_mut().links.retain(|known| known != link);
        }
        // The many stay small, also after their identifiers went from one key to another.
        self.rare = self.rare.take().filter(|rare| **rare != RarePerson::default());
    }

    /// What an institution says of them, in the place of what it said before.
    pub fn put_affiliation(&mut self, affiliation: Affiliation) {
        let same = |known: &Affiliation| known.institution == affiliation.institution;
        match &mut self.affiliation {
            None => self.affiliation = Some(affiliation),
            Some(known) if same(known) => *known = affiliation,
            Some(_) => {
                let further = &mut self.rare_mut().affiliations;
                match further.iter_mut().find(|known| same(known)) {
                    Some(known) => *known = affiliation,
                    None => further.push(affiliation),
                }
            }
        }
    }
}

const _: () = assert!(size_of::<Person>() == 40);
