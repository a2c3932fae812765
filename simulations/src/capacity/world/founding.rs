//! Sets up a simulation: institutions, facilities, the policy and each ward's first report.

use super::queue::{Due, Queue};
use super::ward::Ward;
use super::{Listener, World, by};
use crate::capacity::exchange::Exchange;
use crate::capacity::scenario::Scenario;
use ledger::limits::COMMANDS_PER_ENTRY_MAX;
use ledger::model::{
    Acceptance, FacilityId, Institution, Intake, Moment, Role, ServiceId, ServiceKind, Text,
};
use ledger::operations::{PutInstitution, PutPolicy, SetIntake};
use ledger::{Act, Command, Done, Ledger, Outcome};
use router::{Atlas, Turns};
use std::collections::{BTreeMap, BTreeSet};

/// The cluster's incarnation.
const INCARNATION: u64 = 1;

/// How long before the first day the setup happens, in seconds.
const BEFORE_SECONDS: u64 = 3_600;

impl<'a> World<'a> {
    /// Creates the world as it is at the start of the scenario's first day.
    pub(super) fn found(
        scenario: &'a Scenario,
        exchange: Exchange,
        listener: &'a mut Listener<'a>,
    ) -> Self {
        let mut world = Self {
            scenario,
            exchange,
            ledger: Ledger::new(INCARNATION),
            atlas: Atlas::default(),
            turns: Turns::default(),
            looks: None,
            queue: Queue::default(),
            listener,
            facilities: Vec::new(),
            services: Vec::new(),
            closed: BTreeSet::new(),
            wards: BTreeMap::new(),
            changed: BTreeSet::new(),
            today: Vec::new(),
            day: 0,
            patients: BTreeMap::new(),
            feeds: BTreeMap::new(),
            people: 0,
        };
        let before = scenario.start.micros().saturating_sub(BEFORE_SECONDS * 1_000_000);
        let before = Moment::from_micros(before);
        world.register(before);
        world.let_in(before);
        world.lay_in_beds(scenario.start);
        world.wards_speak(before);
        world.queue.plan(scenario.start, Due::Day(0));
        world.queue.plan(scenario.start, Due::Hour);
        world
    }

    fn register(&mut self, now: Moment) {
        let institutions = self.scenario.institutions.iter().map(|(code, name)| {
            let institution = Institution::named(Text::new(name).expect("a short name"));
            Act::PutInstitution(PutInstitution { code: *code, institution })
        });
        let policy = Act::PutPolicy(PutPolicy { replaces: None, policy: Exchange::policy() });
        let acts: Vec<Act> = institutions.chain([policy]).collect();
        let facilities = self.scenario.establishments.iter();
        let facilities: Vec<Act> =
            facilities.map(|one| Act::PutFacility(one.record.clone())).collect();
        self.all_done(now, acts);
        for outcome in self.all_done(now, facilities) {
            let Outcome::Done(Done::Facility(id)) = outcome else {
                unreachable!("PutFacility returns the facility's ID")
            };
            self.facilities.push(id);
            let services = self.services_of(id);
            self.services.push(services);
        }
    }

    /// Returns a facility's service IDs, in scenario order.
    fn services_of(&self, id: FacilityId) -> Vec<ServiceId> {
        let establishment = &self.scenario.establishments[self.services.len()];
        let facility = self.ledger.facility(id).expect("the facility is registered");
        let services = establishment.record.services.iter();
        services
            .map(|put| facility.service(&put.code).expect("the service is registered"))
            .collect()
    }

    /// Makes all appointment services accept offers automatically.
    fn let_in(&mut self, now: Moment) {
        let visits = self.ledger.services_from(ServiceId(0));
        let visits = visits.filter(|(_, service)| !service.profile.kind.is_bed());
        let intake = Intake { accepts: Acceptance::Automatic, ..Intake::default() };
        let acts = visits.map(|(service, _)| Act::SetIntake(SetIntake { service, intake }));
        let acts = acts.collect();
        self.all_done(now, acts);
        self.atlas = Atlas::draw(&self.ledger);
    }

    /// Creates the wards and their initial patients.
    fn lay_in_beds(&mut self, start: Moment) {
        for (establishment, services) in self.scenario.establishments.iter().zip(&self.services) {
            for (put, id) in establishment.record.services.iter().zip(services) {
                if let (ServiceKind::Bed(_), Some(beds)) = (put.profile.kind, put.beds) {
                    self.wards.insert(*id, Ward::new(beds, 0));
                    self.changed.insert(*id);
                }
            }
        }
        for former in &self.scenario.former {
            let id = self.services[former.establishment][former.service];
            if let Some(ward) = self.wards.get_mut(&id) {
                ward.former += 1;
                let leaves = start.plus_seconds(former.seconds.into());
                self.queue.plan(leaves, Due::FormerLeaves(id));
            }
        }
    }

    /// Applies operations that must succeed, and returns their outcomes.
    pub(super) fn all_done(&mut self, now: Moment, acts: Vec<Act>) -> Vec<Outcome> {
        let commands: Vec<Command> = acts.into_iter().map(|act| by(Role::Operator, act)).collect();
        let mut outcomes = Vec::with_capacity(commands.len());
        for entry in commands.chunks(COMMANDS_PER_ENTRY_MAX) {
            outcomes.extend(self.apply(now, entry).into_iter().map(|one| one.outcome));
        }
        for (command, outcome) in commands.iter().zip(&outcomes) {
            assert!(matches!(outcome, Outcome::Done(_)), "{:?}: {outcome:?}", command.act);
        }
        outcomes
    }
}
