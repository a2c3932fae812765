//! What happens when a ward loses the bed that a patient is expected in.
//!
//! Alerts are derived on every read, so they end as soon as the ward recovers. A referral with an
//! alert is also escalated, which puts it on the worklists and notifies their watchers.

use crate::events::referral::ReferralEvent;
use crate::model::{
    BedAlert, CommitmentId, Ending, FacilityId, Feature, Offer, OfferAnswer, OfferKind, Place,
    Referral, ReferralId, ServiceId, Stage, Status, Ward,
};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl State {
    fn ward_of(&self, place: Place) -> Option<&Ward> {
        let Place::Bed(service) = place else { return None };
        self.services.get(service.0.into())?.ward.as_ref()
    }

    /// Whether the rules for a ward that is out of service apply to this place.
    pub fn is_out_of_service(&self, place: Place) -> bool {
        self.level.supports(Feature::DestinationAlerts)
            && self.ward_of(place).is_some_and(Ward::is_out_of_service)
    }

    /// Returns the alert for the bed of a patient who has not been admitted yet.
    pub fn bed_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        self.intake_alert(id).or_else(|| self.watch_alert_of_bed(id)).or_else(|| self.age_alert(id))
    }

    /// Returns the alert for a held or booked bed whose ward cannot receive the patient.
    fn intake_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        self.report_alert(id).or_else(|| self.suspension_alert(id))
    }

    /// Returns the alert that the ward's report causes. If a ward has too few beds, the patients
    /// who were booked last are the ones without.
    fn report_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        let pending = |id: CommitmentId| {
            let commitment = self.commitments.get(id.0)?;
            matches!(commitment.status, Status::Held | Status::Booked).then_some(commitment)
        };
        let commitment = pending(id)?;
        let ward = self.ward_of(commitment.place)?;
        if ward.is_out_of_service() {
            return Some(BedAlert::OutOfService);
        }
        // The sender of a patient over capacity already knows that the ward is full.
        if commitment.is_overcapacity() || ward.current_report().is_none() {
            return None;
        }
        let newest_first = ward.live.range(commitment.number..).rev();
        newest_first
            .filter(|(number, other)| !ward.accounts_for(**number) && pending(**other).is_some())
            .take(ward.overcommitted_beds() as usize)
            .any(|(_, other)| *other == id)
            .then_some(BedAlert::NoBed)
    }

    /// Returns the ward in which a referral's patient is expected.
    pub fn destination(&self, referral: &Referral) -> Option<ServiceId> {
        match self.commitments.get(referral.pending_booking()?.0)?.place {
            Place::Bed(ward) => Some(ward),
            Place::Slot(_) => None,
        }
    }

    /// Returns the most serious alert for a referral's sender.
    pub fn referral_alert(&self, id: ReferralId, referral: &Referral) -> Option<BedAlert> {
        if !referral.awaits_bed() {
            return self.watch_alert(referral);
        }
        if let Some(alert) = referral.pending_booking().and_then(|bed| self.intake_alert(bed)) {
            return Some(alert);
        }
        if referral.lost_ward.is_some_and(|lost| Some(lost) != self.destination(referral)) {
            return Some(BedAlert::DestinationChanged);
        }
        if let Some(alert) = self.watch_alert(referral) {
            return Some(alert);
        }
        // Any other referral waits for the later one, so it cannot take a second bed.
        let takes_a_bed = referral.stage.is_on_the_way() || self.is_emergency_referral(referral);
        if !takes_a_bed {
            return None;
        }
        let person = referral.person?;
        let all = || {
            let open = self.referrals.open_referrals_of(person);
            open.filter(|(other, _)| !self.may_be_different_patients(id, *other))
        };
        if all().any(|(other, later)| other > id && self.may_replace(later, referral)) {
            return Some(BedAlert::ReferredAgain);
        }
        all()
            .any(|(other, earlier)| other < id && self.has_sent_patient(earlier, referral))
            .then_some(BedAlert::AlreadySent)
    }

    /// Returns the facility at which a referral's bed is booked or occupied.
    fn bed_facility(&self, referral: &Referral) -> Option<FacilityId> {
        let booking = self.commitments.get(referral.commitment?.0)?;
        match (booking.place, booking.status) {
            (Place::Bed(ward), Status::Booked | Status::Arrived) => {
                Some(self.services.get(ward.0.into())?.facility)
            }
            _ => None,
        }
    }

    /// Whether the bed of `later` may make `referral` needless.
    fn may_replace(&self, later: &Referral, referral: &Referral) -> bool {
        let is_same_kind = later.need.kind.class() == referral.need.kind.class();
        is_same_kind && later.stage.is_on_the_way()
            || self.has_same_sender(later, referral)
                && self.is_emergency_referral(later)
                && self.bed_facility(later).is_some()
    }

    /// Whether the sender of `referral` has already sent the patient away through `earlier`. It
    /// reveals nothing about other senders, and a hospital may refer its own inpatient onwards.
    fn has_sent_patient(&self, earlier: &Referral, referral: &Referral) -> bool {
        let has_left = match earlier.stage {
            Stage::Departed => self.has_same_sender(earlier, referral),
            Stage::Arrived | Stage::Admitted => self.has_same_origin(earlier, referral),
            _ => false,
        };
        has_left && self.bed_facility(earlier).is_some_and(|at| Some(at) != referral.origin)
    }
}

impl ApplyContext<'_> {
    /// Applies a ward's new report to the referrals that count on it. If the ward is out of
    /// service, they search again, except for patients who have departed: only staff can turn an
    /// ambulance.
    pub fn review_expected_patients(&mut self, service: ServiceId) {
        if !self.state.level.supports(Feature::DestinationAlerts) {
            return;
        }
        let Some(ward) = self.state.ward_of(Place::Bed(service)) else { return };
        let is_out_of_service = ward.is_out_of_service();
        let expected = ward.live.values().filter_map(|booking| {
            let id = self.state.commitments.get(booking.0)?.referral()?;
            let stage = self.state.referrals.records.get(id.0)?.stage;
            stage.is_on_the_way().then_some((id, stage, *booking))
        });
        for (id, stage, booking) in expected.collect::<Vec<_>>() {
            if is_out_of_service && stage != Stage::Departed {
                self.end_commitment(booking, Ending::Cancelled);
            } else {
                self.review_alert(id);
            }
        }
        if is_out_of_service {
            self.end_offers_to(service);
        }
    }

    /// Ends the open offers to a service, so that their referrals do not wait for its answer.
    pub fn end_offers_to(&mut self, service: ServiceId) {
        self.end_offers_of(service, |_| true);
    }

    /// Ends the open offers to a service of the referrals for which `is_affected` is true.
    pub fn end_offers_of(&mut self, service: ServiceId, is_affected: impl Fn(&Referral) -> bool) {
        let referrals = &self.state.referrals;
        let range = (service, ReferralId(0))..=(service, ReferralId(u64::MAX));
        let mut offers = Vec::new();
        for (_, id) in referrals.by_offered_service.range(range) {
            let referral = referrals.records.get(id.0).filter(|referral| is_affected(referral));
            let open = referral.into_iter().flat_map(Referral::open_offers);
            offers.extend(open.filter(|offer| offer.service == service).map(|offer| (*id, *offer)));
        }
        for (id, offer) in offers {
            self.withdraw_offer(id, &offer);
        }
    }

    /// Ends an open offer and releases its place, through no fault of the service.
    pub(super) fn withdraw_offer(&mut self, id: ReferralId, offer: &Offer) {
        self.end_offer(id, offer, OfferAnswer::Ended, false);
        if let OfferKind::Held(hold) = offer.kind {
            self.end_commitment(hold, Ending::Released);
        }
    }

    /// Escalates a booked referral that has an alert, or ends the escalation if the alert is over
    /// and the patient is not overdue.
    pub fn review_alert(&mut self, id: ReferralId) {
        if !self.state.level.supports(Feature::DestinationAlerts) {
            return;
        }
        self.state.schedule_review(id);
        let Some(referral) = self.state.referrals.records.get(id.0) else { return };
        let Some(commitment) = referral.pending_booking() else { return };
        match (self.state.referral_alert(id, referral), referral.escalated) {
            (Some(_), None) => self.escalate(id),
            (None, Some(_)) if !referral.is_overdue(self.moment) => {
                let event = ReferralEvent::Advanced {
                    stage: referral.stage,
                    commitment,
                    announced: referral.announced_arrival,
                    arrived: None,
                };
                self.state.update_referral(id, |referral| referral.escalated = None);
                self.emit_referral_event(id, None, event);
            }
            _ => {}
        }
    }

    /// Reviews the alerts of a referral and of its patient's other referrals.
    pub fn review_related_alerts(&mut self, id: ReferralId) {
        self.review_alert(id);
        let referrals = &self.state.referrals;
        let Some(person) = referrals.records.get(id.0).and_then(|it| it.person) else { return };
        let open: Vec<_> = referrals.open_referrals_of(person).map(|(other, _)| other).collect();
        for other in open {
            self.review_alert(other);
        }
    }

    /// Calls `review_related_alerts` for a booking's referral, if it has one.
    pub fn review_alerts_of_booking(&mut self, booking: CommitmentId) {
        let Some(booking) = self.state.commitments.get(booking.0) else { return };
        if let Some(id) = booking.referral() {
            self.review_related_alerts(id);
        }
    }
}
