//! That a cluster lost its disks and went on from what was left.

use crate::model::moment::Revision;

/// One time that the cluster was restored as another incarnation. What the former one did after
/// `last` is not here, although callers may have heard of it. So the numbers it may have given then
/// are given to nobody else: the new incarnation begins with `first`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Restoration {
    /// The incarnation that began with it.
    pub incarnation: u64,
    /// The last revision that came over.
    pub last: Revision,
    /// The first number the new incarnation gives: of revisions, bookings, referrals, permissions,
    /// and of each ward's commitments.
    pub first: u64,
    /// The first commitment's number that did not come over.
    pub commitment: u64,
    /// The first referral's number that did not come over.
    pub referral: u64,
}

impl Restoration {
    /// Whether this revision was lost: it may have been seen, and is not here.
    #[must_use]
    pub const fn lost(&self, revision: Revision) -> bool {
        self.last.0 < revision.0 && revision.0 < self.first
    }
}
