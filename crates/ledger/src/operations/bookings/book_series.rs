//! Book a series of visits: dialysis, prenatal care, rehabilitation.

use crate::limits::{CANDIDATES_MAX, SERIES_VISITS_MAX};
use crate::model::{
    AddedField, Booker, CommitmentId, Feature, Moment, PersonId, Place, Service, ServiceId, SlotId,
};
use crate::operations::{Hold, HoldOrBook};
use crate::state::{ApplyContext, State};
use crate::{Done, Limit, Rejection, ScheduleEvent};
use alloc::vec::Vec;

/// Books several visits at one service in one commit. Each visit is a separate booking, which can
/// later be moved or cancelled alone or together with the following visits.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct BookSeries {
    /// The service.
    pub service: ServiceId,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// The start time of each visit.
    pub starts: Vec<Moment>,
    /// Whether to skip unavailable visits. Otherwise all are booked or none.
    pub best_effort: bool,
    /// The staff number of the preferred practitioner, used if several practitioners have a slot at
    /// the time of a visit.
    #[level(PractitionerResources)]
    pub practitioner: AddedField<u32>,
}

impl BookSeries {
    /// Rejections, in order: those of [`State::require_open_clinic`],
    /// [`Rejection::OrderRequired`], [`Rejection::OutOfBounds`];
    /// then, for the first failing visit, [`Rejection::SeriesBroken`] if it has no free slot or
    /// conflicts with another booking, or any other rejection of a [`Hold`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context.state.require_open_clinic(self.service)?;
        if service.intake.needs_order_from(context.booker()) {
            return Err(Rejection::OrderRequired);
        }
        if !(1..=SERIES_VISITS_MAX).contains(&self.starts.len()) {
            return Err(Rejection::OutOfBounds { bound: Limit::Visits });
        }
        // Each visit is checked against the earlier visits, so write them one by one and roll all
        // of them back on a rejection.
        context.atomically(|context| self.book(context))
    }

    fn book(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let first = CommitmentId(context.state.next_commitment);
        let mut booked = 0_u64;
        for (index, &starts) in self.starts.iter().enumerate() {
            let booker = Booker { is_follow_up: index > 0, ..context.booker() };
            let service = context.state.require_open_clinic(self.service)?;
            let mut candidates = free_slots_at(context.state, service, starts, self.practitioner.0);
            candidates.retain(|at| {
                context.state.check_capacity_for(booker, *at, context.moment, 0, false).is_ok()
            });
            let granted = if candidates.is_empty() || starts <= context.moment {
                Err(Rejection::Taken)
            } else {
                Hold::with_defaults(candidates, HoldOrBook::Book, self.person)
                    .grant_with_booker(booker, context, None)
            };
            match granted {
                Ok(_) => booked |= 1 << index,
                Err(rejection) if is_unavailable(&rejection) => {
                    if !self.best_effort {
                        return Err(Rejection::SeriesBroken { starts });
                    }
                }
                Err(rejection) => return Err(rejection),
            }
        }
        if booked == 0 {
            return Err(Rejection::SeriesBroken { starts: self.starts[0] });
        }
        if context.state.level.supports(Feature::LinkedSeries) {
            let count = booked.count_ones();
            context.apply_schedule_event(ScheduleEvent::SeriesBooked {
                service: self.service,
                first,
                count,
            });
            let visits = (first.0..first.0 + u64::from(count)).map(CommitmentId);
            visits.for_each(|visit| context.on_direct_booking(visit));
        }
        Ok(Done::Series { first, booked })
    }
}

/// Whether a visit was rejected only because of its time, so that it might succeed at another time.
pub(crate) const fn is_unavailable(rejection: &Rejection) -> bool {
    matches!(
        rejection,
        Rejection::Taken
            | Rejection::Blocked
            | Rejection::SlotBegun
            | Rejection::OtherQuota
            | Rejection::PractitionerBusy
            | Rejection::SlotTwice { .. }
            | Rejection::HasAnother { .. }
            | Rejection::TooManyVisits { .. }
    )
}

/// Returns a service's free slots that start at `start`. Slots of the `preferred` practitioner come
/// first.
pub(crate) fn free_slots_at(
    state: &State,
    service: &Service,
    start: Moment,
    preferred: Option<u32>,
) -> Vec<Place> {
    let after = Moment::from_micros(start.micros().saturating_add(1));
    let mut free: Vec<_> = service
        .agendas
        .iter()
        .filter_map(|&agenda| {
            let record = state.agendas.get(u64::from(agenda.0))?;
            let index = record
                .slots_between(start, after)
                .find(|index| record.free_places_ignoring_busy(*index) > 0)?;
            Some(Place::Slot(SlotId { agenda, index }))
        })
        .collect();
    free.sort_by_key(|place| preferred.is_some() && state.practitioner(*place) != preferred);
    free.truncate(CANDIDATES_MAX);
    free
}
