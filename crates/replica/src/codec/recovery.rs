//! The field numbers of the worklist of a restore.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::model::{RecoveryAction, RecoveryItem, RecoveryReason, RecoverySubject};
use ledger::operations::{ReportLostBooking, SettleRecoveryItem};

messages! {
    RecoveryItem {
        1 one subject, 2 maybe reason, 3 one dismissed, 4 maybe facility, 5 maybe service,
        6 maybe start, 7 maybe practitioner, 8 maybe person, 9 maybe booking, 10 one until
    }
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
    }
}

choice_messages!(RecoverySubject);

enum_values!(RecoveryReason, RecoveryAction);
