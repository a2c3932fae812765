//! The field numbers of facilities' presence.

use super::message::messages;
use super::value::enum_values;
use ledger::model::{Presence, PresenceReport, PresenceSignal};
use ledger::operations::RecordPresence;

messages! {
    Presence { 1 one heard, 2 maybe agent_heard, 3 one has_screen }
    PresenceReport { 1 one facility, 2 one signal }
    RecordPresence { 1 many reports }
}

enum_values!(PresenceSignal);
