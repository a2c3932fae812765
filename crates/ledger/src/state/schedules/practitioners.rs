//! Keeps a practitioner from being booked twice at once: a patient in one service marks the
//! practitioner's overlapping slots in the facility's other services as busy.
//!
//! Each agenda stores its busy slots as derived state, so a search needs to read only one agenda to
//! get the same answer as the ledger. Agendas without practitioners never reach this code.

use crate::model::{
    Agenda, AgendaId, Assignment, CommitmentId, Moment, PlannedSlot, SlotId, Staffing,
};
use crate::state::State;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;

impl State {
    /// Returns the practitioner's agendas at the same facility as `own`, except those of the
    /// service that `own` belongs to.
    fn agendas_in_other_services<'a>(
        &'a self,
        own: &'a Agenda,
        practitioner: u32,
    ) -> impl Iterator<Item = (AgendaId, &'a Agenda)> {
        let key = |id| (own.facility, practitioner, AgendaId(id));
        let ids = self.agendas_by_practitioner.range(key(0)..=key(u32::MAX)).map(|(.., id)| *id);
        let agendas = ids.filter_map(|id| Some((id, self.agendas.get(u64::from(id.0))?)));
        agendas.filter(|(_, other)| other.service != own.service)
    }

    /// Whether a practitioner has a patient in another service during a slot of this agenda. The
    /// `ignored` commitments do not count.
    pub fn has_patient_elsewhere(
        &self,
        (agenda, index): (&Agenda, u16),
        practitioner: Option<u32>,
        ignored: &[CommitmentId],
    ) -> bool {
        let Some(practitioner) = practitioner else { return false };
        let time = agenda.shape.planned_slot(index);
        self.agendas_in_other_services(agenda, practitioner).any(|(_, other)| {
            other.practitioner_slots(practitioner, time).any(|slot| {
                let is_ignored =
                    |id: &&CommitmentId| other.taken.live().binary_search(&(**id, slot)).is_ok();
                usize::from(other.taken.count_at(slot)) > ignored.iter().filter(is_ignored).count()
            })
        })
    }

    /// Whether the slot's practitioner would still have a patient in another service at that time
    /// if the `ignored` commitments did not exist.
    pub fn is_practitioner_busy_ignoring(&self, slot: SlotId, ignored: &[CommitmentId]) -> bool {
        self.agenda_of(slot).is_ok_and(|agenda| {
            let practitioner = agenda.practitioner(slot.index);
            agenda.is_practitioner_busy(slot.index)
                && self.has_patient_elsewhere((agenda, slot.index), practitioner, ignored)
        })
    }

    /// Computes from scratch which slots of an agenda are busy, meaning that their practitioner has
    /// a patient in another service at the same time.
    pub fn busy_slots(&self, agenda: &Agenda) -> BTreeSet<u16> {
        let mut busy = BTreeSet::new();
        for practitioner in agenda.practitioners().collect::<BTreeSet<_>>() {
            for (_, other) in self.agendas_in_other_services(agenda, practitioner) {
                for &(slot, _) in other.taken.slot_counts_from(0) {
                    if other.practitioner(slot) == Some(practitioner) {
                        busy.extend(
                            agenda.practitioner_slots(practitioner, other.shape.planned_slot(slot)),
                        );
                    }
                }
            }
        }
        busy
    }

    /// Recomputes the busy slots of an agenda whose slots or practitioners changed.
    pub fn refresh_busy_slots(&mut self, id: AgendaId) {
        let staffed =
            self.agendas.get(u64::from(id.0)).filter(|candidate| candidate.staffing.is_some());
        if let Some(busy) = staffed.map(|agenda| self.busy_slots(agenda)) {
            self.update_busy_slots(id, |busy_set| *busy_set = busy);
        }
    }

    fn update_busy_slots(&mut self, id: AgendaId, change: impl FnOnce(&mut BTreeSet<u16>)) {
        self.agendas.update_derived(u64::from(id.0), |agenda| {
            if let Some(staffing) = &mut agenda.staffing {
                change(&mut Arc::make_mut(staffing).busy);
            }
        });
    }

    /// After a slot was taken or freed, updates which of its practitioner's slots in other services
    /// are busy.
    pub fn update_practitioner_busy(&mut self, slot: SlotId, now: Moment) {
        let Ok(agenda) = self.agenda_of(slot) else { return };
        if let Some(practitioner) = agenda.practitioner(slot.index) {
            self.refresh_busy_in_other_services(
                slot.agenda,
                practitioner,
                agenda.shape.planned_slot(slot.index),
                now,
            );
        }
    }

    /// Recomputes the busy flag of the practitioner's slots that overlap `time`, in every service
    /// of the facility except that of the agenda `id`.
    fn refresh_busy_in_other_services(
        &mut self,
        id: AgendaId,
        practitioner: u32,
        time: PlannedSlot,
        now: Moment,
    ) {
        let Some(own) = self.agendas.get(u64::from(id.0)) else { return };
        let mut changed = Vec::new();
        for (id, other) in self.agendas_in_other_services(own, practitioner) {
            for index in other.practitioner_slots(practitioner, time) {
                let busy = self.has_patient_elsewhere((other, index), Some(practitioner), &[]);
                if busy != other.is_practitioner_busy(index) {
                    changed.push((id, index, busy));
                }
            }
        }
        for (id, index, busy) in changed {
            self.update_busy_slots(id, |busy_set| {
                if busy {
                    busy_set.insert(index);
                } else {
                    busy_set.remove(&index);
                }
            });
            self.on_slot_changed(SlotId { agenda: id, index }, now);
        }
    }

    /// Replaces the practitioners of an agenda's slots.
    pub fn set_practitioners(&mut self, id: AgendaId, runs: &[Assignment], now: Moment) {
        let Some(before) = self.agendas.get(u64::from(id.0)).cloned() else { return };
        let staffing = || Arc::new(Staffing { runs: runs.to_vec(), ..Staffing::default() });
        let after = self.agendas.update(u64::from(id.0), |agenda| {
            agenda.staffing = (!runs.is_empty()).then(staffing);
            agenda.clone()
        });
        let Some(after) = after else { return };
        self.unindex_practitioners(id, &before);
        self.index_practitioners(id, &after);
        self.refresh_busy_slots(id);
        self.on_agenda_changed(after.service, id, now);
        for &(index, _) in after.taken.slot_counts_from(0) {
            let both = [&before, &after].map(|agenda| agenda.practitioner(index));
            if both[0] != both[1] {
                for practitioner in both.into_iter().flatten() {
                    self.refresh_busy_in_other_services(
                        id,
                        practitioner,
                        after.shape.planned_slot(index),
                        now,
                    );
                }
            }
        }
    }

    pub(crate) fn index_practitioners(&mut self, id: AgendaId, agenda: &Agenda) {
        self.agendas_by_practitioner
            .extend(agenda.practitioners().map(|number| (agenda.facility, number, id)));
    }

    pub(crate) fn unindex_practitioners(&mut self, id: AgendaId, agenda: &Agenda) {
        for number in agenda.practitioners() {
            self.agendas_by_practitioner.remove(&(agenda.facility, number, id));
        }
    }
}
