//! The review worker, which runs on the leader. It detects that a patient's affiliation will end
//! before their appointment, so that this is resolved before they arrive.
//!
//! It repeatedly scans all commitments in batches, because the ledger has no index from a person to
//! their bookings for this purpose. It is stateless and decides nothing: it proposes its findings,
//! and the ledger validates them.

use crate::limits::{REVIEW_INTERVAL, REVIEW_PROPOSALS_MAX, REVIEW_SCAN_BATCH};
use crate::quarantine::Quarantine;
use crate::scanner::ScanWorker;
use api::names;
use ledger::model::{CommitmentId, Moment};
use ledger::operations::ReviewBooking;
use ledger::{Operation, View};

/// A booking is reviewed, and the patient asked to decide about it, once the appointment is less
/// than this many times the policy's `decide_seconds` away. Waiting until then leaves the
/// institution time to renew the patient's affiliation.
const REVIEW_LEAD_TIME_FACTOR: u64 = 2;

/// The worker that reviews bookings whose patient's coverage ends before the appointment.
pub(crate) const COVERAGE_REVIEW_WORKER: ScanWorker<CommitmentId> = ScanWorker {
    initial_cursor: CommitmentId(0),
    scan_fn: scan,
    idle_delay: REVIEW_INTERVAL,
    busy_delay: REVIEW_INTERVAL,
};

/// Scans a batch of commitments starting at `from`. Returns a review operation for each one that
/// needs a new legal basis or is covered again, and the position to resume from.
fn scan(
    view: &View,
    from: CommitmentId,
    now: Moment,
    quarantine: &mut Quarantine,
) -> (Vec<Operation>, CommitmentId) {
    let Some((_, policy)) = view.policy() else { return (Vec::new(), CommitmentId(0)) };
    let until = now.plus_seconds(REVIEW_LEAD_TIME_FACTOR * u64::from(policy.decide_seconds));
    let mut operations = Vec::new();
    for (scanned, (id, _)) in view.commitments_from(from).enumerate() {
        if scanned == REVIEW_SCAN_BATCH || operations.len() == REVIEW_PROPOSALS_MAX {
            return (operations, id);
        }
        let review = Operation::ReviewBooking(ReviewBooking { commitment: id });
        let is_due = || view.coverage_lapses(id, now, until) || view.coverage_returned(id);
        let due = || is_due().then_some(review);
        operations.extend(quarantine.run(id.0, || names::booking_name(id), due));
    }
    (operations, CommitmentId(0))
}
