//! Tests that a new referral does not overtake waiting ones.

use crate::ranking::tests::world::{World, bed, need};
use crate::{ServiceIndex, plan_initial_offers};
use ledger::Operation;
use ledger::model::{AgeGroup, Author, ByTriage, Need, Position, Role, SearchRadius, Sex, Triage};
use ledger::operations::{InitialOffering, RequestReferral};

/// Returns a referral request from `kilometres` east of the origin.
fn referral_request_at(triage: Triage, kilometres: i32, sex: Sex) -> RequestReferral {
    let near = Some(Position { latitude_e6: 0, longitude_e6: kilometres * 8_993 });
    let need = Need { near, sex, ..need(bed(AgeGroup::Any, false, false)) };
    RequestReferral {
        origin: None,
        person: None,
        need,
        triage: Some(triage),
        suggested: None,
        known_at: None,
        initial_offering: InitialOffering::default(),
        summary: None,
        allow_conflict: None,
    }
}

/// Queues the `waiting` referrals, then creates a green (non-urgent) referral near a free bed.
/// Asserts that it is offered that bed immediately if and only if `expected` is true.
#[track_caller]
fn assert_initial_offer_made(waiting: &[RequestReferral], expected: bool) {
    let mut world = World::new();
    let levels = |seconds| ByTriage([seconds; 5]);
    world.set_radius_policy(SearchRadius {
        radius: levels(3_600),
        widen_after: levels(3_600),
        growth: 2,
    });
    for queued in waiting {
        world.apply_as(Role::Desk, Operation::RequestReferral(queued.clone()));
    }
    world.add_ward(1, 1);
    let author = Author { principal: 1, role: Role::Desk };
    let request = referral_request_at(Triage::Green, 0, Sex::Any);
    let advice = plan_initial_offers(
        &ServiceIndex::build(&world.ledger),
        &world.ledger,
        &request,
        author,
        world.now,
    );
    assert_eq!(advice.0.is_some(), expected);
}

#[test]
fn earlier_referral_for_the_same_place_has_priority() {
    assert_initial_offer_made(&[], true);
    assert_initial_offer_made(&[referral_request_at(Triage::Green, 0, Sex::Any)], false);
    assert_initial_offer_made(&[referral_request_at(Triage::Red, 0, Sex::Any)], false);
}

#[test]
fn lower_priority_or_distant_referral_does_not_compete() {
    assert_initial_offer_made(&[referral_request_at(Triage::Blue, 0, Sex::Any)], true);
    // The bed is outside this non-urgent referral's current radius.
    assert_initial_offer_made(&[referral_request_at(Triage::Green, 900, Sex::Any)], true);
    // Distant referrals do not compete, but only `COMPETITORS_CHECKED_MAX` are checked. With more
    // than that ahead in the queue, no initial offer is made.
    assert_initial_offer_made(&vec![referral_request_at(Triage::Green, 900, Sex::Any); 200], true);
    assert_initial_offer_made(&vec![referral_request_at(Triage::Green, 900, Sex::Any); 300], false);
}
