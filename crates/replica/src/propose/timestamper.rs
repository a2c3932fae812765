//! The timestamps that a leader gives its entries. They never go backwards, and never run ahead of
//! the time on a majority's clocks by more than [`CLOCK_AHEAD_MAX`].

use crate::limits::CLOCK_AHEAD_MAX;
use crate::member::NodeId;
use crate::peers::clocks::{MemberClocks, add_duration};
use ledger::model::Moment;
use std::time::Duration;

/// Assigns timestamps during one term as leader.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Timestamper {
    /// The last timestamp assigned.
    last: Moment,
    /// The time at the start of this leader's term, as confirmed by the clocks of a majority of the
    /// voters. `term_start_monotonic` is the monotonic time of that instant.
    term_start: Moment,
    term_start_monotonic: Duration,
}

impl Timestamper {
    /// Starts timestamping after the log's last timestamp. Returns `None` until enough clocks are
    /// known to confirm the time.
    pub fn begin(last: Moment, clocks: &MemberClocks, voters: &[NodeId]) -> Option<Self> {
        let quorum = clocks.quorum_time(voters)?;
        let term_start = last.max(clocks.local_time().min(quorum));
        Some(Self { last, term_start, term_start_monotonic: clocks.monotonic() })
    }

    /// Returns the next timestamp: the local time, but not before the last timestamp, and at most
    /// [`CLOCK_AHEAD_MAX`] ahead of both the quorum time and `term_start` plus the monotonic time
    /// elapsed since.
    pub fn next_timestamp(&mut self, clocks: &MemberClocks, voters: &[NodeId]) -> Moment {
        let elapsed = clocks.monotonic().saturating_sub(self.term_start_monotonic);
        let by_elapsed = add_duration(add_duration(self.term_start, elapsed), CLOCK_AHEAD_MAX);
        let by_quorum =
            clocks.quorum_time(voters).map_or(by_elapsed, |q| add_duration(q, CLOCK_AHEAD_MAX));
        let moment = clocks.local_time().min(by_elapsed).min(by_quorum).max(self.last);
        assert!(moment >= self.last, "timestamps never go backwards");
        self.last = moment;
        moment
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::peers::clocks::manual::ManualClock;
    use std::sync::Arc;

    const VOTERS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

    fn begin(last: u64, own: u64, others: u64) -> (Arc<ManualClock>, MemberClocks, Timestamper) {
        let clock = ManualClock::at(own);
        let clocks = MemberClocks::new(NodeId(1), clock.clone());
        clocks.record_sample(NodeId(2), Moment::from_seconds(others));
        clocks.record_sample(NodeId(3), Moment::from_seconds(others));
        let timestamper = Timestamper::begin(Moment::from_seconds(last), &clocks, &VOTERS).unwrap();
        (clock, clocks, timestamper)
    }

    #[test]
    fn timestamps_follow_the_clock_within_limits() {
        let year = 31_536_000;
        let ahead = CLOCK_AHEAD_MAX.as_secs();
        // Each row is (last timestamp in the log, own time, peers' time, expected first timestamp).
        let rows = [
            (0, 1_000, 1_000, 1_000),
            (2_000, 1_000, 1_000, 2_000),
            (0, 1_000 + year, 1_000, 1_000 + ahead),
            // A cluster that was down for a year resumes at the current time.
            (1_000, 1_000 + year, 1_000 + year, 1_000 + year),
        ];
        for (last, own, others, expected) in rows {
            let (_, clocks, mut timestamper) = begin(last, own, others);
            let timestamp = timestamper.next_timestamp(&clocks, &VOTERS);
            assert_eq!(timestamp, Moment::from_seconds(expected), "{last} {own} {others}");
        }
    }

    #[test]
    fn clock_jump_while_leading_is_limited() {
        let (clock, clocks, mut timestamper) = begin(0, 1_000, 1_000);
        timestamper.next_timestamp(&clocks, &VOTERS);
        clock.set(9_000_000);
        clock.advance(Duration::from_secs(2));
        let timestamp = timestamper.next_timestamp(&clocks, &VOTERS);
        assert_eq!(timestamp, add_duration(Moment::from_seconds(1_002), CLOCK_AHEAD_MAX));
        clock.set(1_001);
        assert_eq!(timestamper.next_timestamp(&clocks, &VOTERS), timestamp);
    }

    #[test]
    fn timestamping_waits_for_a_quorum_of_clocks() {
        let clocks = MemberClocks::new(NodeId(1), ManualClock::at(1_000));
        assert!(Timestamper::begin(Moment::ZERO, &clocks, &VOTERS).is_none());
    }
}
