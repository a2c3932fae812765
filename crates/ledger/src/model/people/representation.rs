//! People who act on behalf of others.

use crate::model::numbered::numbered;
use crate::model::{Author, Day, PersonId};
use alloc::vec::Vec;

/// A person's authority to act for another, recorded by staff who saw the supporting documents.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Representation {
    /// The represented person.
    pub person: PersonId,
    /// The person who acts on their behalf.
    pub representative: PersonId,
    /// The relationship between them.
    pub kind: RepresentationKind,
    /// The first day on which it is no longer valid.
    pub until: Day,
    /// Who recorded it; unset below feature level 11. The ledger ignores a command's value.
    #[added(WitnessedAuthority)]
    pub witnesses: Option<Witnesses>,
}

impl Representation {
    /// Whether it rests on more than one staff member's word. Until it does, the representative
    /// only books, moves and cancels. One that was recorded below feature level 11 is confirmed.
    #[must_use]
    pub fn is_confirmed(&self) -> bool {
        self.sole_witness().is_none()
    }

    /// Returns the staff member who recorded it, until it is confirmed.
    #[must_use]
    pub fn sole_witness(&self) -> Option<Author> {
        self.witnesses.filter(|it| it.confirmed_by.is_none()).map(|it| it.recorded_by)
    }
}

/// The staff who saw the proof of a representation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Digestible, RequiredLevel)]
pub struct Witnesses {
    /// The first of them.
    pub recorded_by: Author,
    /// A second, independent staff member, or an operator, who may also be the first.
    pub confirmed_by: Option<Author>,
}

/// The representative who gave a consent for a person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct ConsentProxy {
    /// Their person ID at that time.
    pub representative: PersonId,
    /// The staff member who recorded the representation, until it is confirmed.
    pub sole_witness: Option<Author>,
}

/// The relationship of a representative to the represented person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum RepresentationKind {
    /// The mother or father of a minor.
    Parent = 1,
    /// Appointed by a court.
    Guardian = 2,
    /// A helper chosen by an adult. The adult still gives and revokes consent personally.
    Helper = 3,
}

numbered!(RepresentationKind: Parent, Guardian, Helper);

/// The representatives of one person.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Representatives {
    /// The representations, in the order in which they were recorded.
    pub all: Vec<Representation>,
}
