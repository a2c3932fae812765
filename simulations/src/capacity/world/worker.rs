//! The worker that finds places, as the leader of a cluster has one: the very turns and plans of
//! the product, with a slower clock.

use super::World;
use super::queue::Due;
use ledger::model::{Moment, Stage};
use ledger::{Act, Command};
use std::time::Duration;

/// Whoever asks is thought of at the next of these, in seconds.
pub const ASKED_SECONDS: u64 = 10;

/// Whoever waits is thought of again at the next of these at the latest, in seconds.
const WAITING_SECONDS: u64 = 900;

/// How much slower the worker's clock is than the drill's: what it looks at again after five
/// seconds in a cluster it looks at again after a quarter of an hour here, where people wait for
/// hours and months pass in minutes.
const SLOWER: u64 = 180;

impl World<'_> {
    /// The worker looks by the next multiple of so many seconds.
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
            return; // It looked earlier than was planned first.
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
