//! The field numbers of the worklist of a restore.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::model::{
    ChangeTopic, DroppedChanges, RecoveryAction, RecoveryItem, RecoveryReason, RecoverySubject,
};
use ledger::operations::{ReportLostBooking, SettleRecoveryItem};

messages! {
    RecoveryItem {
        1 one subject, 2 maybe reason, 3 one dismissed, 4 maybe facility, 5 maybe service,
        6 maybe start, 7 maybe practitioner, 8 maybe person, 9 maybe booking, 10 one until,
        920 added changes
    }
    DroppedChanges { 1 one topic, 2 maybe author, 3 one count, 4 one first, 5 one last }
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
}

choice_messages!(RecoverySubject);

enum_values!(ChangeTopic, RecoveryReason, RecoveryAction);
