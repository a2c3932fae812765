//! Gives an offer a new hold, when its facility chooses another slot or takes back a refusal.

use super::referral_holds::build_hold_request;
use crate::limits::ROUTINE_CONSENT_SECONDS_MIN;
use crate::model::{BasisKind, Ending, Offer, OfferAnswer, OfferKind, Place, ReferralId, Stage};
use crate::operations::bookings::hold::{GrantOptions, HoldOrBook};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::vec;

impl ApplyContext<'_> {
    /// Moves an open offer to the slot for which its facility accepts it.
    pub(super) fn move_offer(
        &mut self,
        id: ReferralId,
        offer: &Offer,
        place: Place,
    ) -> Result<(), Rejection> {
        let mut deadline = offer.deadline;
        if self.state.answer_working_days(self.state.referrals.find_open(id)?).is_some() {
            deadline = deadline.max(self.moment.plus_seconds(ROUTINE_CONSENT_SECONDS_MIN));
        }
        self.renew_offer(id, &Offer { place, deadline, ..*offer })
    }

    /// Opens a declined offer again, until its original deadline.
    pub(super) fn reopen_offer(
        &mut self,
        id: ReferralId,
        number: u32,
        place: Option<Place>,
    ) -> Result<(), Rejection> {
        let referral = self.state.referrals.find_open(id)?;
        let offer = *referral.offer(number).ok_or(Rejection::UnknownOffer)?;
        if !referral.can_reopen(&offer, self.moment) {
            return Err(Rejection::OfferOver { answer: offer.answer });
        }

        self.renew_offer(id, &Offer { place: place.unwrap_or(offer.place), ..offer })?;
        if offer.kind != OfferKind::Invited
            && matches!(offer.answer, OfferAnswer::Refused(reason) if reason.contradicts_report())
        {
            self.state.services.update(u64::from(offer.service.0), |service| {
                service.unreliability.count = service.unreliability.count.saturating_sub(1);
            });
        }
        Ok(())
    }

    /// Holds the place of `offer`, which becomes the referral's only open offer. A rejection
    /// changes nothing.
    fn renew_offer(&mut self, id: ReferralId, offer: &Offer) -> Result<(), Rejection> {
        let referral = self.state.referrals.find_open(id)?.clone();
        if matches!(offer.place, Place::Bed(_))
            || self.state.service_id_of(offer.place)? != offer.service
        {
            return Err(Rejection::WrongKind);
        }
        self.check_not_placed_elsewhere(id, &referral)?;

        let basis = referral.commitment.and_then(|it| self.state.commitments.get(it.0)?.basis());
        let options = GrantOptions {
            booker: self.booker(),
            deadlines: &[offer.deadline],
            consent: basis.copied().filter(|basis| basis.kind == BasisKind::Consent),
        };
        let terms = HoldOrBook::Hold { seconds: 0 };
        let request = build_hold_request(&referral, vec![offer.place], terms, 0);
        let hold = self.grant_for_offer(id, &referral, &request, &options)?.first;
        let renewed = Offer {
            kind: OfferKind::Held(hold),
            deadline: self.state.find_commitment(hold)?.deadline,
            answer: OfferAnswer::Open,
            basis: self.crossing(hold).map(|crossing| crossing.basis),
            ..*offer
        };

        self.end_other_offers(id, Some(offer.number), OfferAnswer::Lost);
        let replaced = self.state.update_referral(id, |referral| {
            referral.round += 1;
            referral.stage = Stage::Offered;
            referral.escalated = None;
            referral.skipped_services.retain(|service| *service != offer.service);
            if let Some(stored) = referral.offers.iter_mut().find(|it| it.number == offer.number) {
                *stored = renewed;
            }
            referral.commitment.replace(hold)
        });
        if let Some(replaced) = replaced {
            self.end_commitment(replaced, Ending::Released);
        }
        self.emit_offer(id, offer.number);
        Ok(())
    }
}
