//! Which regulator has a referral's case.

use crate::request::context::RequestContext;
use crate::request::fields::with;
use api::v1;

/// Returns the regulator's charge of a case, if a regulator has it or was handed it.
pub fn assignment(referral: &v1::Referral) -> Option<&v1::CaseAssignment> {
    referral.coordination.as_ref()?.assignment.as_ref()
}

/// Whether the user has taken this case.
pub fn has_case(context: &RequestContext<'_>, referral: &v1::Referral) -> bool {
    assignment(referral).is_some_and(|it| it.accepted && is_assigned_to_user(context, it))
}

/// Whether a case is the user's, even if they have yet to take it.
pub fn is_assigned_to_user(context: &RequestContext<'_>, assignment: &v1::CaseAssignment) -> bool {
    assignment.regulator.as_ref().is_some_and(|it| it.login == context.caller.author)
}

/// Returns the URL of the console with one case selected.
pub fn case_url(id: u64) -> String {
    with("id", id).to_url("regulation")
}
