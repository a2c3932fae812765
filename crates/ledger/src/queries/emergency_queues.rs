//! Queries about hospitals' emergency queues.

use crate::ledger::Ledger;
use crate::model::{
    CommitmentId, EmergencyQueue, Facility, Moment, QueueClass, QueueRule, Referral, ServiceId,
};

impl Ledger {
    /// Returns the policy's rule for emergency queues, if ranking uses them.
    #[must_use]
    pub fn queue_rule(&self) -> Option<QueueRule> {
        self.state().queue_rule()
    }

    /// Returns how the wait of a referral's patient is estimated.
    #[must_use]
    pub fn queue_class(&self, referral: &Referral) -> QueueClass {
        self.state().queue_class(referral)
    }

    /// Whether patients of this class are ranked by the hospitals' queues.
    #[must_use]
    pub fn ranks_by_queues(&self, class: QueueClass) -> bool {
        self.state().queue_rule_for(class).is_some()
    }

    /// Returns a facility's emergency queue. It reads every live booking of the facility's wards.
    #[must_use]
    pub fn emergency_queue(&self, facility: &Facility, now: Moment) -> EmergencyQueue {
        self.state().emergency_queue(facility, now, QueueClass::Emergency, None)
    }

    /// Returns the wait on arrival for a patient who leaves for a ward at `now`. It is 0 unless
    /// their class is ranked by queues. The patient does not wait for their `own` booking.
    #[must_use]
    pub fn emergency_wait_seconds(
        &self,
        ward: ServiceId,
        travel_seconds: u32,
        now: Moment,
        class: QueueClass,
        own: Option<CommitmentId>,
    ) -> u32 {
        self.state().arrival_wait_seconds(ward, travel_seconds, now, class, own)
    }

    /// Whether a patient is placed as an emergency only because of an incident.
    #[must_use]
    pub fn yields_to_emergencies(&self, referral: &Referral) -> bool {
        self.state().yields_to_emergencies(referral)
    }
}
