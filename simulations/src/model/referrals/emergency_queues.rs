//! Hospitals' emergency rates, and ranking candidates again by their queues.

use crate::model::Model;
use crate::model::records::Commitment;
use ledger::limits::{QUEUE_HISTORY_SECONDS, QUEUE_LATE_SECONDS_MAX, QUEUE_TIE_SECONDS};
use ledger::model::{BasisKind, Moment, Place, QueueRule, RankedCandidate, Referral, Role, Status};
use ledger::operations::{Offering, PutPolicy, SetEmergencyRate};
use ledger::{Done, Operation, Rejection};
use std::sync::Arc;

/// Returns whether an operation carries anything about emergency queues.
pub(crate) fn uses_queues(operation: &Operation) -> bool {
    match operation {
        Operation::SetEmergencyRate(_) => true,
        Operation::PutPolicy(it) => it.policy.routing.queues.is_some(),
        _ => super::offering_of(operation).is_some_and(|it| it.rerank_within.is_some()),
    }
}

/// Returns whether an operation approves the queues, or turns them or a pathway off.
pub(crate) fn overrides_defaults(operation: &Operation) -> bool {
    let Operation::PutPolicy(PutPolicy { policy, .. }) = operation else { return false };
    let is_flagged = |rule: QueueRule| rule != QueueRule::new(rule.default_rate);
    policy.routing.queues.is_some_and(is_flagged)
        || policy.pathways.as_ref().is_some_and(|table| table.disabled.is_some())
}

impl Model {
    pub(crate) fn set_emergency_rate(
        &mut self,
        operation: &SetEmergencyRate,
    ) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        let rate = (operation.rate != 0).then_some(operation.rate);
        if self.require_open_facility(operation.facility)?.emergency_rate != rate {
            self.facilities.entry(operation.facility).and_modify(|it| it.emergency_rate = rate);
            self.catalogue_revision = self.revision;
        }
        Ok(Done::Empty)
    }

    pub(super) fn yields_to_emergencies(&self, referral: &Referral) -> bool {
        self.placement_urgency(referral) != self.urgency(referral)
    }

    /// Returns the offering, ranked again if it asks for that.
    pub(super) fn with_current_waits(
        &self,
        referral: &Referral,
        offering: &Offering,
    ) -> Result<Offering, Rejection> {
        let Some(max_cost) = offering.rerank_within else { return Ok(offering.clone()) };
        let mut decision = (*offering.decision).clone();
        for row in &mut decision.rows {
            let other_costs = row.cost.saturating_sub(row.wait_seconds);
            row.wait_seconds = self.wait_on_arrival(row, referral).unwrap_or(0);
            row.cost = other_costs.saturating_add(row.wait_seconds);
        }
        decision.rows.sort_by_key(|row| (row.cost, row.service));
        let mut candidates = Vec::new();
        for row in decision.rows.iter().take_while(|row| row.cost <= max_cost) {
            if offering.candidates.contains(&Place::Bed(row.service)) {
                candidates.push(Place::Bed(row.service));
            }
        }
        if candidates.is_empty() {
            return Err(Rejection::Taken);
        }
        Ok(Offering { candidates, decision: Arc::new(decision), ..offering.clone() })
    }

    /// Returns the rate of a hospital that states none, or `None` if the patient never waits.
    fn default_rate(&self, referral: &Referral) -> Option<u8> {
        let stated = self.policies.last().map(|policy| policy.routing.queues);
        let has_defaults = self.level.0 >= 13;
        let rate = match stated {
            Some(Some(rule)) if !rule.is_disabled() => Some(rule.default_rate),
            Some(None) if has_defaults => Some(QueueRule::DEFAULT.default_rate),
            _ => None,
        };
        match rate {
            None | Some(0) if has_defaults && referral.incident().is_some() => {
                Some(QueueRule::DEFAULT.default_rate)
            }
            rate => rate,
        }
    }

    /// From any patient's arrival, the hospital needs one interval for that patient and one for
    /// each later one. The new patient waits for the latest of those ends.
    fn wait_on_arrival(&self, row: &RankedCandidate, referral: &Referral) -> Option<u32> {
        let default_rate = self.default_rate(referral)?;
        let yields = self.yields_to_emergencies(referral);
        let hospital = self.services.get(&row.service)?.facility;
        let rate = self.facilities[&hospital].emergency_rate.unwrap_or(default_rate);
        let interval = 3_600_u64.checked_div(rate.into())?;
        let arrival = self.moment.plus_seconds(row.travel_seconds.into());
        let is_here = |place: Place| match place {
            Place::Bed(ward) => self.services[&ward].facility == hospital,
            Place::Slot(_) => false,
        };
        let ahead: Vec<Moment> = self
            .commitments
            .values()
            .filter(|booking| is_here(booking.place))
            .filter_map(|booking| self.queued_arrival(booking, yields))
            .filter(|time| *time <= arrival.plus_seconds(QUEUE_TIE_SECONDS))
            .map(|time| time.min(arrival))
            .collect();
        let ends = ahead.iter().map(|from| {
            let patients = ahead.iter().filter(|time| *time >= from).count() as u64;
            from.plus_seconds(patients * interval)
        });
        u32::try_from(ends.max()?.seconds_since(arrival)).ok()
    }

    /// Returns the time at which a booking's patient joins the emergency queue, if they count.
    fn queued_arrival(&self, booking: &Commitment, with_yielding: bool) -> Option<Moment> {
        let extras = &booking.extras;
        let referral = extras.referral.and_then(|id| self.referrals.get(&id));
        let is_emergency = match referral {
            Some(referral) if with_yielding => self.is_emergency_referral(referral),
            Some(referral) => self.urgency(referral)? <= self.emergency_threshold(),
            None => extras.overcapacity.is_some() || extras.basis?.kind == BasisKind::Emergency,
        };
        let decision = referral.and_then(|referral| referral.decision.as_ref());
        let row = decision
            .and_then(|it| it.rows.iter().find(|row| booking.place == Place::Bed(row.service)));
        let expected = match referral {
            Some(it) if it.announced_arrival != Moment::ZERO => it.announced_arrival,
            _ => booking.granted_at.plus_seconds(row.map_or(0, |row| row.travel_seconds.into())),
        };
        let now = self.moment;
        match booking.status {
            Status::Arrived if is_emergency => {
                extras.arrived.filter(|time| now < time.plus_seconds(QUEUE_HISTORY_SECONDS))
            }
            Status::Booked if is_emergency => {
                (now < expected.plus_seconds(QUEUE_LATE_SECONDS_MAX)).then_some(expected.max(now))
            }
            _ => None,
        }
    }
}
