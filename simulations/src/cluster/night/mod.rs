//! Checks that every emergency reaches a phone.
//!
//! First the SMS `carriers` fail and recover, leaders lose power, and `staff` send patients and
//! change shifts. Then one provider works, and the `checks` wait for every case to reach a phone.

mod carriers;
mod checks;
mod staff;

pub use carriers::Carriers;

use super::clients::registry::add_capacity;
use super::clock::true_time;
use super::panics;
use super::run::load_initial_data;
use super::seed::Seed;
use super::trace::Trace;
use super::world::World;
use carriers::{Behaviour, Sms};
use ledger::model::{FeatureLevel, Moment, TextStatus};
use ledger::{Command, View};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, Replica};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

/// How soon every case must reach a phone, once any provider works.
pub const ALERT_BOUND_SECONDS: u64 = 180;

/// How long the faults last: longer than the three attempts of level 12.
const FAULT_SECONDS: u64 = 130;

/// The results of a night.
#[derive(Clone, Debug, Default)]
pub struct NightResult {
    /// The number of referrals whose alert reached a phone.
    pub told_count: usize,
    /// The number of texts that reached a phone.
    pub text_count: usize,
    /// The longest time for which a case went untold while a provider worked, in seconds.
    pub longest_wait_seconds: u64,
    /// The violations found.
    pub violations: Vec<String>,
}

/// Simulates one night in a cluster of three nodes, at the newest level or else the last release's.
#[must_use]
pub fn run_night(seed: u64, is_newest: bool) -> NightResult {
    let seed = Seed(seed);
    panics::start_counting();
    let mut result = seed.runtime().block_on(simulate(seed, is_newest));
    if panics::count() > 0 {
        result.violations.push(format!("{} panics occurred", panics::count()));
    }
    result
}

struct Night {
    world: World,
    rng: ChaCha8Rng,
    delivered: Vec<Sms>,
}

async fn simulate(seed: Seed, is_newest: bool) -> NightResult {
    let mut world = World::new(seed, 3, Trace::new(false), None);
    world.level_raised = is_newest;
    world.machines.values_mut().for_each(|machine| machine.level = FeatureLevel::NEWEST);
    world.mesh.carriers.set_behaviours([Behaviour::Delivers; 2]);
    world.bootstrap().await;
    assert!(load_initial_data(&world).await, "the initial data must load without faults");
    let replica = &world.replicas()[0];
    add_capacity(replica).await;
    let deadline = Instant::now() + Duration::from_secs(5);
    replica.propose(staff::setup_commands(), deadline).await.expect("the cluster is healthy");

    let mut night = Night { world, rng: seed.stream("night"), delivered: Vec::new() };
    night.run_faults().await;
    let mut result = night.wait_for_texts().await;

    let told = night.delivered.iter().flat_map(|sms| &sms.patients).map(|(id, ..)| id);
    result.told_count = told.collect::<BTreeSet<_>>().len();
    result.text_count = night.delivered.len();
    result.violations.extend(checks::floods(&night.delivered));
    result
        .violations
        .extend(night.view().and_then(|view| view.find_violation()).map(|it| format!("{it:?}")));
    result.violations.extend(night.world.violations.iter().map(ToString::to_string));
    night.world.shut_down();
    result
}

impl Night {
    async fn run_faults(&mut self) {
        // In a third of the nights, no provider takes any text.
        let is_outage = self.rng.random_ratio(1, 3);
        for second in 0..FAULT_SECONDS {
            if second == 0 || self.rng.random_ratio(1, 30) {
                let behaviours =
                    if is_outage { [Behaviour::Refuses; 2] } else { self.random_behaviours() };
                self.world.mesh.carriers.set_behaviours(behaviours);
            }
            if self.rng.random_ratio(1, 25)
                && let Some(leader) = self.world.leader()
            {
                let mesh = Arc::clone(&self.world.mesh);
                self.world.machine(leader).power_cut(&mesh);
                self.world.schedule_start(leader, Duration::from_secs(self.rng.random_range(1..8)));
            }
            if let Some(command) = self.view().and_then(|view| staff::act(&view, &mut self.rng)) {
                self.submit(command);
            }
            self.tick().await;
        }
    }

    /// Lets one provider work, and waits until every case has been told or one is overdue.
    async fn wait_for_texts(&mut self) -> NightResult {
        self.world.heal();
        let mut behaviours = self.random_behaviours();
        behaviours[self.rng.random_range(0..2)] = Behaviour::Delivers;
        self.world.mesh.carriers.set_behaviours(behaviours);
        let healed = self.now();

        let mut result = NightResult::default();
        loop {
            self.tick().await;
            let Some(view) = self.view() else { continue };
            let untold = checks::untold_cases(&view, &self.delivered);
            let Some(&(id, since)) = untold.iter().min_by_key(|(_, since)| since) else {
                return result;
            };

            let seconds = self.now().seconds_since(since.max(healed));
            result.longest_wait_seconds = result.longest_wait_seconds.max(seconds);
            if seconds > ALERT_BOUND_SECONDS {
                result
                    .violations
                    .push(format!("{id:?} reached no phone in {seconds} s, with {behaviours:?}"));
                return result;
            }
        }
    }

    /// Lets a second pass, and passes on the providers' receipts.
    async fn tick(&mut self) {
        tokio::time::sleep(Duration::from_secs(1)).await;
        self.world.supervise().await;

        for outcome in self.world.mesh.carriers.take_outcomes() {
            if let Some(view) = self.view() {
                let receipt = workers::transfers::record_status(
                    &view,
                    outcome.sms.id,
                    outcome.status,
                    Some(outcome.route),
                );
                self.submit(Command::without_request_id(receipt));
            }
            if outcome.status == TextStatus::Delivered {
                self.delivered.push(outcome.sms);
            }
        }
    }

    /// Sends a command to a random node, once. It is lost if the cluster has no leader soon.
    fn submit(&mut self, command: Command) {
        let Some((_, replica)) = self.world.mesh.random_node(&mut self.rng) else { return };
        let deadline = Instant::now() + Duration::from_secs(3);
        tokio::spawn(async move { drop(replica.propose(vec![command], deadline).await) });
    }

    fn random_behaviours(&mut self) -> [Behaviour; 2] {
        [(); 2].map(|()| Behaviour::ALL[self.rng.random_range(0..Behaviour::ALL.len())])
    }

    /// Returns the newest state that a running node has.
    fn view(&self) -> Option<Arc<View>> {
        self.world.replicas().iter().map(Replica::view).max_by_key(|view| view.revision())
    }

    fn now(&self) -> Moment {
        true_time(self.world.trace.elapsed_micros())
    }
}
