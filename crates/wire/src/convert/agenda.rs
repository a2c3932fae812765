//! Conversions for agendas and their slots.

use crate::convert::{commitment, place, service};
use crate::input::{FieldError, Problem};
use crate::{names, time, v1};
use ledger::View;
use ledger::model::{Agenda, AgendaId, AgendaShape, Place, SlotId};
use ledger::operations::BlockSlots;

/// Parses the layout of an agenda's slots. The ledger checks whether the layout is acceptable.
///
/// # Errors
/// Fails if the message is missing or a number is out of range.
pub fn shape(field: &str, given: Option<&v1::AgendaShape>) -> Result<AgendaShape, FieldError> {
    let missing = |name: &str| FieldError::new(name, Problem::Missing);
    let given = given.ok_or_else(|| missing(field))?;
    let read = || {
        let start = given.start_time.as_ref().ok_or_else(|| missing("start_time"))?;
        Ok(AgendaShape {
            start: time::moment("start_time", start)?,
            step_seconds: given.step_seconds,
            length_seconds: given.length_seconds,
            columns: small("columns", given.columns)?,
            row_seconds: given.row_seconds,
            rows: small("rows", given.rows)?,
            capacity: small("capacity", given.capacity)?,
        })
    };
    read().map_err(|error: FieldError| error.within(field))
}

/// Narrows a number to the smaller integer type that the ledger stores.
fn small<T>(field: &str, given: u32) -> Result<T, FieldError>
where
    T: TryFrom<u32> + Bounded,
{
    T::try_from(given).map_err(|_| {
        let problem = Problem::Range { given: i64::from(given), min: 0, max: T::LARGEST };
        FieldError::new(field, problem)
    })
}

/// An integer type with a known maximum.
trait Bounded {
    const LARGEST: i64;
}

impl Bounded for u8 {
    const LARGEST: i64 = Self::MAX as i64;
}

impl Bounded for u16 {
    const LARGEST: i64 = Self::MAX as i64;
}

/// Converts an agenda's layout to a message.
#[must_use]
pub fn shape_message(shape: &AgendaShape) -> v1::AgendaShape {
    v1::AgendaShape {
        start_time: time::timestamp(shape.start),
        step_seconds: shape.step_seconds,
        length_seconds: shape.length_seconds,
        columns: shape.columns.into(),
        row_seconds: shape.row_seconds,
        rows: shape.rows.into(),
        capacity: shape.capacity.into(),
    }
}

/// Parses a request to block or unblock slots.
///
/// # Errors
/// Fails if the message is missing or a number is out of range.
pub fn block(field: &str, given: Option<&v1::SlotBlock>) -> Result<BlockSlots, FieldError> {
    let given = given.ok_or_else(|| FieldError::new(field, Problem::Missing))?;
    let read = || {
        Ok(BlockSlots {
            agenda: AgendaId(given.agenda),
            first: small("first", given.first)?,
            count: small("count", given.count)?,
            blocked: given.blocked,
        })
    };
    read().map_err(|error: FieldError| error.within(field))
}

/// Converts one slot of an agenda to a message.
#[must_use]
pub fn slot_message(view: &View, id: AgendaId, agenda: &Agenda, index: u16) -> v1::Slot {
    let at = Place::Slot(SlotId { agenda: id, index });
    let offered = view.service(agenda.service);
    v1::Slot {
        name: names::place_name(view, at),
        number: place::number(at),
        service: names::service_name(view, agenda.service),
        kind: offered.map(|found| service::kind_message(found.profile.kind)),
        start_time: time::timestamp(agenda.shape.slot_start(index)),
        end_time: time::timestamp(agenda.shape.slot_end(index)),
        capacity: agenda.capacity(index).into(),
        quota: quota(view, at),
        available: agenda.available(index).into(),
        blocked: agenda.blocked.contains(&index),
        practitioner: agenda.practitioner(index).unwrap_or(0),
        practitioner_busy: agenda.is_busy(index),
        time_zone: commitment::zone(view, offered.map(|found| found.facility)),
    }
}

/// Returns the quota that a place is reserved for, as its protobuf enum value.
#[must_use]
pub fn quota(view: &View, place: Place) -> i32 {
    let Place::Slot(slot) = place else { return 0 };
    view.agenda(slot.agenda).and_then(|all| all.quota(slot.index)).map_or(0, |quota| quota as i32)
}
