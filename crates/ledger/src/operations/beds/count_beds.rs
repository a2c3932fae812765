//! Record a manual bed count.

use super::count_order::Count;
use super::report::Report;
use crate::limits::REPORT_EXCEPTIONS_MAX;
use crate::model::{BedCount, Feature, Moment, ServiceId, Ward, WardReport};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

/// A manual bed count, entered by a person or by a client that does not follow the ward's
/// commitment numbers. Unlike a `Report`, it has no sequence number and does not say which
/// commitments it includes. It is assumed to include the patients who had arrived by the time of
/// the count, and none who were still expected.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct CountBeds {
    /// The bed service.
    pub service: ServiceId,
    /// The bed counts; `None` if unchanged since the last report.
    pub beds: Option<BedCount>,
    /// Beds that are free and usable; 0 if the counts are unchanged.
    pub available: u32,
    /// The time of the count; `None` for now.
    pub counted: Option<Moment>,
}

impl CountBeds {
    /// Rejections, in order: [`Rejection::UnknownService`], [`Rejection::FacilityClosed`],
    /// [`Rejection::ServiceClosed`], [`Rejection::WrongKind`], [`Rejection::CountedOutside`], then
    /// [`Rejection::NeverReported`] for an unchanged count, or [`Rejection::Inconsistent`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context.state.require_open_service(self.service)?;
        let ward = service.ward.as_ref().ok_or(Rejection::WrongKind)?;
        let available = self.available;
        if let Some(counted) = self.counted {
            let count =
                self.beds.map_or(Count::Unchanged, |beds| Count::Manual { available, beds });
            count.check_time(context, ward, counted)?;
        }

        let orders_counts = context.state.level.supports(Feature::OrderedCounts);
        let stated = self.counted.unwrap_or(context.moment);
        let counted = stated.min(context.moment);
        let Some(beds) = self.beds else {
            ward.current_report().ok_or(Rejection::NeverReported)?;
            self.update_ward(context, |ward| {
                ward.last_heard = ward.last_heard.max(counted);
                ward.counted = Some(counted);
                if orders_counts {
                    ward.note_stated_time(self.counted);
                }
            });
            return Ok(Done::Empty);
        };

        // A copy of a numbered report must not replace its list of included commitments.
        let is_copy = self.counted == Some(ward.last_count_dated())
            && ward.current_report().is_some_and(|last| !last.is_manual());
        if orders_counts && is_copy {
            return Ok(Done::Empty);
        }

        let (accounted_through, exceptions) = included_commitments(context.state, ward, counted);
        let last_report = ward.report.as_ref();
        let report = Report {
            service: self.service,
            // Reuse the last report's sequence number, so that a client that sends reports can
            // still continue with the next number.
            sequence: last_report.map_or(0, |last_report| last_report.sequence),
            incarnation: context.state.incarnation,
            beds,
            available,
            accounted_through,
            exceptions,
            counted: Some(stated),
            board: None,
        };
        let watermark = last_report.map_or(0, WardReport::min_accounted_through);
        let beds = report.validate_counts()?;
        let done = report.store(context, beds);
        self.update_ward(context, |ward| {
            if let Some(last_report) = &mut ward.report {
                last_report.reported_through = Some(watermark);
            }
        });
        Ok(done)
    }

    fn update_ward(&self, context: &mut ApplyContext<'_>, change: impl FnOnce(&mut Ward)) {
        context.state.services.update(u64::from(self.service.0), |service| {
            service.ward.as_mut().map(change);
        });
    }
}

/// Returns the commitments that a count made at `counted` includes, as the `accounted_through` and
/// `exceptions` of a report. If there would be too many exceptions, the later commitments are
/// treated as not included, so that fewer beds are offered rather than too many.
fn included_commitments(state: &State, ward: &Ward, counted: Moment) -> (u64, Vec<u64>) {
    let mut through = 0;
    let mut within = 0;
    let mut others = Vec::new();
    for (number, id) in ward.live.iter() {
        if state.commitments.get(id.0).is_some_and(|commitment| commitment.had_arrived_by(counted))
        {
            through = *number;
            within = others.len();
        } else if others.len() < REPORT_EXCEPTIONS_MAX {
            others.push(*number);
        } else {
            break;
        }
    }
    others.truncate(within);
    (through, others)
}
