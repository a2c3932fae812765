//! Another HTTP API on the client port, such as FHIR. It translates each request into calls to the
//! services, and shares the JSON API's origin check, header limit, timeout and idempotency keys.

use super::{HttpServer, call, idempotency, request_language};
use crate::access::Authentication;
use crate::admission::AuthenticationSlot;
use crate::connections::ConnectionInfo;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use futures::future::BoxFuture;
use i18n::Language;
use replica::Instant;
use std::sync::{Arc, OnceLock};
use tonic::body::Body;
use tonic::codegen::http::{Method, Request, Response};
use tonic::service::Routes;
use tonic::{Extensions, Status};
use uuid::Uuid;

/// An HTTP API that is a mapping onto the services.
pub trait Facade: Send + Sync + 'static {
    /// Returns whether a URL path belongs to this API.
    fn handles(&self, path: &str) -> bool;

    /// Handles a request. Its headers and extensions identify the caller, and must be passed on
    /// with each call.
    fn respond(&self, call: FacadeCall, request: Request<Body>) -> BoxFuture<'_, Response<Body>>;

    /// Returns the response for an error that the gateway detected itself.
    fn reject(&self, status: &Status) -> Response<Body>;
}

/// What a [`Facade`] needs to handle one request.
pub struct FacadeCall {
    /// The services, behind admission.
    pub services: Routes,
    /// The caller's language.
    pub language: Language,
    /// Whether the request came over TLS.
    pub is_encrypted: bool,
    /// The extensions for a call as an anonymous caller at the same address, whatever the
    /// credentials of the request and its connection.
    pub anonymous: Extensions,
    /// The resolver of the caller's idempotency keys.
    pub request_ids: RequestIds,
}

/// Maps one caller's idempotency keys to request IDs.
#[derive(Clone)]
pub struct RequestIds {
    gateway: Arc<GatewayState>,
    caller: AuthenticationSlot,
    language: Language,
}

impl RequestIds {
    /// Returns the request ID for an `Idempotency-Key` header value. The caller counts as anonymous
    /// until one of the request's calls has been admitted.
    ///
    /// # Errors
    /// If the key is invalid, or cannot be recorded.
    pub async fn for_key(self, key: Vec<u8>) -> Result<Uuid, Status> {
        let caller = self.caller.get().copied().unwrap_or(Authentication::Anonymous);
        let deadline = Instant::now() + self.gateway.settings.deadline_default;
        let id = idempotency::request_id(&self.gateway, caller, &key, deadline).await;
        id.map_err(|error| error.status(self.language))
    }

    /// Returns the request ID for a key that all logins of the caller's facility share.
    ///
    /// # Errors
    /// If the key cannot be recorded.
    pub async fn for_shared_key(self, key: Vec<u8>) -> Result<Uuid, Status> {
        let caller = self.caller.get().copied().unwrap_or(Authentication::Anonymous);
        let deadline = Instant::now() + self.gateway.settings.deadline_default;
        let id = idempotency::shared_request_id(&self.gateway, caller, &key, deadline).await;
        id.map_err(|error| error.status(self.language))
    }
}

/// Passes a request to the facade.
pub(super) async fn handle(
    server: &HttpServer,
    facade: &dyn Facade,
    mut request: Request<Body>,
) -> Response<Body> {
    let language = request_language(&request);
    let limit = call::time_limit(request.headers());
    let mut anonymous = request.extensions().clone();
    anonymous.insert::<AuthenticationSlot>(Arc::new(OnceLock::from(Authentication::Anonymous)));
    let caller = AuthenticationSlot::default();
    request.extensions_mut().insert(Arc::clone(&caller));
    let request_ids = RequestIds { gateway: Arc::clone(&server.gateway), caller, language };
    let is_encrypted = anonymous.get::<ConnectionInfo>().is_some_and(|info| info.is_encrypted);
    let services = server.routes.clone();
    let call = FacadeCall { services, language, is_encrypted, anonymous, request_ids };
    let response = tokio::time::timeout(limit, async {
        if request.method() == Method::GET {
            server.gateway.admission.low_priority.wait().await;
        }
        facade.respond(call, request).await
    });
    let timed_out = || ApiError::from(ErrorReason::OutcomeUnknown).status(language);
    response.await.unwrap_or_else(|_| facade.reject(&timed_out()))
}
