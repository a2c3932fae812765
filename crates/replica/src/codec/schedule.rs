//! The field numbers of schedules, waiting lists and their events.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::ScheduleEvent;
use ledger::model::{
    AbsenceImport, AbsenceImports, Assignment, Attendance, Closure, Consultation, Contact,
    DroppedSlots, Horizon, Modality, Offset, PendingSeries, Practitioners, Quotas, Schedule,
    SeriesOptions, Session, Sessions, Shift, SlotList, Staffing, Timetable, WaitingEntry,
    WaitingHours, WaitingList, Weekly,
};
use ledger::operations::{
    Attend, BookSeries, CancelPendingVisits, CancelSeries, CloseDay, ConsultationStep, JoinWaiting,
    LeaveWaiting, OfferPlace, PutSchedule, RollSchedule, SetConsultation, SetModality,
    SetVisitMessages, TransferSeries,
};

messages! {
    Shift {
        1 one weekdays, 2 one from_minute, 3 one until_minute, 4 one slot_minutes,
        5 one buffer_minutes, 6 one capacity, 7 one every_weeks, 8 one month_weeks, 9 one first,
        10 one last, 11 one on_holidays, 12 maybe quotas, 13 maybe practitioner
    }
    Closure { 1 one first, 2 one last, 3 one from_minute, 4 one until_minute, 5 maybe practitioner }
    Schedule {
        1 many shifts, 2 many extras, 3 many closures, 4 one horizon_days, 5 one release_minute,
        6 maybe overbooking, 7 maybe contact, 8 maybe imports
    }
    AbsenceImports { 1 many list }
    AbsenceImport { 1 one practitioner, 2 many absences, 3 one can_undo, 4 many replaced }
    Offset { 1 one from, 2 one seconds }
    Horizon { 1 one until, 2 one next, 3 many offsets }
    Timetable {
        1 one schedule, 2 one zone, 3 one zone_data, 4 one horizon, 5 one version,
        6 maybe staffed
    }
    DroppedSlots { 1 many slots }
    PutSchedule {
        1 one service, 2 one timetable, 3 many shapes, 4 one allow_stranding, 5 maybe sessions,
        6 maybe practitioners
    }
    RollSchedule {
        1 one service, 2 one version, 3 one horizon, 4 many shapes, 5 maybe sessions,
        6 maybe practitioners
    }
    WaitingEntry {
        1 one person, 2 one author, 3 one since, 4 one earliest, 5 one latest, 6 many offered,
        7 maybe hold, 10 maybe hours
    }
    WaitingHours { 1 one weekdays, 2 one from_minute, 3 one until_minute, 4 many offsets }
    WaitingList { 1 many entries }
    Attend { 1 one commitment }
    JoinWaiting { 1 one service, 2 one person, 3 one earliest, 4 one latest, 10 maybe hours }
    LeaveWaiting { 1 one service, 2 one person }
    OfferPlace { 1 one place, 2 one person }
    BookSeries {
        1 one service, 2 maybe person, 3 many starts, 4 one best_effort, 5 maybe practitioner,
        10 maybe options
    }
    SeriesOptions { 1 one book_later, 2 one silent, 940 one reject_second_visit }
    PendingSeries {
        1 one person, 2 one series, 3 one service, 4 one facility, 5 maybe practitioner,
        6 one author, 7 maybe origin, 8 one silent, 9 many starts, 10 many unbooked,
        11 maybe cancelled
    }
    CancelPendingVisits { 1 one series, 2 maybe start }
    Consultation { 1 one by, 2 one since }
    SetConsultation { 1 one commitment, 2 one step }
    CloseDay { 1 one facility, 2 many attended, 3 many missed, 4 one undo }
    SetVisitMessages { 1 one facility, 2 many commitments, 3 maybe import, 4 one enabled }
    CancelSeries { 1 one commitment }
    TransferSeries { 1 one commitment, 2 one place }
    Practitioners { 1 many numbers }
    Assignment { 1 one first, 2 maybe practitioner }
    Staffing { 1 many runs; busy }
    Quotas { 1 one walk_in, 2 one desk, 3 one app, 4 one first_visit, 5 one follow_up }
    Session {
        1 one from, 2 one until, 3 one step_seconds, 4 one quotas, 5 maybe weekly,
        6 maybe practitioner
    }
    Weekly { 1 one repeats, 2 one overbooking }
    Sessions { 1 many list, 2 one overbooking }
    SlotList { 1 many slots }
    Attendance { 1 one fulfilled, 2 one no_shows }
    Contact { 1 one link, 2 one telephone, 3 one salt }
    SetModality { 1 one commitment, 2 one modality }
}

choices! {
    ScheduleEvent {
        1 Put { 1 one service, 2 one timetable },
        2 Rolled { 1 one service, 2 one horizon },
        3 SlotsDropped { 1 one agenda, 2 one first, 3 one count, 4 one dropped },
        4 Attending { 1 one commitment },
        5 Waiting { 1 one service, 2 one entry, 10 maybe has_visit },
        6 PlaceOffered { 1 one service, 2 one entry },
        7 Left { 1 one service, 2 one person },
        8 QuotasSet { 1 one agenda, 2 maybe sessions },
        9 KeptClosed { 1 one agenda, 2 many slots },
        10 ModalitySet { 1 one commitment, 2 one modality },
        11 PractitionersSet { 1 one agenda, 2 many runs },
        12 SeriesBooked { 1 one service, 2 one first, 3 one count },
        13 Replaced { 1 one commitment, 2 one successor },
        150 Called { 1 one commitment, 2 one reached },
        151 LinkAnswered { 1 one commitment, 10 maybe reply },
        160 SlotsSuspended { 1 one agenda, 2 one first, 3 one count, 4 one suspended },
        170 SeriesPending { 1 one series },
        171 SeriesContinued { 1 one commitment, 2 one series },
        172 ConsultationSet { 1 one commitment, 2 one started },
        173 MessagesSet { 1 one commitment, 2 one enabled },
    }
}

choice_messages!(ScheduleEvent);
enum_values!(Modality, ConsultationStep);
