//! Reconciles a service's agendas with its schedule, slot by slot.
//!
//! A slot that is still in the schedule keeps its ID and bookings. A booked slot also keeps its
//! capacity; extra capacity at that time becomes a second slot. A manually blocked time stays
//! blocked, however it is divided into slots, even if it is removed from the schedule and later
//! added again.
//!
//! A slot keeps its practitioner if the schedule allows it. Otherwise it moves, with its bookings,
//! to another practitioner who works at that time, so no patient loses their appointment when a
//! practitioner is replaced.

use super::block_slots::consecutive_runs;
use super::lanes::{PractitionerLane, ScheduleLayout};
use super::weekly::{AgendaExtension, pack_into_weekly_agendas};
use crate::limits::AGENDAS_PER_SERVICE_MAX;
use crate::model::{
    Agenda, AgendaId, AgendaShape, Assignment, CommitmentId, FacilityId, Feature, Moment,
    PlannedSlot, ServiceId, SlotId, Status,
};
use crate::state::{ApplyContext, State};
use crate::{EventKind, Limit, Rejection, ScheduleEvent};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// The plan of changes that make a service's agendas match its schedule.
pub(crate) struct ReconcilePlan {
    service: ServiceId,
    facility: FacilityId,
    /// Whether new agendas are weekly ones.
    is_weekly: bool,
    lanes: Vec<PractitionerLane>,
    changes: BTreeMap<AgendaId, AgendaChange>,
    /// The agendas to create or extend for the new slots, each with its index in `lanes`.
    new: Vec<(usize, AgendaExtension)>,
}

/// The planned changes to one existing agenda.
#[derive(Default)]
struct AgendaChange {
    dropped: Vec<u16>,
    restored: Vec<u16>,
    /// Slots that return to the schedule but must stay blocked, because their time had been blocked
    /// manually.
    closed: Vec<u16>,
    /// The new list of slots that are removed from the schedule but whose time stays manually
    /// blocked; `None` if the list is unchanged.
    kept_closed: Option<Vec<u16>>,
    /// The slots that get another practitioner.
    reassigned: BTreeMap<u16, Option<u32>>,
    /// The new number of rows (weeks, in a weekly agenda), if the agenda shrinks. Zero withdraws
    /// the agenda.
    rows: Option<u16>,
}

impl AgendaChange {
    /// Determines how far the agenda can shrink. A weekly agenda can lose its last weeks if they
    /// are unused, and any agenda can be withdrawn if all of it is unused.
    fn plan_shrinking(&mut self, agenda: &Agenda, is_correctable: impl Fn(u16) -> bool) {
        let has = |slots: &[u16], index| slots.binary_search(&index).is_ok();
        let still_closed = self.kept_closed.as_deref().unwrap_or(agenda.closed_slots());
        let last = agenda.slot_range().rfind(|&index| {
            let was_dropped = agenda.is_dropped(index) && !has(&self.restored, index);
            !(was_dropped || has(&self.dropped, index))
                || agenda.taken.count_at(index) > 0
                || has(still_closed, index)
                || is_correctable(index)
        });
        let rows = last.map_or(0, |last| last / agenda.shape.columns + 1);
        self.rows = (rows == 0 || (agenda.is_weekly() && rows < agenda.shape.rows)).then_some(rows);
    }
}

impl ReconcilePlan {
    /// Plans the changes to a service's agendas. Existing slots that start after now and before the
    /// time `replaced` are replaced by the schedule's; all other existing slots take precedence
    /// over the schedule. Rejections, in order: [`Rejection::OutOfBounds`],
    /// [`Rejection::CatalogueFull`].
    pub fn plan(
        context: &ApplyContext<'_>,
        service: ServiceId,
        layout: ScheduleLayout<'_>,
        replaced: Moment,
    ) -> Result<Self, Rejection> {
        let record = context.state.require_open_clinic(service)?;
        let agenda = |id: &AgendaId| Some((*id, context.state.agendas.get(u64::from(id.0))?));
        let agendas: Vec<_> = record.agendas.iter().filter_map(agenda).collect();
        let is_weekly = context.state.level.supports(Feature::WeeklyAgendas);
        // Rows of new slots that start after the last existing slot cannot overlap any, so they
        // need no comparison.
        let end = agendas.iter().map(|(_, agenda)| agenda.shape.end()).max();
        let lanes = layout
            .split_into_lanes(service, context.moment, |row| !is_weekly || Some(row.start) < end)?;
        // Reject a command that shortens the period open for booking. The days that it cuts off
        // would later be opened a second time, which would duplicate any of their slots that had
        // been removed from the schedule.
        let open = record.timetable.as_ref().map_or(Moment::ZERO, |record| record.horizon.until);
        if is_weekly && layout.horizon.until < open {
            return Err(Rejection::OutOfBounds { bound: Limit::Schedule });
        }
        let is_near = lanes.iter().any(|lane| lane.near > 0);
        let facility = record.facility;
        let changes = BTreeMap::new();
        let new = Vec::new();
        let mut plan = Self { service, facility, is_weekly, lanes, changes, new };
        if is_near || replaced > context.moment {
            plan.review_existing_slots(context, &agendas, replaced);
            plan.plan_shrinking(context.state, &agendas);
        }
        if plan.plan_new_slots(&agendas) > AGENDAS_PER_SERVICE_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::Agendas });
        }
        Ok(plan)
    }

    /// Plans new or extended agendas for the slots that the schedule requires and no existing
    /// agenda provides. Returns how many agendas the service will have.
    fn plan_new_slots(&mut self, agendas: &[(AgendaId, &Agenda)]) -> usize {
        let left = agendas.iter().filter_map(|(id, agenda)| {
            let change = self.changes.get(id);
            let rows = change.and_then(|change| change.rows).unwrap_or(agenda.shape.rows);
            let last = (rows * agenda.shape.columns).checked_sub(1)?;
            let reassigned = change.and_then(|change| change.reassigned.get(&last).copied());
            let practitioner = reassigned.unwrap_or_else(|| agenda.practitioner(last));
            Some((*id, AgendaShape { rows, ..agenda.shape }, agenda.is_weekly(), practitioner))
        });
        for (at, lane) in self.lanes.iter().enumerate() {
            let growths = if self.is_weekly {
                let own = left.clone().filter(|item| item.2 && item.3 == lane.practitioner);
                pack_into_weekly_agendas(
                    own.map(|(id, shape, ..)| (id, shape)),
                    lane.missing_slots().into_iter(),
                )
            } else {
                let slots =
                    lane.desired.iter().map(|item| item.slot).filter(|slot| slot.capacity > 0);
                let new = |shape| AgendaExtension { agenda: None, previous_slots: 0, shape };
                AgendaShape::from_planned_slots(slots).into_iter().map(new).collect()
            };
            self.new.extend(growths.into_iter().map(|growth| (at, growth)));
        }
        left.count() + self.new.iter().filter(|(_, growth)| growth.agenda.is_none()).count()
    }

    /// Decides what happens to each existing slot, and which of the slots that the schedule
    /// requires are still missing.
    fn review_existing_slots(
        &mut self,
        context: &ApplyContext<'_>,
        agendas: &[(AgendaId, &Agenda)],
        replaced: Moment,
    ) {
        let mut replaceable = Vec::new();
        for (id, agenda) in agendas {
            let mut attended = slots_with_arrived_patient(context.state, agenda);
            if context.state.level.supports(Feature::Reception) {
                // An absent practitioner's slot must not become free when its patient is moved.
                attended.retain(|index| self.is_working_during(agenda, *index));
            }
            let mut still_closed = Vec::new();
            for index in agenda.slot_range() {
                let slot = agenda.shape.planned_slot(index);
                let stays = slot.start <= context.moment
                    || slot.start >= replaced
                    || attended.contains(&index);
                let in_use = !agenda.is_dropped(index);
                let was_closed = agenda.closed_slots().binary_search(&index).is_ok();
                let closed = was_closed || (in_use && agenda.blocked.contains(&index));
                let has_successor = self.adjust_overlapping_slots(
                    slot,
                    agenda.practitioner(index),
                    stays && in_use,
                    closed,
                );
                let stays_closed = if stays { was_closed } else { closed && !has_successor };
                still_closed.extend(stays_closed.then_some(index));
                replaceable.extend((!stays).then_some((*id, *agenda, index, slot)));
            }
            if context.state.level.supports(Feature::Quotas)
                && still_closed != agenda.closed_slots()
            {
                self.changes.entry(*id).or_default().kept_closed = Some(still_closed);
            }
        }
        // Sort the existing slots in the order in which they are matched to the new schedule:
        // booked slots first, then slots that the old schedule still included.
        replaceable.sort_by_cached_key(|(_, agenda, index, _)| {
            (agenda.taken.count_at(*index) == 0, agenda.is_dropped(*index))
        });
        replaceable.retain(|&(id, agenda, index, _)| !self.keep_if_unchanged(id, agenda, index));
        for (id, agenda, index, _) in replaceable {
            self.reassign_or_drop(context.state, id, agenda, index);
        }
        for change in self.changes.values_mut() {
            for slots in [&mut change.dropped, &mut change.restored, &mut change.closed] {
                slots.sort_unstable();
            }
        }
    }

    /// Whether the schedule still has hours for a slot's practitioner that overlap the slot.
    fn is_working_during(&mut self, agenda: &Agenda, index: u16) -> bool {
        let own = agenda.practitioner(index);
        let slot = agenda.shape.planned_slot(index);
        self.lanes.iter_mut().any(|lane| {
            own.zip(lane.practitioner).is_none_or(|(a, b)| a == b)
                && lane.overlapping_slots(slot).next().is_some()
        })
    }

    /// Determines how far each agenda can shrink. An ended booking that can still be corrected
    /// needs its slot, so such slots are kept. Those bookings are looked up only if an agenda would
    /// shrink.
    fn plan_shrinking(&mut self, state: &State, agendas: &[(AgendaId, &Agenda)]) {
        let mut shorten = |correctable: &BTreeSet<SlotId>| {
            let shortened = agendas.iter().filter_map(|&(id, agenda)| {
                let change = self.changes.get_mut(&id)?;
                change.plan_shrinking(agenda, |index| {
                    correctable.contains(&SlotId { agenda: id, index })
                });
                change.rows.map(|_| id)
            });
            shortened.collect::<BTreeSet<_>>()
        };
        let shortened = shorten(&BTreeSet::new());
        if !shortened.is_empty() && state.level.supports(Feature::CancellationUndo) {
            shorten(&state.correctable_slots(&shortened));
        }
    }

    /// Adjusts the slots that the schedule requires where they overlap the existing `slot`. If
    /// `slot` was blocked manually (`closed`), they are blocked too. If `slot` is kept (`stays`),
    /// they are not created, unless they have a different practitioner. Returns whether any
    /// required slot overlaps.
    fn adjust_overlapping_slots(
        &mut self,
        slot: PlannedSlot,
        practitioner: Option<u32>,
        stays: bool,
        closed: bool,
    ) -> bool {
        let mut is_wanted = false;
        for lane in &mut self.lanes {
            let is_parallel = practitioner.zip(lane.practitioner).is_some_and(|(a, b)| a != b);
            for wanted in lane.overlapping_slots(slot) {
                is_wanted = true;
                wanted.closed |= closed;
                if stays && !is_parallel {
                    wanted.slot.capacity = 0;
                }
            }
        }
        is_wanted
    }

    /// Keeps an existing slot if the schedule still gives the same time to the same practitioner.
    /// Returns whether the slot was kept.
    fn keep_if_unchanged(&mut self, id: AgendaId, agenda: &Agenda, index: u16) -> bool {
        let own = agenda.practitioner(index);
        let lane = self.lanes.iter().position(|lane| lane.practitioner == own);
        lane.is_some_and(|lane| self.match_desired_slot(lane, id, agenda, index, 0))
    }

    fn reassign_or_drop(&mut self, state: &State, id: AgendaId, agenda: &Agenda, index: u16) {
        let own = agenda.practitioner(index);
        let booked = agenda.taken.count_at(index) > 0;
        for lane in 0..self.lanes.len() {
            let other = self.lanes[lane].practitioner;
            if other != own
                && !(booked && state.has_patient_elsewhere((agenda, index), other, &[]))
                && self.match_desired_slot(lane, id, agenda, index, 1)
            {
                self.changes.entry(id).or_default().reassigned.insert(index, other);
                return;
            }
        }
        let dropped = (!agenda.is_dropped(index)).then_some(index);
        self.changes.entry(id).or_default().dropped.extend(dropped);
    }

    /// Matches an existing slot to the slot that `lane` requires at the same time, if the required
    /// slot has at least `capacity_min` places not yet matched. Returns whether it matched.
    fn match_desired_slot(
        &mut self,
        lane: usize,
        id: AgendaId,
        agenda: &Agenda,
        index: u16,
        capacity_min: u8,
    ) -> bool {
        let slot = agenda.shape.planned_slot(index);
        let lane = &mut self.lanes[lane];
        let Some(wanted) = lane.find(slot).map(|at| &mut lane.desired[at]) else { return false };
        let booked = agenda.taken.count_at(index) > 0;
        let was_dropped = agenda.is_dropped(index);
        if wanted.slot.capacity < capacity_min || !(booked || wanted.slot.capacity == slot.capacity)
        {
            return false;
        }
        wanted.slot.capacity = wanted.slot.capacity.saturating_sub(slot.capacity);
        let change = self.changes.entry(id).or_default();
        change.restored.extend(was_dropped.then_some(index));
        change.closed.extend((was_dropped && wanted.closed).then_some(index));
        true
    }

    /// Returns the holds and bookings that would lose their slot. Waiting-list offers are excluded,
    /// because they are withdrawn.
    pub fn stranded_commitments(&self, context: &ApplyContext<'_>) -> Vec<CommitmentId> {
        let state = &*context.state;
        let mut stranded_ids = Vec::new();
        for (id, change) in &self.changes {
            let Some(agenda) = state.agendas.get(u64::from(id.0)) else { continue };
            let loses = |index| {
                change.dropped.binary_search(&index).is_ok() && !agenda.blocked.contains(&index)
            };
            let is_pending = |id: CommitmentId| {
                state.commitments.get(id.0).is_some_and(|item| item.status != Status::Arrived)
            };
            let lost =
                agenda.taken.live().iter().filter(|(id, slot)| loses(*slot) && is_pending(*id));
            stranded_ids.extend(lost.map(|(id, _)| *id));
        }
        for (_, offer, _) in state.open_offers(self.service, context.moment) {
            stranded_ids.retain(|id| *id != offer);
        }
        stranded_ids.sort_unstable();
        stranded_ids
    }

    pub fn apply_changes(&self, context: &mut ApplyContext<'_>) {
        context.withdraw_offers(self.service, |slot| {
            let change = self.changes.get(&slot.agenda);
            change.is_some_and(|change| change.dropped.binary_search(&slot.index).is_ok())
        });
        for (&agenda, change) in &self.changes {
            if change.rows == Some(0) {
                context.state.withdraw_agenda(agenda);
                context.emit(Some(self.facility), EventKind::AgendaWithdrawn { agenda });
                continue;
            }
            if let Some(slots) = change.kept_closed.clone() {
                context.apply_schedule_event(ScheduleEvent::KeptClosed { agenda, slots });
            }
            for (slots, dropped) in [(&change.dropped, true), (&change.restored, false)] {
                for (first, count) in consecutive_runs(slots) {
                    let record = context.apply_schedule_event(ScheduleEvent::SlotsDropped {
                        agenda,
                        first,
                        count,
                        dropped,
                    });
                    assert!(record, "the planned agenda must still exist");
                }
            }
            context.set_slots_blocked(agenda, &change.closed, true);
            let shortened = change.rows.is_none_or(|rows| context.set_agenda_weeks(agenda, rows));
            assert!(shortened, "a row planned for removal is still in use");
            if !change.reassigned.is_empty() {
                context
                    .assign_practitioners(agenda, |index| change.reassigned.get(&index).copied());
            }
        }
        let any_closed = self.lanes.iter().flat_map(|lane| &lane.desired).any(|item| item.closed);
        for &(lane, AgendaExtension { agenda, previous_slots, shape }) in &self.new {
            let lane = &self.lanes[lane];
            let grown = agenda.is_none_or(|id| context.set_agenda_weeks(id, shape.rows));
            assert!(grown, "the planned agenda must still exist");
            let owner = (self.service, self.facility);
            let agenda =
                agenda.unwrap_or_else(|| context.publish_agenda(owner, shape, self.is_weekly));
            context.assign_practitioners(agenda, |index| {
                (index >= previous_slots).then_some(lane.practitioner)
            });
            if any_closed {
                let is_closed = |slot| lane.find(slot).is_some_and(|at| lane.desired[at].closed);
                let new = (0..).zip(shape.planned_slots()).skip(previous_slots.into());
                let closed = new.filter_map(|(index, slot)| is_closed(slot).then_some(index));
                context.set_slots_blocked(agenda, &closed.collect::<Vec<_>>(), true);
            }
        }
    }
}

/// Returns the slots whose patient has arrived. A schedule change treats them as already started
/// and leaves them alone, unless it removes their hours.
fn slots_with_arrived_patient(state: &State, agenda: &Agenda) -> BTreeSet<u16> {
    let arrived = agenda.taken.live().iter().filter(|(id, _)| {
        state.commitments.get(id.0).is_some_and(|item| item.status == Status::Arrived)
    });
    arrived.map(|(_, slot)| *slot).filter(|slot| !agenda.is_dropped(*slot)).collect()
}

impl ApplyContext<'_> {
    /// Sets the practitioners of an agenda's slots. `new` maps a slot index to the slot's new
    /// practitioner, or returns `None` to leave that slot unchanged.
    fn assign_practitioners(&mut self, id: AgendaId, new: impl Fn(u16) -> Option<Option<u32>>) {
        let Some(agenda) = self.state.agendas.get(u64::from(id.0)) else { return };
        let practitioner = |index| new(index).unwrap_or_else(|| agenda.practitioner(index));
        if agenda.slot_range().all(|index| practitioner(index) == agenda.practitioner(index)) {
            return;
        }
        let mut runs: Vec<Assignment> = Vec::new();
        for first in agenda.slot_range() {
            let practitioner = practitioner(first);
            if runs.last().and_then(|run| run.practitioner) != practitioner {
                runs.push(Assignment { first, practitioner });
            }
        }
        self.apply_schedule_event(ScheduleEvent::PractitionersSet { agenda: id, runs });
    }
}
