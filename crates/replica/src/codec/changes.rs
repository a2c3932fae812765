//! The field numbers of recent changes and their undo.

#![allow(unused_variables, reason = "`StartChange` has no field to write")]

use super::message::{choice_messages, choices, messages};
use ledger::model::{
    ChangeKind, ChangeRecord, CodeSet, FacilityClosing, RecentChange, UndoAction, UndoOrigin,
    UndoProgress, UndoStep, UndoSubject,
};
use ledger::operations::{StartChange, UndoChange};

messages! {
    UndoChange { 1 one change, 900 maybe schedule }
    StartChange {}
    RecentChange {
        1 one kind, 2 maybe author, 3 one started, 4 one ended, 5 one is_open, 6 one remaining,
        7 one restored, 8 one lost, 9 maybe cursor, 900 maybe origin, 901 maybe progress
    }
    UndoOrigin { 1 one change, 2 one is_reversal }
    UndoProgress { 1 maybe undo, 2 one has_restored }
    UndoStep { 1 one revision, 2 one action }
    CodeSet { 1 one clues, 2 many aliases }
    FacilityClosing { 1 many closed, 2 maybe into, 3 maybe copied_stock }
}

choices! {
    ChangeKind {
        1 PolicyReplaced {},
        2 InstitutionEdited { 1 one institution },
        3 FeedImported { 1 one institution },
        4 CatalogueImported {},
        5 BedsConfirmed {},
        6 MedicinesReplaced {},
        7 FacilityClosure { 1 one facility },
        8 ServiceClosure { 1 one service },
        9 FacilityMerger { 1 one facility },
        900 HoursPublished { 1 one facility },
    }
    UndoSubject {
        1 ActivePolicy {},
        2 InstitutionRecord { 1 one institution },
        3 MedicineRecord { 1 one medicine },
        4 FacilityCodes { 1 one facility },
        5 FacilityData { 1 one facility },
        6 WardBeds { 1 one service },
        7 NewFacility { 1 one facility },
        8 NewService { 1 one service },
        9 ClosedFacility { 1 one facility },
        10 ClosedService { 1 one service },
        11 ClosedAgenda { 1 one service, 2 one agenda },
        12 PersonCoverage { 1 one person, 2 one institution },
        900 ClinicHours { 1 one service },
        901 ClinicSlots { 1 one service },
    }
    UndoAction {
        1 KeepValue {},
        2 RestorePolicy { 1 one before, 900 maybe after },
        3 RestoreInstitution { 1 one before, 900 maybe after },
        4 RestoreMedicine { 1 one before, 900 maybe after },
        5 RestoreCodes { 1 one before, 2 one after },
        6 RestoreProfile { 1 one before, 2 one after },
        7 RestoreBeds { 1 one before, 2 one after },
        8 RemoveFacility { 1 one aliases, 2 one services },
        9 RemoveService {},
        10 RestoreFacility { 1 one closure },
        11 RestoreService { 1 maybe timetable },
        12 RestoreAgenda { 1 one before },
        13 RestoreCoverage { 1 maybe before, 2 one after },
        900 RestoreHours { 1 one before, 2 one after },
        901 RecomputeSlots {},
        902 ReturnFacility { 1 many closed },
        903 ReturnService { 1 one is_open },
        904 ReturnCoverage { 1 one before },
        905 RepeatFacilityClosure { 1 maybe into },
        906 RepeatServiceClosure { 1 one stays_open },
    }
    ChangeRecord {
        1 GracePeriod { 1 one version, 2 one until },
        2 ChangeRow { 1 one id, 2 one change },
        3 StepRow { 1 one id, 2 one subject, 3 one step },
    }
}

choice_messages!(ChangeKind, UndoSubject, UndoAction, ChangeRecord);
