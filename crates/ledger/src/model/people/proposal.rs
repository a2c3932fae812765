//! Changes of a person's identity that wait for a second staff member.

use crate::model::{Author, Link, Moment, PersonId};

/// A change that opens a record to the holder of another identity.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum IdentityChange {
    /// The record is merged into another.
    MergeInto {
        /// The surviving record.
        into: PersonId,
    },
    /// The record gets a CURP.
    AddCurp {
        /// The CURP's token.
        link: Link,
    },
}

/// A change that one staff member has requested.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct IdentityProposal {
    /// The change.
    pub change: IdentityChange,
    /// The staff member.
    pub author: Author,
    /// The time from which it can no longer be confirmed.
    pub expires: Moment,
}
