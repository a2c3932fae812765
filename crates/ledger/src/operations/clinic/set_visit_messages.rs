//! Turn the messages about visits on or off.

use crate::model::{Commitment, CommitmentId, FacilityId};
use crate::state::{ApplyContext, State};
use crate::{Done, Rejection, ScheduleEvent};
use alloc::vec::Vec;

/// Sets whether the patients get messages about some of a facility's visits. A notice that was
/// withheld is then sent, if it is still true.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetVisitMessages {
    /// The facility of the visits.
    pub facility: FacilityId,
    /// Any booking of each visit.
    pub commitments: Vec<CommitmentId>,
    /// An import, whose live bookings are set too.
    pub import: Option<u32>,
    /// Whether the patients get messages.
    pub enabled: bool,
}

impl SetVisitMessages {
    /// Idempotent. Rejections: those of [`ApplyContext::check_own_visits`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        context.check_own_visits(self.facility, self.commitments.iter())?;

        for commitment in self.changed_bookings(context.state) {
            let enabled = self.enabled;
            context.apply_schedule_event(ScheduleEvent::MessagesSet { commitment, enabled });
        }
        Ok(Done::Empty)
    }

    /// Returns the bookings whose setting changes, in ID order. Of those that have ended, only a
    /// cancellation can still be announced.
    fn changed_bookings(&self, state: &State) -> Vec<CommitmentId> {
        let mut ids: Vec<_> =
            self.commitments.iter().flat_map(|id| state.visit_bookings(*id)).collect();
        if self.import.is_some()
            && let Some(facility) = state.facilities.get(self.facility.0.into())
        {
            let services =
                facility.services.iter().filter_map(|(_, id)| state.services.get(id.0.into()));
            let live = services.flat_map(|service| state.live_commitments_of(service));
            ids.extend(live.filter(|id| {
                state.commitments.get(id.0).is_some_and(|it| it.visit_flags().import == self.import)
            }));
        }

        let changes = |booking: &Commitment| {
            booking.visit_flags().silent == self.enabled
                && (booking.status.is_live() || booking.cancelled_visit().is_some())
        };
        ids.retain(|id| state.commitments.get(id.0).is_some_and(changes));
        ids.sort_unstable();
        ids.dedup();
        ids
    }
}
