//! Book a series of visits: dialysis, prenatal care, rehabilitation.

use crate::limits::{CANDIDATES_MAX, PENDING_VISIT_SECONDS_MAX, SERIES_VISITS_MAX};
use crate::model::{
    Booker, CommitmentId, Feature, Moment, PendingSeries, PersonId, Place, Role, SeriesOptions,
    Service, ServiceId, SlotId, VisitFlags, VisitOptions,
};
use crate::operations::{Hold, HoldOrBook};
use crate::state::{ApplyContext, State};
use crate::{Done, Limit, Rejection, ScheduleEvent};
use alloc::sync::Arc;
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
    #[added(PractitionerResources)]
    pub practitioner: Option<u32>,
    /// The options of staff.
    #[added(PendingVisits)]
    pub options: Option<SeriesOptions>,
}

impl BookSeries {
    /// Rejections, in order: those of [`State::require_open_clinic`],
    /// [`Rejection::RoleMissing`] for options without a staff login,
    /// [`Rejection::OrderRequired`], [`Rejection::OutOfBounds`], [`Rejection::SecondVisit`];
    /// then, for the first failing visit, [`Rejection::SeriesBroken`] if it has no free slot or
    /// conflicts with another booking, or any other rejection of a [`Hold`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let service = context.state.require_open_clinic(self.service)?;
        if self.options.is_some() && context.author.is_none_or(|it| it.role == Role::Citizen) {
            return Err(Rejection::RoleMissing);
        }
        if service.intake.needs_order_from(context.booker()) {
            return Err(Rejection::OrderRequired);
        }
        if !(1..=SERIES_VISITS_MAX).contains(&self.starts.len()) {
            return Err(Rejection::OutOfBounds { bound: Limit::Visits });
        }
        if let Some(person) = self.person
            && self.options.is_some_and(|options| options.reject_second_visit)
        {
            let start = self.starts[0];
            context.state.check_no_second_visit(self.service, start, person, context.moment)?;
        }

        // Each visit is checked against the earlier visits, so write them one by one and roll all
        // of them back on a rejection.
        context.atomically(|context| self.book(context))
    }

    fn book(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let first = CommitmentId(context.state.next_commitment);
        let mut booked = 0_u64;
        let mut pending = self.empty_pending_series(context, first)?;
        for (index, &starts) in self.starts.iter().enumerate() {
            if let Some(pending) = &mut pending
                && context.state.is_beyond_horizon(self.service, starts)
                && starts <= context.moment.plus_seconds(PENDING_VISIT_SECONDS_MAX)
            {
                pending.starts.push(starts);
                continue;
            }

            let visit = SeriesVisit {
                service: self.service,
                person: self.person,
                practitioner: self.practitioner,
                is_follow_up: index > 0,
                silent: self.options.is_some_and(|options| options.silent),
            };
            match visit.book(context, starts) {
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
        if let Some(pending) = pending.filter(|it| !it.starts.is_empty()) {
            context.store_pending_series(pending);
        }
        Ok(Done::Series { first, booked })
    }

    /// Returns the record for the visits beyond the horizon, unless they cannot be left pending.
    fn empty_pending_series(
        &self,
        context: &ApplyContext<'_>,
        series: CommitmentId,
    ) -> Result<Option<PendingSeries>, Rejection> {
        let (Some(options), Some(person), Some(author)) =
            (self.options, self.person, context.author)
        else {
            return Ok(None);
        };
        if !options.book_later || !context.state.has_room_for_pending_series(person) {
            return Ok(None);
        }

        Ok(Some(PendingSeries {
            person,
            series,
            service: self.service,
            facility: context.state.require_open_clinic(self.service)?.facility,
            practitioner: self.practitioner,
            author,
            origin: context.caller.facility,
            silent: options.silent,
            starts: Vec::new(),
            unbooked: Vec::new(),
            cancelled: None,
        }))
    }
}

/// What one visit of a series needs, apart from its time.
pub(super) struct SeriesVisit {
    pub service: ServiceId,
    pub person: Option<PersonId>,
    pub practitioner: Option<u32>,
    pub is_follow_up: bool,
    pub silent: bool,
}

impl SeriesVisit {
    /// Books the visit at `start`.
    pub fn book(
        &self,
        context: &mut ApplyContext<'_>,
        start: Moment,
    ) -> Result<CommitmentId, Rejection> {
        let booker = Booker { is_follow_up: self.is_follow_up, ..context.booker() };
        let service = context.state.require_open_clinic(self.service)?;
        let mut candidates = free_slots_at(context.state, service, start, self.practitioner);
        candidates.retain(|at| {
            context.state.check_capacity_for(booker, *at, context.moment, 0, false).is_ok()
        });
        if candidates.is_empty() || start <= context.moment {
            return Err(Rejection::Taken);
        }

        let flags = VisitFlags { silent: self.silent, ..VisitFlags::default() };
        let visit = self.silent.then(|| Arc::new(VisitOptions { flags, ..Default::default() }));
        let hold = Hold { visit, ..Hold::with_defaults(candidates, HoldOrBook::Book, self.person) };
        Ok(hold.grant_with_booker(booker, context, None)?.first)
    }
}

impl State {
    /// Whether a service's schedule has yet to open the slots at this time.
    pub(super) fn is_beyond_horizon(&self, service: ServiceId, start: Moment) -> bool {
        let timetable = self.services.get(service.0.into()).and_then(|it| it.timetable.as_ref());
        timetable.is_some_and(|timetable| start >= timetable.horizon.until)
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
