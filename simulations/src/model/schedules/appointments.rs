//! Appointments: attendance confirmation, waiting lists and series.

use super::agendas::slot_span;
use crate::model::places::lacks_legal_basis;
use crate::model::{Commitment, Model};
use ledger::limits::{
    SERIES_VISITS_MAX, WAITING_ENTRIES_MAX, WAITING_ENTRIES_TRIED_MAX, WAITING_HOLD_SECONDS,
    WAITING_SECONDS_MAX,
};
use ledger::model::{
    Action, Booker, CommitmentId, Ending, PersonId, Place, Role, ServiceId, ServiceKind, Status,
    WaitingEntry,
};
use ledger::operations::{
    Attend, BookSeries, Hold, HoldOrBook, JoinWaiting, LeaveWaiting, OfferPlace, SetModality,
};
use ledger::{Done, Limit, Rejection};

impl Model {
    pub(crate) fn confirm_attendance(&mut self, operation: &Attend) -> Result<Done, Rejection> {
        let confirmed_at = self
            .upcoming_booking(operation.commitment)?
            .extras
            .attendance_confirmed_at
            .or(Some(self.moment));
        self.change_commitment(operation.commitment, |item| {
            item.extras.attendance_confirmed_at = confirmed_at
        });
        Ok(Done::Empty)
    }

    pub(crate) fn set_modality(&mut self, operation: &SetModality) -> Result<Done, Rejection> {
        let staff = [Role::Desk, Role::Facility, Role::Operator];
        self.author.filter(|item| staff.contains(&item.role)).ok_or(Rejection::RoleMissing)?;
        let booking = self.live_booking(operation.commitment)?;
        let visit = |id: &CommitmentId| {
            let Place::Slot(slot) = self.commitments.get(id)?.place else { return None };
            let agenda = self.agendas.get(&slot.agenda)?;
            let kind = self.services[&agenda.service].profile.kind;
            Some((slot_span(&agenda.shape, slot.index.into()), kind))
        };
        let (own, _) = visit(&operation.commitment).ok_or(Rejection::NotRemote)?;
        let is_specialist = |id: &CommitmentId| {
            visit(id).is_some_and(|((from, until), kind)| {
                from < own.1 && own.0 < until && matches!(kind, ServiceKind::Teleconsultation(_))
            })
        };
        let id = booking
            .group(operation.commitment)
            .into_iter()
            .find(is_specialist)
            .ok_or(Rejection::NotRemote)?;
        if !self.commitments[&id].status.is_live() {
            return Err(Rejection::AlreadyEnded);
        }

        let service = |id: &CommitmentId| self.service_of(self.commitments[id].place);
        let mut parts = if self.level.0 >= 11 { self.visit_of(id) } else { vec![id] };
        parts.retain(|part| {
            service(part) == service(&id) && self.commitments[part].status.is_live()
        });
        parts.sort_by_key(|part| self.slot_start_or_zero(self.commitments[part].place));

        let mut after = self.clone();
        for part in parts {
            after.change_commitment(part, |it| it.extras.modality = Some(operation.modality));
            after.set_basis(part, after.recheck_basis(part, Action::Book)?);
        }
        *self = after;
        Ok(Done::Empty)
    }

    pub(crate) fn upcoming_booking(&self, id: CommitmentId) -> Result<Commitment, Rejection> {
        let booking = self.live_booking(id)?;
        let now = self.moment;
        match booking.place {
            Place::Bed(_) => Err(Rejection::WrongKind),
            _ if booking.status == Status::Arrived => Err(Rejection::AlreadyArrived),
            Place::Slot(slot) if self.agendas[&slot.agenda].slot_start(slot.index) <= now => {
                Err(Rejection::SlotBegun)
            }
            place if self.is_blocked(place) => Err(Rejection::Blocked),
            Place::Slot(_) => Ok(booking),
        }
    }

    pub(crate) fn join_waiting_list(&mut self, operation: &JoinWaiting) -> Result<Done, Rejection> {
        let JoinWaiting { service, person, earliest, latest, hours } = operation.clone();
        let since = self.moment;
        let author =
            self.author.filter(|item| item.role != Role::Auditor).ok_or(Rejection::RoleMissing)?;
        let mut list = self.appointment_service(service)?.waiting_list.clone();
        self.check_named_person(Some(person))?;
        let patient = self.patient_to_check(Some(person))?;
        self.check_alive_before_basis(Some(person))?;
        if let Some(patient) = patient {
            self.authorise(patient, &self.access_request(Place::Bed(service), Action::Book, 0))?;
        }
        self.check_alive(Some(person))?;
        let position = self.waiting_position(service, person).unwrap_or(list.len());
        match list.get(position) {
            Some(entry) => self.check_entry_owner(service, entry)?,
            None if self.needs_doctors_order(service) => return Err(Rejection::OrderRequired),
            None if position == WAITING_ENTRIES_MAX => {
                return Err(Rejection::OutOfBounds { bound: Limit::Waiters });
            }
            None => list.push(WaitingEntry {
                person,
                author,
                since,
                earliest,
                latest,
                offered: Vec::new(),
                hold: None,
                hours: hours.clone(),
            }),
        }
        list[position].earliest = earliest;
        list[position].hours = hours;
        list[position].latest = latest.min(since.plus_seconds(WAITING_SECONDS_MAX));
        if list[position].latest <= list[position].earliest_offer_start(since) {
            return Err(Rejection::OutOfBounds { bound: Limit::WaitingTime });
        }
        let entry = list[position].clone();
        *self.waiting_list_mut(service) = list;
        self.release_unwanted_offer(&entry);
        Ok(Done::Empty)
    }

    pub(crate) fn leave_waiting_list(
        &mut self,
        operation: &LeaveWaiting,
    ) -> Result<Done, Rejection> {
        let service = self.services.get(&operation.service).ok_or(Rejection::UnknownService)?;
        self.check_named_person(Some(operation.person))?;
        let position = self
            .waiting_position(operation.service, operation.person)
            .ok_or(Rejection::NotWaiting)?;
        let entry = &service.waiting_list[position];
        let is_active = self.check_alive(Some(entry.person)).is_ok()
            && self.resolve_person(entry.person) != Err(Rejection::PersonErased);
        let hold = self.offered_hold(entry);
        let access = self.access_request(Place::Bed(operation.service), Action::Book, 0);
        let patient = self.patient_to_check(Some(entry.person)).ok().flatten();
        let denial = patient.and_then(|patient| self.authorise(patient, &access).err());
        let lawful = self.level.0 < 6 || !denial.as_ref().is_some_and(lacks_legal_basis);
        let wants = !entry.is_exhausted(self.moment)
            && entry.earliest_offer_start(self.moment)
                < self.offer_start_limit(operation.service, entry);
        if hold.is_some() || (is_active && lawful && service.open && wants) {
            self.check_entry_owner(operation.service, entry)?;
        }
        hold.into_iter().for_each(|hold| self.end_commitment(hold, Ending::Released));
        let entry = self.waiting_list_mut(operation.service).remove(position);
        self.touch_details(Some(entry.person));
        Ok(Done::Empty)
    }

    pub(crate) fn offer_place(&mut self, operation: &OfferPlace) -> Result<Done, Rejection> {
        let Place::Slot(slot) = operation.place else { return Err(Rejection::NotWaiting) };
        let agenda = self
            .agendas
            .get(&slot.agenda)
            .filter(|item| item.has_slot(slot.index))
            .ok_or(Rejection::NotWaiting)?;
        let service = agenda.service;
        let begins = agenda.slot_start(slot.index);
        let position =
            self.waiting_position(service, operation.person).ok_or(Rejection::NotWaiting)?;
        let entry = &self.services[&service].waiting_list[position];
        if begins < entry.earliest_offer_start(self.moment)
            || begins >= self.offer_start_limit(service, entry)
            || self.offer_precedes_result(service, entry, operation.place)
            || !entry.suits(begins)
            || entry.is_exhausted(self.moment)
            || entry.offered.contains(&operation.place)
            || self.offered_hold(entry).is_some()
        {
            return Err(Rejection::NotWaiting);
        }
        self.author = Some(entry.author);
        let terms = HoldOrBook::Hold { seconds: WAITING_HOLD_SECONDS };
        let granted = self.grant_places(
            &Hold::with_defaults(vec![operation.place], terms, Some(operation.person)),
            None,
        )?;
        let entry = &mut self.waiting_list_mut(service)[position];
        entry.offered.push(operation.place);
        entry.hold = Some(granted.first);
        Ok(Done::Granted(granted))
    }

    /// Offers a freed slot, as part of the same command, to the first waiting patient who did not
    /// ignore their last offer.
    pub(crate) fn offer_freed_slot(&mut self, place: Place) {
        if self.level.0 < 7 {
            return;
        }
        let Some(service) = self.service_of(place) else { return };
        let caller = (self.author, std::mem::take(&mut self.caller));
        let mut tried = 0;
        for entry in self.services[&service].waiting_list.clone() {
            let last = entry.hold.map(|hold| self.commitments.get(&hold).map(|item| item.status));
            if last.is_some_and(|last| last != Some(Status::Ended(Ending::Released))) {
                continue;
            }
            match self.offer_place(&OfferPlace { place, person: entry.person }) {
                Err(Rejection::NotWaiting) => {}
                Err(_) if tried + 1 < WAITING_ENTRIES_TRIED_MAX => tried += 1,
                _ => break,
            }
        }
        (self.author, self.caller) = caller;
    }

    pub(crate) fn book_series(&mut self, operation: &BookSeries) -> Result<Done, Rejection> {
        self.appointment_service(operation.service)?;
        if self.needs_doctors_order(operation.service) {
            return Err(Rejection::OrderRequired);
        }
        if operation.starts.is_empty() || operation.starts.len() > SERIES_VISITS_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Visits });
        }
        let mut after = self.clone();
        let mut booked = 0;
        for (index, &starts) in operation.starts.iter().enumerate() {
            let mut free = after.free_slots_at(operation.service, starts, operation.practitioner);
            let booker = Booker { is_follow_up: index > 0, ..self.booker() };
            free.retain(|place| after.check_capacity_for(booker, *place, &[], false).is_ok());
            let tried = (!free.is_empty() && starts > self.moment).then(|| {
                after.grant_as_booker(
                    booker,
                    &Hold::with_defaults(free, HoldOrBook::Book, operation.person),
                    None,
                )
            });
            match tried.unwrap_or(Err(Rejection::Taken)) {
                Ok(_) => booked += 1 << index,
                Err(
                    Rejection::Taken
                    | Rejection::SlotTwice { .. }
                    | Rejection::HasAnother { .. }
                    | Rejection::TooManyVisits { .. },
                ) => {
                    operation
                        .best_effort
                        .then_some(())
                        .ok_or(Rejection::SeriesBroken { starts })?;
                }
                Err(rejection) => return Err(rejection),
            }
        }
        if booked == 0 {
            return Err(Rejection::SeriesBroken { starts: operation.starts[0] });
        }
        let first = CommitmentId(self.next_commitment);
        if self.level.0 >= 9 {
            let visits = (first.0..after.next_commitment).map(CommitmentId);
            visits.clone().for_each(|id| {
                after.change_commitment(id, |item| item.extras.series = Some(first))
            });
            visits.for_each(|id| after.on_direct_booking(id));
        }
        *self = after;
        Ok(Done::Series { first, booked })
    }

    pub(crate) fn waiting_list_mut(&mut self, service: ServiceId) -> &mut Vec<WaitingEntry> {
        &mut self.services.get_mut(&service).expect("the service exists").waiting_list
    }

    pub(crate) fn waiting_position(&self, service: ServiceId, person: PersonId) -> Option<usize> {
        let people = || self.services[&service].waiting_list.iter().map(|entry| entry.person);
        let same = |item| {
            self.resolve_person(item).is_ok()
                && self.resolve_person(item) == self.resolve_person(person)
        };
        people().position(|item| item == person).or_else(|| people().position(same))
    }

    pub(crate) fn offered_hold(&self, entry: &WaitingEntry) -> Option<CommitmentId> {
        let hold = self.commitments.get(&entry.hold?)?;
        if hold.status == Status::Held && self.moment < hold.deadline { entry.hold } else { None }
    }

    /// Checks that the caller may change a waiting-list entry. This accepts any caller who acts for
    /// a person, so first check that the person is the entry's patient.
    fn check_entry_owner(&self, service: ServiceId, entry: &WaitingEntry) -> Result<(), Rejection> {
        let caller = self.author.ok_or(Rejection::NotYours)?;
        let caller_facility = self.caller.facility;
        match caller.role {
            _ if caller == entry.author || self.caller.person.is_some() => Ok(()),
            Role::Facility
                if caller_facility.is_none_or(|at| at == self.services[&service].facility) =>
            {
                Ok(())
            }
            Role::Operator => Ok(()),
            _ => Err(Rejection::NotYours),
        }
    }
}
