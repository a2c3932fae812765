//! Sets up a simulation: institutions, facilities, the policy and each ward's first report.

use super::queue::{EventQueue, SimEvent};
use super::ward::Ward;
use super::{Listener, World, command_as};
use crate::capacity::exchange::ExchangeMode;
use crate::capacity::scenario::Scenario;
use ledger::limits::COMMANDS_PER_ENTRY_MAX;
use ledger::model::{
    Acceptance, FacilityId, Institution, Intake, Moment, Role, ServiceId, ServiceKind, Text,
};
use ledger::operations::{PutInstitution, PutPolicy, SetIntake};
use ledger::{Command, Done, Ledger, Operation, Outcome};
use router::{DispatchQueue, ServiceIndex};
use std::collections::{BTreeMap, BTreeSet};

/// The simulated cluster's incarnation: the number that distinguishes a cluster from one restored
/// from its backup.
const INCARNATION: u64 = 1;

/// How many seconds before the first simulated day the institutions and facilities are registered.
const SETUP_LEAD_SECONDS: u64 = 3_600;

impl<'a> World<'a> {
    /// Creates the world as it is at the start of the scenario's first day.
    pub(super) fn new(
        scenario: &'a Scenario,
        exchange: ExchangeMode,
        listener: &'a mut Listener<'a>,
    ) -> Self {
        let mut world = Self {
            scenario,
            exchange,
            ledger: Ledger::new(INCARNATION),
            service_index: ServiceIndex::default(),
            dispatch_queue: DispatchQueue::default(),
            next_planning: None,
            queue: EventQueue::default(),
            listener,
            facilities: Vec::new(),
            services: Vec::new(),
            closed_facilities: BTreeSet::new(),
            wards: BTreeMap::new(),
            changed_wards: BTreeSet::new(),
            todays_patients: Vec::new(),
            day: 0,
            patients: BTreeMap::new(),
            feeds: BTreeMap::new(),
            people: 0,
        };
        let before = scenario.start.micros().saturating_sub(SETUP_LEAD_SECONDS * 1_000_000);
        let before = Moment::from_micros(before);
        world.register_catalogue(before);
        world.enable_automatic_acceptance(before);
        world.fill_beds(scenario.start);
        world.send_reports(before);
        world.queue.schedule(scenario.start, SimEvent::Day(0));
        world.queue.schedule(scenario.start, SimEvent::Hour);
        world
    }

    fn register_catalogue(&mut self, now: Moment) {
        let institutions = self.scenario.institutions.iter().map(|(code, name)| {
            let institution = Institution::with_name(Text::new(name).expect("a short name"));
            Operation::PutInstitution(PutInstitution { code: *code, institution, expected: None })
        });
        let policy =
            Operation::PutPolicy(PutPolicy { replaces: None, policy: ExchangeMode::policy() });
        let operations: Vec<Operation> = institutions.chain([policy]).collect();
        let facilities: Vec<Operation> = self
            .scenario
            .establishments
            .iter()
            .map(|item| Operation::PutFacility(item.record.clone()))
            .collect();
        self.apply_all(now, operations);
        for outcome in self.apply_all(now, facilities) {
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
    fn enable_automatic_acceptance(&mut self, now: Moment) {
        let visits = self
            .ledger
            .services_from(ServiceId(0))
            .filter(|(_, service)| !service.profile.kind.is_bed());
        let intake = Intake { accepts: Acceptance::Automatic, ..Intake::default() };
        let operations = visits
            .map(|(service, _)| Operation::SetIntake(SetIntake { service, intake, expected: None }))
            .collect();
        self.apply_all(now, operations);
        self.service_index = ServiceIndex::build(&self.ledger);
    }

    /// Creates the wards and their initial patients.
    fn fill_beds(&mut self, start: Moment) {
        for (establishment, services) in self.scenario.establishments.iter().zip(&self.services) {
            for (put, id) in establishment.record.services.iter().zip(services) {
                if let (ServiceKind::Bed(_), Some(beds)) = (put.profile.kind, put.beds) {
                    self.wards.insert(*id, Ward::new(beds, 0));
                    self.changed_wards.insert(*id);
                }
            }
        }
        for patient in &self.scenario.initial_patients {
            let id = self.services[patient.establishment][patient.service];
            if let Some(ward) = self.wards.get_mut(&id) {
                ward.initial_patients += 1;
                let leaves = start.plus_seconds(patient.remaining_seconds.into());
                self.queue.schedule(leaves, SimEvent::InitialPatientLeaves(id));
            }
        }
    }

    /// Applies operations that must succeed, and returns their outcomes.
    pub(super) fn apply_all(&mut self, now: Moment, operations: Vec<Operation>) -> Vec<Outcome> {
        let commands: Vec<Command> =
            operations.into_iter().map(|operation| command_as(Role::Operator, operation)).collect();
        let mut outcomes = Vec::with_capacity(commands.len());
        for entry in commands.chunks(COMMANDS_PER_ENTRY_MAX) {
            outcomes.extend(self.apply(now, entry).into_iter().map(|item| item.outcome));
        }
        for (command, outcome) in commands.iter().zip(&outcomes) {
            assert!(matches!(outcome, Outcome::Done(_)), "{:?}: {outcome:?}", command.operation);
        }
        outcomes
    }
}
