//! The hours of clinics and what happens there, by their numbers.

use super::message::{choice_messages, choices, messages};
use ledger::Scheduled;
use ledger::acts::{PutSchedule, RollSchedule};
use ledger::words::{Closure, Dropped, Horizon, Offset, Schedule, Shift, Timetable};

messages! {
    Shift {
        1 one weekdays, 2 one from_minute, 3 one until_minute, 4 one slot_minutes,
        5 one buffer_minutes, 6 one capacity, 7 one every_weeks, 8 one month_weeks, 9 one first,
        10 one last, 11 one on_holidays
    }
    Closure { 1 one first, 2 one last, 3 one from_minute, 4 one until_minute }
    Schedule {
        1 many shifts, 2 many extras, 3 many closures, 4 one horizon_days, 5 one release_minute
    }
    Offset { 1 one from, 2 one seconds }
    Horizon { 1 one until, 2 one next, 3 many offsets }
    Timetable { 1 one schedule, 2 one zone, 3 one zone_data, 4 one horizon, 5 one version }
    Dropped { 1 many slots }
    PutSchedule { 1 one service, 2 one timetable, 3 many shapes, 4 one strands }
    RollSchedule { 1 one service, 2 one version, 3 one horizon, 4 many shapes }
}

choices! {
    Scheduled {
        1 Put { 1 one service, 2 one timetable },
        2 Rolled { 1 one service, 2 one horizon },
        3 SlotsDropped { 1 one agenda, 2 one first, 3 one count, 4 one dropped },
    }
}

choice_messages!(Scheduled);
