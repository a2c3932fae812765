//! Record a manual bed count.

use super::report::{Report, judge_counted};
use crate::limits::EXCEPTIONS_MAX;
use crate::model::{Added, BedCount, Moment, ServiceId, Statement, Ward};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{State, Step};
use alloc::vec::Vec;

/// A bed count without report or commitment numbers, made by a person or by a client without a
/// stream. It is assumed to include the patients who had arrived by then, and none who were still
/// expected.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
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
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`],
    /// [`Refusal::ServiceClosed`], [`Refusal::WrongKind`], [`Refusal::CountedOutside`], then
    /// [`Refusal::NeverReported`] for an unchanged count, or [`Refusal::Inconsistent`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = step.state.open_service(self.service)?;
        let ward = service.ward.as_ref().ok_or(Refusal::WrongKind)?;
        let counted = self.counted.unwrap_or(step.moment);
        judge_counted(ward, counted, step.moment)?;
        let counted = counted.min(step.moment);
        let Some(beds) = self.beds else {
            ward.word().ok_or(Refusal::NeverReported)?;
            self.write(step, |ward| {
                ward.heard = ward.heard.max(counted);
                ward.counted = Added(Some(counted));
            });
            return Ok(Done::Plain);
        };
        let (accounted_through, exceptions) = who_was_there(step.state, ward, counted);
        let said = ward.statement.as_ref();
        let report = Report {
            service: self.service,
            // Keep the sequence number, so that a reporting client can continue with its next one.
            sequence: said.map_or(0, |said| said.sequence),
            incarnation: step.state.incarnation,
            beds,
            available: self.available,
            accounted_through,
            exceptions,
            counted: Added(Some(counted)),
        };
        let watermark = said.map_or(0, Statement::watermark);
        let beds = report.judge_numbers()?;
        let done = report.believe(step, beds);
        self.write(step, |ward| {
            if let Some(said) = &mut ward.statement {
                said.reported_through = Added(Some(watermark));
            }
        });
        Ok(done)
    }

    fn write(&self, step: &mut Step<'_>, change: impl FnOnce(&mut Ward)) {
        step.state.services.update(u64::from(self.service.0), |service| {
            service.ward.as_mut().map(change);
        });
    }
}

/// Returns the commitments that a count at this time includes, as a watermark and its exceptions.
/// If there are too many exceptions, later commitments are left out, which offers fewer beds.
fn who_was_there(state: &State, ward: &Ward, counted: Moment) -> (u64, Vec<u64>) {
    let (mut through, mut within, mut others) = (0, 0, Vec::new());
    for (number, id) in ward.live.iter() {
        if state.commitments.get(id.0).is_some_and(|one| one.was_there(counted)) {
            (through, within) = (*number, others.len());
        } else if others.len() < EXCEPTIONS_MAX {
            others.push(*number);
        } else {
            break;
        }
    }
    others.truncate(within);
    (through, others)
}
