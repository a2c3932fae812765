//! The field numbers of display names, added services and reviews of findings.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::StaffEvent;
use ledger::model::{DisplayName, FindingId, FindingRule, StaffMember};
use ledger::operations::{AddService, PutDisplayName, ReviewFinding};

messages! {
    DisplayName { 1 one text, 2 one room }
    FindingId { 1 one day, 2 one login, 3 one rule }
    PutDisplayName { 1 one member, 2 maybe name, 3 one keep_existing }
    AddService { 1 one facility, 2 one service }
    ReviewFinding { 1 one finding, 2 one note, 3 one reopen }
}

choices! {
    StaffMember {
        1 Login { 1 one author },
        2 Practitioner { 1 one facility, 2 one number },
    }
    StaffEvent {
        1 NamePut { 1 one member, 2 maybe name },
        2 ServiceAdded { 1 one facility, 2 one service, 3 one code, 4 one profile },
        3 FindingReviewed { 1 one finding, 2 one note, 3 one reopened },
    }
}

choice_messages!(StaffMember, StaffEvent);
enum_values!(FindingRule);
