//! Published slots, held compactly: an agenda is a pattern, and only what differs from it is kept
//! slot by slot.

use super::quota::Sessions;
use super::staffing::Staffing;
use super::taken::Taken;
use crate::collections::derived::Derived;
use crate::limits::UNREPORTED_AFTER_SECONDS;
use crate::model::added::Added;
use crate::model::ids::{FacilityId, ServiceId, SlotId};
use crate::model::moment::Moment;
use alloc::collections::BTreeSet;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

/// The pattern of a block of slots: `rows` days of `columns` slots each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct AgendaShape {
    /// When the first slot of the first row begins.
    pub start: Moment,
    /// Seconds from the beginning of one slot of a row to that of the next.
    pub step_seconds: u32,
    /// Seconds each slot lasts; at most a step.
    pub length_seconds: u32,
    /// Slots in a row.
    pub columns: u16,
    /// Seconds from the beginning of one row to that of the next.
    pub row_seconds: u32,
    /// Rows.
    pub rows: u16,
    /// People each slot has room for.
    pub capacity: u8,
}

impl AgendaShape {
    /// How many slots there are.
    #[must_use]
    pub const fn slots(&self) -> u32 {
        self.columns as u32 * self.rows as u32
    }

    /// When the slot with this index begins.
    #[must_use]
    pub fn slot_start(&self, index: u16) -> Moment {
        let columns = self.columns.max(1);
        let (row, column) = (u64::from(index / columns), u64::from(index % columns));
        self.start
            .plus_seconds(row * u64::from(self.row_seconds) + column * u64::from(self.step_seconds))
    }

    /// When the slot with this index ends.
    #[must_use]
    pub fn slot_end(&self, index: u16) -> Moment {
        self.slot_start(index).plus_seconds(u64::from(self.length_seconds))
    }

    /// When the last slot ends.
    #[must_use]
    pub fn end(&self) -> Moment {
        let last = self.slots().saturating_sub(1);
        self.slot_end(u16::try_from(last).unwrap_or(u16::MAX))
    }

    /// Whether a slot of one falls together with a slot of the other.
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
            // Slots are looked at one by one only where the row as a whole meets something.
            other.meets(self.slot_start(first), self.slot_end(last))
                && (without_gaps
                    || slots
                        .into_iter()
                        .any(|index| other.meets(self.slot_start(index), self.slot_end(index))))
        })
    }

    /// Whether a slot falls together with this span of time, its end not included.
    pub(crate) fn meets(&self, from: Moment, to: Moment) -> bool {
        let next = self.first_from(from);
        let before = next.checked_sub(1).and_then(|index| u16::try_from(index).ok());
        let reaches_in = before.is_some_and(|index| self.slot_end(index) > from);
        let begins_within = u16::try_from(next)
            .is_ok_and(|index| next < self.slots() && self.slot_start(index) < to);
        reaches_in || begins_within
    }

    /// How many slots begin from one moment on and before another.
    #[must_use]
    pub fn between(&self, from: Moment, before: Moment) -> u32 {
        self.first_from(before).saturating_sub(self.first_from(from))
    }

    /// The index of the first slot that begins at or after this moment; `slots()` when none does.
    #[must_use]
    pub fn first_from(&self, moment: Moment) -> u32 {
        if moment <= self.start {
            return 0;
        }
        let since = moment.micros() - self.start.micros();
        let step_micros = u64::from(self.step_seconds) * 1_000_000;
        // A single row has no next one, however long it is said to be.
        let (row, within) = match u64::from(self.row_seconds) * 1_000_000 {
            row_micros if self.rows > 1 && row_micros > 0 => {
                (since / row_micros, since % row_micros)
            }
            _ => (0, since),
        };
        if row >= u64::from(self.rows) {
            return self.slots();
        }
        let column = within.div_ceil(step_micros.max(1)).min(u64::from(self.columns));
        let index = row * u64::from(self.columns) + column;
        u32::try_from(index).unwrap_or(u32::MAX).min(self.slots())
    }
}

/// A block of slots as the ledger keeps it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Agenda {
    /// The service it belongs to, which takes part as long as its agenda is here.
    pub service: ServiceId,
    /// That service's facility.
    pub facility: FacilityId,
    /// When its slots are.
    pub shape: AgendaShape,
    /// Slots that take no new commitments (a doctor on leave, a room being painted).
    pub blocked: BTreeSet<u16>,
    /// Those of them that the hours of its service no longer have.
    pub dropped: Added<Arc<Dropped>>,
    /// Dropped slots that were closed by hand: their time is closed when the hours have it again.
    pub closed: Added<Arc<SlotList>>,
    /// The quotas and the overbooking of its slots.
    pub sessions: Added<Arc<Sessions>>,
    /// The slot of each visit that has taken place.
    pub served: Added<Arc<SlotList>>,
    /// Said of a *weekly* agenda, which hours made: how many of its rows are forgotten. Such a one
    /// has a row for each week, gains rows as the horizon moves, and forgets them one by one.
    pub weeks_over: Added<u16>,
    /// The practitioners of its slots.
    pub staffing: Added<Arc<Staffing>>,
    /// Who has its slots.
    pub taken: Derived<Taken>,
}

/// Slots that the hours of a service no longer have. Only a change of the hours opens them again.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct Dropped {
    /// Which.
    pub slots: BTreeSet<u16>,
}

/// Some slots of an agenda.
#[derive(Clone, Debug, Default, PartialEq, Eq, Digestible)]
pub struct SlotList {
    /// Which, in order.
    pub slots: Vec<u16>,
}

impl Agenda {
    /// The dropped slots that were closed by hand.
    #[must_use]
    pub fn closed(&self) -> &[u16] {
        self.closed.0.as_ref().map_or(&[], |list| &list.slots)
    }

    /// Whether the hours of its service no longer have a slot.
    #[must_use]
    pub fn is_dropped(&self, index: u16) -> bool {
        self.dropped.0.as_ref().is_some_and(|dropped| dropped.slots.contains(&index))
    }

    /// Whether it has a row for each week.
    #[must_use]
    pub const fn is_weekly(&self) -> bool {
        self.weeks_over.0.is_some()
    }

    /// Its slots that are not forgotten.
    #[must_use]
    pub fn slots(&self) -> Range<u16> {
        let rows = |count: u16| count.saturating_mul(self.shape.columns);
        rows(self.weeks_over.0.unwrap_or(0))..rows(self.shape.rows)
    }

    /// Those of them that begin from one moment on and before another.
    #[must_use]
    pub fn between(&self, from: Moment, before: Moment) -> Range<u16> {
        let index = |moment| u16::try_from(self.shape.first_from(moment)).unwrap_or(u16::MAX);
        index(from).max(self.slots().start)..index(before)
    }

    /// The slots that are forgotten next, and when: its first row's if it is weekly, else all.
    #[must_use]
    pub fn next_forgotten(&self) -> (Range<u16>, Moment) {
        let Range { start, end } = self.slots();
        let end = if self.is_weekly() { start.saturating_add(self.shape.columns) } else { end };
        let over = self.shape.slot_end(end.saturating_sub(1));
        (start..end, over.plus_seconds(UNREPORTED_AFTER_SECONDS))
    }

    /// Whether nobody is told of a slot: the hours no longer have it, and nobody else has.
    #[must_use]
    pub fn is_hidden(&self, index: u16) -> bool {
        self.is_weekly() && self.is_dropped(index) && self.taken.at(index) == 0
    }

    /// Places left in a slot, not asking when it begins; zero for a blocked or unknown slot, and
    /// while its practitioner is busy.
    #[must_use]
    pub fn available(&self, index: u16) -> u8 {
        if self.is_busy(index) { 0 } else { self.untaken(index) }
    }

    /// The same, whether or not its practitioner is busy.
    pub(crate) fn untaken(&self, index: u16) -> u8 {
        if self.blocked.contains(&index) || !self.slots().contains(&index) {
            return 0;
        }
        self.capacity(index).saturating_sub(self.taken.at(index))
    }

    /// Slots with room that begin from one moment on and before another, in order, and how many
    /// places each has left.
    pub fn open(
        &self,
        from: Moment,
        before: Moment,
    ) -> impl Iterator<Item = (u16, Moment, u8)> + use<'_> {
        let slots = self.between(from, before);
        // Who is booked lies elsewhere in memory, and most agendas have no slot on a given day.
        let counts = if slots.is_empty() { &[] } else { self.taken.counts_from(slots.start) };
        let mut counts = counts.iter().peekable();
        slots.filter_map(move |index| {
            let taken = counts.next_if(|(slot, _)| *slot == index).map_or(0, |(_, count)| *count);
            let left = self.capacity(index).saturating_sub(taken);
            (left > 0 && !self.blocked.contains(&index) && !self.is_busy(index))
                .then(|| (index, self.shape.slot_start(index), left))
        })
    }

    /// Whether there is such a slot.
    #[must_use]
    pub fn has(&self, slot: SlotId) -> bool {
        self.slots().contains(&slot.index)
    }

    /// Lets go of what it knows of slots that it no longer has.
    pub(crate) fn trim(&mut self) {
        let slots = self.slots();
        self.blocked.retain(|slot| slots.contains(slot));
        self.dropped.0.take_if(|dropped| {
            Arc::make_mut(dropped).slots.retain(|slot| slots.contains(slot));
            dropped.slots.is_empty()
        });
        if let Some(staffing) = &mut self.staffing.0 {
            Arc::make_mut(staffing).busy.retain(|slot| slots.contains(slot));
        }
        for list in [&mut self.closed, &mut self.served] {
            list.0.take_if(|list| {
                Arc::make_mut(list).slots.retain(|slot| slots.contains(slot));
                list.slots.is_empty()
            });
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const MORNING: AgendaShape = AgendaShape {
        start: Moment::from_seconds(1_000_000),
        step_seconds: 1_200,
        length_seconds: 900,
        columns: 18,
        row_seconds: 86_400,
        rows: 20,
        capacity: 2,
    };

    #[test]
    fn overlaps_are_seen_across_rows() {
        #[track_caller]
        fn check(start: u64, columns: u16, rows: u16, expected: bool) {
            let other =
                AgendaShape { start: Moment::from_seconds(start), columns, rows, ..MORNING };
            assert_eq!(MORNING.overlaps(&other), expected);
            assert_eq!(other.overlaps(&MORNING), expected);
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
        // Between two slots there are five minutes in which nobody is expected.
        let between = AgendaShape {
            start: Moment::from_seconds(1_000_000 + 900),
            length_seconds: 300,
            ..MORNING
        };
        assert!(!MORNING.overlaps(&between) && !between.overlaps(&MORNING));
        let longer = AgendaShape { length_seconds: 301, ..between };
        assert!(MORNING.overlaps(&longer) && longer.overlaps(&MORNING));
    }

    #[test]
    fn slots_are_found_by_index_and_by_moment() {
        #[track_caller]
        fn check(seconds: u64, expected: u32) {
            assert_eq!(MORNING.first_from(Moment::from_seconds(seconds)), expected);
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
            assert_eq!(MORNING.first_from(MORNING.slot_start(index)), u32::from(index));
        }
        for row_seconds in [0, 1, 1_200, 86_400] {
            let row = AgendaShape { rows: 1, row_seconds, ..MORNING };
            for index in 0..18 {
                assert_eq!(row.first_from(row.slot_start(index)), u32::from(index));
            }
            assert_eq!(row.first_from(row.end()), 18);
        }
        assert_eq!(MORNING.slot_end(0).seconds_since(MORNING.slot_start(0)), 900);
        assert_eq!(MORNING.end(), MORNING.slot_end(359));
    }
}
