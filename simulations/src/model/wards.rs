//! Ward reports, heartbeats, acknowledgements and confirmed bed counts.

use super::{Commitment, Model, ModelMutant, Ward, WardReport};
use ledger::limits::{BEDS_PER_SERVICE_MAX, REPORT_EXCEPTIONS_MAX};
use ledger::model::{BedCount, ExcessClaim, Moment, Place, Registered, ServiceId, Status};
use ledger::operations::{Acknowledge, ConfirmCapacity, CountBeds, Heartbeat, Report};
use ledger::{Done, Limit, Rejection};

impl Ward {
    /// Returns the last report, if there has been one since the service was last closed.
    pub(super) fn current_report(&self) -> Option<&WardReport> {
        if self.reported_at == Moment::ZERO { None } else { self.last_report.as_ref() }
    }

    /// Returns the time of the last count, which is never later than its arrival.
    fn count_time(&self) -> Moment {
        self.counted_at.unwrap_or(self.reported_at)
    }

    /// Records the time that an accepted count stated.
    fn state_time(&mut self, stated: Option<Moment>) {
        let times = self.dated_ahead.into_iter().chain(stated);
        self.dated_ahead = times.filter(|time| *time > self.count_time()).max();
    }

    /// Sets the number of beds that an operator has confirmed.
    pub(super) fn confirm(&mut self, beds: u32) {
        self.stated = None;
        self.registered = Registered::Confirmed(beds);
        if self.excess_claim.is_some_and(|claim| claim.beds <= beds) {
            self.excess_claim = None;
        }
    }
}

impl Model {
    pub(super) fn confirm_capacity(
        &mut self,
        operation: &ConfirmCapacity,
    ) -> Result<Done, Rejection> {
        if self.require_open_service(operation.service)?.ward.is_none() {
            return Err(Rejection::WrongKind);
        }
        if !(1..=BEDS_PER_SERVICE_MAX).contains(&operation.beds) {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        self.change_ward(operation.service, |ward| ward.confirm(operation.beds));
        Ok(Done::Empty)
    }

    pub(super) fn report(&mut self, operation: &Report) -> Result<Done, Rejection> {
        let service = self.require_open_service(operation.service)?;
        let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
        if operation.incarnation != self.incarnation {
            return Err(Rejection::OtherIncarnation { incarnation: self.incarnation });
        }
        if operation.sequence >= 1 << 62 {
            return Err(Rejection::OutOfBounds { bound: Limit::ReportSequence });
        }
        if operation.board.as_ref().is_some_and(|board| board.beds.len() > 512) {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        if let Some(last_report) = &ward.last_report {
            let repeated = last_report.sequence == operation.sequence
                && !self.has_mutant(ModelMutant::ReportRepeated);
            if last_report.sequence > operation.sequence || repeated {
                return Ok(Done::Stale { sequence: last_report.sequence });
            }
        }
        if let Some(limit) = find_report_inconsistency(operation) {
            return Err(Rejection::Inconsistent { bound: limit });
        }
        let before = ward.last_report.as_ref().map_or(0, |last_report| {
            last_report.reported_through.unwrap_or(last_report.accounted_through)
        });
        if operation.accounted_through < before {
            return Err(Rejection::WatermarkWentBack { accounted_through: before });
        }
        if operation.accounted_through > ward.last_number {
            return Err(Rejection::WatermarkAhead { last_number: ward.last_number });
        }
        if let Some(counted) = operation.counted {
            self.check_census_time(ward, counted, Some(operation.available), None)?;
        }
        Ok(self.apply_report(operation, None))
    }

    /// Rejects a bed count whose time, `counted`, is more than five minutes in the future, or that
    /// is outdated. `available` is unset if nothing has changed, and `manual` is set for the beds
    /// of a manual count.
    fn check_census_time(
        &self,
        ward: &Ward,
        counted: Moment,
        available: Option<u32>,
        manual: Option<BedCount>,
    ) -> Result<(), Rejection> {
        const SKEW_MICROS: u64 = 300_000_000;
        let last = ward.dated_ahead.unwrap_or(ward.count_time());
        let rival = ward.current_report().zip(available);
        let is_outdated = if self.level.0 < 12 {
            counted.micros() < last.micros().saturating_sub(SKEW_MICROS)
        } else if counted == last {
            rival.zip(manual).is_some_and(|((rival, available), beds)| {
                let order = available.cmp(&rival.available).then(beds.cmp(&rival.beds));
                order.is_gt() || (order.is_lt() && rival.reported_through.is_none())
            })
        } else {
            let offers_more = rival.is_some_and(|(rival, available)| available > rival.available);
            counted < last && (counted < ward.count_time() || counted > self.moment || offers_more)
        };

        if is_outdated || !(1..=self.moment.micros() + SKEW_MICROS).contains(&counted.micros()) {
            return Err(Rejection::CountedOutside { from: last, until: self.moment });
        }
        Ok(())
    }

    /// Applies a manual bed count. Unlike a ward report, a manual count does not say which
    /// commitments it includes, so the model assumes that it includes the patients who had arrived
    /// by then.
    pub(super) fn count_beds(&mut self, operation: &CountBeds) -> Result<Done, Rejection> {
        let ward = self
            .require_open_service(operation.service)?
            .ward
            .clone()
            .ok_or(Rejection::WrongKind)?;
        if let Some(counted) = operation.counted {
            let available = operation.beds.map(|_| operation.available);
            self.check_census_time(&ward, counted, available, operation.beds)?;
        }
        let orders_counts = self.level.0 >= 12;
        let stated = operation.counted.unwrap_or(self.moment);
        let counted = stated.min(self.moment);
        let Some(beds) = operation.beds else {
            ward.current_report().ok_or(Rejection::NeverReported)?;
            self.change_ward(operation.service, |ward| {
                ward.reported_at = ward.reported_at.max(counted);
                ward.counted_at = Some(counted);
                ward.state_time(orders_counts.then_some(stated));
            });
            return Ok(Done::Empty);
        };
        if orders_counts
            && operation.counted == Some(ward.dated_ahead.unwrap_or(ward.count_time()))
            && ward.current_report().is_some_and(|report| report.reported_through.is_none())
        {
            return Ok(Done::Empty);
        }
        let in_ward =
            |c: &&Commitment| c.place == Place::Bed(operation.service) && c.status.is_live();
        let has_arrived = |c: &&Commitment| {
            c.status == Status::Arrived && c.extras.arrived.is_none_or(|at| at <= counted)
        };
        let live = || self.commitments.values().filter(in_ward);
        let last =
            live().filter(has_arrived).map(|commitment| commitment.number).max().unwrap_or(0);
        let absent =
            live().filter(|commitment| commitment.number < last && !has_arrived(commitment));
        let last_report = ward.last_report.as_ref();
        let report = Report {
            service: operation.service,
            sequence: last_report.map_or(0, |last_report| last_report.sequence),
            incarnation: self.incarnation,
            beds,
            available: operation.available,
            accounted_through: last,
            exceptions: absent.map(|commitment| commitment.number).collect(),
            counted: Some(stated),
            board: None,
        };
        if let Some(limit) = find_report_inconsistency(&report) {
            return Err(Rejection::Inconsistent { bound: limit });
        }
        let through = last_report.map_or(0, |last_report| {
            last_report.reported_through.unwrap_or(last_report.accounted_through)
        });
        Ok(self.apply_report(&report, Some(through)))
    }

    fn apply_report(&mut self, operation: &Report, reported_through: Option<u64>) -> Done {
        let beds = u32::try_from(operation.beds.physical_total()).unwrap_or(u32::MAX);
        let registered =
            self.services[&operation.service].ward.as_ref().map(|ward| ward.registered);
        if let Some(Registered::Confirmed(registered)) = registered {
            self.store_report(operation, reported_through);
            if beds > registered {
                let claim = ExcessClaim { beds, sequence: operation.sequence, at: self.moment };
                self.change_ward(operation.service, |ward| ward.excess_claim = Some(claim));
                return Done::ClaimHeld { registered };
            }
            let (_, by) = self.free_beds_and_excess(operation.service);
            return if by > 0 { Done::Overcommitted { by } } else { Done::Empty };
        }
        self.change_ward(operation.service, |ward| ward.registered = Registered::Proposed(beds));
        self.store_report(operation, reported_through);
        Done::Proposed { beds }
    }

    fn store_report(&mut self, operation: &Report, reported_through: Option<u64>) {
        let statement = WardReport {
            sequence: operation.sequence,
            beds: operation.beds,
            available: operation.available,
            accounted_through: operation.accounted_through,
            exceptions: operation.exceptions.iter().copied().collect(),
            reported_through,
        };
        let now = self.moment;
        let unchanged_refreshes = self.has_mutant(ModelMutant::UnchangedReportRefreshes);
        let old_census_refreshes = self.has_mutant(ModelMutant::OldCensusRefreshes);
        let records_census_time = self.level.0 >= 3;
        let stated = operation.counted.filter(|_| self.level.0 >= 12);
        let keeps_returns = self.has_mutant(ModelMutant::ReturnOutlivesReport);
        let before = self.free_beds_and_excess(operation.service);
        self.change_ward(operation.service, |ward| {
            let repeats = ward.current_report().is_some_and(|last_report| {
                WardReport { sequence: operation.sequence, reported_through, ..last_report.clone() }
                    == statement
            });
            let counted_again =
                operation.counted.map(|at| if old_census_refreshes { now } else { at.min(now) });
            let before = ward.count_time();
            if !repeats || unchanged_refreshes {
                ward.reported_at = counted_again.unwrap_or(now);
            } else if let Some(counted) = counted_again {
                ward.reported_at = ward.reported_at.max(counted);
            }
            let default_time = if repeats { before } else { now };
            ward.counted_at = records_census_time.then(|| counted_again.unwrap_or(default_time));
            ward.state_time(stated);
            let has_new_numbers = ward.current_report().is_none_or(|last_report| {
                last_report.beds != statement.beds || last_report.available != statement.available
            });
            match &operation.board {
                Some(board) => ward.board = Some(board.beds.clone()),
                None if has_new_numbers => ward.board = None,
                None => {}
            }
            let given_back = ward.acknowledged_free.clone();
            ward.clear_report();
            ward.last_report = Some(statement);
            ward.excess_claim = None;
            if keeps_returns {
                ward.acknowledged_free = given_back;
            }
        });
        let after = self.free_beds_and_excess(operation.service);
        if after != before && after.0 > 0 {
            self.change_ward(operation.service, |ward| ward.eased_through = ward.last_number);
        }
        let contradicted = self.count_contradictions(operation);
        self.change_ward(operation.service, |ward| ward.contradiction_count = contradicted);
        self.on_ward_reported(operation.service);
    }

    /// Returns the number of patients whose recorded status contradicts a ward's report. This is
    /// the sum of: arrived patients that the report does not account for; arrived patients in
    /// excess of the reported occupied beds; and overdue patients who seem to have arrived, because
    /// the report shows an unexplained occupied bed instead of an empty one set aside for them.
    fn count_contradictions(&self, report: &Report) -> u32 {
        let in_ward = |c: &&Commitment| c.place == Place::Bed(report.service) && c.status.is_live();
        let (counted, missed): (Vec<_>, Vec<_>) =
            self.commitments.values().filter(in_ward).partition(|commitment| {
                commitment.number <= report.accounted_through
                    && !report.exceptions.contains(&commitment.number)
            });
        let has_arrived = |commitment: &&&Commitment| commitment.status == Status::Arrived;
        let to_u32 = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        let arrived = to_u32(counted.iter().filter(has_arrived).count());
        let missed = missed.iter().filter(has_arrived).count();
        let mut empty = report.beds.free.saturating_sub(report.available);
        let mut walk_ins = report.beds.occupied.saturating_sub(arrived);
        let mut admitted = 0;
        for _ in counted.iter().filter(|commitment| commitment.overdue) {
            if empty > 0 {
                empty -= 1;
            } else if walk_ins > 0 {
                walk_ins -= 1;
                admitted += 1;
            }
        }
        to_u32(missed) + admitted + arrived.saturating_sub(report.beds.occupied)
    }

    pub(super) fn heartbeat(&mut self, operation: &Heartbeat) -> Result<Done, Rejection> {
        let facility = self.require_open_facility(operation.facility)?;
        if operation.incarnation != self.incarnation {
            return Err(Rejection::OtherIncarnation { incarnation: self.incarnation });
        }
        let services: Vec<_> = facility.services.values().copied().collect();
        let now = self.moment;
        let mut any_reported = false;
        for service in services {
            self.change_ward(service, |ward| {
                if ward.current_report().is_some() {
                    ward.reported_at = now;
                    any_reported = true;
                }
            });
        }
        if any_reported { Ok(Done::Empty) } else { Err(Rejection::NeverReported) }
    }

    pub(super) fn acknowledge_freed_bed(
        &mut self,
        operation: &Acknowledge,
    ) -> Result<Done, Rejection> {
        let service = self.services.get(&operation.service).ok_or(Rejection::UnknownService)?;
        let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
        if operation.incarnation != self.incarnation {
            return Err(Rejection::OtherIncarnation { incarnation: self.incarnation });
        }
        if !ward.awaiting_return().contains(&operation.number) {
            return Err(Rejection::NothingToReturn);
        }
        self.change_ward(operation.service, |ward| {
            ward.acknowledged_free.insert(operation.number);
        });
        Ok(Done::Empty)
    }

    pub(super) fn change_ward(&mut self, service: ServiceId, change: impl FnOnce(&mut Ward)) {
        if let Some(ward) = self.services.get_mut(&service).and_then(|s| s.ward.as_mut()) {
            change(ward);
        }
    }
}

/// Returns the `Limit` that names the consistency rule that a ward report breaks, or `None` if the
/// report is consistent.
fn find_report_inconsistency(operation: &Report) -> Option<Limit> {
    let beds = &operation.beds;
    let physical = [beds.free, beds.occupied, beds.dirty, beds.cleaning, beds.out_of_order];
    let usable = [beds.open, beds.blocked, beds.surge, beds.closed];
    let sum = |counts: &[u32]| counts.iter().copied().map(u64::from).sum::<u64>();
    if sum(&physical) != sum(&usable) {
        Some(Limit::BedTotals)
    } else if sum(&physical) > u64::from(BEDS_PER_SERVICE_MAX) {
        Some(Limit::Beds)
    } else if operation.available > beds.free || operation.available > beds.open {
        Some(Limit::Available)
    } else if operation.exceptions.len() > REPORT_EXCEPTIONS_MAX
        || !operation
            .exceptions
            .iter()
            .all(|number| (1..=operation.accounted_through).contains(number))
    {
        Some(Limit::Exceptions)
    } else {
        None
    }
}
