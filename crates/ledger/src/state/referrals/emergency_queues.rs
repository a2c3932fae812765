//! Derives a hospital's emergency queue from its live bookings, so that the queue follows every
//! cancellation, move, death and correction.

use crate::limits::{QUEUE_HISTORY_SECONDS, QUEUE_LATE_SECONDS_MAX};
use crate::model::{
    BasisKind, Commitment, CommitmentId, EmergencyQueue, Facility, Feature, Moment, QueueClass,
    QueueRule, Referral, ServiceId, Status,
};
use crate::state::State;

impl State {
    /// Returns the policy's rule for emergency queues, if ranking uses them.
    pub fn queue_rule(&self) -> Option<QueueRule> {
        self.legal_bases.policy().and_then(|(_, policy)| policy.queue_rule(self.level))
    }

    /// Returns the rule by which a class of patients is ranked. An incident must spread its
    /// patients, so it has a rate for every hospital, whatever the policy says.
    pub fn queue_rule_for(&self, class: QueueClass) -> Option<QueueRule> {
        let rule = self.queue_rule();
        if class == QueueClass::Emergency || !self.level.supports(Feature::EmergencyDefaults) {
            return rule;
        }
        rule.filter(|it| it.default_rate > 0).or(Some(QueueRule::DEFAULT))
    }

    /// Returns how the wait of a referral's patient is estimated.
    pub fn queue_class(&self, referral: &Referral) -> QueueClass {
        match referral.incident() {
            None => QueueClass::Emergency,
            Some(_) if self.yields_to_emergencies(referral) => QueueClass::Yielding,
            Some(_) => QueueClass::Incident,
        }
    }

    /// Whether a patient is placed as an emergency only because of an incident.
    pub fn yields_to_emergencies(&self, referral: &Referral) -> bool {
        self.wristband_patient(referral).is_some()
            && referral.urgency().is_some_and(|triage| !self.is_emergency(triage))
    }

    /// Returns the wait on arrival for a patient who leaves for a ward at `now`. It is 0 unless
    /// their class is ranked by queues. The patient does not wait for their `own` booking.
    pub fn arrival_wait_seconds(
        &self,
        ward: ServiceId,
        travel_seconds: u32,
        now: Moment,
        class: QueueClass,
        own: Option<CommitmentId>,
    ) -> u32 {
        if self.queue_rule_for(class).is_none() {
            return 0;
        }
        let service = self.services.get(u64::from(ward.0));
        match service.and_then(|service| self.facilities.get(u64::from(service.facility.0))) {
            Some(facility) if self.emergency_rate(facility, class) > 0 => {
                let arrival = now.plus_seconds(travel_seconds.into());
                self.emergency_queue(facility, now, class, own).wait_seconds(arrival)
            }
            _ => 0,
        }
    }

    /// Returns the emergencies of all a facility's wards, and the other patients for whom
    /// a patient of this class waits.
    pub fn emergency_queue(
        &self,
        facility: &Facility,
        now: Moment,
        class: QueueClass,
        own: Option<CommitmentId>,
    ) -> EmergencyQueue {
        let with_yielding = class == QueueClass::Yielding;
        let rate = self.emergency_rate(facility, class);
        let mut queue = EmergencyQueue { rate, ..EmergencyQueue::default() };
        let bookings = facility
            .services
            .iter()
            .filter_map(|(_, id)| self.services.get(u64::from(id.0))?.ward.as_ref())
            .flat_map(|ward| ward.live.values())
            .filter(|id| Some(**id) != own)
            .filter_map(|id| self.commitments.get(id.0));
        for booking in bookings {
            let arrived = booking.arrived();
            let recent = arrived.filter(|time| now.seconds_since(*time) < QUEUE_HISTORY_SECONDS);
            match (booking.status, recent) {
                (Status::Arrived, Some(time)) if self.is_queued_booking(booking, with_yielding) => {
                    queue.arrived.push(time);
                }
                (Status::Booked, _) if self.is_queued_booking(booking, with_yielding) => {
                    let expected = self.estimated_arrival(booking);
                    if now.seconds_since(expected) < QUEUE_LATE_SECONDS_MAX {
                        queue.expected.push(expected.max(now));
                    }
                }
                _ => {}
            }
        }
        queue.arrived.sort_unstable();
        queue.expected.sort_unstable();
        queue
    }

    fn emergency_rate(&self, facility: &Facility, class: QueueClass) -> u8 {
        let default_rate = self.queue_rule_for(class).map_or(0, |rule| rule.default_rate);
        facility.emergency_rate.unwrap_or(default_rate)
    }

    pub(super) fn referral_for_booking(&self, booking: &Commitment) -> Option<&Referral> {
        self.referrals.records.get(booking.referral()?.0)
    }

    /// A booking stores no triage level, so without a referral only its terms show an emergency.
    fn is_queued_booking(&self, booking: &Commitment, with_yielding: bool) -> bool {
        match self.referral_for_booking(booking) {
            Some(referral) if self.yields_to_emergencies(referral) => with_yielding,
            Some(referral) => self.is_emergency_referral(referral),
            None => {
                booking.is_overcapacity()
                    || booking.basis().is_some_and(|basis| basis.kind == BasisKind::Emergency)
            }
        }
    }

    /// Returns the announced arrival, or else assumes that the patient left when the bed was
    /// granted. An unknown travel time counts as zero.
    fn estimated_arrival(&self, booking: &Commitment) -> Moment {
        let Some(referral) = self.referral_for_booking(booking) else { return booking.granted };
        if referral.announced_arrival > Moment::ZERO {
            return referral.announced_arrival;
        }
        booking.granted.plus_seconds(referral.travel_seconds(booking.place))
    }
}
