//! Fitting the agendas of a service to its hours, slot by slot.
//!
//! A slot that the hours still have keeps its name and its bookings. One that somebody has booked
//! also keeps its room; more room at its time is a second slot. A time that was closed by hand
//! stays closed, however it is cut into slots, also when the hours leave it and come back.

use super::PublishAgenda;
use super::block_slots::runs;
use crate::limits::{AGENDAS_PER_SERVICE_MAX, OFFSETS_MAX, SLOTS_PER_SCHEDULE_MAX};
use crate::state::{State, Step};
use crate::words::{
    Agenda, AgendaId, AgendaShape, CommitmentId, FacilityId, FeatureLevel, Horizon, Moment,
    Opening, Place, ServiceId, Sessions, Status,
};
use crate::{Bound, Happening, Refusal, Scheduled};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// What has to change so that a service has the slots of its hours.
pub(super) struct Fitting {
    service: ServiceId,
    facility: FacilityId,
    /// The slots of the hours, in order.
    wanted: Vec<Wanted>,
    changes: BTreeMap<AgendaId, Change>,
    new: Vec<AgendaShape>,
}

struct Wanted {
    /// With the room that no agenda has yet.
    slot: Opening,
    /// Whether its time was closed by hand.
    closed: bool,
}

/// What becomes of an agenda that there is.
#[derive(Default)]
struct Change {
    dropped: Vec<u16>,
    restored: Vec<u16>,
    /// Those that are restored at a time that was closed by hand.
    closed: Vec<u16>,
    /// Its dropped slots that stay closed by hand, where those are others than before.
    kept_closed: Option<Vec<u16>>,
    withdrawn: bool,
}

impl Fitting {
    /// Slots that begin after now and before `replaced` give way to the hours; the hours give way
    /// to all others. Refusals, in order: [`Refusal::OutOfBounds`], [`Refusal::CatalogueFull`].
    pub fn plan(
        step: &Step<'_>,
        service: ServiceId,
        (horizon, shapes, sessions): (&Horizon, &[AgendaShape], Option<&Sessions>),
        replaced: Moment,
    ) -> Result<Self, Refusal> {
        let known = step.state.clinic(service)?;
        judge_sessions(sessions)?;
        let wanted = wanted(service, horizon, shapes, step.moment)?;
        let (facility, changes, new) = (known.facility, BTreeMap::new(), Vec::new());
        let mut plan = Self { service, facility, wanted, changes, new };
        let agenda = |id: &AgendaId| Some((*id, step.state.agendas.get(u64::from(id.0))?));
        let agendas: Vec<_> = known.agendas.iter().filter_map(agenda).collect();
        let mut replaceable = Vec::new();
        for (id, agenda) in &agendas {
            let attended = attended(step.state, agenda);
            let mut kept = Vec::new();
            for (index, slot) in (0..).zip(agenda.shape.openings()) {
                let stays = slot.start <= step.moment
                    || slot.start >= replaced
                    || attended.contains(&index);
                let in_use = !agenda.is_dropped(index);
                let was_kept = agenda.closed().binary_search(&index).is_ok();
                let closed = was_kept || (in_use && agenda.blocked.contains(&index));
                let passed_on = plan.mind(slot, stays && in_use, closed);
                let is_kept = if stays { was_kept } else { closed && !passed_on };
                kept.extend(is_kept.then_some(index));
                replaceable.extend((!stays).then_some((*id, *agenda, index, slot)));
            }
            if step.state.level >= FeatureLevel::QUOTAS && kept != agenda.closed() {
                plan.changes.entry(*id).or_default().kept_closed = Some(kept);
            }
        }
        // What is booked goes first, and then what is in use.
        replaceable.sort_by_key(|(_, agenda, index, _)| {
            (agenda.taken[usize::from(*index)] == 0, agenda.is_dropped(*index))
        });
        for (id, agenda, index, slot) in replaceable {
            plan.compare(id, agenda, index, slot);
        }
        for (id, agenda) in &agendas {
            let Some(change) = plan.changes.get_mut(id) else { continue };
            for slots in [&mut change.dropped, &mut change.restored, &mut change.closed] {
                slots.sort_unstable();
            }
            let before = agenda.dropped.0.as_ref().map_or(0, |dropped| dropped.slots.len());
            let dropped = before + change.dropped.len() - change.restored.len();
            let kept = change.kept_closed.as_deref().unwrap_or(agenda.closed());
            change.withdrawn =
                dropped == agenda.taken.len() && agenda.live.is_empty() && kept.is_empty();
        }
        let missing = plan.wanted.iter().map(|wanted| wanted.slot);
        plan.new = AgendaShape::of(missing.filter(|slot| slot.capacity > 0));
        let withdrawn = plan.changes.values().filter(|change| change.withdrawn).count();
        if agendas.len() - withdrawn + plan.new.len() > AGENDAS_PER_SERVICE_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::Agendas });
        }
        Ok(plan)
    }

    /// Notes what a slot that there is means for those that are wanted at its time. Says whether
    /// there are any.
    fn mind(&mut self, slot: Opening, stays: bool, closed: bool) -> bool {
        let first = self.wanted.partition_point(|wanted| wanted.slot.end <= slot.start);
        for wanted in self.wanted[first..].iter_mut().take_while(|one| one.slot.start < slot.end) {
            wanted.closed |= closed;
            if stays {
                wanted.slot.capacity = 0;
            }
        }
        self.wanted.get(first).is_some_and(|one| one.slot.start < slot.end)
    }

    fn find(&self, slot: Opening) -> Option<usize> {
        let time = |wanted: &Wanted| (wanted.slot.start, wanted.slot.end);
        self.wanted.binary_search_by_key(&(slot.start, slot.end), time).ok()
    }

    fn compare(&mut self, id: AgendaId, agenda: &Agenda, index: u16, slot: Opening) {
        let (booked, was_dropped) =
            (agenda.taken[usize::from(index)] > 0, agenda.is_dropped(index));
        let wanted = self.find(slot).map(|at| &mut self.wanted[at]);
        let change = self.changes.entry(id).or_default();
        match wanted.filter(|wanted| booked || wanted.slot.capacity == slot.capacity) {
            Some(wanted) => {
                wanted.slot.capacity = wanted.slot.capacity.saturating_sub(slot.capacity);
                change.restored.extend(was_dropped.then_some(index));
                change.closed.extend((was_dropped && wanted.closed).then_some(index));
            }
            None => change.dropped.extend((!was_dropped).then_some(index)),
        }
    }

    /// The holds and bookings that have a place now, and would not.
    pub fn stranded(&self, state: &State) -> Vec<CommitmentId> {
        let mut found = Vec::new();
        for (id, change) in &self.changes {
            let Some(agenda) = state.agendas.get(u64::from(id.0)) else { continue };
            let loses = |index| {
                change.dropped.binary_search(&index).is_ok() && !agenda.blocked.contains(&index)
            };
            found.extend(agenda.live.iter().filter(|id| {
                let waits = state.commitments.get(id.0).filter(|one| one.status != Status::Arrived);
                waits.is_some_and(|one| matches!(one.place, Place::Slot(slot) if loses(slot.index)))
            }));
        }
        found.sort_unstable();
        found
    }

    pub fn write(&self, step: &mut Step<'_>) {
        for (&agenda, change) in &self.changes {
            if change.withdrawn {
                step.withdraw(agenda);
                step.happened(Some(self.facility), Happening::AgendaWithdrawn { agenda });
                continue;
            }
            if let Some(slots) = change.kept_closed.clone() {
                step.scheduled(Scheduled::KeptClosed { agenda, slots });
            }
            for (slots, dropped) in [(&change.dropped, true), (&change.restored, false)] {
                for (first, count) in runs(slots) {
                    let known =
                        step.scheduled(Scheduled::SlotsDropped { agenda, first, count, dropped });
                    assert!(known, "an agenda was lost between plan and change");
                }
            }
            step.block(agenda, &change.closed, true);
        }
        let any_closed = self.wanted.iter().any(|wanted| wanted.closed);
        for &shape in &self.new {
            let agenda = PublishAgenda { service: self.service, shape }.write(step, self.facility);
            let is_closed =
                |slot| any_closed && self.find(slot).is_some_and(|at| self.wanted[at].closed);
            let closed = (0..).zip(shape.openings()).filter(|(_, slot)| is_closed(*slot));
            step.block(agenda, &closed.map(|(index, _)| index).collect::<Vec<_>>(), true);
        }
    }
}

/// The slots whose patient has arrived: they are as good as begun.
fn attended(state: &State, agenda: &Agenda) -> BTreeSet<u16> {
    let live = agenda.live.iter().filter_map(|id| state.commitments.get(id.0));
    let slots = live.filter_map(|one| match (one.status, one.place) {
        (Status::Arrived, Place::Slot(slot)) => Some(slot.index),
        _ => None,
    });
    slots.filter(|index| !agenda.is_dropped(*index)).collect()
}

fn judge_sessions(sessions: Option<&Sessions>) -> Result<(), Refusal> {
    let Some(Sessions { list, .. }) = sessions else { return Ok(()) };
    let in_order = list.iter().flat_map(|one| [one.from, one.until]).is_sorted();
    if !in_order || list.len() as u64 > SLOTS_PER_SCHEDULE_MAX {
        return Err(Refusal::OutOfBounds { bound: Bound::Schedule });
    }
    Ok(())
}

/// The slots of these shapes that have not begun.
fn wanted(
    service: ServiceId,
    horizon: &Horizon,
    shapes: &[AgendaShape],
    now: Moment,
) -> Result<Vec<Wanted>, Refusal> {
    let beyond = Refusal::OutOfBounds { bound: Bound::Schedule };
    let count: u64 = shapes.iter().map(|shape| u64::from(shape.slots())).sum();
    if count > SLOTS_PER_SCHEDULE_MAX || horizon.offsets.len() > OFFSETS_MAX {
        return Err(beyond);
    }
    let mut slots = Vec::new();
    for &shape in shapes {
        PublishAgenda { service, shape }.judge_shape(now)?;
        slots.extend(shape.openings().filter(|slot| slot.start > now));
    }
    let within = slots.last().is_none_or(|last| last.start < horizon.until);
    if !within || !slots.is_sorted_by(|one, next| one.end <= next.start) {
        return Err(beyond);
    }
    Ok(slots.into_iter().map(|slot| Wanted { slot, closed: false }).collect())
}
