//! Arranges a day in rows and columns. There is a row for each time at which something starts, so
//! slots of any length and visits at any time fit.

use crate::ward::clinic::period::{Appointment, continues};
use api::v1;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

/// A time range, in seconds since the epoch.
pub type Span = Range<i64>;

#[derive(Clone, Copy)]
pub enum Entry<'a> {
    Visit(&'a Appointment),
    Free(&'a v1::Slot),
    /// An empty slot that a quota keeps for other bookers.
    Reserved(&'a v1::Slot),
}

/// The day of one practitioner, or of a service's slots that have none.
#[derive(Default)]
pub struct Column<'a> {
    pub services: BTreeSet<&'a str>,
    pub entries: Vec<(Span, Entry<'a>)>,
    pub closures: Vec<Span>,
}

pub struct Cell<'a> {
    pub rows: usize,
    pub entries: Vec<Entry<'a>>,
    pub is_closed: bool,
}

impl<'a> Column<'a> {
    pub fn spans(&self) -> impl Iterator<Item = &Span> {
        self.entries.iter().map(|(span, _)| span).chain(&self.closures)
    }

    /// Returns the cells by their start. A cell ends early if another entry starts within it.
    pub fn cells(&self, rows: &BTreeSet<i64>) -> BTreeMap<i64, Cell<'a>> {
        let mut cells = BTreeMap::<i64, Cell<'a>>::new();
        let mut busy_until = i64::MIN;
        for &row in rows {
            let starting = self.entries.iter().filter(|(span, _)| span.start == row);
            if let Some(end) = starting.clone().map(|(span, _)| span.end).max() {
                let entries = starting.map(|(_, entry)| *entry).collect();
                cells.insert(row, Cell { rows: 1, entries, is_closed: false });
                busy_until = end;
                continue;
            }

            let is_closed = self.closures.iter().any(|span| span.contains(&row));
            match cells.values_mut().next_back() {
                Some(last) if row < busy_until || (is_closed && last.is_closed) => last.rows += 1,
                _ => drop(cells.insert(row, Cell { rows: 1, entries: Vec::new(), is_closed })),
            }
        }
        cells
    }
}

/// Replaces the parts of each long visit with its first part, which then ends with the last.
/// `all` must be sorted by time.
pub fn join_long_visits(all: &mut Vec<Appointment>) {
    // The position in `all` of the visit that each booking is part of.
    let mut positions = BTreeMap::<u64, usize>::new();
    for part in std::mem::take(all) {
        let booking = &part.booking;
        let previous = booking.id.checked_sub(1);
        let position = previous.and_then(|id| positions.get(&id).copied()).filter(|position| {
            let first = &all[*position].booking;
            continues(first, booking)
                && first.status == booking.status
                && first.stranded == booking.stranded
        });

        positions.insert(booking.id, position.unwrap_or(all.len()));
        match position {
            Some(position) => all[position].booking.slot_end_time = booking.slot_end_time,
            None => all.push(part),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use calendar::LocalDate;
    use prost_types::Timestamp;

    /// Lays out a column beside one with slots of 15, as `start x rows: entries`.
    fn layout(entries: &[[i64; 2]], closures: &[[i64; 2]]) -> String {
        let slot = v1::Slot::default();
        let entries = entries.iter().map(|&[start, end]| (start..end, Entry::Free(&slot)));
        let closures = closures.iter().map(|&[start, end]| start..end).collect();
        let column = Column { entries: entries.collect(), closures, ..Column::default() };
        let rows = column.spans().map(|span| span.start).chain([0, 15, 30, 45]).collect();

        let cells = column.cells(&rows).into_iter().map(|(start, cell)| {
            let content = if cell.is_closed { "-".into() } else { cell.entries.len().to_string() };
            format!("{start}x{}:{content}", cell.rows)
        });
        cells.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn longer_slots_span_the_rows_of_shorter_ones() {
        assert_eq!(layout(&[[0, 20], [20, 40]], &[]), "0x2:1 20x2:1 45x1:0");
    }

    #[test]
    fn overbooked_and_off_grid_visits_are_all_shown() {
        assert_eq!(layout(&[[0, 30], [0, 30], [7, 37], [30, 60]], &[]), "0x1:2 7x2:1 30x2:1");
    }

    #[test]
    fn closure_surrounds_the_visits_that_it_stranded() {
        assert_eq!(layout(&[[15, 30]], &[[0, 60]]), "0x1:- 15x1:1 30x2:-");
    }

    #[test]
    fn only_adjacent_parts_of_one_booking_are_joined() {
        let time = |seconds| Timestamp { seconds, nanos: 0 };
        let parts = [(0, 0), (1, 10), (2, 20), (0, 30), (1, 50)];
        let mut all: Vec<_> = (0..)
            .zip(parts)
            .map(|(id, (joint_index, start))| {
                let booking = v1::Commitment {
                    id,
                    joint_index,
                    slot_start_time: Some(time(start)),
                    slot_end_time: Some(time(start + 10)),
                    ..Default::default()
                };
                Appointment {
                    booking,
                    start: time(start),
                    date: LocalDate::new(2027, 1, 5).unwrap(),
                }
            })
            .collect();

        join_long_visits(&mut all);

        let ends = all.iter().map(|it| (it.booking.id, it.booking.slot_end_time.unwrap().seconds));
        assert_eq!(ends.collect::<Vec<_>>(), [(0, 30), (3, 40), (4, 60)]);
    }
}
