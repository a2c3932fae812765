//! Set a service's schedule.

use super::fitting::Fitting;
use super::lanes::Layout;
use crate::digest::{Digester, Digestible};
use crate::limits::NAMED_COMMITMENTS_MAX;
use crate::model::{
    Added, AgendaShape, CommitmentId, Practitioners, Revision, ServiceId, Sessions, Timetable,
};
use crate::state::Step;
use crate::{Bound, Done, Refusal, Scheduled};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Replaces a service's schedule, and its slots up to the horizon, in one commit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PutSchedule {
    /// The service.
    pub service: ServiceId,
    /// The new schedule. Its `version` is the one being replaced, or 0 if there is none. From
    /// feature level 8, a horizon earlier than the current one is rejected.
    pub timetable: Arc<Timetable>,
    /// The schedule's slots, in time order.
    pub shapes: Vec<AgendaShape>,
    /// The quotas of these slots, and the most overbooking that the clinic accepts.
    pub sessions: Added<Sessions>,
    /// The practitioner of each shape. If set, only each practitioner's shapes must be in order.
    pub practitioners: Added<Practitioners>,
    /// Whether existing bookings may lose their slots.
    pub strands: bool,
}

/// The slots are excluded from the request's hash, because a retry recomputes them.
impl Digestible for PutSchedule {
    fn feed(&self, digester: &mut Digester) {
        (self.service, &self.timetable.schedule, self.strands).feed(digester);
    }
}

impl PutSchedule {
    pub(crate) fn layout(&self) -> Layout<'_> {
        Layout {
            horizon: &self.timetable.horizon,
            shapes: &self.shapes,
            practitioners: self.practitioners.0.as_ref(),
            sessions: self.sessions.0.as_ref(),
        }
    }

    /// Rejections, in order: those of a [clinic](crate::state::State::clinic),
    /// [`Refusal::ScheduleMoved`], [`Refusal::OutOfBounds`], [`Refusal::CatalogueFull`],
    /// [`Refusal::WouldStrand`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (service, said) = (self.service, &*self.timetable);
        let known = step.state.clinic(service)?.timetable.0.as_ref();
        if known.map_or(Revision::ZERO, |known| known.version) != said.version {
            return Err(Refusal::ScheduleMoved);
        }
        if !said.schedule.is_bounded() {
            return Err(Refusal::OutOfBounds { bound: Bound::Schedule });
        }
        let plan = Fitting::plan(step, service, self.layout(), said.horizon.until)?;
        self.judge_stranded(plan.stranded(step))?;

        let timetable = Arc::new(Timetable { version: step.revision, ..said.clone() });
        step.scheduled(Scheduled::Put { service, timetable });
        plan.write(step);
        step.set_sessions(service, None, self.sessions.0.as_ref());
        Ok(Done::Plain)
    }

    /// Checks that these bookings may lose their slots.
    ///
    /// # Errors
    /// [`Refusal::WouldStrand`] if there are any and the request does not allow it.
    pub fn judge_stranded(&self, mut named: Vec<CommitmentId>) -> Result<(), Refusal> {
        if self.strands || named.is_empty() {
            return Ok(());
        }
        let count = u32::try_from(named.len()).unwrap_or(u32::MAX);
        named.truncate(NAMED_COMMITMENTS_MAX);
        Err(Refusal::WouldStrand { count, named })
    }
}
