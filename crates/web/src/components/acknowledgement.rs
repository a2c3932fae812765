//! The form that acknowledges an emergency patient, at the ward or after the desk's call.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::{Fields, with};
use api::names::Name;
use api::v1;

/// Returns the form's fields. They state what the page showed, so an outdated form is rejected.
pub fn fields(referral: &v1::Referral, awaited: &v1::WardAcknowledgement) -> Fields {
    with("id", referral.id).with("ward", &awaited.ward).with("urgency", referral.urgency)
}

/// Records the acknowledgement in the submitted form.
pub async fn record(
    context: &RequestContext<'_>,
    by_telephone: bool,
) -> Result<v1::ReferralChangeResponse, PageError> {
    let name = Name::Referral(context.required_field::<u64>("id")?).to_string();
    let ward = context.required_field("ward")?;
    let urgency = context.required_field("urgency")?;
    rpc_write!(
        context,
        Referrals.acknowledge_referral(AcknowledgeReferralRequest {
            name,
            ward,
            urgency,
            by_telephone
        })
    )
}
