//! The worker that looks ahead, beside the leader: an affiliation that ends before an appointment
//! is found before its person stands at the door.
//!
//! It walks all commitments again and again, some at a time, since nothing leads from a person to
//! their bookings where bookings are made. It decides nothing and remembers nothing: what it finds
//! is proposed, and judged again.

use crate::limits::{REVIEW_INTERVAL, REVIEWED_AT_ONCE, REVIEWS_AT_ONCE};
use crate::quarantine::Quarantine;
use crate::scanner::Rounds;
use ledger::model::{CommitmentId, Moment};
use ledger::operations::ReviewBooking;
use ledger::{Act, View};
use wire::names;

/// How many times as long before an appointment its person is asked as policy gives them to answer:
/// an institution that only renews its word has time to say so.
const AHEAD: u64 = 2;

/// The worker.
pub(crate) const REVIEW: Rounds<CommitmentId> =
    Rounds { first: CommitmentId(0), look, idle: REVIEW_INTERVAL, busy: REVIEW_INTERVAL };

/// The appointments among the next commitments that need another right, and where to go on.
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
