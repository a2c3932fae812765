//! Conversion of a ward's acknowledgement of an emergency patient.

use crate::convert::request;
use crate::input::InputError;
use crate::{names, time, v1};
use ledger::View;
use ledger::model::Referral;
use ledger::operations::AcknowledgeReferral;
use v1::AcknowledgementStatus as Status;

/// Parses a request to acknowledge a patient.
///
/// # Errors
/// Fails if a field is invalid, or the ward is unknown.
pub fn parse(
    view: &View,
    input: &v1::AcknowledgeReferralRequest,
) -> Result<AcknowledgeReferral, InputError> {
    Ok(AcknowledgeReferral {
        referral: names::referral("name", &input.name)?,
        ward: names::service(view, "ward", &input.ward)?,
        urgency: request::parse_triage("urgency", input.urgency)?,
        by_telephone: input.by_telephone,
    })
}

/// Converts a referral's acknowledgement, if it needs one.
pub(crate) fn message(view: &View, referral: &Referral) -> Option<v1::WardAcknowledgement> {
    let acknowledgement = referral.acknowledgement?;
    let (ward, service) = view.service_of(view.commitment(referral.commitment?)?.place)?;
    let receipt = acknowledgement.receipt;
    let status = match receipt {
        Some(receipt) if receipt.by_telephone => Status::Telephoned,
        Some(_) => Status::Acknowledged,
        None if acknowledgement.overdue => Status::Overdue,
        None if view.offline_since(service.facility).is_some() => Status::Overdue,
        None => Status::Pending,
    };
    Some(v1::WardAcknowledgement {
        status: status.into(),
        ward: names::service_name(view, ward),
        request_time: time::timestamp(acknowledgement.requested),
        due_time: time::timestamp(acknowledgement.due),
        acknowledge_time: receipt.and_then(|receipt| time::timestamp(receipt.recorded)),
        author: receipt.map(|receipt| request::author_message(receipt.author)),
    })
}

/// Returns the acknowledgement that a referral's ward has yet to give.
#[must_use]
pub fn awaited(referral: &v1::Referral) -> Option<&v1::WardAcknowledgement> {
    let acknowledgement = referral.acknowledgement.as_ref();
    acknowledgement.filter(|it| matches!(it.status(), Status::Pending | Status::Overdue))
}
