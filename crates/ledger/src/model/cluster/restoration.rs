//! The record of a cluster being restored after data loss.

use crate::model::moment::Revision;

/// A record of one restore from backup, which starts a new incarnation (generation) of the cluster.
/// Everything after revision `last` was lost, although clients may have seen it. The new
/// incarnation starts numbering at `first`, so that lost IDs are never reused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Restoration {
    /// The incarnation that this restoration started.
    pub incarnation: u64,
    /// The last revision that was recovered.
    pub last: Revision,
    /// The first number that the new incarnation assigns to revisions, bookings, referrals, legal
    /// bases and each ward's commitments.
    pub first: u64,
    /// The first commitment ID that was not recovered.
    pub commitment: u64,
    /// The first referral ID that was not recovered.
    pub referral: u64,
}

impl Restoration {
    /// Whether `revision` was lost in this restoration: it lies between `last` and `first`.
    #[must_use]
    pub const fn is_lost(&self, revision: Revision) -> bool {
        self.last.0 < revision.0 && revision.0 < self.first
    }
}
