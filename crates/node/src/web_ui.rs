//! Serves the web UI on the gateway's port. This adapter lives here so that the `web` and `gateway`
//! crates do not depend on each other and can build in parallel.

use crate::error::StartError;
use auth::PublicCertificate;
use configuration::Configuration;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use gateway::{ChangeNotifier, Site};
use replica::Clock;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tonic::body::Body;
use tonic::codegen::http::{Request, Response};
use tonic::service::Routes;
use web::{Settings, WebUi};

/// Loads the web UI settings that the node's configuration refers to.
pub(super) fn load_settings(config: &Configuration) -> Result<Settings, StartError> {
    let file = &config.node.pages;
    Ok(if file.as_os_str().is_empty() { Settings::default() } else { Settings::read(file)? })
}

/// The files of the public certificate and of its key, if they are configured.
pub(super) fn public_certificate_paths(config: &Configuration) -> Option<(&Path, &Path)> {
    let configuration::Tls { public_certificate, public_key, .. } = &config.node.tls;
    (!public_certificate.as_os_str().is_empty()).then_some((public_certificate, public_key))
}

/// Loads the public certificate, if one is configured.
pub(super) fn public_certificate(
    config: &Configuration,
) -> Result<Option<PublicCertificate>, StartError> {
    let open = |(certificate, key)| PublicCertificate::open(certificate, key);
    Ok(public_certificate_paths(config).map(open).transpose()?)
}

/// Creates the node's web UI.
pub(super) fn new(settings: Settings, clock: Arc<dyn Clock>, changes: ChangeNotifier) -> impl Site {
    WebSite(WebUi::new(settings, move || clock.now(), NodeChanges(changes)))
}

struct NodeChanges(ChangeNotifier);

impl web::Changes for NodeChanges {
    fn subscribe(&self, name: String) -> Option<BoxStream<'static, ()>> {
        self.0.subscribe(name)
    }

    fn staleness(&self) -> Option<Duration> {
        self.0.staleness()
    }
}

struct WebSite(WebUi);

impl Site for WebSite {
    fn handles(&self, request: &Request<Body>) -> bool {
        WebUi::handles(request)
    }

    fn respond(&self, services: Routes, request: Request<Body>) -> BoxFuture<'_, Response<Body>> {
        self.0.handle(services, request)
    }
}
