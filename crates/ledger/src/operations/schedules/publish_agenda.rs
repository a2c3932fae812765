//! Publish slots.

use crate::bound::Bound;
use crate::limits::{
    AGENDA_AHEAD_SECONDS_MAX, AGENDAS_PER_SERVICE_MAX, SLOT_CAPACITY_MAX, SLOTS_PER_AGENDA_MAX,
};
use crate::model::{AgendaId, AgendaShape, Moment, ServiceId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::{State, Step};

/// Publishes a block of slots of a service.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct PublishAgenda {
    /// The service.
    pub service: ServiceId,
    /// The time grid of the slots.
    pub shape: AgendaShape,
}

impl PublishAgenda {
    /// Rejections, in order: [`Refusal::UnknownService`], [`Refusal::FacilityClosed`],
    /// [`Refusal::ServiceClosed`], [`Refusal::WrongKind`], [`Refusal::OutOfBounds`],
    /// [`Refusal::CatalogueFull`], [`Refusal::AgendaOverlaps`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let service = step.state.open_service(self.service)?;
        let facility = service.facility;
        if service.profile.kind.is_bed() {
            return Err(Refusal::WrongKind);
        }
        self.judge_shape(step.moment)?;
        if service.agendas.len() >= AGENDAS_PER_SERVICE_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Agendas });
        }
        self.judge_overlaps(step.state, service.agendas.iter().copied())?;

        Ok(Done::Agenda(step.publish((self.service, facility), self.shape, false)))
    }

    pub(crate) fn judge_shape(&self, now: Moment) -> Result<(), Refusal> {
        let shape = &self.shape;
        let row = u64::from(shape.columns) * u64::from(shape.step_seconds);
        let latest = now.plus_seconds(AGENDA_AHEAD_SECONDS_MAX);
        let bound = if shape.slots() == 0 || shape.slots() > SLOTS_PER_AGENDA_MAX {
            Bound::Slots
        } else if shape.length_seconds == 0 || shape.length_seconds > shape.step_seconds {
            Bound::SlotLength
        } else if shape.rows > 1 && u64::from(shape.row_seconds) < row {
            Bound::RowLength
        } else if shape.capacity == 0 || shape.capacity > SLOT_CAPACITY_MAX {
            Bound::SlotCapacity
        } else if shape.end() <= now || shape.end() > latest {
            Bound::AgendaTime
        } else {
            return Ok(());
        };
        Err(Refusal::OutOfBounds { bound })
    }

    /// Rejects slots that overlap the service's existing ones, which is a mistake. Model a second
    /// room as another service or as more capacity.
    fn judge_overlaps(
        &self,
        state: &State,
        mut known: impl Iterator<Item = AgendaId>,
    ) -> Result<(), Refusal> {
        let overlap = known.find(|id| {
            let agenda = state.agendas.get(u64::from(id.0));
            agenda.is_some_and(|agenda| {
                let meets = |index| {
                    let slot = agenda.shape.opening(index);
                    !agenda.is_dropped(index) && self.shape.meets(slot.start, slot.end)
                };
                // A weekly agenda retains days that were removed from the schedule.
                self.shape.overlaps(&agenda.shape)
                    && (!agenda.is_weekly() || agenda.slots().any(meets))
            })
        });
        overlap.map_or(Ok(()), |agenda| Err(Refusal::AgendaOverlaps { agenda }))
    }
}
