//! The gateway's settings; plain data.

use crate::backups::listing::BackupListing;
use crate::backups::progress::BackupProgress;
use crate::control::{Deployment, ReloadStatus};
use crate::diagnostics::Diagnostics;
use crate::document_store::DocumentStore;
use crate::key_ring::KeyRing;
use crate::limits::BATCH_MAX;
use crate::message_sweeps::MessageSweeps;
use audit::{Jurisdiction, Signer};
use auth::Acceptor;
use router::MeasuredTravelTimes;
use std::collections::BTreeSet;
use std::net::IpAddr;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;

/// The gateway's settings.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The rate limit for all unauthenticated loopback callers together.
    pub loopback_limit: RateLimit,
    /// The rate limit for one unauthenticated loopback caller, identified by its address.
    pub loopback_limit_per_caller: RateLimit,
    /// The rate limits for all callers except unauthenticated loopback callers.
    pub rate_limits: RateLimits,
    /// The maximum places that a citizen may hold or book through self-service at one time.
    pub citizen_places_max: usize,
    /// The maximum places that a desk or facility may hold at one time.
    pub caller_holds_max: usize,
    /// The token authenticator. Without it, localhost callers are not authenticated and can claim
    /// any identity.
    pub authenticator: Option<Arc<auth::Authenticator>>,
    /// The proxies whose forwarding headers are trusted.
    pub proxies: Vec<IpAddr>,
    /// The maximum concurrent calls. A stream counts only while it is being opened.
    pub calls_max: usize,
    /// The maximum open streams.
    pub streams_max: usize,
    /// The maximum open connections. Each needs a file descriptor.
    pub connections_max: usize,
    /// The maximum concurrent calls per connection.
    pub calls_per_connection_max: u32,
    /// The deadline of calls that set none. The response reports it in `x-cupo-deadline-default`.
    pub deadline_default: Duration,
    /// The longest deadline that a call may set.
    pub deadline_max: Duration,
    /// The maximum staleness of a read whose request does not specify a consistency level.
    pub staleness_default: Duration,
    /// Whether this node runs the referral dispatcher while it is leader.
    pub runs_dispatcher: bool,
    /// Whether bookings and referrals are rejected while the cluster has no policy. Only benchmarks
    /// and tests turn this off, to book people who are not registered.
    pub requires_policy: bool,
    /// The pace and progress of the sweeps that look for unsent messages.
    pub message_sweeps: Arc<MessageSweeps>,
    /// The operator's measured travel times, which replace estimates in searches and
    /// dispatch.
    pub travel_times: Arc<MeasuredTravelTimes>,
    /// The directory of the occupancy history and the figures. Without it, they stay in memory.
    pub data_directory: Option<std::path::PathBuf>,
    /// The bed occupancy percentages at which a Mexican state is flagged as near or at its limit.
    pub occupancy_thresholds: occupancy::outlook::Thresholds,
    /// The grace period for open calls when the node stops.
    pub stop_grace: Duration,
    /// The origins allowed to call from a browser, such as `https://citas.example.mx`.
    pub allowed_origins: Vec<String>,
    /// The keys that pseudonymize personal identifiers such as the CURP. Without these keys,
    /// requests can refer to people only by person ID.
    pub identity_keys: KeyRing,
    /// The verifier of the signed credentials (health cards) that people present at a counter.
    pub credential_verifier: Option<Arc<identity::Verifier>>,
    /// The SMS and e-mail channels for messages to patients. Without them, the cluster sends none.
    pub messenger: watch::Receiver<Option<Arc<notifications::Messenger>>>,
    /// The video server whose links get signed tokens.
    pub jitsi: Option<auth::JitsiServer>,
    /// The outcome of the last reload; `None` if the gateway runs without configuration files.
    pub reload: Option<watch::Receiver<ReloadStatus>>,
    /// The members' sites, and the settings that this node compares with its peers'.
    pub deployment: watch::Receiver<Deployment>,
    /// The server process's log and files. Without them, the debug service rejects all calls.
    pub diagnostics: Option<Arc<dyn Diagnostics>>,
    /// The node's signing identity. Without it, nothing is signed or exported.
    pub attestation: Option<SigningIdentity>,
    /// The progress of continuous backups; `None` if they are not configured.
    pub backup: Option<watch::Receiver<BackupProgress>>,
    /// The list of continuous backups; `None` if they are not configured.
    pub backup_listing: Option<Arc<dyn BackupListing>>,
    /// The store of attached files. Without it, nothing can be uploaded.
    pub documents: Option<Arc<DocumentStore>>,
    /// The TLS acceptor. Without it, only localhost is served.
    pub acceptor: Option<Acceptor>,
}

/// A node's signing identity.
#[derive(Clone, Debug)]
pub struct SigningIdentity {
    /// The cluster's name.
    pub cluster: String,
    /// The node id.
    pub node: u64,
    /// The node's jurisdiction.
    pub jurisdiction: Jurisdiction,
    /// The jurisdictions where the cluster's data may be stored.
    pub allowed_jurisdictions: BTreeSet<Jurisdiction>,
    /// The node's signing key.
    pub signer: Signer,
}

/// The number of commands in the largest stream message. A rate limit with a smaller burst would
/// always reject such a message.
const MESSAGE_COMMANDS_MAX: NonZeroU32 =
    NonZeroU32::new(BATCH_MAX as u32).expect("the batch limit is not zero");

/// A token-bucket rate limit for commands.
#[derive(Clone, Copy, Debug)]
pub struct RateLimit {
    /// Commands per second.
    pub per_second: NonZeroU32,
    /// The burst size in commands; at least as many as the largest stream message holds.
    pub burst: NonZeroU32,
}

impl RateLimit {
    /// Returns a limit of `commands` per second, with a burst of the same size or of one stream
    /// message if larger.
    #[must_use]
    pub fn per_second(commands: NonZeroU32) -> Self {
        Self { per_second: commands, burst: commands.max(MESSAGE_COMMANDS_MAX) }
    }
}

/// The commands per second that a node accepts. A real node's defaults are defined in the
/// `configuration` crate.
#[derive(Clone, Copy, Debug)]
pub struct RateLimits {
    /// The limit for all callers together. Citizens and anonymous callers may together use at most
    /// half of it.
    pub total: NonZeroU32,
    /// The limit for all callers of one institution together.
    pub institution: NonZeroU32,
    /// The limit for all anonymous callers at one IP address together.
    pub anonymous: NonZeroU32,
    /// The limit for each citizen.
    pub citizen: NonZeroU32,
    /// The limit for each user with the `Desk` role.
    pub desk: NonZeroU32,
    /// The limit for each user with the `Facility` role.
    pub facility: NonZeroU32,
    /// The limit for each operator or auditor.
    pub operator: NonZeroU32,
}

const MILLION: NonZeroU32 = NonZeroU32::new(1_000_000).expect("a million is not zero");

impl Default for RateLimits {
    fn default() -> Self {
        Self {
            total: MILLION,
            institution: MILLION,
            anonymous: MILLION,
            citizen: MILLION,
            desk: MILLION,
            facility: MILLION,
            operator: MILLION,
        }
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            loopback_limit: RateLimit::per_second(MILLION),
            // All loopback callers share one address and so count as one caller. The per-caller
            // limit is therefore the same as the total loopback limit.
            loopback_limit_per_caller: RateLimit::per_second(MILLION),
            rate_limits: RateLimits::default(),
            citizen_places_max: 16,
            caller_holds_max: 1_000,
            authenticator: None,
            proxies: Vec::new(),
            runs_dispatcher: true,
            requires_policy: true,
            message_sweeps: Arc::default(),
            travel_times: Arc::default(),
            data_directory: None,
            occupancy_thresholds: occupancy::outlook::Thresholds::default(),
            calls_max: 4_096,
            streams_max: 16_384,
            connections_max: 16_384,
            calls_per_connection_max: 512,
            deadline_default: Duration::from_secs(10),
            deadline_max: api::DEADLINE_MAX,
            staleness_default: Duration::from_secs(10),
            stop_grace: Duration::from_secs(5),
            allowed_origins: Vec::new(),
            identity_keys: KeyRing::default(),
            credential_verifier: None,
            messenger: watch::channel(None).1,
            jitsi: None,
            reload: None,
            deployment: watch::channel(Deployment::default()).1,
            diagnostics: None,
            attestation: None,
            backup: None,
            backup_listing: None,
            documents: None,
            acceptor: None,
        }
    }
}
