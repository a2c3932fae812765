//! Answer an offer.

use super::referral_holds::build_hold_request;
use crate::limits::{HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, REASON_BYTES_MAX};
use crate::model::{
    Action, CommitmentId, DeclineReason, Feature, Offer, OfferAnswer, OfferKind, Place, Referral,
    ReferralId, Text,
};
use crate::operations::bookings::hold::{Hold, HoldOrBook};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec;

/// A facility answers an offer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AnswerOffer {
    /// The referral.
    pub referral: ReferralId,
    /// The offer's number.
    pub offer: u32,
    /// The facility's answer.
    pub answer: OfferReply,
}

/// A facility's answer to an offer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum OfferReply {
    /// Accept the patient.
    Accept,
    /// Decline the offer.
    Decline(DeclineReason),
    /// Accept the patient even without free capacity, for the given reason. The caller is recorded
    /// as responsible for exceeding the capacity.
    Overcapacity(Text<REASON_BYTES_MAX>),
    /// Accept the patient for another slot of the same service.
    #[level(RoutineReferrals)]
    AcceptAt {
        /// The slot.
        place: Place,
    },
    /// Take back the refusal of a routine referral.
    #[level(RoutineReferrals)]
    Reopen {
        /// The slot to hold; by default, the one that was offered.
        place: Option<Place>,
    },
}

impl AnswerOffer {
    /// Rejections, in order: [`Rejection::RoleMissing`], [`Rejection::UnknownReferral`],
    /// [`Rejection::Forgotten`], [`Rejection::ReferralClosed`], [`Rejection::UnknownOffer`],
    /// [`Rejection::OfferOver`]. Accepting a held place can then be rejected for lack of a legal
    /// basis; accepting an invitation can fail with [`Rejection::AlreadyHeld`] and the rejections
    /// of a [`Hold`](super::Hold). An acceptance rejected in these ways is still recorded: the
    /// offer stays open, and its timeout does not count as unanswered.
    ///
    /// Nothing is recorded if the held slot is [`Rejection::Blocked`], or if a chosen slot is
    /// unavailable or another service's ([`Rejection::WrongKind`]).
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        if let OfferReply::Reopen { place } = self.answer {
            context.reopen_offer(self.referral, self.offer, place)?;
            return context.referral_result(self.referral);
        }

        let referral = context.state.referrals.find_open(self.referral)?;
        let offer = *find_open_offer(context, referral, self.offer)?;
        match self.answer {
            OfferReply::Decline(reason) => {
                context.decline_offer(self.referral, &offer, reason);
                return context.referral_result(self.referral);
            }
            OfferReply::AcceptAt { place } if place != offer.place => {
                context.move_offer(self.referral, &offer, place)?;
            }
            _ if holds_blocked_slot(context, &offer) => return Err(Rejection::Blocked),
            _ => {}
        }

        let overcapacity_reason = match &self.answer {
            OfferReply::Overcapacity(cause) => Some(cause),
            _ => None,
        };
        if let Err(rejection) = context.accept_offer(self.referral, self.offer, overcapacity_reason)
        {
            if rejection != Rejection::ReasonMissing {
                context.record_pending_acceptance(self.referral, self.offer);
            }
            return Err(rejection);
        }
        context.referral_result(self.referral)
    }
}

/// Whether the clinic has closed the slot since it was held.
fn holds_blocked_slot(context: &ApplyContext<'_>, offer: &Offer) -> bool {
    let Place::Slot(slot) = offer.place else { return false };
    context.state.level.supports(Feature::RoutineReferrals)
        && offer.kind != OfferKind::Invited
        && context.state.agenda_of(slot).is_ok_and(|agenda| agenda.is_blocked(slot.index))
}

fn find_open_offer<'a>(
    context: &ApplyContext<'_>,
    referral: &'a Referral,
    number: u32,
) -> Result<&'a Offer, Rejection> {
    let offer = referral.offer(number).ok_or(Rejection::UnknownOffer)?;
    // The offer is expired even if its timer has not been processed yet.
    if offer.answer.is_open() && offer.deadline <= context.moment {
        return Err(Rejection::OfferOver { answer: OfferAnswer::Unanswered });
    }
    if !offer.answer.is_open() {
        return Err(Rejection::OfferOver { answer: offer.answer });
    }
    Ok(offer)
}

impl ApplyContext<'_> {
    /// Accepts an open offer. Its place is booked, or held while the patient's consent is
    /// requested. `overcapacity_reason` is the reason for accepting over capacity. A rejection
    /// changes nothing.
    pub(crate) fn accept_offer(
        &mut self,
        id: ReferralId,
        number: u32,
        overcapacity_reason: Option<&Text<REASON_BYTES_MAX>>,
    ) -> Result<(), Rejection> {
        let referral = self.state.referrals.find_open(id)?.clone();
        let offer = *referral.offer(number).ok_or(Rejection::UnknownOffer)?;
        match offer.kind {
            OfferKind::Held(hold) | OfferKind::Notified(hold) => {
                match self.legal_basis_for(hold, Action::Book) {
                    Ok(basis) => {
                        self.set_basis(hold, basis);
                        self.book(hold);
                        self.on_offer_accepted(id, number, hold);
                    }
                    Err(Rejection::AwaitingAnswer { .. }) if offer.answer == OfferAnswer::Open => {
                        self.on_accepted_pending_consent(id, number, hold, offer.deadline);
                    }
                    Err(rejection) => return Err(rejection),
                }
            }
            OfferKind::Invited => {
                self.accept_invitation(id, &referral, &offer, overcapacity_reason)?
            }
        }
        Ok(())
    }

    /// Accepts an invitation. An invitation reserves no place, so capacity and legal basis are
    /// checked now. If the only problem is that the basis is missing or ends too early, the place
    /// is held while the patient's consent is requested.
    fn accept_invitation(
        &mut self,
        id: ReferralId,
        referral: &Referral,
        offer: &Offer,
        overcapacity_reason: Option<&Text<REASON_BYTES_MAX>>,
    ) -> Result<(), Rejection> {
        self.check_not_placed_elsewhere(id, referral)?;
        let hold = |terms| Hold {
            overcapacity: overcapacity_reason.cloned(),
            ..build_hold_request(referral, vec![offer.place], terms, offer.arrival_seconds)
        };
        let cause = match self.grant_for_referral(id, referral, &hold(HoldOrBook::Book)) {
            Ok(granted) => {
                self.on_offer_accepted(id, offer.number, granted.first);
                return Ok(());
            }
            Err(cause) if cause.denial().is_some() => cause,
            Err(cause) => return Err(cause),
        };
        let answer = self.state.legal_bases.policy().map_or(0, |(_, policy)| policy.answer_seconds);
        let seconds = answer.clamp(HOLD_SECONDS_MIN, HOLD_SECONDS_MAX);
        let pending_hold = hold(HoldOrBook::Hold { seconds });
        let granted = self.grant_for_referral(id, referral, &pending_hold).map_err(|_| cause)?;
        let deadline = self.state.find_commitment(granted.first)?.deadline;
        self.on_accepted_pending_consent(id, offer.number, granted.first, deadline);
        Ok(())
    }

    /// Books a place that the facility had accepted, once the patient's consent arrives.
    pub(crate) fn on_consent_granted(&mut self, hold: CommitmentId) {
        let record = self.state.commitments.get(hold.0);
        let Some(id) = record.and_then(crate::model::Commitment::referral) else { return };
        let referral = self.state.referrals.records.get(id.0);
        let agreed = referral
            .and_then(|referral| referral.offer_for_hold(hold))
            .copied()
            .filter(|offer| offer.answer == OfferAnswer::Agreed);
        if let Some(offer) = agreed {
            // Ignore a rejection: the policy may not accept this consent for booking, and the place
            // then simply stays held.
            let _ = self.accept_offer(id, offer.number, None);
        }
    }
}
