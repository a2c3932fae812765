//! The gRPC services: validates requests, limits callers, and converts rejections to status codes.
//!
//! Start at [`Gateway`], which serves a [`Replica`](replica::Replica). A request passes
//! `admission` and `access`, becomes a command or a read in `services` or `streams`, and yields a
//! response or an API error, which `errors` converts to a google.rpc.Status. JSON and gRPC-Web
//! requests are translated in `json` first.
//!
//! Invariants: every error has a published reason, a text in two languages and retry guidance;
//! every wait is bounded; a slow consumer delays only itself; personal identifiers become keyed
//! tokens in `identify` and go no further.
//!
//! Must not contain booking rules or use openraft or storage. Without TLS, only loopback addresses
//! are served.

mod access;
mod admission;
mod background;
mod backup_listing;
mod backup_progress;
mod bed_monitor;
mod blocking;
mod changes;
mod connections;
mod control;
mod diagnostics;
mod document_store;
mod drain;
mod errors;
mod figure_feed;
mod free_text;
mod identify;
mod index_wait;
mod integrity_scan;
mod json;
mod key_ring;
mod language;
mod limits;
mod live;
mod message_sweeps;
mod monitoring;
mod node_metrics;
mod pagination;
mod presence;
mod read_audit;
mod read_journal;
mod search;
mod serve;
mod services;
mod settings;
mod signatures;
mod site;
mod state;
mod streams;
mod tree_head;

pub use admission::ReloadableLimiters;
pub use backup_listing::BackupListing;
pub use backup_progress::BackupProgress;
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
