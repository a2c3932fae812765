//! Serves the web UI as a node does, and lets a request make one of its calls fail.

use futures::future::BoxFuture;
use futures::stream::BoxStream;
use gateway::{ChangeNotifier, Site};
use http::{Request, Response};
use std::collections::BTreeSet;
use std::sync::{Arc, Mutex};
use std::time::Duration;
use tonic::body::Body;
use tonic::codegen::Service;
use tonic::service::Routes;
use web::WebUi;

/// The request header that names the method that must fail, such as `ListOffers`.
pub const FAILING_METHOD_HEADER: &str = "x-test-failing-method";

/// The response header that lists the methods that the page called.
pub const CALLED_METHODS_HEADER: &str = "x-test-called-methods";

pub struct TestSite(pub WebUi);

impl Site for TestSite {
    fn handles(&self, request: &Request<Body>) -> bool {
        WebUi::handles(request)
    }

    fn respond(&self, services: Routes, request: Request<Body>) -> BoxFuture<'_, Response<Body>> {
        let failing = request.headers().get(FAILING_METHOD_HEADER).cloned();
        let called = Arc::new(Mutex::new(BTreeSet::new()));
        let record = Arc::clone(&called);
        let intercept = move |call: axum::extract::Request| {
            let method = api::names::last_segment(call.uri().path()).to_owned();
            let must_fail = failing.as_ref().is_some_and(|failing| *failing == method);
            record.lock().expect("not poisoned").insert(method);

            let mut services = services.clone();
            async move {
                if must_fail {
                    return tonic::Status::unavailable("injected failure").into_http::<Body>();
                }
                let Ok(response) = services.call(call).await;
                response
            }
        };

        Box::pin(async move {
            let services = axum::Router::new().fallback(intercept).into();
            let mut response = self.0.handle(services, request).await;

            let called = Vec::from_iter(called.lock().expect("not poisoned").clone()).join(" ");
            response.headers_mut().insert(CALLED_METHODS_HEADER, called.parse().expect("ASCII"));
            response
        })
    }
}

pub struct Changes(pub ChangeNotifier);

impl web::Changes for Changes {
    fn subscribe(&self, name: String) -> Option<BoxStream<'static, ()>> {
        self.0.subscribe(name)
    }

    fn staleness(&self) -> Option<Duration> {
        self.0.staleness()
    }
}
