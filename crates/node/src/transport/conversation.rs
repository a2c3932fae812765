//! Multiplexes calls over one long-lived stream and matches responses to callers.

use auth::Unsecured;
use bytes::Bytes;
use futures::FutureExt;
use replica::{Instant, PeerCall, Unreachable};
use std::collections::BTreeMap;
use std::error::Error;
use std::panic::AssertUnwindSafe;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use tokio::sync::{OwnedSemaphorePermit, mpsc, oneshot};
use tokio_stream::wrappers::UnboundedReceiverStream;
use tonic::transport::Channel;
use tonic::{Code, ConnectError, Status};
use wire::internal::converse_response::Outcome;
use wire::internal::peer_service_client::PeerServiceClient;
use wire::internal::{ConverseRequest, ConverseResponse, Passport};

/// The result of a call.
type Answer = Result<Bytes, Unreachable>;

/// The client side of a peer stream. After it closes, calls fail with the reason.
#[derive(Clone, Debug)]
pub(super) struct Conversation {
    /// Bounded by the permits of the calls.
    calls: mpsc::UnboundedSender<ConverseRequest>,
    waiting: Arc<Waiting>,
}

/// The calls that await a response.
#[derive(Debug, Default)]
struct Waiting(Mutex<State>);

#[derive(Debug, Default)]
struct State {
    last: u64,
    calls: BTreeMap<u64, Waiter>,
    /// The reason why the stream closed, if it has.
    over: Option<Unreachable>,
}

#[derive(Debug)]
struct Waiter {
    answer: oneshot::Sender<Answer>,
    /// Held until the peer responds, even if the caller has given up, because the peer is still
    /// working.
    _permit: OwnedSemaphorePermit,
}

impl Conversation {
    /// Opens a stream: connects if necessary and sends the identity header.
    pub fn begin(client: PeerServiceClient<Channel>, passport: Passport) -> Self {
        let (calls, said) = mpsc::unbounded_channel();
        let greeting = ConverseRequest { passport: Some(passport), ..ConverseRequest::default() };
        // Cannot fail: the receiver is still in scope.
        drop(calls.send(greeting));
        let waiting = Arc::new(Waiting::default());
        let listener = Arc::clone(&waiting);
        tokio::spawn(async move {
            // After a panic the stream must still end, so that the next call opens a new one.
            let over = AssertUnwindSafe(listener.listen(client, said)).catch_unwind().await;
            let over = over.unwrap_or_else(|_| {
                tracing::error!("peer stream reader panicked; reconnecting");
                Unreachable::Unknown { reason: String::from("the stream reader panicked") }
            });
            listener.end(&over);
        });
        Self { calls, waiting }
    }

    /// Returns whether the stream has closed.
    pub fn is_over(&self) -> bool {
        self.waiting.lock().over.is_some()
    }

    /// Sends a call and returns the receiver for its response.
    pub fn ask(
        &self,
        call: PeerCall,
        body: Bytes,
        until: Instant,
        permit: OwnedSemaphorePermit,
    ) -> oneshot::Receiver<Answer> {
        let (answer, receiver) = oneshot::channel();
        let mut state = self.waiting.lock();
        if let Some(over) = &state.over {
            // This call was not sent, whatever the outcome of earlier ones.
            let reason = over.to_string();
            drop(answer.send(Err(Unreachable::NotSent { reason })));
            return receiver;
        }
        state.last += 1;
        let number = state.last;
        state.calls.insert(number, Waiter { answer, _permit: permit });
        let wait = until.saturating_duration_since(Instant::now());
        let wait_micros = u64::try_from(wait.as_micros()).unwrap_or(u64::MAX);
        let kind = call.number();
        let request = ConverseRequest { passport: None, number, kind, wait_micros, body };
        // If the receiver is gone, the reader task fails all pending calls.
        drop(self.calls.send(request));
        receiver
    }
}

impl Waiting {
    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Dispatches responses until the stream ends, and returns the reason.
    async fn listen(
        &self,
        mut client: PeerServiceClient<Channel>,
        said: mpsc::UnboundedReceiver<ConverseRequest>,
    ) -> Unreachable {
        let mut answers = match client.converse(UnboundedReceiverStream::new(said)).await {
            Ok(answers) => answers.into_inner(),
            Err(status) => return unreachable(&status),
        };
        loop {
            match answers.message().await {
                Ok(Some(answer)) => self.hand_out(answer),
                Ok(None) => {
                    let reason = String::from("the peer closed the stream");
                    return Unreachable::Unknown { reason };
                }
                Err(status) => return unreachable(&status),
            }
        }
    }

    fn hand_out(&self, response: ConverseResponse) {
        let waiter = self.lock().calls.remove(&response.number);
        let answer = match response.outcome {
            Some(Outcome::Body(body)) => Ok(body),
            Some(Outcome::Refusal(reason)) => Err(Unreachable::NotSent { reason }),
            None => Err(Unreachable::Unknown { reason: String::from("deadline exceeded") }),
        };
        if let Some(waiter) = waiter {
            // The caller may have given up.
            drop(waiter.answer.send(answer));
        }
    }

    fn end(&self, over: &Unreachable) {
        let mut state = self.lock();
        state.over = Some(over.clone());
        for waiter in std::mem::take(&mut state.calls).into_values() {
            drop(waiter.answer.send(Err(over.clone())));
        }
    }
}

/// Classifies a failure by whether calls may have had an effect. Without a connection they had
/// none.
fn unreachable(status: &Status) -> Unreachable {
    let unsecured = Unsecured::behind(status).map(|unsecured| unsecured.to_string());
    let reason = unsecured.unwrap_or_else(|| status.message().to_owned());
    let mut source = status.source();
    let mut connected = true;
    while let Some(error) = source {
        connected &= !error.is::<ConnectError>();
        source = error.source();
    }
    // A peer of another version may not implement the RPC, and every peer rejects unknown callers.
    let refused = matches!(status.code(), Code::Unimplemented | Code::PermissionDenied);
    if !connected || refused {
        return Unreachable::NotSent { reason };
    }
    Unreachable::Unknown { reason }
}
