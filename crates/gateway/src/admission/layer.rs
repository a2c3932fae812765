//! The layer over all services.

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

/// What calls must get past, shared by all services.
pub(crate) struct Admission {
    /// The budgets of everybody.
    pub budgets: Budgets,
    /// The places that each login has.
    pub shares: Shares,
    line: Line,
    streams: Arc<Semaphore>,
    settings: Settings,
    clock: Arc<dyn Clock>,
}

impl Admission {
    /// Admission by these settings.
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

    /// Room for one more open stream, as long as the permit lives.
    pub fn stream(&self) -> Result<OwnedSemaphorePermit, Complaint> {
        Arc::clone(&self.streams)
            .try_acquire_owned()
            .map_err(|_| ErrorReason::TooManyOpenStreams.into())
    }

    /// Lets a call in, once it is known who makes it, or refuses it before it is read. What was
    /// found out goes with the request.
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
        // Whoever tries one token after the other pays for each.
        let payer = Payer::of(proof.as_ref().unwrap_or(&Proof::Nothing), &origin);
        let delay = self.budgets.admit(payer)?;
        let proof = proof?;
        let given = headers.get("grpc-timeout").and_then(|value| timeout(value.to_str().ok()?));
        // The other half is for the work.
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
        // The call is counted already, so one with a short deadline goes early rather than failing.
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

/// Puts admission before a service.
#[derive(Clone)]
pub(crate) struct AdmissionLayer {
    /// Shared by all services.
    pub admission: Arc<Admission>,
    /// The largest message the service takes, in bytes.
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
        // Health and reflection must answer when nothing else does.
        if !request.uri().path().starts_with("/cupo.") {
            return Box::pin(self.inner.call(request));
        }
        // The one that was asked whether it is ready is the one that is called.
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

/// Whether the transport refused a message for its size: it says so by a code alone, where the
/// edge itself never leaves the details out.
fn is_too_large(answer: &Response<Body>) -> bool {
    let code = answer.headers().get("grpc-status").map(|code| Code::from_bytes(code.as_bytes()));
    code == Some(Code::OutOfRange) && !answer.headers().contains_key("grpc-status-details-bin")
}
