//! Stores suspensions, and applies them to offers, bookings and alerts.
//!
//! Whether a saturated hospital must still take a patient depends on the alternatives, which only
//! a search knows. The ledger therefore rejects an offer whose search is older than the
//! suspension, and the worker searches again.
//!
//! An offer is checked against the treatment that was chosen for it. For example, a suspended
//! catheterisation laboratory does not affect a patient who is sent for thrombolysis.

use super::{ApplyContext, State, Timer};
use crate::events::{Event, EventKind};
use crate::model::{
    BedAlert, CapabilitySet, CommitmentId, Facility, FacilityId, Moment, Need, Place, Referral,
    ReferralId, Revision, ServiceId, Status, Suspension, SuspensionTarget, Suspensions,
};
use crate::rejection::Rejection;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    pub(crate) fn facility_of_ward(&self, ward: ServiceId) -> Option<(FacilityId, &Facility)> {
        let id = self.services.get(ward.0.into())?.facility;
        Some((id, self.facilities.get(id.0.into())?))
    }

    fn required_by(&self, referral: Option<ReferralId>) -> CapabilitySet {
        let referral = referral.and_then(|id| self.referrals.records.get(id.0));
        referral.map(|referral| referral.need.required()).unwrap_or_default()
    }

    /// Rejects a bed under an absolute suspension. The facility's own staff, who work at `counter`,
    /// may still give a bed to a patient who is already there.
    /// A pathway is ignored, because its treatment depends on the ward that is being chosen.
    #[inline]
    pub fn check_not_suspended(
        &self,
        place: Place,
        referral: Option<ReferralId>,
        counter: Option<FacilityId>,
        now: Moment,
    ) -> Result<(), Rejection> {
        let Place::Bed(ward) = place else { return Ok(()) };
        let Some((id, facility)) = self.facility_of_ward(ward) else { return Ok(()) };
        let blocks =
            |it: &Suspension| it.is_absolute() && it.affects(ward, self.required_by(referral));
        if facility.suspensions_at(now).any(blocks) && counter != Some(id) {
            return Err(Rejection::IntakeSuspended);
        }
        Ok(())
    }

    /// Whether a search at revision `searched` missed a suspension that affects this candidate.
    pub fn is_suspended_since(&self, place: Place, need: &Need, searched: Revision) -> bool {
        let Place::Bed(ward) = place else { return false };
        let is_missed =
            |it: &Suspension| it.revision > searched && it.affects(ward, need.required());
        self.facility_of_ward(ward).is_some_and(|(_, it)| it.suspensions().iter().any(is_missed))
    }

    /// Whether a ward's facility has every required capability now, and has suspended none.
    /// A pathway requires those of its preferred treatment, and the patient's preferred ones.
    pub fn has_capabilities(&self, ward: ServiceId, need: &Need) -> bool {
        let required = need.for_treatment(self.primary_treatment(need)).required();
        required.iter().chain(need.traits().preferred.iter()).all(|capability| {
            let target = SuspensionTarget::Capability(capability);
            self.facility_of_ward(ward).is_some_and(|(_, facility)| {
                facility.has_capability(capability, self.moment)
                    && facility.suspensions().iter().all(|it| it.target != target)
            })
        })
    }

    /// Returns the alert for a held or booked bed under a suspension. Saturation that began before
    /// the booking is no news to its sender.
    pub fn suspension_alert(&self, id: CommitmentId) -> Option<BedAlert> {
        let bed = self.commitments.get(id.0)?;
        let (Place::Bed(ward), Status::Held | Status::Booked) = (bed.place, bed.status) else {
            return None;
        };
        let expected = || {
            let referral = bed.referral().and_then(|id| self.referrals.records.get(id.0));
            referral.map(Referral::expected_capabilities).unwrap_or_default()
        };
        let alerts = |it: &Suspension| {
            !it.spares_booked()
                && (it.is_absolute() || bed.granted <= it.since)
                && it.affects(ward, expected())
        };
        let (_, facility) = self.facility_of_ward(ward)?;
        facility.suspensions().iter().any(alerts).then_some(BedAlert::Suspended)
    }

    /// Replaces or removes a target's suspension, and resets the facility's timer. Returns whether
    /// the facility exists.
    fn put_suspension(
        &mut self,
        id: FacilityId,
        target: SuspensionTarget,
        suspension: Option<Suspension>,
    ) -> bool {
        let timers = self.facilities.update(id.0.into(), |facility| {
            let before = facility.next_resumption();
            let others = facility.suspensions().iter().filter(|other| other.target != target);
            let current: Vec<_> = others.copied().chain(suspension).collect();
            facility.suspensions = (!current.is_empty()).then(|| Arc::new(Suspensions { current }));
            (before, facility.next_resumption())
        });
        let Some((before, after)) = timers else { return false };
        if let Some(due) = before {
            self.deadlines.remove(&(due, Timer::Suspension(id)));
        }
        if let Some(due) = after {
            self.deadlines.insert((due, Timer::Suspension(id)));
        }
        true
    }

    fn ward_ids_of(&self, facility: FacilityId) -> Vec<ServiceId> {
        let services =
            self.facilities.get(facility.0.into()).into_iter().flat_map(|it| &it.services);
        let is_ward =
            |id: &ServiceId| self.services.get(id.0.into()).is_some_and(|it| it.ward.is_some());
        services.map(|(_, id)| *id).filter(is_ward).collect()
    }
}

impl ApplyContext<'_> {
    /// Starts a suspension, and alerts the senders of the affected patients. An absolute one also
    /// ends the open offers that the facility can no longer accept.
    pub fn suspend(&mut self, facility: FacilityId, suspension: Suspension) {
        self.state.put_suspension(facility, suspension.target, Some(suspension));
        self.emit(Some(facility), EventKind::Suspended { facility, suspension });
        if suspension.is_absolute() {
            for ward in self.state.ward_ids_of(facility) {
                self.end_offers_of(ward, |referral| {
                    suspension.affects(ward, referral.expected_capabilities())
                });
            }
        }
        self.apply_closure(facility);
        self.review_alerts_at(facility);
    }

    /// Ends a facility's suspensions for which `is_over` is true. If that reopens its building, the
    /// offer of its stock is queued.
    pub fn end_suspensions(&mut self, facility: FacilityId, is_over: impl Fn(&Suspension) -> bool) {
        let Some(record) = self.state.facilities.get(facility.0.into()) else { return };
        let ended: Vec<_> = record.suspensions().iter().copied().filter(is_over).collect();
        if ended.is_empty() {
            return;
        }

        if self.state.building_closure(facility).is_some_and(|closure| ended.contains(closure)) {
            self.queue_stock_offers(facility);
        }
        for Suspension { target, .. } in ended {
            self.state.put_suspension(facility, target, None);
            self.emit(Some(facility), EventKind::Resumed { facility, target });
        }
        self.apply_closure(facility);
        self.review_alerts_at(facility);
    }

    /// Replays the start or end of a suspension. Its effects on bookings have their own events.
    pub fn replay_diversion(&mut self, event: &Event) -> bool {
        let (facility, target, suspension) = match event.kind {
            EventKind::Suspended { facility, suspension } => {
                (facility, suspension.target, Some(suspension))
            }
            EventKind::Resumed { facility, target } => (facility, target, None),
            _ => return false,
        };

        let exists = self.state.put_suspension(facility, target, suspension);
        self.state.restore_closure(facility);
        exists
    }

    pub(super) fn review_alerts_at(&mut self, facility: FacilityId) {
        let state = &*self.state;
        let wards = state
            .ward_ids_of(facility)
            .into_iter()
            .filter_map(|id| state.services.get(id.0.into()));
        let beds = wards.flat_map(|ward| state.live_commitments_of(ward));
        let referrals: Vec<_> =
            beds.filter_map(|bed| state.commitments.get(bed.0)?.referral()).collect();
        for referral in referrals {
            self.review_alert(referral);
        }
    }
}
