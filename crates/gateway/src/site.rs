//! Pages on the same port. They reach the services as every caller does: through admission.

use futures::future::BoxFuture;
use tonic::body::Body;
use tonic::codegen::http::{Request, Response};
use tonic::service::Routes;

/// What answers browsers.
pub trait Site: Send + Sync + 'static {
    /// Whether a request is for a page.
    fn takes(&self, request: &Request<Body>) -> bool;

    /// Answers it by calling these services. The request's extensions say which connection it came
    /// by, and must go with each call.
    fn answer(&self, services: Routes, request: Request<Body>) -> BoxFuture<'_, Response<Body>>;
}
