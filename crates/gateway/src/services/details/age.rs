//! The stored age and sex of a patient who needs a bed.

use super::access::Viewer;
use super::encryption::{age_years, decrypt_field, decrypt_summary};
use super::read::stored_summary;
use crate::admission::{Authentication, CallContext};
use crate::state::GatewayState;
use ledger::View;
use ledger::model::{Case, DetailField, ReferralId, Role};
use wire::convert::{details, request};
use wire::limits::ADULT_YEARS;
use wire::v1;

/// Returns a patient's age and sex if the caller may read their details. The choice of a ward
/// reveals them, so other staff get only a minor's age, without which a child would be sent to an
/// adult bed. The search or referral that uses them is what is audited.
pub(in crate::services) fn stored_age_and_sex(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    author: Option<&v1::Author>,
    person: &[u8],
) -> Option<(Option<u32>, v1::Sex)> {
    let person = request::parse_person_id("person", person).ok()??;
    let (person, _) = view.person(person).ok()?;
    view.details(person)?;
    let now = gateway.now(view);

    // A trusted loopback caller can claim any identity, and so can read anyone's details.
    let mut may_read = true;
    if call.caller.authentication != Authentication::TrustedLoopback {
        let caller = call.caller.authentication.caller()?;
        may_read = Viewer::new(call, author, view, now).ok()?.read_basis(person).is_ok();
        let gets_age = match caller.author.role {
            Role::Citizen => may_read && caller.verified,
            Role::Desk | Role::Facility | Role::Operator => true,
            Role::Auditor => false,
        };
        if !gets_age {
            return None;
        }
    }

    let keys = gateway.details_keys().ok()?;
    let mut stored = v1::PersonDetails::default();
    for field in [DetailField::BirthDate, DetailField::Sex] {
        if let Some(text) = decrypt_field(&keys, view, person, field) {
            details::set_text(&mut stored, field, text);
        }
    }

    let age = age_years(&stored.birth_date, now);
    if may_read {
        Some((age, stored.sex()))
    } else {
        Some((age.filter(|years| *years < ADULT_YEARS), v1::Sex::Unspecified))
    }
}

/// Returns the age in a referral's summary. It must not reach the caller without an access check.
pub(in crate::services) fn summary_age(
    gateway: &GatewayState,
    view: &View,
    referral: ReferralId,
) -> Option<u32> {
    let stored = stored_summary(view, Case::OfReferral { referral })?;
    let keys = gateway.details_keys().ok()?;
    decrypt_summary(&keys, stored)?.age_years
}
