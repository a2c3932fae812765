//! Times the planning and booking of an incident, with legal checks and emergency queues.

use super::{Random, bed, query, thread_time};
use ledger::model::{
    Actions, Author, BasisKind, BedArea, CallerContext, Disposition, IncidentProfile, JournalDays,
    JustificationReason, Moment, PersonId, Policy, Position, Purposes, QueueRule, ReferralTimes,
    Role, Roles, Routing, Rule, Text, Triage,
};
use ledger::operations::{
    AddIncidentPatients, IncidentPatient, IncidentTarget, InitialOffering, PutPolicy,
};
use ledger::{Command, Ledger, Operation, Outcome};
use router::{Preview, ServiceIndex, plan_incident};
use std::time::Duration;

const PATIENTS: usize = 200;
const SITES: usize = 21;
const OPERATOR: Option<Author> = Some(Author { principal: 1, role: Role::Operator });

pub(super) fn print_timings(index: &ServiceIndex, country: &Ledger) {
    let mut ledger = country.clone();
    apply(&mut ledger, Operation::PutPolicy(PutPolicy { replaces: None, policy: policy() }));
    let mut random = Random(13);
    let mut times: Vec<_> =
        (0..SITES).map(|_| place(index, ledger.clone(), random.position())).collect();
    times.sort_unstable();
    println!(
        "incident of {PATIENTS} patients: median {:.1?}, slowest {:.1?} of {SITES} sites",
        times[SITES / 2],
        times[SITES - 1]
    );
}

fn place(index: &ServiceIndex, mut ledger: Ledger, site: Position) -> Duration {
    let target = IncidentTarget::Opening(IncidentProfile {
        title: Text::default(),
        site,
        justification: JustificationReason::LifeInDanger,
        evacuated: None,
    });
    let patients = (0..PATIENTS).map(|number| IncidentPatient {
        person: PersonId((number as u128 + 1).try_into().expect("not zero")),
        need: query(bed(BedArea::Emergency), site).need,
        triage: Triage::Red,
        initial_offering: InitialOffering::default(),
        deceased: None,
    });
    let mut operation = AddIncidentPatients { target, patients: patients.collect() };
    let before = thread_time();
    let mut preview = Preview::new(index, &ledger, ledger.moment());
    let first = plan_incident(&mut preview, &mut operation, OPERATOR, CallerContext::default());
    apply(&mut ledger, Operation::AddIncidentPatients(operation));
    let elapsed = thread_time() - before;
    let referrals = ledger.referrals_from(first.expect("a plan"));
    assert_eq!(referrals.filter_map(|(_, it)| it.pending_booking()).count(), PATIENTS);
    elapsed
}

fn apply(ledger: &mut Ledger, operation: Operation) {
    let command = Command { author: OPERATOR, ..Command::without_request_id(operation) };
    let outcome = ledger.apply(ledger.moment(), &[command], &mut Vec::new()).remove(0).outcome;
    assert!(matches!(outcome, Outcome::Done(_)), "{outcome:?}");
}

fn policy() -> Policy {
    let queues = Some(QueueRule::new(4));
    Policy {
        source: Text::new("a benchmark").expect("short"),
        rules: vec![Rule {
            basis: BasisKind::Emergency,
            actions: Actions(7),
            purposes: Purposes::BASE,
            from: Moment::ZERO,
            until: Moment::MAX,
        }],
        unaffiliated: None,
        person_required: Moment::MAX,
        emergency: Triage::Orange,
        answer_seconds: 900,
        decide_seconds: 86_400,
        default_disposition: Disposition::Release,
        justify_seconds: 86_400,
        order_roles: Roles(16),
        credential_days: 3_652,
        journal_days: JournalDays(0),
        capabilities: None,
        pathways: None,
        ended_consent_days: None,
        enforce_jobs: None,
        overdue_seconds: None,
        evidence: None,
        feeders: None,
        details_days: None,
        cohorts: Vec::new(),
        routing: Routing { queues, ..Routing::standard() },
        referral: ReferralTimes::standard().into(),
    }
}
