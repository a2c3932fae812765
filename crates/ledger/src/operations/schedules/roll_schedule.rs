//! Advance a service's booking horizon.

use super::fitting::Fitting;
use super::lanes::Layout;
use crate::model::{
    Added, AgendaId, AgendaShape, Horizon, Moment, Practitioners, Revision, ServiceId, Sessions,
};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};
use alloc::vec::Vec;

/// Advances a service's horizon. It takes effect once and not early, however often it is proposed.
/// It only adds slots, and never where the service already has one.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RollSchedule {
    /// The service.
    pub service: ServiceId,
    /// The schedule version from which it was computed.
    pub version: Revision,
    /// The new horizon.
    pub horizon: Horizon,
    /// The slots between the old and the new horizon, in time order.
    pub shapes: Vec<AgendaShape>,
    /// The quotas of these slots, and the most overbooking that the clinic accepts.
    pub sessions: Added<Sessions>,
    /// The practitioner of each shape. If set, only each practitioner's shapes must be in order.
    pub practitioners: Added<Practitioners>,
}

impl RollSchedule {
    pub(crate) fn layout(&self) -> Layout<'_> {
        Layout {
            horizon: &self.horizon,
            shapes: &self.shapes,
            practitioners: self.practitioners.0.as_ref(),
            sessions: self.sessions.0.as_ref(),
        }
    }

    /// Rejections, in order: those of a [clinic](crate::state::State::clinic),
    /// [`Refusal::NoSchedule`], [`Refusal::ScheduleMoved`] (also if it is too early),
    /// [`Refusal::OutOfBounds`], [`Refusal::CatalogueFull`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = self.service;
        let known = step.state.clinic(service)?.timetable.0.as_ref().ok_or(Refusal::NoSchedule)?;
        if known.version != self.version || step.moment < known.horizon.next {
            return Err(Refusal::ScheduleMoved);
        }
        let plan = Fitting::plan(step, service, self.layout(), Moment::ZERO)?;

        step.scheduled(Scheduled::Rolled { service, horizon: self.horizon.clone() });
        let first = AgendaId(step.state.next_agenda);
        plan.write(step);
        step.set_sessions(service, Some(first), self.sessions.0.as_ref());
        Ok(Done::Plain)
    }
}
