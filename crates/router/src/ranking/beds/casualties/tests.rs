//! Tests that the most capable hospital gets the worst injured.

use crate::ranking::tests::world::World;
use crate::referrals::yielding::tests::{
    departments, destinations, open_incident, open_with_pathway, raise_to_red,
};
use ledger::Operation;
use ledger::model::Triage::{Green, Red, Yellow};
use ledger::model::{
    Capability, CapabilitySet, DeclaredCapability, FacilityCapabilities, FacilityId, Level,
    Pathway, PathwayRule, PathwayTable, QueueRule, Routing, ServiceId, SuspensionReason,
    SuspensionTarget,
};
use ledger::operations::{PutFacility, PutPolicy, Suspend};
use std::sync::Arc;

const NEUROSURGERY: &[Capability] = &[Capability::NEUROSURGERY];

fn equip(world: &mut World, hospital: u32, level: Level, capabilities: &[Capability]) {
    let facility = world.ledger.facility(FacilityId(hospital)).expect("the hospital");
    let declare =
        |it: &Capability| DeclaredCapability { capability: *it, is_absent: false, hours: vec![] };
    let declared = capabilities.iter().map(declare).collect();
    let mut profile = facility.profile.clone();
    profile.level = level;
    profile.capabilities = Some(Arc::new(FacilityCapabilities { declared, offsets: vec![] }));
    let put = PutFacility { clues: facility.clues, aliases: vec![], profile, services: vec![] };
    world.apply_ok(Operation::PutFacility(put));
}

/// Defines a trauma pathway that requires a CT scanner.
fn define_pathway(world: &mut World) {
    let rule = PathwayRule {
        pathway: Pathway::Trauma,
        primary: CapabilitySet::default().with(Capability::CT).expect("it fits"),
        limit_seconds: 3_600,
        fallback: CapabilitySet::default(),
        is_approved: true,
        onset_limit_seconds: None,
        door_seconds: None,
    };
    let (version, policy) = world.ledger.policy().expect("a policy");
    let mut policy = policy.clone();
    policy.pathways = Some(Arc::new(PathwayTable { rules: vec![rule], ..PathwayTable::default() }));
    world.apply_ok(Operation::PutPolicy(PutPolicy { replaces: Some(version), policy }));
}

#[test]
fn most_capable_hospital_is_kept_for_the_worst_injured() {
    for (level, capabilities) in [(Level::Second, NEUROSURGERY), (Level::Third, &[][..])] {
        for capable in 0..3 {
            let mut world = departments(&[(1, 10), (4, 10), (8, 10)]);
            // The hospitals are so fast that no queue outweighs the match.
            let queues = Some(QueueRule::new(u8::MAX));
            world.replace_policy(Routing { queues, ..Routing::standard() });
            equip(&mut world, capable, level, capabilities);
            let levels = [[Green; 9].as_slice(), &[Yellow; 3], &[Red; 6]].concat();
            open_incident(&mut world, &levels, None);
            for (triage, ward) in levels.into_iter().zip(destinations(&world)) {
                assert_eq!(ward.expect("a bed") == capable, triage == Red, "{capable} {triage:?}");
            }
        }
    }
}

#[test]
fn no_casualty_travels_far_for_a_better_match() {
    for capable in 0..2 {
        let mut world = departments(&[(1, 10), (60, 10)]);
        equip(&mut world, capable, Level::Third, NEUROSURGERY);
        open_incident(&mut world, &[Red, Green], None);
        assert_eq!(destinations(&world), [Some(0); 2]);
    }
}

#[test]
fn long_queue_sends_casualties_to_the_other_hospital() {
    for (triage, expected) in [(Red, [0, 1, 0]), (Yellow, [1, 0, 1]), (Green, [1, 1, 1])] {
        let mut world = departments(&[(1, 10), (2, 10)]);
        let queues = Some(QueueRule::new(1));
        world.replace_policy(Routing { queues, ..Routing::standard() });
        equip(&mut world, 0, Level::Third, NEUROSURGERY);
        open_incident(&mut world, &[triage; 3], None);
        assert_eq!(destinations(&world), expected.map(Some), "{triage:?}");
    }
}

#[test]
fn suspended_capability_attracts_no_casualty() {
    let mut world = departments(&[(1, 10), (8, 10)]);
    equip(&mut world, 1, Level::Second, NEUROSURGERY);
    world.apply_ok(Operation::Suspend(Suspend {
        facility: FacilityId(1),
        target: SuspensionTarget::Capability(Capability::NEUROSURGERY),
        reason: SuspensionReason::Equipment,
        seconds: 3_600,
    }));
    open_incident(&mut world, &[Red], None);
    assert_eq!(destinations(&world), [Some(0)]);
}

#[test]
fn new_red_triage_moves_to_a_more_capable_hospital() {
    for (pathway, capability) in
        [(None, Capability::NEUROSURGERY), (Some(Pathway::Trauma), Capability::CT)]
    {
        let mut world = departments(&[(1, 10), (8, 10)]);
        define_pathway(&mut world);
        equip(&mut world, 1, Level::Second, &[capability]);
        open_with_pathway(&mut world, &[Red, Green], None, pathway);
        assert_eq!(destinations(&world), [Some(1), Some(0)]);

        raise_to_red(&mut world, 1);
        assert_eq!(destinations(&world), [Some(1); 2]);
    }
}

#[test]
fn new_red_triage_never_moves_to_a_worse_hospital() {
    for (pathway, capability) in
        [(None, Capability::NEUROSURGERY), (Some(Pathway::Trauma), Capability::CT)]
    {
        let mut world = departments(&[(1, 0), (8, 1)]);
        world.set_overcapacity_policy(3_600);
        define_pathway(&mut world);
        equip(&mut world, 1, Level::Second, &[capability]);
        open_with_pathway(&mut world, &[Green], None, pathway);
        world.now = world.now.plus_seconds(1);
        world.report(ServiceId(0), 10);

        raise_to_red(&mut world, 0);
        assert_eq!(destinations(&world), [Some(1)]);
    }
}
