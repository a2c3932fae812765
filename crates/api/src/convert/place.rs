//! Numeric encoding of places, and conversions for geographic positions.

use crate::input::{FieldError, InputError, Problem};
use crate::{names, v1};
use ledger::View;
use ledger::model::{AgendaId, Place, Position, ServiceId, SlotId};

/// The largest place number that encodes a slot: 32 bits of agenda ID, 16 bits of slot index, and
/// one bit that distinguishes slots from beds.
const SLOT_NUMBER_MAX: u64 = (1 << 49) - 1;
/// The largest place number that encodes a bed.
const BED_NUMBER_MAX: u64 = (u32::MAX as u64) << 1;

/// Encodes a place as a number whose lowest bit tells beds from slots. A bed is `2 × service ID`; a
/// slot is `2 × (agenda ID × 65,536 + slot index) + 1`.
#[must_use]
pub const fn number(place: Place) -> u64 {
    match place {
        Place::Bed(service) => (service.0 as u64) << 1,
        Place::Slot(slot) => ((slot.agenda.0 as u64) << 17) | ((slot.index as u64) << 1) | 1,
    }
}

/// Decodes a place number, without checking that the place exists.
///
/// # Errors
/// Fails if the number is out of range.
pub fn from_number(field: &str, number: u64) -> Result<Place, FieldError> {
    let max = if number & 1 == 0 { BED_NUMBER_MAX } else { SLOT_NUMBER_MAX };
    if number > max {
        let actual = i64::try_from(number).unwrap_or(i64::MAX);
        let problem = Problem::OutOfRange { actual, min: 0, max: max as i64 };
        return Err(FieldError::new(field, problem));
    }
    let payload = number >> 1;
    Ok(if number & 1 == 0 {
        Place::Bed(ServiceId(payload as u32))
    } else {
        Place::Slot(SlotId { agenda: AgendaId((payload >> 16) as u32), index: payload as u16 })
    })
}

/// Parses a place given by name or number.
///
/// # Errors
/// Fails if neither is set, or the value is malformed or unknown.
pub fn from_message(view: &View, input: &v1::Place) -> Result<Place, InputError> {
    match &input.place {
        None => Err(FieldError::new("place", Problem::Missing).into()),
        Some(v1::place::Place::Number(number)) => Ok(from_number("number", *number)?),
        Some(v1::place::Place::Name(name)) => names::place(view, "name", name),
    }
}

/// Parses a position into millionths of a degree.
///
/// # Errors
/// Fails if a coordinate is out of range, not finite, or 0 (protobuf cannot distinguish 0 from
/// unset).
pub fn position(field: &str, input: &v1::Position) -> Result<Position, FieldError> {
    let invalid = || FieldError::new(field, Problem::InvalidPosition);
    let latitude = input.latitude;
    let longitude = input.longitude;
    let is_finite = latitude.is_finite() && longitude.is_finite();
    if !is_finite || latitude.abs() > 90.0 || longitude.abs() > 180.0 {
        return Err(invalid());
    }
    for (degrees, coordinate) in [(latitude, "latitude"), (longitude, "longitude")] {
        if degrees == 0.0 {
            return Err(FieldError::new(coordinate, Problem::Missing).within(field));
        }
    }
    let e6 = |degrees: f64| (degrees * 1e6).round() as i32;
    Ok(Position { latitude_e6: e6(latitude), longitude_e6: e6(longitude) })
}

/// Converts a position to a message, in degrees.
#[must_use]
pub fn position_message(position: Position) -> v1::Position {
    v1::Position {
        latitude: f64::from(position.latitude_e6) / 1e6,
        longitude: f64::from(position.longitude_e6) / 1e6,
    }
}
