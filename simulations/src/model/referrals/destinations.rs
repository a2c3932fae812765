//! Wards that lose their beds, the alerts to senders, and redirecting a referral.

use super::STAFF_ROLES;
use crate::model::Model;
use ledger::model::{
    BedAlert, CommitmentId, Ending, Need, OfferAnswer, OfferKind, Place, Referral, ReferralId,
    ServiceId, ServiceKind, Stage, Status,
};
use ledger::operations::{OfferMode, Offering, RedirectReferral, TriageReferral};
use ledger::{Done, Rejection};

impl Model {
    fn reports_no_bed_in_service(&self, place: Place) -> bool {
        let Place::Bed(id) = place else { return false };
        let ward = self.services.get(&id).and_then(|service| service.ward.as_ref());
        let Some(report) = ward.and_then(|ward| ward.current_report()) else { return false };
        let beds = report.beds;
        let is_empty = u64::from(beds.free + beds.out_of_order) == beds.physical_total();
        let is_shut = u64::from(beds.closed + beds.blocked) == beds.usable_total();
        is_shut || is_empty && report.available == 0 && beds.out_of_order >= beds.open
    }

    pub(crate) fn check_in_service(&self, place: Place) -> Result<(), Rejection> {
        if self.level.0 >= 10 && self.reports_no_bed_in_service(place) {
            return Err(Rejection::WardOutOfService);
        }
        Ok(())
    }

    pub(super) fn booked_ward(&self, referral: &Referral) -> Option<ServiceId> {
        match self.commitments[&referral.pending_booking()?].place {
            Place::Bed(ward) => Some(ward),
            Place::Slot(_) => None,
        }
    }

    /// Redirects an incident's patient who has a bed and has become an emergency on site.
    pub(super) fn move_new_emergency(&mut self, operation: &TriageReferral) {
        let referral = operation.referral;
        let record = &self.referrals[&referral];
        let initial_offering = operation.initial_offering.clone();
        let best = initial_offering.0.as_ref().and_then(|it| it.candidates.first().copied());
        if !self.yields_to_emergencies(record)
            && let Some(Place::Bed(ward)) = best
        {
            self.redirect_referral(&RedirectReferral {
                referral,
                ward,
                initial_offering,
                etag: None,
            })
            .ok();
        }
    }

    pub(crate) fn admits(&self, ward: ServiceId, need: &Need) -> bool {
        self.services.get(&ward).is_some_and(|ward| {
            need.suits_kind_at(ward.profile.kind, self.level)
                && need.suits_intake(ward.intake)
                && self.is_capable(ward.facility, need)
                && self.facilities[&ward.facility].profile.level as u8 >= need.level as u8
        })
    }

    /// Whether a ward can receive a referral's patient, whatever its hospital's capabilities.
    pub(super) fn receives(&self, ward: ServiceId, referral: &Referral) -> bool {
        if self.level.0 < 12 {
            return self.admits(ward, &referral.need.without_capabilities());
        }

        let Some(ward) = self.services.get(&ward) else { return false };
        let ServiceKind::Bed(bed) = ward.profile.kind else { return false };
        let level = self.facilities[&ward.facility].profile.level;
        let is_emergency =
            self.urgency(referral).is_some_and(|it| it <= self.emergency_threshold());
        referral.need.patient(is_emergency).is_some_and(|it| it.can_be_received_in(bed, level))
            && referral.need.suits_intake(ward.intake)
    }

    pub(crate) fn booking_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        self.report_alert(id).or_else(|| self.suspension_alert(id))
    }

    fn report_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        let booking = &self.commitments[&id];
        let Place::Bed(ward) = booking.place else { return None };
        if self.reports_no_bed_in_service(booking.place) {
            return Some(BedAlert::OutOfService);
        }
        let report = self.services[&ward].ward.as_ref()?.current_report()?;
        let is_unreported =
            |number| number > report.accounted_through || report.exceptions.contains(&number);
        let later = self.commitments.values().filter(|other| {
            other.place == booking.place
                && other.number > booking.number
                && matches!(other.status, Status::Held | Status::Booked)
                && is_unreported(other.number)
        });
        let has_no_bed = booking.extras.overcapacity.is_none()
            && is_unreported(booking.number)
            && later.count() < self.free_beds_and_excess(ward).1 as usize;
        has_no_bed.then_some(BedAlert::NoBed)
    }

    /// Returns the alert that a referral's sender sees.
    #[must_use]
    pub fn referral_alert(&self, id: ReferralId) -> Option<BedAlert> {
        let referral = self.referrals.get(&id)?;
        if !referral.awaits_bed() {
            return self.watch_alert(referral);
        }
        let booking = referral.pending_booking();
        let lost = referral.lost_ward;
        let has_changed = lost.is_some() && lost != self.booked_ward(referral);
        let is_later_booking = |other: ReferralId| {
            other > id
                && self.referrals[&other].stage.is_on_the_way()
                && !self.may_be_different_patients(id, other)
        };
        let takes_bed = booking.is_some() || self.is_emergency_referral(referral);
        let mut is_referred_again = self.same_kind(referral).into_iter().any(is_later_booking);
        let mut is_sent = false;
        for other_id in referral.person.map_or_else(Vec::new, |person| self.referrals_of(person)) {
            let other = &self.referrals[&other_id];
            let Some(bed) = other.commitment.and_then(|id| self.commitments.get(&id)) else {
                continue;
            };
            let Place::Bed(ward) = bed.place else { continue };
            if !matches!(bed.status, Status::Booked | Status::Arrived)
                || !self.same_sender(other, referral)
            {
                continue;
            }
            is_referred_again |= other_id > id && self.is_emergency_referral(other);
            let is_in_bed = matches!(other.stage, Stage::Arrived | Stage::Admitted);
            is_sent |= other_id < id
                && referral.origin != Some(self.services[&ward].facility)
                && (other.stage == Stage::Departed
                    || is_in_bed && self.same_origin(other, referral));
        }
        let alerts = [
            booking.and_then(|booking| self.booking_alert(booking)),
            has_changed.then_some(BedAlert::DestinationChanged),
            self.watch_alert(referral),
            (takes_bed && is_referred_again).then_some(BedAlert::ReferredAgain),
            (takes_bed && is_sent).then_some(BedAlert::AlreadySent),
        ];
        alerts.into_iter().flatten().next()
    }

    pub(crate) fn update_escalation(&mut self, id: ReferralId) {
        self.schedule_review(id);
        let referral = &self.referrals[&id];
        if self.level.0 < 10 || !referral.stage.is_on_the_way() {
            return;
        }
        let has_alert = self.referral_alert(id).is_some();
        let is_escalated = referral.escalated.is_some();
        if has_alert && !is_escalated {
            self.escalate(id);
        } else if !has_alert && is_escalated && self.moment < referral.expected_arrival {
            self.change_referral(id, |referral| referral.escalated = None);
        }
    }

    pub(crate) fn update_escalations_of_booking(&mut self, booking: CommitmentId) {
        if let Some(id) = self.commitments.get(&booking).and_then(|it| it.extras.referral)
            && self.referrals.contains_key(&id)
        {
            self.update_escalations(id);
        }
    }

    /// Updates the escalation of a referral and of its patient's others.
    pub(super) fn update_escalations(&mut self, id: ReferralId) {
        self.update_escalation(id);
        let Some(person) = self.referrals[&id].person else { return };
        for other in self.referrals_of(person) {
            self.update_escalation(other);
        }
    }

    pub(crate) fn on_ward_reported(&mut self, ward: ServiceId) {
        let is_out = self.check_in_service(Place::Bed(ward)).is_err();
        let mut expected = Vec::new();
        let mut offers = Vec::new();
        for (id, referral) in &self.referrals {
            if let Some(booking) = referral.commitment
                && self.booked_ward(referral) == Some(ward)
            {
                expected.push((self.commitments[&booking].number, booking, *id));
            }
            let ending = referral.open_offers().filter(|offer| is_out && offer.service == ward);
            offers.extend(ending.map(|offer| (*id, *offer)));
        }
        expected.sort_unstable();
        for (_, booking, id) in expected {
            if is_out && self.referrals[&id].stage != Stage::Departed {
                self.end_commitment(booking, Ending::Cancelled);
            }
            self.update_escalation(id);
        }
        for (id, offer) in offers {
            self.end_offer(id, offer.number, OfferAnswer::Ended);
            if let OfferKind::Held(hold) = offer.kind {
                self.end_commitment(hold, Ending::Released);
            }
        }
    }

    pub(crate) fn redirect_referral(
        &mut self,
        operation: &RedirectReferral,
    ) -> Result<Done, Rejection> {
        let RedirectReferral { referral: id, ward, .. } = *operation;
        self.require_role(&STAFF_ROLES)?;
        let before = self.require_open_referral(id)?;
        self.check_referral_access(&before)?;
        let Some(triage) = self.urgency(&before) else {
            return Err(Rejection::WrongStage { stage: before.stage });
        };
        if before.stage > Stage::Departed {
            return Err(Rejection::WrongStage { stage: before.stage });
        }
        if self.booked_ward(&before) == Some(ward) {
            return Ok(self.referral_result(id));
        }
        if !before.awaits_bed() || !self.receives(ward, &before) {
            return Err(Rejection::WardUnsuitable);
        }
        self.check_in_service(Place::Bed(ward))?;
        let planned = operation
            .initial_offering
            .0
            .clone()
            .ok_or(Rejection::ReferralMoved { round: before.round })?;
        let offering =
            Offering { mode: OfferMode::Notified, candidates: vec![Place::Bed(ward)], ..planned };
        if let Some(bound) = self.offering_limit_exceeded(&offering) {
            return Err(Rejection::OutOfBounds { bound });
        }
        self.create_offers(id, &offering, &before, &[ward], triage)?;
        self.change_referral(id, |referral| {
            referral.lost_ward = None;
            if before.stage == Stage::Departed {
                referral.stage = Stage::Departed;
            }
        });
        self.update_escalations(id);
        Ok(self.referral_result(id))
    }
}
