//! The slots that a schedule requires, split into *lanes*: one list of slots per practitioner. The
//! slots of one lane never overlap; those of different lanes may.

use crate::limits::{SLOTS_PER_SCHEDULE_MAX, UTC_OFFSETS_MAX};
use crate::model::{AgendaShape, Horizon, Moment, PlannedSlot, Practitioners, ServiceId, Sessions};
use crate::operations::PublishAgenda;
use crate::{Limit, Rejection};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

const INVALID_SCHEDULE: Rejection = Rejection::OutOfBounds { bound: Limit::Schedule };

/// The slots, sessions and practitioners that a schedule command carries.
#[derive(Clone, Copy)]
pub(crate) struct ScheduleLayout<'a> {
    pub horizon: &'a Horizon,
    pub shapes: &'a [AgendaShape],
    pub practitioners: Option<&'a Practitioners>,
    pub sessions: Option<&'a Sessions>,
}

/// The slots that a schedule requires for one practitioner, or those that have no practitioner.
pub(crate) struct PractitionerLane {
    pub practitioner: Option<u32>,
    /// The slots in time order, as rows (runs of evenly spaced slots), excluding slots that have
    /// started.
    pub rows: Vec<AgendaShape>,
    /// How many of the first entries of `rows` may overlap a slot of an existing agenda.
    pub near: usize,
    /// The individual slots of the first `near` rows, which must be compared with the existing
    /// slots.
    pub desired: Vec<DesiredSlot>,
}

pub(crate) struct DesiredSlot {
    /// The slot that the schedule requires. Its `capacity` counts only the places that no existing
    /// agenda provides yet.
    pub slot: PlannedSlot,
    /// Whether staff had manually blocked this time, so that the slot must be blocked too.
    pub closed: bool,
}

impl ScheduleLayout<'_> {
    /// Validates the layout and splits its slots into one lane per practitioner. `is_near` says
    /// whether a row of slots may overlap existing slots and so must be compared with them.
    pub fn split_into_lanes(
        self,
        service: ServiceId,
        now: Moment,
        is_near: impl Fn(&AgendaShape) -> bool,
    ) -> Result<Vec<PractitionerLane>, Rejection> {
        self.validate_sessions()?;
        let count: u64 = self.shapes.iter().map(|shape| u64::from(shape.slot_count())).sum();
        if count > SLOTS_PER_SCHEDULE_MAX
            || self.horizon.offsets.len() > UTC_OFFSETS_MAX
            || self.practitioners.is_some_and(|all| all.numbers.len() != self.shapes.len())
        {
            return Err(INVALID_SCHEDULE);
        }
        let next = Moment::from_micros(now.micros().saturating_add(1));
        let mut all = BTreeMap::<_, Vec<AgendaShape>>::new();
        for (at, &shape) in self.shapes.iter().enumerate() {
            PublishAgenda { service, shape }.validate_shape(now)?;
            let practitioner = self.practitioners.map(|all| all.numbers[at]).filter(|n| *n > 0);
            let rows =
                shape.split_into_rows().filter_map(|row| row.slice_between(next, Moment::MAX));
            all.entry(practitioner).or_default().extend(rows);
        }
        let lane = |(practitioner, rows): (_, Vec<AgendaShape>)| {
            let last = rows.last().map(|last| last.slot_start(last.columns - 1));
            if last >= Some(self.horizon.until)
                || !rows.is_sorted_by(|item, next| item.end() <= next.start)
            {
                return Err(INVALID_SCHEDULE);
            }
            let near = rows.partition_point(&is_near);
            let slots = rows[..near].iter().flat_map(|row| row.planned_slots());
            let desired = slots.map(|slot| DesiredSlot { slot, closed: false }).collect();
            Ok(PractitionerLane { practitioner, rows, near, desired })
        };
        all.into_iter().map(lane).collect()
    }

    fn validate_sessions(self) -> Result<(), Rejection> {
        let Some(Sessions { list, .. }) = self.sessions else { return Ok(()) };
        let times =
            list.iter().flat_map(|item| [item.from, item.until].map(|at| (item.practitioner, at)));
        let single = list.iter().all(|item| item.weekly.is_none());
        if !times.is_sorted() || !single || list.len() as u64 > SLOTS_PER_SCHEDULE_MAX {
            return Err(INVALID_SCHEDULE);
        }
        Ok(())
    }
}

impl PractitionerLane {
    /// Returns the index in `desired` of the slot that has exactly the same start and end as
    /// `slot`.
    pub fn find(&self, slot: PlannedSlot) -> Option<usize> {
        let time = |wanted: &DesiredSlot| (wanted.slot.start, wanted.slot.end);
        self.desired.binary_search_by_key(&(slot.start, slot.end), time).ok()
    }

    /// Returns the slots in `desired` that overlap `slot`.
    pub fn overlapping_slots(
        &mut self,
        slot: PlannedSlot,
    ) -> impl Iterator<Item = &mut DesiredSlot> {
        let first = self.desired.partition_point(|wanted| wanted.slot.end <= slot.start);
        self.desired[first..].iter_mut().take_while(move |item| item.slot.start < slot.end)
    }

    /// Returns the slots of this lane that no existing agenda provides, as single-row grids.
    pub fn missing_slots(&self) -> Vec<AgendaShape> {
        let mut parts = Vec::new();
        let mut rest = &self.desired[..];
        for row in &self.rows[..self.near] {
            let (own, later) = rest.split_at(row.columns.into());
            let mut first = 0;
            for run in own.chunk_by(|item, next| item.slot.capacity == next.slot.capacity) {
                let end = first + run.len() as u16;
                let capacity = run[0].slot.capacity;
                if capacity > 0
                    && let Some(part) = row.row_slice(first..end)
                {
                    parts.push(AgendaShape { capacity, ..part });
                }
                first = end;
            }
            rest = later;
        }
        parts.extend(&self.rows[self.near..]);
        parts
    }
}
