//! Report a ward's beds.

use crate::bound::Bound;
use crate::events::Happening;
use crate::limits::{
    BEDS_PER_SERVICE_MAX, COUNTED_SKEW_SECONDS, EXCEPTIONS_MAX, REPORT_SEQUENCE_MAX,
};
use crate::model::{
    Added, BedCount, Claim, FacilityId, Feature, Moment, Registered, ServiceId, Statement, Ward,
};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{State, Step};
use alloc::vec::Vec;

/// A ward's bed counts, and the commitments that those counts include.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Report {
    /// The bed service.
    pub service: ServiceId,
    /// The report's sequence number, which must increase. At most [`REPORT_SEQUENCE_MAX`].
    pub sequence: u64,
    /// The cluster incarnation that its commitment numbers refer to.
    pub incarnation: u64,
    /// The bed counts.
    pub beds: BedCount,
    /// Beds that the ward considers both free and usable.
    pub available: u32,
    /// The report includes every commitment of the service up to this number, except for
    /// `exceptions`.
    pub accounted_through: u64,
    /// Commitment numbers up to `accounted_through` that the report does not include.
    pub exceptions: Vec<u64>,
    /// The time of the count, which determines the report's age. If unset, a report with unchanged
    /// figures does not count as fresh.
    pub counted: Added<Moment>,
}

impl Report {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`],
    /// [`Refusal::ServiceClosed`], [`Refusal::WrongKind`], [`Refusal::OtherIncarnation`],
    /// [`Refusal::OutOfBounds`]; then an older report returns [`Done::Stale`]; then
    /// [`Refusal::Inconsistent`], [`Refusal::WatermarkWentBack`], [`Refusal::WatermarkAhead`],
    /// [`Refusal::CountedOutside`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = step.state.open_service(self.service)?;
        let ward = service.ward.as_ref().ok_or(Refusal::WrongKind)?;
        if self.incarnation != step.state.incarnation {
            return Err(Refusal::OtherIncarnation { incarnation: step.state.incarnation });
        }
        if self.sequence > REPORT_SEQUENCE_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::ReportSequence });
        }
        if let Some(last) = ward.statement.as_ref().filter(|s| s.sequence >= self.sequence) {
            return Ok(Done::Stale { sequence: last.sequence });
        }
        let beds = self.judge_numbers()?;
        self.judge_watermark(ward)?;
        if let Some(counted) = self.counted.0 {
            judge_counted(ward, counted, step.moment)?;
        }
        Ok(self.believe(step, beds))
    }

    /// Stores a validated report with a total of `beds` beds.
    pub(crate) fn believe(&self, step: &mut Step<'_>, beds: u32) -> Done {
        let service = step.state.services.get(u64::from(self.service.0));
        let Some((facility, ward)) = service.and_then(|s| Some((s.facility, s.ward.as_ref()?)))
        else {
            unreachable!("the service was checked to have a ward")
        };
        match ward.registered {
            Registered::Confirmed(registered) if beds > registered => {
                self.write_claim(step, facility, beds, registered);
                self.write(step, facility, true);
                Done::ClaimHeld { registered }
            }
            Registered::Confirmed(_) => self.write(step, facility, false),
            Registered::Unknown | Registered::Proposed(_) => {
                self.propose(step, facility, beds);
                self.write(step, facility, false);
                Done::Proposed { beds }
            }
        }
    }

    /// Checks that the report is self-consistent, and returns its total number of beds.
    pub(crate) fn judge_numbers(&self) -> Result<u32, Refusal> {
        let total = self.beds.physical_total();
        let bound = if let Some(bound) = self.beds.contradiction(self.available) {
            bound
        } else if self.exceptions.len() > EXCEPTIONS_MAX
            || self.exceptions.iter().any(|n| *n == 0 || *n > self.accounted_through)
        {
            Bound::Exceptions
        } else {
            return Ok(u32::try_from(total).unwrap_or(u32::MAX));
        };
        Err(Refusal::Inconsistent { bound })
    }

    fn judge_watermark(&self, ward: &Ward) -> Result<(), Refusal> {
        let before = ward.statement.as_ref().map_or(0, Statement::watermark);
        if self.accounted_through < before {
            return Err(Refusal::WatermarkWentBack { accounted_through: before });
        }
        if self.accounted_through > ward.last_number {
            return Err(Refusal::WatermarkAhead { last_number: ward.last_number });
        }
        Ok(())
    }

    /// Replaces the ward's previous report and acknowledgements.
    fn write(&self, step: &mut Step<'_>, facility: FacilityId, claims: bool) -> Done {
        let (moment, is_kept) = (step.moment, step.state.level.supports(Feature::BedCounts));
        let State { services, commitments, .. } = &mut *step.state;
        let written = services.update(u64::from(self.service.0), |service| {
            let Some(ward) = &mut service.ward else {
                unreachable!("the service was checked to have a ward")
            };
            let before = (ward.available(), ward.overcommitted());
            let statement = self.statement();
            // Unchanged figures are fresh only if they were recounted: 45 % of hospitals' daily
            // reports repeat the previous day's.
            let repeats = ward.word().is_some_and(|last| last.says_the_same(&statement));
            let unsaid = if repeats { ward.last_counted() } else { moment };
            let counted = self.counted.0.map_or(unsaid, |counted| counted.min(moment));
            ward.heard = if repeats { ward.heard.max(counted) } else { counted };
            ward.counted = Added(is_kept.then_some(counted));
            ward.statement = Some(statement);
            ward.claim = ward.claim.filter(|_| claims);
            ward.returned = 0;
            ward.awaiting_return.clear();
            ward.unaccounted.0 = ward.count_unaccounted();
            let astray = ward.contradictions(|id| commitments.get(id.0));
            ward.contradicted = Added((astray > 0).then_some(astray));
            let now = (ward.available(), ward.overcommitted());
            if now != before && now.0 > 0 {
                ward.eased_through = Added(Some(ward.last_number));
            }
            (before, now)
        });
        step.state.note_vacancy(self.service);
        let (before, (available, overcommitted)) = written.unwrap_or_default();
        if before != (available, overcommitted) {
            let (service, sequence) = (self.service, self.sequence);
            let changed = Happening::BedsChanged { service, available, overcommitted, sequence };
            step.happened(Some(facility), changed);
        }
        if overcommitted > 0 { Done::Overcommitted { by: overcommitted } } else { Done::Plain }
    }

    fn statement(&self) -> Statement {
        Statement {
            sequence: self.sequence,
            beds: self.beds,
            available: self.available,
            accounted_through: self.accounted_through,
            exceptions: self.exceptions.iter().copied().collect(),
            reported_through: Added(None),
        }
    }

    /// Records a report of more beds than are registered, for operators to review.
    fn write_claim(&self, step: &mut Step<'_>, facility: FacilityId, beds: u32, registered: u32) {
        let (service, at) = (self.service, step.moment);
        let new = step.state.services.update(u64::from(service.0), |service| {
            let ward = service.ward.as_mut()?;
            let claim = Claim { beds, sequence: self.sequence, at };
            let before = ward.claim.replace(claim);
            before.is_none_or(|before| before.beds != beds).then_some(())
        });
        if new.flatten().is_some() {
            step.happened(Some(facility), Happening::ClaimHeld { service, beds, registered });
        }
    }

    fn propose(&self, step: &mut Step<'_>, facility: FacilityId, beds: u32) {
        let service = self.service;
        let new = step.state.services.update(u64::from(service.0), |service| {
            let ward = service.ward.as_mut()?;
            let before = core::mem::replace(&mut ward.registered, Registered::Proposed(beds));
            (before != ward.registered).then_some(())
        });
        step.state.note_vacancy(service);
        if new.flatten().is_some() {
            step.happened(Some(facility), Happening::CapacityProposed { service, beds });
        }
    }
}

impl BedCount {
    /// Returns the check that these counts fail, given the number of free and usable beds.
    #[must_use]
    pub fn contradiction(&self, available: u32) -> Option<Bound> {
        let total = self.physical_total();
        if total != self.usable_total() {
            Some(Bound::BedTotals)
        } else if total > u64::from(BEDS_PER_SERVICE_MAX) {
            Some(Bound::Beds)
        } else if available > self.free.min(self.open) {
            Some(Bound::Available)
        } else {
            None
        }
    }
}

/// Checks that a count's time is neither in the future nor before the previous count, allowing for
/// clock skew.
pub(crate) fn judge_counted(ward: &Ward, counted: Moment, now: Moment) -> Result<(), Refusal> {
    let last = ward.last_counted();
    let is_ahead = counted > now.plus_seconds(COUNTED_SKEW_SECONDS);
    if is_ahead || counted == Moment::ZERO || counted.plus_seconds(COUNTED_SKEW_SECONDS) < last {
        return Err(Refusal::CountedOutside { from: last, until: now });
    }
    Ok(())
}
