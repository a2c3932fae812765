//! The wards that can take a discharged patient back. The ledger cannot read the patient's age.

use super::encryption::{age_years, stored_details};
use super::repeated::stored_summary;
use crate::access::operations::accessed_resources;
use crate::admission::CallContext;
use crate::state::GatewayState;
use api::convert::ward_table::admits_return;
use api::{FieldError, names, v1};
use i18n::t;
use ledger::model::{Case, Place, Referral, ReferralId, ServiceId, ServiceKind, Stage};
use ledger::{Operation, View};

/// Returns the names of the origin's wards that admit a patient whose return is due.
pub(crate) fn return_wards(
    gateway: &GatewayState,
    view: &View,
    id: ReferralId,
    referral: &Referral,
) -> Vec<String> {
    let origin = referral.origin.filter(|_| referral.stage == Stage::ReturnOwed);
    let Some(origin) = origin.and_then(|id| view.facility(view.surviving_facility(id))) else {
        return Vec::new();
    };

    let known = age_and_sex(gateway, view, id, referral);
    let services = origin.services.iter().map(|(_, service)| *service);
    services
        .filter(|service| admits(view, referral, &known, *service) == Some(true))
        .map(|ward| names::service_name(view, ward))
        .collect()
}

/// Rejects an `operation` that books or moves the return of the referral `id`, if one of its
/// `candidates` is a ward that does not admit the patient.
pub(crate) fn check_return_wards(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    operation: &Operation,
    id: ReferralId,
    candidates: &[Place],
) -> Result<(), FieldError> {
    let Some(referral) = view.referral(id) else { return Ok(()) };
    let known = age_and_sex(gateway, view, id, referral);
    let unsuitable = candidates.iter().position(|place| {
        matches!(place, Place::Bed(ward) if admits(view, referral, &known, *ward) == Some(false))
    });

    // A caller without access is denied next, and must learn nothing about the patient.
    let has_access = || {
        accessed_resources(view, operation).is_ok_and(|resources| {
            resources.iter().all(|resource| gateway.check_access(call, view, resource).is_ok())
        })
    };
    match unsuitable {
        Some(index) if has_access() => {
            let field = format!("candidates[{index}]");
            Err(FieldError::inconsistent(&field, t!("api-ward-excludes-return")))
        }
        _ => Ok(()),
    }
}

/// Returns whether a service admits the patient, or `None` if it is not a ward.
fn admits(
    view: &View,
    referral: &Referral,
    known: &v1::CaseSummary,
    service: ServiceId,
) -> Option<bool> {
    let service = view.service(service)?;
    let ServiceKind::Bed(ward) = service.profile.kind else { return None };
    Some(admits_return(&referral.need, known, ward, service.intake))
}

/// Returns the age and sex in the case's summary, or else in the patient's record.
fn age_and_sex(
    gateway: &GatewayState,
    view: &View,
    id: ReferralId,
    referral: &Referral,
) -> v1::CaseSummary {
    let summary = stored_summary(gateway, view, Case::OfReferral { referral: id });
    let person = referral.person.and_then(|id| view.person(id).ok());
    let details = person.and_then(|(person, _)| stored_details(gateway, view, person));

    let mut known = summary.unwrap_or_default();
    if let Some(details) = details {
        known.age_years = known.age_years.or(age_years(&details.birth_date, gateway.now(view)));
        if known.sex() == v1::Sex::Unspecified {
            known.sex = details.sex;
        }
    }
    known
}
