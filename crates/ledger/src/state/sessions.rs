//! Who books, what is overbooked, and who came.

use super::{State, Step};
use crate::Scheduled;
use crate::limits::REASON_BYTES_MAX;
use crate::words::{
    AgendaId, Author, Booker, Ending, FacilityId, FeatureLevel, Place, Role, ServiceId, Sessions,
    SlotId, Text,
};
use alloc::sync::Arc;

impl State {
    /// What somebody who works at this facility is to quotas.
    pub fn booker(&self, author: Option<Author>, office: Option<FacilityId>) -> Booker {
        let is_public = author.is_none_or(|author| author.role == Role::Citizen);
        let counter = office.filter(|_| !is_public && self.level >= FeatureLevel::QUOTAS);
        Booker { is_public, counter, follows: false }
    }

    /// The declared reason of one more commitment here, if it takes an overbooked place.
    pub fn overbooked(&self, place: Place) -> Option<Text<REASON_BYTES_MAX>> {
        let Place::Slot(slot) = place else { return None };
        let agenda = self.agenda_of(slot).ok()?;
        let is_full = agenda.taken[usize::from(slot.index)] >= agenda.shape.capacity;
        is_full.then(|| Text::new("sobrecupo por inasistencias").unwrap_or_default())
    }

    /// Counts a visit that took place or was missed, or with -1 takes that back.
    pub fn count_visit(&mut self, slot: SlotId, ending: Ending, by: i16) {
        if self.level < FeatureLevel::QUOTAS
            || !matches!(ending, Ending::Fulfilled | Ending::NoShow)
        {
            return;
        }
        let Ok(service) = self.service_at(Place::Slot(slot)) else { return };
        self.services.update(u64::from(service.0), |service| {
            service.attendance.0.get_or_insert_default().count(ending, by);
        });
        if ending == Ending::Fulfilled {
            self.agendas.update(u64::from(slot.agenda.0), |agenda| {
                let slots = &mut Arc::make_mut(agenda.served.0.get_or_insert_default()).slots;
                let at = slots.partition_point(|index| *index < slot.index);
                if by > 0 {
                    slots.insert(at, slot.index);
                } else if slots.get(at) == Some(&slot.index) {
                    slots.remove(at);
                }
            });
        }
    }
}

impl Step<'_> {
    /// What whoever asks is to quotas.
    pub fn booker(&self) -> Booker {
        self.state.booker(self.author, self.presence.facility.0)
    }

    /// Gives each agenda of a service, from `first` on, the sessions at its time, overbooked as far
    /// as the no-shows until now allow.
    pub fn set_sessions(&mut self, id: ServiceId, first: AgendaId, said: Option<&Sessions>) {
        let Ok(service) = self.state.clinic(id) else { return };
        let (all, declared) = said.map_or((&[][..], 0), |said| (&said.list, said.overbooking));
        let overbooking = service.attendance.0.unwrap_or_default().overbooking(declared);
        for &agenda in Arc::clone(&service.agendas).range(first..) {
            let Some(known) = self.state.agendas.get(u64::from(agenda.0)) else { continue };
            let (start, end) = (known.shape.start, known.shape.end());
            let later = &all[all.partition_point(|session| session.until <= start)..];
            let list = later[..later.partition_point(|session| session.from < end)].to_vec();
            let sessions = (!list.is_empty()).then(|| Arc::new(Sessions { list, overbooking }));
            if end > self.moment && sessions != known.sessions.0 {
                self.scheduled(Scheduled::QuotasSet { agenda, sessions });
            }
        }
    }
}
