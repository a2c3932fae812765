//! Taking a place for a referral. It is an ordinary hold with the usual legal checks, made on
//! behalf of the referral's author.

use crate::events::referral::Referred;
use crate::model::{
    Added, Basis, CommitmentId, Deed, Moment, OfferAnswer, OfferKind, Place, Referral, ReferralId,
    Stage,
};
use crate::operations::bookings::hold::{Hold, Leg, Terms};
use crate::outcome::Granted;
use crate::refusal::Refusal;
use crate::state::{Step, Wish};
use alloc::vec;
use alloc::vec::Vec;

/// Builds the hold request for a referral.
pub(crate) fn hold_for(
    referral: &Referral,
    candidates: Vec<Place>,
    terms: Terms,
    arrival_seconds: u32,
) -> Hold {
    Hold {
        legs: vec![Leg { candidates }],
        terms,
        arrival_seconds,
        person: referral.person,
        triage: referral.urgency(),
        asks: matches!(terms, Terms::Hold { .. }),
        another: Added(None),
        overcapacity: None,
    }
}

impl Step<'_> {
    /// Grants a hold as the referral's author, who then owns the commitment.
    pub(crate) fn on_behalf(
        &mut self,
        id: ReferralId,
        referral: &Referral,
        hold: &Hold,
    ) -> Result<Granted, Refusal> {
        let author = self.author.replace(referral.author);
        let presence = core::mem::take(&mut self.presence);
        let granted = hold.grant(self, Some(id));
        (self.author, self.presence) = (author, presence);
        granted
    }

    /// Returns the legal basis on which an invitation could be accepted now, by booking or by
    /// holding the place while consent is requested.
    pub(crate) fn acceptable(
        &self,
        referral: &Referral,
        place: Place,
        arrival_seconds: u32,
    ) -> Result<Option<Basis>, Refusal> {
        self.state.living(referral.person)?;
        let Some(patient) = self.state.patient(referral.person, self.moment)? else {
            return Ok(None);
        };
        let permit = |deed, asks| {
            let wish = self.state.wish(place, deed, self.moment, arrival_seconds)?;
            patient.permit(&Wish { triage: referral.urgency(), asks, ..wish })
        };
        permit(Deed::Book, false).or_else(|why| permit(Deed::Hold, true).map_err(|_| why))
    }

    /// Marks an offer as accepted and its place as booked. The other offers are lost, and in an
    /// emergency the patient's other places are released.
    pub(crate) fn accepted(&mut self, id: ReferralId, number: u32, booking: CommitmentId) {
        let Some(known) = self.state.commitments.get(booking.0) else {
            unreachable!("the booking was just created")
        };
        let (now, expected) = (self.moment, self.expected(known));
        let service = self.state.change_referral(id, |referral| {
            referral.round += 1;
            referral.stage = Stage::Accepted;
            (referral.since, referral.escalated, referral.expected) = (now, None, expected);
            referral.commitment = Some(booking);
            let offer = referral.offers.iter_mut().find(|offer| offer.number == number);
            offer.map(|offer| {
                offer.answer = OfferAnswer::Accepted;
                offer.service
            })
        });
        self.end_others(id, Some(number), OfferAnswer::Lost);
        let basis = self.crossing(booking).map(|crossing| crossing.basis);
        if let Some(service) = service {
            let facility = self.facility_of_service(service);
            let accepted =
                Referred::Accepted { offer: number, service, commitment: booking, basis };
            self.referred(id, facility, accepted);
        }
        self.give_way(id);
    }

    /// Records that a facility accepted an offer that still awaits the patient's consent.
    pub(crate) fn agreed(
        &mut self,
        id: ReferralId,
        number: u32,
        hold: CommitmentId,
        deadline: Moment,
    ) {
        let service = self.state.change_referral(id, |referral| {
            referral.round += 1;
            referral.commitment = Some(hold);
            let offer = referral.offers.iter_mut().find(|offer| offer.number == number);
            offer.map(|offer| {
                offer.answer = OfferAnswer::Agreed;
                offer.kind = OfferKind::Held(hold);
                offer.deadline = deadline;
                offer.service
            })
        });
        self.end_others(id, Some(number), OfferAnswer::Lost);
        if let Some(service) = service {
            let facility = self.facility_of_service(service);
            let agreed = Referred::Agreed { offer: number, service, commitment: hold };
            self.referred(id, facility, agreed);
        }
    }
}
