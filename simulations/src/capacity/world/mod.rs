//! A discrete-event simulation on one node: the real ledger and router, with simulated patients,
//! facilities and wards.
//!
//! Start at [`simulate`]. Time jumps to the next scheduled event. Each ledger event goes first to a
//! listener and then to the simulated actors.

pub mod behaviour;
mod dispatcher;
mod patients;
mod queue;
mod setup;
mod ward;
mod wards;

use super::exchange::ExchangeMode;
use super::patient::Patient;
use super::scenario::Scenario;
use ledger::model::{
    Author, CommitmentId, FacilityId, InstitutionCode, Moment, ReferralId, Role, ServiceId,
};
use ledger::{Applied, Command, Digest, Event, EventKind, Ledger, Operation, Outcome, View};
use queue::{EventQueue, SimEvent};
use router::{DispatchQueue, ServiceIndex};
use std::collections::{BTreeMap, BTreeSet};
use ward::Ward;

/// How long the simulation continues after the last day, in seconds, so that every patient gets a
/// place or gives up.
const SECONDS_AFTER_LAST_DAY: u64 = 4 * 86_400;

/// The ledger's state at the end of a simulation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FinalState {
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
    exchange: ExchangeMode,
    ledger: Ledger,
    service_index: ServiceIndex,
    dispatch_queue: DispatchQueue,
    /// The time of the dispatcher's next planning pass.
    next_planning: Option<Moment>,
    queue: EventQueue,
    listener: &'a mut Listener<'a>,
    /// The ledger IDs of facilities and services, by their index in the scenario.
    facilities: Vec<FacilityId>,
    services: Vec<Vec<ServiceId>>,
    closed_facilities: BTreeSet<usize>,
    wards: BTreeMap<ServiceId, Ward>,
    /// Wards that need to send a report.
    changed_wards: BTreeSet<ServiceId>,
    todays_patients: Vec<Patient>,
    day: u32,
    patients: BTreeMap<ReferralId, ActivePatient>,
    feeds: BTreeMap<InstitutionCode, u64>,
    people: u64,
}

/// The state of a patient with an open referral.
#[derive(Clone, Copy, Debug)]
struct ActivePatient {
    patient: Patient,
    /// The booking, once there is one.
    booking: Option<CommitmentId>,
    /// Travel time to the place, in seconds.
    travel_seconds: u64,
}

/// Simulates a scenario under one exchange mode, and passes every journal event to the listener.
pub fn simulate<'a>(
    scenario: &'a Scenario,
    exchange: ExchangeMode,
    listener: &'a mut Listener<'a>,
) -> FinalState {
    let mut world = World::new(scenario, exchange, listener);
    let end =
        scenario.start.plus_seconds(u64::from(scenario.days) * 86_400 + SECONDS_AFTER_LAST_DAY);
    while let Some(now) = world.next_event_time().filter(|now| *now <= end) {
        // Fire the ledger's due timers before any simulated event of the same time.
        if world.ledger.next_timer_deadline().is_some_and(|due| due <= now) {
            world.apply(now, &[Command::without_request_id(Operation::Tick)]);
        } else if let Some(due) = world.queue.pop() {
            world.handle(now, due);
        }
        world.send_reports(now);
    }
    FinalState { commands: world.ledger.revision().0, digest: world.ledger.digest() }
}

impl World<'_> {
    fn handle(&mut self, now: Moment, due: SimEvent) {
        match due {
            SimEvent::Day(day) => self.start_day(now, day),
            SimEvent::Hour => self.start_hour(now),
            SimEvent::Patient(number) => self.on_patient_request(now, number),
            SimEvent::Plan => self.run_planning(now),
            SimEvent::Answer { referral, offer, accepts } => {
                self.answer(now, referral, offer, accepts)
            }
            SimEvent::Depart(referral) => self.depart(now, referral),
            SimEvent::Arrive(referral) => self.arrive(now, referral),
            SimEvent::Leave(referral) => self.leave(now, referral),
            SimEvent::GiveUp(referral) => self.give_up(now, referral),
            SimEvent::InitialPatientLeaves(service) => self.discharge_initial_patient(service),
        }
    }

    /// Returns the time of the next event.
    fn next_event_time(&self) -> Option<Moment> {
        let due = self.ledger.next_timer_deadline().map(|due| due.max(self.ledger.moment()));
        [due, self.queue.next_time()].into_iter().flatten().min()
    }

    /// Applies one log entry and dispatches its events.
    fn apply(&mut self, now: Moment, commands: &[Command]) -> Vec<Applied> {
        let mut events = Vec::new();
        let applied = self.ledger.apply(now, commands, &mut events);
        for event in events {
            (self.listener)(&event, &self.ledger);
            self.on_event(&event);
        }
        applied
    }

    /// Applies one operation as `role`. Returns whether it succeeded.
    fn execute(&mut self, now: Moment, role: Role, operation: Operation) -> bool {
        let applied = self.apply(now, &[command_as(role, operation)]);
        applied.iter().all(|result| matches!(result.outcome, Outcome::Done(_)))
    }

    fn on_event(&mut self, event: &Event) {
        match &event.kind {
            EventKind::Referral { referral, event: referral_event, .. } => {
                self.on_referral_event(event.moment, *referral, referral_event);
            }
            EventKind::Ended { place, .. } => self.on_commitment_ended(*place),
            _ => {}
        }
    }
}

/// Builds a command whose author has this `role`. The simulation uses one principal (user number)
/// per role.
fn command_as(role: Role, operation: Operation) -> Command {
    let author = Author { principal: role as u64, role };
    Command { author: Some(author), ..Command::without_request_id(operation) }
}
