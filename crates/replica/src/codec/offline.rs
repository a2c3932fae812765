//! The field numbers of the devices that work without a connection, and of their entries.

use super::message::messages;
use super::value::enum_values;
use ledger::model::{OfflineDevice, OfflineEntry, OfflineKind, OfflineProblem, OfflineRecord};
use ledger::operations::{PutOfflineDevice, RecordOfflineEntry, SettleOfflineEntry};

messages! {
    OfflineDevice { 1 one name, 2 one enabled }
    OfflineEntry {
        1 one id, 2 one facility, 3 one device, 4 one kind, 5 one time, 6 maybe booking,
        7 maybe service, 8 one quantity
    }
    OfflineRecord { 1 one entry, 2 maybe problem, 3 maybe closed, 4 maybe person, 5 one note }
    PutOfflineDevice { 1 one facility, 2 one device, 3 maybe name }
    RecordOfflineEntry {
        1 one entry, 2 maybe problem, 3 maybe person, 4 one note, 5 many slots, 6 maybe beds
    }
    SettleOfflineEntry { 1 one facility, 2 one entry, 3 one reopen }
}

enum_values!(OfflineKind, OfflineProblem);
