//! Tests the order and timing of planning.

use crate::limits::REFERRALS_SCANNED_MAX;
use crate::ranking::tests::world::{World, bed, need};
use crate::referrals::dispatch_queue::queued_referrals;
use crate::{DispatchQueue, ServiceIndex};
use ledger::model::{
    AgeGroup, AgendaId, Author, CommitmentId, Moment, NeedKind, Place, ReferralId, Role,
    ServiceKind, SlotId, Specialty, Triage,
};
use ledger::operations::{Cancel, InitialOffering, MakeOffers, RequestReferral};
use ledger::{Command, Operation};
use std::time::Duration;

impl World {
    fn request_bed(&mut self, triage: Triage) -> ReferralId {
        self.request(bed(AgeGroup::Any, false, false), triage)
    }

    fn request(&mut self, kind: NeedKind, triage: Triage) -> ReferralId {
        let id = ReferralId(self.ledger.referral_count());
        let need = need(kind);
        let triage = Some(triage);
        let suggested = None;
        let known_at = None;
        let origin = None;
        let person = None;
        let initial_offering = InitialOffering::default();
        let request = RequestReferral {
            origin,
            person,
            need,
            triage,
            suggested,
            known_at,
            initial_offering,
            summary: None,
            allow_conflict: None,
        };
        let author = Some(Author { principal: 1, role: Role::Desk });
        let command =
            Command { author, ..Command::without_request_id(Operation::RequestReferral(request)) };
        self.ledger.apply(self.now, &[command], &mut Vec::new());
        id
    }

    fn plan_pass(&self, queue: &mut DispatchQueue, seconds: u64) -> Vec<MakeOffers> {
        let clock = Duration::from_secs(seconds);
        queue.plan(&ServiceIndex::build(&self.ledger), &self.ledger, self.now, clock).proposals
    }
}

fn referral_ids(proposals: &[MakeOffers]) -> Vec<u64> {
    proposals.iter().map(|proposal| proposal.referral.0).collect()
}

#[test]
fn queue_orders_by_wait_with_head_start_for_urgency() {
    let mut world = World::new();
    world.add_ward(1, 5);
    for triage in [Triage::Blue, Triage::Green, Triage::Yellow, Triage::Green] {
        world.request_bed(triage);
        world.now = world.now.plus_seconds(60);
    }
    assert_eq!(referral_ids(&world.plan_pass(&mut DispatchQueue::default(), 0)), [2, 1, 3, 0]);
}

#[test]
fn referral_is_replanned_only_when_due() {
    let mut world = World::new();
    let ward = world.add_ward(1, 5);
    let referral = world.request_bed(Triage::Green);
    let mut queue = DispatchQueue::default();
    assert_eq!(referral_ids(&world.plan_pass(&mut queue, 0)), [0]);
    // The proposal has no outcome yet, so the queue waits before planning again.
    assert!(world.plan_pass(&mut queue, 4).is_empty());
    assert_eq!(referral_ids(&world.plan_pass(&mut queue, 5)), [0]);
    // A rejected proposal is retried soon.
    queue.schedule_retry(&[referral], Duration::from_secs(5));
    assert!(world.plan_pass(&mut queue, 5).is_empty());
    assert_eq!(referral_ids(&world.plan_pass(&mut queue, 6)), [0]);
    // A new ward with free beds makes the referral due again, because more services have free
    // capacity than at the last attempt.
    world.add_ward(2, 5);
    assert_eq!(referral_ids(&world.plan_pass(&mut queue, 7)), [0]);
    // The referral is also due again when its round changes: here an offer is made and then
    // expires.
    let proposal = world.plan_pass(&mut queue, 13).remove(0);
    let command = Command::without_request_id(Operation::MakeOffers(proposal));
    world.ledger.apply(world.now, &[command], &mut Vec::new());
    assert!(world.plan_pass(&mut queue, 14).is_empty(), "the referral has an open offer");
    world.now = world.now.plus_seconds(3_600);
    world.report(ward, 5);
    assert_eq!(referral_ids(&world.plan_pass(&mut queue, 15)), [0], "the offer expired unanswered");
    // A newly created dispatch queue remembers no attempts, so it plans every referral.
    assert_eq!(referral_ids(&world.plan_pass(&mut DispatchQueue::default(), 0)), [0]);
}

#[test]
fn freed_place_is_offered_immediately_to_next_in_queue() {
    let mut world = World::new();
    let clinic = world.facility(1, ServiceKind::Outpatient(Specialty(8)), "IMB");
    world.agenda(clinic, 2);
    let slots = [0, 1].map(|index| Place::Slot(SlotId { agenda: AgendaId(0), index }));
    slots.into_iter().for_each(|slot| world.book(slot));
    let earliest = world.now;
    let latest = Moment::MAX;
    let visit = NeedKind::Slot { specialty: Specialty(8), remote: false, earliest, latest };
    let waiting = [(); 3].map(|()| world.request(visit, Triage::Green));
    let mut queue = DispatchQueue::default();
    // The search finds nothing. That result is proposed once, so that the journal records why the
    // referrals wait.
    for proposal in world.plan_pass(&mut queue, 0) {
        world.apply_ok(Operation::MakeOffers(proposal));
    }
    assert!(world.plan_pass(&mut queue, 1).is_empty());
    assert!(world.plan_pass(&mut queue, 1).is_empty(), "nothing has changed");
    world.apply_ok(Operation::Cancel(Cancel { commitment: CommitmentId(1) }));
    let proposal = world.plan_pass(&mut queue, 1);
    assert_eq!(referral_ids(&proposal), [waiting[0].0], "only the first in the queue is planned");
    assert_eq!(proposal[0].offering.candidates, [slots[1]]);
    // While that proposal is in flight, another freed place goes to the next referral.
    world.apply_ok(Operation::Cancel(Cancel { commitment: CommitmentId(0) }));
    assert_eq!(referral_ids(&world.plan_pass(&mut queue, 1)), [waiting[1].0]);
    // A place that is booked again before the next pass triggers no planning.
    slots.into_iter().for_each(|slot| world.book(slot));
    world.apply_ok(Operation::Cancel(Cancel { commitment: CommitmentId(2) }));
    world.book(slots[0]);
    assert!(world.plan_pass(&mut queue, 2).is_empty());
}

#[test]
fn long_queue_of_another_class_starves_no_referral() {
    let mut world = World::new();
    world.add_ward(1, 1);
    let earliest = world.now;
    let latest = Moment::MAX;
    let visit = NeedKind::Slot { specialty: Specialty(8), remote: false, earliest, latest };
    for _ in 0..=REFERRALS_SCANNED_MAX {
        world.request(visit, Triage::Yellow);
    }
    let last = world.request_bed(Triage::Green);
    let queued = queued_referrals(&world.ledger);
    assert!(queued.contains(&last) && queued.len() <= REFERRALS_SCANNED_MAX + 1);
}
