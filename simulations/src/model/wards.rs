//! Ward reports, heartbeats, acknowledgements and confirmed bed counts.

use super::{Commitment, Mistake, Model, Statement, Ward};
use ledger::limits::{BEDS_PER_SERVICE_MAX, EXCEPTIONS_MAX};
use ledger::model::{Added, Claim, Moment, Place, Registered, ServiceId, Status};
use ledger::operations::{Acknowledge, ConfirmCapacity, CountBeds, Heartbeat, Report};
use ledger::{Bound, Done, Refusal};

impl Ward {
    /// Returns the last report, if there has been one since the service was last closed.
    pub(super) fn counting(&self) -> Option<&Statement> {
        if self.heard == Moment::ZERO { None } else { self.statement.as_ref() }
    }

    /// Sets the number of beds that an operator has confirmed.
    pub(super) fn confirm(&mut self, beds: u32) {
        self.registered = Registered::Confirmed(beds);
        if self.claim.is_some_and(|claim| claim.beds <= beds) {
            self.claim = None;
        }
    }
}

impl Model {
    pub(super) fn confirm_capacity(&mut self, act: &ConfirmCapacity) -> Result<Done, Refusal> {
        if self.open_service(act.service)?.ward.is_none() {
            return Err(Refusal::WrongKind);
        }
        if !(1..=BEDS_PER_SERVICE_MAX).contains(&act.beds) {
            return Err(Refusal::OutOfBounds { bound: Bound::Beds });
        }
        self.change_ward(act.service, |ward| ward.confirm(act.beds));
        Ok(Done::Plain)
    }

    pub(super) fn report(&mut self, act: &Report) -> Result<Done, Refusal> {
        let service = self.open_service(act.service)?;
        let ward = service.ward.as_ref().ok_or(Refusal::WrongKind)?;
        if act.incarnation != self.incarnation {
            return Err(Refusal::OtherIncarnation { incarnation: self.incarnation });
        }
        if act.sequence >= 1 << 62 {
            return Err(Refusal::OutOfBounds { bound: Bound::ReportSequence });
        }
        if let Some(said) = &ward.statement {
            let repeated = said.sequence == act.sequence && !self.errs(Mistake::ReportRepeated);
            if said.sequence > act.sequence || repeated {
                return Ok(Done::Stale { sequence: said.sequence });
            }
        }
        if let Some(bound) = contradiction(act) {
            return Err(Refusal::Inconsistent { bound });
        }
        let before = ward.statement.as_ref();
        let before =
            before.map_or(0, |said| said.reported_through.unwrap_or(said.accounted_through));
        if act.accounted_through < before {
            return Err(Refusal::WatermarkWentBack { accounted_through: before });
        }
        if act.accounted_through > ward.last_number {
            return Err(Refusal::WatermarkAhead { last_number: ward.last_number });
        }
        if let Some(counted) = act.counted.0 {
            self.can_have_counted(act.service, counted)?;
        }
        Ok(self.take_report(act, None))
    }

    /// Rejects a census time in the future or before the last census, allowing five minutes of
    /// clock skew.
    fn can_have_counted(&self, service: ServiceId, counted: Moment) -> Result<(), Refusal> {
        let ward = self.services.get(&service).and_then(|service| service.ward.as_ref());
        let last = ward.map_or(Moment::ZERO, |ward| ward.counted.unwrap_or(ward.heard));
        let [earliest, latest] = [last.micros().saturating_sub(300_000_000).max(1), 300_000_000];
        match (earliest..=self.moment.micros() + latest).contains(&counted.micros()) {
            true => Ok(()),
            false => Err(Refusal::CountedOutside { from: last, until: self.moment }),
        }
    }

    /// Applies a manual count, which has no watermark: all patients who had arrived by then count
    /// as in a bed.
    pub(super) fn count_beds(&mut self, act: &CountBeds) -> Result<Done, Refusal> {
        let ward = self.open_service(act.service)?.ward.clone().ok_or(Refusal::WrongKind)?;
        let counted = act.counted.unwrap_or(self.moment);
        self.can_have_counted(act.service, counted)?;
        let counted = counted.min(self.moment);
        let Some(beds) = act.beds else {
            ward.counting().ok_or(Refusal::NeverReported)?;
            self.change_ward(act.service, |ward| {
                ward.heard = ward.heard.max(counted);
                ward.counted = Some(counted);
            });
            return Ok(Done::Plain);
        };
        let here = |c: &&Commitment| c.place == Place::Bed(act.service) && c.status.is_live();
        let has_come = |c: &&Commitment| {
            c.status == Status::Arrived && c.rare.arrived.0.is_none_or(|at| at <= counted)
        };
        let live = || self.commitments.values().filter(here);
        let last = live().filter(has_come).map(|one| one.number).max().unwrap_or(0);
        let absent = live().filter(|one| one.number < last && !has_come(one));
        let said = ward.statement.as_ref();
        let report = Report {
            service: act.service,
            sequence: said.map_or(0, |said| said.sequence),
            incarnation: self.incarnation,
            beds,
            available: act.available,
            accounted_through: last,
            exceptions: absent.map(|one| one.number).collect(),
            counted: Added(Some(counted)),
        };
        if let Some(bound) = contradiction(&report) {
            return Err(Refusal::Inconsistent { bound });
        }
        let through =
            said.map_or(0, |said| said.reported_through.unwrap_or(said.accounted_through));
        Ok(self.take_report(&report, Some(through)))
    }

    fn take_report(&mut self, act: &Report, reported_through: Option<u64>) -> Done {
        let beds = u32::try_from(act.beds.physical_total()).unwrap_or(u32::MAX);
        let registered = self.services[&act.service].ward.as_ref().map(|ward| ward.registered);
        if let Some(Registered::Confirmed(registered)) = registered {
            self.believe(act, reported_through);
            if beds > registered {
                let claim = Claim { beds, sequence: act.sequence, at: self.moment };
                self.change_ward(act.service, |ward| ward.claim = Some(claim));
                return Done::ClaimHeld { registered };
            }
            let (_, by) = self.beds_at(act.service);
            return if by > 0 { Done::Overcommitted { by } } else { Done::Plain };
        }
        self.change_ward(act.service, |ward| ward.registered = Registered::Proposed(beds));
        self.believe(act, reported_through);
        Done::Proposed { beds }
    }

    fn believe(&mut self, act: &Report, reported_through: Option<u64>) {
        let statement = Statement {
            sequence: act.sequence,
            beds: act.beds,
            available: act.available,
            accounted_through: act.accounted_through,
            exceptions: act.exceptions.iter().copied().collect(),
            reported_through,
        };
        let (now, repetition_is_news) = (self.moment, self.errs(Mistake::RepetitionIsNews));
        let old_is_news = self.errs(Mistake::OldCountIsNews);
        let is_kept = self.level.0 >= 3;
        let keeps_returns = self.errs(Mistake::ReturnOutlivesReport);
        let before = self.beds_at(act.service);
        self.change_ward(act.service, |ward| {
            let repeats = ward.counting().is_some_and(|said| {
                Statement { sequence: act.sequence, reported_through, ..said.clone() } == statement
            });
            let counted_again = act.counted.0.map(|at| if old_is_news { now } else { at.min(now) });
            let before = ward.counted.unwrap_or(ward.heard);
            if !repeats || repetition_is_news {
                ward.heard = counted_again.unwrap_or(now);
            } else if let Some(counted) = counted_again {
                ward.heard = ward.heard.max(counted);
            }
            let unsaid = if repeats { before } else { now };
            ward.counted = is_kept.then(|| counted_again.unwrap_or(unsaid));
            let given_back = ward.given_back.clone();
            ward.unsay();
            ward.statement = Some(statement);
            ward.claim = None;
            if keeps_returns {
                ward.given_back = given_back;
            }
        });
        let after = self.beds_at(act.service);
        if after != before && after.0 > 0 {
            self.change_ward(act.service, |ward| ward.eased_through = ward.last_number);
        }
        let contradicted = self.contradicted(act);
        self.change_ward(act.service, |ward| ward.contradicted = contradicted);
    }

    /// Returns the number of patients who contradict a report: arrived ones that it omits or that
    /// exceed its occupied beds, and overdue ones who seem to be in a bed because no empty one is
    /// set aside for them.
    fn contradicted(&self, said: &Report) -> u32 {
        let here = |c: &&Commitment| c.place == Place::Bed(said.service) && c.status.is_live();
        let (counted, missed): (Vec<_>, Vec<_>) =
            self.commitments.values().filter(here).partition(|one| {
                one.number <= said.accounted_through && !said.exceptions.contains(&one.number)
            });
        let has_come = |one: &&&Commitment| one.status == Status::Arrived;
        let many = |count: usize| u32::try_from(count).unwrap_or(u32::MAX);
        let there = many(counted.iter().filter(has_come).count());
        let missed = missed.iter().filter(has_come).count();
        let mut empty = said.beds.free.saturating_sub(said.available);
        let mut strangers = said.beds.occupied.saturating_sub(there);
        let mut taken_in = 0;
        for _ in counted.iter().filter(|one| one.overdue) {
            if empty > 0 {
                empty -= 1;
            } else if strangers > 0 {
                (strangers, taken_in) = (strangers - 1, taken_in + 1);
            }
        }
        many(missed) + taken_in + there.saturating_sub(said.beds.occupied)
    }

    pub(super) fn heartbeat(&mut self, act: &Heartbeat) -> Result<Done, Refusal> {
        let facility = self.open_facility(act.facility)?;
        if act.incarnation != self.incarnation {
            return Err(Refusal::OtherIncarnation { incarnation: self.incarnation });
        }
        let services: Vec<_> = facility.services.values().copied().collect();
        let now = self.moment;
        let mut anybody = false;
        for service in services {
            self.change_ward(service, |ward| {
                if ward.counting().is_some() {
                    ward.heard = now;
                    anybody = true;
                }
            });
        }
        if anybody { Ok(Done::Plain) } else { Err(Refusal::NeverReported) }
    }

    pub(super) fn acknowledge(&mut self, act: &Acknowledge) -> Result<Done, Refusal> {
        let service = self.services.get(&act.service).ok_or(Refusal::UnknownService)?;
        let ward = service.ward.as_ref().ok_or(Refusal::WrongKind)?;
        if act.incarnation != self.incarnation {
            return Err(Refusal::OtherIncarnation { incarnation: self.incarnation });
        }
        if !ward.awaiting_return().contains(&act.number) {
            return Err(Refusal::NothingToReturn);
        }
        self.change_ward(act.service, |ward| {
            ward.given_back.insert(act.number);
        });
        Ok(Done::Plain)
    }

    pub(super) fn change_ward(&mut self, service: ServiceId, change: impl FnOnce(&mut Ward)) {
        if let Some(ward) = self.services.get_mut(&service).and_then(|s| s.ward.as_mut()) {
            change(ward);
        }
    }
}

/// Returns the way in which a report is inconsistent, if any.
fn contradiction(act: &Report) -> Option<Bound> {
    let beds = &act.beds;
    let physical = [beds.free, beds.occupied, beds.dirty, beds.cleaning, beds.out_of_order];
    let usable = [beds.open, beds.blocked, beds.surge, beds.closed];
    let sum = |counts: &[u32]| counts.iter().copied().map(u64::from).sum::<u64>();
    if sum(&physical) != sum(&usable) {
        Some(Bound::BedTotals)
    } else if sum(&physical) > u64::from(BEDS_PER_SERVICE_MAX) {
        Some(Bound::Beds)
    } else if act.available > beds.free || act.available > beds.open {
        Some(Bound::Available)
    } else if act.exceptions.len() > EXCEPTIONS_MAX
        || !act.exceptions.iter().all(|number| (1..=act.accounted_through).contains(number))
    {
        Some(Bound::Exceptions)
    } else {
        None
    }
}
