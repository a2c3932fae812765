//! Labels and tables for capabilities and suspensions.

use super::labels::enum_labels;
use super::{slots, times};
use crate::formats::Cell;
use crate::sheet;
use api::names::last_segment;
use api::v1;
use i18n::{Language, Message, t};
use ledger::model::Capability;

/// The code and name of each standard capability.
const NAMES: [(&str, Message); 9] = [
    ("catheterisation", t!("diversion-capability-catheterisation")),
    ("thrombolysis", t!("diversion-capability-thrombolysis")),
    ("ct", t!("diversion-capability-ct")),
    ("neurosurgery", t!("diversion-capability-neurosurgery")),
    ("trauma-surgery", t!("diversion-capability-trauma-surgery")),
    ("burns", t!("diversion-capability-burns")),
    ("caesarean", t!("diversion-capability-caesarean")),
    ("blood", t!("diversion-capability-blood")),
    ("dialysis", t!("diversion-capability-dialysis")),
];

enum_labels! {
    /// Returns the label of a suspension's reason.
    reason(v1::SuspensionReason) {
        Unspecified: "unspecified", t!("diversion-reason-unspecified");
        Saturation: "saturation", t!("diversion-reason-saturation");
        Equipment: "equipment", t!("diversion-reason-equipment");
        Staff: "staff", t!("diversion-reason-staff");
        Supplies: "supplies", t!("diversion-reason-supplies");
        Building: "building", t!("diversion-reason-building");
        Other: "other", t!("diversion-reason-other");
        Full: "full", t!("diversion-reason-full");
    }
}

/// Returns the label of a capability. One that the policy adds is shown by its code.
#[must_use]
pub fn capability(code: &str) -> Cell {
    match NAMES.into_iter().find(|(standard, _)| *standard == code) {
        Some((code, names)) => Cell::Label { code, names },
        None => Cell::text(code),
    }
}

/// Returns the codes of the standard capabilities, and of the others that a facility mentions.
#[must_use]
pub fn capability_codes(facility: &v1::Facility) -> Vec<String> {
    let mut codes: Vec<_> = Capability::standard().map(|it| it.to_string()).collect();
    let declared = facility.capabilities.iter().map(|it| &it.code);
    for code in declared.chain(facility.suspensions.iter().map(|it| &it.capability)) {
        if !code.is_empty() && !codes.contains(code) {
            codes.push(code.clone());
        }
    }
    codes
}

/// Returns whether a facility has a capability, lacks it, has suspended it or has not declared it.
#[must_use]
pub fn capability_status(facility: &v1::Facility, code: &str) -> Cell {
    let is_suspended = facility.suspensions.iter().any(|it| it.capability == code);
    let (code, names) = match facility.capabilities.iter().find(|it| it.code == code) {
        _ if is_suspended => ("suspended", t!("diversion-suspended")),
        None => ("unknown", t!("diversion-unknown")),
        Some(declared) if declared.absent => ("absent", t!("diversion-absent")),
        Some(declared) if declared.hours.is_empty() => ("available", t!("diversion-available")),
        Some(_) => ("scheduled", t!("diversion-scheduled")),
    };
    Cell::Label { code, names }
}

/// Formats a capability's hours as the facility sheet accepts them.
#[must_use]
pub fn hours_text(facility: &v1::Facility, code: &str, language: Language) -> String {
    let Some(declared) = facility.capabilities.iter().find(|it| it.code == code) else {
        return String::new();
    };
    let time = |minute: u32| format!("{:02}:{:02}", minute / 60, minute % 60);
    let range =
        |it: &v1::CapabilityHours| format!("{}-{}", time(it.start_minute), time(it.end_minute));
    let day = |it: &v1::CapabilityHours| {
        slots::weekday(it.weekday.cast_signed()).to_display_text(language)
    };
    let groups = declared.hours.chunk_by(|one, next| range(one) == range(next)).map(|group| {
        let days: Vec<_> = group.iter().map(day).collect();
        format!("{} {}", days.join(", "), range(&group[0]))
    });
    groups.collect::<Vec<_>>().join(" / ")
}

/// Returns the label of what is suspended.
#[must_use]
pub fn target(suspension: &v1::Suspension) -> Cell {
    match (suspension.ward.as_str(), suspension.capability.as_str()) {
        ("", "") => Cell::Label { code: "all", names: t!("diversion-all-intake") },
        ("", code) => capability(code),
        (ward, _) => Cell::text(ward),
    }
}

/// Returns the most serious drawback of a search result, if it has one.
#[must_use]
pub const fn caveat(candidate: &v1::Candidate) -> Cell {
    if candidate.offline && !candidate.capability_unknown {
        Cell::Label { code: "offline", names: t!("presence-offline") }
    } else {
        treatment_caveat(candidate)
    }
}

/// Returns the more serious drawback of a search result for the patient's treatment.
#[must_use]
pub const fn treatment_caveat(candidate: &v1::Candidate) -> Cell {
    if candidate.capability_unknown {
        Cell::Label {
            code: "capability_unknown",
            names: t!("diversion-excluded-capability-unknown"),
        }
    } else if candidate.saturated {
        Cell::Label { code: "saturated", names: t!("diversion-excluded-saturated") }
    } else {
        Cell::Empty
    }
}

sheet! {
    /// One capability of a facility.
    pub CAPABILITY capability_row(facility: &v1::Facility, code: &str, language: Language) {
        "capability" t!("diversion-column-capability") => capability(code);
        "status" t!("column-facility-status") => capability_status(facility, code);
        "hours" t!("diversion-column-hours") => Cell::text(hours_text(facility, code, language));
    }
}

sheet! {
    /// A suspension.
    pub SUSPENSION suspension(message: &v1::Suspension) {
        "clues" t!("column-facility-clues") => Cell::text(last_segment(&message.facility));
        "display_name" t!("column-facility-display-name") =>
            Cell::text(&message.facility_display_name);
        "suspended" t!("diversion-suspended") => target(message);
        "reason" t!("diversion-column-reason") => reason(message.reason);
        "end_time" t!("diversion-column-until") =>
            times::time(message.end_time.as_ref(), &message.time_zone);
    }
}
