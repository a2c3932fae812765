//! Admission: authentication, rate limits, concurrency limits and deadlines, applied before a
//! request body is read.
//!
//! It is a layer over all services, so other protocols follow the same rules as gRPC.
//! `authentication` identifies the caller, `caller_context` checks the identity headers against
//! that, and `origin` finds the client address. `rate_limiter`, `queue` and `quotas` keep one
//! caller from crowding out others.

mod bucket;
mod budget;
mod deadline;
mod layer;
mod line;
mod origin;
mod proof;
pub(crate) mod rights;
mod shares;
mod who;

pub(crate) use budget::RateLimitKey;
pub(crate) use deadline::{AdmissionDelay, CallContext, parse_grpc_timeout};
pub(crate) use layer::{Admission, AdmissionLayer};
pub(crate) use proof::{Authentication, AuthenticationSlot, unauthenticated};
pub(crate) use shares::Quotas;
pub(crate) use who::CallerIdentity;
