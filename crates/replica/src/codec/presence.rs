//! The field numbers of facilities' presence.

use super::message::messages;
use super::value::enum_values;
use ledger::model::{OpenScreen, PresenceReport, PresenceSignal, PresenceState};
use ledger::operations::RecordPresence;

messages! {
    PresenceState { 1 one heard, 2 maybe agent_heard, 3 many screens }
    OpenScreen { 1 one number, 2 one heard }
    PresenceReport { 1 one facility, 2 one signal, 3 one screen }
    RecordPresence { 1 many reports }
}

enum_values!(PresenceSignal);
