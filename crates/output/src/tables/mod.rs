//! Table definitions for API messages: the columns, and one row per message.

mod audit;
mod bookings;
mod cluster;
mod cluster_words;
mod events;
mod explanations;
mod facilities;
mod people;
mod permissions;
mod places;
mod referral_words;
mod referrals;
pub mod schedules;
mod slots;
mod times;
mod wards;
pub mod words;

pub use crate::tables::audit::{EXPORT, HEAD, PROOF, SEEN, export, head, proof, seen};
pub use bookings::{
    COMMITMENT, CONFIRMED, GRANT, STRANDED, commitment, commitment_among, confirmed, grant,
    stranded,
};
pub use cluster::{
    MEMBER, MEMBER_LEVEL, MEMBERSHIP, SNAPSHOT, Standing, VERIFIED, member, member_level,
    membership, snapshot, verified,
};
pub use events::{EVENT, event, happened};
pub use explanations::{DECISION, EXPLANATION, decided, decision, explanation, parts};
pub use facilities::{
    CAPACITY, FACILITY, OFFER, SERVICE, WHOLE, WITH_OFFER, capacity, facility, offers, service,
    whole, with_offer,
};
pub use people::{
    CREDENTIAL, FEED, PERSON, VERIFIED_PERSON, credential, feed, person, person_number,
    representation_kind, verified_person,
};
pub use permissions::{
    CONSENT, CONSENT_DISPUTE, CONSENT_REQUEST, JUSTIFICATION, ORDER, consent, consent_dispute,
    consent_request, justification, order,
};
pub use places::{COST, EXCLUSION, PLACE, REMEDY, cost, exclusion, place, remedies};
pub use referrals::{
    ASKED_OFFER, DECISION_ROW, MADE_OFFER, REFERRAL, REFERRAL_CHANGE, SUGGESTED, TRIAGE_RULE,
    asked_offer, decision_row, made_offer, referral, referral_change, suggested, triage_rules,
};

pub use slots::{CLINIC_DAY, FREE_DAY, SLOT, clinic_day, free_day, slot, weekday};
pub use times::{NO_PLACE, clocks, moment, now, time};
pub use wards::{WARD, ward};
pub use words::{area as bed_area, attributes, basis_kind, kind, level, referral_stage, triage};

use i18n::Texts;
use wire::v1::{ErrorReason, Outcome};

/// Returns the description and hint for a rejected batch item, or `None` if it succeeded.
#[must_use]
pub fn refusal(outcome: &Outcome) -> Option<Texts<String>> {
    let reason = Some(outcome.reason()).filter(|reason| *reason != ErrorReason::Unspecified)?;
    let (row, facts) = (wire::reason::row(reason), outcome.metadata.clone().into_iter().collect());
    let remedy = row.remedy_here(&facts);
    Some(Texts::each(|language| {
        format!("{}; {}", row.what(&facts, language), remedy.clone().into_language(language))
    }))
}

#[cfg(test)]
mod tests;
