//! Book a series of visits: dialysis, prenatal care, rehabilitation.

use crate::limits::{CANDIDATES_MAX, SERIES_VISITS_MAX};
use crate::model::{
    Added, Booker, CommitmentId, Feature, Moment, PersonId, Place, Service, ServiceId, SlotId,
};
use crate::operations::{Hold, Terms};
use crate::state::{State, Step};
use crate::{Bound, Done, Refusal, Scheduled};
use alloc::vec::Vec;

/// Books visits at one service in one commit. Each is a booking of its own, which can be moved or
/// cancelled alone or with the following ones.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct BookSeries {
    /// The service.
    pub service: ServiceId,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The start time of each visit.
    pub starts: Vec<Moment>,
    /// Whether to skip unavailable visits. Otherwise all are booked or none.
    pub best_effort: bool,
    /// The preferred practitioner, where several have a slot at the time of a visit.
    pub practitioner: Added<u32>,
}

impl BookSeries {
    /// Rejections, in order: those of a [clinic](State::clinic), [`Refusal::OutOfBounds`]; then,
    /// for the first failing visit, [`Refusal::SeriesBroken`] if it has no free slot or conflicts
    /// with another booking, or any other rejection of a [`Hold`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.state.clinic(self.service)?;
        if !(1..=SERIES_VISITS_MAX).contains(&self.starts.len()) {
            return Err(Refusal::OutOfBounds { bound: Bound::Visits });
        }
        // Each visit is checked against the earlier ones, so they are written first and rolled back
        // on rejection.
        step.atomically(|step| self.book(step))
    }

    fn book(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let (first, mut booked) = (CommitmentId(step.state.next_commitment), 0_u64);
        for (index, &starts) in self.starts.iter().enumerate() {
            let booker = Booker { follows: index > 0, ..step.booker() };
            let service = step.state.clinic(self.service)?;
            let mut candidates = free_at(step.state, service, starts, self.practitioner.0);
            candidates.retain(|at| step.state.room_for(booker, *at, step.moment, 0, false).is_ok());
            let granted = if candidates.is_empty() || starts <= step.moment {
                Err(Refusal::Taken)
            } else {
                Hold::plain(candidates, Terms::Book, self.person).grant_as(booker, step, None)
            };
            match granted {
                Ok(_) => booked |= 1 << index,
                Err(refusal) if is_unavailable(&refusal) => {
                    if !self.best_effort {
                        return Err(Refusal::SeriesBroken { starts });
                    }
                }
                Err(refusal) => return Err(refusal),
            }
        }
        if booked == 0 {
            return Err(Refusal::SeriesBroken { starts: self.starts[0] });
        }
        if step.state.level.supports(Feature::LinkedSeries) {
            let count = booked.count_ones();
            step.scheduled(Scheduled::SeriesBooked { service: self.service, first, count });
            let visits = (first.0..first.0 + u64::from(count)).map(CommitmentId);
            visits.for_each(|visit| step.booked_directly(visit));
        }
        Ok(Done::Series { first, booked })
    }
}

/// Whether a visit was rejected because of its time, which another time could fix.
pub(crate) const fn is_unavailable(refusal: &Refusal) -> bool {
    matches!(
        refusal,
        Refusal::Taken
            | Refusal::Blocked
            | Refusal::SlotBegun
            | Refusal::OtherQuota
            | Refusal::PractitionerBusy
            | Refusal::SlotTwice { .. }
            | Refusal::HasAnother { .. }
            | Refusal::TooManyVisits { .. }
    )
}

/// Returns a service's free slots that start at `start`, the preferred practitioner's first.
pub(crate) fn free_at(
    state: &State,
    service: &Service,
    start: Moment,
    preferred: Option<u32>,
) -> Vec<Place> {
    let after = Moment::from_micros(start.micros().saturating_add(1));
    let free = service.agendas.iter().filter_map(|&agenda| {
        let known = state.agendas.get(u64::from(agenda.0))?;
        let index = known.between(start, after).find(|index| known.untaken(*index) > 0)?;
        Some(Place::Slot(SlotId { agenda, index }))
    });
    let mut free: Vec<_> = free.collect();
    free.sort_by_key(|place| preferred.is_some() && state.practitioner(*place) != preferred);
    free.truncate(CANDIDATES_MAX);
    free
}
