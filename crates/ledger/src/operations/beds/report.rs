//! Report a ward's beds.

use super::count_order::Count;
use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::{
    BEDS_PER_SERVICE_MAX, BOARD_BEDS_MAX, REPORT_EXCEPTIONS_MAX, REPORT_SEQUENCE_MAX,
};
use crate::model::{
    BedCount, Board, ExcessClaim, FacilityId, Feature, Moment, Prehashed, Registered, ServiceId,
    Ward, WardReport,
};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

/// A ward's bed counts, and the commitments that those counts include.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Report {
    /// The bed service.
    pub service: ServiceId,
    /// The report's sequence number, which must increase. At most [`REPORT_SEQUENCE_MAX`].
    pub sequence: u64,
    /// The cluster incarnation (which changes on every restore) that the report's commitment
    /// numbers belong to.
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
    /// The time of the count, which determines the report's age. If unset, a report that repeats
    /// the previous numbers does not count as fresh.
    #[added(BedCounts)]
    pub counted: Option<Moment>,
    /// The beds one by one. If unset, the ward keeps its board only if its bed counts are
    /// unchanged.
    #[added(BedBoards)]
    pub board: Option<Prehashed<Board>>,
}

impl Report {
    /// Rejections, in order: [`Rejection::UnknownService`], [`Rejection::FacilityClosed`],
    /// [`Rejection::ServiceClosed`], [`Rejection::WrongKind`], [`Rejection::OtherIncarnation`],
    /// [`Rejection::OutOfBounds`]; then an older report returns [`Done::Stale`]; then
    /// [`Rejection::Inconsistent`], [`Rejection::WatermarkWentBack`],
    /// [`Rejection::WatermarkAhead`], [`Rejection::CountedOutside`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context.state.require_open_service(self.service)?;
        let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
        if self.incarnation != context.state.incarnation {
            return Err(Rejection::OtherIncarnation { incarnation: context.state.incarnation });
        }
        if self.sequence > REPORT_SEQUENCE_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::ReportSequence });
        }
        if self.board.as_ref().is_some_and(|board| board.beds.len() > BOARD_BEDS_MAX) {
            return Err(Rejection::OutOfBounds { bound: Limit::Beds });
        }
        if let Some(last) = ward.report.as_ref().filter(|s| s.sequence >= self.sequence) {
            return Ok(Done::Stale { sequence: last.sequence });
        }
        let beds = self.validate_counts()?;
        self.check_watermark(ward)?;
        if let Some(counted) = self.counted {
            Count::Numbered { available: self.available }.check_time(context, ward, counted)?;
        }
        Ok(self.store(context, beds))
    }

    /// Stores a validated report with a total of `beds` beds.
    pub(crate) fn store(&self, context: &mut ApplyContext<'_>, beds: u32) -> Done {
        let service = context.state.services.get(u64::from(self.service.0));
        let Some((facility, ward)) = service.and_then(|s| Some((s.facility, s.ward.as_ref()?)))
        else {
            unreachable!("the service was checked to have a ward")
        };
        match ward.registered {
            Registered::Confirmed(registered) if beds > registered => {
                self.record_excess_claim(context, facility, beds, registered);
                self.replace_ward_report(context, facility, true);
                Done::ClaimHeld { registered }
            }
            Registered::Confirmed(_) => self.replace_ward_report(context, facility, false),
            Registered::Unknown | Registered::Proposed(_) => {
                self.propose_capacity(context, facility, beds);
                self.replace_ward_report(context, facility, false);
                Done::Proposed { beds }
            }
        }
    }

    /// Checks that the report is self-consistent, and returns its total number of beds.
    pub(crate) fn validate_counts(&self) -> Result<u32, Rejection> {
        let total = self.beds.physical_total();
        let bound = if let Some(bound) = self.beds.first_failed_check(self.available) {
            bound
        } else if self.exceptions.len() > REPORT_EXCEPTIONS_MAX
            || self.exceptions.iter().any(|n| *n == 0 || *n > self.accounted_through)
        {
            Limit::Exceptions
        } else {
            return Ok(u32::try_from(total).unwrap_or(u32::MAX));
        };
        Err(Rejection::Inconsistent { bound })
    }

    fn check_watermark(&self, ward: &Ward) -> Result<(), Rejection> {
        let before = ward.report.as_ref().map_or(0, WardReport::min_accounted_through);
        if self.accounted_through < before {
            return Err(Rejection::WatermarkWentBack { accounted_through: before });
        }
        if self.accounted_through > ward.last_number {
            return Err(Rejection::WatermarkAhead { last_number: ward.last_number });
        }
        Ok(())
    }

    /// Replaces the ward's previous report with this one. Also resets the count of beds
    /// acknowledged as free since the previous report, because the new report includes them.
    fn replace_ward_report(
        &self,
        context: &mut ApplyContext<'_>,
        facility: FacilityId,
        has_excess: bool,
    ) -> Done {
        let moment = context.moment;
        let records_count_time = context.state.level.supports(Feature::BedCounts);
        let orders_counts = context.state.level.supports(Feature::OrderedCounts);
        let State { services, commitments, .. } = &mut *context.state;
        let written = services.update(u64::from(self.service.0), |service| {
            let Some(ward) = &mut service.ward else {
                unreachable!("the service was checked to have a ward")
            };
            let before = (ward.available(), ward.overcommitted_beds());
            let report = self.to_ward_report();
            // A report that repeats the previous numbers counts as fresh only if it says that the
            // beds were recounted. Repeats are common: 45 % of hospitals' daily reports repeat the
            // previous day's.
            let repeats = ward.current_report().is_some_and(|last| last.has_same_counts(&report));
            let default_time = if repeats { ward.last_counted() } else { moment };
            let counted = self.counted.map_or(default_time, |counted| counted.min(moment));
            ward.last_heard = if repeats { ward.last_heard.max(counted) } else { counted };
            ward.counted = records_count_time.then_some(counted);
            if orders_counts {
                ward.note_stated_time(self.counted);
            }
            let last_counts = ward.report.as_ref().map(|last| (last.beds, last.available));
            if self.board.is_some() || last_counts != Some((self.beds, self.available)) {
                ward.board = self.board.clone();
            }
            ward.report = Some(report);
            if !has_excess {
                ward.claim = None;
            }
            ward.returned = 0;
            ward.awaiting_return.clear();
            ward.unaccounted.0 = ward.count_unreported_commitments();
            let contradicted = ward.count_contradictions(|id| commitments.get(id.0));
            ward.contradicted = (contradicted > 0).then_some(contradicted);
            let now = (ward.available(), ward.overcommitted_beds());
            if now != before && now.0 > 0 {
                ward.placed_through = Some(ward.last_number);
            }
            (before, now)
        });
        context.state.refresh_availability(self.service);
        let (before, (available, overcommitted)) = written.unwrap_or_default();
        if before != (available, overcommitted) {
            let service = self.service;
            let sequence = self.sequence;
            let changed = EventKind::BedsChanged { service, available, overcommitted, sequence };
            context.emit(Some(facility), changed);
        }
        context.review_expected_patients(self.service);
        // That may have sent patients elsewhere.
        let service = context.state.services.get(self.service.0.into());
        let ward = service.and_then(|service| service.ward.as_ref());
        let overcommitted = ward.map_or(0, |ward| ward.overcommitted_beds());
        if overcommitted > 0 { Done::Overcommitted { by: overcommitted } } else { Done::Empty }
    }

    fn to_ward_report(&self) -> WardReport {
        WardReport {
            sequence: self.sequence,
            beds: self.beds,
            available: self.available,
            accounted_through: self.accounted_through,
            exceptions: self.exceptions.iter().copied().collect(),
            reported_through: None,
        }
    }

    /// Records a report of more beds than are registered, for operators to review.
    fn record_excess_claim(
        &self,
        context: &mut ApplyContext<'_>,
        facility: FacilityId,
        beds: u32,
        registered: u32,
    ) {
        let service = self.service;
        let at = context.moment;
        let new = context.state.services.update(u64::from(service.0), |service| {
            let ward = service.ward.as_mut()?;
            let claim = ExcessClaim { beds, sequence: self.sequence, at };
            let before = ward.claim.replace(claim);
            before.is_none_or(|before| before.beds != beds).then_some(())
        });
        if new.flatten().is_some() {
            context.emit(Some(facility), EventKind::ClaimHeld { service, beds, registered });
        }
    }

    fn propose_capacity(&self, context: &mut ApplyContext<'_>, facility: FacilityId, beds: u32) {
        let service = self.service;
        let new = context.state.services.update(u64::from(service.0), |service| {
            let ward = service.ward.as_mut()?;
            let before = core::mem::replace(&mut ward.registered, Registered::Proposed(beds));
            (before != ward.registered).then_some(())
        });
        context.state.refresh_availability(service);
        if new.flatten().is_some() {
            context.emit(Some(facility), EventKind::CapacityProposed { service, beds });
        }
    }
}

impl BedCount {
    /// Returns the first consistency check that these counts fail, or `None` if they pass.
    /// `available` is the reported number of beds that are both free and usable.
    #[must_use]
    pub fn first_failed_check(&self, available: u32) -> Option<Limit> {
        let total = self.physical_total();
        if total != self.usable_total() {
            Some(Limit::BedTotals)
        } else if total > u64::from(BEDS_PER_SERVICE_MAX) {
            Some(Limit::Beds)
        } else if available > self.free.min(self.open) {
            Some(Limit::Available)
        } else {
            None
        }
    }
}
