//! Answer an offer.

use super::placing::hold_for;
use crate::limits::{HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, REASON_BYTES_MAX};
use crate::model::{
    CommitmentId, Deed, Offer, OfferAnswer, OfferKind, Referral, ReferralId, RefusalReason, Text,
};
use crate::operations::bookings::hold::{Hold, Terms};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec;

/// A facility answers an offer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AnswerOffer {
    /// The referral.
    pub referral: ReferralId,
    /// The offer's number.
    pub offer: u32,
    /// The facility's answer.
    pub answer: OfferReply,
}

/// A facility's answer to an offer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum OfferReply {
    /// Accept the patient.
    Accept,
    /// Decline the offer.
    Refuse(RefusalReason),
    /// Accept even over capacity, for this reason. The caller is recorded as declaring the
    /// overcapacity.
    Overcapacity(Text<REASON_BYTES_MAX>),
}

impl AnswerOffer {
    /// Rejections, in order: [`Refusal::RoleMissing`], [`Refusal::UnknownReferral`],
    /// [`Refusal::Forgotten`], [`Refusal::ReferralClosed`], [`Refusal::UnknownOffer`],
    /// [`Refusal::OfferOver`]. Accepting a held place can then meet a legal denial; accepting an
    /// invitation can meet [`Refusal::AlreadyHeld`] and the rejections of a [`Hold`](super::Hold).
    /// An acceptance rejected in these ways is still recorded: the offer stays open, and its
    /// timeout does not count as unanswered.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let referral = step.state.referrals.open(self.referral)?;
        let offer = *open_offer(step, referral, self.offer)?;
        let beyond = match &self.answer {
            OfferReply::Accept => None,
            OfferReply::Overcapacity(why) => Some(why),
            OfferReply::Refuse(reason) => {
                step.refuse(self.referral, &offer, *reason);
                return step.stands(self.referral);
            }
        };
        if let Err(refusal) = step.accept(self.referral, self.offer, beyond) {
            if refusal != Refusal::ReasonMissing {
                step.agrees(self.referral, self.offer);
            }
            return Err(refusal);
        }
        step.stands(self.referral)
    }
}

fn open_offer<'a>(
    step: &Step<'_>,
    referral: &'a Referral,
    number: u32,
) -> Result<&'a Offer, Refusal> {
    let offer = referral.offer(number).ok_or(Refusal::UnknownOffer)?;
    // The offer is expired even if its timer has not been processed yet.
    if offer.answer.is_open() && offer.deadline <= step.moment {
        return Err(Refusal::OfferOver { answer: OfferAnswer::Unanswered });
    }
    if !offer.answer.is_open() {
        return Err(Refusal::OfferOver { answer: offer.answer });
    }
    Ok(offer)
}

impl Step<'_> {
    /// Accepts an open offer. Its place is booked, or held while the patient's consent is
    /// requested. `beyond` is the reason for accepting over capacity. A rejection changes nothing.
    pub(crate) fn accept(
        &mut self,
        id: ReferralId,
        number: u32,
        beyond: Option<&Text<REASON_BYTES_MAX>>,
    ) -> Result<(), Refusal> {
        let referral = self.state.referrals.open(id)?.clone();
        let offer = *referral.offer(number).ok_or(Refusal::UnknownOffer)?;
        match offer.kind {
            OfferKind::Held(hold) | OfferKind::Notified(hold) => {
                match self.still_permitted(hold, Deed::Book) {
                    Ok(basis) => {
                        self.rebase(hold, basis);
                        self.book(hold);
                        self.accepted(id, number, hold);
                    }
                    Err(Refusal::AwaitingAnswer { .. }) if offer.answer == OfferAnswer::Open => {
                        self.agreed(id, number, hold, offer.deadline);
                    }
                    Err(refusal) => return Err(refusal),
                }
            }
            OfferKind::Invited => self.accept_invitation(id, &referral, &offer, beyond)?,
        }
        Ok(())
    }

    /// Accepts an invitation, which reserved nothing, so capacity and legal basis are checked now.
    /// If only the basis is missing or too short, the place is held while the patient's consent is
    /// requested.
    fn accept_invitation(
        &mut self,
        id: ReferralId,
        referral: &Referral,
        offer: &Offer,
        beyond: Option<&Text<REASON_BYTES_MAX>>,
    ) -> Result<(), Refusal> {
        self.no_hoarding(id, referral)?;
        let hold = |terms| Hold {
            overcapacity: beyond.cloned(),
            ..hold_for(referral, vec![offer.place], terms, offer.arrival_seconds)
        };
        let why = match self.on_behalf(id, referral, &hold(Terms::Book)) {
            Ok(granted) => {
                self.accepted(id, offer.number, granted.first);
                return Ok(());
            }
            Err(why) if why.denial().is_some() => why,
            Err(why) => return Err(why),
        };
        let answer = self.state.permissions.policy().map_or(0, |(_, policy)| policy.answer_seconds);
        let seconds = answer.clamp(HOLD_SECONDS_MIN, HOLD_SECONDS_MAX);
        let asked = hold(Terms::Hold { seconds });
        let granted = self.on_behalf(id, referral, &asked).map_err(|_| why)?;
        let deadline = self.state.known(granted.first)?.deadline;
        self.agreed(id, offer.number, granted.first, deadline);
        Ok(())
    }

    /// Books a place that the facility had accepted, once the patient's consent arrives.
    pub(crate) fn permission_came(&mut self, hold: CommitmentId) {
        let known = self.state.commitments.get(hold.0);
        let Some(id) = known.and_then(crate::model::Commitment::referral) else { return };
        let referral = self.state.referrals.records.get(id.0);
        let agreed = referral.and_then(|referral| referral.offer_of(hold)).copied();
        let agreed = agreed.filter(|offer| offer.answer == OfferAnswer::Agreed);
        if let Some(offer) = agreed {
            // The policy may require more than the given consent. The place then stays held.
            let _ = self.accept(id, offer.number, None);
        }
    }
}
