//! Asks the gRPC services which user a token belongs to.

use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::portal::Portal;
use api::in_process::Access;
use api::v1::{self, CallerProof};

/// Returns the identity established by a token and the connection's certificate.
pub async fn fetch_caller(
    context: &RequestContext<'_>,
    token: &str,
) -> Result<v1::GetCallerResponse, PageError> {
    let call = context.grpc_request(token, v1::GetCallerRequest {});
    let response = Access::new(context.services.clone()).get_caller(call).await;
    response.map(tonic::Response::into_inner).map_err(PageError::Rpc)
}

/// Returns the token that signs a visitor in to a portal in demo mode. Returns `None` unless the
/// server already trusts this unauthenticated caller with everything and the request's `Host` is a
/// loopback name or address. The host check prevents another website from obtaining the token by
/// pointing its own name at this machine (DNS rebinding).
pub async fn demo_token(context: &RequestContext<'_>, portal: Portal) -> Option<String> {
    named_demo_token(context, portal.code()).await
}

/// Like [`demo_token`], for the file `NAME.token`.
pub async fn named_demo_token(context: &RequestContext<'_>, name: &str) -> Option<String> {
    let folder =
        context.site.settings.config.trial_logins.as_ref().filter(|_| context.is_local())?;
    fetch_caller(context, "").await.ok().filter(|it| it.proof() == CallerProof::Word)?;
    tokio::fs::read_to_string(folder.join(format!("{name}.token"))).await.ok()
}
