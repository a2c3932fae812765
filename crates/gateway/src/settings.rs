//! What the edge may be told to do differently: data only.

use crate::limits::BATCH_MAX;
use audit::{Jurisdiction, Signer};
use auth::Acceptor;
use router::MeasuredWays;
use std::collections::BTreeSet;
use std::net::IpAddr;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

/// The edge's settings.
#[derive(Clone, Debug)]
pub struct Settings {
    /// How many commands unauthenticated loopback callers may send together.
    pub budget: Budget,
    /// How many commands one such caller may send, counted by address.
    pub budget_per_caller: Budget,
    /// The limits of all other callers.
    pub rate_limits: RateLimits,
    /// Places that a citizen may have held or booked by themself at a time.
    pub citizen_places_max: usize,
    /// Places that a desk or a facility may hold at a time.
    pub caller_holds_max: usize,
    /// Whose tokens are taken; without it whoever calls from this machine is taken at their word.
    pub logins: Option<Arc<auth::Logins>>,
    /// The proxies that are believed when they say from where a call comes.
    pub proxies: Vec<IpAddr>,
    /// Calls answered at the same time; a stream counts while it is opened.
    pub calls_max: usize,
    /// Streams open at the same time.
    pub streams_max: usize,
    /// Connections open at the same time; the system must have a descriptor for each.
    pub connections_max: usize,
    /// Calls at the same time on one connection.
    pub calls_per_connection_max: u32,
    /// The deadline of calls that carry none; the answer says so in `x-cupo-deadline-default`.
    pub deadline_default: Duration,
    /// The longest deadline a call may carry.
    pub deadline_max: Duration,
    /// Whether calls without a deadline are refused instead.
    pub deadline_required: bool,
    /// How old the picture may be when a read does not say.
    pub staleness_default: Duration,
    /// Whether this node finds places for the referrals that search, while it leads.
    pub dispatch: bool,
    /// Measured ways between municipalities, which stand for reckoned ones in searches and
    /// proposals.
    pub measured_ways: Arc<MeasuredWays>,
    /// How long open calls have to end when the node stops.
    pub stop_grace: Duration,
    /// The sites whose pages may call from a browser, as browsers name them:
    /// `https://citas.example.mx`.
    pub origins: Vec<String>,
    /// The keys that turn identifiers of people into tokens; without them people are named by
    /// number.
    pub identity_keys: Option<Arc<identity::Keys>>,
    /// What checks the credentials by which people sign in at a counter.
    pub credentials: Option<Arc<identity::Verifier>>,
    /// In whose name, and from where, this node signs; without it nothing is signed or exported.
    pub attestation: Option<Attestation>,
    /// How connections are secured; without it only those on the same machine are served.
    pub acceptor: Option<Acceptor>,
}

/// In whose name a node signs.
#[derive(Clone, Debug)]
pub struct Attestation {
    /// The cluster's name.
    pub cluster: String,
    /// The node's number.
    pub node: u64,
    /// Where the node is.
    pub jurisdiction: Jurisdiction,
    /// Where the cluster's data may be.
    pub allowed: BTreeSet<Jurisdiction>,
    /// The node's key.
    pub signer: Signer,
}

/// The commands of the largest message: a smaller budget would refuse it for ever.
const MESSAGE: NonZeroU32 = NonZeroU32::new(BATCH_MAX as u32).expect("a message has commands");

/// A budget of commands that fills again evenly.
#[derive(Clone, Copy, Debug)]
pub struct Budget {
    /// Commands per second.
    pub per_second: NonZeroU32,
    /// Commands at once after a pause; at least one message of a stream.
    pub burst: NonZeroU32,
}

impl Budget {
    /// A budget of this many commands per second, and as many at once, or one message of a stream.
    #[must_use]
    pub fn per_second(commands: NonZeroU32) -> Self {
        Self { per_second: commands, burst: commands.max(MESSAGE) }
    }
}

/// Commands per second that a node accepts. The shipped values are in `configuration`.
#[derive(Clone, Copy, Debug)]
pub struct RateLimits {
    /// Of all callers together. Citizens and anonymous callers share half of it.
    pub total: NonZeroU32,
    /// Of all logins of one institution.
    pub institution: NonZeroU32,
    /// Of one address, for callers without a login.
    pub anonymous: NonZeroU32,
    /// Of one citizen.
    pub citizen: NonZeroU32,
    /// Of one desk login.
    pub desk: NonZeroU32,
    /// Of one facility login.
    pub facility: NonZeroU32,
    /// Of one operator or auditor.
    pub operator: NonZeroU32,
}

const MILLION: NonZeroU32 = NonZeroU32::new(1_000_000).expect("a million is not zero");

impl Default for RateLimits {
    fn default() -> Self {
        let [total, institution, anonymous, citizen, desk, facility, operator] = [MILLION; 7];
        Self { total, institution, anonymous, citizen, desk, facility, operator }
    }
}

impl Default for Settings {
    fn default() -> Self {
        Self {
            budget: Budget::per_second(MILLION),
            // On loopback every caller has the same address, so it may have nearly everything.
            budget_per_caller: Budget::per_second(MILLION),
            rate_limits: RateLimits::default(),
            citizen_places_max: 16,
            caller_holds_max: 1_000,
            logins: None,
            proxies: Vec::new(),
            dispatch: true,
            measured_ways: Arc::default(),
            calls_max: 4_096,
            streams_max: 16_384,
            connections_max: 16_384,
            calls_per_connection_max: 512,
            deadline_default: Duration::from_secs(10),
            deadline_max: wire::DEADLINE_MAX,
            deadline_required: false,
            staleness_default: Duration::from_secs(10),
            stop_grace: Duration::from_secs(5),
            origins: Vec::new(),
            identity_keys: None,
            credentials: None,
            attestation: None,
            acceptor: None,
        }
    }
}
