//! Somebody has counted the beds of a ward.

use super::report::{Report, judge_counted};
use crate::limits::EXCEPTIONS_MAX;
use crate::model::{Added, BedCount, Moment, ServiceId, Statement, Ward};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{State, Step};
use alloc::vec::Vec;

/// A count by somebody who knows neither the numbers of reports nor those of commitments: a person,
/// or a program without a stream. Whoever had arrived by then lies in a bed that was counted as
/// taken; whoever is still to come was not thought of.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct CountBeds {
    /// Of which service.
    pub service: ServiceId,
    /// The beds on both axes; none where all is as it was last said.
    pub beds: Option<BedCount>,
    /// Places that are free and usable; 0 where all is as it was.
    pub available: u32,
    /// When they were counted; none for now.
    pub counted: Option<Moment>,
}

impl CountBeds {
    /// Refusals, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`],
    /// [`Refusal::ServiceClosed`], [`Refusal::WrongKind`], [`Refusal::CountedOutside`], then
    /// [`Refusal::NeverReported`] where all is as it was, or [`Refusal::Inconsistent`].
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
            // Whoever numbers reports goes on with the number after their last.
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

/// Which commitments a count of this moment has in it: up to a number, except some. Where there are
/// too many exceptions, later ones are taken not to be in it, which offers fewer beds.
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
