//! The field numbers of the worklist of a restore.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::model::{
    ChangeTopic, DroppedChanges, DroppedEdit, DroppedEntry, RecordField, RecoveryAction,
    RecoveryItem, RecoveryReason, RecoverySubject,
};
use ledger::operations::{ReportLostBooking, SettleRecoveryItem};

messages! {
    RecoveryItem {
        1 one subject, 2 maybe reason, 3 one dismissed, 4 maybe facility, 5 maybe service,
        6 maybe start, 7 maybe practitioner, 8 maybe person, 9 maybe booking, 10 one until,
        920 maybe changes
    }
    DroppedChanges {
        1 one topic, 2 maybe author, 3 one count, 4 one first, 5 one last, 950 many edits,
        951 one has_more_edits
    }
    DroppedEdit { 1 one entry, 2 one is_removal }
    ReportLostBooking {
        1 one commitment, 2 one service, 3 maybe start, 4 maybe practitioner, 5 one ended
    }
    SettleRecoveryItem { 1 one subject, 2 one action }
}

choices! {
    RecoverySubject {
        1 AboutWard { 1 one service },
        2 AboutBooking { 1 one commitment },
        3 AboutReferral { 1 one referral },
        920 AboutChanges { 1 one number },
    }
    DroppedEntry {
        1 ShiftEntry { 1 one shift },
        2 SessionEntry { 1 one session },
        3 ClosureEntry { 1 one closure },
        4 CalendarEntry { 1 one practitioner },
        5 BlockEntry { 1 one start, 2 one end, 3 maybe practitioner },
        6 HolidayEntry { 1 one institution, 2 one holiday },
        7 SettingEntry { 1 one setting },
        8 FieldEntry { 1 one field },
        9 ServiceEntry { 1 one service },
        10 BedsEntry { 1 one service, 2 one beds },
        11 IntakeEntry { 1 one service },
        12 SuspensionEntry { 1 maybe service },
    }
}

choice_messages!(RecoverySubject, DroppedEntry);

enum_values!(ChangeTopic, RecordField, RecoveryReason, RecoveryAction);
