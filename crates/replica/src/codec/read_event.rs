//! The field numbers of calendars and audited list reads.

use super::message::{choice_messages, choices, messages};
use ledger::ReadEvent;
use ledger::model::{Calendar, CalendarOwner};
use ledger::operations::{PutCalendar, ReadList};

messages! {
    Calendar { 1 one hash, 2 one author }
    PutCalendar { 1 one owner, 2 maybe hash }
    ReadList { 1 one facility, 2 one at }
}

choices! {
    CalendarOwner {
        1 AtService { 1 one service },
        2 OfPerson { 1 one person },
    }
    ReadEvent {
        1 ListRead { 1 one facility, 2 one at },
        2 CalendarPut { 1 one owner, 2 maybe calendar },
    }
}

choice_messages!(CalendarOwner, ReadEvent);
