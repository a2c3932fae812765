//! The fields of the records that an undo restores one field at a time.

use super::numbered::numbered;
use super::{FacilityProfile, Institution, Medicine, Schedule};
use alloc::vec::Vec;

/// A field of a facility, an institution, a medicine or a schedule.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum RecordField {
    /// The name.
    Name = 1,
    /// A facility's institution.
    Institution = 2,
    /// A facility's level of care.
    Level = 3,
    /// A facility's position.
    Position = 4,
    /// A facility's municipality.
    Municipality = 5,
    /// A facility's time zone.
    Zone = 6,
    /// A facility's telephone.
    Telephone = 7,
    /// A facility's address.
    Address = 8,
    /// A facility's capabilities.
    Capabilities = 9,
    /// An institution's holidays.
    Holidays = 10,
    /// A medicine's group.
    Group = 11,
    /// A clinic's shifts.
    Shifts = 12,
    /// How many days ahead a clinic can be booked.
    Horizon = 13,
    /// The time at which a clinic opens another day.
    Release = 14,
    /// A clinic's overbooking.
    Overbooking = 15,
    /// A clinic's video link and telephone.
    Contact = 16,
}

numbered!(RecordField:
    Name, Institution, Level, Position, Municipality, Zone, Telephone, Address, Capabilities,
    Holidays, Group, Shifts, Horizon, Release, Overbooking, Contact,
);

/// A record whose fields are independent of each other.
pub(crate) trait Fields: Clone + PartialEq {
    /// Returns the fields in which two records differ.
    fn differences(&self, other: &Self) -> Vec<RecordField>;

    /// Copies one field from another record.
    fn copy_field(&mut self, source: &Self, field: RecordField);
}

/// Implements [`Fields`]. A member that is neither mapped nor listed as ignored fails to compile.
macro_rules! fields {
    ($($type:ident { $($member:ident: $field:ident),* $(; $($ignored:ident),*)? })*) => {$(
        impl Fields for $type {
            fn differences(&self, other: &Self) -> Vec<RecordField> {
                let Self { $($member,)* $($($ignored: _,)*)? } = self;
                let all = [$((RecordField::$field, *$member != other.$member)),*];
                all.into_iter().filter_map(|(field, differs)| differs.then_some(field)).collect()
            }

            fn copy_field(&mut self, source: &Self, field: RecordField) {
                $(if field == RecordField::$field {
                    self.$member.clone_from(&source.$member);
                })*
            }
        }
    )*};
}

fields! {
    FacilityProfile {
        name: Name, institution: Institution, level: Level, position: Position,
        municipality: Municipality, zone: Zone, telephone: Telephone, address: Address,
        capabilities: Capabilities
    }
    Institution { name: Name, holidays: Holidays; changed }
    Medicine { name: Name, group: Group; clave }
    Schedule {
        shifts: Shifts, horizon_days: Horizon, release_minute: Release, overbooking: Overbooking,
        contact: Contact; extras, closures, imports
    }
}
