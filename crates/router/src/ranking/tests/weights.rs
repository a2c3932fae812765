//! Checks that each weight changes the ranking, and only where it should.

use super::services;
use super::world::{World, bed_query};
use crate::Query;
use ledger::Operation;
use ledger::model::{CommitmentId, Place, Routing, ServiceId};
use ledger::operations::Arrive;

/// Sets up two wards, the first slightly nearer. Checks that the nearer one ranks first with all
/// penalty weights at zero, and second after applying `prepare` and `set_weight`.
fn assert_weight_reverses_order(
    prepare: impl FnOnce(&mut World, ServiceId),
    set_weight: impl FnOnce(&mut Routing),
    query: &Query,
) {
    let order = |routing: Routing, prepare: &mut dyn FnMut(&mut World, ServiceId)| {
        let mut world = World::new();
        world.policy(routing);
        let near = world.add_ward(2, 5);
        let far = world.add_ward(3, 5);
        prepare(&mut world, near);
        let ranked = services(&world.rank(query));
        if ranked == [near, far] {
            "near first"
        } else {
            assert_eq!(ranked, [far, near]);
            "far first"
        }
    };
    let zero_weights = Routing {
        load_seconds: 0,
        age_permille: 0,
        decline_seconds: 0,
        divergence_seconds: 0,
        crossing_seconds: 0,
        newcomer_seconds: 0,
        ..Routing::standard()
    };
    let mut prepare = Some(prepare);
    let mut once = |world: &mut World, near: ServiceId| {
        if let Some(prepare) = prepare.take() {
            prepare(world, near);
        }
    };
    let mut weights = zero_weights.clone();
    set_weight(&mut weights);
    assert_eq!(order(zero_weights, &mut |_, _| {}), "near first");
    assert_eq!(order(weights, &mut once), "far first");
}

#[test]
fn load_weight_favours_the_emptier_ward() {
    assert_weight_reverses_order(
        |world, near| {
            world.now = world.now.plus_seconds(1);
            world.report(near, 1);
        },
        |weights| weights.load_seconds = 3_600,
        &bed_query(),
    );
}

#[test]
fn facility_that_knows_the_patient_ranks_higher() {
    let known_at_facility = Some(ledger::model::FacilityId(1));
    let query = Query { known_at_facility, ..bed_query() };
    assert_weight_reverses_order(|_, _| {}, |weights| weights.newcomer_seconds = 3_600, &query);
}

#[test]
fn divergence_weight_penalises_inconsistent_reports() {
    assert_weight_reverses_order(
        |world, near| {
            world.book(Place::Bed(near));
            world.apply_ok(Operation::Arrive(Arrive::now(CommitmentId(0))));
            world.now = world.now.plus_seconds(1);
            world.report(near, 6);
        },
        |weights| weights.divergence_seconds = 3_600,
        &bed_query(),
    );
}

#[test]
fn age_weight_penalises_old_reports() {
    assert_weight_reverses_order(
        |world, near| {
            world.now = world.now.plus_seconds(1_800);
            let far = ServiceId(near.0 + 1);
            world.report(far, 4);
        },
        |weights| weights.age_permille = 1_000,
        &bed_query(),
    );
}
