//! The field numbers of the types shared by the log, the journal and checkpoints.

use super::error::DecodeError;
use super::message::{choice_messages, choices, messages};
use super::value::{Value, enum_values, listed};
use super::wire::{Input, read_varint, write_varint};
use ledger::model::{
    AgeGroup, AgendaId, AgendaShape, Alias, Author, Basis, BasisKind, Bed, BedArea, BedCount,
    BedState, BedType, Board, CallerContext, Ending, ExpectedRevision, FacilityProfile,
    FacilityStatus, GroupPosition, Holiday, Holidays, Institution, Level, Place, Position,
    Registered, Role, ServiceId, ServiceKind, ServiceProfile, ServiceStatus, SlotId, Status,
};
use prost::encoding::WireType;

messages! {
    Author { 1 one principal, 2 one role }
    CallerContext { 1 maybe facility, 2 maybe person, 3 maybe representative, 10 maybe session }
    Basis { 1 one kind, 2 one reference, 3 maybe policy }
    Institution { 1 one name, 2 maybe holidays, 10 maybe changed }
    ExpectedRevision { 1 one read }
    Holidays { 1 many days }
    Holiday { 1 one day, 2 one name, 3 one source }
    FacilityProfile {
        1 one institution, 2 one name, 3 one level, 4 one position, 5 one municipality, 6 one zone,
        7 maybe telephone, 8 maybe address, 12 maybe capabilities
    }
    Position { 1 one latitude_e6, 2 one longitude_e6 }
    // Field numbers 1 to 9 are reserved for the variants of `ServiceKind`.
    ServiceProfile { 1 choice kind, 12 maybe preparation }
    Alias { 1 one clues, 2 one since }
    BedType { 1 one area, 2 one age, 3 one isolation, 4 one ventilator, 5 one censable }
    BedCount {
        1 one free, 2 one occupied, 3 one dirty, 4 one cleaning, 5 one out_of_order,
        6 one open, 7 one blocked, 8 one surge, 9 one closed
    }
    Bed { 1 one label, 2 one state, 3 one number }
    Board { 1 many beds }
    AgendaShape {
        1 one start, 2 one step_seconds, 3 one length_seconds, 4 one columns, 5 one row_seconds,
        6 one rows, 7 one capacity
    }
}

choices! {
    ServiceKind { 1 Bed(kind), 2 Outpatient(specialty), 3 Teleconsultation(specialty) }
    Registered { 1 Unknown {}, 2 Proposed(beds), 3 Confirmed(beds) }
}

choice_messages!(Registered);

enum_values!(Role, BasisKind, Level, AgeGroup, BedArea, BedState, Ending);

listed! {
    // Statuses are numbered from 1 on the wire, because 0 means unset.
    FacilityStatus: status => status as u8 + 1,
        number => number.checked_sub(1).and_then(Self::from_number);
    ServiceStatus: status => match status {
        Self::Open => 1_u8,
        Self::Closed => 2,
    }, number => match number {
        1 => Some(Self::Open),
        2 => Some(Self::Closed),
        _ => None,
    };
    Status: status => match status {
        Self::Held => 1_u8,
        Self::Booked => 2,
        Self::Arrived => 3,
        Self::Ended(ending) => ENDED_STATUS_BASE + ending as u8,
    }, number => match number {
        1 => Some(Self::Held),
        2 => Some(Self::Booked),
        3 => Some(Self::Arrived),
        _ => number.checked_sub(ENDED_STATUS_BASE).and_then(Ending::from_number).map(Self::Ended),
    };
}

/// The wire number of an ended commitment's status is this constant plus the number of its
/// `Ending`.
const ENDED_STATUS_BASE: u8 = 10;

/// A place is encoded as one number. This many of its lowest bits tell whether the place is a bed
/// or a slot.
const PLACE_KIND_BITS: u32 = 2;
const PLACE_BED: u64 = 0;
const PLACE_SLOT: u64 = 1;
/// The number of bits of an encoded place that hold the slot's index within its agenda.
const SLOT_INDEX_BITS: u32 = 16;

impl Value for Place {
    const WIRE: WireType = WireType::Varint;

    fn is_zero(&self) -> bool {
        matches!(self, Self::Bed(ServiceId(0)))
    }

    fn write(&self, out: &mut Vec<u8>) {
        let number = match self {
            Self::Bed(service) => u64::from(service.0) << PLACE_KIND_BITS | PLACE_BED,
            Self::Slot(slot) => {
                let id_bits = u64::from(slot.agenda.0) << SLOT_INDEX_BITS | u64::from(slot.index);
                id_bits << PLACE_KIND_BITS | PLACE_SLOT
            }
        };
        write_varint(number, out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        let number = read_varint(input)?;
        let id_bits = number >> PLACE_KIND_BITS;
        match number & ((1 << PLACE_KIND_BITS) - 1) {
            PLACE_BED => u32::try_from(id_bits).ok().map(|service| Self::Bed(ServiceId(service))),
            PLACE_SLOT => u32::try_from(id_bits >> SLOT_INDEX_BITS).ok().map(|agenda| {
                // The cast keeps only the slot's index; the higher bits are the agenda's ID.
                Self::Slot(SlotId { agenda: AgendaId(agenda), index: id_bits as u16 })
            }),
            kind => return Err(DecodeError::newer(kind)),
        }
        .ok_or_else(DecodeError::out_of_bounds)
    }

    fn absent() -> Result<Self, DecodeError> {
        Ok(Self::Bed(ServiceId(0)))
    }
}

/// Encodes a commitment's position among the commitments granted together. Nearly every commitment
/// is granted alone (index 0 in a group of 1), so that position is treated as the zero value and is
/// not written.
impl Value for GroupPosition {
    const WIRE: WireType = WireType::Varint;

    fn is_zero(&self) -> bool {
        self.index == 0 && self.count == 1
    }

    fn write(&self, out: &mut Vec<u8>) {
        // Store the count minus one. The subtraction wraps, so that every index and count
        // round-trips.
        let others = self.count.wrapping_sub(1);
        write_varint(u64::from(u16::from_be_bytes([self.index, others])), out);
    }

    fn read(input: &mut Input<'_>) -> Result<Self, DecodeError> {
        let number = u16::read(input)?;
        let [index, others] = number.to_be_bytes();
        Ok(Self { index, count: others.wrapping_add(1) })
    }

    fn absent() -> Result<Self, DecodeError> {
        Ok(Self { index: 0, count: 1 })
    }
}
