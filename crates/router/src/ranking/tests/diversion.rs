//! Capabilities and suspensions.

use super::oracle::exhaustive_scan;
use super::world::{World, bed_query};
use crate::{Exclusion, Query, ServiceIndex};
use ledger::Operation;
use ledger::model::SuspensionReason::{Equipment, Saturation};
use ledger::model::{
    Capability, CapabilityHours, CapabilitySet, DeclaredCapability, FacilityCapabilities,
    PresenceReport, PresenceSignal, ServiceId, SuspensionReason, SuspensionTarget, Triage,
};
use ledger::operations::{PutFacility, RecordPresence, Suspend};
use proptest::prelude::*;
use std::sync::Arc;

const CT: SuspensionTarget = SuspensionTarget::Capability(Capability::CT);

fn declare_ct(world: &mut World, ward: ServiceId, is_absent: bool, hours: Vec<CapabilityHours>) {
    let facility = world.ledger.facility(world.ledger.service(ward).unwrap().facility).unwrap();
    let mut profile = facility.profile.clone();
    let declared = vec![DeclaredCapability { capability: Capability::CT, is_absent, hours }];
    profile.capabilities = Some(Arc::new(FacilityCapabilities { declared, offsets: Vec::new() }));
    let put =
        PutFacility { clues: facility.clues, aliases: Vec::new(), profile, services: Vec::new() };
    world.apply_ok(Operation::PutFacility(put));
}

pub fn suspend(
    world: &mut World,
    ward: ServiceId,
    target: SuspensionTarget,
    reason: SuspensionReason,
) {
    let facility = world.ledger.service(ward).unwrap().facility;
    world.apply_ok(Operation::Suspend(Suspend { facility, target, reason, seconds: 60 }));
}

fn ct_query() -> Query {
    let mut query = bed_query();
    query.need.capabilities = CapabilitySet::default().with(Capability::CT);
    query
}

fn best(world: &World, query: &Query) -> Option<ServiceId> {
    world.rank(query).candidates.first().map(|candidate| candidate.service)
}

#[test]
fn saturation_gives_way_but_a_failure_does_not() {
    let mut world = World::new();
    let [near, next, distant] = [1, 10, 600].map(|kilometres| world.add_ward(kilometres, 5));
    for (ward, reason, expected) in [
        (near, Saturation, Some(next)),
        (next, Saturation, Some(near)),
        (near, Equipment, Some(next)),
        (next, Equipment, Some(distant)),
        (distant, Equipment, None),
    ] {
        suspend(&mut world, ward, SuspensionTarget::AllIntake, reason);
        assert_eq!(best(&world, &bed_query()), expected, "{ward:?} {reason:?}");
    }
    world.now = world.now.plus_seconds(61);
    assert_eq!(best(&world, &bed_query()), Some(near));
}

#[test]
fn emergency_prefers_an_online_hospital_unless_it_is_far() {
    let mut world = World::new();
    let [near, next, distant] = [1, 5, 200].map(|kilometres| world.add_ward(kilometres, 5));
    let mut query = bed_query();
    query.requester.triage = Some(Triage::Red);

    for (online, expected) in [
        (&[near, next, distant][..], [near, next, distant]),
        (&[next, distant], [next, near, distant]),
        (&[distant], [near, next, distant]),
        (&[near], [near, next, distant]),
    ] {
        let report = |ward: &ServiceId| PresenceReport {
            facility: world.ledger.service(*ward).unwrap().facility,
            signal: PresenceSignal::Agent,
            screen: 0,
        };
        let reports = online.iter().map(report).collect();
        world.now = world.now.plus_seconds(60);
        world.apply_ok(Operation::RecordPresence(RecordPresence { reports }));

        let ranked: Vec<_> = world.rank(&query).candidates.iter().map(|it| it.service).collect();
        assert_eq!(ranked, expected, "online: {online:?}");
    }
}

#[test]
fn unknown_capability_is_a_last_resort() {
    let mut world = World::new();
    let [lacking, unknown, equipped] = [1, 5, 20].map(|kilometres| world.add_ward(kilometres, 5));
    declare_ct(&mut world, lacking, true, Vec::new());
    declare_ct(&mut world, equipped, false, Vec::new());
    assert_eq!(best(&world, &ct_query()), Some(equipped));
    suspend(&mut world, equipped, CT, Equipment);
    assert_eq!(best(&world, &ct_query()), Some(unknown));
    assert!(world.rank(&ct_query()).candidates[0].assessment.caveats.capability_unknown);
    assert_eq!(best(&world, &bed_query()), Some(lacking));
}

#[test]
fn hours_apply_to_the_time_of_arrival() {
    let mut world = World::new();
    let wards = [1, 200].map(|kilometres| world.add_ward(kilometres, 5));
    let start_minute = u16::try_from(world.now.seconds() / 60 % 1_440).unwrap();
    let end_minute = (start_minute + 60) % 1_440;
    for ward in wards {
        let hours = (1..=7).map(|weekday| CapabilityHours { weekday, start_minute, end_minute });
        declare_ct(&mut world, ward, false, hours.collect());
    }
    assert_eq!(best(&world, &ct_query()), Some(wards[0]));
    assert_eq!(world.rank(&ct_query()).excluded.count(Exclusion::OutsideHours), 1);
}

proptest! {
    #[test]
    #[ignore = "suite: stress"]
    fn ranking_with_diversion_matches_exhaustive_scan(
        wards in proptest::collection::vec((0_i32..900, 0_u32..4, 0_u8..3, 0_usize..8), 1..30),
        limit in 1_usize..6,
    ) {
        let mut world = World::new();
        let mut unable = Vec::new();
        for (kilometres, free, declaration, kind) in wards {
            let ward = world.add_ward(kilometres, free);
            if declaration > 0 {
                declare_ct(&mut world, ward, declaration == 2, Vec::new());
            }
            let targets = [SuspensionTarget::AllIntake, SuspensionTarget::Ward(ward), CT];
            if kind < 6 {
                suspend(&mut world, ward, targets[kind % 3], [Equipment, Saturation][kind / 3]);
            }
            unable.extend((declaration == 2 || kind < 3).then_some(ward));
        }
        let index = ServiceIndex::build(&world.ledger);
        for query in [bed_query(), ct_query()] {
            let query = Query { limit, ..query };
            prop_assert_eq!(world.rank(&query).candidates, exhaustive_scan(&world, &index, &query));
        }
        let found = world.rank(&ct_query()).candidates;
        prop_assert!(found.iter().all(|candidate| !unable.contains(&candidate.service)));
    }
}
