//! Apply what staff recorded without a connection, and settle what could not be applied.
//!
//! The ledger records each entry's number instead of relying on request IDs, because a retry can
//! come days later and from another login. An entry that cannot be applied is stored as a
//! conflict, so that the device can delete its copy and colleagues can see it.

use super::arrive::Arrive;
use super::hold::{Hold, HoldOrBook};
use super::no_show::NoShow;
use crate::limits::{
    OFFLINE_ENTRIES_MAX, OFFLINE_ENTRIES_PER_FACILITY_MAX, OFFLINE_ENTRY_RETENTION_SECONDS,
    REASON_BYTES_MAX,
};
use crate::model::{
    BedCount, CommitmentId, Ending, FacilityId, OfflineEntry, OfflineKind,
    OfflineProblem as Problem, OfflineRecord, PersonId, Place, ServiceId, Status, Text, VisitFlags,
    VisitOptions,
};
use crate::operations::beds::count_beds::CountBeds;
use crate::state::ApplyContext;
use crate::{Done, EventKind, Rejection};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Applies an entry at the time at which it happened, or else puts it on its facility's worklist.
/// Either way the entry is recorded, so that a repetition from any login changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct RecordOfflineEntry {
    /// The entry.
    pub entry: OfflineEntry,
    /// Why the gateway already knows that the entry cannot be applied.
    pub problem: Option<Problem>,
    /// The patient, if known.
    pub person: Option<PersonId>,
    /// What reception typed about a walk-in who was not identified.
    pub note: Text<REASON_BYTES_MAX>,
    /// A walk-in's candidate slots, best first.
    pub slots: Vec<Place>,
    /// The beds of a count.
    pub beds: Option<BedCount>,
}

impl RecordOfflineEntry {
    /// Rejections, in order: [`Rejection::UnknownFacility`], [`Rejection::RequestReused`] for the
    /// number of another device's entry, [`Rejection::TooManyOfflineEntries`]. Idempotent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let entry = self.entry;
        context.state.facilities.get(entry.facility.0.into()).ok_or(Rejection::UnknownFacility)?;
        let offline = &context.state.offline;
        match offline.record(entry.id) {
            Some(record) if record.entry.device == entry.device => return Ok(Done::Empty),
            Some(_) => return Err(Rejection::RequestReused),
            None => {}
        }
        if offline.count() >= OFFLINE_ENTRIES_MAX
            || offline.count_of(entry.facility) >= OFFLINE_ENTRIES_PER_FACILITY_MAX
        {
            return Err(Rejection::TooManyOfflineEntries);
        }

        let problem = self.carry_out(context).err();
        if problem.is_some() {
            let person = self.person;
            let note = self.note.clone();
            let record = OfflineRecord { entry, problem, closed: None, person, note };
            context.state.offline.put_record(record);
        }
        context.put_offline_entry(entry, problem, problem.is_some());
        Ok(Done::Empty)
    }

    /// Changes the booking or the ward, or else changes nothing and returns why.
    fn carry_out(&self, context: &mut ApplyContext<'_>) -> Result<(), Problem> {
        let OfflineEntry { facility, device, kind, time, .. } = self.entry;
        let is_possible = time <= context.moment
            && context.moment.seconds_since(time) <= OFFLINE_ENTRY_RETENTION_SECONDS;

        match (kind, self.problem) {
            (OfflineKind::Discarded, _) => Err(Problem::Discarded),
            _ if context.state.offline.device(facility, device).is_none() => {
                Err(Problem::DeviceDisabled)
            }
            (_, Some(problem)) => Err(problem),
            _ if !is_possible => Err(Problem::UnknownTime),
            (OfflineKind::Arrival | OfflineKind::NoShow, _) => self.record_attendance(context),
            (OfflineKind::WalkIn, _) => self.book_walk_in(context),
            (OfflineKind::BedCount, _) => self.count_beds(context),
        }
    }

    fn record_attendance(&self, context: &mut ApplyContext<'_>) -> Result<(), Problem> {
        let OfflineEntry { facility, kind, time, booking, .. } = self.entry;
        let id = booking.ok_or(Problem::Rejected)?;
        let booking = context.state.commitments.get(id.0).ok_or(Problem::Ended)?;
        if matches!(booking.place, Place::Bed(_)) || context.facility_of(id) != Some(facility) {
            return Err(Problem::Rejected);
        }

        let is_arrival = kind == OfflineKind::Arrival;
        match booking.status {
            Status::Booked => {}
            Status::Arrived | Status::Ended(Ending::Fulfilled) if is_arrival => return Ok(()),
            Status::Arrived | Status::Ended(Ending::Fulfilled) => return Err(Problem::Arrived),
            Status::Ended(Ending::NoShow) if is_arrival => return Err(Problem::MarkedAbsent),
            Status::Ended(Ending::NoShow) => return Ok(()),
            Status::Ended(Ending::Cancelled | Ending::Withdrawn) => return Err(Problem::Cancelled),
            Status::Ended(Ending::Transferred) => return Err(Problem::Moved),
            Status::Ended(_) => return Err(Problem::Ended),
            Status::Held => return Err(Problem::Rejected),
        }
        if !is_arrival && time < context.state.slot_start_of(booking.place) {
            return Err(Problem::Rejected);
        }

        let parts = context.state.visit_bookings_in_service(id);
        let mut record = |commitment| {
            if is_arrival {
                Arrive::now(commitment).apply_at(context, Some(time))
            } else {
                NoShow { commitment }.apply(context)
            }
        };
        record(id).map_err(|rejection| problem_of(&rejection))?;
        for part in parts.into_iter().filter(|part| *part != id) {
            // A part that rejects the step appears in the agenda by itself, with its own status.
            record(part).ok();
        }
        Ok(())
    }

    fn book_walk_in(&self, context: &mut ApplyContext<'_>) -> Result<(), Problem> {
        let service = self.own_service(context)?;
        let person = self.person.ok_or(Problem::PatientUnclear)?;
        let is_own = |place: &Place| {
            let Place::Slot(slot) = place else { return false };
            context.state.agendas.get(slot.agenda.0.into()).is_some_and(|it| it.service == service)
        };
        if self.slots.is_empty() || !self.slots.iter().all(is_own) {
            return Err(Problem::NoRoom);
        }

        let flags = VisitFlags { walk_in: true, ..VisitFlags::default() };
        let options = VisitOptions { flags, overbook: true, reject_second_visit: true };
        let hold = Hold {
            visit: Some(Arc::new(options)),
            ..Hold::with_defaults(self.slots.clone(), HoldOrBook::Book, Some(person))
        };
        let first_event = context.events.len();
        let booking = CommitmentId(context.state.next_commitment);
        hold.apply(context).map_err(|rejection| problem_of(&rejection))?;

        // A walk-in's booking includes their arrival, which it dates now.
        let arrived = Some(self.entry.time);
        context.state.commitments.update(booking.0, |it| it.extras_mut().arrived = arrived);
        for event in &mut context.events[first_event..] {
            if let EventKind::Arrived { time, .. } = &mut event.kind {
                *time = arrived;
            }
        }
        Ok(())
    }

    fn count_beds(&self, context: &mut ApplyContext<'_>) -> Result<(), Problem> {
        let OfflineEntry { time, quantity, .. } = self.entry;
        let service = self.own_service(context)?;
        let beds = self.beds.ok_or(Problem::Rejected)?;
        let ward = context
            .state
            .services
            .get(service.0.into())
            .and_then(|it| it.ward.as_ref())
            .ok_or(Problem::Rejected)?;

        // Below level 12, `CountBeds` accepts a count that is a few minutes older than the last.
        if time < ward.last_counted() {
            return Err(Problem::NewerCount);
        }
        let bookings = ward.live.values().filter_map(|id| context.state.commitments.get(id.0));
        if bookings.filter(|it| it.had_arrived_by(time)).count() > beds.occupied as usize {
            return Err(Problem::CountTooLow);
        }

        let count =
            CountBeds { service, beds: Some(beds), available: quantity, counted: Some(time) };
        count.apply(context).map(drop).map_err(|_| Problem::Rejected)
    }

    fn own_service(&self, context: &ApplyContext<'_>) -> Result<ServiceId, Problem> {
        let is_own = |id: &ServiceId| context.facility_of_service(*id) == Some(self.entry.facility);
        self.entry.service.filter(is_own).ok_or(Problem::Rejected)
    }
}

fn problem_of(rejection: &Rejection) -> Problem {
    match rejection {
        _ if rejection.denial().is_some() => Problem::NoLegalBasis,
        _ if super::reception::lacks_room(rejection) => Problem::NoRoom,
        Rejection::SecondVisit { .. }
        | Rejection::HasAnother { .. }
        | Rejection::SlotTwice { .. }
        | Rejection::TooManyVisits { .. } => Problem::OtherVisit,
        _ => Problem::Rejected,
    }
}

/// Takes an entry off the worklist, or puts it back.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SettleOfflineEntry {
    /// The facility whose worklist it is.
    pub facility: FacilityId,
    /// The entry's number.
    pub entry: u64,
    /// Whether to put the entry back.
    pub reopen: bool,
}

impl SettleOfflineEntry {
    /// Rejects with [`Rejection::UnknownOfflineConflict`]. Idempotent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let record = context
            .state
            .offline
            .record(self.entry)
            .filter(|record| {
                let owner = context.state.responsible_facility(record.entry.facility);
                record.problem.is_some() && owner == self.facility
            })
            .ok_or(Rejection::UnknownOfflineConflict)?;

        if record.closed.is_some() == self.reopen {
            context.put_offline_entry(record.entry, record.problem, self.reopen);
        }
        Ok(Done::Empty)
    }
}
