//! Conversions for agendas and their slots.

use crate::convert::{commitment, place, service};
use crate::input::{FieldError, Problem};
use crate::validate::narrow;
use crate::{names, time, v1};
use ledger::View;
use ledger::model::{Agenda, AgendaId, AgendaShape, Place, SlotId};
use ledger::operations::BlockSlots;

/// Parses the layout of an agenda's slots. The ledger checks whether the layout is acceptable.
///
/// # Errors
/// Fails if the message is missing or a number is out of range.
pub fn parse_shape(
    field: &str,
    input: Option<&v1::AgendaShape>,
) -> Result<AgendaShape, FieldError> {
    let missing = |name: &str| FieldError::new(name, Problem::Missing);
    let input = input.ok_or_else(|| missing(field))?;
    let parse = || {
        let start = input.start_time.as_ref().ok_or_else(|| missing("start_time"))?;
        Ok(AgendaShape {
            start: time::moment("start_time", start)?,
            step_seconds: input.step_seconds,
            length_seconds: input.length_seconds,
            columns: narrow("columns", input.columns)?,
            row_seconds: input.row_seconds,
            rows: narrow("rows", input.rows)?,
            capacity: narrow("capacity", input.capacity)?,
        })
    };
    parse().map_err(|error: FieldError| error.within(field))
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
pub fn parse_slot_block(
    field: &str,
    input: Option<&v1::SlotBlock>,
) -> Result<BlockSlots, FieldError> {
    let input = input.ok_or_else(|| FieldError::new(field, Problem::Missing))?;
    let parse = || {
        Ok(BlockSlots {
            agenda: AgendaId(input.agenda),
            first: narrow("first", input.first)?,
            count: narrow("count", input.count)?,
            blocked: input.blocked,
        })
    };
    parse().map_err(|error: FieldError| error.within(field))
}

/// Converts one slot of an agenda to a message.
#[must_use]
pub fn slot_message(view: &View, id: AgendaId, agenda: &Agenda, index: u16) -> v1::Slot {
    let slot_place = Place::Slot(SlotId { agenda: id, index });
    let slot_service = view.service(agenda.service);
    v1::Slot {
        name: names::place_name(view, slot_place),
        number: place::number(slot_place),
        service: names::service_name(view, agenda.service),
        kind: slot_service.map(|service| service::kind_message(service.profile.kind)),
        start_time: time::timestamp(agenda.shape.slot_start(index)),
        end_time: time::timestamp(agenda.shape.slot_end(index)),
        capacity: agenda.capacity(index).into(),
        quota: quota(view, slot_place),
        available: agenda.free_places(index).into(),
        blocked: agenda.is_blocked(index),
        practitioner: agenda.practitioner(index).unwrap_or(0),
        practitioner_busy: agenda.is_practitioner_busy(index),
        held: 0,
        time_zone: commitment::time_zone_name(view, slot_service.map(|service| service.facility)),
    }
}

/// Returns the quota that a place is reserved for, as its protobuf enum value.
#[must_use]
pub fn quota(view: &View, place: Place) -> i32 {
    let Place::Slot(slot) = place else { return 0 };
    view.agenda(slot.agenda)
        .and_then(|agenda| agenda.quota(slot.index))
        .map_or(0, |quota| quota as i32)
}
