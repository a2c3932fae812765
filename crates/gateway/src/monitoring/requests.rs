//! Counts and times every API call. gRPC, JSON and the web UI all pass through this layer.
//!
//! A successful call costs one lookup in a table that never changes, two clock readings and a few
//! atomic additions. It allocates nothing and takes no lock.

use super::catalogue::{
    INTERNAL_ERRORS, REQUEST_DURATION, REQUESTS, REQUESTS_RATE_LIMITED, REQUESTS_SHED,
};
use super::samples::Samples;
use crate::access::methods::served_methods;
use api::reason;
use api::v1::ErrorReason;
use futures::FutureExt;
use replica::DurationHistogram;
use std::collections::HashMap;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};
use std::task::{Context, Poll, ready};
use std::time::Instant;
use tonic::codegen::http::{Request, Response};
use tonic::{Code, Status};
use tonic_types::StatusExt;
use tower::{Layer, Service};

/// The number of gRPC status codes.
const STATUS_CODE_COUNT: usize = Code::Unauthenticated as usize + 1;

/// The reasons with which a node that is too busy rejects a call.
const SHED_REASONS: [ErrorReason; 3] =
    [ErrorReason::Overloaded, ErrorReason::TooManyConnections, ErrorReason::TooManyOpenStreams];

/// The counts of a node's API calls.
pub struct RequestMetrics {
    methods: Vec<MethodMetrics>,
    /// Each method's position in `methods`, by its gRPC path.
    positions: HashMap<String, usize>,
    /// The number of calls rejected due to overload, for each reason in `SHED_REASONS`.
    shed: [AtomicU64; SHED_REASONS.len()],
    rate_limited: AtomicU64,
    internal_errors: AtomicU64,
}

#[derive(Default)]
struct MethodMetrics {
    /// The name in the form `BookingService/Book`.
    name: String,
    calls_by_code: [AtomicU64; STATUS_CODE_COUNT],
    durations: DurationHistogram,
}

impl Default for RequestMetrics {
    /// Creates the counters of all served methods.
    fn default() -> Self {
        let names = served_methods();
        let positions = names.iter().map(|name| format!("/cupo.v1.{name}")).zip(0..).collect();
        let method = |name| MethodMetrics { name, ..MethodMetrics::default() };
        Self {
            methods: names.into_iter().map(method).collect(),
            positions,
            shed: Default::default(),
            rate_limited: AtomicU64::new(0),
            internal_errors: AtomicU64::new(0),
        }
    }
}

impl RequestMetrics {
    /// Adds the counts of each method that has been called.
    pub(crate) fn collect_methods(&self, samples: &mut Samples) {
        for MethodMetrics { name, calls_by_code, durations } in &self.methods {
            let (service, method) = name.split_once('/').unwrap_or_default();
            let counts = (0..).zip(calls_by_code.iter().map(|calls| calls.load(Relaxed)));
            for (code, calls) in counts.filter(|(_, calls)| *calls > 0) {
                samples.add(REQUESTS, &[service, method, &code_label(code.into())], calls);
            }
            let durations = durations.counts();
            if durations.count > 0 {
                samples.add(REQUEST_DURATION, &[service, method], durations);
            }
        }
    }

    /// Adds the counters of failed calls, which alerts use. They are exported even while zero,
    /// because Prometheus does not count a counter's first sample as an increase.
    pub(crate) fn collect_failures(&self, samples: &mut Samples) {
        for (shed_reason, count) in SHED_REASONS.into_iter().zip(&self.shed) {
            samples.add(REQUESTS_SHED, &[reason::name(shed_reason)], count.load(Relaxed));
        }
        samples.set(REQUESTS_RATE_LIMITED, self.rate_limited.load(Relaxed));
        samples.set(INTERNAL_ERRORS, self.internal_errors.load(Relaxed));
    }

    fn count_failure(&self, status: &Status) {
        if !matches!(status.code(), Code::ResourceExhausted | Code::Unavailable | Code::Internal) {
            return;
        }
        // A status without a reason comes from the transport, which also reports a caller's
        // malformed message as `Internal`.
        let Some(info) = status.get_details_error_info() else { return };
        let is_reason = |candidate: ErrorReason| reason::name(candidate) == info.reason;
        let counter = match SHED_REASONS.into_iter().position(is_reason) {
            Some(position) => &self.shed[position],
            None if is_reason(ErrorReason::RateLimited) => &self.rate_limited,
            None if status.code() == Code::Internal => &self.internal_errors,
            None => return,
        };
        counter.fetch_add(1, Relaxed);
    }
}

/// Returns a status code's name as gRPC's other Prometheus exporters write it.
fn code_label(code: Code) -> String {
    match code {
        Code::Ok => "OK".to_owned(),
        Code::Cancelled => "Canceled".to_owned(),
        code => format!("{code:?}"),
    }
}

/// Wraps a service, so that its calls are counted.
#[derive(Clone)]
pub struct MetricsLayer(pub Arc<RequestMetrics>);

impl<S> Layer<S> for MetricsLayer {
    type Service = MeasuredService<S>;

    fn layer(&self, inner: S) -> Self::Service {
        MeasuredService { inner, metrics: Arc::clone(&self.0) }
    }
}

/// A service whose calls are counted.
#[derive(Clone)]
pub struct MeasuredService<S> {
    inner: S,
    metrics: Arc<RequestMetrics>,
}

impl<S, In, Out> Service<Request<In>> for MeasuredService<S>
where
    S: Service<Request<In>, Response = Response<Out>>,
    S::Future: Unpin,
{
    type Response = S::Response;
    type Error = S::Error;
    type Future = MeasuredCall<S::Future>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), S::Error>> {
        self.inner.poll_ready(context)
    }

    fn call(&mut self, request: Request<In>) -> Self::Future {
        MeasuredCall {
            method: self.metrics.positions.get(request.uri().path()).copied(),
            metrics: Arc::clone(&self.metrics),
            start: Instant::now(),
            code: Code::Cancelled,
            response: self.inner.call(request),
        }
    }
}

/// A call in progress. It is counted when it is dropped, so that cancelled calls count too.
pub struct MeasuredCall<F> {
    /// The method's index in `RequestMetrics::methods`; `None` for an unknown method, whose name
    /// must not become a metric label.
    method: Option<usize>,
    metrics: Arc<RequestMetrics>,
    start: Instant,
    code: Code,
    response: F,
}

impl<F, Out, E> Future for MeasuredCall<F>
where
    F: Future<Output = Result<Response<Out>, E>> + Unpin,
{
    type Output = F::Output;

    fn poll(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<F::Output> {
        let result = ready!(self.response.poll_unpin(context));
        // tonic attaches the status to the response of a failed call.
        self.code = match result.as_ref().map(|response| response.extensions().get::<Status>()) {
            Ok(None) => Code::Ok,
            Ok(Some(status)) => {
                self.metrics.count_failure(status);
                status.code()
            }
            Err(_) => Code::Unknown,
        };
        Poll::Ready(result)
    }
}

impl<F> Drop for MeasuredCall<F> {
    fn drop(&mut self) {
        if let Some(position) = self.method {
            let method = &self.metrics.methods[position];
            method.calls_by_code[self.code as usize].fetch_add(1, Relaxed);
            method.durations.record(self.start.elapsed());
        }
    }
}
