//! The age and sex of a patient who needs a bed.

use super::encryption::{age_years, decrypt_field};
use super::registration::fill_from_copy;
use crate::access::{Authentication, Resource, Viewer};
use crate::admission::CallContext;
use crate::state::GatewayState;
use api::convert::{details, need, request};
use api::limits::{ADULT_YEARS, NEWBORN_DAYS};
use api::v1;
use ledger::View;
use ledger::model::{
    AgeGroup, Case, Commitment, Day, DetailField, Moment, NeedKind, PersonId, PersonStatus, Place,
    Referral, Role, Triage,
};

/// What a patient's record says that decides their ward.
#[derive(Clone, Copy)]
pub(crate) struct KnownPatient {
    pub age_years: Option<u32>,
    pub is_newborn: bool,
    pub sex: v1::Sex,
}

impl KnownPatient {
    pub const UNKNOWN: Self =
        Self { age_years: None, is_newborn: false, sex: v1::Sex::Unspecified };

    /// Fills in what a need for a bed leaves out. What the caller stated stays.
    pub fn complete(self, stated: &mut v1::Need) {
        need::complete(stated, self.age_years, self.sex);
        if self.is_newborn {
            need::complete_as_newborn(stated);
        }
    }
}

/// Returns a patient's age and sex if the caller may read their details. The choice of a ward
/// reveals them, so other staff get only a minor's age, and only in an emergency. The search or
/// referral that uses them is what is audited.
pub(crate) fn stored_age_and_sex(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    author: Option<&v1::Author>,
    person: &[u8],
    triage: Option<Triage>,
) -> Option<KnownPatient> {
    let person = request::parse_person_id("person", person).ok()??;
    let (person, record) = view.person(person).ok()?;
    let is_registered_as_newborn = record.status == PersonStatus::Newborn;
    if !is_registered_as_newborn {
        view.details_record(person)?;
    }
    let now = gateway.now(view);

    // A trusted loopback caller can claim any identity, and so can read anyone's details.
    let mut may_read = true;
    if call.caller.authentication != Authentication::TrustedLoopback {
        let caller = call.caller.authentication.caller()?;
        may_read = Viewer::new(&call.caller, author, view, now)
            .ok()?
            .decide(&Resource::Details(person))
            .is_ok();
        let gets_age = match caller.author.role {
            Role::Desk | Role::Facility | Role::Operator => {
                may_read || triage.is_some_and(|triage| view.is_emergency(triage))
            }
            Role::Citizen | Role::Auditor => may_read,
        };
        if !gets_age {
            return None;
        }
    }

    let Ok(keys) = gateway.details_keys() else {
        return Some(KnownPatient {
            is_newborn: is_registered_as_newborn,
            ..KnownPatient::UNKNOWN
        });
    };
    let mut stored = v1::PersonDetails::default();
    for field in [DetailField::BirthDate, DetailField::Sex] {
        if let Some(text) = decrypt_field(&keys, view, person, field) {
            details::set_text(&mut stored, field, text);
        }
    }
    let facility = call.caller.facility.and_then(|clues| view.resolve_clues(&clues));
    fill_from_copy(gateway, view, person, facility, &mut stored);

    let age_years = age_years(&stored.birth_date, now);
    let is_newborn = match age_years {
        Some(_) => is_newborn(&stored.birth_date, now),
        None => is_registered_as_newborn,
    };
    if may_read {
        return Some(KnownPatient { age_years, is_newborn, sex: stored.sex() });
    }

    let age_years = age_years.filter(|years| *years < ADULT_YEARS);
    Some(KnownPatient { age_years, is_newborn, sex: v1::Sex::Unspecified })
}

fn is_newborn(birth_date: &str, now: Moment) -> bool {
    let earliest = now.seconds().saturating_sub(u64::from(NEWBORN_DAYS) * 86_400);
    let earliest = identity::Day::from(Day::from_moment(Moment::from_seconds(earliest)));
    identity::Day::parse(birth_date).is_some_and(|born| born >= earliest)
}

/// Returns the age group for the ledger to apply to a case whose summary gives this age.
pub(crate) fn corrected_age_of_case(
    view: &View,
    case: Case,
    age_years: Option<u32>,
) -> Option<AgeGroup> {
    // This node may not know of a new case yet.
    let may_be_bed = match case {
        Case::OfReferral { referral } => view.referral(referral).is_none_or(is_for_bed),
        Case::OfCommitment { commitment } => view.commitment(commitment).is_none_or(is_bed),
    };
    corrected_age(age_years.filter(|_| may_be_bed))
}

/// Returns the age group for the ledger to apply to the cases of a person of this age.
pub(super) fn corrected_age_of_person(
    view: &View,
    person: PersonId,
    age_years: Option<u32>,
) -> Option<AgeGroup> {
    let mut places = view.live_commitments_of_person(person).filter_map(|id| view.commitment(id));
    let has_bed = places.any(is_bed) || view.referrals_of(person).any(|(_, it)| is_for_bed(it));
    corrected_age(age_years.filter(|_| has_bed))
}

/// The age group enters the log unencrypted, so callers pass an age only if it can affect a bed.
fn corrected_age(age_years: Option<u32>) -> Option<AgeGroup> {
    age_years.and_then(need::required_age_group)
}

const fn is_bed(commitment: &Commitment) -> bool {
    matches!(commitment.place, Place::Bed(_))
}

const fn is_for_bed(referral: &Referral) -> bool {
    matches!(referral.need.kind, NeedKind::Bed { .. })
}
