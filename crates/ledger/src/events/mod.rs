//! What happened, when, and who asked for it.

pub(crate) mod kind;
pub(crate) mod read;
pub(crate) mod referral;
pub(crate) mod schedule;
pub(crate) mod subject;

pub use crate::events::kind::Happening;
use crate::model::{Added, Author, Basis, FacilityId, Moment, PersonId, PolicyVersion, Revision};

/// One thing that happened. Refused commands leave no event, they leave an outcome; but where the
/// law refused, that somebody tried is an event too.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Event {
    /// The command that caused it; what fell due happens with the first command of its entry.
    pub revision: Revision,
    /// When.
    pub moment: Moment,
    /// The facility it concerns, if one.
    pub facility: Option<FacilityId>,
    /// Who asked for it; nobody for what happened by itself.
    pub author: Option<Author>,
    /// Where they work, as they said.
    pub office: Added<FacilityId>,
    /// The version of the policy in force; where there is none, the one the command named.
    pub policy: Option<PolicyVersion>,
    /// What happened.
    pub happening: Happening,
}

/// For whom and by what right something crosses institutions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Crossing {
    /// For whom.
    pub person: PersonId,
    /// By what right.
    pub basis: Basis,
}
