//! Tests that referrals at every stage are restored from a checkpoint, along with the derived
//! state: queues, worklists, open offers and timers.

use super::{restored, written};
use crate::fixture::Nation;
use ledger::model::{
    Added, AgeGroup, AgendaId, Author, BedArea, CloseReason, Decision, Excluded, FacilityId, Level,
    Moment, Need, NeedKind, PersonId, Place, Position, Referral, ReferralId, RefusalReason,
    Revision, Role, ServiceId, Sex, SlotId, Stage, Standing, Triage,
};
use ledger::operations::{
    AdvanceReferral, Advice, AnswerOffer, Arrive, CloseReferral, Discharge, Exit, MakeOffers,
    OfferMode, OfferReply, Offering, Progress, RegisterPerson, RequestReferral, Return,
    ReturnReferral,
};
use ledger::{Act, Command, Outcome};
use std::num::NonZeroU128;
use std::sync::Arc;

/// The target stage of each referral, indexed by its ID.
const STAGES: [Stage; 13] = [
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
    // One whose offer was declined, and one with several invitations.
    Stage::Searching,
    Stage::Offered,
];
/// The referring facility and its agenda.
const ORIGIN: FacilityId = FacilityId(1);
const AGENDA: AgendaId = AgendaId(1);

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
    };
    let triage = (number > 0).then_some(Triage::Yellow);
    let (origin, person) = (Some(ORIGIN), Some(person(number)));
    let known_at = Added(number.is_multiple_of(2).then_some(ORIGIN));
    let (suggested, advice) = (None, Advice::default());
    RequestReferral { origin, person, need, triage, suggested, known_at, advice }
}

#[track_caller]
fn done(nation: &mut Nation, act: Act) {
    let author = Some(Author { principal: 1, role: Role::Operator });
    let command = Command { author, ..Command::natural(act) };
    let applied = nation.apply(std::slice::from_ref(&command));
    assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{command:?}: {applied:?}");
}

fn referral(nation: &Nation, number: u64) -> Referral {
    nation.ledger.referral(ReferralId(number)).expect("the referral exists").clone()
}

fn offer(nation: &mut Nation, number: u64, mode: OfferMode, services: &[u32]) {
    let decision = Arc::new(Decision {
        emergency: false,
        revision: Revision(7),
        moment: Moment::from_seconds(nation.seconds),
        policy: None,
        rows: Vec::new(),
        excluded: vec![Excluded { reason: 2, count: 37 }],
        within_seconds: Added(Some(3_600)),
    });
    let round = referral(nation, number).round;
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
        },
    };
    done(nation, Act::MakeOffers(make));
}

fn answer(nation: &mut Nation, number: u64, answer: OfferReply) {
    let (referral, offer) = (ReferralId(number), referral(nation, number).last_offer);
    done(nation, Act::AnswerOffer(AnswerOffer { referral, offer, answer }));
}

fn advance(nation: &mut Nation, number: u64, progress: Progress) {
    let referral = ReferralId(number);
    done(nation, Act::AdvanceReferral(AdvanceReferral { referral, progress }));
}

/// Advances a booked referral to its target stage.
fn follow(nation: &mut Nation, number: u64) {
    let stage = STAGES[number as usize];
    let id = ReferralId(number);
    let expected = Moment::from_seconds(nation.seconds + 3_600);
    let commitment = referral(nation, number).commitment.expect("the referral has a booking");
    if stage >= Stage::TransportArranged {
        advance(nation, number, Progress::TransportArranged { expected });
    }
    if stage >= Stage::Departed {
        advance(nation, number, Progress::Departed { expected });
    }
    if stage >= Stage::Arrived {
        done(nation, Act::Arrive(Arrive { commitment }));
    }
    if stage >= Stage::Admitted {
        advance(nation, number, Progress::Admitted);
    }
    if stage >= Stage::ReturnOwed {
        done(nation, Act::Discharge(Discharge { commitment }));
    }
    if stage >= Stage::Returned {
        let candidates = vec![Place::Slot(SlotId { agenda: AGENDA, index: 7 })];
        let how = Return::Visit { candidates };
        done(nation, Act::ReturnReferral(ReturnReferral { referral: id, how }));
    }
}

/// Builds a ledger with a referral at every stage, and enough searching ones to fill a chunk.
fn nation() -> Nation {
    let mut nation = Nation::new(4);
    for number in 0..STAGES.len() as u64 {
        let (person, standing) = (person(number), Standing::Unidentified);
        done(&mut nation, Act::RegisterPerson(RegisterPerson { person, standing, link: None }));
        done(&mut nation, Act::RequestReferral(request(number)));
    }
    for number in 3..10 {
        offer(&mut nation, number, OfferMode::Held, &[0]);
        answer(&mut nation, number, OfferReply::Accept);
        follow(&mut nation, number);
    }
    let (referral, exit) = (ReferralId(10), Exit::Withdrawn);
    done(&mut nation, Act::CloseReferral(CloseReferral { referral, exit }));
    offer(&mut nation, 11, OfferMode::Held, &[0]);
    answer(&mut nation, 11, OfferReply::Refuse(RefusalReason::NoStaff));
    offer(&mut nation, 12, OfferMode::Invited, &[0, 4]);
    offer(&mut nation, 2, OfferMode::Held, &[0]);
    for _ in 0..600 {
        let nobody = RequestReferral { person: None, ..request(1) };
        done(&mut nation, Act::RequestReferral(nobody));
        nation.seconds -= 1;
    }
    nation
}

#[test]
fn referrals_of_every_stage_are_restored() {
    let mut nation = nation();
    for (number, stage) in (0..).zip(STAGES) {
        assert_eq!(referral(&nation, number).stage, stage, "referral {number}");
    }
    assert_eq!(nation.ledger.violation(), None);
    let first = written(&nation.ledger);
    let chunks = first.chunks.iter().filter(|(name, _)| name.starts_with("referrals-"));
    assert_eq!(chunks.count(), 2);
    let mut back = restored(&first).expect("the checkpoint restores");
    assert_eq!(back.violation(), None);
    assert_eq!(back.meta(), nation.ledger.meta());
    assert_eq!(back.recomputed_digest(), nation.ledger.digest());
    assert_eq!(back.next_due(), nation.ledger.next_due());
    let first_of = |ledger: &ledger::Ledger| {
        let queue: Vec<_> = ledger.queue_for(ServiceId(0), usize::MAX).map(|(id, _)| id).collect();
        let asked: Vec<_> = ledger.offered_to(ServiceId(4)).map(|(id, _)| id).collect();
        let own: Vec<_> = ledger.referrals_of(person(7)).map(|(id, _)| id).collect();
        (queue, asked, own)
    };
    let (queue, asked, own) = first_of(&back);
    assert_eq!((queue.len(), asked, own), (601, vec![ReferralId(12)], vec![ReferralId(7)]));
    assert_eq!(first_of(&back), first_of(&nation.ledger));
    assert_eq!(written(&back).chunks, first.chunks);

    // Timers fire identically in both ledgers: for offers, worklists, arrivals and closing.
    let (mut events, mut events_back) = (Vec::new(), Vec::new());
    for step in 1..=400 {
        let moment = Moment::from_seconds(nation.seconds + step * 10_800);
        let tick = [Command::natural(Act::Tick)];
        nation.ledger.apply(moment, &tick, &mut events);
        back.apply(moment, &tick, &mut events_back);
    }
    assert!(events.len() > 600, "{}", events.len());
    assert_eq!(events_back, events);
    assert_eq!(back.digest(), nation.ledger.digest());
    assert_eq!(back.violation(), None);
}
