//! Simulated referring and receiving staff. They triage, answer offers, transport, admit and
//! counter-refer patients, each at a random node. The referrals themselves are requested by desks.

use super::callers::Callers;
use super::people::somebody;
use crate::cluster::nation::{FACILITIES, SLOTS, facility_of, ward};
use ledger::model::{
    Acceptance, Added, AgeGroup, AgendaId, Author, BedArea, FacilityId, Intake, Level, Need,
    NeedKind, Place, Position, Referral, ReferralId, RefusalReason, ReturnReason, Role, Sex,
    SlotId, Specialty, Stage, Triage,
};
use ledger::operations::{
    AdvanceReferral, Advice, AnswerOffer, Arrive, CloseReferral, Discharge, Exit, OfferReply,
    Progress, RequestReferral, Return, ReturnReferral, SetIntake, TriageReferral,
};
use ledger::{Act, View};
use rand::Rng;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;

/// Generates a referral request: usually for a bed, with or without a registered patient.
pub fn request(chance: &mut ChaCha8Rng) -> RequestReferral {
    let near = Some(Position { latitude_e6: 17_000_000, longitude_e6: -96_000_000 });
    let kind = if chance.random_ratio(1, 4) {
        let (earliest, latest) =
            (crate::cluster::clock::right(0), crate::cluster::clock::right(4 * 86_400_000_000));
        NeedKind::Slot { specialty: Specialty(1), remote: false, earliest, latest }
    } else {
        let (area, age) = (BedArea::General, AgeGroup::Any);
        NeedKind::Bed { area, age, isolation: false, ventilator: false }
    };
    let sex = if chance.random_ratio(1, 2) { Sex::Female } else { Sex::Male };
    let origin = chance.random_ratio(3, 4).then(|| FacilityId(chance.random_range(0..FACILITIES)));
    let person = chance.random_ratio(1, 2).then(|| somebody(chance));
    let triage = chance.random_ratio(3, 4).then(|| urgency(chance));
    let need = Need { kind, near, level: Level::NotApplicable, sex };
    let (suggested, known_at, advice) = (None, Added(None), Advice::default());
    RequestReferral { origin, person, need, triage, suggested, known_at, advice }
}

fn urgency(chance: &mut ChaCha8Rng) -> Triage {
    use Triage::{Blue, Green, Orange, Red, Yellow};
    let all = [Red, Orange, Yellow, Yellow, Green, Green, Blue, Blue];
    all[chance.random_range(0..all.len())]
}

/// The callers that refer, receive and transport patients.
pub const REFERRERS: Callers =
    Callers { client: 3_000, name: "referrer", pause_millis_max: 120, wish };

/// Generates the next operation and its author.
fn wish(view: &View, chance: &mut ChaCha8Rng) -> Option<(Author, Act)> {
    let ward_of = Author { principal: 801, role: Role::Facility };
    if chance.random_ratio(1, 16) {
        return Some((ward_of, intake(chance)));
    }
    let open = view.referrals_from(ReferralId(0));
    let open: Vec<_> =
        open.filter(|(_, referral)| !matches!(referral.stage, Stage::Closed(_))).collect();
    let (id, referral) = *open.choose(chance)?;
    if chance.random_ratio(1, 24) {
        let exits = [Exit::Withdrawn, Exit::Died, Exit::Improved, Exit::TakenElsewhere];
        let exit = exits[chance.random_range(0..exits.len())];
        let own = referral.author;
        return Some((own, Act::CloseReferral(CloseReferral { referral: id, exit })));
    }
    step(view, chance, id, referral).map(|act| {
        // The referrer reports triage and transport. The receiving facility does the rest.
        let sends = matches!(
            act,
            Act::TriageReferral(_)
                | Act::AdvanceReferral(AdvanceReferral {
                    progress: Progress::TransportArranged { .. } | Progress::Departed { .. },
                    ..
                })
        );
        (if sends { referral.author } else { ward_of }, act)
    })
}

fn intake(chance: &mut ChaCha8Rng) -> Act {
    let intake = Intake {
        sex: if chance.random_ratio(1, 6) { Sex::Female } else { Sex::Any },
        reserved: u16::from(chance.random_ratio(1, 4)),
        accepts: if chance.random_ratio(1, 3) { Acceptance::Automatic } else { Acceptance::Asked },
    };
    let service = ward(chance.random_range(0..FACILITIES));
    Act::SetIntake(SetIntake { service, intake })
}

/// Generates the next operation for a referral, according to its stage.
fn step(view: &View, chance: &mut ChaCha8Rng, id: ReferralId, referral: &Referral) -> Option<Act> {
    let expected = view.moment().plus_seconds(chance.random_range(5..=60));
    Some(match referral.stage {
        Stage::Requested => {
            let (triage, suggested) = (Some(urgency(chance)), None);
            let advice = Advice::default();
            Act::TriageReferral(TriageReferral { referral: id, triage, suggested, advice })
        }
        // Some patients are triaged again while an offer is open.
        Stage::Offered if chance.random_ratio(1, 8) => {
            let (triage, suggested, advice) = (Some(urgency(chance)), None, Advice::default());
            Act::TriageReferral(TriageReferral { referral: id, triage, suggested, advice })
        }
        Stage::Offered | Stage::Searching => {
            // Sometimes answer an offer that has already ended.
            let offers = &referral.offers;
            let open: Vec<_> = referral.open_offers().map(|offer| offer.number).collect();
            let any = offers.choose(chance).map(|offer| offer.number);
            let late = open.is_empty() || chance.random_ratio(1, 8);
            let offer = if late { any? } else { *open.choose(chance)? };
            let reasons = [RefusalReason::NoBed, RefusalReason::NoStaff, RefusalReason::Other];
            let answer = match chance.random_range(0..6) {
                0 => return None,
                1 => OfferReply::Refuse(reasons[chance.random_range(0..reasons.len())]),
                _ => OfferReply::Accept,
            };
            Act::AnswerOffer(AnswerOffer { referral: id, offer, answer })
        }
        Stage::Accepted if chance.random_ratio(1, 3) => {
            let progress = Progress::TransportArranged { expected };
            Act::AdvanceReferral(AdvanceReferral { referral: id, progress })
        }
        Stage::TransportArranged if chance.random_ratio(1, 2) => {
            let progress = Progress::Departed { expected };
            Act::AdvanceReferral(AdvanceReferral { referral: id, progress })
        }
        Stage::Accepted | Stage::TransportArranged | Stage::Departed => {
            Act::Arrive(Arrive { commitment: referral.commitment? })
        }
        Stage::Arrived => {
            let progress = Progress::Admitted;
            Act::AdvanceReferral(AdvanceReferral { referral: id, progress })
        }
        Stage::Admitted => Act::Discharge(Discharge { commitment: referral.commitment? }),
        Stage::ReturnOwed => Act::ReturnReferral(back(chance, id, referral)?),
        Stage::Returned | Stage::Closed(_) => return None,
    })
}

/// Generates a counter-referral: a visit at the origin, or a reason why there is none.
fn back(chance: &mut ChaCha8Rng, referral: ReferralId, known: &Referral) -> Option<ReturnReferral> {
    let at = facility_of(known.origin?);
    let how = if chance.random_ratio(1, 2) {
        Return::Stated(ReturnReason::FollowedHere)
    } else {
        let index = chance.random_range(0..SLOTS);
        let candidates = vec![Place::Slot(SlotId { agenda: AgendaId(at), index })];
        Return::Visit { candidates }
    };
    Some(ReturnReferral { referral, how })
}
