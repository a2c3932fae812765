//! A discrete-event simulation on one node: the real ledger and router, with simulated patients,
//! facilities and wards.
//!
//! Start at [`live`]. Time jumps to the next scheduled event. Each ledger event goes first to a
//! listener and then to the simulated actors.

mod founding;
pub mod habits;
mod patients;
mod queue;
mod ward;
mod wards;
mod worker;

use super::exchange::Exchange;
use super::patient::Patient;
use super::scenario::Scenario;
use ledger::model::{
    Author, CommitmentId, FacilityId, InstitutionCode, Moment, ReferralId, Role, ServiceId,
};
use ledger::{Act, Applied, Command, Digest, Event, Happening, Ledger, Outcome, View};
use queue::{Due, Queue};
use router::{Atlas, Turns};
use std::collections::{BTreeMap, BTreeSet};
use ward::Ward;

/// How long the simulation continues after the last day, in seconds, so that every patient gets a
/// place or gives up.
const AFTER_SECONDS: u64 = 4 * 86_400;

/// The ledger's state at the end of a simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ended {
    /// Number of commands, whether applied or rejected.
    pub commands: u64,
    /// The ledger's digest. Equal scenarios give equal digests.
    pub digest: Digest,
}

/// A callback for every event. The view is the state after the event.
pub type Listener<'a> = dyn FnMut(&Event, &View) + 'a;

/// The state of a running simulation.
struct World<'a> {
    scenario: &'a Scenario,
    exchange: Exchange,
    ledger: Ledger,
    atlas: Atlas,
    turns: Turns,
    /// The time of the dispatcher's next planning pass.
    looks: Option<Moment>,
    queue: Queue,
    listener: &'a mut Listener<'a>,
    /// The ledger IDs of facilities and services, by their index in the scenario.
    facilities: Vec<FacilityId>,
    services: Vec<Vec<ServiceId>>,
    closed: BTreeSet<usize>,
    wards: BTreeMap<ServiceId, Ward>,
    /// Wards that need to send a report.
    changed: BTreeSet<ServiceId>,
    today: Vec<Patient>,
    day: u32,
    patients: BTreeMap<ReferralId, Life>,
    feeds: BTreeMap<InstitutionCode, u64>,
    people: u64,
}

/// The state of a patient with an open referral.
#[derive(Clone, Copy, Debug)]
struct Life {
    patient: Patient,
    /// The booking, once there is one.
    booking: Option<CommitmentId>,
    /// Travel time to the place, in seconds.
    way_seconds: u64,
}

/// Simulates a scenario under one exchange mode, and passes every journal event to the listener.
pub fn live<'a>(
    scenario: &'a Scenario,
    exchange: Exchange,
    listener: &'a mut Listener<'a>,
) -> Ended {
    let mut world = World::found(scenario, exchange, listener);
    let end = scenario.start.plus_seconds(u64::from(scenario.days) * 86_400 + AFTER_SECONDS);
    while let Some(now) = world.next().filter(|now| *now <= end) {
        // Fire the ledger's timers first, so that actors react no earlier than these.
        if world.ledger.next_due().is_some_and(|due| due <= now) {
            world.apply(now, &[Command::natural(Act::Tick)]);
        } else if let Some(due) = world.queue.take() {
            world.happens(now, due);
        }
        world.wards_speak(now);
    }
    Ended { commands: world.ledger.revision().0, digest: world.ledger.digest() }
}

impl World<'_> {
    fn happens(&mut self, now: Moment, due: Due) {
        match due {
            Due::Day(day) => self.day_begins(now, day),
            Due::Hour => self.hour_begins(now),
            Due::Patient(number) => self.somebody_asks(now, number),
            Due::Look => self.look(now),
            Due::Answer { referral, offer, accepts } => self.answer(now, referral, offer, accepts),
            Due::Depart(referral) => self.depart(now, referral),
            Due::Arrive(referral) => self.arrive(now, referral),
            Due::Leave(referral) => self.leave(now, referral),
            Due::GiveUp(referral) => self.give_up(now, referral),
            Due::FormerLeaves(service) => self.former_leaves(service),
        }
    }

    /// Returns the time of the next event.
    fn next(&self) -> Option<Moment> {
        let due = self.ledger.next_due().map(|due| due.max(self.ledger.moment()));
        [due, self.queue.next()].into_iter().flatten().min()
    }

    /// Applies one log entry and dispatches its events.
    fn apply(&mut self, now: Moment, commands: &[Command]) -> Vec<Applied> {
        let mut events = Vec::new();
        let applied = self.ledger.apply(now, commands, &mut events);
        for event in events {
            (self.listener)(&event, &self.ledger);
            self.hear(&event);
        }
        applied
    }

    /// Applies one operation as `role`. Returns whether it succeeded.
    fn act(&mut self, now: Moment, role: Role, act: Act) -> bool {
        let applied = self.apply(now, &[by(role, act)]);
        applied.iter().all(|one| matches!(one.outcome, Outcome::Done(_)))
    }

    fn hear(&mut self, event: &Event) {
        match &event.happening {
            Happening::Referral { referral, step, .. } => {
                self.hear_of_referral(event.moment, *referral, step);
            }
            Happening::Ended { place, .. } => self.place_ended(*place),
            _ => {}
        }
    }
}

/// Builds a command authored by `role`. Each role has a single principal.
fn by(role: Role, act: Act) -> Command {
    let author = Author { principal: role as u64, role };
    Command { author: Some(author), ..Command::natural(act) }
}
