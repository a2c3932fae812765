//! Connections to every server, for what is too fast or too long to go through a session.

use auth::{Outgoing, connector};
use std::sync::Arc;
use std::time::Duration;
use tonic::Request;
use tonic::metadata::{Ascii, MetadataValue};
use tonic::transport::{Channel, Endpoint, Error};

/// How long a connection may take to be made: on one machine it is microseconds.
const CONNECT_TIMEOUT: Duration = Duration::from_millis(500);

/// How often a silent connection is asked whether it lives, and how long the answer may take.
const KEEP_ALIVE: Duration = Duration::from_secs(2);

/// Bytes of answers that may be under way. An adaptive window begins at 64 KiB: hundreds of answers
/// then come in small pieces, which the client's HTTP/2 takes for an attack, and it hangs up.
const WINDOW_BYTES: u32 = 4 << 20;

/// Connections to some servers, made when first used and again after they break.
#[derive(Clone, Debug)]
pub struct Connections {
    channels: Arc<[Channel]>,
    /// What proves who calls; none for those who are taken at their word.
    token: Option<MetadataValue<Ascii>>,
}

impl Connections {
    /// Connections to these addresses, so many to each. One HTTP/2 connection is one task that
    /// writes: at high rates several are faster.
    ///
    /// # Errors
    /// When an address is none.
    pub fn new(addresses: &[String], each: usize) -> Result<Self, Error> {
        let channels = channels(addresses, each, "http", |endpoint, _| {
            endpoint.connect_timeout(CONNECT_TIMEOUT).connect_lazy()
        })?;
        Ok(Self { channels, token: None })
    }

    /// The same under TLS, for whoever has this token.
    ///
    /// # Errors
    /// When an address is none.
    pub fn secured(
        addresses: &[String],
        each: usize,
        tls: &Outgoing,
        token: MetadataValue<Ascii>,
    ) -> Result<Self, Error> {
        let channels = channels(addresses, each, "https", |endpoint, address| {
            let (tls, address) = (tls.clone(), address.to_owned());
            endpoint.connect_with_connector_lazy(connector(CONNECT_TIMEOUT, move || {
                let (tls, address) = (tls.clone(), address.clone());
                async move { tls.reach(&address).await }
            }))
        })?;
        Ok(Self { channels, token: Some(token) })
    }

    /// One of them: turn by turn every server comes.
    #[must_use]
    pub fn channel(&self, turn: usize) -> Channel {
        self.channels[turn % self.channels.len()].clone()
    }

    /// A request with what proves who calls.
    #[must_use]
    pub fn signed<T>(&self, mut request: Request<T>) -> Request<T> {
        if let Some(token) = &self.token {
            request.metadata_mut().insert("authorization", token.clone());
        }
        request
    }
}

fn channels(
    addresses: &[String],
    each: usize,
    scheme: &str,
    connect: impl Fn(Endpoint, &str) -> Channel,
) -> Result<Arc<[Channel]>, Error> {
    let wanted = (0..each).flat_map(|_| addresses);
    let channel = |address: &String| {
        let endpoint = Endpoint::from_shared(format!("{scheme}://{address}"))?
            .tcp_nodelay(true)
            .initial_connection_window_size(WINDOW_BYTES)
            .initial_stream_window_size(WINDOW_BYTES)
            .http2_keep_alive_interval(KEEP_ALIVE)
            .keep_alive_timeout(KEEP_ALIVE);
        Ok(connect(endpoint, address))
    };
    wanted.map(channel).collect()
}
