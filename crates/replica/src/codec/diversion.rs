//! The field numbers of capabilities, pathways and suspensions.

use super::message::{choice_messages, choices, messages};
use super::value::enum_values;
use ledger::model::{
    AddedCapabilities, AgeClass, CapabilityHours, CapabilitySet, DeclaredCapability,
    DisabledPathways, FacilityCapabilities, Pathway, PathwayAnswer, PathwayRule, PathwayTable,
    PatientTraits, Suspension, SuspensionReason, SuspensionTarget, Suspensions, Treatment,
    TreatmentTier, ZoneOffset,
};
use ledger::operations::{Resume, Suspend};

messages! {
    AddedCapabilities { 1 many codes }
    CapabilitySet { 1 one standard, 2 one first, 3 one second }
    FacilityCapabilities { 1 many declared, 2 many offsets }
    DeclaredCapability { 1 one capability, 2 one is_absent, 3 many hours }
    CapabilityHours { 1 one weekday, 2 one start_minute, 3 one end_minute }
    PathwayTable { 1 many rules, 10 maybe disabled }
    DisabledPathways { 1 many pathways }
    PathwayRule {
        1 one pathway, 2 one primary, 3 one limit_seconds, 4 one fallback, 5 one is_approved,
        6 maybe onset_limit_seconds, 7 maybe door_seconds
    }
    Treatment { 1 one tier, 2 one capabilities, 3 one limit_seconds, 4 maybe door_seconds }
    PatientTraits { 1 maybe age, 2 one is_pregnant, 3 one preferred, 4 maybe pathway_answer }
    ZoneOffset { 1 one since, 2 one seconds }
    Suspension { 1 one target, 2 one reason, 3 one revision, 4 one since, 5 one until }
    Suspensions { 1 many current }
    Suspend { 1 one facility, 2 one target, 3 one reason, 4 one seconds }
    Resume { 1 one facility, 2 one target }
}

choices! {
    SuspensionTarget { 1 AllIntake {}, 2 Ward(ward), 3 Capability(capability) }
}

choice_messages!(SuspensionTarget);

enum_values!(AgeClass, Pathway, PathwayAnswer, SuspensionReason, TreatmentTier);
