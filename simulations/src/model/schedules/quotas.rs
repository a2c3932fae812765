//! Slot quotas, booking at the facility's desk, and overbooking.

use super::agendas::{last_slot_end, slot_span};
use crate::model::{Agenda, Model};
use ledger::limits::REASON_BYTES_MAX;
use ledger::model::{
    Booker, Ending, Place, PlannedSlot, Role, ServiceId, Session, Sessions, SlotId, Text, Weekly,
};

impl Agenda {
    fn session(&self, index: u16) -> Option<&Session> {
        let mut all = self.sessions.iter().flat_map(|all| &all.list);
        all.find(|item| (item.from..item.until).contains(&self.slot_start(index)))
    }

    /// Returns the sessions in `list` that belong to this agenda's practitioners. If sessions have
    /// practitioners and two of them overlap, keeps only the earlier one.
    fn filter_sessions(&self, mut list: Vec<Session>, all: Option<&Sessions>) -> Vec<Session> {
        list.retain(|item| {
            let mut slots = (0..self.slot_count() as u16).filter(|index| self.has_slot(*index));
            let is_plain = item.practitioner.is_none() && self.practitioners.is_empty();
            (is_plain && self.evicted_weeks.is_none())
                || slots.any(|index| {
                    (item.from..item.until).contains(&self.slot_start(index))
                        && self.practitioners.get(&index).copied() == item.practitioner
                })
        });
        list.iter_mut().for_each(|item| item.practitioner = None);
        if all.is_some_and(|all| all.list.iter().any(|item| item.practitioner.is_some())) {
            list.sort_by_key(|item| item.from);
            list.dedup_by(|next, item| next.from < item.until);
        }
        list
    }

    /// Returns a slot's capacity including overbooking. Each slot of a session adds the overbooking
    /// percentage of its capacity to a running total, and gets an extra place whenever that total
    /// reaches another whole place.
    pub(crate) fn slot_capacity(&self, index: u16) -> usize {
        let usual = usize::from(self.shape.capacity);
        let (Some(all), Some(session)) = (&self.sessions, self.session(index)) else {
            return usual;
        };
        let since = self.slot_start(index).seconds_since(session.from);
        let step = u64::from(session.step_seconds);
        let rate = session.weekly.map_or(all.overbooking, |own| own.overbooking);
        let extra = |slots: u64| slots as usize * usual * usize::from(rate) / 100;
        if since.is_multiple_of(step) {
            usual + extra(since / step + 1) - extra(since / step)
        } else {
            usual
        }
    }
}

impl Model {
    pub(crate) fn booker(&self) -> Booker {
        let staff = self.author.is_some_and(|author| author.role != Role::Citizen);
        let counter = if staff && self.level.0 >= 6 { self.caller.facility } else { None };
        Booker { is_public: !staff, counter, ..Booker::default() }
    }

    fn is_at_counter(&self, agenda: &Agenda, booker: Booker) -> bool {
        booker.counter == Some(self.services[&agenda.service].facility)
    }

    /// Returns whether the caller may book a slot that has already started.
    pub(crate) fn may_book_started_slot(
        &self,
        agenda: &Agenda,
        index: u16,
        booker: Booker,
    ) -> bool {
        let shape = &agenda.shape;
        let columns = u64::from(agenda.shape.columns);
        let own = slot_span(shape, index.into()).1;
        let row = slot_span(shape, (u64::from(index) / columns + 1) * columns - 1).1;
        let alone = shape.step_seconds - shape.length_seconds >= 3_600;
        let end = agenda.session(index).map_or(if alone { own } else { row }, |item| item.until);
        let end = if booker.is_extra_walk_in { end.plus_seconds(7_200) } else { end };
        self.is_at_counter(agenda, booker) && self.moment < end.min(own.plus_seconds(43_200))
    }

    pub(crate) fn quota_admits(&self, agenda: &Agenda, index: u16, booker: Booker) -> bool {
        let Some(Session { from, step_seconds, quotas, .. }) = agenda.session(index) else {
            return true;
        };
        let here = self.is_at_counter(agenda, booker);
        let slots = [
            vec![false; quotas.walk_in.into()],
            vec![!booker.is_public; quotas.desk.into()],
            vec![booker.is_public; quotas.app.into()],
            vec![!booker.is_follow_up; quotas.first_visit.into()],
            vec![booker.is_follow_up || here; quotas.follow_up.into()],
        ];
        let position = agenda.slot_start(index).seconds_since(*from) / u64::from(*step_seconds);
        let has_opened = here && self.moment.plus_seconds(3_600) >= *from;
        has_opened || slots.concat().get(position as usize) != Some(&false)
    }

    /// Returns the reason to record on a new booking in this slot, "overbooked because of
    /// no-shows", if the slot's regular capacity is already taken.
    pub(crate) fn overbooking_reason(&self, place: Place) -> Option<Text<REASON_BYTES_MAX>> {
        let Place::Slot(slot) = place else { return None };
        let full = self.live_count_at(place) >= self.agendas[&slot.agenda].shape.capacity.into();
        if full { Text::new("sobrecupo por inasistencias").ok() } else { None }
    }

    /// Adds a fulfilled visit or a no-show to its service's attendance counts, or removes it again
    /// if `is_added` is false.
    pub(crate) fn count_visit(&mut self, slot: SlotId, ending: Ending, is_added: bool) {
        let Some(agenda) = self
            .agendas
            .get_mut(&slot.agenda)
            .filter(|item| self.level.0 >= 6 && item.has_slot(slot.index))
        else {
            return;
        };
        let attendance = &mut self
            .services
            .get_mut(&agenda.service)
            .expect("the agenda's service exists")
            .attendance;
        match (ending, is_added) {
            (Ending::NoShow, true) => attendance.no_shows += 1,
            (Ending::NoShow, false) => attendance.no_shows = attendance.no_shows.saturating_sub(1),
            (Ending::Fulfilled, true) => {
                attendance.fulfilled += 1;
                agenda.fulfilled_slots.push(slot.index);
                agenda.fulfilled_slots.sort_unstable();
            }
            (Ending::Fulfilled, false) => {
                attendance.fulfilled = attendance.fulfilled.saturating_sub(1);
                if let Ok(at) = agenda.fulfilled_slots.binary_search(&slot.index) {
                    agenda.fulfilled_slots.remove(at);
                }
            }
            _ => {}
        }
        if attendance.fulfilled + attendance.no_shows == 1_000 {
            attendance.fulfilled /= 2;
            attendance.no_shows /= 2;
        }
    }

    /// Assigns to each agenda of a service the `given` sessions that overlap it. Agendas with an ID
    /// below `first` keep their existing sessions, except that a weekly agenda also gains the new
    /// sessions. A weekly agenda always keeps the past sessions of its remaining slots.
    pub(crate) fn set_sessions(
        &mut self,
        service: ServiceId,
        first: u32,
        given: Option<&Sessions>,
    ) {
        let attendance = self.services[&service].attendance;
        let half = u32::from(attendance.no_shows) * 50
            / u32::from(attendance.no_shows + attendance.fulfilled).max(50);
        let slots = self.slots_of(service).into_iter();
        let overbooked = |(id, slot): &(SlotId, PlannedSlot)| {
            self.live_count_at(Place::Slot(*id)) > slot.capacity.into()
        };
        let overbooked: Vec<_> = slots.filter(overbooked).collect();
        for (id, agenda) in &mut self.agendas {
            let end = last_slot_end(&agenda.shape);
            let is_new = id.0 >= first;
            let mut own = given.cloned().unwrap_or_default();
            own.list.retain(|item| item.from < end && agenda.shape.start < item.until);
            own.list = agenda.filter_sessions(own.list.into_vec(), given).into();
            own.overbooking = own.overbooking.min(half.min(20) as u8);
            let mut changes = is_new;
            if agenda.evicted_weeks.is_some() {
                let is_used = |item: &Session| {
                    let mut all =
                        (0..agenda.slot_count() as u16).filter(|index| agenda.has_slot(*index));
                    all.any(|index| (item.from..item.until).contains(&agenda.slot_start(index)))
                };
                own.list.retain(|item| is_used(item));
                changes |= !own.list.is_empty();
                for item in &mut own.list {
                    // The overbooking rate determines which slots of a session have an extra place.
                    // If one of those extra places is already booked, a new rate would move extra
                    // places to other slots. So keep the previous rate if it is still allowed, and
                    // otherwise use zero.
                    let mut here = overbooked.iter().filter(|(slot, _)| slot.agenda == *id);
                    let extra =
                        here.find(|(_, slot)| (item.from..item.until).contains(&slot.start));
                    let previous = extra.map(|(slot, _)| agenda.session(slot.index)?.weekly);
                    let overbooking = match previous {
                        None => own.overbooking,
                        Some(Some(previous)) if previous.overbooking <= own.overbooking => {
                            previous.overbooking
                        }
                        Some(_) => 0,
                    };
                    item.weekly = Some(Weekly { repeats: 0, overbooking });
                }
                let mut retained = agenda.sessions.clone().unwrap_or_default().list;
                retained.retain(|item| is_used(item) && (!is_new || item.until <= self.moment));
                retained.retain(|item| own.list.iter().all(|later| item.until <= later.from));
                own.list.splice(..0, retained);
                let rates = own.list.iter().filter_map(|item| item.weekly);
                own.overbooking = rates.map(|item| item.overbooking).max().unwrap_or(0);
            }
            if changes && agenda.service == service && end > self.moment {
                agenda.sessions = Some(own).filter(|own| !own.list.is_empty());
            }
        }
    }
}
