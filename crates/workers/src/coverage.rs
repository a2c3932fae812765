//! The review worker, which runs on the leader. It detects an affiliation that ends before an
//! appointment, before the patient arrives.
//!
//! It repeatedly scans all commitments in batches, because the ledger has no index from a person to
//! their bookings for this purpose. It is stateless and decides nothing: its findings are proposed
//! and validated by the ledger.

use crate::limits::{REVIEW_INTERVAL, REVIEWED_AT_ONCE, REVIEWS_AT_ONCE};
use crate::quarantine::Quarantine;
use crate::scanner::Rounds;
use ledger::model::{CommitmentId, Moment};
use ledger::operations::ReviewBooking;
use ledger::{Act, View};
use wire::names;

/// How far ahead of an appointment the patient is asked, as a multiple of the policy's decision
/// time. This leaves an institution time to renew the affiliation.
const AHEAD: u64 = 2;

/// The review worker's definition.
pub(crate) const REVIEW: Rounds<CommitmentId> =
    Rounds { first: CommitmentId(0), look, idle: REVIEW_INTERVAL, busy: REVIEW_INTERVAL };

/// Returns reviews for those of the next commitments that need a new legal basis, and the position
/// to resume from.
fn look(
    view: &View,
    from: CommitmentId,
    now: Moment,
    quarantine: &mut Quarantine,
) -> (Vec<Act>, CommitmentId) {
    let Some((_, policy)) = view.policy() else { return (Vec::new(), CommitmentId(0)) };
    let until = now.plus_seconds(AHEAD * u64::from(policy.decide_seconds));
    let mut found = Vec::new();
    for (looked_at, (id, _)) in view.commitments_from(from).enumerate() {
        if looked_at == REVIEWED_AT_ONCE || found.len() == REVIEWS_AT_ONCE {
            return (found, id);
        }
        let review = Act::ReviewBooking(ReviewBooking { commitment: id });
        let due = || view.lapses(id, now, until).then_some(review);
        found.extend(quarantine.run(id.0, || names::booking_name(id), due));
    }
    (found, CommitmentId(0))
}
