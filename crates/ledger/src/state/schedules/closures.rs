//! Blocks the slots of a closed building, and releases the packs that are reserved there.
//!
//! The slots are derived from the suspension, apart from those that staff block. Reopening the
//! building therefore restores every appointment that was not moved, and undoes no other block.

use crate::events::EventKind;
use crate::events::schedule::ScheduleEvent;
use crate::model::{AgendaId, AgendaShape, FacilityId, Feature, Moment, ServiceId, Suspension};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;
use core::ops::Range;

impl State {
    /// Returns the suspension that closes a facility's building.
    pub fn building_closure(&self, id: FacilityId) -> Option<&Suspension> {
        if !self.level.supports(Feature::BuildingClosures) {
            return None;
        }
        self.facilities.get(id.0.into())?.suspensions().iter().find(|it| it.closes_building())
    }

    /// Returns the facilities whose building is closed. It scans all facilities.
    pub fn closed_buildings(&self) -> Vec<FacilityId> {
        let all = self.facilities.iter_from(0).map(|(number, _)| FacilityId(number as u32));
        all.filter(|id| self.building_closure(*id).is_some()).collect()
    }

    /// Returns the slots of a grid that overlap the closure of a facility's building.
    pub fn suspended_slots(&self, facility: FacilityId, shape: &AgendaShape) -> Range<u16> {
        let Some(closure) = self.building_closure(facility) else { return 0..0 };
        let length = u64::from(shape.length_seconds) * 1_000_000;
        let earliest = Moment::from_micros((closure.since.micros() + 1).saturating_sub(length));
        let index = |moment| u16::try_from(shape.first_slot_from(moment)).unwrap_or(u16::MAX);
        index(earliest)..index(closure.until)
    }

    /// Recomputes an agenda's suspended slots, and returns the previous ones if they differ.
    pub fn refresh_suspended_slots(&mut self, id: AgendaId) -> Option<Range<u16>> {
        let agenda = self.agendas.get(id.0.into())?;
        let service = agenda.service;
        let before = agenda.suspended.0.clone();
        let after = self.suspended_slots(agenda.facility, &agenda.shape);
        if before == after {
            return None;
        }

        self.agendas.update_derived(id.0.into(), |agenda| agenda.suspended.0 = after);
        self.on_agenda_changed(service, id, self.moment);
        Some(before)
    }

    /// Recomputes a facility's suspended slots without emitting events, for a restore.
    pub fn restore_closure(&mut self, facility: FacilityId) {
        for (_, agenda) in self.agendas_at(facility) {
            self.refresh_suspended_slots(agenda);
        }
    }

    /// Calls `restore_closure` for every closed building.
    pub fn restore_closures(&mut self) {
        for facility in self.closed_buildings() {
            self.restore_closure(facility);
        }
    }

    fn agendas_at(&self, facility: FacilityId) -> Vec<(ServiceId, AgendaId)> {
        let facility = self.facilities.get(facility.0.into());
        let mut all = Vec::new();
        for (_, id) in facility.into_iter().flat_map(|it| &it.services) {
            let service = self.services.get(id.0.into());
            let agendas = service.into_iter().flat_map(|it| it.agendas.iter());
            all.extend(agendas.map(|agenda| (*id, *agenda)));
        }
        all
    }
}

impl ApplyContext<'_> {
    /// Blocks or reopens a facility's slots after its closure began, changed or ended, and
    /// withdraws the waiting-list offers of the blocked ones. A closure also releases the
    /// pharmacy's reservations, so that no patient travels there for them.
    pub fn apply_closure(&mut self, facility: FacilityId) {
        if self.state.building_closure(facility).is_some()
            && !self.release_reservations_at(facility).is_empty()
        {
            self.offer_due_stock();
        }

        for (service, id) in self.state.agendas_at(facility) {
            let Some(before) = self.state.refresh_suspended_slots(id) else { continue };
            let Some(agenda) = self.state.agendas.get(id.0.into()) else { continue };
            let after = agenda.suspended.0.clone();
            let has_changed = |index: &u16| {
                before.contains(index) != after.contains(index)
                    && !agenda.blocked.contains(index)
                    && self.moment < agenda.shape.slot_end(*index)
            };
            let changed: Vec<u16> = agenda.slot_range().filter(has_changed).collect();

            self.withdraw_offers(service, |slot| slot.agenda == id && after.contains(&slot.index));
            for run in changed.chunk_by(|previous, next| previous + 1 == *next) {
                let event = ScheduleEvent::SlotsSuspended {
                    agenda: id,
                    first: run[0],
                    count: run.len() as u16,
                    suspended: after.contains(&run[0]),
                };
                self.emit(Some(facility), EventKind::Schedule(event));
            }
        }
    }
}
