//! Tests which patients are sent to full wards.

use crate::ranking::tests::world::{World, bed, need};
use ledger::model::{
    AgeGroup, CommitmentId, FacilityId, PersonId, Place, ReferralId, Role, Routing, ServiceId,
    Stage, Triage,
};
use ledger::operations::{
    Arrive, Cancel, Hold, HoldOrBook, InitialOffering, MergeFacility, RequestReferral,
};
use ledger::{Operation, Outcome};

impl World {
    /// Refers an emergency patient from `origin`. Returns the chosen ward and whether it is full.
    fn refer_emergency(&mut self, origin: Option<FacilityId>) -> Option<(ServiceId, bool)> {
        let id = self.request_emergency(origin, None);
        self.place_emergency(id)
    }

    fn request_emergency(
        &mut self,
        origin: Option<FacilityId>,
        person: Option<PersonId>,
    ) -> ReferralId {
        let id = ReferralId(self.ledger.referral_count());
        let request = RequestReferral {
            origin,
            person,
            need: need(bed(AgeGroup::Any, false, false)),
            triage: Some(Triage::Red),
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        self.apply_as(Role::Desk, Operation::RequestReferral(request));
        id
    }

    fn place_emergency(&mut self, id: ReferralId) -> Option<(ServiceId, bool)> {
        let full = self.plan_and_apply(id).overcapacity.is_some();
        let referral = self.ledger.referral(id).expect("open");
        referral.offers.first().map(|offer| (offer.service, full))
    }
}

#[test]
fn emergency_is_placed_in_nearest_suitable_ward() {
    // Sets up two full wards and, unless `free_at` is 0, a ward with a free bed `free_at`
    // kilometres away. `expected` is the number of candidates offered and whether they are over
    // capacity.
    #[track_caller]
    fn assert_overcapacity_choice(
        triage: Triage,
        way_seconds: u32,
        free_at: i32,
        expected: (usize, bool),
    ) {
        let mut world = World::new();
        world.set_overcapacity_policy(way_seconds);
        world.add_ward(2, 0);
        let free = if free_at > 0 { Some(world.add_ward(free_at, 1)) } else { None };
        world.add_ward(400, 0);
        let id = world.refer(triage);
        let offering = world.plan_and_apply(id);
        let over_capacity = offering.overcapacity.is_some();
        assert_eq!((offering.candidates.len(), over_capacity), expected);
        let referral = world.ledger.referral(id).expect("open");
        assert_eq!(referral.stage == Stage::Accepted, expected.0 > 0);
        let first = referral.offers.first().map(|offer| offer.service);
        assert_eq!(first.is_some() && first == free, !over_capacity && expected.0 > 0);
        assert_eq!(world.ledger.find_violation(), None);
    }
    // Travelling to a free bed 15 km away takes half an hour; 100 km takes hours.
    assert_overcapacity_choice(Triage::Red, 3_600, 15, (1, false));
    assert_overcapacity_choice(Triage::Orange, 3_600, 100, (1, true));
    assert_overcapacity_choice(Triage::Red, 3_600, 0, (1, true));
    assert_overcapacity_choice(Triage::Red, 3_600, 1, (1, false));
    // A free bed that is nearer than every full ward is chosen at any distance.
    assert_overcapacity_choice(Triage::Red, 0, 1, (1, false));
    // A non-urgent patient is not sent to a full ward.
    assert_overcapacity_choice(Triage::Green, 3_600, 0, (0, false));
}

#[test]
fn overcapacity_patients_are_spread_across_wards() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let wards = [1, 2, 3].map(|kilometres| world.add_ward(kilometres, 0));
    let mut sent = Vec::new();
    for _ in 0..6 {
        let id = world.refer(Triage::Red);
        world.plan_and_apply(id);
        sent.extend(
            world.ledger.referral(id).expect("open").offers.iter().map(|offer| offer.service),
        );
    }
    let [first, second, third] = wards;
    sent.sort_unstable();
    assert_eq!(sent, [first, first, second, second, third, third]);
    let last = world.refer(Triage::Red);
    assert_eq!(
        world.plan_and_apply(last).candidates,
        [],
        "every ward is at its overcapacity limit"
    );
    assert_eq!(world.stage(last), Stage::Searching);
}

#[test]
fn referring_facility_is_excluded_from_overcapacity() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let own = world.add_ward(0, 0);
    let other = world.add_ward(20, 0);
    let origin = world.ledger.service(own).expect("the service exists").facility;
    assert_eq!(world.refer_emergency(Some(origin)), Some((other, true)));
}

#[test]
fn ward_without_a_bed_in_service_gets_no_emergency() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let flooded = world.add_ward(1, 5);
    let far = world.add_ward(150, 1);
    world.now = world.now.plus_seconds(1);
    world.report_beds(flooded, 0, 0);
    assert_eq!(world.refer_emergency(None), Some((far, false)));
    assert_eq!(world.refer_emergency(None), Some((far, true)));
}

#[test]
fn slightly_farther_free_bed_is_preferred_to_full_ward() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let full = world.add_ward(150, 0);
    let free = world.add_ward(151, 1);
    assert_eq!(world.refer_emergency(None), Some((free, false)));
    assert_eq!(world.refer_emergency(None), Some((full, true)));
}

#[test]
fn distant_bed_is_not_a_fallback_for_a_near_one() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let near = world.add_ward(2, 1);
    let far = world.add_ward(400, 5);
    let full = world.add_ward(3, 0);
    let id = world.refer(Triage::Red);
    let offering = world.plan(id).expect("a bed is available");
    assert_eq!(offering.candidates.len(), 1, "{far:?} is hours away");
    assert_eq!(world.refer_emergency(None), Some((near, false)));
    assert_eq!(world.refer_emergency(None), Some((full, true)), "{near:?} now has a queue");
}

#[test]
fn only_ward_is_offered_again_after_it_cancels() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let full = world.add_ward(3, 0);
    let id = world.refer(Triage::Red);
    for _ in 0..2 {
        world.plan_and_apply(id);
        let booking = world.ledger.referral(id).and_then(|referral| referral.commitment);
        let commitment = booking.expect("the patient has a booking");
        let cancelled = world.apply_as(Role::Facility, Operation::Cancel(Cancel { commitment }));
        assert!(matches!(cancelled, Outcome::Done(_)), "{cancelled:?}");
        assert_eq!(world.stage(id), Stage::Searching);
        world.now = world.now.plus_seconds(60);
        world.report(full, 0);
    }
}

#[test]
fn new_overcapacity_policy_applies_to_waiting_referrals() {
    let mut world = World::new();
    world.policy(Routing::standard());
    world.add_ward(3, 0);
    let id = world.refer(Triage::Red);
    assert_eq!(world.plan_and_apply(id).candidates, []);
    assert_eq!(world.plan(id), None, "nothing has changed");
    world.set_overcapacity_policy(3_600);
    assert_eq!(world.plan_and_apply(id).candidates.len(), 1);
}

#[test]
fn emergency_from_a_merged_origin_leaves_the_survivor() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let wards = [0, 1, 15].map(|kilometres| world.add_ward(kilometres, 2));
    let [duplicate, into, _] =
        wards.map(|ward| world.ledger.service(ward).expect("the service exists").facility);
    let id = world.request_emergency(Some(duplicate), None);
    world.apply_ok(Operation::MergeFacility(MergeFacility { duplicate, into }));
    assert_eq!(world.place_emergency(id), Some((wards[2], false)));
}

#[test]
fn inpatient_without_an_origin_leaves_their_facility() {
    let mut world = World::new();
    world.set_overcapacity_policy(3_600);
    let own = world.add_ward(0, 5);
    let other = world.add_ward(15, 5);
    let person = Some(world.person());
    world.apply_ok(Operation::Hold(Hold::with_defaults(
        vec![Place::Bed(own)],
        HoldOrBook::Book,
        person,
    )));
    world.apply_ok(Operation::Arrive(Arrive::now(CommitmentId(0))));
    let id = world.request_emergency(None, person);
    assert_eq!(world.place_emergency(id), Some((other, false)));
    assert_eq!(world.refer_emergency(None), Some((own, false)));
}
