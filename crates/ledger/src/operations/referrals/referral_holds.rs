//! Reserves a place for a referral. The reservation is an ordinary hold with the usual legal
//! checks, made on behalf of the referral's author.

use crate::events::referral::ReferralEvent;
use crate::model::{
    Action, Basis, CommitmentId, Moment, OfferAnswer, OfferKind, Place, Referral, ReferralId, Stage,
};
use crate::operations::bookings::hold::{GrantOptions, Hold, HoldItem, HoldOrBook};
use crate::outcome::Granted;
use crate::rejection::Rejection;
use crate::state::{AccessRequest, ApplyContext};
use alloc::vec::Vec;

/// Builds the hold request for a referral.
pub(crate) fn build_hold_request(
    referral: &Referral,
    candidates: Vec<Place>,
    terms: HoldOrBook,
    arrival_seconds: u32,
) -> Hold {
    Hold {
        items: [HoldItem::new(candidates)].into(),
        terms,
        arrival_seconds,
        person: referral.person,
        triage: referral.urgency(),
        request_consent: matches!(terms, HoldOrBook::Hold { .. }),
        allow_conflict: None,
        overcapacity: None,
        agreed: None,
        visit: None,
        summary: None,
    }
}

impl ApplyContext<'_> {
    /// Grants a hold as the referral's author, who then owns the commitment.
    pub(crate) fn grant_for_referral(
        &mut self,
        id: ReferralId,
        referral: &Referral,
        hold: &Hold,
    ) -> Result<Granted, Rejection> {
        self.grant_for_offer(id, referral, hold, &GrantOptions::default())
    }

    /// Like `grant_for_referral`, with an offer's options.
    pub(crate) fn grant_for_offer(
        &mut self,
        id: ReferralId,
        referral: &Referral,
        hold: &Hold,
        options: &GrantOptions<'_>,
    ) -> Result<Granted, Rejection> {
        let author = self.author.replace(referral.author);
        let caller = core::mem::take(&mut self.caller);
        let granted = if referral.incident().is_some() {
            let triage = self.state.placement_urgency(referral);
            let granted = Hold { triage, ..hold.clone() }.grant_with(options, self, Some(id));
            granted.inspect(|granted| self.justify_by_incident(referral, granted.first))
        } else {
            hold.grant_with(options, self, Some(id))
        };
        self.author = author;
        self.caller = caller;
        granted
    }

    /// Returns the legal basis on which an invitation could be accepted now, by booking or by
    /// holding the place while consent is requested.
    pub(crate) fn invitation_basis(
        &self,
        referral: &Referral,
        place: Place,
        arrival_seconds: u32,
    ) -> Result<Option<Basis>, Rejection> {
        self.state.check_alive(referral.person)?;
        let Some(patient) = self.state.patient(referral.person, self.moment)? else {
            return Ok(None);
        };
        let permit = |action, request_consent| {
            let request = self.state.access_request(place, action, self.moment, arrival_seconds)?;
            patient.authorise(&AccessRequest {
                triage: referral.urgency(),
                request_consent,
                ..request
            })
        };
        permit(Action::Book, false)
            .or_else(|rejection| permit(Action::Hold, true).map_err(|_| rejection))
    }

    /// Records an acceptance, and ends the beds that it replaces. If the referral is an emergency,
    /// the patient's other referrals give up any place of the same kind.
    pub(crate) fn on_offer_accepted(&mut self, id: ReferralId, number: u32, booking: CommitmentId) {
        self.mark_accepted(id, number, booking);
        self.end_beds_replaced_by(id);
        self.release_superseded_places(id);
        self.review_related_alerts(id);
    }

    /// Marks an offer as accepted and its place as booked. The referral's other open offers end as
    /// `Lost`.
    pub(crate) fn mark_accepted(&mut self, id: ReferralId, number: u32, booking: CommitmentId) {
        let Some(record) = self.state.commitments.get(booking.0) else {
            unreachable!("the booking was just created")
        };
        let now = self.moment;
        let expected = self.expected_arrival(record);
        let service = self.state.update_referral(id, |referral| {
            referral.round += 1;
            referral.stage = Stage::Accepted;
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = expected;
            referral.commitment = Some(booking);
            let offer = referral.offers.iter_mut().find(|offer| offer.number == number);
            offer.map(|offer| {
                offer.answer = OfferAnswer::Accepted;
                offer.service
            })
        });
        self.state.start_watch(id, None);
        self.end_other_offers(id, Some(number), OfferAnswer::Lost);
        let basis = self.crossing(booking).map(|crossing| crossing.basis);
        if let Some(service) = service {
            let facility = self.facility_of_service(service);
            let accepted_event =
                ReferralEvent::Accepted { offer: number, service, commitment: booking, basis };
            self.emit_referral_event(id, facility, accepted_event);
        }
    }

    /// Records that a facility accepted an offer that still awaits the patient's consent.
    pub(crate) fn on_accepted_pending_consent(
        &mut self,
        id: ReferralId,
        number: u32,
        hold: CommitmentId,
        deadline: Moment,
    ) {
        let service = self.state.update_referral(id, |referral| {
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
        self.end_other_offers(id, Some(number), OfferAnswer::Lost);
        if let Some(service) = service {
            let facility = self.facility_of_service(service);
            let agreed_event = ReferralEvent::Agreed { offer: number, service, commitment: hold };
            self.emit_referral_event(id, facility, agreed_event);
        }
    }
}
