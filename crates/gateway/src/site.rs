//! A web UI on the same port. It calls the services through admission, like any other client.

use futures::future::BoxFuture;
use tonic::body::Body;
use tonic::codegen::http::{Request, Response};
use tonic::service::Routes;

/// A handler of browser requests.
pub trait Site: Send + Sync + 'static {
    /// Returns whether a request is for the web UI.
    fn handles(&self, request: &Request<Body>) -> bool;

    /// Handles a request by calling these services. The request's extensions identify its
    /// connection, and must be passed on with each call.
    fn respond(&self, services: Routes, request: Request<Body>) -> BoxFuture<'_, Response<Body>>;
}
