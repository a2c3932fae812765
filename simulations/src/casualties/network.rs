//! The city's hospitals in a real ledger. Hospital `n` is facility `n`, and has only service `n`.

use super::{City, Options};
use crate::capacity::ExchangeMode;
use ledger::model::{
    AgeGroup, Author, BedArea, BedCount, BedType, FacilityId, FeatureLevel, Institution, Level,
    Moment, Need, NeedKind, Position, QueueRule, ReferralId, Role, ServiceId, ServiceKind, Sex,
    Text, Triage,
};
use ledger::operations::{
    ConfirmCapacity, InitialOffering, PutFacility, PutInstitution, PutPolicy, PutService,
    RaiseLevel, Report, RequestReferral, SetEmergencyRate,
};
use ledger::{Command, Ledger, Operation, Outcome};
use router::limits::CANDIDATES_MAX;
use router::{DispatchQueue, Query, ServiceIndex, plan_initial_offers, rank};
use std::time::Duration;

/// Noon in Mexico City on 1 January 2026.
const NOW: Moment = Moment::from_seconds(1_767_290_400);

/// INEGI's code of Cuauhtémoc. The travel estimate uses only its state.
const MUNICIPALITY: u16 = 9_015;

const INCARNATION: u64 = 1;
const OPERATOR: Author = Author { principal: 1, role: Role::Operator };

pub(super) struct Network {
    ledger: Ledger,
    index: ServiceIndex,
}

impl Network {
    pub fn new(city: &City, options: &Options, queues: Option<QueueRule>) -> Result<Self, String> {
        let mut policy = ExchangeMode::policy();
        policy.person_required = Moment::MAX;
        policy.routing.queues =
            queues.or(Some(QueueRule { disabled: Some(true), ..QueueRule::DEFAULT }));
        let mut ledger = Ledger::new(INCARNATION);
        apply(&mut ledger, Operation::RaiseLevel(RaiseLevel { to: FeatureLevel::NEWEST }))?;
        apply(&mut ledger, Operation::PutPolicy(PutPolicy { replaces: None, policy }))?;
        for (number, hospital) in (0..).zip(&city.hospitals) {
            let ward =
                PutService::new("bed", ServiceKind::Bed(BedType::standard(BedArea::General)));
            let mut put = PutFacility::example(hospital.clues.as_str(), vec![ward]);
            put.profile.position = hospital.position;
            put.profile.municipality = MUNICIPALITY;
            let code = put.profile.institution;
            let institution = Institution::with_name(Text::new(code.as_str()).unwrap_or_default());
            let facility = FacilityId(number);
            let service = ServiceId(number);
            let beds = hospital.free_beds(options);
            let rate = hospital.teams() * 60 / options.treatment_minutes;
            let rate = u8::try_from(rate).unwrap_or(u8::MAX);
            for operation in [
                Operation::PutInstitution(PutInstitution { code, institution, expected: None }),
                Operation::PutFacility(put),
                Operation::ConfirmCapacity(ConfirmCapacity { service, beds }),
                Operation::Report(free_beds_report(service, beds)),
                Operation::SetEmergencyRate(SetEmergencyRate { facility, rate }),
            ] {
                apply(&mut ledger, operation)?;
            }
        }
        Ok(Self { index: ServiceIndex::build(&ledger), ledger })
    }

    /// Returns the travel time to each hospital.
    pub fn travel_seconds(&self, site: Position) -> Result<Vec<u32>, String> {
        let query = Query::new(need(site), CANDIDATES_MAX);
        let mut found = rank(&self.index, &self.ledger, &query, NOW).candidates;
        if found.len() as u64 != self.ledger.service_count() {
            return Err(format!("all hospitals must be reachable, and at most {CANDIDATES_MAX}"));
        }
        found.sort_by_key(|candidate| candidate.service);
        Ok(found.iter().map(|candidate| candidate.cost_inputs.travel_seconds).collect())
    }

    /// Refers `bursts` times `burst_size` patients, and returns how many each hospital gets. The
    /// searches of one burst run on the same view.
    pub fn place(&self, site: Position, bursts: u32, burst_size: u32) -> Result<Vec<u32>, String> {
        let mut ledger = self.ledger.clone();
        let mut request = RequestReferral {
            origin: None,
            person: None,
            need: need(site),
            triage: Some(Triage::Red),
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        for _ in 0..bursts {
            request.initial_offering =
                plan_initial_offers(&self.index, &ledger, &request, OPERATOR, NOW);
            for _ in 0..burst_size {
                apply(&mut ledger, Operation::RequestReferral(request.clone()))?;
            }
        }
        let mut dispatcher = DispatchQueue::default();
        loop {
            let planned = dispatcher.plan(&self.index, &ledger, NOW, Duration::ZERO);
            for offers in planned.proposals {
                apply(&mut ledger, Operation::MakeOffers(offers))?;
            }
            if !planned.has_more {
                break;
            }
        }
        let mut counts = vec![0; ledger.service_count() as usize];
        for (_, referral) in ledger.referrals_from(ReferralId(0)) {
            let ward = ledger.destination(referral).ok_or("a patient got no bed")?;
            counts[ward.0 as usize] += 1;
        }
        Ok(counts)
    }
}

fn apply(ledger: &mut Ledger, operation: Operation) -> Result<(), String> {
    let command = Command { author: Some(OPERATOR), ..Command::without_request_id(operation) };
    match ledger.apply(NOW, &[command], &mut Vec::new()).remove(0).outcome {
        Outcome::Done(_) => Ok(()),
        Outcome::Rejected(rejection) => Err(format!("the ledger rejected a step: {rejection:?}")),
    }
}

fn free_beds_report(service: ServiceId, beds: u32) -> Report {
    Report {
        service,
        sequence: 1,
        incarnation: INCARNATION,
        beds: BedCount { free: beds, open: beds, ..BedCount::default() },
        available: beds,
        accounted_through: 0,
        exceptions: Vec::new(),
        counted: None,
        board: None,
    }
}

fn need(site: Position) -> Need {
    let area = BedArea::General;
    let kind = NeedKind::Bed { area, age: AgeGroup::Any, isolation: false, ventilator: false };
    Need {
        kind,
        near: Some(site),
        level: Level::NotApplicable,
        sex: Sex::Any,
        capabilities: None,
        pathway: None,
        onset: None,
        traits: None,
    }
}
