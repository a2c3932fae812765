//! The admission layer that wraps all services.

use super::budget::{Budgets, Payer};
use super::line::{Line, Turn};
use super::origin::Origin;
use super::{Proof, ProofSlot, Shares, Waited, timeout};
use crate::admission::rights::Right;
use crate::connections::Visitor;
use crate::errors::Complaint;
use crate::language;
use crate::settings::Settings;
use replica::{Clock, Instant};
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
use wire::v1::ErrorReason;

/// The admission state shared by all services.
pub(crate) struct Admission {
    /// The rate limits.
    pub budgets: Budgets,
    /// The per-caller quotas of places.
    pub shares: Shares,
    line: Line,
    streams: Arc<Semaphore>,
    settings: Settings,
    clock: Arc<dyn Clock>,
}

impl Admission {
    /// Creates the admission state from the settings.
    pub fn new(settings: &Settings, clock: Arc<dyn Clock>) -> Self {
        Self {
            budgets: Budgets::new(settings),
            shares: Shares::new(settings),
            line: Line::new(settings.calls_max),
            streams: Arc::new(Semaphore::new(settings.streams_max.min(Semaphore::MAX_PERMITS))),
            settings: settings.clone(),
            clock,
        }
    }

    /// Returns a permit for one more open stream.
    pub fn stream(&self) -> Result<OwnedSemaphorePermit, Complaint> {
        Arc::clone(&self.streams)
            .try_acquire_owned()
            .map_err(|_| ErrorReason::TooManyOpenStreams.into())
    }

    /// Authenticates a call and admits or rejects it before its body is read. The results are
    /// stored in the request's extensions.
    async fn call<B>(&self, request: &mut Request<B>) -> Result<Turn<'_>, Complaint> {
        let came = Instant::now();
        let visitor = request.extensions().get::<Visitor>();
        if visitor.is_some_and(|visitor| !visitor.seated) {
            return Err(ErrorReason::TooManyConnections.into());
        }
        let (settings, headers) = (&self.settings, request.headers());
        let origin = Origin::of(visitor, headers, &settings.proxies);
        let target = request.extensions().get();
        let proof = Proof::of(settings, headers, visitor, &origin, target, self.clock.now()).await;
        // Charge failed authentications too, to throttle token guessing.
        let payer = Payer::of(proof.as_ref().unwrap_or(&Proof::Nothing), &origin);
        let delay = self.budgets.admit(payer)?;
        let proof = proof?;
        let given = headers.get("grpc-timeout").and_then(|value| timeout(value.to_str().ok()?));
        // Wait at most half the deadline; the rest is for the work.
        let patience = given.unwrap_or(Duration::MAX).min(settings.deadline_default) / 2;
        let right = Right::of(request.uri().path());
        if let Some(right) = right {
            if proof != Proof::Word {
                right.judge(proof.caller())?;
            }
            request.extensions_mut().insert(right);
        }
        if let Some(slot) = request.extensions().get::<ProofSlot>() {
            slot.get_or_init(|| proof);
        }
        // The call is already counted, so one with a short deadline proceeds early instead of
        // failing.
        let delay = delay.min(patience);
        if !delay.is_zero() {
            tokio::time::sleep(delay).await;
        }
        request.extensions_mut().insert(proof);
        request.extensions_mut().insert(payer);
        let lane = (proof != Proof::Word).then_some(payer.who);
        let turn = self.line.turn(lane, patience - delay).await?;
        request.extensions_mut().insert(Waited { queued: came.elapsed(), arrival: Some(came) });
        Ok(turn)
    }
}

/// Wraps a service in admission.
#[derive(Clone)]
pub(crate) struct AdmissionLayer {
    /// Shared by all services.
    pub admission: Arc<Admission>,
    /// The maximum message size of the service, in bytes.
    pub bytes_max: usize,
}

impl<S> Layer<S> for AdmissionLayer {
    type Service = Admitted<S>;

    fn layer(&self, inner: S) -> Self::Service {
        Admitted { inner, layer: self.clone() }
    }
}

/// A service behind admission.
#[derive(Clone)]
pub(crate) struct Admitted<S> {
    inner: S,
    layer: AdmissionLayer,
}

impl<S, B> Service<Request<B>> for Admitted<S>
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
        // Health checks and reflection must respond even under overload.
        if !request.uri().path().starts_with("/cupo.") {
            return Box::pin(self.inner.call(request));
        }
        // Call the instance that was polled for readiness, not its clone.
        let next = self.inner.clone();
        let mut inner = std::mem::replace(&mut self.inner, next);
        let AdmissionLayer { admission, bytes_max } = self.layer.clone();
        Box::pin(async move {
            let header = request.headers().get("accept-language");
            let language = language::asked(header.and_then(|value| value.to_str().ok()));
            let permit = match admission.call(&mut request).await {
                Ok(permit) => permit,
                Err(complaint) => return Ok(complaint.status(language).into_http()),
            };
            let answer = inner.call(request).await?;
            drop(permit);
            Ok(if is_too_large(&answer) {
                Complaint::message_too_large(bytes_max).status(language).into_http()
            } else {
                answer
            })
        })
    }
}

/// Returns whether the transport rejected a message for its size. It sends only a code, whereas the
/// gateway's own errors always have details.
fn is_too_large(answer: &Response<Body>) -> bool {
    let code = answer.headers().get("grpc-status").map(|code| Code::from_bytes(code.as_bytes()));
    code == Some(Code::OutOfRange) && !answer.headers().contains_key("grpc-status-details-bin")
}
