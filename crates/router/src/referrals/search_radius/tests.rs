//! Tests a referral's search radius and when it widens.

use crate::Exclusion;
use crate::ranking::tests::world::World;
use ledger::Operation;
use ledger::model::{ByTriage, DeclineReason, ReferralId, Role, SearchRadius, Stage, Triage};
use ledger::operations::{AnswerOffer, OfferReply};

const HOUR_SECONDS: u32 = 3_600;
const QUARTER_HOUR_SECONDS: u64 = 900;

/// A search radius that starts at one hour of travel for every triage level. It doubles every 15
/// minutes, or without a wait for blue (the least urgent level).
const SEARCH_RADIUS: SearchRadius = SearchRadius {
    radius: ByTriage([HOUR_SECONDS; 5]),
    widen_after: ByTriage([900, 900, 900, 900, 0]),
    growth: 2,
};

/// Sets up a full ward 20 km away and a ward with a free bed `kilometres` away. On mountain roads
/// at night, 300 km take seven and a half hours, and 60 km less than two.
fn world_with_free_bed_at(reach: SearchRadius, kilometres: i32) -> World {
    let mut world = World::new();
    world.set_radius_policy(reach);
    world.add_ward(20, 0);
    world.add_ward(kilometres, 1);
    world
}

/// Returns the search radius of the latest decision, in hours.
fn radius_hours(world: &World, id: ReferralId) -> Option<u32> {
    let referral = world.ledger.referral(id).expect("the referral exists");
    let decision = referral.decision.as_ref().expect("a decision is recorded");
    decision.radius_seconds.map(|seconds| seconds / HOUR_SECONDS)
}

#[test]
fn non_urgent_search_starts_near_and_widens_over_time() {
    let mut world = world_with_free_bed_at(SEARCH_RADIUS, 300);
    let id = world.refer(Triage::Green);
    for within in [1, 2, 4] {
        let empty_result = world.plan_and_apply(id);
        assert_eq!((empty_result.candidates.len(), radius_hours(&world, id)), (0, Some(within)));
        let far = Exclusion::TooFar as u16;
        assert!(
            empty_result
                .decision
                .excluded
                .iter()
                .any(|excluded| excluded.reason == far && excluded.count == 1)
        );
        assert_eq!(world.plan(id), None, "nothing has changed");
        world.now = world.now.plus_seconds(QUARTER_HOUR_SECONDS);
    }
    assert_eq!(world.plan_and_apply(id).candidates.len(), 1);
    assert_eq!((radius_hours(&world, id), world.stage(id)), (Some(8), Stage::Offered));
}

#[test]
fn triage_level_with_zero_delay_widens_search_immediately() {
    let mut world = world_with_free_bed_at(SEARCH_RADIUS, 300);
    let id = world.refer(Triage::Blue);
    assert_eq!(world.plan_and_apply(id).candidates.len(), 1);
    assert_eq!(radius_hours(&world, id), Some(8), "the radius is no wider than necessary");
}

#[test]
fn emergency_search_ignores_the_radius() {
    for triage in [Triage::Red, Triage::Orange] {
        let mut world = world_with_free_bed_at(SEARCH_RADIUS, 300);
        let id = world.refer(triage);
        assert_eq!(world.plan_and_apply(id).candidates.len(), 1);
        assert_eq!((radius_hours(&world, id), world.stage(id)), (None, Stage::Accepted));
    }
}

#[test]
fn search_widens_immediately_when_all_nearby_decline() {
    let mut world = world_with_free_bed_at(SEARCH_RADIUS, 60);
    let near = world.add_ward(10, 1);
    let id = world.refer(Triage::Green);
    assert_eq!(world.plan_and_apply(id).decision.rows[0].service, near);
    assert_eq!(radius_hours(&world, id), Some(1));
    let answer = OfferReply::Decline(DeclineReason::NoStaff);
    world.apply_as(
        Role::Facility,
        Operation::AnswerOffer(AnswerOffer { referral: id, offer: 1, answer }),
    );
    assert_eq!(world.plan_and_apply(id).candidates.len(), 1);
    assert_eq!((radius_hours(&world, id), world.stage(id)), (Some(2), Stage::Offered));
}

#[test]
fn overdue_referral_is_searched_nationwide() {
    let widen_after = ByTriage([90 * 86_400; 5]);
    let mut world = world_with_free_bed_at(SearchRadius { widen_after, ..SEARCH_RADIUS }, 300);
    let id = world.refer(Triage::Green);
    assert_eq!(world.plan_and_apply(id).candidates, []);
    // A green referral is escalated after two hours without a place, and from then on the whole
    // country is searched.
    world.now = world.now.plus_seconds(7_201);
    let far = world.add_ward(300, 1);
    assert_eq!(world.plan_and_apply(id).decision.rows[0].service, far);
    assert_eq!((radius_hours(&world, id), world.stage(id)), (None, Stage::Offered));
}

#[test]
fn no_free_bed_anywhere_is_recorded_as_nationwide_result() {
    let mut world = World::new();
    world.set_radius_policy(SEARCH_RADIUS);
    world.add_ward(20, 0);
    let id = world.refer(Triage::Green);
    assert_eq!(world.plan_and_apply(id).candidates, []);
    assert_eq!(radius_hours(&world, id), None);
    // A distant bed becomes free, but nothing is proposed: the bed is outside the current radius,
    // and a result of "no place" is already recorded.
    world.add_ward(300, 1);
    assert_eq!(world.plan(id), None);
}
