//! Slot quotas, booking at the facility's desk, and overbooking.

use super::agendas::{last_end, span};
use crate::model::{Agenda, Model};
use ledger::limits::REASON_BYTES_MAX;
use ledger::model::{
    Booker, Ending, Opening, Place, Role, ServiceId, Session, Sessions, SlotId, Text, Weekly,
};

impl Agenda {
    fn session(&self, index: u16) -> Option<&Session> {
        let mut all = self.sessions.iter().flat_map(|all| &all.list);
        all.find(|one| (one.from..one.until).contains(&self.begins(index)))
    }

    /// Filters sessions to those of this agenda's practitioners. Of two that overlap, keeps the
    /// earlier.
    fn sessions_of(&self, mut list: Vec<Session>, all: Option<&Sessions>) -> Vec<Session> {
        list.retain(|one| {
            let mut slots = (0..self.slots() as u16).filter(|index| self.has(*index));
            let is_plain = one.practitioner.0.is_none() && self.practitioners.is_empty();
            (is_plain && self.weeks_over.is_none())
                || slots.any(|index| {
                    (one.from..one.until).contains(&self.begins(index))
                        && self.practitioners.get(&index).copied() == one.practitioner.0
                })
        });
        list.iter_mut().for_each(|one| one.practitioner.0 = None);
        if all.is_some_and(|all| all.list.iter().any(|one| one.practitioner.0.is_some())) {
            list.sort_by_key(|one| one.from);
            list.dedup_by(|next, one| next.from < one.until);
        }
        list
    }

    /// Returns a slot's capacity, plus one whenever the session's accumulated overbooking share
    /// reaches a whole place.
    pub(crate) fn room(&self, index: u16) -> usize {
        let usual = usize::from(self.shape.capacity);
        let (Some(all), Some(session)) = (&self.sessions, self.session(index)) else {
            return usual;
        };
        let (since, step) =
            (self.begins(index).seconds_since(session.from), u64::from(session.step_seconds));
        let rate = session.weekly.0.map_or(all.overbooking, |own| own.overbooking);
        let extra = |slots: u64| slots as usize * usual * usize::from(rate) / 100;
        if since % step == 0 {
            usual + extra(since / step + 1) - extra(since / step)
        } else {
            usual
        }
    }
}

impl Model {
    pub(crate) fn booker(&self) -> Booker {
        let staff = self.author.is_some_and(|author| author.role != Role::Citizen);
        let counter = self.presence.facility.0.filter(|_| staff && self.level.0 >= 6);
        Booker { is_public: !staff, counter, follows: false }
    }

    fn is_at_counter(&self, agenda: &Agenda, booker: Booker) -> bool {
        booker.counter == Some(self.services[&agenda.service].facility)
    }

    /// Returns whether the caller may book a slot that has already started.
    pub(crate) fn may_be_late(&self, agenda: &Agenda, index: u16, booker: Booker) -> bool {
        let (shape, columns) = (&agenda.shape, u64::from(agenda.shape.columns));
        let own = span(shape, index.into()).1;
        let row = span(shape, (u64::from(index) / columns + 1) * columns - 1).1;
        let alone = shape.step_seconds - shape.length_seconds >= 3_600;
        let end = agenda.session(index).map_or(if alone { own } else { row }, |one| one.until);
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
            vec![!booker.follows; quotas.first_visit.into()],
            vec![booker.follows || here; quotas.follow_up.into()],
        ];
        let position = agenda.begins(index).seconds_since(*from) / u64::from(*step_seconds);
        let has_opened = here && self.moment.plus_seconds(3_600) >= *from;
        has_opened || slots.concat().get(position as usize) != Some(&false)
    }

    /// Returns the overbooking reason if the slot's regular capacity is taken.
    pub(crate) fn overbooked(&self, place: Place) -> Option<Text<REASON_BYTES_MAX>> {
        let Place::Slot(slot) = place else { return None };
        let full = self.live_count_at(place) >= self.agendas[&slot.agenda].shape.capacity.into();
        Text::new("sobrecupo por inasistencias").ok().filter(|_| full)
    }

    /// Counts how an appointment ended, or undoes that count.
    pub(crate) fn count_visit(&mut self, slot: SlotId, ending: Ending, is_so: bool) {
        let Some(agenda) = self
            .agendas
            .get_mut(&slot.agenda)
            .filter(|one| self.level.0 >= 6 && one.has(slot.index))
        else {
            return;
        };
        let came = &mut self
            .services
            .get_mut(&agenda.service)
            .expect("the agenda's service exists")
            .attendance;
        match (ending, is_so) {
            (Ending::NoShow, true) => came.no_shows += 1,
            (Ending::NoShow, false) => came.no_shows = came.no_shows.saturating_sub(1),
            (Ending::Fulfilled, true) => {
                came.fulfilled += 1;
                agenda.served.push(slot.index);
                agenda.served.sort_unstable();
            }
            (Ending::Fulfilled, false) => {
                came.fulfilled = came.fulfilled.saturating_sub(1);
                if let Ok(at) = agenda.served.binary_search(&slot.index) {
                    agenda.served.remove(at);
                }
            }
            _ => {}
        }
        if came.fulfilled + came.no_shows == 1_000 {
            (came.fulfilled, came.no_shows) = (came.fulfilled / 2, came.no_shows / 2);
        }
    }

    /// Assigns to each agenda of a service the sessions that overlap it. Agendas before `first`
    /// keep theirs, but a weekly one also gains new sessions and keeps past ones.
    pub(crate) fn set_sessions(&mut self, service: ServiceId, first: u32, said: Option<&Sessions>) {
        let came = self.services[&service].attendance;
        let half =
            u32::from(came.no_shows) * 50 / u32::from(came.no_shows + came.fulfilled).max(50);
        let slots = self.slots_of(service).into_iter();
        let beyond = |(id, slot): &(SlotId, Opening)| {
            self.live_count_at(Place::Slot(*id)) > slot.capacity.into()
        };
        let beyond: Vec<_> = slots.filter(beyond).collect();
        for (id, agenda) in &mut self.agendas {
            let (end, is_new) = (last_end(&agenda.shape), id.0 >= first);
            let mut own = said.cloned().unwrap_or_default();
            own.list.retain(|one| one.from < end && agenda.shape.start < one.until);
            own.list = agenda.sessions_of(own.list, said);
            own.overbooking = own.overbooking.min(half.min(20) as u8);
            let mut changes = is_new;
            if agenda.weeks_over.is_some() {
                let is_used = |one: &Session| {
                    let mut all = (0..agenda.slots() as u16).filter(|index| agenda.has(*index));
                    all.any(|index| (one.from..one.until).contains(&agenda.begins(index)))
                };
                own.list.retain(is_used);
                changes |= !own.list.is_empty();
                for one in &mut own.list {
                    // Where an overbooked place is taken, the other extra places must not move.
                    let mut here = beyond.iter().filter(|(slot, _)| slot.agenda == *id);
                    let extra = here.find(|(_, slot)| (one.from..one.until).contains(&slot.start));
                    let had = extra.map(|(slot, _)| agenda.session(slot.index)?.weekly.0);
                    let overbooking = match had {
                        None => own.overbooking,
                        Some(Some(had)) if had.overbooking <= own.overbooking => had.overbooking,
                        Some(_) => 0,
                    };
                    one.weekly.0 = Some(Weekly { repeats: 0, overbooking });
                }
                let mut kept = agenda.sessions.clone().unwrap_or_default().list;
                kept.retain(|one| is_used(one) && (!is_new || one.until <= self.moment));
                kept.retain(|one| own.list.iter().all(|later| one.until <= later.from));
                own.list.splice(..0, kept);
                let rates = own.list.iter().filter_map(|one| one.weekly.0);
                own.overbooking = rates.map(|one| one.overbooking).max().unwrap_or(0);
            }
            if changes && agenda.service == service && end > self.moment {
                agenda.sessions = Some(own).filter(|own| !own.list.is_empty());
            }
        }
    }
}
