//! Tests the order and timing of planning.

use crate::limits::LOOKED_AT_MAX;
use crate::ranking::tests::world::{World, bed, need};
use crate::referrals::turns::turns;
use crate::{Atlas, Turns};
use ledger::model::{
    Added, AgeGroup, AgendaId, Author, CommitmentId, Moment, NeedKind, Place, ReferralId, Role,
    ServiceKind, SlotId, Specialty, Triage,
};
use ledger::operations::{Advice, Cancel, MakeOffers, RequestReferral};
use ledger::{Act, Command};
use std::time::Duration;

impl World {
    fn requested(&mut self, triage: Triage) -> ReferralId {
        self.asked_for(bed(AgeGroup::Any, false, false), triage)
    }

    fn asked_for(&mut self, kind: NeedKind, triage: Triage) -> ReferralId {
        let (id, need) = (ReferralId(self.ledger.referral_count()), need(kind));
        let (triage, suggested) = (Some(triage), None);
        let known_at = Added(None);
        let (origin, person, advice) = (None, None, Advice::default());
        let act = RequestReferral { origin, person, need, triage, suggested, known_at, advice };
        let author = Some(Author { principal: 1, role: Role::Desk });
        let command = Command { author, ..Command::natural(Act::RequestReferral(act)) };
        self.ledger.apply(self.now, &[command], &mut Vec::new());
        id
    }

    fn turn(&self, turns: &mut Turns, seconds: u64) -> Vec<MakeOffers> {
        let clock = Duration::from_secs(seconds);
        turns.plan(&Atlas::draw(&self.ledger), &self.ledger, self.now, clock).proposals
    }
}

fn whose(proposals: &[MakeOffers]) -> Vec<u64> {
    proposals.iter().map(|made| made.referral.0).collect()
}

#[test]
fn queue_orders_by_wait_with_head_start_for_urgency() {
    let mut world = World::new();
    world.beds(1, 5);
    for triage in [Triage::Blue, Triage::Green, Triage::Yellow, Triage::Green] {
        world.requested(triage);
        world.now = world.now.plus_seconds(60);
    }
    assert_eq!(whose(&world.turn(&mut Turns::default(), 0)), [2, 1, 3, 0]);
}

#[test]
fn referral_is_replanned_only_when_due() {
    let mut world = World::new();
    let ward = world.beds(1, 5);
    let (one, mut turns) = (world.requested(Triage::Green), Turns::default());
    assert_eq!(whose(&world.turn(&mut turns, 0)), [0]);
    // The proposal has no outcome yet, so the queue waits before planning again.
    assert!(world.turn(&mut turns, 4).is_empty());
    assert_eq!(whose(&world.turn(&mut turns, 5)), [0]);
    // A rejected proposal is retried soon.
    turns.try_again(&[one], Duration::from_secs(5));
    assert!(world.turn(&mut turns, 5).is_empty());
    assert_eq!(whose(&world.turn(&mut turns, 6)), [0]);
    // More services have free capacity than at the last attempt.
    world.beds(2, 5);
    assert_eq!(whose(&world.turn(&mut turns, 7)), [0]);
    // The referral has advanced to a new round.
    let made = world.turn(&mut turns, 13).remove(0);
    let command = Command::natural(Act::MakeOffers(made));
    world.ledger.apply(world.now, &[command], &mut Vec::new());
    assert!(world.turn(&mut turns, 14).is_empty(), "the referral has an open offer");
    world.now = world.now.plus_seconds(3_600);
    world.report(ward, 5);
    assert_eq!(whose(&world.turn(&mut turns, 15)), [0], "the offer expired unanswered");
    // A new queue plans every referral.
    assert_eq!(whose(&world.turn(&mut Turns::default(), 0)), [0]);
}

#[test]
fn freed_place_is_offered_immediately_to_next_in_queue() {
    let mut world = World::new();
    let clinic = world.facility(1, ServiceKind::Outpatient(Specialty(8)), "IMB");
    world.agenda(clinic, 2);
    let slots = [0, 1].map(|index| Place::Slot(SlotId { agenda: AgendaId(0), index }));
    slots.into_iter().for_each(|slot| world.book(slot));
    let (earliest, latest) = (world.now, Moment::MAX);
    let visit = NeedKind::Slot { specialty: Specialty(8), remote: false, earliest, latest };
    let waiting = [(); 3].map(|()| world.asked_for(visit, Triage::Green));
    let mut turns = Turns::default();
    // The empty result is proposed once, so that the journal records the reason.
    for made in world.turn(&mut turns, 0) {
        world.done(Act::MakeOffers(made));
    }
    assert!(world.turn(&mut turns, 1).is_empty());
    assert!(world.turn(&mut turns, 1).is_empty(), "nothing has changed");
    world.done(Act::Cancel(Cancel { commitment: CommitmentId(1) }));
    let made = world.turn(&mut turns, 1);
    assert_eq!(whose(&made), [waiting[0].0], "only the first in the queue is planned");
    assert_eq!(made[0].offering.candidates, [slots[1]]);
    // While that proposal is in flight, another freed place goes to the next referral.
    world.done(Act::Cancel(Cancel { commitment: CommitmentId(0) }));
    assert_eq!(whose(&world.turn(&mut turns, 1)), [waiting[1].0]);
    // A place that is booked again before the next pass triggers no planning.
    slots.into_iter().for_each(|slot| world.book(slot));
    world.done(Act::Cancel(Cancel { commitment: CommitmentId(2) }));
    world.book(slots[0]);
    assert!(world.turn(&mut turns, 2).is_empty());
}

#[test]
fn long_queue_of_another_class_starves_no_referral() {
    let mut world = World::new();
    world.beds(1, 1);
    let (earliest, latest) = (world.now, Moment::MAX);
    let visit = NeedKind::Slot { specialty: Specialty(8), remote: false, earliest, latest };
    for _ in 0..=LOOKED_AT_MAX {
        world.asked_for(visit, Triage::Yellow);
    }
    let last = world.requested(Triage::Green);
    let looked_at = turns(&world.ledger);
    assert!(looked_at.contains(&last) && looked_at.len() <= LOOKED_AT_MAX + 1);
}
