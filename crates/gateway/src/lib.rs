//! The gRPC services: checks requests, limits callers, and turns refusals into status codes.
//!
//! Start at [`Gateway`], which serves over a [`Replica`](replica::Replica). A request passes
//! `admission`, becomes a command or a read in `services` and `streams`, and is answered with a
//! message or a `complaint`, which becomes a google.rpc.Status. What comes as JSON or gRPC-Web
//! passes `json` first, and then the same way.
//!
//! Invariants: every refusal has a published reason, a text in two languages, and says when to try
//! again; nothing waits without a bound; a slow reader delays only itself; an identifier of a
//! person becomes a keyed token in `identify` and goes no further.
//!
//! Must not use: rules about places, openraft, storage. Without TLS only loopback addresses are
//! served.

mod admission;
mod background;
mod changes;
mod connections;
mod disclosure;
mod errors;
mod identify;
mod json;
mod language;
mod limits;
mod live;
mod ownership;
mod pagination;
mod reads;
mod scan;
mod search;
mod serve;
mod services;
mod settings;
mod site;
mod standing;
mod state;
mod streams;

pub use changes::Changes;
pub use connections::{Connection, Visitor, connections};
pub use serve::{Gateway, ServeError};
pub use settings::{Attestation, Budget, RateLimits, Settings};
pub use site::Site;
