//! Changes of a person's identity that wait for a second staff member.

use crate::model::{Author, FacilityId, Link, Moment, PersonId};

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
    /// The record loses a wrong CURP.
    NewCurp {
        /// The token of the right CURP, if it is known.
        link: Option<Link>,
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
    /// The staff member's facility, whose worklist shows it.
    #[added]
    pub facility: Option<FacilityId>,
}
