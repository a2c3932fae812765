//! Explains why a visit of a series cannot be booked. The ledger reports only the time of the visit
//! that failed, so the cause is worked out here, using the calendar for holidays and closures.

use crate::errors::ApiError;
use api::time;
use api::v1::{ErrorReason, VisitProblem};
use calendar::{Zone, official_holiday_on};
use ledger::limits::{DAILY_VISITS_MAX, SAME_DAY_SECONDS};
use ledger::model::{Agenda, Booker, CommitmentId, Moment, PersonId, Place, Service, Status};
use ledger::{Rejection, View};

/// The visits that a request for a series asks for, with the ledger view from before the request.
pub(crate) struct RequestedVisits<'a> {
    pub view: &'a View,
    pub service: &'a Service,
    pub zone: Zone,
    /// The start of the first visit.
    pub first_start: Moment,
    pub person: Option<PersonId>,
    pub booker: Booker,
    pub now: Moment,
    /// The bookings that the request moves. They do not count as conflicts.
    pub moving: &'a [CommitmentId],
}

impl RequestedVisits<'_> {
    /// If `error` is a `SeriesBroken` rejection, adds the reason why the failing visit cannot be
    /// booked. Other errors are returned unchanged.
    pub fn explain(&self, error: ApiError) -> ApiError {
        let (ApiError::Rejected(Rejection::SeriesBroken { starts })
        | ApiError::RejectedInZone(Rejection::SeriesBroken { starts }, _)) = error
        else {
            return error;
        };
        let cause = self.problem(starts).as_str_name().trim_start_matches("VISIT_PROBLEM_");
        ApiError::with_metadata(
            ErrorReason::SeriesBroken,
            &[("starts", &time::text(starts)), ("cause", &cause), ("timeZone", &self.zone)],
        )
    }

    /// Returns why the visit that starts at `start` cannot be booked. Conflicts with the patient's
    /// other bookings are checked last, as in the ledger. Such a conflict is therefore revealed
    /// only after the ledger has checked the caller's legal basis.
    pub fn problem(&self, start: Moment) -> VisitProblem {
        match self.cause(start) {
            // Another request took the slot after this view was read.
            VisitProblem::NotBooked => VisitProblem::Full,
            problem => problem,
        }
    }

    /// Like [`Self::problem`], but returns [`VisitProblem::NotBooked`] if the view shows none.
    pub fn cause(&self, start: Moment) -> VisitProblem {
        let agendas = self.service.agendas.iter().filter_map(|id| self.view.agenda(*id));
        let slots = agendas.filter_map(|agenda| {
            let index = agenda.slots_between(start, Moment::MAX).next()?;
            let exists = agenda.shape.slot_start(index) == start && !agenda.is_dropped(index);
            exists.then_some((agenda, index))
        });
        // If several slots start at this time, report the problem of the one that passed the most
        // checks.
        let furthest = slots.map(|(agenda, index)| self.slot_problem(agenda, index)).max();
        match furthest {
            _ if start <= self.now => VisitProblem::Past,
            Some(problem) => problem,
            None => day_problem(self.view, self.service, self.zone, start),
        }
    }

    fn slot_problem(&self, agenda: &Agenda, index: u16) -> VisitProblem {
        let slot = agenda.shape.planned_slot(index);
        let booker = Booker { is_follow_up: slot.start > self.first_start, ..self.booker };
        let others = agenda.taken.live().iter();
        let taken = others
            .filter(|(id, slot_index)| *slot_index == index && !self.moving.contains(id))
            .count();
        if agenda.is_blocked(index) {
            return VisitProblem::Closed;
        } else if taken >= agenda.capacity(index).into() {
            return VisitProblem::Full;
        } else if !agenda.quota_admits(index, booker, self.now) {
            return VisitProblem::OtherQuota;
        } else if agenda.is_practitioner_busy(index) {
            return VisitProblem::PractitionerBusy;
        }
        let owned =
            self.person.into_iter().flat_map(|person| self.view.live_commitments_of_person(person));
        let mut same_day = 0;
        for id in owned.filter(|id| !self.moving.contains(id)) {
            let visit = self.view.commitment(id).filter(|visit| visit.status != Status::Held);
            let Some(Place::Slot(other)) = visit.map(|visit| visit.place) else { continue };
            let Some(other_agenda) = self.view.agenda(other.agenda) else { continue };
            let time = other_agenda.shape.planned_slot(other.index);
            if time.start < slot.end && slot.start < time.end {
                return VisitProblem::PatientBusy;
            }
            let is_close = time.start.seconds().abs_diff(slot.start.seconds()) < SAME_DAY_SECONDS;
            same_day += usize::from(is_close && other_agenda.service == agenda.service);
        }
        if same_day >= DAILY_VISITS_MAX {
            VisitProblem::TooManyVisits
        } else {
            VisitProblem::NotBooked
        }
    }
}

/// Returns why the schedule has no slot at this time.
pub(crate) fn day_problem(
    view: &View,
    service: &Service,
    zone: Zone,
    start: Moment,
) -> VisitProblem {
    let Some(timetable) = &service.timetable else { return VisitProblem::NoSlot };
    let local = zone.to_local(start);
    let day = local.date.day_number();
    let minute = local.time.second_of_day() / 60;
    let own_holidays = view.holidays_at(service.facility);
    let is_holiday = official_holiday_on(local.date).is_some()
        || own_holidays.iter().any(|entry| entry.day == day);
    let mut closures = timetable.schedule.all_closures();
    let is_closed = closures.any(|entry| {
        let from = u32::from(entry.from_minute);
        let until = u32::from(entry.until_minute);
        (entry.first..=entry.last).contains(&day)
            && from <= minute
            && (minute < until || until <= from)
    });
    if start >= timetable.horizon.until {
        VisitProblem::BeyondHorizon
    } else if is_closed {
        VisitProblem::Closed
    } else if is_holiday && timetable.schedule.shifts.iter().any(|shift| !shift.on_holidays) {
        VisitProblem::Holiday
    } else {
        VisitProblem::NoSlot
    }
}
