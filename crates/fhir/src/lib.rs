//! The FHIR R4 interface, as a mapping onto the services.
//!
//! Start at [`FhirApi`]. `routes` lists everything that is served, and `capability` describes that
//! list. A handler in `resources` reads its `parameters`, calls the services in process through
//! its `context`, and converts their messages to JSON. `bulk` publishes the free slots as files.
//! `search` and `conditional` add what all searches and all creates share.
//!
//! Invariants: every call carries the client's credentials and connection, so authentication, rate
//! limits, consent and audit are those of gRPC; no body is read before admission; every error is an
//! OperationOutcome; no response, link or log line contains a CURP; a header, parameter or element
//! that changes a request's meaning is applied or rejected (`headers`, `parameters`, `elements`).
//!
//! Must not contain booking rules or read the ledger's state directly.

#[macro_use(rpc, rpc_pages)]
extern crate api;

mod bulk;
mod capability;
mod conditional;
mod context;
mod elements;
mod error;
mod file_cache;
mod headers;
mod ids;
mod limits;
mod parameters;
mod reply;
mod resources;
mod routes;
mod search;
mod search_options;
mod server;
mod terminology;
mod time;
mod version;
mod vocabulary;

pub use context::{Backend, KeyResolver};
pub use server::{FhirApi, Settings};
