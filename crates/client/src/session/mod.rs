//! The connections and settings that one CLI command uses to call the cluster.

mod call;
mod failover;

use super::call_kind::CallKind;
use super::endpoints::{is_local_address, parse_endpoints, uses_tls};
use super::error::{ClientError, UnresponsiveServer};
use super::status;
use crate::limits;
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{Author, GetStatusRequest, GetStatusResponse};
use api::{Call, Caller, RawCall, RawReply, Reply, Wire};
use auth::{ClientTls, TlsError, connector};
use configuration::limits::CONNECT_TIMEOUT;
use failover::Failover;
use futures::future::BoxFuture;
use i18n::{Language, Texts, process};
use std::future::Future;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;
use tonic::codegen::Bytes;
use tonic::metadata::{Ascii, MetadataMap, MetadataValue};
use tonic::transport::{Channel, Endpoint};
use tonic::{Request, Response, Status};
use uuid::Uuid;

/// The metadata key of the access token.
const TOKEN_METADATA_KEY: &str = "authorization";

/// The connections to a cluster, and the settings common to all calls.
#[derive(Debug)]
pub struct Session {
    servers: Vec<Server>,
    /// The index of the server to try first: the last that responded, unless it is drained.
    preferred_server: AtomicUsize,
    timeout: Duration,
    language: Language,
    request: Uuid,
    author: Option<Author>,
    institution: String,
    /// The caller's identity metadata, sent with every call.
    caller_metadata: MetadataMap,
    /// The TLS configuration; `None` for plaintext connections.
    tls: Option<ClientTls>,
}

#[derive(Clone, Debug)]
struct Server {
    address: String,
    channel: Channel,
}

/// One attempt of a call on one server.
#[derive(Clone, Debug)]
pub struct Attempt {
    /// The connection.
    pub channel: Channel,
    /// The server's address, for error messages.
    pub address: String,
    time_left: Duration,
    language: Language,
    request: Uuid,
    caller_metadata: MetadataMap,
}

impl Attempt {
    /// Builds a request with this attempt's deadline, language and request ID.
    pub fn request<T>(&self, message: T) -> Request<T> {
        let mut request = self.streaming_request(message);
        request.set_timeout(self.time_left);
        request
    }

    /// Builds a request for a stream, which has no deadline.
    pub fn streaming_request<T>(&self, message: T) -> Request<T> {
        let mut request = Request::new(message);
        let metadata = request.metadata_mut();
        metadata.clone_from(&self.caller_metadata);
        metadata.insert("accept-language", MetadataValue::from_static(self.language.tag()));
        if let Ok(id) = MetadataValue::try_from(self.request.to_string()) {
            metadata.insert("x-request-id", id);
        }
        request
    }

    /// Fetches the server's status.
    ///
    /// # Errors
    /// Fails if the server rejects the call or does not respond.
    pub async fn status(self) -> Result<Response<GetStatusResponse>, Status> {
        self.send(crate::call!(ClusterServiceClient::get_status, GetStatusRequest {})).await
    }

    /// Sends a call to this attempt's server.
    ///
    /// # Errors
    /// Fails if the server rejects the call or does not respond.
    pub async fn send<R: Wire>(self, call: Call<R>) -> Result<Response<R>, Status> {
        let (metadata, bytes, extensions) = self.send_raw(&call.raw).await?.into_parts();
        Ok(Response::from_parts(metadata, R::from_bytes(bytes)?, extensions))
    }

    fn send_raw(self, call: &RawCall) -> BoxFuture<'_, Result<Response<Bytes>, Status>> {
        let request = self.request(());
        Box::pin(call.send(self.channel, request))
    }
}

/// A session sends what it is given this way, such as a pager's calls, as reads.
impl Caller for Session {
    type Error = ClientError;

    fn send_raw(&self, call: RawCall) -> RawReply<'_, ClientError> {
        self.retry_raw(CallKind::Read, call)
    }

    fn decode_error(&self, status: Status) -> ClientError {
        self.stream_error(status)
    }
}

impl Session {
    /// Creates a session from a server list or the path of a cluster file. Connections are opened
    /// on first use.
    ///
    /// # Errors
    /// Fails if the server list is invalid.
    pub fn new(
        cluster: &str,
        timeout: Duration,
        request: Uuid,
        author: Option<Author>,
        institution: String,
    ) -> Result<Self, ClientError> {
        let session = Self::from_addresses(parse_endpoints(cluster)?, timeout, request)?;
        let session = Self { author, institution, ..session };
        let author = author.as_ref().map(api::convert::request::author_text);
        Ok(session.with_metadata("x-cupo-author", author))
    }

    /// Adds caller metadata to every call. The keys are documented in `proto/README.md`.
    #[must_use]
    pub fn with_metadata(mut self, key: &'static str, value: Option<String>) -> Self {
        if let Some(value) = value.and_then(|value| MetadataValue::try_from(value).ok()) {
            self.caller_metadata.insert(key, value);
        }
        self
    }

    /// Returns a session for slow calls, with the same connections and at least this timeout.
    #[must_use]
    pub fn with_min_timeout(&self, timeout: Duration) -> Self {
        Self {
            servers: self.servers.clone(),
            preferred_server: AtomicUsize::new(self.preferred_server.load(Ordering::Relaxed)),
            timeout: self.timeout.max(timeout),
            institution: self.institution.clone(),
            caller_metadata: self.caller_metadata.clone(),
            tls: self.tls.clone(),
            ..*self
        }
    }

    /// Authenticates every call with this token.
    ///
    /// # Errors
    /// Fails if the token is malformed or would be sent unencrypted to another machine.
    pub fn with_token(mut self, token: &str) -> Result<Self, ClientError> {
        let mut bearer = format!("Bearer {token}")
            .parse::<MetadataValue<Ascii>>()
            .map_err(|_| ClientError::BadToken)?;
        bearer.set_sensitive(true);
        self.caller_metadata.insert(TOKEN_METADATA_KEY, bearer);
        self.check_token_transport()
    }

    /// Returns whether calls carry a token.
    #[must_use]
    pub fn is_signed_in(&self) -> bool {
        self.caller_metadata.contains_key(TOKEN_METADATA_KEY)
    }

    /// Returns a server on another machine that calls would reach unencrypted, if there is one.
    pub fn plaintext_address(&self) -> Option<String> {
        let mut addresses = self.servers.iter().map(|server| &server.address);
        addresses.find(|address| self.tls.is_none() && !is_local_address(address)).cloned()
    }

    /// Fails if the token would be sent unencrypted to another machine.
    fn check_token_transport(self) -> Result<Self, ClientError> {
        match self.plaintext_address() {
            Some(address) if self.is_signed_in() => {
                Err(ClientError::TokenOverPlaintext { address })
            }
            _ => Ok(self),
        }
    }

    /// Enables TLS if a CA file, a client certificate or an `https://` address is given. Without a
    /// CA file, the system's roots are trusted. The client certificate and its key authenticate the
    /// caller.
    ///
    /// # Errors
    /// Fails if a certificate file is invalid.
    pub fn with_tls(
        self,
        cluster: &str,
        authority: Option<&Path>,
        identity: Option<(&Path, &Path)>,
    ) -> Result<Self, ClientError> {
        if authority.is_none() && identity.is_none() && !uses_tls(cluster) {
            return Ok(self);
        }
        self.reconnect(Some(ClientTls::new(authority, identity)?))
    }

    fn reconnect(self, tls: Option<ClientTls>) -> Result<Self, ClientError> {
        let rebuild = |Server { address, .. }| {
            Ok::<_, ClientError>(Server { channel: channel(&address, tls.as_ref())?, address })
        };
        let servers = self.servers.into_iter().map(rebuild).collect::<Result<_, _>>()?;
        Ok(Self { servers, tls, ..self })
    }

    /// Creates a session with these servers.
    ///
    /// # Errors
    /// Fails if an address is invalid.
    pub fn from_addresses(
        addresses: Vec<String>,
        timeout: Duration,
        request: Uuid,
    ) -> Result<Self, ClientError> {
        let servers = addresses
            .into_iter()
            .map(|address| Ok(Server { channel: channel(&address, None)?, address }))
            .collect::<Result<_, ClientError>>()?;
        Ok(Self {
            servers,
            preferred_server: AtomicUsize::new(0),
            timeout,
            language: process::current(),
            request,
            author: None,
            institution: String::new(),
            caller_metadata: MetadataMap::new(),
            tls: None,
        })
    }

    /// Returns the URL of the server that answered last.
    pub fn server_url(&self) -> String {
        let at = &self.servers[self.preferred_server.load(Ordering::Relaxed) % self.servers.len()];
        format!("{}://{}", if self.tls.is_some() { "https" } else { "http" }, at.address)
    }

    /// Returns this command's request ID, which is the same for every attempt.
    #[must_use]
    pub const fn request_id(&self) -> Uuid {
        self.request
    }

    /// Returns the caller's role and ID, which requests carry as their author.
    #[must_use]
    pub const fn author(&self) -> Option<Author> {
        self.author
    }

    /// Returns the institution on whose behalf personal data is accessed; empty for none.
    #[must_use]
    pub fn institution(&self) -> String {
        self.institution.clone()
    }

    /// Sends a change with the session's request ID, so that it is applied once whichever servers
    /// receive it. It fails if a server rejects it or none responds in time.
    pub fn send<R>(&self, call: Call<R>) -> Reply<'_, R, ClientError> {
        self.send_with_kind(CallKind::Change, call)
    }

    /// Sends a read-only call.
    pub fn read<R>(&self, call: Call<R>) -> Reply<'_, R, ClientError> {
        self.send_with_kind(CallKind::Read, call)
    }

    /// Sends a call, and retries it as its kind allows.
    pub fn send_with_kind<R>(&self, purpose: CallKind, call: Call<R>) -> Reply<'_, R, ClientError> {
        Reply::new(self, self.retry_raw(purpose, call.raw))
    }

    fn retry_raw(&self, purpose: CallKind, call: RawCall) -> RawReply<'_, ClientError> {
        Box::pin(async move { self.retry(purpose, |attempt| attempt.send_raw(&call)).await })
    }

    /// Opens a stream on the first server that responds.
    ///
    /// # Errors
    /// Fails if a server rejects the call or none responds in time.
    pub async fn open_stream<T, F, A>(&self, attempt: F) -> Result<T, ClientError>
    where
        F: Fn(Attempt) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        self.retry(CallKind::Read, attempt).await
    }

    /// Tries the servers in turn until one responds or the deadline passes. A membership change,
    /// which may take long and has no request ID, stays with the first reachable server.
    async fn retry<T, F, A>(&self, purpose: CallKind, attempt: F) -> Result<T, ClientError>
    where
        F: Fn(Attempt) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        let mut failover = Failover::new(self, purpose);
        loop {
            let (current, timeout) = failover.start_attempt();
            let status = match tokio::time::timeout(timeout, attempt(current)).await {
                Ok(Ok(response)) => {
                    failover.record_success(response.metadata());
                    return Ok(response.into_inner());
                }
                Ok(Err(status)) => Some(status),
                Err(_) => None,
            };

            failover.wait_for_retry(status).await?;
        }
    }

    /// Returns the timeout of one attempt, after which the next server is tried.
    fn attempt_timeout(&self, purpose: CallKind, turn: usize) -> Duration {
        if self.servers.len() < 2 || matches!(purpose, CallKind::SlowChange | CallKind::Membership)
        {
            return self.timeout;
        }
        let round = u32::try_from(turn / self.servers.len()).unwrap_or(u32::MAX);
        let factor = 1_u32.checked_shl(round).unwrap_or(u32::MAX);
        self.first_attempt_timeout().saturating_mul(factor)
    }

    fn first_attempt_timeout(&self) -> Duration {
        (self.timeout / limits::ATTEMPT_TIMEOUT_DIVISOR)
            .max(limits::ATTEMPT_TIMEOUT_MIN)
            .min(self.timeout)
    }

    /// Calls every server once, with the full deadline.
    pub async fn broadcast<R: Wire>(&self, call: Call<R>) -> Vec<(String, Result<R, ClientError>)> {
        let replies = self.broadcast_raw(call.raw).await.into_iter();
        let decode = |bytes| R::from_bytes(bytes).map_err(|status| self.decode_error(status));
        replies.map(|(address, reply)| (address, reply.and_then(decode))).collect()
    }

    fn broadcast_raw(
        &self,
        call: RawCall,
    ) -> BoxFuture<'_, Vec<(String, Result<Bytes, ClientError>)>> {
        Box::pin(async move { self.call_each(self.timeout, |it| it.send_raw(&call)).await })
    }

    /// Calls every server once, with the timeout of a single attempt.
    pub async fn probe_all<T, F, A>(&self, attempt: F) -> Vec<(String, Result<T, ClientError>)>
    where
        F: Fn(Attempt) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        self.call_each(self.first_attempt_timeout(), attempt).await
    }

    async fn call_each<T, F, A>(
        &self,
        limit: Duration,
        attempt: F,
    ) -> Vec<(String, Result<T, ClientError>)>
    where
        F: Fn(Attempt) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        let each = (0..self.servers.len()).map(|index| {
            let current = self.new_attempt(index, limit);
            let address = current.address.clone();
            let response = attempt(current);
            async move {
                let response = match tokio::time::timeout(limit, response).await {
                    Ok(Ok(response)) => Ok(response.into_inner()),
                    Ok(Err(status)) => {
                        Err(self.status_error(CallKind::Read, status, Vec::new(), address.clone()))
                    }
                    Err(_) => Err(self.timeout_error(CallKind::Read, &address, false)),
                };
                (address, response)
            }
        });
        futures::future::join_all(each).await
    }

    /// Returns a copy of the session with other servers.
    ///
    /// # Errors
    /// Fails if an address is invalid.
    pub fn with_servers(&self, addresses: Vec<String>) -> Result<Self, ClientError> {
        let session = Self::from_addresses(addresses, self.timeout, self.request)?
            .reconnect(self.tls.clone())?;
        let author = self.author;
        let institution = self.institution.clone();
        Self { author, institution, caller_metadata: self.caller_metadata.clone(), ..session }
            .check_token_transport()
    }

    /// Whether the connections are encrypted.
    #[must_use]
    pub const fn uses_tls(&self) -> bool {
        self.tls.is_some()
    }

    /// Converts the status that ended a stream to a client error.
    #[must_use]
    pub fn stream_error(&self, status: Status) -> ClientError {
        let index = self.preferred_server.load(Ordering::Relaxed) % self.servers.len();
        self.status_error(CallKind::Read, status, Vec::new(), self.servers[index].address.clone())
    }

    /// Moves on to the next server in the list, so that later calls try that server first.
    pub fn rotate_server(&self) {
        self.preferred_server.fetch_add(1, Ordering::Relaxed);
    }

    fn new_attempt(&self, index: usize, remaining: Duration) -> Attempt {
        let Server { address, channel } = &self.servers[index];
        Attempt {
            channel: channel.clone(),
            address: address.clone(),
            // Cap the deadline, because servers reject any deadline longer than `DEADLINE_MAX`.
            time_left: remaining.min(api::DEADLINE_MAX),
            language: self.language,
            request: self.request,
            caller_metadata: self.caller_metadata.clone(),
        }
    }

    fn timeout_error(&self, purpose: CallKind, address: &str, no_quorum: bool) -> ClientError {
        let address = address.to_owned();
        let timeout = self.timeout;
        ClientError::Timeout { purpose, address, timeout, no_quorum, request: self.request }
    }

    fn status_error(
        &self,
        purpose: CallKind,
        status: Status,
        mut servers: Vec<UnresponsiveServer>,
        address: String,
    ) -> ClientError {
        if status::is_timeout(&status) {
            return self.timeout_error(purpose, &address, false);
        }
        if let Some(cause) = TlsError::find_in(&status) {
            return ClientError::TlsFailed { address, cause, request: self.request };
        }
        if status::is_transport_error(&status) {
            record_failure(&mut servers, address, status::describe(&status));
            return ClientError::Unreachable { servers, request: self.request };
        }
        ClientError::Rejected { status: Box::new(status), request: self.request }
    }
}

/// Records the latest error of a server.
fn record_failure(
    unresponsive: &mut Vec<UnresponsiveServer>,
    address: String,
    last_error: Texts<String>,
) {
    unresponsive.retain(|server| server.address != address);
    unresponsive.push(UnresponsiveServer { address, last_error });
}

/// Creates a lazily connected channel, with keep-alives that detect a dead connection quickly.
fn channel(address: &str, tls: Option<&ClientTls>) -> Result<Channel, ClientError> {
    let bad = |_| ClientError::BadEndpoint { address: address.to_owned() };
    let scheme = if tls.is_some() { "https" } else { "http" };
    let endpoint = Endpoint::from_shared(format!("{scheme}://{address}"))
        .map_err(bad)?
        .tcp_nodelay(true)
        .http2_keep_alive_interval(configuration::limits::KEEP_ALIVE_INTERVAL)
        .keep_alive_timeout(configuration::limits::KEEP_ALIVE_TIMEOUT);
    let Some(tls) = tls else {
        return Ok(endpoint.connect_timeout(CONNECT_TIMEOUT).connect_lazy());
    };
    let tls = tls.clone();
    let address = address.to_owned();
    Ok(endpoint.connect_with_connector_lazy(connector(CONNECT_TIMEOUT, move || {
        let tls = tls.clone();
        let address = address.clone();
        async move { tls.connect(&address).await }
    })))
}
