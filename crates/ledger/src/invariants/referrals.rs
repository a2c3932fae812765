//! Every referral has a timer, has at most one commitment, which refers back to it, and is accepted
//! by at most one facility.

use super::Violation;
use crate::limits::OFFERS_MAX;
use crate::model::{CommitmentId, Moment, OfferAnswer, OfferKind, Referral, ReferralId, Stage};
use crate::state::{Due, State};

pub(super) fn check(state: &State) -> Option<Violation> {
    for (number, referral) in state.referrals.records.iter_from(0) {
        let id = ReferralId(number);
        let clock = state.deadlines.contains(&(referral.deadline, Due::Referral(id)));
        if !clock || referral.deadline == Moment::MAX || number >= state.referrals.next {
            return Some(Violation::ReferralStuck(id));
        }
        if !offers_fit(referral) {
            return Some(Violation::OffersWrong(id));
        }
        if !place_fits(state, id, referral) {
            return Some(Violation::ReferralAstray(id));
        }
    }
    commitments(state).or_else(|| {
        let sound = state.referrals.is_sound();
        (!sound).then_some(Violation::ReferralsMisfiled)
    })
}

/// Whether the offers are within limits and ordered, at most one is accepted, and open ones exist
/// exactly in the offered stage. An open offer's hold must be the referral's commitment.
fn offers_fit(referral: &Referral) -> bool {
    let offers = &referral.offers;
    let open = referral.open_offers().count();
    let of = |wanted| offers.iter().filter(|offer| offer.answer == wanted).count();
    let accepted = of(OfferAnswer::Accepted);
    let agreed = referral
        .open_offers()
        .filter(|offer| offer.answer == OfferAnswer::Agreed && offer.kind != OfferKind::Invited);
    let held = referral.open_offers().find_map(|offer| match offer.kind {
        OfferKind::Held(id) => Some(id),
        OfferKind::Invited | OfferKind::Notified(_) => None,
    });
    let kept = referral.stage != Stage::Offered || held == referral.commitment;
    offers.len() <= OFFERS_MAX
        && offers.is_sorted_by(|a, b| a.number < b.number)
        && offers.last().is_none_or(|offer| offer.number <= referral.last_offer)
        && (open > 0) == (referral.stage == Stage::Offered)
        && accepted + agreed.count() <= 1
        && (accepted == 1 || !referral.stage.is_on_the_way())
        && kept
}

/// Whether the referral's commitment refers back to it and has the status that its stage requires.
fn place_fits(state: &State, id: ReferralId, referral: &Referral) -> bool {
    let Some(commitment) = referral.commitment else {
        // An offered place does not have to be held.
        return referral.stage.commitment().is_none() || referral.stage == Stage::Offered;
    };
    let Some(known) = state.commitments.get(commitment.0) else { return false };
    known.referral() == Some(id) && referral.stage.commitment() == Some(known.status)
}

/// Checks that each live commitment's referral refers back to it.
fn commitments(state: &State) -> Option<Violation> {
    state.commitments.iter_from(0).find_map(|(number, commitment)| {
        let referral = commitment.referral().filter(|_| commitment.status.is_live())?;
        let known = state.referrals.records.get(referral.0);
        let lives = known.is_some_and(|known| known.commitment == Some(CommitmentId(number)));
        (!lives).then_some(Violation::ReferralAstray(referral))
    })
}
