//! Set a service's schedule.

use super::lanes::ScheduleLayout;
use super::reconcile::ReconcilePlan;
use crate::digest::{Digester, Digestible};
use crate::limits::LISTED_CONFLICTS_MAX;
use crate::model::{
    AgendaShape, ChangeKind, CommitmentId, Feature, Practitioners, Revision, Schedule, ServiceId,
    Sessions, Timetable, UndoAction, UndoSubject,
};
use crate::state::ApplyContext;
use crate::{Done, Limit, Rejection, ScheduleEvent};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Replaces a service's schedule and, in the same commit, its slots for the period that is open for
/// booking.
#[derive(Clone, Debug, PartialEq, Eq, RequiredLevel)]
pub struct PutSchedule {
    /// The service.
    pub service: ServiceId,
    /// The new schedule. Its `version` must be that of the schedule being replaced, or 0 if there
    /// is none. From feature level 8, the command is rejected if the period open for booking
    /// (`horizon.until`) would end earlier than it does now.
    pub timetable: Arc<Timetable>,
    /// The schedule's slots, in time order.
    pub shapes: Vec<AgendaShape>,
    /// The quotas of the slots in `shapes`, and the highest overbooking percentage that the clinic
    /// accepts.
    #[added(Quotas)]
    pub sessions: Option<Sessions>,
    /// The practitioner of each entry in `shapes`. If set, `shapes` needs to be in time order only
    /// per practitioner.
    #[added(PractitionerResources)]
    pub practitioners: Option<Practitioners>,
    /// Whether to apply the schedule even if it removes slots that are already booked.
    pub allow_stranding: bool,
}

/// The generated slots are excluded from the request's hash, because a retry generates them again
/// and must still be recognised as the same request.
impl Digestible for PutSchedule {
    fn feed(&self, digester: &mut Digester) {
        (self.service, &self.timetable.schedule, self.allow_stranding).feed(digester);
    }
}

impl PutSchedule {
    pub(crate) fn layout(&self) -> ScheduleLayout<'_> {
        ScheduleLayout {
            horizon: &self.timetable.horizon,
            shapes: &self.shapes,
            practitioners: self.practitioners.as_ref(),
            sessions: self.sessions.as_ref(),
        }
    }

    /// Rejections, in order: those of
    /// [`State::require_open_clinic`](crate::state::State::require_open_clinic),
    /// [`Rejection::ScheduleMoved`], [`Rejection::OutOfBounds`], [`Rejection::CatalogueFull`],
    /// [`Rejection::WouldStrand`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = self.service;
        let clinic = context.state.require_open_clinic(service)?;
        let facility = clinic.facility;
        let after = Arc::new(self.timetable.schedule.hours());
        let before = Arc::new(match &clinic.timetable {
            Some(existing) => existing.schedule.hours(),
            None => Schedule { shifts: Vec::new(), ..after.hours() },
        });
        self.write(context)?;

        if before != after && context.state.level.supports(Feature::ReversibleUndo) {
            let action = UndoAction::RestoreHours { before, after };
            let steps = [(UndoSubject::ClinicHours { service }, action)].into();
            context.record_change(ChangeKind::HoursPublished { facility }, steps);
        }
        Ok(Done::Empty)
    }

    /// Replaces the schedule and the slots, without recording a change.
    pub(crate) fn write(&self, context: &mut ApplyContext<'_>) -> Result<(), Rejection> {
        let service = self.service;
        let requested = &*self.timetable;
        let existing = context.state.require_open_clinic(service)?.timetable.as_ref();
        if existing.map_or(Revision::ZERO, |existing| existing.version) != requested.version {
            return Err(Rejection::ScheduleMoved);
        }
        if !requested.schedule.is_within_limits() {
            return Err(Rejection::OutOfBounds { bound: Limit::Schedule });
        }
        let plan = ReconcilePlan::plan(context, service, self.layout(), requested.horizon.until)?;
        self.check_may_remove_booked_slots(plan.stranded_commitments(context))?;

        let timetable = Arc::new(Timetable { version: context.revision, ..requested.clone() });
        context.apply_schedule_event(ScheduleEvent::Put { service, timetable });
        plan.apply_changes(context);
        context.set_sessions(service, None, self.sessions.as_ref());
        context.retry_lost_bookings(service);
        context.book_pending_visits(service);
        Ok(())
    }

    /// Checks that these bookings may lose their slots.
    ///
    /// # Errors
    /// [`Rejection::WouldStrand`] if there are any and the request does not allow it.
    pub fn check_may_remove_booked_slots(
        &self,
        mut stranded: Vec<CommitmentId>,
    ) -> Result<(), Rejection> {
        if self.allow_stranding || stranded.is_empty() {
            return Ok(());
        }
        let count = u32::try_from(stranded.len()).unwrap_or(u32::MAX);
        stranded.truncate(LISTED_CONFLICTS_MAX);
        Err(Rejection::WouldStrand { count, named: stranded })
    }
}
