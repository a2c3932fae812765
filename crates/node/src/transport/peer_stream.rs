//! Multiplexes calls over one long-lived stream and matches responses to callers.

use api::internal::converse_response::Outcome;
use api::internal::peer_service_client::PeerServiceClient;
use api::internal::{ConverseRequest, ConverseResponse, Passport};
use auth::TlsError;
use bytes::Bytes;
use futures::FutureExt;
use replica::{Instant, Unreachable};
use std::collections::BTreeMap;
use std::error::Error;
use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::{OwnedSemaphorePermit, mpsc, oneshot};
use tokio_stream::wrappers::UnboundedReceiverStream;
use tonic::transport::Channel;
use tonic::{Code, ConnectError, Status};

/// The result of a call.
type CallResult = Result<Bytes, Unreachable>;

/// The client side of a peer stream. After it closes, calls fail with the reason.
#[derive(Clone, Debug)]
pub(super) struct PeerStream {
    /// The queue of outgoing calls. The channel needs no bound, because each call holds one of a
    /// limited number of permits.
    calls: mpsc::UnboundedSender<ConverseRequest>,
    pending: Arc<PendingCalls>,
}

/// The calls that await a response.
#[derive(Debug, Default)]
struct PendingCalls(Mutex<PendingCallsState>);

#[derive(Debug, Default)]
struct PendingCallsState {
    last_call_number: u64,
    calls: BTreeMap<u64, PendingCall>,
    /// The reason why the stream closed, if it has.
    close_reason: Option<Unreachable>,
}

#[derive(Debug)]
struct PendingCall {
    reply: oneshot::Sender<CallResult>,
    /// The call's share of the limit of calls in flight. It is held until the peer responds, even
    /// if the caller has given up, because the peer is still working on the call.
    _permit: OwnedSemaphorePermit,
}

impl PeerStream {
    /// Opens a stream: connects if necessary and sends the identity header.
    pub fn open(client: PeerServiceClient<Channel>, identity: Passport) -> Self {
        let (calls, requests) = mpsc::unbounded_channel();
        let header = ConverseRequest { passport: Some(identity), ..ConverseRequest::default() };
        // Cannot fail: the receiver is still in scope.
        drop(calls.send(header));
        let pending = Arc::new(PendingCalls::default());
        let reader = Arc::clone(&pending);
        tokio::spawn(async move {
            // After a panic the stream must still end, so that the next call opens a new one.
            let closed = AssertUnwindSafe(reader.read_responses(client, requests))
                .catch_unwind()
                .await
                .unwrap_or_else(|_| {
                    tracing::error!("peer stream reader panicked; reconnecting");
                    Unreachable::OutcomeUnknown {
                        reason: String::from("the stream reader panicked"),
                    }
                });
            reader.close(&closed);
        });
        Self { calls, pending }
    }

    /// Returns whether the stream has closed.
    pub fn is_closed(&self) -> bool {
        self.pending.lock().close_reason.is_some()
    }

    /// Sends a call of this kind and returns the receiver for its response.
    pub fn send(
        &self,
        kind: u32,
        body: Bytes,
        deadline: Instant,
        permit: OwnedSemaphorePermit,
    ) -> oneshot::Receiver<CallResult> {
        let (reply, receiver) = oneshot::channel();
        let mut state = self.pending.lock();
        if let Some(closed) = &state.close_reason {
            // Report `NotSent`: this call never left the node, even if the outcome of earlier calls
            // on the stream is unknown.
            let reason = closed.to_string();
            drop(reply.send(Err(Unreachable::NotSent { reason })));
            return receiver;
        }
        state.last_call_number += 1;
        let number = state.last_call_number;
        state.calls.insert(number, PendingCall { reply, _permit: permit });
        let wait = deadline.saturating_duration_since(Instant::now());
        let wait_micros = u64::try_from(wait.as_micros()).unwrap_or(u64::MAX);
        let request = ConverseRequest { passport: None, number, kind, wait_micros, body };
        // Ignore a send error. It means that the stream has ended, and the task that reads
        // responses then fails all pending calls, including this one.
        drop(self.calls.send(request));
        receiver
    }
}

impl PendingCalls {
    fn lock(&self) -> MutexGuard<'_, PendingCallsState> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Dispatches responses until the stream ends, and returns the reason.
    async fn read_responses(
        &self,
        mut client: PeerServiceClient<Channel>,
        requests: mpsc::UnboundedReceiver<ConverseRequest>,
    ) -> Unreachable {
        let mut responses = match client.converse(UnboundedReceiverStream::new(requests)).await {
            Ok(responses) => responses.into_inner(),
            Err(status) => return classify_failure(&status),
        };
        loop {
            match responses.message().await {
                Ok(Some(response)) => self.dispatch(response),
                Ok(None) => {
                    let reason = String::from("the peer closed the stream");
                    return Unreachable::OutcomeUnknown { reason };
                }
                Err(status) => return classify_failure(&status),
            }
        }
    }

    fn dispatch(&self, response: ConverseResponse) {
        let call = self.lock().calls.remove(&response.number);
        let result = match response.outcome {
            Some(Outcome::Body(body)) => Ok(body),
            Some(Outcome::Refusal(reason)) => Err(Unreachable::NotSent { reason }),
            None => Err(Unreachable::OutcomeUnknown { reason: String::from("deadline exceeded") }),
        };
        if let Some(call) = call {
            // The caller may have given up.
            drop(call.reply.send(result));
        }
    }

    fn close(&self, closed: &Unreachable) {
        let mut state = self.lock();
        state.close_reason = Some(closed.clone());
        for call in std::mem::take(&mut state.calls).into_values() {
            drop(call.reply.send(Err(closed.clone())));
        }
    }
}

/// Classifies a stream failure by whether its calls may have had an effect. If no connection was
/// established, they had none.
fn classify_failure(status: &Status) -> Unreachable {
    let unsecured = TlsError::find_in(status).map(|unsecured| unsecured.to_string());
    let reason = unsecured.unwrap_or_else(|| status.message().to_owned());
    let mut source = status.source();
    let mut connected = true;
    while let Some(error) = source {
        connected &= !error.is::<ConnectError>();
        source = error.source();
    }
    // These codes also mean that no call had an effect: the peer's version does not implement the
    // RPC, or the peer rejected this node's certificate.
    let rejected = matches!(status.code(), Code::Unimplemented | Code::PermissionDenied);
    if !connected || rejected {
        return Unreachable::NotSent { reason };
    }
    Unreachable::OutcomeUnknown { reason }
}
