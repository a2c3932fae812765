//! Serves all services behind admission on one listener until the node stops.

mod background;
mod drain;

use crate::access::methods::{method_without_rule, served_methods};
use crate::admission::{Admission, AdmissionLayer, ReloadableLimiters};
use crate::changes::ChangeNotifier;
use crate::connections::accept_connections;
use crate::control::NodeControl;
use crate::json::{Facade, ProtocolRouter, serve_metrics};
use crate::limits::{
    ACCOUNT_BYTES_MAX, BOOKING_BYTES_MAX, CAPACITY_BYTES_MAX, CATALOGUE_BYTES_MAX,
    CLUSTER_BYTES_MAX, DOCUMENT_BYTES_MAX, HEADER_BYTES_DECODED_MAX, KEEPALIVE_INTERVAL,
    KEEPALIVE_TIMEOUT, LOCAL_RESETS_MAX, PENDING_RESETS_MAX, PEOPLE_BYTES_MAX,
    PERMISSION_BYTES_MAX, READINESS_INTERVAL, REFERRAL_BYTES_MAX, WINDOW_PER_CONNECTION_BYTES,
    WINDOW_PER_STREAM_BYTES,
};
use crate::messaging::callbacks::Callbacks;
use crate::monitoring::Monitor;
use crate::monitoring::requests::MetricsLayer;
use crate::services::{
    AccessHandler, AccountHandler, AuditHandler, BackupHandler, BookingHandler, CapacityHandler,
    CatalogueHandler, ChangeHandler, ClinicHandler, ClusterHandler, ConsentHandler, DebugHandler,
    DetailsHandler, DocumentHandler, DuplicateHandler, HealthHandler, IncidentHandler,
    MedicineHandler, MessageHandler, OccupancyHandler, OfflineHandler, PeopleHandler,
    PolicyHandler, ReferralHandler, RegulationHandler, ReportHandler, SettingsHandler,
    StaffHandler, StudyHandler, TransferHandler,
};
use crate::settings::Settings;
use crate::site::Site;
use crate::state::GatewayState;
use crate::state::integrity_scan::IntegrityScan;
use crate::state::read_audit::ReadAudit;
use api::v1;
use api::v1::access_service_server::AccessServiceServer;
use api::v1::account_service_server::AccountServiceServer;
use api::v1::audit_service_server::AuditServiceServer;
use api::v1::backup_service_server::BackupServiceServer;
use api::v1::booking_service_server::BookingServiceServer;
use api::v1::capacity_service_server::CapacityServiceServer;
use api::v1::catalogue_service_server::CatalogueServiceServer;
use api::v1::change_service_server::ChangeServiceServer;
use api::v1::clinic_service_server::ClinicServiceServer;
use api::v1::cluster_service_server::ClusterServiceServer;
use api::v1::consent_service_server::ConsentServiceServer;
use api::v1::debug_service_server::DebugServiceServer;
use api::v1::details_service_server::DetailsServiceServer;
use api::v1::document_service_server::DocumentServiceServer;
use api::v1::duplicate_service_server::DuplicateServiceServer;
use api::v1::health_service_server::HealthServiceServer;
use api::v1::incident_service_server::IncidentServiceServer;
use api::v1::medicine_service_server::MedicineServiceServer;
use api::v1::message_service_server::MessageServiceServer;
use api::v1::occupancy_service_server::OccupancyServiceServer;
use api::v1::offline_service_server::OfflineServiceServer;
use api::v1::people_service_server::PeopleServiceServer;
use api::v1::policy_service_server::PolicyServiceServer;
use api::v1::referral_service_server::ReferralServiceServer;
use api::v1::regulation_service_server::RegulationServiceServer;
use api::v1::report_service_server::ReportServiceServer;
use api::v1::settings_service_server::SettingsServiceServer;
use api::v1::staff_service_server::StaffServiceServer;
use api::v1::study_service_server::StudyServiceServer;
use api::v1::transfer_service_server::TransferServiceServer;
use futures::FutureExt;
use futures::future::BoxFuture;
use replica::{Clock, Replica};
use std::future::Future;
use std::net::SocketAddr;
use std::sync::{Arc, OnceLock};
use tokio::net::TcpListener;
use tokio::sync::watch;
use tonic::service::{LayerExt, Routes};
use tonic::transport::Server;
use tonic_health::ServingStatus;
use tonic_health::server::HealthReporter;
use tower::ServiceBuilder;
use workers::{Executor, ServiceIndexCache};

/// An error that prevents or ends serving.
#[derive(Debug, thiserror::Error)]
pub enum ServeError {
    /// The listener is reachable from other machines, without TLS.
    #[error(
        "{address} is reachable from other machines without TLS: set [tls] in the node's \
         file, or bind to 127.0.0.1 or [::1]"
    )]
    NotLoopback {
        /// The listen address.
        address: SocketAddr,
    },
    /// The listener's address is not known.
    #[error("the listener has no address: {0}")]
    ListenerFailed(#[from] std::io::Error),
    /// The descriptors for reflection cannot be read.
    #[error("cannot read the message descriptors: {0}")]
    InvalidDescriptors(#[from] tonic_reflection::server::Error),
    /// A method has no row in the access table.
    #[error("{method} has no access rule: add a row to gateway/src/access/methods.rs")]
    MissingAccessRule {
        /// The method's name.
        method: String,
    },
    /// The transport failed.
    #[error("the transport failed: {0}")]
    Transport(#[from] tonic::transport::Error),
}

/// A node's gateway, ready to serve.
pub struct Gateway {
    gateway: Arc<GatewayState>,
    closing: watch::Sender<bool>,
    site: Option<Arc<dyn Site>>,
    facade: Option<Arc<dyn Facade>>,
    metrics_listener: Option<TcpListener>,
}

impl Gateway {
    /// Creates the gateway for a replica.
    #[must_use]
    pub fn new(replica: Replica, clock: Arc<dyn Clock>, settings: Settings) -> Self {
        let closing = watch::Sender::new(false);
        let service_index = Arc::new(ServiceIndexCache::new(
            Arc::clone(&settings.travel_times),
            replica.failures().clone(),
            Executor::BlockingPool,
        ));
        let gateway = GatewayState {
            admission: Arc::new(Admission::new(&settings, Arc::clone(&clock), replica.clone())),
            replica,
            clock,
            control: OnceLock::new(),
            import_permit: Arc::new(tokio::sync::Semaphore::new(1)),
            service_index,
            bed_monitor: crate::bed_monitor::BedMonitor::default(),
            figures: crate::state::figure_feed::FigureFeed::default(),
            monitor: Monitor::new(),
            integrity_scan: IntegrityScan::default(),
            presence: crate::presence::PendingPresence::default(),
            read_audit: ReadAudit::default(),
            signatures: Arc::default(),
            closing: closing.subscribe(),
            settings,
        };
        Self {
            gateway: Arc::new(gateway),
            closing,
            site: None,
            facade: None,
            metrics_listener: None,
        }
    }

    /// Also serves `/metrics`, `/livez` and `/readyz` on this listener, without credentials.
    #[must_use]
    pub fn with_metrics_listener(self, metrics_listener: Option<TcpListener>) -> Self {
        Self { metrics_listener, ..self }
    }

    /// Adds a web UI to the gateway. `site` builds the UI, and receives the notifier that reports
    /// changed resources.
    #[must_use]
    pub fn with_site<S: Site>(self, site: impl FnOnce(ChangeNotifier) -> S) -> Self {
        Self { site: Some(Arc::new(site(ChangeNotifier::new(Arc::clone(&self.gateway))))), ..self }
    }

    /// Also serves another HTTP API, which calls the services.
    #[must_use]
    pub fn with_facade(self, facade: impl Facade) -> Self {
        Self { facade: Some(Arc::new(facade)), ..self }
    }

    /// Lets the settings service call the server process. Only the first call has an effect.
    pub fn set_control(&self, control: Arc<dyn NodeControl>) {
        self.gateway.control.get_or_init(|| control);
    }

    /// Returns a handle to the rate limiters, so that a configuration reload can change their
    /// limits.
    #[must_use]
    pub fn rate_limiters(&self) -> ReloadableLimiters {
        self.gateway.admission.rate_limiters.clone()
    }

    /// Returns all routes: the services behind admission, health and reflection.
    ///
    /// # Errors
    /// If the reflection descriptors cannot be read, or a method has no access rule.
    pub fn routes(&self) -> Result<(Routes, HealthReporter), ServeError> {
        if let Some(method) = method_without_rule() {
            return Err(ServeError::MissingAccessRule { method });
        }
        // Puts a service behind admission control, with a size limit for its requests.
        macro_rules! admitted {
            ($server:ident($service:ident), $bytes_max:ident) => {{
                let server = $server::new($service(Arc::clone(&self.gateway)));
                let admission = Arc::clone(&self.gateway.admission);
                ServiceBuilder::new()
                    .layer(MetricsLayer(Arc::clone(&self.gateway.monitor.requests)))
                    .layer(AdmissionLayer { admission, bytes_max: $bytes_max })
                    .named_layer(server.max_decoding_message_size($bytes_max))
            }};
        }
        let (reporter, health) = tonic_health::server::health_reporter();
        let reflection = || {
            tonic_reflection::server::Builder::configure()
                .register_encoded_file_descriptor_set(v1::FILE_DESCRIPTOR_SET)
                .register_encoded_file_descriptor_set(tonic_health::pb::FILE_DESCRIPTOR_SET)
        };
        let routes = Routes::default()
            .add_service(admitted!(AccessServiceServer(AccessHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(AuditServiceServer(AuditHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(BackupServiceServer(BackupHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(BookingServiceServer(BookingHandler), BOOKING_BYTES_MAX))
            .add_service(admitted!(CapacityServiceServer(CapacityHandler), CAPACITY_BYTES_MAX))
            .add_service(admitted!(CatalogueServiceServer(CatalogueHandler), CATALOGUE_BYTES_MAX))
            .add_service(admitted!(ChangeServiceServer(ChangeHandler), CATALOGUE_BYTES_MAX))
            .add_service(admitted!(ClusterServiceServer(ClusterHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(ConsentServiceServer(ConsentHandler), PERMISSION_BYTES_MAX))
            .add_service(admitted!(DebugServiceServer(DebugHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(DetailsServiceServer(DetailsHandler), PEOPLE_BYTES_MAX))
            .add_service(admitted!(HealthServiceServer(HealthHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(MessageServiceServer(MessageHandler), PERMISSION_BYTES_MAX))
            .add_service(admitted!(OccupancyServiceServer(OccupancyHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(ReportServiceServer(ReportHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(PeopleServiceServer(PeopleHandler), PEOPLE_BYTES_MAX))
            .add_service(admitted!(PolicyServiceServer(PolicyHandler), PERMISSION_BYTES_MAX))
            .add_service(admitted!(ReferralServiceServer(ReferralHandler), REFERRAL_BYTES_MAX))
            .add_service(admitted!(IncidentServiceServer(IncidentHandler), REFERRAL_BYTES_MAX))
            .add_service(admitted!(RegulationServiceServer(RegulationHandler), REFERRAL_BYTES_MAX))
            .add_service(admitted!(TransferServiceServer(TransferHandler), REFERRAL_BYTES_MAX))
            .add_service(admitted!(SettingsServiceServer(SettingsHandler), CLUSTER_BYTES_MAX))
            .add_service(admitted!(AccountServiceServer(AccountHandler), ACCOUNT_BYTES_MAX))
            .add_service(admitted!(ClinicServiceServer(ClinicHandler), PEOPLE_BYTES_MAX))
            .add_service(admitted!(StaffServiceServer(StaffHandler), PEOPLE_BYTES_MAX))
            .add_service(admitted!(DuplicateServiceServer(DuplicateHandler), PEOPLE_BYTES_MAX))
            .add_service(admitted!(OfflineServiceServer(OfflineHandler), PEOPLE_BYTES_MAX))
            .add_service(admitted!(StudyServiceServer(StudyHandler), REFERRAL_BYTES_MAX))
            .add_service(admitted!(MedicineServiceServer(MedicineHandler), CAPACITY_BYTES_MAX))
            .add_service(admitted!(DocumentServiceServer(DocumentHandler), DOCUMENT_BYTES_MAX))
            .add_service(health)
            .add_service(reflection().build_v1()?)
            // Also serve `v1alpha` reflection, because the Python gRPC client still requests that
            // older version.
            .add_service(reflection().build_v1alpha()?);
        Ok((routes, reporter))
    }

    /// Serves until `shutdown` completes. Then streams end first, calls get a grace period, and
    /// remaining connections are closed.
    ///
    /// # Errors
    /// If the listener is reachable from other machines without TLS, or the transport fails.
    pub fn serve(
        self,
        listener: TcpListener,
        shutdown: impl Future<Output = ()> + Send + 'static,
    ) -> BoxFuture<'static, Result<(), ServeError>> {
        self.serve_boxed(listener, shutdown.boxed())
    }

    /// Compiles the HTTP server in this crate, and not again in each crate that calls it.
    fn serve_boxed(
        self,
        listener: TcpListener,
        shutdown: BoxFuture<'static, ()>,
    ) -> BoxFuture<'static, Result<(), ServeError>> {
        self.run(listener, shutdown).boxed()
    }

    async fn run(
        self,
        listener: TcpListener,
        mut shutdown: BoxFuture<'static, ()>,
    ) -> Result<(), ServeError> {
        let address = listener.local_addr()?;
        if !address.ip().is_loopback() && self.gateway.settings.acceptor.is_none() {
            return Err(ServeError::NotLoopback { address });
        }
        let (routes, reporter) = self.routes()?;
        let mut workers = background::start(&self.gateway);
        let health = move |gateway| report_health(gateway, reporter.clone());
        workers.spawn(background::run_supervised(&self.gateway, "health", health).boxed());
        if let Some(listener) = self.metrics_listener {
            workers.spawn(serve_metrics(Arc::clone(&self.gateway), listener).boxed());
        }
        let Settings { connections_max, acceptor, .. } = &self.gateway.settings;
        let incoming = accept_connections(listener, *connections_max, acceptor.clone());
        let mut closing = self.closing.subscribe();
        let stopped = async move {
            drop(closing.wait_for(|closing| *closing).await);
        };
        let settings = &self.gateway.settings;
        let router = ProtocolRouter::new(
            routes,
            Box::new(Callbacks::new(Arc::clone(&self.gateway))),
            Arc::clone(&self.gateway),
            self.site.clone(),
            self.facade.clone(),
        );
        let server = server_builder(settings);
        let serving = drain::serve(&self.gateway.replica, server, router, incoming, stopped);
        tokio::pin!(serving);
        let served = tokio::select! {
            served = &mut serving => served,
            () = &mut shutdown => {
                self.closing.send_replace(true);
                let draining = tokio::time::timeout(settings.stop_grace, &mut serving);
                draining.await.unwrap_or(Ok(()))
            }
        };
        workers.abort_all();
        Ok(served?)
    }
}

/// Returns a server builder with the gateway's transport limits.
fn server_builder(settings: &Settings) -> Server {
    Server::builder()
        .accept_http1(true)
        .max_concurrent_streams(settings.calls_per_connection_max)
        .initial_stream_window_size(WINDOW_PER_STREAM_BYTES)
        .initial_connection_window_size(WINDOW_PER_CONNECTION_BYTES)
        .http2_keepalive_interval(Some(KEEPALIVE_INTERVAL))
        .http2_keepalive_timeout(Some(KEEPALIVE_TIMEOUT))
        .http2_max_pending_accept_reset_streams(Some(PENDING_RESETS_MAX))
        .http2_max_local_error_reset_streams(Some(LOCAL_RESETS_MAX))
        .http2_max_header_list_size(HEADER_BYTES_DECODED_MAX)
}

/// Updates the status that the gRPC health service reports, to match the node's readiness.
async fn report_health(gateway: Arc<GatewayState>, reporter: HealthReporter) {
    let mut closing = gateway.closing.clone();
    let services = health_service_names();
    loop {
        let status =
            if gateway.is_ready() { ServingStatus::Serving } else { ServingStatus::NotServing };
        reporter.set_service_status("livez", ServingStatus::Serving).await;
        for service in &services {
            reporter.set_service_status(service, status).await;
        }
        tokio::select! {
            () = tokio::time::sleep(READINESS_INTERVAL) => {}
            changed = closing.changed() => {
                if changed.is_err() {
                    return;
                }
            }
        }
    }
}

/// Returns the names for which the gRPC health service reports the node's readiness: every
/// service's name, the empty name (the node as a whole), and `readyz`.
fn health_service_names() -> Vec<String> {
    let methods = served_methods();
    let services = methods.iter().filter_map(|method| method.split('/').next());
    let mut names: Vec<_> = services.map(|service| format!("cupo.v1.{service}")).collect();
    names.dedup();
    names.extend([String::new(), "readyz".to_owned()]);
    names
}
