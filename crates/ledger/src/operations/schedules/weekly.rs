//! Packs rows of slots (one shift on one day) into weekly agendas. One agenda holds the same shift
//! for consecutive weeks, and grows as the booking horizon advances. A holiday or a UTC offset
//! change ends the agenda, and the next week starts a new one.
//!
//! An agenda is a grid, so its unbooked slots use no memory. The cost is that a service's agendas
//! interleave in time: reading them one after another does not give the slots in time order.

use crate::limits::{SLOTS_PER_AGENDA_MAX, WEEK_SECONDS};
use crate::model::{AgendaId, AgendaShape, Moment};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// A new or extended agenda.
pub(crate) struct AgendaExtension {
    /// The agenda's ID, if it already exists.
    pub agenda: Option<AgendaId>,
    /// The number of slots that the agenda had before it was extended.
    pub previous_slots: u16,
    /// The agenda's time grid, including the added slots.
    pub shape: AgendaShape,
}

/// The properties that a row of slots must have to become an agenda's next week: (start, step in
/// seconds, slot length in seconds, number of slots, capacity).
type RowKey = (Moment, u32, u32, u16, u8);

/// Appends each row of slots, in time order, to the agenda that has the same row a week earlier, or
/// else starts a new agenda. If several agendas match, the last is used. Returns the agendas that
/// are new or have grown.
pub(crate) fn pack_into_weekly_agendas(
    existing: impl Iterator<Item = (AgendaId, AgendaShape)>,
    rows: impl Iterator<Item = AgendaShape>,
) -> Vec<AgendaExtension> {
    let mut all: Vec<AgendaExtension> = existing
        .map(|(id, shape)| AgendaExtension {
            agenda: Some(id),
            previous_slots: shape.rows * shape.columns,
            shape,
        })
        .collect();
    let mut awaited: BTreeMap<RowKey, usize> = all
        .iter()
        .enumerate()
        .filter_map(|(at, growth)| Some((next_week_key(&growth.shape)?, at)))
        .collect();
    for row in rows {
        let at = awaited.remove(&row_key(row.start, &row)).unwrap_or_else(|| {
            let shape = AgendaShape { row_seconds: WEEK_SECONDS, rows: 0, ..row };
            all.push(AgendaExtension { agenda: None, previous_slots: 0, shape });
            all.len() - 1
        });
        all[at].shape.rows += 1;
        if let Some(next) = next_week_key(&all[at].shape) {
            awaited.entry(next).and_modify(|other| *other = at.max(*other)).or_insert(at);
        }
    }
    all.retain(|growth| growth.shape.slot_count() > growth.previous_slots.into());
    all
}

const fn row_key(start: Moment, shape: &AgendaShape) -> RowKey {
    (start, shape.step_seconds, shape.length_seconds, shape.columns, shape.capacity)
}

/// Returns the key that a row of slots must have to become this agenda's next week, or `None` if
/// the agenda cannot grow.
fn next_week_key(shape: &AgendaShape) -> Option<RowKey> {
    let week = u64::from(WEEK_SECONDS);
    let fits = u64::from(shape.columns) * u64::from(shape.step_seconds) <= week
        && shape.slot_count() + u32::from(shape.columns) <= SLOTS_PER_AGENDA_MAX;
    fits.then(|| row_key(shape.start.plus_seconds(u64::from(shape.rows) * week), shape))
}
