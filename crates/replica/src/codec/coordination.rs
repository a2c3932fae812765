//! The field numbers of regulation centres, on-call phones, texts and crews.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::model::{
    BookedBed, CallParty, CallResult, CaseAssignment, CaseCall, Coordination, Crew, CrewChange,
    Journey, OnCall, OnCallPhone, RegulationCentre, ShiftNote, StoredOnCall, TextKind, TextRoute,
    TextStatus, TextTopic, TransferText,
};
use ledger::operations::{
    AddShiftNote, AssignCase, CrewStep, IssueCrewLink, PutOnCall, RecordCaseCall, RecordTextStatus,
    RemoveShiftNote, ReportTransfer, RevokeCrewLink, SetRegulationCentre, SharedText, StartText,
};

messages! {
    OnCall { 1 many phones, 2 one entrance }
    StoredOnCall { 1 one current, 2 one changed }
    OnCallPhone { 1 one label, 2 one number, 3 maybe ward, 4 maybe pathway }
    RegulationCentre { 1 many notes }
    ShiftNote { 1 one id, 2 one author, 3 one written, 4 one text }
    Coordination {
        1 maybe assignment, 2 many calls, 3 many texts, 4 maybe crew, 5 one rerouted,
        10 maybe journey
    }
    CaseAssignment { 1 one regulator, 2 one centre, 3 one since, 4 one accepted }
    BookedBed { 1 one booking, 2 one ward }
    CaseCall { 1 one author, 2 one recorded, 3 one party, 4 one result, 5 maybe bed }
    TransferText {
        1 one number, 2 one topic, 3 one started, 4 one status, 5 one outdated, 10 maybe sms,
        11 maybe route, 12 maybe overtaken
    }
    TextRoute { 1 one provider, 2 one sends_receipts, 3 one has_next }
    TextTopic { 1 one kind, 2 maybe bed, 3 one since, 4 maybe phone, 10 maybe urgency }
    Crew {
        1 one link, 2 one issued, 3 one unit, 4 one phone, 5 one known, 6 maybe confirmed,
        7 maybe departed, 8 one delayed, 9 maybe at_door, 10 one called_off, 11 one resumed
    }
    SetRegulationCentre { 1 one facility, 2 one enabled }
    AddShiftNote { 1 one text }
    RemoveShiftNote { 1 one id }
    AssignCase { 1 one referral, 2 maybe regulator, 3 maybe expected }
    RecordCaseCall { 1 one referral, 2 one party, 3 one result, 4 maybe booking, 5 maybe urgency }
    PutOnCall { 1 one facility, 2 one on_call, 3 maybe expected }
    StartText { 1 one referral, 2 one number, 3 one topic, 10 maybe shared }
    SharedText { 1 many referrals }
    RecordTextStatus { 1 one referral, 2 one number, 3 one status, 10 maybe route }
    IssueCrewLink { 1 one referral, 2 one unit, 3 one phone }
    RevokeCrewLink { 1 one referral }
    ReportTransfer { 1 one referral, 2 one link, 3 one booking, 4 one step }
}

choices! {
    CrewStep {
        1 Departed { 1 one minutes },
        2 Delayed { 1 one minutes },
        3 AtDoor {},
        4 NotAtDoor {},
        5 Confirmed {},
        6 NotDeparted {},
    }
    Journey {
        1 NotLeft {},
        2 OnTheWay { 1 one departed },
        3 AtDoor { 1 maybe departed, 2 one since, 3 one ward },
        4 Received { 1 maybe departed, 2 maybe at_door, 3 maybe arrived },
    }
}

choice_messages!(CrewStep);
choice_messages!(Journey);
enum_values!(CallParty, CallResult, CrewChange, TextKind, TextStatus);
