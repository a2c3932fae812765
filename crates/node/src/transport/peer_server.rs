//! Receives calls from other nodes.

use super::{PeerIdentity, SETTINGS_CALL};
use crate::limits;
use api::internal;
use api::internal::converse_response::Outcome;
use api::internal::peer_service_server::{PeerService, PeerServiceServer};
use api::internal::{ConverseRequest, ConverseResponse};
use auth::{Acceptor, Subject};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{Stream, StreamExt, TryStreamExt};
use gateway::ConnectionInfo;
use replica::{PeerCall, PeerError, Replica};
use std::pin::Pin;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tonic::transport::Server;
use tonic::{Request, Response, Status, Streaming};

/// Handles the calls with which a peer changes this node's settings.
pub trait SettingsHandler: Send + Sync {
    /// Returns the response to a call, or the reason why it is rejected.
    fn handle(&self, body: Bytes) -> BoxFuture<'_, Result<Bytes, String>>;
}

/// The server for calls that other nodes of the same cluster send to this node.
#[derive(Clone)]
pub struct PeerServer {
    identity: PeerIdentity,
    replica: Replica,
    /// The TLS acceptor; `None` for plaintext.
    acceptor: Option<Acceptor>,
    settings_handler: Arc<OnceLock<Arc<dyn SettingsHandler>>>,
    stop: CancellationToken,
}

impl PeerServer {
    /// Creates a peer server that runs until `stop` is cancelled.
    #[must_use]
    pub fn new(identity: PeerIdentity, replica: Replica, stop: CancellationToken) -> Self {
        Self { identity, replica, acceptor: None, settings_handler: Arc::default(), stop }
    }

    /// Sets the TLS acceptor.
    #[must_use]
    pub fn with_acceptor(self, acceptor: Option<Acceptor>) -> Self {
        Self { acceptor, ..self }
    }

    /// Sets the token that stops the server.
    #[must_use]
    pub fn with_stop_token(self, stop: CancellationToken) -> Self {
        Self { stop, ..self }
    }

    /// Sets the settings handler of this server and its clones. Only the first call has an effect.
    pub fn set_settings_handler(&self, handler: Arc<dyn SettingsHandler>) {
        self.settings_handler.get_or_init(|| handler);
    }

    /// Serves until stopped, then finishes the accepted calls.
    ///
    /// # Errors
    /// If the transport fails.
    pub async fn serve(self, listener: TcpListener) -> Result<(), tonic::transport::Error> {
        let stop = self.stop.clone();
        let acceptor = self.acceptor.clone();
        let service = PeerServiceServer::new(self)
            .max_decoding_message_size(limits::PEER_MESSAGE_BYTES_MAX)
            .max_encoding_message_size(limits::PEER_MESSAGE_BYTES_MAX);
        Server::builder()
            .http2_keepalive_interval(Some(configuration::limits::KEEP_ALIVE_INTERVAL))
            .http2_keepalive_timeout(Some(configuration::limits::KEEP_ALIVE_TIMEOUT))
            .initial_stream_window_size(limits::PEER_WINDOW_BYTES)
            .initial_connection_window_size(limits::PEER_WINDOW_BYTES)
            .max_concurrent_streams(limits::PEER_STREAMS_MAX)
            .add_service(service)
            .serve_with_incoming_shutdown(
                gateway::accept_connections(listener, limits::PEER_CONNECTIONS_MAX, acceptor),
                stop.cancelled_owned(),
            )
            .await
    }

    /// Checks that the caller belongs to this cluster and is addressing this node. Returns the
    /// fingerprint of its configuration.
    fn check_caller(&self, caller: &internal::Passport) -> Result<[u8; 32], String> {
        let PeerIdentity { cluster, node, .. } = &self.identity;
        if caller.cluster_id != *cluster {
            return Err(PeerError::OtherCluster.to_string());
        }
        if caller.to != *node {
            return Err(format!("node {node} is at this address, not node {}", caller.to));
        }
        if caller.from == *node {
            return Err(format!("the caller has this node's own id, {node}"));
        }
        hex::FromHex::from_hex(&caller.fingerprint)
            .map_err(|_| PeerError::ConfigMismatch.to_string())
    }

    /// Handles a peer's call. It always responds, even on timeout (with an empty outcome), because
    /// the peer counts the call against its limit of calls in flight until a response arrives.
    async fn handle(
        self,
        request: ConverseRequest,
        caller: Result<[u8; 32], String>,
    ) -> Result<ConverseResponse, Status> {
        let ConverseRequest { number, kind, wait_micros, body, .. } = request;
        let response = self.dispatch(kind, body, caller);
        let outcome = tokio::time::timeout(Duration::from_micros(wait_micros), response)
            .await
            .ok()
            .map(|result| result.map_or_else(Outcome::Refusal, Outcome::Body));
        Ok(ConverseResponse { number, outcome })
    }

    async fn dispatch(
        &self,
        kind: u32,
        body: Bytes,
        caller: Result<[u8; 32], String>,
    ) -> Result<Bytes, String> {
        if kind == SETTINGS_CALL {
            // Accept a settings call whatever the caller's configuration fingerprint, so that
            // members whose settings differ can be brought back into agreement.
            caller?;
            let handler = self.settings_handler.get().ok_or("this node is still starting")?;
            return handler.handle(body).await;
        }
        let call = PeerCall::from_number(kind).ok_or("unknown peer call: upgrade this node")?;
        // Rejected peers still get a handshake response, so that they learn why they were rejected.
        if call != PeerCall::Handshake && !self.replica.agreement().accepts_fingerprint(&caller?) {
            return Err(PeerError::ConfigMismatch.to_string());
        }
        self.replica.handle_peer_call(call, body).await.map_err(|error| error.to_string())
    }
}

/// Checks that the certificate belongs to the node that the caller claims to be.
fn verify_certificate(certified: &Subject, from: u64) -> Result<(), String> {
    match certified {
        Subject::Node { node, .. } if *node == from => Ok(()),
        other => Err(format!("the certificate belongs to {other}, not to node {from}")),
    }
}

impl PeerService for PeerServer {
    type ConverseStream = Pin<Box<dyn Stream<Item = Result<ConverseResponse, Status>> + Send>>;

    async fn converse(
        &self,
        request: Request<Streaming<ConverseRequest>>,
    ) -> Result<Response<Self::ConverseStream>, Status> {
        let connection = request.extensions().get::<ConnectionInfo>();
        let certificate = connection.and_then(|connection| connection.certificate.clone());
        let mut calls = request.into_inner();
        let header = calls.message().await?.and_then(|first| first.passport);
        let missing_header =
            || Status::invalid_argument("a peer stream must start with the identity header");
        let header = header.ok_or_else(missing_header)?;
        if let Some(certificate) = certificate {
            verify_certificate(&certificate.subject, header.from)
                .map_err(Status::permission_denied)?;
        }
        let caller = self.check_caller(&header);
        let server = self.clone();
        let responses = calls
            .take_until(self.stop.clone().cancelled_owned())
            .map_ok(move |call| server.clone().handle(call, caller.clone()))
            .try_buffer_unordered(limits::PEER_CONSENSUS_CALLS_MAX);
        Ok(Response::new(Box::pin(responses)))
    }
}
