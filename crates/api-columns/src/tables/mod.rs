//! Table definitions for API messages: the columns, and one row per message.

pub mod absences;
pub mod accesses;
pub mod accounts;
mod audit;
mod bookings;
pub mod care;
mod care_labels;
mod cells;
mod cluster;
mod cluster_labels;
mod consents;
pub mod diversion;
mod events;
mod explanations;
mod facilities;
pub mod health;
pub mod incidents;
pub mod labels;
pub mod occupancy;
pub mod pathways;
mod people;
mod places;
mod referral_labels;
mod referrals;
pub mod reports;
pub mod schedules;
mod slots;
mod times;
mod wards;

pub use crate::tables::audit::{ACCESS, EXPORT, HEAD, PROOF, access, export, head, proof};
pub use bookings::{
    COMMITMENT, CONFIRMED, GRANT, STRANDED, commitment, commitment_across_facilities, confirmed,
    grant, imports, stranded,
};
pub use cluster::{
    MEMBER, MEMBER_LEVEL, MEMBERSHIP, SNAPSHOT, ServerStatus, VERIFIED, member, member_level,
    membership, snapshot, verified,
};
pub use cluster_labels::dropped_topic;
pub use consents::{
    CONSENT, CONSENT_DISPUTE, CONSENT_REQUEST, JUSTIFICATION, ORDER, consent, consent_dispute,
    consent_request, justification, order,
};
pub use events::{EVENT, event, kind_and_status};
pub use explanations::{
    DECISION, EXCLUDED_WARD, EXPLANATION, cost_breakdown, decision, decision_change, excluded_ward,
    explanation,
};
pub use facilities::{
    CAPACITY, FACILITY, FACILITY_WITH_SERVICES, SERVICE, SERVICE_DETAILS, WITH_SERVICE, capacity,
    facility, facility_with_services, service, service_rows, with_service,
};
pub use people::{
    CREDENTIAL, FEED, PERSON, VERIFIED_PERSON, credential, feed, person, person_number,
    representation_kind, verified_person,
};
pub use places::{
    COST, EXCLUSION, PASSED_OVER, PLACE, REMEDY, cost, exclusion, passed_over, place, remedies,
};
pub use referrals::{
    DECISION_ROW, EMERGENCY_QUEUE, MADE_OFFER, PENDING_OFFER, REFERRAL, REFERRAL_CHANGE, SUGGESTED,
    TRIAGE_RULE, decision_row, emergency_queue, made_offer, pending_offer, referral,
    referral_change, suggested, triage_rules,
};

pub use labels::{area as bed_area, attributes, basis_kind, kind, level, referral_stage, triage};
pub use slots::{CLINIC_DAY, FREE_DAY, SLOT, clinic_day, free_day, slot, weekday};
pub use times::{NO_FACILITY, moment, now, time, zone_label};
pub use wards::{BED, WARD, bed, bed_state, ward};

use api::v1::{ErrorReason, Outcome};
use i18n::Texts;

/// Returns the description and hint for a rejected batch item, or `None` if it succeeded.
#[must_use]
pub fn rejection_text(outcome: &Outcome) -> Option<Texts<String>> {
    let reason = Some(outcome.reason()).filter(|reason| *reason != ErrorReason::Unspecified)?;
    let row = api::reason::catalogue_entry(reason);
    let metadata = outcome.metadata.clone().into_iter().collect();
    let hint = row.cli_hint(&metadata);
    Some(Texts::from_fn(|language| {
        format!(
            "{}; {}",
            row.description(&metadata, language),
            hint.clone().into_language(language)
        )
    }))
}

#[cfg(test)]
mod tests;
