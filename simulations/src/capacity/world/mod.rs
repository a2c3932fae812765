//! A nation of one node that lives through a scenario: the real ledger, the real router, and
//! patients, facilities and wards that do what they do.
//!
//! Enter at [`live`]. Time jumps from one thing that is due to the next; whatever the ledger says
//! happened is heard by a listener first, and then by those whom it concerns.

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

/// How long after the last day it goes on, in seconds: until everybody has a place or gave up.
const AFTER_SECONDS: u64 = 4 * 86_400;

/// How a nation is in the end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ended {
    /// Commands that were carried out or refused.
    pub commands: u64,
    /// The ledger's digest: equal scenarios, equal digests.
    pub digest: Digest,
}

/// Who hears of every event; the view is as it is afterwards.
pub type Listener<'a> = dyn FnMut(&Event, &View) + 'a;

/// A nation of one node.
struct World<'a> {
    scenario: &'a Scenario,
    exchange: Exchange,
    ledger: Ledger,
    atlas: Atlas,
    turns: Turns,
    /// When the worker looks next.
    looks: Option<Moment>,
    queue: Queue,
    listener: &'a mut Listener<'a>,
    /// Numbers of facilities and services, by the scenario's places.
    facilities: Vec<FacilityId>,
    services: Vec<Vec<ServiceId>>,
    closed: BTreeSet<usize>,
    wards: BTreeMap<ServiceId, Ward>,
    /// Wards that have something to say.
    changed: BTreeSet<ServiceId>,
    today: Vec<Patient>,
    day: u32,
    patients: BTreeMap<ReferralId, Life>,
    feeds: BTreeMap<InstitutionCode, u64>,
    people: u64,
}

/// A patient on the way.
#[derive(Clone, Copy, Debug)]
struct Life {
    patient: Patient,
    /// The booking, once there is one.
    booking: Option<CommitmentId>,
    /// How long the way there takes, in seconds.
    way_seconds: u64,
}

/// Lives through a scenario under an exchange, and tells the listener all that the journal says.
pub fn live<'a>(
    scenario: &'a Scenario,
    exchange: Exchange,
    listener: &'a mut Listener<'a>,
) -> Ended {
    let mut world = World::found(scenario, exchange, listener);
    let end = scenario.start.plus_seconds(u64::from(scenario.days) * 86_400 + AFTER_SECONDS);
    while let Some(now) = world.next().filter(|now| *now <= end) {
        // What falls due by itself comes first, so that whoever hears of it acts no earlier.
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

    /// When something happens next.
    fn next(&self) -> Option<Moment> {
        let due = self.ledger.next_due().map(|due| due.max(self.ledger.moment()));
        [due, self.queue.next()].into_iter().flatten().min()
    }

    /// Carries out one entry of the log.
    fn apply(&mut self, now: Moment, commands: &[Command]) -> Vec<Applied> {
        let mut events = Vec::new();
        let applied = self.ledger.apply(now, commands, &mut events);
        for event in events {
            (self.listener)(&event, &self.ledger);
            self.hear(&event);
        }
        applied
    }

    /// One act that is somebody's; whether it was carried out.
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

/// An act of somebody of this role: all of a role are one principal.
fn by(role: Role, act: Act) -> Command {
    let author = Author { principal: role as u64, role };
    Command { author: Some(author), ..Command::natural(act) }
}
