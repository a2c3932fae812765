//! Compact storage of published slots. An agenda is a regular grid, and only exceptions are stored
//! per slot.

use super::occupancy::Occupancy;
use super::quota::Sessions;
use super::staffing::Staffing;
use crate::collections::derived::Derived;
use crate::limits::OUTCOME_WINDOW_SECONDS;
use crate::model::ids::{FacilityId, ServiceId, SlotId};
use crate::model::moment::Moment;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

/// The time grid of a block of slots: `rows` rows (such as days) of `columns` slots each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AgendaShape {
    /// Start time of the first slot.
    pub start: Moment,
    /// Seconds between the starts of consecutive slots in a row.
    pub step_seconds: u32,
    /// Duration of each slot in seconds; at most `step_seconds`.
    pub length_seconds: u32,
    /// Number of slots per row.
    pub columns: u16,
    /// Seconds between the starts of consecutive rows.
    pub row_seconds: u32,
    /// Number of rows.
    pub rows: u16,
    /// Number of patients per slot.
    pub capacity: u8,
}

impl AgendaShape {
    /// Returns the total number of slots.
    #[must_use]
    pub const fn slot_count(&self) -> u32 {
        self.columns as u32 * self.rows as u32
    }

    /// Returns the start time of a slot.
    #[must_use]
    pub fn slot_start(&self, index: u16) -> Moment {
        let columns = self.columns.max(1);
        let row = u64::from(index / columns);
        let column = u64::from(index % columns);
        self.start
            .plus_seconds(row * u64::from(self.row_seconds) + column * u64::from(self.step_seconds))
    }

    /// Returns the end time of a slot.
    #[must_use]
    pub fn slot_end(&self, index: u16) -> Moment {
        self.slot_start(index).plus_seconds(u64::from(self.length_seconds))
    }

    /// Returns the end time of the last slot.
    #[must_use]
    pub fn end(&self) -> Moment {
        let last = self.slot_count().saturating_sub(1);
        self.slot_end(u16::try_from(last).unwrap_or(u16::MAX))
    }

    /// Whether any slot of this grid overlaps a slot of `other`.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        if self.end() <= other.start || other.end() <= self.start {
            return false;
        }
        let without_gaps = self.length_seconds >= self.step_seconds;
        (0..self.rows).any(|row| {
            let first = row.saturating_mul(self.columns);
            let slots = first..first + self.columns;
            let last = slots.end.saturating_sub(1);
            // Check individual slots only if the row as a whole overlaps.
            other.overlaps_interval(self.slot_start(first), self.slot_end(last))
                && (without_gaps
                    || slots.into_iter().any(|index| {
                        other.overlaps_interval(self.slot_start(index), self.slot_end(index))
                    }))
        })
    }

    /// Whether any slot overlaps the half-open interval `from..to`.
    pub(crate) fn overlaps_interval(&self, from: Moment, to: Moment) -> bool {
        let next = self.first_slot_from(from);
        let before = next.checked_sub(1).and_then(|index| u16::try_from(index).ok());
        let previous_overlaps = before.is_some_and(|index| self.slot_end(index) > from);
        let begins_within = u16::try_from(next)
            .is_ok_and(|index| next < self.slot_count() && self.slot_start(index) < to);
        previous_overlaps || begins_within
    }

    /// Returns the number of slots that start in `from..before`.
    #[must_use]
    pub fn slot_count_between(&self, from: Moment, before: Moment) -> u32 {
        self.first_slot_from(before).saturating_sub(self.first_slot_from(from))
    }

    /// Returns the index of the first slot that starts at or after `moment`, or `slot_count()` if
    /// there is none.
    #[must_use]
    pub fn first_slot_from(&self, moment: Moment) -> u32 {
        if moment <= self.start {
            return 0;
        }

        // Divide seconds rather than microseconds, because a 32-bit division is much faster.
        let elapsed_micros = moment.micros() - self.start.micros();
        let row_seconds = u64::from(self.row_seconds);
        // With a single row, `row_seconds` is ignored.
        let has_rows = self.rows > 1 && row_seconds > 0;
        let row = if has_rows { elapsed_micros / 1_000_000 / row_seconds } else { 0 };
        if row >= u64::from(self.rows) {
            return self.slot_count();
        }

        let within_micros = elapsed_micros - row * row_seconds * 1_000_000;
        let column = match self.step_seconds {
            0 => within_micros,
            step => within_micros.div_ceil(1_000_000).div_ceil(step.into()),
        };
        let column = column.min(u64::from(self.columns));
        let index = row * u64::from(self.columns) + column;
        u32::try_from(index).unwrap_or(u32::MAX).min(self.slot_count())
    }
}

/// A published block of appointment slots.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Agenda {
    /// The service that owns the agenda. The service is always open, because closing it removes its
    /// agendas.
    pub service: ServiceId,
    /// The service's facility.
    pub facility: FacilityId,
    /// The time grid of the slots.
    pub shape: AgendaShape,
    /// Slots that accept no new commitments (for example, because the doctor is on leave).
    pub blocked: BTreeSet<u16>,
    /// The *dropped* slots: those that are blocked because they were removed from the service's
    /// schedule.
    #[added]
    pub dropped: Option<Arc<DroppedSlots>>,
    /// Slots that had been blocked manually before they were removed from the schedule. If a later
    /// schedule has slots at the same time again, those slots stay blocked.
    #[added]
    pub closed: Option<Arc<SlotList>>,
    /// The quotas and the overbooking of its slots.
    #[added]
    pub sessions: Option<Arc<Sessions>>,
    /// The slot index of each completed visit. It is kept so that the place still counts as used
    /// after its booking has ended.
    #[added]
    pub served: Option<Arc<SlotList>>,
    /// The number of past weeks that have been removed from memory (evicted); set only for a
    /// *weekly* agenda. A weekly agenda is generated from a schedule and has one row of slots per
    /// week. It gains a row as each new week opens for booking, and evicts past rows one at a time.
    #[added]
    pub evicted_weeks: Option<u16>,
    /// The practitioners of its slots.
    #[added]
    pub staffing: Option<Arc<Staffing>>,
    /// The commitments in each slot.
    pub taken: Derived<Occupancy>,
    /// The slots during which the building is closed. They are stored here so that neither a
    /// booking nor a search has to read the facility.
    pub suspended: Derived<Range<u16>>,
}

/// Slots that were removed from a service's schedule. Only a schedule change reopens them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct DroppedSlots {
    /// The slot indexes.
    pub slots: BTreeSet<u16>,
}

/// A list of slots of one agenda.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct SlotList {
    /// The slot indexes, sorted.
    pub slots: Vec<u16>,
}

impl Agenda {
    /// Whether a slot is out of use, by itself or because its building is closed.
    #[inline]
    #[must_use]
    pub fn is_blocked(&self, index: u16) -> bool {
        self.suspended.contains(&index) || self.blocked.contains(&index)
    }

    /// Returns the slots that had been blocked manually before they were removed from the schedule.
    #[must_use]
    pub fn closed_slots(&self) -> &[u16] {
        self.closed.as_ref().map_or(&[], |list| &list.slots)
    }

    /// Whether the slot was removed from the service's schedule.
    #[must_use]
    pub fn is_dropped(&self, index: u16) -> bool {
        self.dropped.as_ref().is_some_and(|dropped| dropped.slots.contains(&index))
    }

    /// Whether the agenda has one row per week.
    #[must_use]
    pub const fn is_weekly(&self) -> bool {
        self.evicted_weeks.is_some()
    }

    /// Returns the index range of the slots that the agenda still holds, which excludes past weeks
    /// that were evicted.
    #[must_use]
    pub fn slot_range(&self) -> Range<u16> {
        let rows = |count: u16| count.saturating_mul(self.shape.columns);
        rows(self.evicted_weeks.unwrap_or(0))..rows(self.shape.rows)
    }

    /// Returns the retained slots that start in `from..before`.
    #[must_use]
    pub fn slots_between(&self, from: Moment, before: Moment) -> Range<u16> {
        let index = |moment| u16::try_from(self.shape.first_slot_from(moment)).unwrap_or(u16::MAX);
        index(from).max(self.slot_range().start)..index(before)
    }

    /// Returns the next slots to be removed from memory, and the time of their removal. A weekly
    /// agenda removes its oldest week; any other agenda removes all its slots at once.
    #[must_use]
    pub fn next_eviction(&self) -> (Range<u16>, Moment) {
        let Range { start, end } = self.slot_range();
        let end = if self.is_weekly() { start.saturating_add(self.shape.columns) } else { end };
        let last_end = self.shape.slot_end(end.saturating_sub(1));
        (start..end, last_end.plus_seconds(OUTCOME_WINDOW_SECONDS))
    }

    /// Whether a slot is omitted from listings: the agenda is weekly, and the slot was removed from
    /// the schedule and has no commitments.
    #[must_use]
    pub fn is_hidden(&self, index: u16) -> bool {
        self.is_weekly() && self.is_dropped(index) && self.taken.count_at(index) == 0
    }

    /// Returns the free places in a slot, regardless of its start time. Returns zero if the slot is
    /// blocked or unknown, or its practitioner is busy.
    #[must_use]
    pub fn free_places(&self, index: u16) -> u8 {
        if self.is_practitioner_busy(index) { 0 } else { self.free_places_ignoring_busy(index) }
    }

    /// Returns the free places in a slot, like `free_places`, but even if the slot's practitioner
    /// has a patient in another service at that time.
    pub(crate) fn free_places_ignoring_busy(&self, index: u16) -> u8 {
        if self.is_blocked(index) || !self.slot_range().contains(&index) {
            return 0;
        }
        self.capacity(index).saturating_sub(self.taken.count_at(index))
    }

    /// Whether the slot exists and has not been evicted.
    #[must_use]
    pub fn has_slot(&self, slot: SlotId) -> bool {
        self.slot_range().contains(&slot.index)
    }

    /// Removes the per-slot data of slots that the agenda no longer contains.
    pub(crate) fn trim_slot_data(&mut self) {
        let slots = self.slot_range();
        self.blocked.retain(|slot| slots.contains(slot));
        self.dropped.take_if(|dropped| {
            Arc::make_mut(dropped).slots.retain(|slot| slots.contains(slot));
            dropped.slots.is_empty()
        });
        if let Some(staffing) = &mut self.staffing {
            Arc::make_mut(staffing).busy.retain(|slot| slots.contains(slot));
        }
        for list in [&mut self.closed, &mut self.served] {
            list.take_if(|list| {
                Arc::make_mut(list).slots.retain(|slot| slots.contains(slot));
                list.slots.is_empty()
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MORNING_SHAPE: AgendaShape = AgendaShape {
        start: Moment::from_seconds(1_000_000),
        step_seconds: 1_200,
        length_seconds: 900,
        columns: 18,
        row_seconds: 86_400,
        rows: 20,
        capacity: 2,
    };

    #[test]
    fn overlaps_are_detected_across_rows() {
        #[track_caller]
        fn check(start: u64, columns: u16, rows: u16, expected: bool) {
            let other =
                AgendaShape { start: Moment::from_seconds(start), columns, rows, ..MORNING_SHAPE };
            assert_eq!(MORNING_SHAPE.overlaps(&other), expected);
            assert_eq!(other.overlaps(&MORNING_SHAPE), expected);
        }
        let row = 18 * 1_200;
        check(1_000_000, 18, 20, true);
        check(1_000_000 + row, 18, 20, false);
        check(1_000_000 + row - 1_200, 18, 20, true);
        check(1_000_000 + row - 1_200, 1, 1, true);
        check(1_000_000 - 1_200, 1, 1, false);
        check(1_000_000 - 1_200, 2, 1, true);
        check(1_000_000 + 19 * 86_400 + row, 1, 1, false);
        check(1_000_000 + 10 * 86_400 + 600, 1, 1, true);
        check(1_000_000 + 30 * 86_400, 18, 20, false);
        // There is a five-minute gap between consecutive slots.
        let between = AgendaShape {
            start: Moment::from_seconds(1_000_000 + 900),
            length_seconds: 300,
            ..MORNING_SHAPE
        };
        assert!(!MORNING_SHAPE.overlaps(&between) && !between.overlaps(&MORNING_SHAPE));
        let longer = AgendaShape { length_seconds: 301, ..between };
        assert!(MORNING_SHAPE.overlaps(&longer) && longer.overlaps(&MORNING_SHAPE));
    }

    #[test]
    fn slots_are_found_by_index_and_by_time() {
        #[track_caller]
        fn check(seconds: u64, expected: u32) {
            assert_eq!(MORNING_SHAPE.first_slot_from(Moment::from_seconds(seconds)), expected);
        }
        check(0, 0);
        check(1_000_000, 0);
        check(1_000_001, 1);
        check(1_001_200, 1);
        check(1_000_000 + 17 * 1_200 + 1, 18);
        check(1_086_400, 18);
        check(1_086_401, 19);
        check(1_000_000 + 19 * 86_400 + 17 * 1_200, 359);
        check(1_000_000 + 19 * 86_400 + 17 * 1_200 + 1, 360);
        check(9_000_000, 360);
        for index in 0..360 {
            assert_eq!(
                MORNING_SHAPE.first_slot_from(MORNING_SHAPE.slot_start(index)),
                u32::from(index)
            );
        }
        for row_seconds in [0, 1, 1_200, 86_400] {
            let row = AgendaShape { rows: 1, row_seconds, ..MORNING_SHAPE };
            for index in 0..18 {
                assert_eq!(row.first_slot_from(row.slot_start(index)), u32::from(index));
            }
            assert_eq!(row.first_slot_from(row.end()), 18);
        }
        assert_eq!(MORNING_SHAPE.slot_end(0).seconds_since(MORNING_SHAPE.slot_start(0)), 900);
        assert_eq!(MORNING_SHAPE.end(), MORNING_SHAPE.slot_end(359));
    }
}
