//! Tests that referrals at every stage are restored from a checkpoint, along with the derived
//! state: queues, worklists, open offers and timers.

use super::{restored, written};
use crate::fixture::SyntheticCountry;
use ledger::model::{
    AgeGroup, AgendaId, Author, BedArea, CloseReason, Decision, DeclineReason, Excluded,
    FacilityId, Level, Moment, Need, NeedKind, PersonId, PersonStatus, Place, Position, Referral,
    ReferralId, Revision, Role, ServiceId, Sex, SlotId, Stage, Triage,
};
use ledger::operations::{
    AdvanceReferral, AnswerOffer, Arrive, CloseReferral, Discharge, EarlyCloseReason,
    InitialOffering, MakeOffers, OfferMode, OfferReply, Offering, Progress, RegisterPerson,
    RequestReferral, Return, ReturnReferral,
};
use ledger::{Command, Operation, Outcome};
use std::num::NonZeroU128;
use std::sync::Arc;

/// The target stage of each referral, indexed by its ID.
const TARGET_STAGES: [Stage; 13] = [
    Stage::Requested,
    Stage::Searching,
    Stage::Offered,
    Stage::Accepted,
    Stage::TransportArranged,
    Stage::Departed,
    Stage::Arrived,
    Stage::Admitted,
    Stage::ReturnOwed,
    Stage::Returned,
    Stage::Closed(CloseReason::Withdrawn),
    // The last two are a referral whose offer was declined, and a referral with several
    // invitations.
    Stage::Searching,
    Stage::Offered,
];
/// The referring facility and its agenda.
const ORIGIN_FACILITY: FacilityId = FacilityId(1);
const ORIGIN_AGENDA: AgendaId = AgendaId(1);

fn person(number: u64) -> PersonId {
    PersonId(NonZeroU128::MIN.saturating_add(u128::from(number) << 100))
}

fn request(number: u64) -> RequestReferral {
    let need = Need {
        kind: NeedKind::Bed {
            area: BedArea::General,
            age: AgeGroup::Any,
            isolation: false,
            ventilator: false,
        },
        near: Some(Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 }),
        level: Level::NotApplicable,
        sex: Sex::Any,
        capabilities: None,
        pathway: None,
        onset: None,
        traits: None,
    };
    let triage = (number > 0).then_some(Triage::Yellow);
    let origin = Some(ORIGIN_FACILITY);
    let person = Some(person(number));
    let known_at = number.is_multiple_of(2).then_some(ORIGIN_FACILITY);
    let suggested = None;
    let initial_offering = InitialOffering::default();
    RequestReferral {
        origin,
        person,
        need,
        triage,
        suggested,
        known_at,
        initial_offering,
        summary: None,
        allow_conflict: None,
    }
}

#[track_caller]
fn apply_ok(country: &mut SyntheticCountry, operation: Operation) {
    let author = Some(Author { principal: 1, role: Role::Operator });
    let command = Command { author, ..Command::without_request_id(operation) };
    let applied = country.apply(std::slice::from_ref(&command));
    assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{command:?}: {applied:?}");
}

fn referral(country: &SyntheticCountry, number: u64) -> Referral {
    country.ledger.referral(ReferralId(number)).expect("the referral exists").clone()
}

fn offer(country: &mut SyntheticCountry, number: u64, mode: OfferMode, services: &[u32]) {
    let decision = Arc::new(Decision {
        emergency: false,
        revision: Revision(7),
        moment: Moment::from_seconds(country.seconds),
        policy: None,
        rows: Vec::new(),
        excluded: vec![Excluded { reason: 2, count: 37 }],
        radius_seconds: Some(3_600),
        treatment: None,
        excluded_wards: None,
    });
    let round = referral(country, number).round;
    let make = MakeOffers {
        referral: ReferralId(number),
        round,
        offering: Offering {
            mode,
            candidates: services.iter().map(|id| Place::Bed(ServiceId(*id))).collect(),
            seconds: 0,
            arrival_seconds: 0,
            widened: false,
            overcapacity: None,
            decision,
            rerank_within: None,
            deadlines: None,
        },
    };
    apply_ok(country, Operation::MakeOffers(make));
}

fn answer(country: &mut SyntheticCountry, number: u64, answer: OfferReply) {
    let offer = referral(country, number).last_offer;
    let referral = ReferralId(number);
    apply_ok(country, Operation::AnswerOffer(AnswerOffer { referral, offer, answer }));
}

fn advance(country: &mut SyntheticCountry, number: u64, progress: Progress) {
    let referral = ReferralId(number);
    apply_ok(country, Operation::AdvanceReferral(AdvanceReferral { referral, progress }));
}

/// Advances a booked referral to its target stage.
fn advance_to_stage(country: &mut SyntheticCountry, number: u64) {
    let stage = TARGET_STAGES[number as usize];
    let id = ReferralId(number);
    let expected = Moment::from_seconds(country.seconds + 3_600);
    let commitment = referral(country, number).commitment.expect("the referral has a booking");
    if stage >= Stage::TransportArranged {
        advance(country, number, Progress::TransportArranged { expected });
    }
    if stage >= Stage::Departed {
        advance(country, number, Progress::Departed { expected });
    }
    if stage >= Stage::Arrived {
        apply_ok(country, Operation::Arrive(Arrive::now(commitment)));
    }
    if stage >= Stage::Admitted {
        advance(country, number, Progress::Admitted);
    }
    if stage >= Stage::ReturnOwed {
        apply_ok(country, Operation::Discharge(Discharge::now(commitment)));
    }
    if stage >= Stage::Returned {
        let candidates = vec![Place::Slot(SlotId { agenda: ORIGIN_AGENDA, index: 7 })];
        let method = Return::Visit { candidates };
        apply_ok(country, Operation::ReturnReferral(ReturnReferral { referral: id, method }));
    }
}

/// Builds a ledger with a referral at every stage, and enough referrals in the `Searching` stage to
/// fill a chunk.
fn country() -> SyntheticCountry {
    let mut country = SyntheticCountry::new(4);
    for number in 0..TARGET_STAGES.len() as u64 {
        let person = person(number);
        let status = PersonStatus::Unidentified;
        apply_ok(
            &mut country,
            Operation::RegisterPerson(RegisterPerson { person, status, link: None }),
        );
        apply_ok(&mut country, Operation::RequestReferral(request(number)));
    }
    for number in 3..10 {
        offer(&mut country, number, OfferMode::Held, &[0]);
        answer(&mut country, number, OfferReply::Accept);
        advance_to_stage(&mut country, number);
    }
    let referral = ReferralId(10);
    let exit = EarlyCloseReason::Withdrawn;
    apply_ok(&mut country, Operation::CloseReferral(CloseReferral { referral, exit }));
    offer(&mut country, 11, OfferMode::Held, &[0]);
    answer(&mut country, 11, OfferReply::Decline(DeclineReason::NoStaff));
    offer(&mut country, 12, OfferMode::Invited, &[0, 4]);
    offer(&mut country, 2, OfferMode::Held, &[0]);
    for _ in 0..600 {
        let anonymous = RequestReferral { person: None, ..request(1) };
        apply_ok(&mut country, Operation::RequestReferral(anonymous));
        country.seconds -= 1;
    }
    country
}

#[test]
fn referrals_of_every_stage_are_restored() {
    let mut country = country();
    for (number, stage) in (0..).zip(TARGET_STAGES) {
        assert_eq!(referral(&country, number).stage, stage, "referral {number}");
    }
    assert_eq!(country.ledger.find_violation(), None);
    let first = written(&country.ledger);
    let chunks = first.chunks.iter().filter(|(name, _)| name.starts_with("referrals-"));
    assert_eq!(chunks.count(), 2);
    let mut restored_ledger = restored(&first).expect("the checkpoint restores");
    assert_eq!(restored_ledger.find_violation(), None);
    assert_eq!(restored_ledger.meta(), country.ledger.meta());
    assert_eq!(restored_ledger.recomputed_digest(), country.ledger.digest());
    assert_eq!(restored_ledger.next_timer_deadline(), country.ledger.next_timer_deadline());
    let indexes_of = |ledger: &ledger::Ledger| {
        let queue: Vec<_> =
            ledger.referral_queue_for(ServiceId(0), usize::MAX).map(|(id, _)| id).collect();
        let offered: Vec<_> = ledger.referrals_offered_to(ServiceId(4)).map(|(id, _)| id).collect();
        let own: Vec<_> = ledger.referrals_of(person(7)).map(|(id, _)| id).collect();
        (queue, offered, own)
    };
    let (queue, offered, own) = indexes_of(&restored_ledger);
    assert_eq!((queue.len(), offered, own), (601, vec![ReferralId(12)], vec![ReferralId(7)]));
    assert_eq!(indexes_of(&restored_ledger), indexes_of(&country.ledger));
    assert_eq!(written(&restored_ledger).chunks, first.chunks);

    // Timers fire identically in both ledgers: for offers, worklists, arrivals and closing.
    let mut events = Vec::new();
    let mut restored_events = Vec::new();
    for step in 1..=400 {
        let moment = Moment::from_seconds(country.seconds + step * 10_800);
        let tick = [Command::without_request_id(Operation::Tick)];
        country.ledger.apply(moment, &tick, &mut events);
        restored_ledger.apply(moment, &tick, &mut restored_events);
    }
    assert!(events.len() > 600, "{}", events.len());
    assert_eq!(restored_events, events);
    assert_eq!(restored_ledger.digest(), country.ledger.digest());
    assert_eq!(restored_ledger.find_violation(), None);
}
