//! The referral dispatcher, as on a cluster's leader: the product's own queue and planner, with a
//! slower clock.

use super::World;
use super::queue::Due;
use ledger::model::{Moment, Stage};
use ledger::{Act, Command};
use std::time::Duration;

/// After a request, the dispatcher plans at the next multiple of this many seconds.
pub const ASKED_SECONDS: u64 = 10;

/// Maximum interval between planning passes while a patient is waiting, in seconds.
const WAITING_SECONDS: u64 = 900;

/// How much slower the dispatcher's clock runs than simulated time. A cluster replans after five
/// seconds; here that becomes 15 minutes, because patients wait for hours and months are simulated
/// in minutes.
const SLOWER: u64 = 180;

impl World<'_> {
    /// Schedules a planning pass no later than the next multiple of `seconds`.
    pub(super) fn look_by(&mut self, now: Moment, seconds: u64) {
        let next = (now.seconds() / seconds + 1) * seconds;
        let next = Moment::from_seconds(next);
        if self.looks.is_none_or(|planned| planned > next) {
            self.looks = Some(next);
            self.queue.plan(next, Due::Look);
        }
    }

    pub(super) fn look(&mut self, now: Moment) {
        if self.looks != Some(now) {
            return; // This pass was superseded by an earlier one.
        }
        self.looks = None;
        let clock = Duration::from_micros(now.micros() / SLOWER);
        loop {
            let view = self.ledger.clone();
            let planned = self.turns.plan(&self.atlas, &view, now, clock);
            let commands = planned.proposals.into_iter().map(Act::MakeOffers);
            let commands: Vec<Command> = commands.map(Command::natural).collect();
            if !commands.is_empty() {
                self.apply(now, &commands);
            }
            if !planned.more {
                break;
            }
        }
        if self.ledger.referrals_at(Stage::Searching).next().is_some() {
            self.look_by(now, WAITING_SECONDS);
        }
    }
}
