//! How far a referral is searched for, and when it is searched for farther away.

use crate::Exclusion;
use crate::ranking::tests::world::World;
use ledger::Act;
use ledger::model::{ByTriage, Reach, ReferralId, RefusalReason, Role, Stage, Triage};
use ledger::operations::{AnswerOffer, OfferReply};

const HOUR: u32 = 3_600;
const QUARTER: u64 = 900;

/// An hour of way at every level, which grows every quarter of an hour; for blue at once.
const REACH: Reach =
    Reach { way: ByTriage([HOUR; 5]), stay: ByTriage([900, 900, 900, 900, 0]), growth: 2 };

/// A ward without room 20 km away, and one with room so far away: 300 km are seven and a half hours
/// of mountain roads by night, 60 km are less than two.
fn world(reach: Reach, kilometres: i32) -> World {
    let mut world = World::new();
    world.reaching(reach);
    world.beds(20, 0);
    world.beds(kilometres, 1);
    world
}

/// The way within which the newest decision was made, in hours.
fn hours(world: &World, id: ReferralId) -> Option<u32> {
    let referral = world.ledger.referral(id).expect("it is remembered");
    let decision = referral.decision.as_ref().expect("something was decided");
    decision.within_seconds.0.map(|seconds| seconds / HOUR)
}

#[test]
fn who_can_wait_is_searched_for_near_first_and_farther_as_time_goes_by() {
    let mut world = world(REACH, 300);
    let id = world.refer(Triage::Green);
    for within in [1, 2, 4] {
        let nothing = world.proceed(id);
        assert_eq!((nothing.candidates.len(), hours(&world, id)), (0, Some(within)));
        let far = Exclusion::TooFar as u16;
        assert!(nothing.decision.excluded.iter().any(|left| left.reason == far && left.count == 1));
        assert_eq!(world.plan(id), None, "nothing is new");
        world.now = world.now.plus_seconds(QUARTER);
    }
    assert_eq!(world.proceed(id).candidates.len(), 1);
    assert_eq!((hours(&world, id), world.stage(id)), (Some(8), Stage::Offered));
}

#[test]
fn a_level_that_does_not_stay_is_widened_at_once() {
    let mut world = world(REACH, 300);
    let id = world.refer(Triage::Blue);
    assert_eq!(world.proceed(id).candidates.len(), 1);
    assert_eq!(hours(&world, id), Some(8), "no farther than it takes");
}

#[test]
fn an_emergency_is_searched_for_in_the_whole_nation_whatever_the_policy_says() {
    for triage in [Triage::Red, Triage::Orange] {
        let mut world = world(REACH, 300);
        let id = world.refer(triage);
        assert_eq!(world.proceed(id).candidates.len(), 1);
        assert_eq!((hours(&world, id), world.stage(id)), (None, Stage::Accepted));
    }
}

#[test]
fn where_everybody_near_has_refused_it_is_searched_farther_away_at_once() {
    let mut world = world(REACH, 60);
    let near = world.beds(10, 1);
    let id = world.refer(Triage::Green);
    assert_eq!(world.proceed(id).decision.rows[0].service, near);
    assert_eq!(hours(&world, id), Some(1));
    let answer = OfferReply::Refuse(RefusalReason::NoStaff);
    world.by(Role::Facility, Act::AnswerOffer(AnswerOffer { referral: id, offer: 1, answer }));
    assert_eq!(world.proceed(id).candidates.len(), 1);
    assert_eq!((hours(&world, id), world.stage(id)), (Some(2), Stage::Offered));
}

#[test]
fn whose_time_has_run_out_is_searched_for_everywhere() {
    let stay = ByTriage([90 * 86_400; 5]);
    let mut world = world(Reach { stay, ..REACH }, 300);
    let id = world.refer(Triage::Green);
    assert_eq!(world.proceed(id).candidates, []);
    // Two hours are what a green patient has to wait at most.
    world.now = world.now.plus_seconds(7_201);
    let far = world.beds(300, 1);
    assert_eq!(world.proceed(id).decision.rows[0].service, far);
    assert_eq!((hours(&world, id), world.stage(id)), (None, Stage::Offered));
}

#[test]
fn who_finds_nobody_with_room_in_the_whole_nation_is_told_so() {
    let mut world = World::new();
    world.reaching(REACH);
    world.beds(20, 0);
    let id = world.refer(Triage::Green);
    assert_eq!(world.proceed(id).candidates, []);
    assert_eq!(hours(&world, id), None);
    // A bed far away comes free: it is too far for now, and that nobody near has one is known.
    world.beds(300, 1);
    assert_eq!(world.plan(id), None);
}
