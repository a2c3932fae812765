//! Who acts for whom.

use crate::model::numbered::numbered;
use crate::model::{Day, PersonId};
use alloc::vec::Vec;

/// That one person acts for another, as staff recorded it on seeing the proof.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Representation {
    /// For whom.
    pub person: PersonId,
    /// Who.
    pub representative: PersonId,
    /// As what.
    pub kind: RepresentationKind,
    /// The first day on which it no longer holds.
    pub until: Day,
}

/// As what somebody acts for another.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum RepresentationKind {
    /// The mother or father of a minor.
    Parent = 1,
    /// Appointed by a court.
    Guardian = 2,
    /// Chosen by an adult, who goes on giving and withdrawing permission themself.
    Helper = 3,
}

numbered!(RepresentationKind: Parent, Guardian, Helper);

/// Those who act for one person.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Representatives {
    /// In the order in which they were recorded.
    pub all: Vec<Representation>,
}
