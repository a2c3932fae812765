//! A test client that retries across nodes, with the same request ID, until it gets a final
//! response.

use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{ErrorReason, GetStatusRequest, GetStatusResponse, InitializeRequest, Member};
use auth::ClientTls;
use hyper_util::rt::TokioIo;
use std::future::Future;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use tonic::codegen::http::Uri;
use tonic::transport::{Channel, Endpoint};
use tonic::{Request, Response, Status};
use tonic_types::StatusExt;
use tower::service_fn;

/// Timeout of one attempt at one node. Longer than an election, so that a forwarded request is not
/// abandoned too early.
const ATTEMPT_TIMEOUT: Duration = Duration::from_secs(3);

/// Timeout of a bootstrap, which cannot be retried. A busy disk can delay it for many seconds.
const BOOTSTRAP_TIMEOUT: Duration = Duration::from_secs(60);

/// Pause after an attempt has failed at every node.
const RETRY_PAUSE: Duration = Duration::from_millis(25);

/// Connections to all nodes.
#[derive(Debug)]
pub struct Client {
    channels: Vec<Channel>,
    next_node: AtomicUsize,
}

impl Client {
    /// Creates a client for the nodes at these addresses.
    pub fn new<'a>(addresses: impl Iterator<Item = &'a str>) -> Self {
        let channel =
            |address| endpoint(address).connect_timeout(Duration::from_millis(500)).connect_lazy();
        Self { channels: addresses.map(channel).collect(), next_node: AtomicUsize::new(0) }
    }

    /// Creates a client that connects over TLS.
    pub fn with_tls<'a>(addresses: impl Iterator<Item = &'a str>, tls: &ClientTls) -> Self {
        let channel = |address: &str| {
            let tls = tls.clone();
            let address = address.to_owned();
            endpoint(&address).connect_with_connector_lazy(service_fn(move |_: Uri| {
                let tls = tls.clone();
                let address = address.clone();
                async move { tls.connect(&address).await.map(TokioIo::new) }
            }))
        };
        Self { channels: addresses.map(channel).collect(), next_node: AtomicUsize::new(0) }
    }

    /// Returns the channel to one node.
    pub fn channel(&self, index: usize) -> Channel {
        self.channels[index].clone()
    }

    /// Returns a client that sends every attempt to one node.
    pub fn pinned_to(&self, index: usize) -> Self {
        Self { channels: vec![self.channel(index)], next_node: AtomicUsize::new(0) }
    }

    /// Returns a node's status.
    pub async fn status(&self, index: usize) -> Result<GetStatusResponse, Status> {
        let mut client = ClusterServiceClient::new(self.channel(index));
        let request = with_deadline(ATTEMPT_TIMEOUT, GetStatusRequest {});
        Ok(client.get_status(request).await?.into_inner())
    }

    /// Bootstraps a cluster from the servers with these IDs and addresses, without a policy.
    pub async fn bootstrap(&self, members: impl Iterator<Item = (u64, String)>) {
        let member = |(id, address)| Member { id, address, voter: true, ..Member::default() };
        let request = InitializeRequest { members: members.map(member).collect() };
        let request = with_deadline(BOOTSTRAP_TIMEOUT, request);
        let response = ClusterServiceClient::new(self.channel(0)).initialize(request).await;
        response.expect("the servers are not initialised yet");
    }

    /// Sends the same request to each node in turn until it gets a final response or `timeout`
    /// elapses. Passes each transient error to `on_transient_error`.
    pub async fn call_with_retry<M, T, F>(
        &self,
        message: M,
        timeout: Duration,
        mut on_transient_error: impl FnMut(&Status),
        call: impl Fn(Channel, Request<M>) -> F,
    ) -> Result<T, Status>
    where
        M: Clone,
        F: Future<Output = Result<Response<T>, Status>>,
    {
        let deadline = Instant::now() + timeout;
        let first = self.next_node.fetch_add(1, Ordering::Relaxed);
        for attempt in 1.. {
            let remaining = deadline.saturating_duration_since(Instant::now()).min(ATTEMPT_TIMEOUT);
            let channel = self.channel((first + attempt) % self.channels.len());
            let response = call(channel, with_deadline(remaining, message.clone()));
            let timed_out = |_| Err(Status::deadline_exceeded("no response"));
            let status =
                match tokio::time::timeout(remaining, response).await.unwrap_or_else(timed_out) {
                    Ok(response) => return Ok(response.into_inner()),
                    Err(status) => status,
                };
            if error_reason(&status).is_some_and(is_final) || Instant::now() >= deadline {
                return Err(status);
            }
            on_transient_error(&status);
            if attempt % self.channels.len() == 0 {
                tokio::time::sleep(RETRY_PAUSE).await;
            }
        }
        unreachable!("the loop is unbounded")
    }
}

fn endpoint(address: &str) -> Endpoint {
    Endpoint::from_shared(format!("http://{address}"))
        .expect("an address is a host and a port")
        .tcp_nodelay(true)
        .http2_keep_alive_interval(Duration::from_secs(1))
        .keep_alive_timeout(Duration::from_secs(1))
}

/// Wraps a message in a request with a deadline.
pub fn with_deadline<M>(time: Duration, message: M) -> Request<M> {
    let mut request = Request::new(message);
    request.set_timeout(time);
    request
}

/// Returns the error reason that a node sent, or `None` for a transport error.
pub fn error_reason(status: &Status) -> Option<ErrorReason> {
    api::reason::from_name(&status.get_details_error_info()?.reason)
}

/// Returns whether the error is final, so that a retry would give the same result.
pub fn is_final(reason: ErrorReason) -> bool {
    api::reason::catalogue_entry(reason).is_final()
}

/// Returns a new request ID.
pub fn request_id() -> String {
    uuid::Uuid::now_v7().to_string()
}
