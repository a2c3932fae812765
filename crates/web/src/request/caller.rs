//! Asks the services who holds a token.

use crate::request::calls::Access;
use crate::request::failure::Failure;
use crate::request::visit::Visit;
use crate::request::workplace::Workplace;
use wire::v1::{self, CallerProof};

/// Returns the identity established by a token and the connection's certificate.
pub async fn caller(visit: &Visit<'_>, token: &str) -> Result<v1::GetCallerResponse, Failure> {
    let call = visit.call(token, v1::GetCallerRequest {});
    let answer = Access::new(visit.services.clone()).get_caller(call).await;
    answer.map(tonic::Response::into_inner).map_err(Failure::Refused)
}

/// Returns the demo's token for a portal. It is given only to unauthenticated callers that are
/// already trusted with everything, and never through another site's name that resolves to this
/// machine.
pub async fn trial_token(visit: &Visit<'_>, workplace: Workplace) -> Option<String> {
    let folder = visit.site.settings.said.trial_logins.as_ref().filter(|_| visit.is_local())?;
    caller(visit, "").await.ok().filter(|known| known.proof() == CallerProof::Word)?;
    tokio::fs::read_to_string(folder.join(format!("{}.token", workplace.code()))).await.ok()
}
