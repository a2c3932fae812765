//! The gRPC services: validates requests, limits callers, and converts rejections to status codes.
//!
//! Start at [`Gateway`], which serves a [`Replica`](replica::Replica). A request passes
//! `admission` and `access`, becomes a command or a read in `services` or `streams`, and yields a
//! response or an API error, which `errors` converts to a google.rpc.Status. JSON and gRPC-Web
//! requests are translated in `json` first. The rules that several services share are in modules
//! named for their subject, such as `bookings`, `details`, `messaging`, `needs` and `patients`.
//!
//! Invariants: every error has a published reason, a text in two languages and retry guidance;
//! every wait is bounded; a slow consumer delays only itself; personal identifiers become keyed
//! tokens in `identify` and go no further.
//!
//! Must not contain booking rules or use openraft or storage. Without TLS, only loopback addresses
//! are served.

mod access;
mod admission;
mod backups;
mod bed_monitor;
mod blocking;
mod bookings;
mod care;
mod catalogue;
mod changes;
mod citizens;
mod connections;
mod control;
mod details;
mod diagnostics;
mod document_store;
mod envelopes;
mod errors;
mod free_text;
mod identify;
mod journal;
mod json;
mod key_ring;
mod language;
mod limits;
mod message_sweeps;
mod messaging;
mod monitoring;
mod needs;
mod node_status;
mod pagination;
mod patients;
mod people;
mod presence;
mod recovery;
mod referrals;
mod rehearsal;
mod schedules;
mod search;
mod serve;
mod services;
mod settings;
mod site;
mod state;
mod streams;

pub use admission::ReloadableLimiters;
pub use backups::{listing::BackupListing, progress::BackupProgress};
pub use changes::ChangeNotifier;
pub use connections::{Connection, ConnectionInfo, accept_connections};
pub use control::{
    ControlCall, ControlError, ControlResult, Deployment, NodeControl, ReloadStatus,
};
pub use diagnostics::{Diagnostics, LogLevel};
pub use document_store::DocumentStore;
pub use json::{Facade, FacadeCall, RequestIds, parse_json};
pub use key_ring::KeyRing;
pub use message_sweeps::MessageSweeps;
pub use monitoring::loading::LoadingResponder;
// Public only for the benchmark.
#[doc(hidden)]
pub use monitoring::requests::MetricsLayer;
pub use serve::{Gateway, ServeError};
pub use settings::{RateLimit, RateLimits, Settings, SigningIdentity};
pub use site::Site;
