//! Runs the referral dispatcher as a cluster's leader would, using cupo's real dispatch queue and
//! planner but a slower clock.

use super::World;
use super::queue::SimEvent;
use ledger::model::{Moment, Stage};
use ledger::{Command, Operation};
use std::time::Duration;

/// After a request, the dispatcher plans at the next multiple of this many seconds.
pub const PLAN_AFTER_REQUEST_SECONDS: u64 = 10;

/// Maximum interval between planning passes while a patient is waiting, in seconds.
const REPLAN_SECONDS: u64 = 900;

/// How many times slower the dispatcher's clock runs than simulated time. A real cluster replans
/// after five seconds; here that becomes 15 simulated minutes. This is enough for patients who wait
/// for hours, and lets months be simulated in minutes.
const CLOCK_SLOWDOWN: u64 = 180;

impl World<'_> {
    /// Schedules a planning pass no later than the next multiple of `seconds`.
    pub(super) fn schedule_planning(&mut self, now: Moment, seconds: u64) {
        let next = (now.seconds() / seconds + 1) * seconds;
        let next = Moment::from_seconds(next);
        if self.next_planning.is_none_or(|planned| planned > next) {
            self.next_planning = Some(next);
            self.queue.schedule(next, SimEvent::Plan);
        }
    }

    pub(super) fn run_planning(&mut self, now: Moment) {
        if self.next_planning != Some(now) {
            return; // This scheduled planning pass was superseded by an earlier one, so skip it.
        }
        self.next_planning = None;
        let clock = Duration::from_micros(now.micros() / CLOCK_SLOWDOWN);
        loop {
            let view = self.ledger.clone();
            let planned = self.dispatch_queue.plan(&self.service_index, &view, now, clock);
            let commands: Vec<Command> = planned
                .proposals
                .into_iter()
                .map(Operation::MakeOffers)
                .map(Command::without_request_id)
                .collect();
            if !commands.is_empty() {
                self.apply(now, &commands);
            }
            if !planned.has_more {
                break;
            }
        }
        if self.ledger.referrals_at_stage(Stage::Searching).next().is_some() {
            self.schedule_planning(now, REPLAN_SECONDS);
        }
    }
}
