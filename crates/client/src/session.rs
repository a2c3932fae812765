//! One command's session with the cluster.

use super::endpoints::{endpoints, is_secured};
use super::error::{ClientError, Silent};
use super::purpose::Purpose;
use super::reason::reason_of;
use super::status;
use crate::limits;
use auth::{Outgoing, Unsecured, connector};
use configuration::limits::CONNECT_TIMEOUT;
use i18n::process;
use i18n::{Language, Texts};
use std::future::Future;
use std::net::SocketAddr;
use std::path::Path;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::{Duration, Instant};
use tonic::metadata::{Ascii, MetadataMap, MetadataValue};
use tonic::transport::{Channel, Endpoint};
use tonic::{Code, Request, Response, Status};
use uuid::Uuid;
use wire::v1::cluster_service_client::ClusterServiceClient;
use wire::v1::{Author, ErrorReason, GetStatusRequest, GetStatusResponse};

/// The metadata key of the access token.
const TOKEN: &str = "authorization";

/// The connections to a cluster, and the settings common to all calls.
#[derive(Debug)]
pub struct Session {
    servers: Vec<Server>,
    /// The index of the server that responded last, which is tried first.
    preferred: AtomicUsize,
    timeout: Duration,
    language: Language,
    request: Uuid,
    author: Option<Author>,
    institution: String,
    /// The caller's identity metadata, sent with every call.
    caller: MetadataMap,
    /// The TLS configuration; `None` for plaintext connections.
    tls: Option<Outgoing>,
}

#[derive(Debug)]
struct Server {
    address: String,
    channel: Channel,
}

/// One attempt of a call on one server.
#[derive(Clone, Debug)]
pub struct Asked {
    /// The connection.
    pub channel: Channel,
    /// The server's address, for error messages.
    pub address: String,
    remaining: Duration,
    language: Language,
    request: Uuid,
    caller: MetadataMap,
}

impl Asked {
    /// Builds a request with this attempt's deadline, language and request ID.
    pub fn request<T>(&self, message: T) -> Request<T> {
        let mut request = self.endless(message);
        request.set_timeout(self.remaining);
        request
    }

    /// Builds a request for a stream, which has no deadline.
    pub fn endless<T>(&self, message: T) -> Request<T> {
        let mut request = Request::new(message);
        let metadata = request.metadata_mut();
        metadata.clone_from(&self.caller);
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
        let request = self.request(GetStatusRequest {});
        ClusterServiceClient::new(self.channel).get_status(request).await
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
        let session = Self::with(endpoints(cluster)?, timeout, request)?;
        let session = Self { author, institution, ..session };
        let author = author.as_ref().map(wire::convert::request::author_text);
        Ok(session.saying("x-cupo-author", author))
    }

    /// Adds caller metadata to every call. The keys are documented in `proto/README.md`.
    #[must_use]
    pub fn saying(mut self, key: &'static str, value: Option<String>) -> Self {
        if let Some(value) = value.and_then(|value| MetadataValue::try_from(value).ok()) {
            self.caller.insert(key, value);
        }
        self
    }

    /// Authenticates every call with this token.
    ///
    /// # Errors
    /// Fails if the token is malformed or would be sent unencrypted to another machine.
    pub fn signed_in(mut self, token: &str) -> Result<Self, ClientError> {
        let bearer: Result<MetadataValue<Ascii>, _> = format!("Bearer {token}").parse();
        let mut bearer = bearer.map_err(|_| ClientError::BadToken)?;
        bearer.set_sensitive(true);
        self.caller.insert(TOKEN, bearer);
        self.guarded()
    }

    /// Returns whether calls carry a token.
    #[must_use]
    pub fn is_signed_in(&self) -> bool {
        self.caller.contains_key(TOKEN)
    }

    /// Fails if the token would be sent unencrypted to another machine.
    fn guarded(self) -> Result<Self, ClientError> {
        let is_open = |server: &&Server| self.tls.is_none() && !is_here(&server.address);
        let mut open = self.servers.iter().filter(is_open);
        match open.next() {
            Some(server) if self.is_signed_in() => {
                Err(ClientError::InTheOpen { address: server.address.clone() })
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
    pub fn secured(
        self,
        cluster: &str,
        authority: Option<&Path>,
        own: Option<(&Path, &Path)>,
    ) -> Result<Self, ClientError> {
        if authority.is_none() && own.is_none() && !is_secured(cluster) {
            return Ok(self);
        }
        self.over(Some(Outgoing::new(authority, own)?))
    }

    fn over(self, tls: Option<Outgoing>) -> Result<Self, ClientError> {
        let again = |Server { address, .. }| {
            Ok::<_, ClientError>(Server { channel: channel(&address, tls.as_ref())?, address })
        };
        let servers = self.servers.into_iter().map(again).collect::<Result<_, _>>()?;
        Ok(Self { servers, tls, ..self })
    }

    /// Creates a session with these servers.
    ///
    /// # Errors
    /// Fails if an address is invalid.
    pub fn with(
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
            preferred: AtomicUsize::new(0),
            timeout,
            language: process::spoken(),
            request,
            author: None,
            institution: String::new(),
            caller: MetadataMap::new(),
            tls: None,
        })
    }

    /// Returns this command's request ID, which is the same for every attempt.
    #[must_use]
    pub const fn request_id(&self) -> Uuid {
        self.request
    }

    /// Returns the author of the calls.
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
    /// receive it.
    ///
    /// # Errors
    /// Fails if a server rejects it or none responds in time.
    pub async fn ask<T, F, A>(&self, attempt: F) -> Result<T, ClientError>
    where
        F: Fn(Asked) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        self.ask_for(Purpose::Change, attempt).await
    }

    /// Sends a read-only call.
    ///
    /// # Errors
    /// Fails if a server rejects it or none responds in time.
    pub async fn read<T, F, A>(&self, attempt: F) -> Result<T, ClientError>
    where
        F: Fn(Asked) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        self.ask_for(Purpose::Read, attempt).await
    }

    /// Tries the servers in turn until one responds or the deadline passes. A membership change,
    /// which may take long and has no request ID, stays with the first reachable server.
    ///
    /// # Errors
    /// Fails if a server rejects the call or none responds in time.
    pub async fn ask_for<T, F, A>(&self, purpose: Purpose, attempt: F) -> Result<T, ClientError>
    where
        F: Fn(Asked) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        let mut asked = self.ask_in_turn(purpose, attempt).await;
        // A server waits for a leader until the deadline, so it has not reported a lack of quorum
        // yet.
        if let Err(ClientError::Late { no_quorum: no_quorum @ false, .. }) = &mut asked {
            *no_quorum = self.lacks_a_majority().await;
        }
        asked
    }

    /// Returns whether some servers respond but none is ready.
    async fn lacks_a_majority(&self) -> bool {
        let all = self.ask_each(limits::ATTEMPT_MIN, Asked::status).await;
        let ready: Vec<_> = all.into_iter().filter_map(|(_, one)| Some(one.ok()?.ready)).collect();
        !ready.is_empty() && !ready.contains(&true)
    }

    async fn ask_in_turn<T, F, A>(&self, purpose: Purpose, attempt: F) -> Result<T, ClientError>
    where
        F: Fn(Asked) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        let until = Instant::now() + self.timeout;
        let first = self.preferred.load(Ordering::Relaxed);
        let mut silent: Vec<Silent> = Vec::new();
        let (mut left_behind, mut no_quorum) = (false, false);
        let began = Instant::now();
        let mut futile = 0;
        for turn in 0.. {
            let at = (first + turn) % self.servers.len();
            let remaining = until.saturating_duration_since(Instant::now());
            // Send the server the full remaining deadline, so that a merely slow call is not
            // rejected as too late.
            let asked = self.asked(at, remaining);
            let address = asked.address.clone();
            let share = self.share(purpose, turn).min(remaining);
            let status = match tokio::time::timeout(share, attempt(asked)).await {
                Ok(Ok(response)) => {
                    self.preferred.store(at, Ordering::Relaxed);
                    return Ok(response.into_inner());
                }
                Ok(Err(status)) => status,
                Err(_) if share < remaining => {
                    left_behind = true;
                    noted(&mut silent, address, status::slow());
                    continue;
                }
                Err(_) => return Err(self.late(purpose, &address, no_quorum)),
            };
            no_quorum = reason_of(&status).map_or(no_quorum, |it| it == ErrorReason::NoQuorum);
            let left = until.saturating_duration_since(Instant::now());
            let pause = status::pause(&status, turn + 1, self.servers.len());
            futile = if is_futile(purpose, &status) { futile + 1 } else { 0 };
            let patient = futile < self.servers.len() || began.elapsed() < limits::FUTILE_PATIENCE;
            let Some(pause) = pause.filter(|pause| *pause < left && patient) else {
                let settled = !status::is_transport(&status) && status.code() != Code::Unavailable;
                let in_doubt = left_behind && purpose != Purpose::Read && !settled;
                let unreached = no_quorum && status::is_transport(&status);
                if in_doubt || unreached || status::ran_out(&status) {
                    return Err(self.late(purpose, &address, no_quorum));
                }
                return Err(self.refused(purpose, status, silent, address));
            };
            noted(&mut silent, address, status::heard(&status));
            tokio::time::sleep(pause).await;
        }
        Err(self.late(purpose, "", no_quorum))
    }

    /// Returns the timeout of one attempt, after which the next server is tried.
    fn share(&self, purpose: Purpose, turn: usize) -> Duration {
        if self.servers.len() < 2 || purpose == Purpose::Membership {
            return self.timeout;
        }
        let round = u32::try_from(turn / self.servers.len()).unwrap_or(u32::MAX);
        let factor = 1_u32.checked_shl(round).unwrap_or(u32::MAX);
        self.first_share().saturating_mul(factor)
    }

    fn first_share(&self) -> Duration {
        (self.timeout / limits::ATTEMPT_SHARE).max(limits::ATTEMPT_MIN).min(self.timeout)
    }

    /// Calls every server once, with the full deadline.
    pub async fn ask_all<T, F, A>(&self, attempt: F) -> Vec<(String, Result<T, ClientError>)>
    where
        F: Fn(Asked) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        self.ask_each(self.timeout, attempt).await
    }

    /// Calls every server once, with the timeout of a single attempt.
    pub async fn glance_all<T, F, A>(&self, attempt: F) -> Vec<(String, Result<T, ClientError>)>
    where
        F: Fn(Asked) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        self.ask_each(self.first_share(), attempt).await
    }

    async fn ask_each<T, F, A>(
        &self,
        within: Duration,
        attempt: F,
    ) -> Vec<(String, Result<T, ClientError>)>
    where
        F: Fn(Asked) -> A,
        A: Future<Output = Result<Response<T>, Status>>,
    {
        let each = (0..self.servers.len()).map(|at| {
            let asked = self.asked(at, within);
            let address = asked.address.clone();
            let answer = attempt(asked);
            async move {
                let answer = match tokio::time::timeout(within, answer).await {
                    Ok(Ok(response)) => Ok(response.into_inner()),
                    Ok(Err(status)) => {
                        Err(self.refused(Purpose::Read, status, Vec::new(), address.clone()))
                    }
                    Err(_) => Err(self.late(Purpose::Read, &address, false)),
                };
                (address, answer)
            }
        });
        futures::future::join_all(each).await
    }

    /// Returns a copy of the session with other servers.
    ///
    /// # Errors
    /// Fails if an address is invalid.
    pub fn with_servers(&self, addresses: Vec<String>) -> Result<Self, ClientError> {
        let session = Self::with(addresses, self.timeout, self.request)?.over(self.tls.clone())?;
        let (author, institution) = (self.author, self.institution.clone());
        Self { author, institution, caller: self.caller.clone(), ..session }.guarded()
    }

    /// Converts the status that ended a stream to a client error.
    #[must_use]
    pub fn cut(&self, status: Status) -> ClientError {
        let at = self.preferred.load(Ordering::Relaxed) % self.servers.len();
        self.refused(Purpose::Read, status, Vec::new(), self.servers[at].address.clone())
    }

    /// Makes the next server the preferred one.
    pub fn leave(&self) {
        self.preferred.fetch_add(1, Ordering::Relaxed);
    }

    fn asked(&self, at: usize, remaining: Duration) -> Asked {
        let Server { address, channel } = &self.servers[at];
        Asked {
            channel: channel.clone(),
            address: address.clone(),
            // Servers reject longer deadlines.
            remaining: remaining.min(wire::DEADLINE_MAX),
            language: self.language,
            request: self.request,
            caller: self.caller.clone(),
        }
    }

    fn late(&self, purpose: Purpose, address: &str, no_quorum: bool) -> ClientError {
        let (address, timeout) = (address.to_owned(), self.timeout);
        ClientError::Late { purpose, address, timeout, no_quorum, request: self.request }
    }

    fn refused(
        &self,
        purpose: Purpose,
        status: Status,
        mut silent: Vec<Silent>,
        address: String,
    ) -> ClientError {
        if status::ran_out(&status) {
            return self.late(purpose, &address, false);
        }
        if let Some(why) = Unsecured::behind(&status) {
            return ClientError::Unsecured { address, why, request: self.request };
        }
        if status::is_transport(&status) {
            noted(&mut silent, address, status::heard(&status));
            return ClientError::Unreachable { silent, request: self.request };
        }
        ClientError::Refused { status: Box::new(status), request: self.request }
    }
}

/// Records the latest error of a server.
fn noted(silent: &mut Vec<Silent>, address: String, heard: Texts<String>) {
    silent.retain(|known| known.address != address);
    silent.push(Silent { address, heard });
}

/// Returns whether the address is a loopback address.
fn is_here(address: &str) -> bool {
    let is_loopback = |address: SocketAddr| address.ip().is_loopback();
    address.starts_with("localhost:") || address.parse().is_ok_and(is_loopback)
}

/// Creates a lazily connected channel, with keep-alives that detect a dead connection quickly.
fn channel(address: &str, tls: Option<&Outgoing>) -> Result<Channel, ClientError> {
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
    let (tls, address) = (tls.clone(), address.to_owned());
    Ok(endpoint.connect_with_connector_lazy(connector(CONNECT_TIMEOUT, move || {
        let (tls, address) = (tls.clone(), address.clone());
        async move { tls.reach(&address).await }
    })))
}

/// Returns whether a retry is unlikely to help.
fn is_futile(purpose: Purpose, status: &Status) -> bool {
    let refused = purpose == Purpose::Membership && status::is_membership_refused(status);
    refused || status::is_unbound(status)
}
