//! Tests that an incident's less urgent patients yield to emergencies.

use crate::limits::EVACUATION_WIDEN_AFTER_SECONDS;
use crate::ranking::tests::world::{WARD, World, need};
use crate::{
    DispatchQueue, Preview, ServiceIndex, find_other_destinations, plan_incident, plan_nearer_bed,
};
use ledger::Operation;
use ledger::model::Triage::{Green, Red, Yellow};
use ledger::model::{
    AgeGroup, Author, BedArea, BedType, CallerContext, FacilityId, IncidentProfile,
    JustificationReason, Need, NeedKind, Pathway, PersonId, Position, QueueClass, QueueRule,
    ReferralId, Role, Routing, ServiceId, ServiceKind, Text, Triage,
};
use ledger::operations::{
    AddIncidentPatients, ConfirmCapacity, IncidentPatient, IncidentTarget, InitialOffering,
    TriageReferral,
};
use std::time::Duration;

const OPERATOR: Author = Author { principal: 1, role: Role::Operator };
const AREA: BedArea = BedArea::Emergency;

/// Returns emergency departments, given the kilometres to each and its free beds.
pub fn departments(wards: &[(i32, u32)]) -> World {
    let mut world = World::new();
    world.policy(Routing::standard());
    for &(kilometres, free) in wards {
        let kind = ServiceKind::Bed(BedType { area: AREA, censable: false, ..WARD });
        let service = world.facility(kilometres, kind, "IMB");
        world.apply_ok(Operation::ConfirmCapacity(ConfirmCapacity { service, beds: 10 }));
        world.report(service, free);
    }
    world
}

pub fn open_incident(world: &mut World, levels: &[Triage], evacuated: Option<FacilityId>) {
    open_with_pathway(world, levels, evacuated, None);
}

pub fn open_with_pathway(
    world: &mut World,
    levels: &[Triage],
    evacuated: Option<FacilityId>,
    pathway: Option<Pathway>,
) {
    let target = IncidentTarget::Opening(IncidentProfile {
        title: Text::default(),
        site: Position::default(),
        justification: JustificationReason::LifeInDanger,
        evacuated,
    });
    let bed = NeedKind::Bed { area: AREA, age: AgeGroup::Any, isolation: false, ventilator: false };
    let patients = levels.iter().zip(1_u128..).map(|(triage, number)| IncidentPatient {
        person: PersonId(number.try_into().expect("not zero")),
        need: Need { pathway, ..need(bed) },
        triage: *triage,
        initial_offering: InitialOffering::default(),
        deceased: None,
    });
    let mut operation = AddIncidentPatients { target, patients: patients.collect() };
    let index = ServiceIndex::build(&world.ledger);
    let mut preview = Preview::new(&index, &world.ledger, world.now);
    plan_incident(&mut preview, &mut operation, Some(OPERATOR), CallerContext::default())
        .expect("a plan");
    drop(preview);
    world.apply_ok(Operation::AddIncidentPatients(operation));
}

fn dispatch(world: &mut World) {
    let index = ServiceIndex::build(&world.ledger);
    let planned = DispatchQueue::default().plan(&index, &world.ledger, world.now, Duration::ZERO);
    for offers in planned.proposals {
        world.apply_ok(Operation::MakeOffers(offers));
    }
}

pub fn raise_to_red(world: &mut World, referral: u64) {
    let mut request = TriageReferral {
        referral: ReferralId(referral),
        triage: Some(Red),
        suggested: None,
        initial_offering: InitialOffering::default(),
        etag: None,
    };
    let index = ServiceIndex::build(&world.ledger);
    request.initial_offering =
        plan_nearer_bed(&index, &world.ledger, &request, OPERATOR, world.now);
    world.apply_ok(Operation::TriageReferral(request));
}

pub fn destinations(world: &World) -> Vec<Option<u32>> {
    let referrals = world.ledger.referrals_from(ReferralId(0));
    referrals.map(|(_, it)| world.ledger.destination(it).map(|ward| ward.0)).collect()
}

#[test]
fn only_emergencies_exceed_capacity() {
    let mut world = departments(&[(1, 1)]);
    world.set_overcapacity_policy(3_600);
    open_incident(&mut world, &[Green, Green, Yellow, Red], None);
    assert_eq!(destinations(&world), [Some(0), None, None, Some(0)]);
    raise_to_red(&mut world, 1);
    dispatch(&mut world);
    assert_eq!(destinations(&world), [Some(0), Some(0), None, Some(0)]);
}

#[test]
fn incident_spreads_its_emergencies_whatever_the_policy() {
    let disabled = QueueRule { disabled: Some(true), ..QueueRule::DEFAULT };
    for rule in [None, Some(disabled), Some(QueueRule::new(0))] {
        let mut world = departments(&[(3, 10), (4, 10), (5, 10), (6, 10)]);
        world.replace_policy(Routing { queues: rule, ..Routing::standard() });
        open_incident(&mut world, &[Red; 16], None);

        let destinations = destinations(&world);
        let counts =
            [0, 1, 2, 3].map(|ward| destinations.iter().filter(|it| **it == Some(ward)).count());
        assert!(counts.iter().all(|count| (2..=6).contains(count)), "{rule:?}: {counts:?}");

        // The policy still decides whether other emergencies count the queue.
        let class = QueueClass::Emergency;
        let wait = world.ledger.emergency_wait_seconds(ServiceId(0), 900, world.now, class, None);
        assert_eq!(wait > 0, rule.is_none(), "{rule:?}");
    }
}

#[test]
fn emergency_waits_only_for_emergencies() {
    let mut world = departments(&[(1, 10)]);
    let queues = Some(QueueRule::new(60));
    world.replace_policy(Routing { queues, ..Routing::standard() });
    open_incident(&mut world, &[Green, Yellow, Red, Red, Green], None);
    let referrals = world.ledger.referrals_from(ReferralId(0));
    let waits = referrals.filter_map(|(_, it)| Some(it.decision.as_ref()?.rows[0].wait_seconds));
    assert_eq!(waits.collect::<Vec<u32>>(), [0, 60, 0, 60, 240]);
}

#[test]
fn distant_bed_is_left_to_staff_unless_an_evacuee_has_waited() {
    for (evacuated, expected) in [(None, None), (Some(FacilityId(0)), Some(1))] {
        let mut world = departments(&[(0, 0), (400, 10)]);
        open_incident(&mut world, &[Yellow], evacuated);
        assert_eq!(destinations(&world), [None]);
        let index = ServiceIndex::build(&world.ledger);
        let referral = world.ledger.referral(ReferralId(0)).expect("the referral");
        assert_eq!(find_other_destinations(&index, &world.ledger, referral, world.now).len(), 1);
        world.now = world.now.plus_seconds(EVACUATION_WIDEN_AFTER_SECONDS + 1);
        dispatch(&mut world);
        assert_eq!(destinations(&world), [expected]);
    }
}

#[test]
fn dispatcher_spares_the_last_bed() {
    let mut world = departments(&[(1, 1)]);
    open_incident(&mut world, &[Green, Green], None);
    world.now = world.now.plus_seconds(1);
    world.report(ServiceId(0), 2);
    dispatch(&mut world);
    assert_eq!(destinations(&world), [Some(0), None]);
}

#[test]
fn new_emergency_moves_only_to_a_nearer_bed() {
    let mut world = departments(&[(1, 1), (15, 10), (20, 10)]);
    open_incident(&mut world, &[Green, Green], None);
    assert_eq!(destinations(&world), [Some(1), Some(1)]);
    raise_to_red(&mut world, 0);
    raise_to_red(&mut world, 1);
    assert_eq!(destinations(&world), [Some(0), Some(1)]);
    assert_eq!(world.ledger.live_commitment_count(), 2);
    assert_eq!(world.ledger.find_violation(), None);
}
