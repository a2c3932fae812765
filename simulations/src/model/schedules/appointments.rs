//! Appointments: attendance confirmation, waiting lists and series.

use super::agendas::span;
use crate::model::places::is_unlawful;
use crate::model::{Commitment, Model};
use ledger::limits::{
    SERIES_VISITS_MAX, WAITER_HOLD_SECONDS, WAITERS_MAX, WAITERS_TRIED_MAX, WAITING_SECONDS_MAX,
};
use ledger::model::{
    Booker, CommitmentId, Deed, Ending, PersonId, Place, Role, ServiceId, ServiceKind, Status,
    Waiter,
};
use ledger::operations::{
    Attend, BookSeries, Hold, JoinWaiting, LeaveWaiting, OfferPlace, SetModality, Terms,
};
use ledger::{Bound, Done, Refusal};

impl Model {
    pub(crate) fn attend(&mut self, act: &Attend) -> Result<Done, Refusal> {
        let said = self.upcoming(act.commitment)?.rare.attending.0.or(Some(self.moment));
        self.change(act.commitment, |one| one.rare.attending.0 = said);
        Ok(Done::Plain)
    }

    pub(crate) fn set_modality(&mut self, act: &SetModality) -> Result<Done, Refusal> {
        let staff = [Role::Desk, Role::Facility, Role::Operator];
        self.author.filter(|one| staff.contains(&one.role)).ok_or(Refusal::RoleMissing)?;
        let booking = self.booked(act.commitment)?;
        let visit = |id: &CommitmentId| {
            let Place::Slot(slot) = self.commitments.get(id)?.place else { return None };
            let agenda = self.agendas.get(&slot.agenda)?;
            let kind = self.services[&agenda.service].profile.kind;
            Some((span(&agenda.shape, slot.index.into()), kind))
        };
        let (own, _) = visit(&act.commitment).ok_or(Refusal::NotRemote)?;
        let is_specialist = |id: &CommitmentId| {
            visit(id).is_some_and(|((from, until), kind)| {
                from < own.1 && own.0 < until && matches!(kind, ServiceKind::Teleconsultation(_))
            })
        };
        let id = booking.together(act.commitment).into_iter().find(is_specialist);
        let id = id.ok_or(Refusal::NotRemote)?;
        if !self.commitments[&id].status.is_live() {
            return Err(Refusal::AlreadyEnded);
        }
        let mut after = self.clone();
        after.change(id, |one| one.rare.modality.0 = Some(act.modality));
        after.rest(id, after.goes_on(id, Deed::Book)?);
        *self = after;
        Ok(Done::Plain)
    }

    pub(crate) fn upcoming(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let (booking, now) = (self.booked(id)?, self.moment);
        match booking.place {
            Place::Bed(_) => Err(Refusal::WrongKind),
            _ if booking.status == Status::Arrived => Err(Refusal::AlreadyArrived),
            Place::Slot(slot) if self.agendas[&slot.agenda].begins(slot.index) <= now => {
                Err(Refusal::SlotBegun)
            }
            place if self.is_blocked(place) => Err(Refusal::Blocked),
            Place::Slot(_) => Ok(booking),
        }
    }

    pub(crate) fn join_waiting(&mut self, act: &JoinWaiting) -> Result<Done, Refusal> {
        let (JoinWaiting { service, person, earliest, latest }, since) = (act.clone(), self.moment);
        let author =
            self.author.filter(|one| one.role != Role::Auditor).ok_or(Refusal::RoleMissing)?;
        let mut list = self.clinic(service)?.waiters.clone();
        self.judge_named(Some(person))?;
        let patient = self.patient(Some(person))?;
        self.is_alive(Some(person))?;
        if let Some(patient) = patient {
            self.permit(patient, &self.wish(Place::Bed(service), Deed::Book, 0))?;
        }
        let turn = self.turn_of(service, person).unwrap_or(list.len());
        match list.get(turn) {
            Some(waiter) => self.speaks_for(service, waiter)?,
            None if turn == WAITERS_MAX => {
                return Err(Refusal::OutOfBounds { bound: Bound::Waiters });
            }
            None => list.push(Waiter {
                person,
                author,
                since,
                earliest,
                latest,
                offered: Vec::new(),
                hold: None,
            }),
        }
        list[turn].earliest = earliest;
        list[turn].latest = latest.min(since.plus_seconds(WAITING_SECONDS_MAX));
        if list[turn].latest <= list[turn].wants_from(since) {
            return Err(Refusal::OutOfBounds { bound: Bound::WaitingTime });
        }
        *self.waiters(service) = list;
        Ok(Done::Plain)
    }

    pub(crate) fn leave_waiting(&mut self, act: &LeaveWaiting) -> Result<Done, Refusal> {
        let service = self.services.get(&act.service).ok_or(Refusal::UnknownService)?;
        self.judge_named(Some(act.person))?;
        let turn = self.turn_of(act.service, act.person).ok_or(Refusal::NotWaiting)?;
        let waiter = &service.waiters[turn];
        let lives = self.is_alive(Some(waiter.person)).is_ok()
            && self.who(waiter.person) != Err(Refusal::PersonErased);
        let hold = self.held_for_waiter(waiter);
        let wish = self.wish(Place::Bed(act.service), Deed::Book, 0);
        let patient = self.patient(Some(waiter.person)).ok().flatten();
        let against = patient.and_then(|patient| self.permit(patient, &wish).err());
        let lawful = self.level.0 < 6 || !against.as_ref().is_some_and(is_unlawful);
        let wants = !waiter.is_spent(self.moment)
            && waiter.wants_from(self.moment) < self.wanted_until(act.service, waiter);
        if hold.is_some() || (lives && lawful && service.open && wants) {
            self.speaks_for(act.service, waiter)?;
        }
        hold.into_iter().for_each(|hold| self.end(hold, Ending::Released));
        self.waiters(act.service).remove(turn);
        Ok(Done::Plain)
    }

    pub(crate) fn offer_place(&mut self, act: &OfferPlace) -> Result<Done, Refusal> {
        let Place::Slot(slot) = act.place else { return Err(Refusal::NotWaiting) };
        let agenda = self.agendas.get(&slot.agenda).filter(|one| one.has(slot.index));
        let agenda = agenda.ok_or(Refusal::NotWaiting)?;
        let (service, begins) = (agenda.service, agenda.begins(slot.index));
        let turn = self.turn_of(service, act.person).ok_or(Refusal::NotWaiting)?;
        let waiter = &self.services[&service].waiters[turn];
        if begins < waiter.wants_from(self.moment)
            || begins >= self.wanted_until(service, waiter)
            || waiter.is_spent(self.moment)
            || waiter.offered.contains(&act.place)
            || self.held_for_waiter(waiter).is_some()
        {
            return Err(Refusal::NotWaiting);
        }
        self.author = Some(waiter.author);
        let terms = Terms::Hold { seconds: WAITER_HOLD_SECONDS };
        let granted =
            self.grant_places(&Hold::plain(vec![act.place], terms, Some(act.person)), None)?;
        let waiter = &mut self.waiters(service)[turn];
        waiter.offered.push(act.place);
        waiter.hold = Some(granted.first);
        Ok(Done::Granted(granted))
    }

    /// Offers a freed slot, in the same commit, to the first waiting patient who did not ignore
    /// their last offer.
    pub(crate) fn offer_freed(&mut self, place: Place) {
        let Some(service) = self.service_of(place).filter(|_| self.level.0 >= 7) else { return };
        let (asks, mut tried) = ((self.author, std::mem::take(&mut self.presence)), 0);
        for waiter in self.services[&service].waiters.clone() {
            let last = waiter.hold.map(|hold| self.commitments.get(&hold).map(|one| one.status));
            if last.is_some_and(|last| last != Some(Status::Ended(Ending::Released))) {
                continue;
            }
            match self.offer_place(&OfferPlace { place, person: waiter.person }) {
                Err(Refusal::NotWaiting) => {}
                Err(_) if tried + 1 < WAITERS_TRIED_MAX => tried += 1,
                _ => break,
            }
        }
        (self.author, self.presence) = asks;
    }

    pub(crate) fn book_series(&mut self, act: &BookSeries) -> Result<Done, Refusal> {
        self.clinic(act.service)?;
        if act.starts.is_empty() || act.starts.len() > SERIES_VISITS_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Visits });
        }
        let (mut after, mut booked) = (self.clone(), 0);
        for (index, &starts) in act.starts.iter().enumerate() {
            let mut free = after.untaken_at(act.service, starts, act.practitioner.0);
            let booker = Booker { follows: index > 0, ..self.booker() };
            free.retain(|place| after.room_for(booker, *place, &[], false).is_ok());
            let tried = (!free.is_empty() && starts > self.moment)
                .then(|| after.grant_as(booker, &Hold::plain(free, Terms::Book, act.person), None));
            match tried.unwrap_or(Err(Refusal::Taken)) {
                Ok(_) => booked += 1 << index,
                Err(
                    Refusal::Taken
                    | Refusal::SlotTwice { .. }
                    | Refusal::HasAnother { .. }
                    | Refusal::TooManyVisits { .. },
                ) => {
                    act.best_effort.then_some(()).ok_or(Refusal::SeriesBroken { starts })?;
                }
                Err(refusal) => return Err(refusal),
            }
        }
        if booked == 0 {
            return Err(Refusal::SeriesBroken { starts: act.starts[0] });
        }
        let first = CommitmentId(self.next_commitment);
        let visits =
            (first.0..after.next_commitment).map(CommitmentId).filter(|_| self.level.0 >= 9);
        visits.clone().for_each(|id| after.change(id, |one| one.rare.series.0 = Some(first)));
        visits.for_each(|id| after.booked_directly(id));
        *self = after;
        Ok(Done::Series { first, booked })
    }

    pub(crate) fn waiters(&mut self, service: ServiceId) -> &mut Vec<Waiter> {
        &mut self.services.get_mut(&service).expect("the service exists").waiters
    }

    pub(crate) fn turn_of(&self, service: ServiceId, person: PersonId) -> Option<usize> {
        let people = || self.services[&service].waiters.iter().map(|waiter| waiter.person);
        let same = |one| self.who(one).is_ok() && self.who(one) == self.who(person);
        people().position(|one| one == person).or_else(|| people().position(same))
    }

    pub(crate) fn held_for_waiter(&self, waiter: &Waiter) -> Option<CommitmentId> {
        let hold = self.commitments.get(&waiter.hold?)?;
        waiter.hold.filter(|_| hold.status == Status::Held && self.moment < hold.deadline)
    }

    /// Checks that the caller may act for a waiting-list entry. A person in the caller context was
    /// already checked to be this one.
    fn speaks_for(&self, service: ServiceId, waiter: &Waiter) -> Result<(), Refusal> {
        let (asks, office) = (self.author.ok_or(Refusal::NotYours)?, self.presence.facility.0);
        match asks.role {
            _ if asks == waiter.author || self.presence.person.0.is_some() => Ok(()),
            Role::Facility if office.is_none_or(|at| at == self.services[&service].facility) => {
                Ok(())
            }
            Role::Operator => Ok(()),
            _ => Err(Refusal::NotYours),
        }
    }
}
