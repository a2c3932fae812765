//! The lifecycle of an agenda: publishing, resizing, withdrawal and eviction.

use crate::collections::derived::Derived;
use crate::events::EventKind;
use crate::model::{Agenda, AgendaId, AgendaShape, Ending, FacilityId, ServiceId};
use crate::state::{ApplyContext, State, Timer};
use alloc::collections::BTreeSet;
use alloc::sync::Arc;

impl State {
    /// Removes an agenda, which must have no live commitments.
    pub fn withdraw_agenda(&mut self, id: AgendaId) {
        let Some(agenda) = self.agendas.remove(u64::from(id.0)) else { return };
        assert!(agenda.taken.live().is_empty(), "a withdrawn agenda must have no live commitments");
        self.deadlines.remove(&(agenda.next_eviction().1, Timer::Agenda(id)));
        self.unindex_practitioners(id, &agenda);
        self.services.update_derived(u64::from(agenda.service.0), |service| {
            Arc::make_mut(&mut service.agendas).remove(&id);
        });
        self.refresh_availability(agenda.service);
        self.on_agenda_changed(agenda.service, id, self.moment);
    }
}

impl ApplyContext<'_> {
    /// Creates an agenda from a validated shape and returns its ID.
    pub fn publish_agenda(
        &mut self,
        (service, facility): (ServiceId, FacilityId),
        shape: AgendaShape,
        is_weekly: bool,
    ) -> AgendaId {
        let id = AgendaId(self.state.next_agenda);
        self.state.next_agenda += 1;
        let agenda = Agenda {
            service,
            facility,
            shape,
            blocked: BTreeSet::new(),
            dropped: None,
            closed: None,
            sessions: None,
            served: None,
            evicted_weeks: is_weekly.then_some(0),
            staffing: None,
            taken: Derived::default(),
            suspended: Derived(self.state.suspended_slots(facility, &shape)),
        };
        self.state.deadlines.insert((agenda.next_eviction().1, Timer::Agenda(id)));
        self.state.agendas.insert(u64::from(id.0), agenda);
        self.state.services.update_derived(u64::from(service.0), |service| {
            Arc::make_mut(&mut service.agendas).insert(id);
        });
        self.state.refresh_availability(service);
        self.state.on_agenda_changed(service, id, self.moment);
        let weekly = is_weekly.then_some(true);
        self.emit(
            Some(facility),
            EventKind::AgendaPublished { service, agenda: id, shape, weekly },
        );
        id
    }

    /// Changes the number of weeks (`rows`) of a weekly agenda. Returns `false` if no week would
    /// remain or a removed week has commitments.
    pub fn set_agenda_weeks(&mut self, id: AgendaId, rows: u16) -> bool {
        let changed = self.state.agendas.update(u64::from(id.0), |agenda| {
            let end = rows.checked_mul(agenda.shape.columns)?;
            if rows <= agenda.evicted_weeks? || !agenda.taken.slot_counts_from(end).is_empty() {
                return None;
            }
            agenda.shape.rows = rows;
            agenda.trim_slot_data();
            Some((agenda.service, agenda.facility, agenda.shape))
        });
        let Some((service, facility, shape)) = changed.flatten() else { return false };
        self.state.refresh_suspended_slots(id);
        self.state.refresh_busy_slots(id);
        self.state.on_agenda_changed(service, id, self.moment);
        let weekly = Some(true);
        self.emit(
            Some(facility),
            EventKind::AgendaPublished { service, agenda: id, shape, weekly },
        );
        true
    }

    /// Handles an agenda's eviction timer. Each call ends one past booking whose outcome was never
    /// reported or, once there are none, evicts the past slots. Any holds on those slots expired
    /// long before.
    pub(crate) fn on_agenda_timer(&mut self, id: AgendaId) {
        let Some(agenda) = self.state.agendas.get(u64::from(id.0)) else {
            unreachable!("an agenda with a timer must exist")
        };
        let (evicted, due_at) = agenda.next_eviction();
        if let Some((live, _)) =
            agenda.taken.live().iter().rfind(|(_, slot)| evicted.contains(slot))
        {
            return self.end_commitment(*live, Ending::Unreported);
        }
        if evicted == agenda.slot_range() {
            return self.state.withdraw_agenda(id);
        }
        self.state.deadlines.remove(&(due_at, Timer::Agenda(id)));
        let next = self.state.agendas.update(u64::from(id.0), |agenda| {
            *agenda.evicted_weeks.get_or_insert(0) += 1;
            agenda.trim_slot_data();
            (agenda.next_eviction().1, Timer::Agenda(id))
        });
        self.state.deadlines.extend(next);
    }
}
