//! Converts the fields that an undo keeps, and the edits that a restore drops, to their messages.

use crate::convert::schedule::{exception_message, holiday_message, shift_message, time_span};
use crate::time;
use crate::v1;
use crate::v1::dropped_edit::{BlockedSlots, Entry, InstitutionHoliday, WardBeds};
use crate::v1::kept_record::Field;
use ledger::model::{DroppedEdit, DroppedEntry, RecordField};

/// Converts a dropped edit to a message.
#[must_use]
pub fn message(edit: &DroppedEdit) -> v1::DroppedEdit {
    let entry = match &edit.entry {
        DroppedEntry::ShiftEntry { shift } => Entry::Shift(shift_message(shift)),
        DroppedEntry::SessionEntry { session } => Entry::Exception(exception_message(
            time_span(session),
            session.slot_minutes,
            session.capacity,
        )),
        DroppedEntry::ClosureEntry { closure } => {
            Entry::Exception(exception_message(*closure, 0, 0))
        }
        DroppedEntry::CalendarEntry { practitioner } => Entry::CalendarPractitioner(*practitioner),
        DroppedEntry::BlockEntry { start, end, practitioner } => {
            Entry::BlockedSlots(BlockedSlots {
                start_time: time::timestamp(*start),
                end_time: time::timestamp(*end),
                practitioner: practitioner.unwrap_or(0),
            })
        }
        DroppedEntry::HolidayEntry { institution, holiday } => Entry::Holiday(InstitutionHoliday {
            institution_code: institution.to_string(),
            holiday: Some(holiday_message(holiday)),
        }),
        DroppedEntry::SettingEntry { setting } => Entry::PolicySetting(setting.to_string()),
        DroppedEntry::FieldEntry { field: changed } => Entry::Field(field(*changed).into()),
        DroppedEntry::ServiceEntry { service } => Entry::ServiceCode(service.to_string()),
        DroppedEntry::BedsEntry { service, beds } => {
            Entry::Beds(WardBeds { service_code: service.to_string(), beds: *beds })
        }
        DroppedEntry::IntakeEntry { service } => Entry::IntakeServiceCode(service.to_string()),
        DroppedEntry::SuspensionEntry { service } => Entry::SuspendedServiceCode(
            service.as_ref().map_or_else(String::new, ToString::to_string),
        ),
    };
    v1::DroppedEdit { removal: edit.is_removal, entry: Some(entry) }
}

/// Converts a record's field to its enum value.
#[must_use]
pub const fn field(field: RecordField) -> Field {
    match field {
        RecordField::Name => Field::Name,
        RecordField::Institution => Field::Institution,
        RecordField::Level => Field::Level,
        RecordField::Position => Field::Position,
        RecordField::Municipality => Field::Municipality,
        RecordField::Zone => Field::TimeZone,
        RecordField::Telephone => Field::Telephone,
        RecordField::Address => Field::Address,
        RecordField::Capabilities => Field::Capabilities,
        RecordField::Holidays => Field::Holidays,
        RecordField::Group => Field::Group,
        RecordField::Shifts => Field::Shifts,
        RecordField::Horizon => Field::Horizon,
        RecordField::Release => Field::Release,
        RecordField::Overbooking => Field::Overbooking,
        RecordField::Contact => Field::Contact,
    }
}
