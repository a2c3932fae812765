//! The admission layer that wraps all services.

use super::admitted::{AdmissionDelay, Admitted, InvalidCredentials};
use super::expiring_certificates::ExpiringCertificates;
use super::level_guard::{UPGRADE_METHODS, check_level_is_served};
use super::low_priority::LowPriorityQueue;
use super::origin::Origin;
use super::queue::{CallPermit, CallQueue};
use super::rate_limiter::RateLimitKey;
use super::reloadable_limiters::ReloadableLimiters;
use super::span::{request_span, run_in_span};
use super::{AuthenticationSlot, Quotas, parse_grpc_timeout};
use crate::access::Authentication;
use crate::access::methods::AccessRule;
use crate::connections::ConnectionInfo;
use crate::errors::ApiError;
use crate::language;
use crate::settings::Settings;
use api::v1::ErrorReason;
use futures::FutureExt;
use replica::checkpoint::catch_lost_details;
use replica::{Clock, Instant, Replica};
use std::future::Future;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tonic::Code;
use tonic::body::Body;
use tonic::codegen::http::{Request, Response};
use tower::{Layer, Service};

/// The methods that a node serves even while it loads a checkpoint. They read no patient's record.
const STATUS_METHODS: [&str; 4] = [
    "/cupo.v1.ClusterService/GetStatus",
    "/cupo.v1.ClusterService/ListMembers",
    "/cupo.v1.HealthService/GetHealth",
    "/cupo.v1.HealthService/GetMetrics",
];

/// The admission state shared by all services.
pub(crate) struct Admission {
    /// The rate limits.
    pub rate_limiters: ReloadableLimiters,
    /// The limits on how many places (beds or appointment slots) each caller may hold or book.
    pub quotas: Quotas,
    /// The searches and pages that wait for the CPU.
    pub low_priority: LowPriorityQueue,
    /// The callers whose certificates are due for renewal.
    pub expiring_certificates: ExpiringCertificates,
    queue: CallQueue,
    stream_permits: Arc<Semaphore>,
    settings: Settings,
    clock: Arc<dyn Clock>,
    replica: Replica,
}

/// How busy a node is.
pub(crate) struct Load {
    /// The calls being served.
    pub running: usize,
    /// The calls waiting in the queue.
    pub queued: usize,
    /// The open streams.
    pub streams: usize,
}

impl Admission {
    /// Creates the admission state from the settings.
    pub fn new(settings: &Settings, clock: Arc<dyn Clock>, replica: Replica) -> Self {
        Self {
            rate_limiters: ReloadableLimiters::new(settings),
            quotas: Quotas::new(settings),
            low_priority: LowPriorityQueue::new(),
            expiring_certificates: ExpiringCertificates::default(),
            queue: CallQueue::new(settings.calls_max),
            stream_permits: Arc::new(Semaphore::new(
                settings.streams_max.min(Semaphore::MAX_PERMITS),
            )),
            settings: settings.clone(),
            clock,
            replica,
        }
    }

    /// Returns how busy the node is now.
    pub fn load(&self) -> Load {
        let streams_max = self.settings.streams_max.min(Semaphore::MAX_PERMITS);
        let streams = streams_max - self.stream_permits.available_permits();
        Load { running: self.queue.running_count(), queued: self.queue.waiting_count(), streams }
    }

    /// Returns a permit for one more open stream.
    pub fn stream_permit(&self) -> Result<OwnedSemaphorePermit, ApiError> {
        Arc::clone(&self.stream_permits)
            .try_acquire_owned()
            .map_err(|_| ErrorReason::TooManyOpenStreams.into())
    }

    /// Authenticates a call and admits or rejects it before its body is read. The results are
    /// stored in the request's extensions.
    async fn admit<B>(&self, request: &mut Request<B>) -> Result<CallPermit<'_>, ApiError> {
        let arrival = Instant::now();
        let connection = request.extensions().get::<ConnectionInfo>();
        if connection.is_some_and(|connection| !connection.within_limit) {
            return Err(ErrorReason::TooManyConnections.into());
        }
        let settings = &self.settings;
        let headers = request.headers();
        let origin = Origin::from_connection(connection, headers, &settings.proxies);
        let target = request.extensions().get();
        // The calls of one HTTP request share its authentication, because a DPoP proof is accepted
        // only once.
        let slot = request.extensions().get::<AuthenticationSlot>();
        let authentication = match slot.and_then(|slot| slot.get()) {
            Some(authentication) => Ok(*authentication),
            None => {
                let now = self.clock.now();
                if let Some(certificate) = connection.and_then(|it| it.certificate.as_deref()) {
                    self.expiring_certificates.record_use(certificate, now);
                }
                Authentication::authenticate(settings, headers, connection, &origin, target, now)
                    .await
            }
        };
        // Count a call against the rate limit even if its authentication failed, to slow down token
        // guessing.
        let key = RateLimitKey::for_call(
            authentication.as_ref().unwrap_or(&Authentication::Anonymous),
            &origin,
        );
        let delay = self.rate_limiters.current().admit(key)?;
        let rule = AccessRule::for_path(request.uri().path());
        let (authentication, invalid) = match authentication {
            Ok(authentication) => (authentication, None),
            Err(error) if rule.is_some_and(|rule| rule.signs_in) => {
                (Authentication::Anonymous, Some(InvalidCredentials(error)))
            }
            Err(error) => return Err(error),
        };
        let requested =
            headers.get("grpc-timeout").and_then(|value| parse_grpc_timeout(value.to_str().ok()?));
        // Queue the call for at most half of its timeout, to leave the other half for serving it.
        let max_wait = requested.unwrap_or(Duration::MAX).min(settings.deadline_default) / 2;
        if let Some(rule) = rule
            && authentication != Authentication::TrustedLoopback
        {
            rule.authorize(authentication.caller())?;
        }
        if let Some(slot) = slot {
            slot.get_or_init(|| authentication);
        }
        let path = request.uri().path();
        if !STATUS_METHODS.contains(&path) && !UPGRADE_METHODS.contains(&path) {
            check_level_is_served(&self.replica, arrival + max_wait).await?;
        }
        // The call has already been counted against the rate limit, so cap its delay: a call with a
        // short deadline then proceeds early instead of failing.
        let delay = delay.min(max_wait);
        if !delay.is_zero() {
            tokio::time::sleep(delay).await;
        }
        let caller_key =
            (authentication != Authentication::TrustedLoopback).then_some(key.identity);
        let permit = self.queue.acquire(caller_key, max_wait - delay).await?;
        let delay = AdmissionDelay { queued: arrival.elapsed(), arrival: Some(arrival) };
        let admitted = Admitted { rule, authentication, rate_limit_key: key, delay };
        request.extensions_mut().insert(admitted);
        if let Some(invalid) = invalid {
            request.extensions_mut().insert(invalid);
        }
        Ok(permit)
    }
}

/// Wraps a service in admission.
#[derive(Clone)]
pub(crate) struct AdmissionLayer {
    /// The admission state (rate limits, quotas and queue), shared by all services.
    pub admission: Arc<Admission>,
    /// The maximum message size of the service, in bytes.
    pub bytes_max: usize,
}

impl<S> Layer<S> for AdmissionLayer {
    type Service = AdmissionService<S>;

    fn layer(&self, inner: S) -> Self::Service {
        AdmissionService { inner, layer: self.clone() }
    }
}

/// A service behind admission.
#[derive(Clone)]
pub(crate) struct AdmissionService<S> {
    inner: S,
    layer: AdmissionLayer,
}

impl<S, B> Service<Request<B>> for AdmissionService<S>
where
    S: Service<Request<B>, Response = Response<Body>> + Clone + Send + 'static,
    S::Future: Send + 'static,
    B: Send + 'static,
{
    type Response = Response<Body>;
    type Error = S::Error;
    type Future = Pin<Box<dyn Future<Output = Result<Response<Body>, S::Error>> + Send>>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, mut request: Request<B>) -> Self::Future {
        // Calls outside the `cupo` package (health checks and reflection) skip admission, because
        // they must respond even under overload.
        if !request.uri().path().starts_with("/cupo.") {
            return Box::pin(self.inner.call(request));
        }
        // Call the instance that was polled for readiness, not its clone.
        let next = self.inner.clone();
        let mut inner = std::mem::replace(&mut self.inner, next);
        let AdmissionLayer { admission, bytes_max } = self.layer.clone();
        let span = request_span(&request);
        let header = request.headers().get("accept-language");
        let language = language::negotiate(header.and_then(|value| value.to_str().ok()));
        let serve = catch_lost_details(async move {
            let permit = match admission.admit(&mut request).await {
                Ok(permit) => permit,
                Err(error) => return Ok(error.status(language).into_http()),
            };

            let ledger = admission.replica.ledger_guard();
            let result = if STATUS_METHODS.contains(&request.uri().path()) {
                Ok(inner.call(request).await)
            } else if ledger.is_valid() {
                // A call that is cancelled may already have proposed its command.
                ledger.run(inner.call(request)).await.ok_or(ErrorReason::OutcomeUnknown)
            } else {
                Err(ErrorReason::NotReady)
            };
            drop(permit);

            let response = match result {
                Ok(response) => response?,
                Err(reason) => ApiError::from(reason).status(language).into_http(),
            };
            Ok(if is_too_large(&response) {
                ApiError::message_too_large(bytes_max).status(language).into_http()
            } else {
                response
            })
        });

        // Another node has the details, and this one is fetching them.
        let not_ready =
            move || Ok(ApiError::from(ErrorReason::NotReady).status(language).into_http());
        let call: Self::Future =
            Box::pin(serve.map(move |result| result.unwrap_or_else(not_ready)));
        if span.is_disabled() { call } else { Box::pin(run_in_span(span, call)) }
    }
}

/// Returns whether the transport rejected a message for its size. The transport sends only a status
/// code, whereas the gateway's own errors always have details.
fn is_too_large(response: &Response<Body>) -> bool {
    let code = response.headers().get("grpc-status").map(|code| Code::from_bytes(code.as_bytes()));
    code == Some(Code::OutOfRange) && !response.headers().contains_key("grpc-status-details-bin")
}
