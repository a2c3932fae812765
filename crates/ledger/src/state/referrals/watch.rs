//! Checks that a referral's destination can still treat its patient, until the admission.
//!
//! The estimated arrival moves with the clock while the patient has not left, or is late. A timer
//! therefore reviews the referral when that estimate reaches a closing time or a time limit.

use crate::limits::ADMISSION_TIMEOUT_SECONDS;
use crate::model::{
    BedAlert, Capability, CapabilitySet, CommitmentId, DeclaredCapability, DestinationWatch,
    Facility, FacilityId, Feature, Moment, Place, Referral, ReferralId, ServiceId, Stage,
    SuspensionTarget, TreatmentTier,
};
use crate::state::{ApplyContext, State};

/// The capabilities for which a hospital gets an incident's worst injured, who do not require them.
const TRAUMA_CARE: [Capability; 2] = [Capability::NEUROSURGERY, Capability::TRAUMA_SURGERY];

/// A referral's destination at the ledger's current time.
struct Destination<'a> {
    referral: &'a Referral,
    ward: ServiceId,
    facility: &'a Facility,
    is_emergency: bool,
    /// The actual or estimated arrival.
    arrival: Moment,
    /// The travel that remains however long the patient waits: all of it, until staff record
    /// transport.
    lead_seconds: u64,
}

impl Destination<'_> {
    fn declaration(&self, capability: Capability) -> Option<&DeclaredCapability> {
        self.facility.profile.capabilities.as_ref()?.get(capability)
    }

    /// Returns the latest arrival of a patient who is sent for a pathway's preferred treatment.
    fn time_limit(&self) -> Option<Moment> {
        let treatment = self.referral.treatment().filter(|it| it.tier == TreatmentTier::Primary)?;
        let start = self.referral.need.onset.unwrap_or(self.referral.requested);
        Some(start.plus_seconds(treatment.arrival_limit_seconds().into()))
    }

    fn is_in_time(&self) -> bool {
        self.time_limit().is_some_and(|limit| self.arrival <= limit)
    }

    fn capability_alert(&self, watch: DestinationWatch) -> Option<BedAlert> {
        let required = self.relied_on(watch.declared);
        let is_lacking = |capability| match self.declaration(capability) {
            Some(declared) => declared.is_absent,
            None => watch.declared.contains(capability),
        };
        if required.iter().any(is_lacking) {
            return Some(BedAlert::LacksCapability);
        }

        let is_shut = |capability| {
            self.declaration(capability).is_some()
                && !self.facility.has_capability(capability, self.arrival)
        };
        required.iter().any(is_shut).then_some(BedAlert::OutsideHours)
    }

    /// Returns the required capabilities and, in an emergency, the others that were `declared`.
    fn relied_on(&self, declared: CapabilitySet) -> CapabilitySet {
        let required = self.referral.expected_capabilities();
        if self.is_emergency { extend(required, declared.iter()) } else { required }
    }

    /// Whether a capability is out of use, even for a patient who is already there.
    fn is_suspended(&self, capability: Capability) -> bool {
        let target = SuspensionTarget::Capability(capability);
        self.facility
            .suspensions()
            .iter()
            .any(|it| it.is_absolute() && !it.spares_booked() && it.target == target)
    }

    /// Returns the time at which the estimated arrival reaches its next boundary. It is always in
    /// the future.
    fn next_review(&self, declared: CapabilitySet) -> Option<Moment> {
        let hours = self.relied_on(declared).iter().filter_map(|capability| {
            let all = self.facility.profile.capabilities.as_ref()?;
            all.next_boundary(all.get(capability)?, self.arrival)
        });
        let limit = self.time_limit().filter(|limit| self.arrival <= *limit);
        let boundary = hours.chain(limit.map(|limit| limit.plus_seconds(1))).min()?;
        Some(Moment::from_micros(boundary.micros() - self.lead_seconds * 1_000_000))
    }
}

impl State {
    /// Returns the destination of a patient who travels to a bed, or awaits admission there.
    fn watched_destination<'a>(&'a self, referral: &'a Referral) -> Option<Destination<'a>> {
        let place = self.commitments.get(referral.commitment?.0)?.place;
        let Place::Bed(ward) = place else { return None };
        let (_, facility) = self.facility_of_ward(ward)?;

        let now = self.moment;
        let travel = referral.travel_seconds(place);
        let (arrival, lead_seconds) = match referral.stage {
            Stage::Accepted => (now.plus_seconds(travel), travel),
            Stage::TransportArranged | Stage::Departed => match referral.announced_arrival {
                Moment::ZERO => (referral.since.plus_seconds(travel).max(now), 0),
                announced => (announced.max(now), 0),
            },
            Stage::Arrived if now.seconds_since(referral.since) < ADMISSION_TIMEOUT_SECONDS => {
                (referral.since, 0)
            }
            _ => return None,
        };
        let is_emergency = referral.urgency().is_some_and(|triage| self.is_emergency(triage));
        Some(Destination { referral, ward, facility, is_emergency, arrival, lead_seconds })
    }

    /// Returns the alert for a referral whose destination is no longer right for its patient.
    pub(super) fn watch_alert(&self, referral: &Referral) -> Option<BedAlert> {
        let watch = referral.watch?;
        let destination = self.watched_destination(referral)?;

        if let Some(alert) = destination.capability_alert(watch) {
            Some(alert)
        } else if destination
            .relied_on(watch.declared)
            .iter()
            .any(|it| destination.is_suspended(it))
        {
            Some(BedAlert::Suspended)
        } else if referral.stage == Stage::Arrived {
            None
        } else if watch.was_suitable && !self.admits_patient(&destination) {
            Some(BedAlert::Unsuitable)
        } else {
            (watch.was_in_time && !destination.is_in_time()).then_some(BedAlert::PastTimeLimit)
        }
    }

    /// Returns the `watch_alert` of the referral whose current bed this is.
    pub(super) fn watch_alert_of_bed(&self, id: CommitmentId) -> Option<BedAlert> {
        let referral = self.referral_for_booking(self.commitments.get(id.0)?)?;
        if referral.commitment == Some(id) { self.watch_alert(referral) } else { None }
    }

    fn admits_patient(&self, destination: &Destination<'_>) -> bool {
        self.can_receive(destination.ward, destination.referral)
    }

    /// Records what is true of a referral's booked bed, in addition to what was true `earlier`.
    pub fn start_watch(&mut self, id: ReferralId, earlier: Option<DestinationWatch>) {
        if !self.level.supports(Feature::DestinationWatch) {
            return;
        }
        let Some(referral) = self.referrals.records.get(id.0) else { return };
        let Some(destination) = self.watched_destination(referral) else { return };

        let required = referral.expected_capabilities().iter();
        let declared = required.filter(|it| destination.declaration(*it).is_some());
        let surgery = TRAUMA_CARE.into_iter().filter(|it| {
            referral.is_casualty()
                && destination.facility.has_capability(*it, destination.arrival)
                && !destination.is_suspended(*it)
        });
        let known = earlier.map_or_else(CapabilitySet::default, |it| it.declared);
        let declared = extend(known, declared.chain(surgery));
        let watch = DestinationWatch {
            declared,
            was_suitable: self.admits_patient(&destination)
                || earlier.is_some_and(|it| it.was_suitable),
            was_in_time: destination.is_in_time() || earlier.is_some_and(|it| it.was_in_time),
            next_review: destination.next_review(declared),
        };

        // Most referrals need no review, and so no update of their timer and indexes.
        if watch.next_review == referral.next_review() {
            self.referrals.records.update(id.0, |referral| referral.watch = Some(watch));
        } else {
            self.update_referral(id, |referral| referral.watch = Some(watch));
        }
    }

    /// Sets the time of a travelling patient's next review.
    pub(super) fn schedule_review(&mut self, id: ReferralId) {
        let Some(referral) = self.referrals.records.get(id.0) else { return };
        let (Some(watch), Some(_)) = (referral.watch, referral.pending_booking()) else { return };

        let next_review =
            self.watched_destination(referral).and_then(|it| it.next_review(watch.declared));
        if next_review != watch.next_review {
            let watch = DestinationWatch { next_review, ..watch };
            self.update_referral(id, |referral| referral.watch = Some(watch));
        }
    }
}

impl ApplyContext<'_> {
    /// Extends the watch of a patient who keeps their bed to their new requirements and onset.
    pub fn on_need_changed(&mut self, id: ReferralId) {
        let referral = self.state.referrals.records.get(id.0);
        if let Some(earlier) = referral.and_then(|it| it.pending_booking().and(it.watch)) {
            self.state.start_watch(id, Some(earlier));
            self.review_alert(id);
        }
    }

    /// Reviews a facility's expected patients after its catalogue data or admission rules changed.
    pub fn on_facility_changed(&mut self, facility: FacilityId) {
        if self.state.level.supports(Feature::DestinationWatch) {
            self.review_alerts_at(facility);
        }
    }
}

fn extend(set: CapabilitySet, added: impl Iterator<Item = Capability>) -> CapabilitySet {
    added.fold(set, |set, capability| set.with(capability).unwrap_or(set))
}
