//! Advance a service's booking horizon.

use super::lanes::ScheduleLayout;
use super::reconcile::ReconcilePlan;
use crate::model::{
    AgendaId, AgendaShape, Horizon, Moment, Practitioners, Revision, ServiceId, Sessions,
};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};
use alloc::vec::Vec;

/// Opens a service's schedule for booking further ahead, by adding the slots of the next days.
/// Proposing the same command again has no effect, nor does proposing it before those days are due
/// to open. It only adds slots, and skips any time at which the service already has a slot.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RollSchedule {
    /// The service.
    pub service: ServiceId,
    /// The version of the schedule from which `shapes` was computed.
    pub version: Revision,
    /// How far ahead slots are open for booking after this command.
    pub horizon: Horizon,
    /// The slots of the newly opened period, in time order.
    pub shapes: Vec<AgendaShape>,
    /// The quotas of the slots in `shapes`, and the highest overbooking percentage that the clinic
    /// accepts.
    #[added(Quotas)]
    pub sessions: Option<Sessions>,
    /// The practitioner of each entry in `shapes`. If set, `shapes` needs to be in time order only
    /// per practitioner.
    #[added(PractitionerResources)]
    pub practitioners: Option<Practitioners>,
}

impl RollSchedule {
    pub(crate) fn layout(&self) -> ScheduleLayout<'_> {
        ScheduleLayout {
            horizon: &self.horizon,
            shapes: &self.shapes,
            practitioners: self.practitioners.as_ref(),
            sessions: self.sessions.as_ref(),
        }
    }

    /// Rejections, in order: those of
    /// [`State::require_open_clinic`](crate::state::State::require_open_clinic),
    /// [`Rejection::NoSchedule`], [`Rejection::ScheduleMoved`] (also if the horizon is not yet due
    /// to advance), [`Rejection::OutOfBounds`], [`Rejection::CatalogueFull`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = self.service;
        let timetable = context
            .state
            .require_open_clinic(service)?
            .timetable
            .as_ref()
            .ok_or(Rejection::NoSchedule)?;
        if timetable.version != self.version || context.moment < timetable.horizon.next {
            return Err(Rejection::ScheduleMoved);
        }
        let plan = ReconcilePlan::plan(context, service, self.layout(), Moment::ZERO)?;

        context
            .apply_schedule_event(ScheduleEvent::Rolled { service, horizon: self.horizon.clone() });
        let first = AgendaId(context.state.next_agenda);
        plan.apply_changes(context);
        context.set_sessions(service, Some(first), self.sessions.as_ref());
        context.retry_lost_bookings(service);
        context.book_pending_visits(service);
        Ok(Done::Empty)
    }
}
